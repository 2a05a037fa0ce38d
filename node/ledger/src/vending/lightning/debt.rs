//! What operators' channels have taken, in the books.

use dctrl_proto::v1::{LightningInvoice, MemberId, Sats};

use super::takers;
use crate::StateRead;
use crate::core::scope::Scope;
use crate::money::books;
use crate::money::debts::settle;

/// The account of what an operator owes.
pub(super) fn owed(operator_id: &MemberId) -> String {
    format!("{}{operator_id}", books::LIGHTNING)
}

fn held(operator_id: &MemberId) -> String {
    format!("{}{operator_id}", books::LIGHTNING_HELD)
}

pub(super) fn owed_sats(state: &dyn StateRead, operator_id: &MemberId) -> Sats {
    books::balance_sats(state, &owed(operator_id)).unsigned_abs()
}

pub(super) fn held_sats(state: &dyn StateRead, operator_id: &MemberId) -> Sats {
    books::balance_sats(state, &held(operator_id)).unsigned_abs()
}

fn book(scope: &mut Scope<'_>, invoice: &LightningInvoice, text: &str, debit: &str, credit: &str) {
    books::transfer(scope, &invoice.id, text, debit, credit, invoice.sats);
    takers::refresh(scope, &invoice.operator_id);
}

/// A payment is held for `account`.
pub(super) fn hold(scope: &mut Scope<'_>, invoice: &LightningInvoice, account: &str) {
    book(
        scope,
        invoice,
        "held by Lightning",
        &held(&invoice.operator_id),
        account,
    );
}

/// What was held for `account` goes back to the payer.
pub(super) fn release(scope: &mut Scope<'_>, invoice: &LightningInvoice, account: &str) {
    book(
        scope,
        invoice,
        "returned by Lightning",
        account,
        &held(&invoice.operator_id),
    );
}

/// What was held is the operator's to take, and to owe.
pub(super) fn take(scope: &mut Scope<'_>, invoice: &LightningInvoice) {
    let operator = &invoice.operator_id;
    book(
        scope,
        invoice,
        "taken by Lightning",
        &owed(operator),
        &held(operator),
    );
}

/// Goods have come out for a payment that goes back: the sale is the operator's to pay.
pub(super) fn charge(scope: &mut Scope<'_>, invoice: &LightningInvoice) {
    book(
        scope,
        invoice,
        "sale whose payment went back",
        &owed(&invoice.operator_id),
        books::SALES,
    );
}

/// A share has just accrued: it pays off what its member owes, and payouts pay only the rest.
pub(crate) fn set_off(
    scope: &mut Scope<'_>,
    reference: &str,
    member_id: &MemberId,
    share_sats: Sats,
) {
    let mut sats = owed_sats(scope, member_id).min(share_sats);
    if sats > Sats::ZERO {
        sats = settle::shares_to_set_off(&scope.view(), member_id, sats);
    }
    if sats > Sats::ZERO {
        let (share, text) = (books::share(member_id), "share set off against Lightning");
        books::transfer(scope, reference, text, &share, &owed(member_id), sats);
        takers::refresh(scope, member_id);
    }
}
