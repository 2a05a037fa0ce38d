//! Who the nodes are, and how that changes.
//!
//! One node is one operator's voice. A change of the nodes is proposed by a
//! node or by a member who is an operator, and approved with the keys of the
//! nodes themselves: a quorum of nodes can sign any block, so that letting
//! the same quorum change the roster adds no trust in anybody. The genesis
//! ties no member to a node, so members' keys could not be counted like that.
//!
//! The roster stays the same within a block. At the block's end [`settle`]
//! makes one next roster of everything that was approved or left; it counts
//! from the next block on, whose first operation is to realign: votes of nodes
//! that are gone are dropped, and what is left is counted anew.
//!
//! A new node begins as a standby, and [`standbys`] says when it gets a vote.
//!
//! A node is named by its seat, a number that is never given twice, so that
//! no vote can change its owner.
//!
//! Deliberately absent: proof that a node forked. Only the consensus can
//! judge its events; operators check the proof with their own nodes and
//! approve a removal that names the proof's digest, and the key is banned.

mod actions {
    pub(super) mod approve;
    pub(super) mod leave;
    pub(super) mod propose;
    pub(super) mod ready;
    pub(super) mod renew;
    pub(super) mod tick;
    pub(super) mod upgrade;
    pub(super) mod withdraw;
}
pub(crate) mod audit;
mod change;
mod check;
pub(crate) mod consensus;
pub(crate) mod former;
mod heard;
pub(crate) mod keys;
mod proposals;
pub(crate) mod query;
pub(crate) mod readiness;
pub(crate) mod records;
pub(crate) mod server_keys;
mod settle;
mod standbys;
mod upgrade;

pub(crate) use change::{applied_to, require_enough, succession};
pub(crate) use check::{check_change, require_free};
pub(crate) use heard::require_heard;
pub(crate) use proposals::{
    AHEAD_MS_MAX, PER_PROPOSER_MAX, PROPOSALS_MAX, all, approve, close, emit_record, find, open,
    waits_for, withdraw_approvals,
};
pub(crate) use settle::{leave, renew, renewed_ms, staying};
pub(crate) use upgrade::AHEAD_MAX;

use std::collections::BTreeMap;

use dctrl_proto::v1::{Genesis, Node, NodeRoster, Refusal, RosterNode};

use crate::StateRead;
use crate::core::caller::{Caller, Principal, hold_key};
use crate::core::feature::Feature;
use crate::core::refuse::{ensure, not_found, precond};
use crate::core::scope::Scope;
use crate::core::tables;

pub(crate) static FEATURE: Feature = Feature {
    name: "nodes",
    tables: &[keys::TABLES],
    actions: actions![
        NodeApprove,
        NodeLeave,
        NodePropose,
        NodeReady,
        NodeRenew,
        NodeUpgrade,
        NodeWithdraw,
        TimeTick
    ],
    records: &[records::ROSTERS, records::PROPOSALS],
    check: check::founding,
    found,
    // If fewer nodes are a quorum, what they have approved may be enough.
    realign: |scope| scope.count_upgrades(),
    heard: heard::heard,
    conclude: settle::settle,
    recovered: settle::recovered,
    check_invariants: Some(audit::check_invariants),
    audit: audit::full,
    ..Feature::NONE
};

/// Most nodes of a federation: the consensus keeps sets of nodes in 128 bits.
pub(crate) const NODES_MAX: usize = 128;
/// Incarnation of a node that never lost its log.
pub(crate) const FIRST_INCARNATION: u32 = 1;

/// The present roster.
pub(crate) fn present(state: &dyn StateRead) -> NodeRoster {
    let number = tables::meta(state).roster_number;
    tables::read(state, &keys::roster(number)).expect("every roster is kept")
}

/// The voters, and then the standbys.
pub(crate) fn everybody(state: &dyn StateRead) -> Vec<RosterNode> {
    present(state).all().cloned().collect()
}

/// Those of `nodes` that vote.
pub(crate) fn voters(nodes: &[RosterNode]) -> Vec<RosterNode> {
    nodes
        .iter()
        .filter(|one| !one.is_standby)
        .cloned()
        .collect()
}

/// The names of the voters and standbys, by seat.
pub(crate) fn names(state: &dyn StateRead) -> BTreeMap<u32, String> {
    present(state)
        .all()
        .map(|one| (one.seat, one.name().to_owned()))
        .collect()
}

/// The name of the node that has signed.
pub(crate) fn name(state: &dyn StateRead, caller: &Caller) -> String {
    let name = names(state).remove(&caller.node());
    name.expect("only present nodes hold a key")
}

fn found(scope: &mut Scope<'_>, genesis: &Genesis) {
    let roster = first(&genesis.nodes, genesis.created_at_ms);
    for node in &roster.nodes {
        let who = Principal::Node(node.seat);
        hold_key(scope, &who, &[], &row(node).key);
    }
    scope.put(keys::roster(roster.number), &roster);
}

/// The roster of the genesis.
fn first(nodes: &[Node], created_at_ms: u64) -> NodeRoster {
    let nodes = (0..).zip(nodes).map(|(seat, node)| RosterNode {
        node: Some(node.clone()),
        seat,
        incarnation: FIRST_INCARNATION,
        ..RosterNode::default()
    });
    NodeRoster {
        number: 0,
        since_height: 1,
        since_ms: created_at_ms,
        nodes: nodes.collect(),
        ..NodeRoster::default()
    }
}

/// A row that is a time, in milliseconds.
fn time_in(state: &dyn StateRead, key: &[u8]) -> Option<u64> {
    let bytes = state.get(key)?;
    let bytes = bytes.try_into().expect("a time is 8 bytes");
    Some(u64::from_be_bytes(bytes))
}

/// What people wrote about a node of the roster.
pub(crate) fn row(node: &RosterNode) -> &Node {
    node.node
        .as_ref()
        .expect("a roster was checked to have its nodes' rows")
}

/// The node of this key.
///
/// # Errors
/// NOTFOUND.
pub(crate) fn position(nodes: &[RosterNode], key: &[u8]) -> Result<usize, Refusal> {
    let position = nodes.iter().position(|node| row(node).key == key);
    position.ok_or_else(|| not_found(reason!("node.key/unknown", key = hex::encode(key))))
}

/// Refuses a name that no voter has.
pub(crate) fn require_voter(state: &dyn StateRead, name: &str) -> Result<(), Refusal> {
    require_named(state, name)?;
    let votes = present(state).nodes.iter().any(|one| one.name() == name);
    ensure(votes, || precond(reason!("node.standby/signer", name)))
}

/// Refuses a name that no present node has.
pub(crate) fn require_named(state: &dyn StateRead, name: &str) -> Result<(), Refusal> {
    let is_there = present(state).all().any(|one| one.name() == name);
    ensure(is_there, || not_found(reason!("node/not_listed")))
}
