//! The Lightning invoice of a vend: no can, no payment.
//!
//! What takes a vend here changes the copy of the invoice in it; the caller keeps the vend.

use dctrl_proto::lightning::payment_hash;
use dctrl_proto::v1::InvoiceState::{AwaitsMachine, Claiming, Held};
use dctrl_proto::v1::VendState::{Authorised, Uncertain};
use dctrl_proto::v1::{LightningInvoice, Sats, Vend};

use super::{deadline, debt, invoices, keys, records, takers};
use crate::StateRead;
use crate::core::scope::Scope;
use crate::core::spent::Cap;
use crate::core::{money, tables};
use crate::identity::{machine_records, responsibility};
use crate::money::payouts::shares;
use crate::money::{books, debts, vend_records};
use crate::vending::vends;

/// What may go back at one machine in a day although the goods may have come out. Without it,
/// whoever pulls the plug at the right moment could empty the machine.
fn doubts(scope: &Scope<'_>) -> Cap {
    Cap {
        period_ms: money::DAY_MS,
        before: 0,
        sats_max: money::held_day_sats_max(scope.policy()),
    }
}

/// A price was quoted: asks the machine for a hash, if a node can take the payment.
pub(crate) fn offer(scope: &mut Scope<'_>, vend: &mut Vend, description_hash: Vec<u8>) {
    let site = tables::must(machine_records::find(scope, &vend.machine_id)).site;
    let sats = vend.price_sats;
    let serving = takers::all(scope).filter(|node| takers::serves(scope, node, &site));
    let Some(node) =
        serving.min_by_key(|node| takers::hindrance(&scope.view(), node, sats).is_some())
    else {
        return;
    };
    let is_trusted = doubts(scope).allows(
        scope,
        &keys::doubts(&vend.machine_id),
        scope.time_ms(),
        Sats::ZERO,
    );
    let distrust = (!is_trusted).then_some("Too many vends of its machine were uncertain today.");
    if let Some(why) = takers::hindrance(&scope.view(), &node, sats).or(distrust) {
        takers::change(scope, node.seat, |node| why.clone_into(&mut node.declined));
        return;
    }
    let invoice = vend.lightning.insert(LightningInvoice {
        id: vend.id.clone(),
        machine_id: vend.machine_id.clone(),
        seat: node.seat,
        operator_id: node.operator_id,
        sats,
        expires_at_ms: vend.expires_at_ms,
        state: AwaitsMachine.into(),
        description_hash,
        ..LightningInvoice::default()
    });
    invoices::keep(scope, invoice);
    let topic = format!("machine.{}.invoice", vend.machine_id);
    scope.emit(&topic, records::invoice(invoice.clone(), false).event);
}

/// Closes an unpaid invoice if the vend does not wait for its whole price any more.
pub(crate) fn follow(scope: &mut Scope<'_>, vend: &mut Vend) {
    let why = match vend.received_sats {
        Sats::ZERO if vends::is_open(vend.state()) => return,
        _ if vend.tab_sats > Sats::ZERO || vend.is_paid_in_currency() => {
            "It was paid at the machine."
        }
        Sats::ZERO => "The purchase is over.",
        _ => "Money has come on the chain.",
    };
    if let Some(invoice) = vend
        .lightning
        .as_mut()
        .filter(|one| invoices::is_unpaid(one))
    {
        invoices::withdraw(invoice, why);
        invoices::keep(scope, invoice);
    }
}

/// The node holds the price: the vend waits for its machine.
pub(super) fn hold(scope: &mut Scope<'_>, mut invoice: LightningInvoice, waits_until_ms: u64) {
    let mut vend = tables::must(vend_records::find(scope, &invoice.id));
    vend.waits_until_ms = waits_until_ms;
    debt::hold(scope, &invoice, &books::vend(&vend));
    invoice.set_state(Held);
    invoices::keep(scope, &mut invoice);
    vend.lightning_sats = invoice.sats;
    vend.lightning = Some(invoice);
    vends::pay_at_once(scope, &mut vend, "The price is held by Lightning.");
}

