//! Who owes a payment that has vanished.
//!
//! A member owes the price of a sale only if they asked for it themselves. Somebody who was merely
//! named as the buyer, or who has redeemed a claim, gives back no more than they were credited.

use dctrl_proto::v1::{Sats, Vend, VendState};

use super::marks::{self, Mark};
use crate::core::scope::Scope;
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};
use crate::money::{books, vend_records};

/// Who is charged if a payment to this vend vanishes.
pub(crate) fn of(vend: &Vend) -> PrepaidBalance {
    let has_asked = vend.quoted_by.strip_prefix("member/") == Some(vend.member_id.as_str());
    match has_asked {
        true => PrepaidBalance::of(vend),
        false => PrepaidBalance::Claim(vend.id.clone()),
    }
}

/// The tab or claim whose credit or debt is in this account.
pub(super) fn owner(account: &str) -> Option<PrepaidBalance> {
    let name = account
        .strip_prefix(books::DEBTS)
        .or_else(|| account.strip_prefix(books::LIABILITIES))?;
    match name.split_once(':')? {
        ("tab", id) => Some(PrepaidBalance::Tab(id.into())),
        ("claim", id) => Some(PrepaidBalance::Claim(id.to_owned())),
        _ => None,
    }
}

/// The vend of a claim whose credit goes to a member's tab.
pub(super) fn passed_on(scope: &Scope<'_>, payer: &PrepaidBalance) -> Option<Vend> {
    let PrepaidBalance::Claim(id) = payer else {
        return None;
    };
    vend_records::find(scope, id)
        .ok()
        .filter(|vend| PrepaidBalance::of(vend) != *payer)
}

/// Tidies a payer's accounts after money was taken from them or has come back.
pub(crate) fn square(scope: &mut Scope<'_>, payer: &PrepaidBalance) {
    // What has come back must not look final while provisional sats have paid the debt in its place.
    let (credit, debt) = (payer.credit(), payer.debt());
    let room = marks::room(&scope.view(), &credit);
    for mark in marks::draw(scope, &debt, room) {
        marks::add(
            scope,
            &Mark {
                account: credit.clone(),
                ..mark
            },
        );
    }
    let Some(vend) = passed_on(scope, payer) else {
        return;
    };
    let tab = PrepaidBalance::of(&vend);
    let left = prepaid_balance::own_sats(scope, payer);
    let owed = prepaid_balance::debt_sats(scope, payer).saturating_sub(price_paid(&vend));
    if left > Sats::ZERO {
        prepaid_balance::give(scope, &vend.id, "credit", &credit, &tab, left);
    } else if owed > Sats::ZERO {
        prepaid_balance::take_back(scope, &vend.id, books::TAKEN_BACK, &debt, &tab, owed);
    }
}

/// How much of a vend's bitcoin payments has paid for goods.
fn price_paid(vend: &Vend) -> Sats {
    use VendState::{Accepted, Dispatched, Dispensed, Uncertain};
    let other = vend.credited_sats + vend.tab_sats + vend.lightning_sats;
    match vend.state() {
        Dispatched | Accepted | Uncertain | Dispensed => vend.received_sats.saturating_sub(other),
        _ => Sats::ZERO,
    }
}
