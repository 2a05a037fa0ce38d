//! Whether the books hold what the invoices say, and the copies are equal.

use std::collections::BTreeMap;

use dctrl_proto::v1::InvoiceState::{Claiming, Held};
use dctrl_proto::v1::{LightningInvoice, Sats, SignedSats, Vend, VendState};

use super::{debt, invoices, keys, takers};
use crate::StateRead;
use crate::core::audit::Findings;
use crate::core::tables;
use crate::money::{books, vend_records};

pub(super) fn full(state: &dyn StateRead, found: &mut Findings) {
    let mut held = BTreeMap::<String, SignedSats>::new();
    for invoice in tables::rows::<LightningInvoice>(state, keys::INVOICES) {
        if invoice.state() == Held || (invoice.is_top_up() && invoice.state() == Claiming) {
            let account = format!("{}{}", books::LIGHTNING_HELD, invoice.operator_id);
            *held.entry(account).or_default() += invoice.sats.signed();
        }
    }
    let booked = books::query::balances(state, books::LIGHTNING_HELD).into_iter();
    let booked: BTreeMap<_, _> = booked.map(|one| (one.name, one.balance_sats)).collect();
    found.expect(held == booked, || {
        format!("Invoices hold {held:?}, and the books {booked:?}.")
    });
    for node in takers::all(state) {
        let operator = &node.operator_id;
        let booked = (
            debt::owed_sats(state, operator),
            debt::held_sats(state, operator),
        );
        found.expect((node.debt_sats, node.held_sats) == booked, || {
            format!("Node {} shows another debt than the books.", node.id)
        });
    }
    for vend in tables::rows::<Vend>(state, vend_records::VENDS) {
        let Some(invoice) = &vend.lightning else {
            continue;
        };
        let is_listed = !invoice.has_ended() || invoice.needs_operator();
        let row = invoices::find(state, &vend.id).ok();
        found.expect(row.as_ref() == is_listed.then_some(invoice), || {
            format!("Vend {} has another invoice than is listed.", vend.id)
        });
        let is_taken = vend.lightning_sats > Sats::ZERO && invoice.state() != Held;
        let is_earned = vend.state() == VendState::Dispensed && !invoice.preimage.is_empty();
        found.expect(is_taken == is_earned, || {
            format!(
                "The payment for vend {} is not taken exactly if it came out.",
                vend.id
            )
        });
    }
}
