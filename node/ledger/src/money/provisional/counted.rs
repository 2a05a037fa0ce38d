//! Adds up the payments that are booked but not final, however many there are.

use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{Payment, PaymentState, Sats};
use prost::Message;

use super::is_traced;
use crate::core::feature::Feature;
use crate::core::index::{Derived, Total};
use crate::core::keys::text;
use crate::core::migration::Migration;
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::money::payments::{self, booking::reference};

/// By a payment's journal reference: what it adds to the totals.
const COUNTED: &[u8] = b"provisional-counted/";
/// The most confirming payments that are read while there are no totals.
const CONFIRMING_READ_MAX: usize = 10_000;

pub(crate) static FEATURE: Feature = Feature {
    name: "provisional-totals",
    tables: &[&[COUNTED]],
    derived: &[Derived::Total(&CONFIRMING), Derived::Total(&UNTRACED)],
    migrations: &[&EXISTING_SEEN, &EXISTING_CONFIRMING],
    ..Feature::NONE
};

#[derive(Clone, Copy, PartialEq, Message)]
struct Counted {
    #[prost(int64, tag = "1")]
    confirming_sats: i64,
    #[prost(int64, tag = "2")]
    untraced_sats: i64,
}

static CONFIRMING: Total = Total {
    name: "confirming",
    table: COUNTED,
    amount: |key, value| tables::decode::<Counted>(key, value).confirming_sats,
};

static UNTRACED: Total = Total {
    name: "untraced",
    table: COUNTED,
    amount: |key, value| tables::decode::<Counted>(key, value).untraced_sats,
};

static EXISTING_SEEN: Migration = Migration {
    name: "count-seen-payments",
    table: payments::keys::SEEN,
    visit: count_existing,
};

static EXISTING_CONFIRMING: Migration = Migration {
    name: "count-confirming-payments",
    table: payments::keys::CONFIRMING,
    visit: count_existing,
};

fn count_existing(scope: &mut Scope<'_>, key: &[u8], value: &[u8]) {
    if let Some(payment) = payments::find(scope, &tables::decode(key, value)) {
        count(scope, &payment);
    }
}

/// Brings the totals in line with a payment that has been booked as it is now.
pub(crate) fn count(scope: &mut Scope<'_>, payment: &Payment) {
    if !scope.has(Change::CoverIsRechecked) {
        return;
    }
    let (key, state) = (text(COUNTED, &reference(payment)), payment.state());
    if !payment.booked || state == PaymentState::Final || payments::account(state).is_none() {
        return scope.delete_if_present(key);
    }
    let sats = payment.amount_sats.signed().0;
    let now = Counted {
        confirming_sats: sats * i64::from(state == PaymentState::Confirmed),
        untraced_sats: sats * i64::from(!is_traced(&scope.view(), payment)),
    };
    if tables::read(scope, &key) != Some(now) {
        scope.put(key, &now);
    }
}

/// A total, or without one the sum of the confirming payments that belong in it.
fn sum(view: &View<'_>, total: &Total, belongs: impl Fn(&Payment) -> bool) -> Sats {
    if view.has(Change::CoverIsRechecked) && EXISTING_CONFIRMING.is_done(view.state) {
        return Sats(total.sum(view.state).unsigned_abs());
    }
    tables::rows(view.state, payments::keys::CONFIRMING)
        .take(CONFIRMING_READ_MAX)
        .filter_map(|outpoint| payments::find(view.state, &outpoint))
        .filter(|payment| payment.booked && belongs(payment))
        .map(|payment| payment.amount_sats)
        .sum()
}

/// The sats of the booked payments that are in a block, but not final.
pub(super) fn confirming_sats(view: &View<'_>) -> Sats {
    sum(view, &CONFIRMING, |_| true)
}

/// The sats that are not final and could be in any account. They were counted under an older
/// protocol version, or had been final before a deep reorganisation.
pub(crate) fn untraced_sats(view: &View<'_>) -> Sats {
    sum(view, &UNTRACED, |payment| !is_traced(view, payment))
}
