//! The end of a block: one next roster of all that was approved, left or came
//! back on another disk.

use dctrl_proto::v1::node_change::Kind;
use dctrl_proto::v1::{
    NodeChange, NodeLeave, NodeProposal, NodeReincarnate, NodeRemove, NodeRenew, NodeRoster,
    ProposalState, Recovery, Refusal, RosterChange, RosterNode,
};
use prost::Message;

use super::check::{held_against, require_free};
use super::proposals::{all, approvers, change_of, close, require_working, withdraw_approvals};
use super::{applied_to, change, everybody, present, row, standbys, time_in, upgrade};
use crate::StateRead;
use crate::core::caller::{Principal, drop_key, hold_key};
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::nodes::{keys, records};

/// The node in `seat` leaves at the end of this block.
pub(crate) fn leave(scope: &mut Scope<'_>, seat: u32, leave: &NodeLeave) {
    scope.put(keys::node_leaving(seat), leave);
}

/// The node in `seat` speaks from another disk at the end of this block.
pub(crate) fn renew(scope: &mut Scope<'_>, seat: u32, renew: &NodeRenew) {
    scope.put(keys::node_renewing(seat), renew);
    let now_ms = scope.time_ms();
    scope.put_bytes(keys::node_renewed(seat), &now_ms.to_be_bytes());
}

/// When the node in `seat` changed its disk last, by the time of consensus.
pub(crate) fn renewed_ms(state: &dyn StateRead, seat: u32) -> Option<u64> {
    time_in(state, &keys::node_renewed(seat))
}

/// The present nodes less those that leave in this block.
pub(crate) fn staying(state: &dyn StateRead) -> Vec<RosterNode> {
    let mut nodes = everybody(state);
    nodes.retain(|node| state.get(&keys::node_leaving(node.seat)).is_none());
    nodes
}

/// A roster in the making.
struct Draft {
    before: NodeRoster,
    /// Voters and standbys.
    nodes: Vec<RosterNode>,
    next_seat: u32,
    changes: Vec<RosterChange>,
}

impl Draft {
    fn new(scope: &Scope<'_>) -> Self {
        let before = present(scope);
        Self {
            nodes: before.all().cloned().collect(),
            before,
            next_seat: scope.view().next_seat,
            changes: Vec::new(),
        }
    }

    /// Makes the change; whether it fits was asked.
    fn make(&mut self, nodes: Vec<RosterNode>, change: RosterChange) {
        if nodes.iter().any(|node| node.seat == self.next_seat) {
            self.next_seat += 1;
        }
        self.nodes = nodes;
        self.changes.push(change);
    }

    fn gone(&self) -> impl Iterator<Item = &RosterNode> {
        let stays = |old: &RosterNode| self.nodes.iter().any(|new| new.seat == old.seat);
        self.before.all().filter(move |old| !stays(old))
    }

    fn come(&self) -> impl Iterator<Item = &RosterNode> {
        let was = |new: &RosterNode| self.before.all().any(|old| old.seat == new.seat);
        self.nodes.iter().filter(move |new| !was(new))
    }
}

/// What is to be done with a proposal at the end of a block.
enum Fate {
    Waits,
    Expired,
    Void(Refusal),
    Effective(Vec<RosterNode>, Box<RosterChange>),
}

