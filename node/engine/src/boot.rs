//! Start-up: prepares the store and restores the consensus core from it.

use dctrl_auth::Identity;
use dctrl_consensus::{
    Config as CoreConfig, Core, Digest, Limits, OrderRule, Ordering, Pace, Profile, Record,
    RestoreError, Scheme, Signer, Timestamp,
};
use dctrl_host::clock;
use dctrl_ledger::{genesis, query, replay};
use dctrl_pipeline::{Restored, Unusable, restore};
use dctrl_proto::v1::{Genesis, Refusal};
use dctrl_store::{Store, StoreError};
use thiserror::Error;

use crate::{membership::Membership, pipeline::StoredBlocks};

/// Why the node's data cannot be used.
#[derive(Debug, Error)]
pub enum BootError {
    /// The database cannot be opened or read.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// The genesis breaks rules of the ledger: all of them are named.
    #[error("the genesis is refused:{}", list(.0))]
    Genesis(Vec<Refusal>),
    /// The database belongs to another federation.
    #[error(
        "the data folder belongs to the federation {stored}, but the genesis file is of {expected}; \
         name the right genesis or an empty data folder"
    )]
    OtherFederation {
        /// Cluster id in the database.
        stored: String,
        /// Cluster id of the genesis file.
        expected: String,
    },
    /// It has blocks, but no consensus log.
    #[error("the data folder is a read-only node's; name an empty one")]
    ReadOnly,
    /// The header of the last block is missing or damaged.
    #[error("block {height} is damaged: {reason}")]
    Header {
        /// Its height.
        height: u64,
        /// What is wrong.
        reason: String,
    },
    /// The channel that wakes the pipeline could not be created.
    #[error("cannot make a wake-up channel: {0}")]
    Wake(#[from] std::io::Error),
    /// The core cannot be restored from the consensus log.
    #[error("the consensus log cannot be replayed: {0}")]
    Restore(#[from] RestoreError),
}

fn list(refusals: &[Refusal]) -> String {
    refusals
        .iter()
        .map(|refusal| format!("\n  {refusal}"))
        .collect()
}

/// Writes the genesis state into an empty store; checks a used one. Keeps the headers that the
/// genesis file pins.
///
/// # Errors
/// A refused genesis, or a store of another federation.
pub fn prepare_store(store: &Store, membership: &Membership) -> Result<(), BootError> {
    if store.snapshot().executed()?.is_none() {
        let applied = genesis(&membership.genesis).map_err(BootError::Genesis)?;
        let mut batch = store.begin();
        batch.state(&applied.changes).executed(0);
        store.commit(batch)?;
    }
    let stored = query::meta(&store.snapshot()).cluster;
    if stored != membership.cluster {
        return Err(BootError::OtherFederation {
            stored: hex::encode(stored),
            expected: hex::encode(membership.cluster),
        });
    }
    let mut pinned = store.snapshot().pinned()?;
    let mut more = replay::pinned(&membership.genesis);
    more.retain(|hash| !pinned.contains(hash));
    if !more.is_empty() {
        pinned.extend(more);
        let mut batch = store.begin();
        batch.pinned(&pinned);
        store.commit(batch)?;
    }
    Ok(())
}

/// The configuration of this member's core, running on the disk `instance`.
pub fn core_config(membership: &Membership, identity: &Identity, instance: u64) -> CoreConfig {
    CoreConfig {
        cluster: membership.cluster_id(),
        roster: membership.roster.clone(),
        instance,
        coin_seed: coin_seed(identity),
        limits: Limits::default(),
        pace: Pace::default(),
        ordering: ordering(&membership.genesis),
        scheme: Scheme::Ed25519,
        pinned: replay::pinned(&membership.genesis),
    }
}

/// The ordering rules of the genesis, which the ledger has checked.
fn ordering(genesis: &Genesis) -> Ordering {
    let said = genesis.consensus.clone().unwrap_or_default();
    let standard = Ordering::STANDARD;
    Ordering {
        profile: match said.profile.as_str() {
            "classic" => Profile::Classic,
            _ => standard.profile,
        },
        order: match said.order.as_str() {
            "direct" => OrderRule::Direct,
            _ => standard.order,
        },
        unanimity: standard.unanimity && !said.no_unanimity,
        coin_frequency: match said.coin_frequency {
            0 => standard.coin_frequency,
            frequency => frequency,
        },
    }
}

/// Replays the consensus log. That of a retired protocol version is of no use any more, and gives a
/// core that only shows the voters.
///
/// # Errors
/// If the log or the last header is inconsistent.
pub fn restore_core(
    store: &Store,
    config: CoreConfig,
    signer: Box<dyn Signer>,
) -> Result<Restored, BootError> {
    if store.snapshot().needs_switch()? {
        let roster = store.snapshot().roster_chain()?.newest().clone();
        return Ok(Restored {
            core: Core::new(CoreConfig { roster, ..config }, signer),
            previous: Digest::ZERO,
            outputs: Vec::new(),
        });
    }
    let records = store.records()?;
    let records = records.map(|record| record.map(|(number, bytes)| Record { number, bytes }));
    let now = Timestamp::from_millis(clock::now_ms());
    let stored = StoredBlocks(store.snapshot());
    restore(&stored, records, config, signer, now).map_err(|error| match error {
        Unusable::Disk(error) => error.into(),
        Unusable::Block { height, reason } => BootError::Header { height, reason },
        Unusable::Log(error) => error.into(),
    })
}

/// Secret input of the coin rounds: derived, so that a restart keeps it, and
/// unknown to everyone without the key.
fn coin_seed(identity: &Identity) -> [u8; 32] {
    let signature = identity.sign(b"dctrl/coin-seed/1\0");
    let mut seed = [0; 32];
    seed.copy_from_slice(&signature[..32]);
    seed
}
