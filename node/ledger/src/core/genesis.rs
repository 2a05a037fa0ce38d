//! The state before the first block.

mod check;

pub(crate) use check::{Problems, Unique, policy as check_policy};

use dctrl_proto::genesis::cluster_id;
use dctrl_proto::v1::{Genesis, LedgerMeta, Refusal};

use crate::core::founded::Founded;
use crate::core::scope::Scope;
use crate::core::{audit, digest, index, keys, migration, tree};
use crate::{Applied, MemoryState};

/// Validates `genesis` and builds the state at height 0. It emits no events, because there is no
/// certificate to cover them before the first block.
///
/// A genesis whose protocol version is no longer executed gets a placeholder, whose digest is not
/// the one that its federation began with.
///
/// # Errors
/// Every problem of the genesis, not only the first.
pub fn genesis(genesis: &Genesis) -> Result<Applied, Vec<Refusal>> {
    let genesis = &genesis.as_founded();
    check::check(genesis)?;
    let nothing = MemoryState::default();
    let nodes = u32::try_from(genesis.nodes.len());
    let next_seat = nodes.expect("a genesis was checked to have few nodes");
    let meta = LedgerMeta {
        cluster: cluster_id(genesis).to_vec(),
        next_journal_number: 1,
        next_seat,
        seats: (0..next_seat).collect(),
        rules: genesis.rules,
        ..LedgerMeta::default()
    };
    let mut scope = Scope::new(
        &nothing,
        Founded::new(genesis.clone()),
        meta,
        0,
        genesis.created_at_ms,
    );
    scope.put(keys::GENESIS.to_vec(), genesis);
    index::build(&mut scope);
    migration::skip_all(&mut scope);
    for feature in scope.features() {
        (feature.found)(&mut scope, genesis);
    }
    audit::block(&scope);
    tree::follow(&mut scope);
    let (overlay, _) = scope.close();
    let (changes, state_digest) = digest::close(overlay);
    Ok(Applied {
        changes,
        outputs: Vec::new(),
        receipts: Vec::new(),
        deferred: Vec::new(),
        work: 0,
        underdeclared: Vec::new(),
        next_roster: None,
        state_digest,
        next_deadline_ms: None,
    })
}
