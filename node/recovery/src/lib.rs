//! Protects a node's data and recovers from failures. [`backup`] writes and restores backups,
//! [`db`] checks and repairs a stopped node, and [`void`] skips a step that crashes every node.
//!
//! Takeovers, rewinds and rejoining need exclusive access to the store, so a running node only
//! writes the [`Step`] to its log folder and restarts. Each step can be repeated after a crash, and
//! none deletes data. [`plan`] decides whether a step is allowed.

pub mod backup;
pub mod clock_leap;
pub mod db;
pub mod keys;
pub mod log_folder;
mod lost;
pub mod moving;
pub mod plan;
pub mod replay;
pub mod revocations;
mod rewind;
pub mod switch;
pub mod void;

use std::{fs, path::PathBuf};

use anyhow::Context as _;
use dctrl_auth::Identity;
use dctrl_engine::{
    boot,
    disk::{self, Disk},
    membership::Membership,
};
use dctrl_host::clock;
use dctrl_ledger::{query, recovery};
use dctrl_proto::v1::{NodeRoster, Recovery, RecoveryCause};
use dctrl_settings::{Config, home};
use dctrl_store::{Extent, Options, Store, aside_folder, set_aside};
use dctrl_ui::t;
use dctrl_workers::incidents::utc;
use serde::{Deserialize, Serialize};

/// What the next start has to do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Step {
    /// A backup waits in the log folder, and is to replace the data.
    Staged,
    /// The data was restored. A sole voter continues once no standby has newer blocks.
    Restored,
    /// Go on as the only voter.
    TakeOver {
        /// How many blocks other nodes are known to have beyond this node's last.
        missing_blocks: u64,
    },
    /// Continue as a new disk instance, so that the others ignore this node's last events.
    NewDisk,
    /// Drop the blocks that are dated in the future. The three that follow are its stages.
    Rewind,
    /// The blocks to keep have been applied to a new store.
    Replayed,
    /// The old store has been set aside.
    Cleared,
    /// The new store is in place.
    Rewound,
    /// Another node has gone on from an earlier block.
    Superseded {
        /// The height of the first abandoned block.
        index: u64,
        /// When the other node took over.
        time_ms: u64,
    },
    /// This voter was superseded, and stays shut out until it joins again.
    ShutOut {
        /// When the other node took over.
        time_ms: u64,
    },
    /// Start afresh with the key that waits in the log folder.
    Rejoin,
    /// Go on with the proposed key, and keep everything else.
    NewKey,
    /// Go back to the former key, because the proposed one has not been approved yet.
    FormerKey,
    /// The node has moved to another computer, so it must not run here.
    Moved {
        /// The number of its disk, which goes with it.
        instance: u64,
        /// When it stopped here.
        time_ms: u64,
    },
}

fn file(config: &Config) -> PathBuf {
    config.log.dir.join("next-step.json")
}

/// Has a backup from before each step that has discarded data.
fn undo_folder(config: &Config) -> PathBuf {
    config.log.dir.join("undo")
}

/// Has the number of this server's recoveries, which outlasts a restore in place.
fn recoveries_file(config: &Config) -> PathBuf {
    config.log.dir.join("recoveries")
}

/// How many of them the store does not know of.
fn lost_recoveries(config: &Config, store: &Store) -> Option<u32> {
    let state = store.snapshot();
    let made: u32 = fs::read_to_string(recoveries_file(config))
        .ok()?
        .parse()
        .ok()?;
    made.checked_sub(recovery::count(&state))
}

/// The key with which a node joins again.
pub fn next_key(config: &Config) -> PathBuf {
    config.log.dir.join("next.key")
}

fn roster_file(config: &Config) -> PathBuf {
    config.log.dir.join("known-nodes.json")
}

/// Saves the nodes' addresses, so that this node can find them when it starts without data.
pub fn remember_nodes(config: &Config, roster: &NodeRoster) -> std::io::Result<()> {
    home::write(&roster_file(config), serde_json::to_vec(roster)?)
}

/// The roster that [`remember_nodes`] has saved.
pub fn known_nodes(config: &Config) -> Option<NodeRoster> {
    serde_json::from_slice(&fs::read(roster_file(config)).ok()?).ok()
}

