//! Whether the nodes take up a higher protocol version.

use dctrl_proto::action::Payload;
use dctrl_proto::protocol_version::approval;
use dctrl_proto::v1::{NodeUpgrade, RosterChange, RosterNode};

use super::{present, row};
use crate::StateRead;
use crate::core::scope::Scope;
use crate::core::{keys, receipts};

/// How far ahead of the present number one can be that is approved.
pub(crate) const AHEAD_MAX: u32 = 4;

/// The highest protocol version that a quorum of the present nodes has approved, if it is new.
/// Their keys and the number lead to the approvals: no row of its own is needed.
pub(super) fn approved(scope: &Scope<'_>) -> Option<RosterChange> {
    if !scope.counts_upgrades() {
        return None;
    }
    let nodes = present(scope).nodes;
    let after = scope.protocol_version() + 1..=scope.protocol_version() + AHEAD_MAX;
    after.rev().find_map(|version| {
        let approve = nodes.iter().filter(|node| approves(scope, node, version));
        let approved_by: Vec<u32> = approve.map(|node| node.seat).collect();
        (approved_by.len() >= scope.federation().quorum()).then(|| RosterChange {
            approved_by,
            rules: version,
            ..RosterChange::default()
        })
    })
}

/// Whether the node's operator approves this protocol version.
pub(super) fn approves(state: &dyn StateRead, node: &RosterNode, version: u32) -> bool {
    let request = keys::request(&row(node).key, &approval(version));
    let receipt = state
        .get(&request)
        .and_then(|id| receipts::find(state, &id));
    receipt.is_some_and(|receipt| receipt.name == NodeUpgrade::NAME)
}