/// Makes one roster of everything that left and of every proposal that a
/// quorum of the present nodes approves, the oldest first. Proposals that ran out
/// are closed. A higher protocol version begins with a roster, too, though the nodes stay the same:
/// the epoch ends with the old ones.
pub(super) fn settle(scope: &mut Scope<'_>) {
    // A recovery has made this block's roster already.
    if scope.next_roster().is_some() {
        return;
    }
    if let Some(rules) = scope.switched_to() {
        let mut draft = Draft::new(scope);
        draft.changes.push(RosterChange {
            rules,
            ..RosterChange::default()
        });
        return install(scope, draft);
    }
    let proposals = all(scope);
    let leaving: Vec<(Vec<u8>, NodeLeave)> = pending(scope, keys::NODES_LEAVING);
    let renewing: Vec<(Vec<u8>, NodeRenew)> = pending(scope, keys::NODES_RENEWING);
    let upgrade = upgrade::approved(scope);
    let has_reports = !scope.changed(keys::STANDBY_REPORTS).is_empty();
    if proposals.is_empty()
        && leaving.is_empty()
        && renewing.is_empty()
        && upgrade.is_none()
        && !has_reports
    {
        return;
    }
    let mut draft = Draft::new(scope);
    for (key, leave) in leaving {
        depart(&mut draft, keys::parse_node_leaving(&key), leave);
        scope.delete(key);
    }
    for (key, renew) in renewing {
        let seat = keys::parse_node_renewing(&key);
        change_disk(&mut draft, seat, &renew);
        scope.delete(key);
    }
    for proposal in proposals {
        match fate(scope, &draft, &proposal) {
            Fate::Waits => {}
            Fate::Expired => {
                let detail = "Too few approvals came in time.";
                close(scope, proposal, ProposalState::Expired, detail);
            }
            Fate::Void(refusal) => {
                let detail = refusal.recorded(scope.protocol_version());
                close(scope, proposal, ProposalState::Void, &detail);
            }
            Fate::Effective(nodes, change) => {
                draft.make(nodes, *change);
                close(scope, proposal, ProposalState::Effective, "");
            }
        }
    }
    // Reports are about the roster as it was.
    if has_reports && draft.changes.is_empty() {
        let promoted = standbys::promoted(&scope.view(), &draft.nodes);
        if !promoted.is_empty() {
            let nodes = standbys::promote(&draft.nodes, &promoted);
            let change = RosterChange {
                promoted,
                ..RosterChange::default()
            };
            draft.make(nodes, change);
        }
    }
    if let Some(upgrade) = upgrade {
        scope.take_up(upgrade.rules);
        draft.changes.push(upgrade);
    }
    if !draft.changes.is_empty() {
        install(scope, draft);
    }
}

/// Makes the node that goes on alone the only voter.
pub(super) fn recovered(scope: &mut Scope<'_>, recovery: &Recovery) {
    let mut draft = Draft::new(scope);
    if scope.next_roster().is_none()
        && let Some(nodes) = change::recovered(&draft.nodes, recovery)
    {
        let recovery = Some(recovery.clone());
        draft.make(
            nodes,
            RosterChange {
                recovery,
                rules: scope.switched_to().unwrap_or(0),
                ..RosterChange::default()
            },
        );
        install(scope, draft);
    }
}

/// What nodes decided for themselves in this block.
fn pending<T: Message + Default>(scope: &Scope<'_>, table: &[u8]) -> Vec<(Vec<u8>, T)> {
    tables::walk(scope, table)
        .map(|(key, value)| (key.clone(), tables::decode(&key, &value)))
        .collect()
}

/// A node speaks from another disk, unless it leaves in the same block.
fn change_disk(draft: &mut Draft, seat: u32, renew: &NodeRenew) {
    let Some(own) = draft.nodes.iter().position(|node| node.seat == seat) else {
        return;
    };
    let anew = NodeReincarnate {
        key: row(&draft.nodes[own]).key.clone(),
        incarnation: renew.incarnation,
        instance: renew.instance,
        ..NodeReincarnate::default()
    };
    let change = NodeChange {
        kind: Some(Kind::Reincarnate(anew)),
        ..NodeChange::default()
    };
    let fits = applied_to(&draft.nodes, &change, draft.next_seat);
    let nodes = fits.expect("the guard has seen that it fits");
    draft.make(nodes, by_itself(change, seat));
}

/// A change that a node may make alone.
fn by_itself(change: NodeChange, seat: u32) -> RosterChange {
    RosterChange {
        change: Some(change),
        approved_by: vec![seat],
        ..RosterChange::default()
    }
}