/// The invoice whose payment is held for the vend.
pub(crate) fn held(vend: &Vend) -> Option<&LightningInvoice> {
    vend.lightning.as_ref().filter(|one| one.state() == Held)
}

/// Why no order may be issued for a vend any more.
pub(crate) fn hindrance(state: &dyn StateRead, vend: &Vend) -> Option<&'static str> {
    (!invoices::has_time(state, held(vend)?)).then_some(invoices::TOO_NEAR)
}

/// The machine says that it has dispensed. With the preimage, the node can take the payment.
///
/// Its operator owes the price in any case: a node that was told to return a payment may have
/// kept it, and waited for this receipt. But another operator's machine makes no debt on its word alone.
pub(crate) fn reveal(scope: &mut Scope<'_>, vend: &mut Vend, preimage: &[u8]) {
    let Some(invoice) = &mut vend.lightning else {
        return;
    };
    let loss = if vend.returned_sats > Sats::ZERO {
        "The machine's receipt came too late."
    } else if invoice.state() != Held {
        return;
    } else if preimage.len() == 32 && invoice.payment_hash == payment_hash(preimage) {
        invoice.preimage = preimage.to_vec();
        invoice.set_state(Claiming);
        debt::take(scope, invoice);
        return invoices::keep(scope, invoice);
    } else {
        "The machine did not reveal the preimage."
    };
    loss.clone_into(&mut invoice.loss);
    invoices::keep(scope, invoice);
    let site =
        |scope: &Scope<'_>| tables::must(machine_records::find(scope, &vend.machine_id)).site;
    if responsibility::is_enforced(&scope.view())
        && responsibility::for_site(scope, &site(scope)) != invoice.operator_id
    {
        return;
    }
    // The payment has gone back, so no limit has kept room for it. Beyond the limit, nothing is shared.
    let room = debts::room_sats(&scope.view(), &invoice.operator_id);
    debt::charge(scope, invoice);
    shares::accrue(scope, vend, vend.price_sats.min(room));
}

/// The vend ends: a payment that is still held for it, in `account`, goes back.
pub(crate) fn give_back(scope: &mut Scope<'_>, vend: &mut Vend, account: &str, why: &str) {
    let Some(invoice) = vend.lightning.as_mut().filter(|one| one.state() == Held) else {
        return;
    };
    debt::release(scope, invoice, account);
    invoices::withdraw(invoice, why);
    invoices::keep(scope, invoice);
    vend.returned_sats = std::mem::take(&mut vend.lightning_sats);
    vend.received_sats -= vend.returned_sats;
}

/// Nobody knows what the machine did: the payment goes back as soon as it can dispense no more.
/// One that was reset may not know it, and carry out the order until that has run out.
pub(crate) fn doubt(scope: &mut Scope<'_>, vend: &mut Vend, has_receipt: bool, why: &str) {
    if held(vend).is_none() {
        return;
    }
    doubts(scope).add(scope, keys::doubts(&vend.machine_id), vend.price_sats);
    let over_ms = vends::order_timeout_ms(vend);
    if has_receipt || over_ms <= scope.time_ms() {
        give_back(scope, vend, &books::held(vend), why);
    } else {
        deadline::QUEUE.set(scope, &vend.id, Some(over_ms));
    }
}

/// A payment is held no longer, unless its order is out: that has its own end.
pub(super) fn let_go(scope: &mut Scope<'_>, id: &str, why: &str) {
    let mut vend = tables::must(vend_records::find(scope, id));
    match vend.state() {
        Authorised => {
            vends::leave_queue(scope, &vend);
            vends::failed(scope, &mut vend, why);
        }
        Uncertain => {
            let (account, reason) = (books::held(&vend), vend.reason.clone());
            give_back(scope, &mut vend, &account, &reason);
            vends::note(scope, &mut vend, "The payment goes back.");
        }
        _ => {}
    }
}
