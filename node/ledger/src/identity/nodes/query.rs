//! The nodes: who they are, who they were, and what is proposed.

use dctrl_proto::v1::{NodeProposalView, NodeRoster, Refusal, RulesApproved, StandbyReport};

use crate::StateRead;
use crate::core::caller::Principal;
use crate::core::page::{Page, bad_cursor, page_rows};
use crate::core::scope::Scope;
use crate::core::tables;
use crate::core::votes::quorum_of;
use crate::identity::nodes::upgrade::approves;
use crate::identity::nodes::{self, keys};

/// The maximum number of rosters per page. Each lists up to 128 nodes.
pub const ROSTERS_PAGE_MAX: usize = 100;

/// The present roster: the nodes that order and sign the next block.
#[must_use]
pub fn roster(state: &dyn StateRead) -> NodeRoster {
    nodes::present(state)
}

/// The seat number of the voting node with this key. Votes identify nodes by seat.
#[must_use]
pub fn seat_of(state: &dyn StateRead, key: &[u8]) -> Option<u32> {
    match Principal::find(state, key)? {
        Principal::Node(seat) => tables::meta(state).seats.contains(&seat).then_some(seat),
        Principal::Machine(_) | Principal::Member(_) | Principal::Invitation(_) => None,
    }
}

/// How many of the current nodes must approve a change.
#[must_use]
pub fn quorum(state: &dyn StateRead) -> usize {
    quorum_of(tables::meta(state).seats.len())
}

/// A page of past and current rosters, ordered by number. The cursor is a roster's number.
///
/// # Errors
/// INVALID if the cursor is not a number.
pub fn rosters(
    state: &dyn StateRead,
    limit: usize,
    after: &str,
) -> Result<Page<NodeRoster>, Refusal> {
    let limit = page_rows(limit).min(ROSTERS_PAGE_MAX);
    let after = match after {
        "" => None,
        text => Some(keys::roster(text.parse().map_err(|_| bad_cursor())?)),
    };
    let entries = state.scan(keys::ROSTERS, after.as_deref(), limit);
    let rows: Vec<NodeRoster> = entries
        .iter()
        .map(|(key, value)| tables::decode(key, value))
        .collect();
    let last = rows.last().map_or(0, |roster| roster.number);
    let next = if last < tables::meta(state).roster_number && !rows.is_empty() {
        last.to_string()
    } else {
        String::new()
    };
    Ok(Page { rows, next })
}

/// Higher protocol versions that some of the present nodes have approved.
#[must_use]
pub fn upgrades(state: &dyn StateRead) -> Vec<RulesApproved> {
    let present = tables::meta(state).rules;
    let nodes = nodes::present(state).nodes;
    let after = present + 1..=present + nodes::AHEAD_MAX;
    let approved = after.map(|rules| {
        let approve = nodes.iter().filter(|node| approves(state, node, rules));
        RulesApproved {
            rules,
            approved_by: approve.map(|node| node.seat).collect(),
        }
    });
    approved.filter(|one| !one.approved_by.is_empty()).collect()
}

/// The open proposals, the oldest first, each with what it waits for.
#[must_use]
pub fn proposals(state: &dyn StateRead) -> Vec<NodeProposalView> {
    let scope = Scope::open(state, 0, 0);
    let view = scope.view();
    let show = |proposal| NodeProposalView {
        waits_for: nodes::waits_for(&view, &proposal),
        proposal: Some(proposal),
    };
    nodes::all(state).into_iter().map(show).collect()
}

/// The last reports of the standbys that have caught up.
#[must_use]
pub fn standby_reports(state: &dyn StateRead) -> Vec<StandbyReport> {
    let standbys = nodes::present(state).standbys;
    standbys
        .iter()
        .filter_map(|one| super::standbys::report(state, one.seat))
        .collect()
}
