//! Takes the refunds that a freeze has stopped out of payouts, which go on for everybody else.
//!
//! A payout that is not approved gets another first transaction. An approved one gets a further
//! transaction, but signatures of the earlier ones may be anywhere. Its stopped refunds therefore
//! stay set aside until the chain shows which transaction has been mined.

use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{
    Payout, PayoutKind, PayoutRecipient, PayoutState, PayoutVersion, Refund, Refusal, Sats,
};

use super::{build, cover, current, is_signed, keep, keys, money};
use crate::StateRead;
use crate::core::deadlines::Queue;
use crate::core::feature::Feature;
use crate::core::keys::text;
use crate::core::migration::Migration;
use crate::core::refuse::{ensure, precond};
use crate::core::scope::{Scope, View};
use crate::core::{sweep, tables};
use crate::money::books;
use crate::money::tabs::{self, refunds, requests};

/// By payout and refund: the number of the last transaction that pays it.
const LEFT_OUT: &[u8] = b"payout-left-out/";
const DEADLINES: &[u8] = b"payout-stop-deadline/";
const DUE: &[u8] = b"payout-stop-due/";

const DETAIL: &str = "A member has stopped their refund by a freeze.";
/// The cost of reading a payout's refunds and their members, and of building a transaction.
const REVIEW_COST: u64 = 20;
const REBUILD_COST: u64 = 4_000;

pub(crate) static FEATURE: Feature = Feature {
    name: "stopped-refunds",
    tables: &[&[LEFT_OUT, DEADLINES, DUE, requests::FROZEN_AT]],
    migrations: &[&Migration {
        name: "stopped-refunds",
        table: keys::PAYOUTS_OPEN,
        visit: review,
    }],
    deadlines: &[&QUEUE],
    ..Feature::NONE
};

/// One deadline, for all open payouts.
static QUEUE: Queue = Queue {
    table: DEADLINES,
    times: Some(DUE),
    operator_of: None,
    fire: |scope, id| {
        sweep::resume(scope, &QUEUE, id, vec![keys::PAYOUTS_OPEN.to_vec()], review);
    },
};

/// Has the next block look for stopped refunds in the open payouts.
pub(crate) fn review_soon(scope: &mut Scope<'_>) {
    if !scope.scan(keys::PAYOUTS_OPEN, None, 1).is_empty() {
        sweep::rewind(scope, &QUEUE, "");
        QUEUE.set(scope, "", Some(scope.time_ms() + 1));
    }
}

fn refund(state: &dyn StateRead, id: &str) -> Refund {
    tables::read_listed(state, &tabs::keys::refund(id)).expect("a payout's refund is there")
}

/// A payout's stopped refunds, each with its position among the recipients.
fn stopped(view: &View<'_>, payout: &Payout) -> Vec<(usize, Refund)> {
    let ids = payout.accounts.iter().enumerate();
    ids.filter_map(|(at, account)| Some((at, account.strip_prefix(books::REFUNDS)?)))
        .map(|(at, id)| (at, refund(view.state, id)))
        .filter(|(_, refund)| requests::is_stopped(view, refund))
        .collect()
}

/// Refuses to approve or sign a payout that has not got rid of a stopped refund.
pub(super) fn require_none(view: &View<'_>, payout: &Payout) -> Result<(), Refusal> {
    ensure(
        !view.has(Change::FreezeReachesPayouts) || stopped(view, payout).is_empty(),
        || precond(reason!("payout.stopped")),
    )
}

fn left_out(payout_id: &str, refund_id: &str) -> Vec<u8> {
    text(LEFT_OUT, &format!("{payout_id}/{refund_id}"))
}

/// Whether only earlier transactions of its payout pay a refund.
pub(crate) fn is_left_out(state: &dyn StateRead, refund: &Refund) -> bool {
    state
        .get(&left_out(&refund.payout_id, &refund.id))
        .is_some()
}

