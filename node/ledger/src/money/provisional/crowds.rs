//! Keeps the provisional payments in a tab few enough for one purchase to take them all.
//!
//! Anybody can pay into a tab. The smallest of too many payments therefore wait in an account of
//! their own until they are final, where they cannot get in the way of the member's money or credit.

use std::cmp::Reverse;

use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::Sats;

use super::marks::{self, Mark};
use super::{SHARED_PAYMENTS_MAX, STEP_MARKS_MAX, continue_later, follow, trace};
use crate::core::deadlines::Queue;
use crate::core::feature::Feature;
use crate::core::scope::Scope;
use crate::identity::responsibility::shares;
use crate::money::books;
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};

const DEADLINES: &[u8] = b"crowded-tab-deadline/";
const DUE: &[u8] = b"crowded-tab-due/";

pub(crate) static FEATURE: Feature = Feature {
    name: "crowded-tabs",
    tables: &[&[DEADLINES, DUE]],
    deadlines: &[&QUEUE],
    ..Feature::NONE
};

/// By the member whose tab has too many marks.
static QUEUE: Queue = Queue {
    table: DEADLINES,
    times: Some(DUE),
    operator_of: Some(shares::of_member),
    fire: |scope, member_id| {
        thin_out_some(scope, member_id);
        review(scope, &PrepaidBalance::Tab(member_id.into()).credit());
    },
};

/// Marks have come into an account. If it is a tab with too many, the next block thins them out.
pub(super) fn review(scope: &mut Scope<'_>, account: &str) {
    if let Some(member_id) = account.strip_prefix(books::TABS)
        && scope.has(Change::GiftsDelayNothing)
        && marks::in_account(scope, account, SHARED_PAYMENTS_MAX + 1).len() > SHARED_PAYMENTS_MAX
    {
        continue_later(scope, &QUEUE, member_id);
    }
}

/// Thins out a tab's marks at once, at the cost of the action that has brought them.
pub(crate) fn thin_out(scope: &mut Scope<'_>, member_id: &str) {
    while scope.has(Change::GiftsDelayNothing) && thin_out_some(scope, member_id) {}
}

/// Sets the smallest of a tab's first marks aside. Returns whether there were too many.
fn thin_out_some(scope: &mut Scope<'_>, member_id: &str) -> bool {
    let tab = PrepaidBalance::Tab(member_id.into());
    let mut all = marks::in_account(scope, &tab.credit(), SHARED_PAYMENTS_MAX + STEP_MARKS_MAX);
    // The marks of a payment that is being taken back stay where its reversal expects them.
    all.retain(|mark| trace(scope, &mark.payment).is_some_and(|it| !it.is_gone));
    all.sort_by_key(|mark| Reverse(mark.sats));
    let waiting = format!("{}{member_id}", books::WAITING);
    for mark in all.iter().skip(SHARED_PAYMENTS_MAX) {
        marks::remove(scope, mark);
        follow::carry(scope, mark.clone());
        let (reference, sats) = (&mark.payment, Sats(mark.sats));
        prepaid_balance::spend(scope, reference, books::WAITS, &tab, &waiting, sats);
    }
    all.len() > SHARED_PAYMENTS_MAX
}

/// The tab whose sats wait in this account.
pub(super) fn tab_of(account: &str) -> Option<PrepaidBalance> {
    let member_id = account.strip_prefix(books::WAITING)?;
    Some(PrepaidBalance::Tab(member_id.into()))
}

/// A mark's sats have become final. If they were set aside, they go back to their tab.
pub(super) fn hand_back(scope: &mut Scope<'_>, mark: &Mark) {
    if let Some(tab) = tab_of(&mark.account) {
        let (reference, sats) = (&mark.payment, Sats(mark.sats));
        prepaid_balance::give(scope, reference, "final now", &mark.account, &tab, sats);
    }
}
