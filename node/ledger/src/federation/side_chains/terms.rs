//! Begins a new term of a side chain when the keys or disks of its nodes change.
//!
//! A term starts with an empty store and needs nothing from the one before. So it also begins when the old
//! nodes no longer make a quorum, as after a restore or a takeover. Each node keeps the terms that it has run.

use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::node_change::Kind;
use dctrl_proto::v1::{NodeRoster, RosterNode, SideChain};

use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::nodes::{self, keys};

/// Brings all running side chains in line with the roster that this block makes, if it makes one.
pub(super) fn conclude(scope: &mut Scope<'_>) {
    if let Some(next) = scope.next_roster() {
        follow(scope, &next);
    }
}

/// Brings those in line that were left behind under an earlier protocol version.
pub(super) fn realign(scope: &mut Scope<'_>) {
    if scope.has(Change::SideChainsFollowNodes) {
        follow(scope, &nodes::present(scope));
    }
}

fn follow(scope: &mut Scope<'_>, roster: &NodeRoster) {
    if !scope.has(Change::SideChainsFollowNodes) {
        return;
    }
    let before = tables::read(scope, &keys::roster(roster.number.saturating_sub(1)));
    let before: NodeRoster = before.unwrap_or_default();
    let voices =
        |nodes: &[RosterNode]| Vec::from_iter(nodes.iter().map(|it| (it.seat, it.instance)));
    for chain in Vec::from_iter(super::running(scope)) {
        let nodes = successors(&chain, &before, roster);
        if voices(&nodes) != voices(&chain.nodes) {
            let next = SideChain {
                port_offset: free_offset(scope, &chain, &nodes),
                nodes,
                anchor: None,
                term_ms: scope.time_ms().max(chain.term_ms + 1),
                ..chain
            };
            super::save(scope, next);
        }
    }
}

/// The voters of `roster` that run the side chain. If none of its own is left, all of them do.
fn successors(chain: &SideChain, before: &NodeRoster, roster: &NodeRoster) -> Vec<RosterNode> {
    let names = chain.names();
    let had_all = before.nodes.iter().all(|one| names.contains(&one.name()));
    let replaces_one = |new: &RosterNode| {
        let mut changes = roster
            .changes
            .iter()
            .filter_map(|it| it.change.as_ref()?.kind.as_ref());
        changes.any(|kind| {
            matches!(kind, Kind::Replace(replace)
                if replace.node == new.node && chain.nodes.iter().any(|old| old.key() == replace.key))
        })
    };
    let mut own = roster.nodes.clone();
    own.retain(|one| names.contains(&one.name()) || replaces_one(one));
    if own.is_empty() || (had_all && !chain.has_chosen_nodes) {
        return roster.nodes.clone();
    }
    own
}

/// The side chain's own port offset, or the next one if another side chain on these nodes has that.
fn free_offset(scope: &Scope<'_>, chain: &SideChain, nodes: &[RosterNode]) -> u32 {
    let neighbours = super::running(scope).filter(|other| {
        other.name != chain.name
            && other
                .nodes
                .iter()
                .any(|it| nodes.iter().any(|own| own.seat == it.seat))
    });
    let taken = Vec::from_iter(neighbours.map(|it| it.port_offset));
    (chain.port_offset..)
        .find(|it| !taken.contains(it))
        .unwrap_or(chain.port_offset)
}
