//! Vends that a site account pays for. The price is held until the machine has answered.

use dctrl_proto::account::{books, named};
use dctrl_proto::v1::VendState::{Credited, Dispensed};
use dctrl_proto::v1::{
    AccountTerms, BasketLine, EntryKind, MemberId, Product, Refusal, SiteEntry, SiteId, Vend,
    VendCharge,
};

use super::window::{self, Presence};
use crate::core::refuse::precond;
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::machine_records;
use crate::money::accounts::{journal, spending};
use crate::money::exchange_rates::costs::Unit;
use crate::vending::prices::member::Own;
use crate::vending::programs::promotion::Promoted;

/// What a member's account is charged for a product, if it can pay that.
pub(crate) fn plan(
    view: &View<'_>,
    terms: &AccountTerms,
    site_id: &SiteId,
    member_id: &MemberId,
    offered: &Product,
) -> Result<(VendCharge, Promoted), Refusal> {
    let unit = Unit::Currency(&terms.currency);
    let usual = offered
        .price
        .as_ref()
        .and_then(|price| unit.value(view, price));
    let usual = usual.ok_or_else(|| {
        precond(reason!(
            "account.price/this_product",
            currency = terms.currency
        ))
    })?;
    let (own, promoted) = Own::new(view, site_id, member_id).price_in(view, unit, offered, usual);
    let amount = own.map_or(usual, |(_, amount)| amount);
    spending::require(view, terms, site_id, member_id, amount.cast_signed())?;
    let (site_id, currency) = (terms.site_id.clone(), terms.currency.clone());
    Ok((
        VendCharge {
            site_id,
            currency,
            amount,
            payment_id: String::new(),
        },
        promoted,
    ))
}

pub(super) fn entry(vend: &Vend, charge: &VendCharge, kind: EntryKind) -> SiteEntry {
    SiteEntry {
        site_id: charge.site_id.clone(),
        currency: charge.currency.clone(),
        kind: kind.into(),
        member_id: vend.member_id.clone(),
        reference: vend.id.clone(),
        machine_id: vend.machine_id.clone(),
        lines: vec![BasketLine {
            slot: vend.slot.clone(),
            product_id: vend.product_id.clone(),
            count: 1,
            price: charge.amount,
            ..BasketLine::default()
        }],
        ..SiteEntry::default()
    }
}

/// Holds the price on the member's account, and queues the vend for its machine.
pub(crate) fn pay(scope: &mut Scope<'_>, vend: &mut Vend, charge: VendCharge) {
    let from = named(books::MEMBERS, &vend.member_id);
    let postings = journal::transfer(&from, books::HELD, charge.amount.cast_signed());
    journal::post(
        scope,
        SiteEntry {
            postings,
            ..entry(vend, &charge, EntryKind::Purchase)
        },
    );
    vend.charge = Some(charge);
    let detail = "The price is held on the site account.";
    window::authorise(scope, vend, detail, Presence::Given);
}

/// Earns or returns the price when the vend has come to its end.
pub(super) fn follow(scope: &mut Scope<'_>, vend: &Vend) {
    let Some(charge) = &vend.charge else { return };
    if vend.is_paid_by_card() {
        return super::card::follow(scope, vend, charge);
    }
    let amount = charge.amount.cast_signed();
    let (kind, postings) = match vend.state() {
        Dispensed => {
            let site_id = tables::must(machine_records::find(scope, &vend.machine_id)).site;
            (
                EntryKind::Delivery,
                journal::earnings(&scope.view(), &site_id, books::HELD, amount),
            )
        }
        Credited => (
            EntryKind::Refund,
            journal::transfer(books::HELD, &named(books::MEMBERS, &vend.member_id), amount),
        ),
        _ => return,
    };
    journal::post(
        scope,
        SiteEntry {
            postings,
            ..entry(vend, charge, kind)
        },
    );
}