/// A node leaves by itself.
fn depart(draft: &mut Draft, seat: u32, leave: NodeLeave) {
    let mut nodes = draft.nodes.clone();
    let position = nodes.iter().position(|node| node.seat == seat);
    let gone = nodes.remove(position.expect("only present nodes leave"));
    let remove = NodeRemove {
        key: row(&gone).key.clone(),
        evidence: Vec::new(),
    };
    let change = NodeChange {
        kind: Some(Kind::Remove(remove)),
        reason: leave.reason,
        expires_at_ms: 0,
        force: leave.force,
    };
    draft.make(nodes, by_itself(change, seat));
}

fn fate(scope: &Scope<'_>, draft: &Draft, proposal: &NodeProposal) -> Fate {
    let view = scope.view();
    let change = change_of(proposal);
    if change.expires_at_ms <= view.time_ms {
        return Fate::Expired;
    }
    let approved_by = approvers(proposal, view.federation);
    if approved_by.len() < view.federation.quorum() {
        return Fate::Waits;
    }
    let fits = require_free(&view, change)
        .and_then(|()| applied_to(&draft.nodes, change, draft.next_seat));
    let nodes = match fits {
        Ok(nodes) => nodes,
        Err(refusal) => return Fate::Void(refusal),
    };
    let before: Vec<RosterNode> = draft.before.all().cloned().collect();
    if require_working(&view, &before, &nodes, change).is_err() {
        return Fate::Waits;
    }
    let change = RosterChange {
        change: Some(change.clone()),
        proposal: proposal.digest.clone(),
        approved_by: approved_by.into_iter().collect(),
        ..RosterChange::default()
    };
    Fate::Effective(nodes, Box::new(change))
}

/// Makes the draft the present roster: it orders and signs from the next
/// block on.
fn install(scope: &mut Scope<'_>, draft: Draft) {
    for gone in draft.gone() {
        drop_key(scope, &row(gone).key);
        scope.delete(keys::node_heard(gone.seat));
        scope.delete(keys::node_renewed(gone.seat));
    }
    // A report says nothing about a standby that has gone, got a vote, or changed its disk or address.
    for standby in &draft.before.standbys {
        if !draft.nodes.contains(standby) {
            scope.delete_if_present(keys::standby_report(standby.seat));
        }
    }
    for new in draft.come() {
        hold_key(scope, &Principal::Node(new.seat), &[], &row(new).key);
    }
    let changes = draft.changes.iter().filter_map(|made| made.change.as_ref());
    for (key, evidence) in changes.filter_map(held_against) {
        scope.put_bytes(keys::node_banned(key), evidence);
    }
    let mut shut_out = draft.before.shut_out.clone();
    if draft.changes.iter().any(|made| made.recovery.is_some()) && draft.gone().next().is_some() {
        shut_out = draft.gone().map(|gone| row(gone).clone()).collect();
        // Its old disk may come back at any time, so its key must not.
        shut_out
            .iter()
            .for_each(|gone| scope.put_bytes(keys::node_banned(&gone.key), &[]));
    }
    let (standbys, nodes) = draft.nodes.into_iter().partition(|one| one.is_standby);
    let roster = NodeRoster {
        standbys,
        shut_out,
        number: draft.before.number + 1,
        since_height: scope.height() + 1,
        since_ms: scope.time_ms(),
        nodes,
        changes: draft.changes,
    };
    scope.put(keys::roster(roster.number), &roster);
    scope.sit(&roster, draft.next_seat);
    for proposal in all(scope) {
        let sits = |seat: u32| roster.nodes.iter().any(|node| node.seat == seat);
        let why = "An approval is void: its node has gone.";
        withdraw_approvals(scope, proposal, sits, why);
    }
    super::former::end_duties(scope, &draft.before, &roster);
    scope.emit_record(records::roster(roster));
}