/// Takes the stopped refunds out of the payout with this key in the list of open ones.
fn review(scope: &mut Scope<'_>, key: &[u8], _: &[u8]) {
    scope.meter().declare(REVIEW_COST);
    let id = String::from_utf8_lossy(&key[keys::PAYOUTS_OPEN.len()..]);
    let payout = tables::must(keep::find(scope, &id));
    let is_stoppable = matches!(
        payout.state(),
        PayoutState::Proposed | PayoutState::Approved | PayoutState::Signing
    );
    if !is_stoppable || is_signed(&payout) || current(&payout).kind() == PayoutKind::Cancel {
        return;
    }
    let stopped = stopped(&scope.view(), &payout);
    if stopped.is_empty() {
        return;
    }
    scope.meter().declare(REBUILD_COST);
    let mut others = payout.recipients.clone();
    for (at, _) in stopped.iter().rev() {
        others.remove(*at);
    }
    match build::for_fewer(&scope.view(), &payout, &others) {
        Some(version) => leave_out(scope, payout, stopped, version),
        None if payout.sign_from_ms == 0 => {
            keep::close(scope, payout, PayoutState::Cancelled, DETAIL);
        }
        // Otherwise the copayers have to decide, since they cannot sign it any more.
        None => {
            if others.is_empty()
                && let Ok(version) = build::cancellation(&scope.view(), &payout)
            {
                keep::new_version(scope, payout, version, DETAIL);
            }
        }
    }
}

/// Makes `version`, which lacks the stopped refunds, the transaction to sign. Approvals stay, since
/// it pays nobody anything new.
fn leave_out(
    scope: &mut Scope<'_>,
    mut payout: Payout,
    stopped: Vec<(usize, Refund)>,
    version: PayoutVersion,
) {
    let (last, is_approved) = (current(&payout).number, payout.sign_from_ms > 0);
    unreserve(scope, &mut payout);
    for (at, refund) in stopped.into_iter().rev() {
        payout.accounts.remove(at);
        payout.amount_sats -= payout.recipients.remove(at).amount_sats;
        if let Some(cover) = payout.cover.as_mut().filter(|it| at < it.funds.len()) {
            cover.funds.remove(at);
        }
        match is_approved {
            true => scope.put(left_out(&payout.id, &refund.id), &last),
            false => withdraw(scope, refund),
        }
    }
    keep::new_version(scope, payout, version, DETAIL);
}

/// Returns the recipients' sats to their accounts, so that the recipients can be changed.
fn unreserve(scope: &mut Scope<'_>, payout: &mut Payout) {
    let fee = payout.reserved_fee_sats;
    money::reserve(scope, payout, Sats::ZERO, fee, DETAIL);
}

fn withdraw(scope: &mut Scope<'_>, mut refund: Refund) {
    refund.payout_id.clear();
    refunds::withdraw(scope, refund);
}

/// The refunds that a payout has left out, each with the last transaction that pays it.
fn all_left_out(scope: &Scope<'_>, payout: &Payout) -> Vec<(Refund, u32)> {
    if !scope.has(Change::FreezeReachesPayouts) {
        return Vec::new();
    }
    let prefix = left_out(&payout.id, "");
    let row = |(key, value): (Vec<u8>, Vec<u8>)| {
        let id = String::from_utf8_lossy(&key[prefix.len()..]);
        (refund(scope, &id), tables::decode(&key, &value))
    };
    tables::walk(scope, &prefix).map(row).collect()
}

/// Gives a payout back the refunds that an earlier transaction pays, because that one counts again.
/// The caller has to reserve their sats.
pub(super) fn return_to(scope: &mut Scope<'_>, payout: &mut Payout, version: &PayoutVersion) {
    for (refund, last) in all_left_out(scope, payout) {
        if version.number > last {
            continue;
        }
        unreserve(scope, payout);
        scope.delete(left_out(&payout.id, &refund.id));
        let account = books::refund(&refund.id);
        if let Some(cover) = &mut payout.cover {
            (cover.funds).push(cover::funds(&scope.view(), &account, refund.sats));
        }
        payout.accounts.push(account);
        payout.amount_sats += refund.sats;
        payout.recipients.push(PayoutRecipient {
            address: refund.address,
            amount_sats: refund.sats,
        });
        review_soon(scope);
    }
}

/// Withdraws the refunds that a settled payout has not paid.
pub(super) fn withdraw_left_out(scope: &mut Scope<'_>, payout: &Payout) {
    for (refund, _) in all_left_out(scope, payout) {
        scope.delete(left_out(&payout.id, &refund.id));
        withdraw(scope, refund);
    }
}
