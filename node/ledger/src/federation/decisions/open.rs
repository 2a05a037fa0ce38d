//! Decisions that wait: opened, approved, closed.

use dctrl_proto::credential::RECOVERY;
use dctrl_proto::member_key::invitation_id;
use dctrl_proto::proposal::decision_id;
use dctrl_proto::v1::decision::Kind;
use dctrl_proto::v1::{
    Decision, DecisionApproval, MailKind, MemberId, OpenDecision, ProposalState, Refusal,
};

use crate::StateRead;
use crate::core::audit::Findings;
use crate::core::caller::Principal;
use crate::core::refuse::{ensure, invalid, not_found};
use crate::core::scope::Scope;
use crate::core::{former_keys, tables};
use crate::federation::decisions::{keys, records};
use crate::identity::{club_records, credentials, members::limits};
use crate::jobs::email;

/// Decisions that one operator may have open: a liar's are bounded.
pub(super) const PER_OPERATOR_MAX: usize = 4;
/// Decisions that may be open together.
pub(super) const OPEN_MAX: usize = 256;
/// Of a SHA-256 digest.
const ID_DIGITS: usize = 64;
/// A decision waits for approvals at most so long: 30 days.
pub(super) const AHEAD_MS_MAX: u64 = 30 * 24 * 60 * 60 * 1000;

/// All that wait, the oldest first.
pub(super) fn all(state: &dyn StateRead) -> Vec<OpenDecision> {
    let mut open: Vec<OpenDecision> = tables::rows(state, keys::DECISIONS).collect();
    // Equal heights keep the order of their ids.
    open.sort_by_key(|one| one.height);
    open
}

/// The open decision with this id.
///
/// # Errors
/// NOTFOUND.
pub(super) fn find(state: &dyn StateRead, id: &str) -> Result<OpenDecision, Refusal> {
    tables::read(state, &keys::decision(id))
        .ok_or_else(|| not_found(reason!("decision.id/unknown", id)))
}

/// Refuses what is no decision's id.
pub(super) fn check_id(id: &str) -> Result<(), Refusal> {
    let digits = id
        .bytes()
        .all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'));
    ensure(id.len() == ID_DIGITS && digits, || {
        invalid(
            "decision_id",
            reason!("decision.id/format", digits = ID_DIGITS),
        )
    })
}

/// What is decided, which was checked to be there.
pub(super) fn of(open: &OpenDecision) -> &Decision {
    open.decision
        .as_ref()
        .expect("an open decision has its words")
}

/// The member whose key it would replace, if they may object.
pub(super) fn recovers(open: &OpenDecision) -> Option<&MemberId> {
    match &of(open).kind {
        Some(Kind::Recovery(it)) => Some(&it.member_id),
        _ => None,
    }
}

/// Whether a member has asked for it, and no operator has proposed it.
pub(super) fn is_request(open: &OpenDecision) -> bool {
    recovers(open) == Some(&open.proposed_by)
}

/// Emails the member whose keys it would replace, so that they can object.
pub(super) fn warn(scope: &mut Scope<'_>, open: &OpenDecision) {
    if let Some(member_id) = recovers(open) {
        let site_id = club_records::site_of(scope, member_id);
        email::enqueue(scope, member_id, &site_id, MailKind::Recovery, &open.id);
    }
}

/// Each has the id that its words give.
pub(super) fn audit(state: &dyn StateRead, found: &mut Findings) {
    let cluster = tables::meta(state).cluster;
    for open in all(state) {
        found.expect(open.id == decision_id(&cluster, of(&open)), || {
            format!("Decision {} is of other words.", open.id)
        });
    }
}

/// The key that a decision would register, and for whom.
fn new_key(decision: &Decision) -> Option<(&[u8], Principal)> {
    match decision.kind.as_ref()? {
        Kind::Recovery(it) => Some((&it.key, Principal::Member(it.member_id.clone()))),
        Kind::Member(it) => Some((&it.key, Principal::Member(it.member_id.clone()))),
        Kind::Invitation(it) => Some((&it.key, Principal::Invitation(invitation_id(&it.key)))),
        _ => None,
    }
}

/// Saves and emits a decision.
pub(super) fn save(scope: &mut Scope<'_>, open: OpenDecision, detail: &str) {
    scope.put(keys::decision(&open.id), &open);
    if let Some((key, who)) = new_key(of(&open)) {
        former_keys::reserve(scope, key, &who);
    }
    let due_ms = match open.effective_at_ms {
        0 => of(&open).expires_at_ms,
        effective_at_ms => effective_at_ms,
    };
    keys::DUE.set(scope, &open.id, Some(due_ms));
    scope.emit_record(records::decision(open, ProposalState::Open, detail));
}

/// An operator approves.
pub(super) fn approve(scope: &mut Scope<'_>, mut open: OpenDecision, member_id: &MemberId) {
    crate::federation::servers::succession::note_presence(scope, member_id);
    open.approvals.push(DecisionApproval {
        member_id: member_id.to_owned(),
        height: scope.height(),
        time_ms: scope.time_ms(),
    });
    save(scope, open, "");
}

/// Ends a decision, and emits it with the reason.
pub(super) fn close(scope: &mut Scope<'_>, open: OpenDecision, state: ProposalState, detail: &str) {
    scope.delete(keys::decision(&open.id));
    keys::DUE.set(scope, &open.id, None);
    credentials::forget(scope, RECOVERY, &open.id);
    if let Some(member_id) = recovers(&open).filter(|_| open.effective_at_ms > 0) {
        limits::recover(scope, member_id, false);
    }
    scope.emit_record(records::decision(open, state, detail));
}
