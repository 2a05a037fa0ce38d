//! Builds a store with only those blocks that are not dated in the future.

use std::{fs, path::PathBuf};

use anyhow::{Context as _, bail, ensure};
use dctrl_auth::Identity;
use dctrl_engine::{boot, membership::Membership};
use dctrl_host::{clock, process::Watchdog};
use dctrl_proto::v1::FinalBlock;
use dctrl_settings::Config;
use dctrl_store::{Options, Snapshot, Store};

use crate::replay;

const BLOCKS_PER_BATCH: u64 = 1000;

fn folder(config: &Config) -> PathBuf {
    config.data.join("rewound")
}

/// The block at this height, unless it is not final or later than `until_ms`.
fn block(old: &Snapshot<'_>, height: u64, until_ms: u64) -> anyhow::Result<Option<FinalBlock>> {
    let is_kept = height <= old.final_height()?
        && (old.decoded_header(height)?).is_some_and(|it| it.time.as_millis() <= until_ms);
    let Some(block) = old.full_block(height, false)?.filter(|_| is_kept) else {
        return Ok(None);
    };
    ensure!(!block.transactions.is_empty(), "block {height} is not kept");
    Ok(Some(block))
}

/// Whether the blocks up to this time can be executed again, from the genesis or from the base.
pub(super) fn is_possible(old: &Snapshot<'_>, until_ms: u64) -> anyhow::Result<bool> {
    if !old.needs_base() {
        return Ok(old.first_block()? <= 1);
    }
    let final_height = old.final_height()?;
    Ok(old.base()?.is_some_and(|base| {
        base.header().time.as_millis() <= until_ms && base.header().index <= final_height
    }))
}

/// Copies the blocks that cannot be executed any more, and the state after them.
fn copy_base(old: &Snapshot<'_>, new: &Store) -> anyhow::Result<()> {
    let mut base = old.base()?.context("there is no state to replay from")?;
    let mut transfer = new.transfer(&old.all_roster_steps()?)?;
    let mut watchdog = Watchdog::default();
    for height in old.first_to_transfer()?..=base.header().index {
        let block = old.full_block(height, true)?;
        transfer.add(block.with_context(|| format!("block {height} is not kept"))?)?;
        watchdog.turn();
    }
    transfer.finish(&mut base)?;
    Ok(new.keep_base()?)
}

/// A second name of the backup from before the last rewind, which can be told beforehand.
pub(super) fn undo_file(config: &Config) -> PathBuf {
    super::undo_folder(config).join("before-rewind.backup")
}

/// Applies the blocks to keep to a new store, and lists the actions in the remaining blocks.
pub(super) fn replay(config: &Config) -> anyhow::Result<()> {
    if folder(config).exists() {
        fs::remove_dir_all(folder(config))?;
    }
    let saved = crate::backup::for_undoing(config)?;
    dctrl_settings::home::remove(&undo_file(config))?;
    fs::hard_link(saved, undo_file(config))?;
    let (old, new) = (
        super::open(config)?,
        Store::open(&folder(config), &Options::default())?,
    );
    let membership = Membership::load(&config.genesis, &Identity::load(&config.key)?, true)?;
    boot::prepare_store(&new, &super::with_pins(membership, &old)?)?;
    let (until_ms, mut watchdog) = (clock::now_ms(), Watchdog::default());
    ensure!(
        is_possible(&old.snapshot(), until_ms)?,
        "the old blocks are not kept"
    );
    if old.snapshot().needs_base() {
        copy_base(&old.snapshot(), &new)?;
    }
    loop {
        let (first, snapshot) = (new.snapshot().height()? + 1, old.snapshot());
        let blocks = (first..first + BLOCKS_PER_BATCH)
            .map_while(|height| block(&snapshot, height, until_ms).transpose());
        let blocks = blocks.collect::<anyhow::Result<Vec<_>>>()?;
        if blocks.is_empty() {
            return super::lost::list(config, &old, first);
        }
        if let Some(wrong) = replay::apply(&new, blocks)? {
            bail!("{wrong}");
        }
        watchdog.turn();
    }
}

/// Moves the new store into the data folder, once the old one has been set aside.
pub(super) fn move_in(config: &Config) -> anyhow::Result<()> {
    for entry in fs::read_dir(folder(config)).into_iter().flatten() {
        let entry = entry?;
        fs::rename(entry.path(), config.data.join(entry.file_name()))?;
    }
    fs::File::open(&config.data)?.sync_all()?;
    drop(fs::remove_dir(folder(config)));
    Ok(())
}
