//! What consensus time alone does to invoices.

use dctrl_proto::lightning::ANSWER_MS;
use dctrl_proto::v1::InvoiceState::{
    AwaitsMachine, AwaitsNode, Claimed, Claiming, Held, Open, Returning,
};
use dctrl_proto::v1::{LightningInvoice, Sats};

use super::{invoices, keys, sale, takers};
use crate::core::deadlines::Queue;
use crate::core::money::DAY_MS;
use crate::core::scope::Scope;
use crate::core::tables;

/// How long a held payment waits for a machine that is not free.
const HOLD_MS: u64 = 60_000;
/// How long a node may take to report the end: longer than any payment can be held.
const REPORT_MS: u64 = 30 * DAY_MS;
/// How long a member is shown how a top-up has ended.
const SHOWN_MS: u64 = 10 * 60_000;

pub(super) static QUEUE: Queue = Queue {
    table: keys::DEADLINES,
    times: Some(keys::DUE),
    operator_of: Some(|state, id| {
        super::invoices::find(state, id)
            .unwrap_or_default()
            .operator_id
    }),
    fire,
};

/// Anybody can ask a Lightning address for invoices, so those that were not paid are not kept for
/// ever. Until then, a payment that the node has denied can be proved. The id is the hash in hex.
pub(super) static UNPAID_HASHES: Queue = Queue {
    table: keys::UNPAID_HASHES,
    times: None,
    operator_of: None,
    fire: |scope, id| {
        let key = keys::hash(&hex::decode(id).expect("a hash in hexadecimal"));
        if tables::read::<LightningInvoice>(scope, &key).is_some_and(|it| it.state() != Claimed) {
            scope.delete(key);
        }
    },
};

/// Brings the deadline in line with the state that the invoice has just come to.
pub(super) fn schedule(scope: &mut Scope<'_>, invoice: &LightningInvoice) {
    let now_ms = scope.time_ms();
    let due_ms = match invoice.state() {
        AwaitsMachine | AwaitsNode => Some(now_ms + ANSWER_MS),
        Open => Some(invoice.expires_at_ms),
        Held => Some(now_ms + HOLD_MS),
        Claiming | Returning => Some(now_ms + REPORT_MS),
        _ => invoice.is_top_up().then_some(now_ms + SHOWN_MS),
    };
    QUEUE.set(scope, &invoice.id, due_ms);
}

fn fire(scope: &mut Scope<'_>, id: &str) {
    let mut invoice = tables::must(invoices::find(scope, id));
    match invoice.state() {
        AwaitsMachine => {
            let why = format!("Machine {} did not answer.", invoice.machine_id);
            invoices::decline(scope, invoice, &why);
        }
        AwaitsNode => {
            // Nobody else waits for it, until it says again what it takes.
            takers::change(scope, invoice.seat, |node| node.inbound_sats = Sats::ZERO);
            invoices::decline(scope, invoice, "The node did not answer.");
        }
        Open => {
            invoices::withdraw(&mut invoice, "The time is over.");
            invoices::save(scope, invoice);
        }
        Held => sale::let_go(scope, id, "The machine was not free in time."),
        Claiming | Returning => invoices::end(scope, invoice, false),
        state => {
            let is_from_stranger = invoice.is_top_up() && !invoice.description_hash.is_empty();
            if is_from_stranger && state != Claimed && !invoice.payment_hash.is_empty() {
                let at_ms = (scope.time_ms() + REPORT_MS).next_multiple_of(DAY_MS);
                scope.put_bytes(
                    UNPAID_HASHES.key(at_ms, &hex::encode(&invoice.payment_hash)),
                    &[],
                );
            }
            invoices::remove(scope, invoice);
        }
    }
}
