//! When standbys get votes, and what they may sign until then.
//!
//! Two or three voters would all be needed for every block, so votes are only given where they make
//! four voters or more. Each new voter must have caught up, hear the others and see bitcoin.

use dctrl_proto::roster::VOTERS_MIN;
use dctrl_proto::v1::{Refusal, RosterNode, StandbyReport};

use super::{keys, require_heard};
use crate::StateRead;
use crate::core::refuse::{ensure, precond};
use crate::core::scope::View;
use crate::core::tables;
use crate::core::votes::quorum_of;

/// For how long a report shows that a standby works. It sends one each minute while it waits for a vote.
const REPORT_MS_MAX: u64 = 3 * 60 * 1000;

pub(crate) fn report(state: &dyn StateRead, seat: u32) -> Option<StandbyReport> {
    tables::read(state, &keys::standby_report(seat))
}

/// The standby's report, if it shows that the standby could do a voter's work now.
fn fit_report(view: &View<'_>, seat: u32) -> Option<StandbyReport> {
    report(view.state, seat).filter(|report| {
        view.time_ms - report.time_ms <= REPORT_MS_MAX
            && (report.sees_bitcoin || !view.genesis.has_wallet())
    })
}

/// The seats of the standbys among `nodes` that get a vote now.
pub(super) fn promoted(view: &View<'_>, nodes: &[RosterNode]) -> Vec<u32> {
    let (standbys, voters): (Vec<&RosterNode>, Vec<_>) =
        nodes.iter().partition(|one| one.is_standby);
    let wanted = VOTERS_MIN.saturating_sub(voters.len()).max(1);
    let hears_enough = |report: &StandbyReport| {
        voters
            .iter()
            .filter(|one| report.hears.contains(&one.seat))
            .count()
            >= quorum_of(voters.len())
    };
    let fit = standbys.iter().filter_map(|one| fit_report(view, one.seat));
    let fit: Vec<StandbyReport> = fit.filter(hears_enough).collect();
    let Some(group) = connected(&Vec::from_iter(&fit), wanted) else {
        return Vec::new();
    };
    let next: Vec<RosterNode> = nodes
        .iter()
        .filter(|one| !one.is_standby || group.contains(&one.seat))
        .cloned()
        .collect();
    match require_heard(view.state, view.time_ms, &next) {
        Ok(()) => group,
        Err(_) => Vec::new(),
    }
}

/// The first `wanted` standbys that all hear each other. Every group is tried, so that a standby
/// that names only some of the others holds up nobody. More than one is only wanted next to one or
/// two voters, and never more than three.
fn connected(reports: &[&StandbyReport], wanted: usize) -> Option<Vec<u32>> {
    if wanted <= 1 {
        return reports.first().map(|report| vec![report.seat]);
    }
    reports.iter().enumerate().find_map(|(at, first)| {
        let is_mutual = |other: &&StandbyReport| {
            other.hears.contains(&first.seat) && first.hears.contains(&other.seat)
        };
        let others = Vec::from_iter(reports[at + 1..].iter().copied().filter(is_mutual));
        Some([vec![first.seat], connected(&others, wanted - 1)?].concat())
    })
}

/// Gives votes to the standbys in these seats.
pub(super) fn promote(nodes: &[RosterNode], seats: &[u32]) -> Vec<RosterNode> {
    let promoted = |one: &RosterNode| RosterNode {
        is_standby: one.is_standby && !seats.contains(&one.seat),
        ..one.clone()
    };
    nodes.iter().map(promoted).collect()
}

/// Refuses to hand the only vote to a standby that has not shown lately that it works.
pub(super) fn require_fit(view: &View<'_>, node: &RosterNode) -> Result<(), Refusal> {
    ensure(
        !node.is_standby || fit_report(view, node.seat).is_some(),
        || precond(reason!("node.not_ready/standby", name = node.name())),
    )
}
