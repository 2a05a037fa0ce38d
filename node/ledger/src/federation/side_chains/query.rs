//! Queries that the nodes of side chains run against the main chain.

use std::collections::BTreeMap;

use dctrl_proto::side::anchor_key;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{Anchor, MachineId, MemberId, Refusal, SideChain, SiteId};

use super::{ANCHORS, find, unknown};
use crate::StateRead;
use crate::core::audience::{self, Reader};
use crate::core::keys::text;
use crate::core::refuse::ensure;
use crate::core::tables;
use crate::identity::machine_records;
use crate::identity::sites::{self, rights};
use crate::jobs::executors::{self, First};

/// The delay between successive nodes' turns to anchor.
const TURN_MS: u64 = 3_000;

/// A node's duties for one side chain.
#[derive(Clone, Debug, PartialEq)]
pub struct ChainDuty {
    /// The side chain.
    pub chain: SideChain,
    /// The keys of the machines whose readings count, by their ids.
    pub machines: BTreeMap<MachineId, Vec<u8>>,
    /// The time from which this node anchors new blocks.
    pub anchor_ms: u64,
    /// How long it waits for other nodes to anchor a block, even after that time.
    pub wait_ms: u64,
}

/// The side chains that the node with this key belongs to, including closed ones.
#[must_use]
pub fn chains_of(state: &dyn StateRead, key: &[u8]) -> Vec<ChainDuty> {
    let duty = |chain: SideChain| {
        let own = chain
            .nodes
            .iter()
            .filter_map(|one| one.node.as_ref())
            .find(|node| node.key == key)?;
        let last = chain.anchor.clone().unwrap_or_default();
        let wait_ms =
            TURN_MS * executors::rank(state, &chain.names(), First::Drawn(last.height), &own.name)?;
        let machines = if chain.closed {
            Vec::new()
        } else {
            sites::machines_below(state, &chain.site_id)
        };
        Some(ChainDuty {
            machines: machines
                .into_iter()
                .filter(|one| one.enabled)
                .map(|one| (one.id, one.key))
                .collect(),
            anchor_ms: last.time_ms
                + 1000 * u64::from(super::anchors::interval_s(state, &chain))
                + wait_ms,
            wait_ms,
            chain,
        })
    };
    tables::rows(state, super::CHAINS)
        .filter_map(duty)
        .collect()
}

/// Checks that the reader may see a machine's readings on a side chain.
///
/// # Errors
/// UNAUTH for strangers, and NOTFOUND as if there were no such side chain.
pub fn require_readings(
    state: &dyn StateRead,
    reader: &Reader,
    name: &str,
    machine_id: &MachineId,
) -> Result<(), Refusal> {
    audience::require_known(reader)?;
    let chain = find(state, name)?;
    let reads = |id: &MemberId, site: &SiteId| rights::has(state, id, site, Permission::Read);
    let may = match reader {
        Reader::Officer => true,
        Reader::Machine(id) => id == machine_id,
        Reader::Staff(id) => {
            reads(id, &chain.site_id)
                || machine_records::find(state, machine_id).is_ok_and(|it| reads(id, &it.site))
        }
        Reader::Member(_) | Reader::Program(_) | Reader::Anybody => false,
    };
    ensure(may, || unknown(name))
}

/// The first anchor at or after this height, in the side chain's term with this name.
#[must_use]
pub fn anchor_from(state: &dyn StateRead, name: &str, height: u64) -> Option<Anchor> {
    let after = anchor_key(name, height.checked_sub(1)?);
    let (key, value) = state
        .scan(
            &text(ANCHORS, &format!("{name}/")),
            Some(after.as_bytes()),
            1,
        )
        .pop()?;
    Some(tables::decode(&key, &value))
}

/// Whether a side chain has anchored blocks after this block of a term, and before the term of `next_ms`.
#[must_use]
pub fn is_anchored_between(
    state: &dyn StateRead,
    name: &str,
    (term_ms, height): (u64, u64),
    next_ms: u64,
) -> bool {
    let term = dctrl_proto::side::term_name(name, term_ms);
    // Later terms sort by their time, and all of them before the first one.
    let (later, end) = (
        text(ANCHORS, &format!("{name}.")),
        anchor_key(&term, u64::MAX),
    );
    let next = state
        .scan(&later, (term_ms > 0).then_some(end.as_bytes()), 1)
        .pop();
    let bound = anchor_key(&dctrl_proto::side::term_name(name, next_ms), 0);
    anchor_from(state, &term, height + 1).is_some()
        || next.is_some_and(|(key, _)| key[..] < *bound.as_bytes())
}
