//! Checks that each roster results from approved changes to the previous one.

use std::collections::BTreeSet;

use dctrl_proto::proposal::proposal_digest;
use dctrl_proto::v1::{LedgerMeta, NodeProposal, NodeRoster, Refusal, RosterChange, RosterNode};

use crate::StateRead;
use crate::core::audit::{ChangedRow, Findings, Sums};
use crate::core::caller::{Principal, keys_of_nodes};
use crate::core::votes::quorum_of;
use crate::core::{protocol_version, tables};
use crate::identity::nodes::{self, change, keys, standbys};

/// Checks a roster that a block makes.
pub(super) fn check_invariants(change: &ChangedRow<'_>, _: &mut Sums) {
    if change.is_of(keys::ROSTERS)
        && let Some(roster) = change.now()
    {
        assert_approved(change.state(), &roster);
    }
}

/// Audits all that concerns the nodes.
pub(super) fn full(state: &dyn StateRead, found: &mut Findings) {
    let meta = tables::meta(state);
    history_is_approved(state, &meta, found);
    keys_are_the_present_nodes(state, found);
    proposals_are_what_was_approved(state, &meta, found);
    for table in [keys::NODES_LEAVING, keys::NODES_RENEWING] {
        found.expect(state.scan(table, None, 1).is_empty(), || {
            "A node goes on leaving or changing its disk after its block.".to_owned()
        });
    }
}

fn seats(roster: &NodeRoster) -> BTreeSet<u32> {
    roster.nodes.iter().map(|node| node.seat).collect()
}

fn history_is_approved(state: &dyn StateRead, meta: &LedgerMeta, found: &mut Findings) {
    let rosters: Vec<NodeRoster> = tables::rows(state, keys::ROSTERS).collect();
    for (number, roster) in (0..).zip(&rosters) {
        found.expect(roster.number == number, || {
            format!("Roster {number} is missing.")
        });
    }
    let mut next_seat = rosters.first().map_or(0, |first| first.nodes.len());
    for pair in rosters.windows(2) {
        let (before, after) = (&pair[0], &pair[1]);
        let number = after.number;
        let mut nodes: Vec<RosterNode> = before.all().cloned().collect();
        let has_standbys = protocol_version::STANDBYS.was_at(state, after.since_height - 1);
        for made in &after.changes {
            found.expect(
                is_approved(before, made) || is_switch(state, after, made),
                || format!("A change in roster {number} had too few approvals."),
            );
            if made.rules > 0 && made.recovery.is_none() {
                continue;
            }
            let seat = u32::try_from(next_seat).unwrap_or(u32::MAX);
            match carried_out(&nodes, made, seat, has_standbys) {
                Ok(next) => nodes = next,
                Err(refusal) => found.expect(false, || {
                    format!("A change in roster {number} does not fit: {refusal}.")
                }),
            }
            next_seat += usize::from(nodes.iter().any(|node| node.seat == seat));
        }
        nodes.sort_by_key(|one| one.is_standby);
        found.expect(
            nodes.iter().eq(after.all()) && !after.changes.is_empty(),
            || format!("Roster {number} does not follow from its changes."),
        );
        found.expect(before.since_height < after.since_height, || {
            format!("Roster {number} began before the one before.")
        });
    }
    let last = rosters.last();
    let as_kept = last.is_some_and(|last| {
        last.number == meta.roster_number
            && last
                .nodes
                .iter()
                .map(|node| node.seat)
                .eq(meta.seats.iter().copied())
    });
    found.expect(as_kept && next_seat == meta.next_seat as usize, || {
        "The present roster is not the last one.".to_owned()
    });
}

fn carried_out(
    nodes: &[RosterNode],
    made: &RosterChange,
    seat: u32,
    has_standbys: bool,
) -> Result<Vec<RosterNode>, Refusal> {
    match &made.recovery {
        Some(recovery) => Ok(change::recovered(nodes, recovery).unwrap_or_default()),
        None if !made.promoted.is_empty() => Ok(standbys::promote(nodes, &made.promoted)),
        None => {
            let change = made.change.clone().unwrap_or_default();
            let mut next = nodes::applied_to(nodes, &change, seat)?;
            next.iter_mut()
                .for_each(|one| one.is_standby &= has_standbys);
            Ok(next)
        }
    }
}

