//! An invoice's row: found, kept, and closed.

use dctrl_proto::v1::InvoiceState::{self, Claimed, Claiming, Closed, Open, Returned, Returning};
use dctrl_proto::v1::{LightningInvoice, Refusal};

use super::{deadline, keys, records, takers, top_up};
use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::refuse::{denied, ensure, exists, not_found, precond};
use crate::core::scope::Scope;
use crate::core::tables;
use crate::money::{payments, vend_records};
use crate::vending::vends;

/// Blocks of bitcoin that must be left to claim in. With one, any block would be too late.
const ROOM_BLOCKS: u32 = 2;

const CANNOT: &str = "Lightning cannot take it now.";
pub(super) const TOO_NEAR: &str = "The payment would run out before it could be taken.";

pub(super) fn find(state: &dyn StateRead, id: &str) -> Result<LightningInvoice, Refusal> {
    tables::read(state, &keys::invoice(id))
        .ok_or_else(|| not_found(reason!("lightning.invoice/unknown", id)))
}

/// An invoice of the node that has signed.
pub(super) fn own(
    state: &dyn StateRead,
    caller: &Caller,
    id: &str,
) -> Result<LightningInvoice, Refusal> {
    let invoice = find(state, id)?;
    ensure(invoice.seat == caller.node(), || {
        denied(reason!("lightning.node"))
    })?;
    Ok(invoice)
}

/// Refuses an invoice in another state.
pub(super) fn require(invoice: &LightningInvoice, states: &[InvoiceState]) -> Result<(), Refusal> {
    ensure(states.contains(&invoice.state()), || {
        let state = invoice
            .state()
            .as_str_name()
            .trim_start_matches("INVOICE_STATE_");
        precond(reason!("lightning.state/other", state))
    })
}

/// Refuses a hash that was used: one payment would pay for two things.
pub(super) fn require_fresh(state: &dyn StateRead, hash: &[u8]) -> Result<(), Refusal> {
    ensure(state.get(&keys::hash(hash)).is_none(), || {
        exists(reason!("lightning.hash"))
    })
}

/// Whether there is time to claim what is held.
pub(super) fn has_time(state: &dyn StateRead, invoice: &LightningInvoice) -> bool {
    invoice.deadline_height >= payments::tip(state).height.saturating_add(ROOM_BLOCKS)
}

/// Saves and emits the row. The copy in its vend is the caller's business.
pub(super) fn keep(scope: &mut Scope<'_>, invoice: &mut LightningInvoice) {
    if invoice.state() != Open {
        invoice.bolt11.clear();
    }
    deadline::schedule(scope, invoice);
    if invoice.is_top_up() && !invoice.payment_hash.is_empty() {
        scope.put(keys::hash(&invoice.payment_hash), invoice);
    }
    if invoice.has_ended() && !invoice.is_top_up() && !invoice.needs_operator() {
        remove(scope, invoice.clone());
    } else {
        scope.put(keys::invoice(&invoice.id), invoice);
        scope.emit_record(records::invoice(invoice.clone(), false));
    }
}

/// [`keep`], with the copy in its vend.
pub(super) fn save(scope: &mut Scope<'_>, mut invoice: LightningInvoice) {
    keep(scope, &mut invoice);
    if !invoice.is_top_up() {
        let mut vend = tables::must(vend_records::find(scope, &invoice.id));
        vend.lightning = Some(invoice);
        vends::save(scope, &vend);
    }
}

pub(super) fn remove(scope: &mut Scope<'_>, invoice: LightningInvoice) {
    scope.delete(keys::invoice(&invoice.id));
    scope.emit_record(records::invoice(invoice, true));
}

/// Whether no payment was reported, and one still may be.
pub(super) fn is_unpaid(invoice: &LightningInvoice) -> bool {
    invoice.is_awaited() || invoice.state() == Open
}

/// It pays for nothing any more. Once it was shown, its node has to make sure of that.
pub(super) fn withdraw(invoice: &mut LightningInvoice, why: &str) {
    invoice.set_state(if invoice.is_awaited() {
        Closed
    } else {
        Returning
    });
    why.clone_into(&mut invoice.detail);
}

/// There is none, and only operators are told why.
pub(super) fn decline(scope: &mut Scope<'_>, mut invoice: LightningInvoice, why: &str) {
    takers::change(scope, invoice.seat, |node| {
        why.clone_into(&mut node.declined)
    });
    withdraw(&mut invoice, CANNOT);
    save(scope, invoice);
}

/// Nobody is to pay the node in this seat any more.
pub(super) fn withdraw_all(scope: &mut Scope<'_>, seat: u32) {
    let all = tables::rows::<LightningInvoice>(scope, keys::INVOICES);
    let unpaid: Vec<_> = all
        .filter(|one| one.seat == seat && is_unpaid(one))
        .collect();
    for mut invoice in unpaid {
        withdraw(&mut invoice, CANNOT);
        save(scope, invoice);
    }
}

/// The node has another seat now, from which it reports on the invoices that have not ended.
pub(super) fn move_all(scope: &mut Scope<'_>, from: u32, seat: u32) {
    let all = tables::rows::<LightningInvoice>(scope, keys::INVOICES);
    for invoice in Vec::from_iter(all.filter(|one| one.seat == from && !one.has_ended())) {
        save(scope, LightningInvoice { seat, ..invoice });
    }
}

/// Its node has done with it. For goods that came out its operator owes in any case.
pub(super) fn end(scope: &mut Scope<'_>, mut invoice: LightningInvoice, claimed: bool) {
    if invoice.state() == Claiming && invoice.is_top_up() {
        top_up::end(scope, &invoice, claimed);
    } else if invoice.state() == Claiming && !claimed {
        "The node did not take it in time.".clone_into(&mut invoice.loss);
    }
    invoice.set_state(match (claimed, invoice.was_held()) {
        (true, _) => Claimed,
        (false, true) => Returned,
        (false, false) => Closed,
    });
    save(scope, invoice);
}
