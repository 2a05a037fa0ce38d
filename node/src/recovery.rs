//! The steps by which a node gets out of a halt. They need the store to themselves.
//!
//! So a running node only notes the [`Step`] in its log folder and starts again. Each step can be
//! repeated after a crash, and none deletes data. [`plan`] says when a step is allowed.

mod lost;
pub(crate) mod plan;
mod rewind;

use std::{fs, path::PathBuf};

use anyhow::Context as _;
use dctrl_auth::Identity;
use dctrl_engine::{
    boot,
    disk::{self, Disk},
    membership::Membership,
};
use dctrl_host::clock;
use dctrl_ledger::query;
use dctrl_proto::v1::{Recovery, RecoveryCause};
use dctrl_store::{Extent, Options, Store, aside_folder, set_aside};
use dctrl_workers::incidents::utc;
use serde::{Deserialize, Serialize};

use crate::{config::Config, home, join, log_folder, setup};

/// What the next start has to do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Step {
    /// The data come from a backup. A sole voter goes on once no standby has more.
    Restored,
    /// Go on as the only voter.
    TakeOver {
        missing_blocks: u64,
    },
    /// Speak from a new disk, so that the others forget this node's last events.
    NewDisk,
    /// Drop the blocks that are dated in the future. The three that follow are its stages.
    Rewind,
    Replayed,
    Cleared,
    Rewound,
    /// Another node has gone on from an earlier block.
    Superseded {
        index: u64,
        time_ms: u64,
    },
    /// The same, and this node was a voter. It stays so until it joins again.
    ShutOut {
        time_ms: u64,
    },
    /// Start afresh with the key that waits in the log folder.
    Rejoin,
}

fn file(config: &Config) -> PathBuf {
    config.log.dir.join("next-step.json")
}

/// The key with which a node joins again.
pub(crate) fn next_key(config: &Config) -> PathBuf {
    config.log.dir.join("next.key")
}

impl Step {
    pub(crate) fn read(config: &Config) -> Option<Self> {
        serde_json::from_slice(&fs::read(file(config)).ok()?).ok()
    }

    pub(crate) fn write(self, config: &Config) -> std::io::Result<()> {
        home::write(&file(config), serde_json::to_vec(&self)?)
    }
}

/// The incident of a node that is shut out.
pub(crate) fn shut_out(config: &Config) -> Option<String> {
    let Step::ShutOut { time_ms } = Step::read(config)? else {
        return None;
    };
    Some(format!(
        "{} {}",
        t!("recorded-incident-shut-out", time = utc(time_ms)),
        t!(
            "recorded-incident-lost-actions",
            file = lost::file(config).display()
        )
    ))
}

fn open(config: &Config) -> anyhow::Result<Store> {
    Ok(Store::open(&config.data, &Options::default())?)
}

/// The genesis file, with all headers that the store pins.
pub(crate) fn with_pins(
    mut membership: Membership,
    store: &Store,
) -> Result<Membership, boot::BootError> {
    boot::prepare_store(store, &membership)?;
    membership.genesis.pinned_headers = store
        .snapshot()
        .pinned()?
        .iter()
        .map(|hash| hash.0.to_vec())
        .collect();
    Ok(membership)
}

/// Sets aside what the workers have made of blocks that no longer count.
fn forget_effects(config: &Config) -> anyhow::Result<()> {
    let paths = fs::read_dir(&config.log.dir)?
        .flatten()
        .map(|entry| entry.path());
    let paths: Vec<PathBuf> = paths
        .filter(|path| log_folder::follows_blocks(path))
        .collect();
    if !paths.is_empty() {
        let aside = aside_folder(&config.log.dir)?;
        paths.iter().try_for_each(|path| {
            fs::rename(path, aside.join(path.file_name().unwrap_or_default()))
        })?;
    }
    Ok(())
}

/// The cursor may be past payments that only abandoned blocks have booked.
fn forget_cursor(config: &Config) -> std::io::Result<()> {
    home::remove(&config.log.dir.join(log_folder::CURSOR))
}

fn set_data_aside(config: &Config) -> anyhow::Result<PathBuf> {
    forget_effects(config)?;
    forget_cursor(config)?;
    Ok(set_aside(
        &config.data,
        Extent::Everything { mark: disk::MARK },
    )?)
}