impl Step {
    /// The pending step, if there is one.
    pub fn read(config: &Config) -> Option<Self> {
        serde_json::from_slice(&fs::read(file(config)).ok()?).ok()
    }

    /// Saves this step for the next start.
    pub fn write(self, config: &Config) -> std::io::Result<()> {
        home::write(&file(config), serde_json::to_vec(&self)?)
    }
}

/// The text of the incident, if this node is shut out.
pub fn shut_out(config: &Config) -> Option<String> {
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

/// Adds the block headers that the store has pinned to the genesis in `membership`.
pub fn with_pins(mut membership: Membership, store: &Store) -> Result<Membership, boot::BootError> {
    boot::prepare_store(store, &membership)?;
    membership.genesis.pinned_headers = store
        .snapshot()
        .pinned()?
        .iter()
        .map(|hash| hash.0.to_vec())
        .collect();
    Ok(membership)
}

/// Sets aside the files that workers have derived from abandoned blocks.
fn set_worker_files_aside(config: &Config) -> anyhow::Result<()> {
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
    set_worker_files_aside(config)?;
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
    remember_nodes(config, &roster)?;
    drop(store);
    set_data_aside(config).map(|_| None)
}

/// Carries out the pending steps that need the store to be closed.
pub fn before_opening(config: &Config) -> anyhow::Result<()> {
    while let Some(step) = Step::read(config) {
        let next = match step {
            Step::Restored | Step::TakeOver { .. } | Step::Rewound | Step::ShutOut { .. } => {
                return Ok(());
            }
            Step::Staged => return backup::in_place::finish(config),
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
            Step::Moved { .. } => anyhow::bail!(moving::MOVED),
            Step::NewKey => keys::exchange(config, &keys::proposed(config), &keys::former(config))
                .map(|()| None)?,
            Step::FormerKey => {
                keys::exchange(config, &keys::former(config), &keys::proposed(config))
                    .map(|()| None)?
            }
            Step::Rejoin => {
                let (next, aside) = (Identity::load(&next_key(config))?, set_data_aside(config)?);
                fs::copy(&config.key, aside.join("node.key"))?;
                [
                    keys::first_file(&config.key),
                    keys::former(config),
                    keys::proposed(config),
                ]
                .iter()
                .try_for_each(|file| home::remove(file))?;
                home::save_key(&next, &config.key).map(|()| None)?
            }
        };
        next.map_or_else(|| home::remove(&file(config)), |next| next.write(config))?;
    }
    Ok(())
}

/// Writes the recovery block, if one is due. `instance` identifies the node's current disk.
pub fn after_opening(
    config: &Config,
    store: &Store,
    identity: &Identity,
    instance: u64,
) -> anyhow::Result<()> {
    let (roster, key) = (query::roster(&store.snapshot()), identity.public_key());
    let is_sole_voter = matches!(&roster.nodes[..], [only] if only.key() == key);
    let (cause, missing_blocks) = match Step::read(config) {
        // The other voters will accept the restored disk.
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
        RecoveryCause::Restore => set_worker_files_aside(config)?,
        _ => forget_cursor(config)?,
    }
    let recovery = Recovery {
        cause: cause.into(),
        key: key.to_vec(),
        instance,
        missing_blocks,
        kept_until_ms: 0,
        lost_recoveries: lost_recoveries(config, store).unwrap_or(0),
    };
    let kept_ms = query::meta(&store.snapshot()).time_ms;
    let pinned = dctrl_engine::recovery::recover(store, identity, &recovery, clock::now_ms());
    home::remove(&file(config))?;
    home::write(
        &recoveries_file(config),
        recovery::count(&store.snapshot()).to_string(),
    )?;
    let pinned = pinned.context("cannot go on alone")?;
    revocations::recovered(config, &store.snapshot(), kept_ms)?;
    if !pinned.is_empty() {
        let genesis = with_pins(Membership::load(&config.genesis, identity, true)?, store)?.genesis;
        let text = serde_json::to_vec_pretty(&genesis)?;
        home::write(&plan::pinned_genesis(config), &text)?;
        // The store has the pins, too, so a genesis file that cannot be changed does no harm.
        drop(fs::write(&config.genesis, text));
    }
    tracing::warn!(?cause, "this node goes on as the only voter");
    Ok(())
}