/// Stops the process if a block creates a roster that the previous one did not approve.
fn assert_approved(state: &dyn StateRead, roster: &NodeRoster) {
    let Some(number) = roster.number.checked_sub(1) else {
        return;
    };
    let before: NodeRoster =
        tables::read(state, &keys::roster(number)).expect("every roster is kept");
    for made in &roster.changes {
        assert!(
            is_approved(&before, made) || is_switch(state, roster, made),
            "{made:?} was not approved"
        );
    }
}

/// Whether a change is that of a switch block, which proves itself by its certificate. Unlike an
/// approved upgrade, it has raised the version in the block that made the roster.
fn is_switch(state: &dyn StateRead, roster: &NodeRoster, made: &RosterChange) -> bool {
    let at = |back| protocol_version::at(state, roster.since_height.saturating_sub(back));
    let only_version = RosterChange {
        rules: made.rules,
        ..RosterChange::default()
    };
    *made == only_version && at(1) == made.rules && at(2) < made.rules
}

/// Whether a change was approved by a quorum of the previous roster, or by the node that left.
fn is_approved(before: &NodeRoster, made: &RosterChange) -> bool {
    // A standby was approved when it joined, and a recovery proves itself by its certificate.
    if made.recovery.is_some() || !made.promoted.is_empty() {
        return made
            .promoted
            .iter()
            .all(|seat| before.standbys.iter().any(|one| one.seat == *seat));
    }
    let approved: BTreeSet<u32> = made.approved_by.iter().copied().collect();
    let distinct = approved.len() == made.approved_by.len();
    let enough = if made.proposal.is_empty() && made.rules == 0 {
        approved.len() == 1 && before.all().any(|one| approved.contains(&one.seat))
    } else {
        approved.len() >= quorum_of(before.nodes.len()) && approved.is_subset(&seats(before))
    };
    distinct && enough
}

fn keys_are_the_present_nodes(state: &dyn StateRead, found: &mut Findings) {
    let present = nodes::everybody(state);
    let nodes = keys_of_nodes(state);
    found.expect(nodes == present.len(), || {
        format!("{nodes} keys are held by {} nodes.", present.len())
    });
    for node in &present {
        let key = &nodes::row(node).key;
        let holds = Principal::find(state, key) == Some(Principal::Node(node.seat));
        let free = state.get(&keys::node_banned(key)).is_none();
        found.expect(holds && free, || {
            format!("Seat {} does not hold its key.", node.seat)
        });
    }
}

fn proposals_are_what_was_approved(state: &dyn StateRead, meta: &LedgerMeta, found: &mut Findings) {
    for proposal in tables::rows::<NodeProposal>(state, keys::NODE_PROPOSALS) {
        let change = proposal.change.clone().unwrap_or_default();
        let digest = proposal_digest(&meta.cluster, &change);
        found.expect(proposal.digest == digest, || {
            format!(
                "Proposal {} is of other words.",
                hex::encode(&proposal.digest)
            )
        });
        let seats: Vec<u32> = proposal.approvals.iter().map(|one| one.seat).collect();
        let sound = seats.windows(2).all(|pair| pair[0] < pair[1])
            && seats.iter().all(|seat| meta.seats.contains(seat));
        found.expect(sound, || {
            format!("Proposal {} is approved by {seats:?}.", hex::encode(digest))
        });
    }
}

/// Checks that the votes which a feature counts are from present nodes, unless a recount is pending.
pub(crate) fn votes(state: &dyn StateRead, voted: &BTreeSet<u32>, found: &mut Findings) {
    let meta = tables::meta(state);
    let is_recounted = meta.votes_roster_number == meta.roster_number;
    let gone: Vec<&u32> = voted.iter().filter(|it| !meta.seats.contains(it)).collect();
    found.expect(!is_recounted || gone.is_empty(), || {
        format!("Votes of the seats {gone:?} count, which nobody holds.")
    });
}