/// A standby fetches everything again. A voter stays as it is, for its operator to look at.
fn give_way(config: &Config, index: u64, time_ms: u64) -> anyhow::Result<Option<Step>> {
    let store = open(config)?;
    let roster = query::roster(&store.snapshot());
    lost::list(config, &store, index)?;
    if roster
        .with_key(&Identity::load(&config.key)?.public_key())
        .is_some_and(|own| !own.is_standby)
    {
        Disk::new(&config.data, &config.key).become_another()?;
        return Ok(Some(Step::ShutOut { time_ms }));
    }
    join::remember_nodes(config, &roster)?;
    drop(store);
    set_data_aside(config).map(|_| None)
}

/// Does what has to happen before the store is opened.
pub(crate) fn before_opening(config: &Config) -> anyhow::Result<()> {
    while let Some(step) = Step::read(config) {
        let next = match step {
            Step::Restored | Step::TakeOver { .. } | Step::Rewound | Step::ShutOut { .. } => {
                return Ok(());
            }
            Step::NewDisk => Disk::new(&config.data, &config.key)
                .become_another()
                .map(|_| None)?,
            // Nothing has changed if this fails, so the node can start as it is.
            Step::Rewind => rewind::replay(config)
                .inspect_err(|error| tracing::error!("cannot rewind: {error:#}"))
                .ok()
                .map(|()| Step::Replayed),
            Step::Replayed => set_data_aside(config).map(|_| Some(Step::Cleared))?,
            Step::Cleared => rewind::move_in(config).map(|()| Some(Step::Rewound))?,
            Step::Superseded { index, time_ms } => give_way(config, index, time_ms)?,
            Step::Rejoin => {
                let (next, aside) = (Identity::load(&next_key(config))?, set_data_aside(config)?);
                fs::copy(&config.key, aside.join("node.key"))?;
                setup::save_key(&next, &config.key).map(|()| None)?
            }
        };
        next.map_or_else(|| home::remove(&file(config)), |next| next.write(config))?;
    }
    Ok(())
}

/// Writes the recovery block, if one is due. `instance` is the disk from which the node speaks.
pub(crate) fn after_opening(
    config: &Config,
    store: &Store,
    identity: &Identity,
    instance: u64,
) -> anyhow::Result<()> {
    let (roster, key) = (query::roster(&store.snapshot()), identity.public_key());
    let is_sole_voter = matches!(&roster.nodes[..], [only] if only.key() == key);
    let (cause, missing_blocks) = match Step::read(config) {
        // The others let it speak again.
        Some(Step::Restored) if !is_sole_voter => return Ok(home::remove(&file(config))?),
        Some(Step::Restored) if roster.standbys.is_empty() => (RecoveryCause::Restore, 0),
        Some(Step::TakeOver { missing_blocks }) if is_sole_voter => {
            (RecoveryCause::Restore, missing_blocks)
        }
        Some(Step::TakeOver { missing_blocks }) => (RecoveryCause::Takeover, missing_blocks),
        Some(Step::Rewound) => (RecoveryCause::Clock, 0),
        _ => return Ok(()),
    };
    match cause {
        RecoveryCause::Restore => forget_effects(config)?,
        _ => forget_cursor(config)?,
    }
    let recovery = Recovery {
        cause: cause.into(),
        key: key.to_vec(),
        instance,
        missing_blocks,
        kept_until_ms: 0,
    };
    let pinned = dctrl_engine::recovery::recover(store, identity, &recovery, clock::now_ms());
    home::remove(&file(config))?;
    if !pinned.context("cannot go on alone")?.is_empty() {
        let genesis = with_pins(Membership::load(&config.genesis, identity, true)?, store)?.genesis;
        let text = serde_json::to_vec_pretty(&genesis)?;
        home::write(&plan::pinned_genesis(config), &text)?;
        // The store has the pins, too, so a genesis file that cannot be changed does no harm.
        drop(fs::write(&config.genesis, text));
    }
    tracing::warn!(?cause, "this node goes on as the only voter");
    Ok(())
}
