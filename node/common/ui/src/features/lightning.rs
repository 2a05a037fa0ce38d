//! Describes Lightning nodes and invoices for operators.

use dctrl_proto::v1::{
    InvoiceState, LightningInvoice, LightningNode, LightningTerms, Sats, SiteId,
};

use crate::format::money::sats;

fn purposes(sites: &[SiteId]) -> String {
    match sites {
        [] => "top-ups only".to_owned(),
        sites => format!("top-ups and the machines at {}", sites.join(", ")),
    }
}

/// What a decision would bring about.
#[must_use]
pub fn terms(it: &LightningTerms) -> String {
    let (node, operator, purposes) = (&it.node, &it.operator_id, purposes(&it.sites));
    match it.debt_sats_max {
        Sats::ZERO => format!("node {node} takes no Lightning any more"),
        most => format!(
            "node {node} takes Lightning for {purposes}; {operator} may owe {} for it",
            sats(most)
        ),
    }
}

/// How a node stands.
#[must_use]
pub fn node(it: &LightningNode) -> String {
    let takes = match it.inbound_sats.min(it.room_sats()) {
        Sats::ZERO => "nothing now".to_owned(),
        most => format!("payments up to {}", sats(most)),
    };
    let (owed, most) = (sats(it.debt_sats), sats(it.debt_sats_max));
    let (name, operator, purposes) = (&it.id, &it.operator_id, purposes(&it.sites));
    format!(
        "Node {name} takes {takes}, for {purposes}. Owed by {operator}: {owed} of at most {most}."
    )
}

/// How an invoice stands.
#[must_use]
pub fn invoice(it: &LightningInvoice) -> String {
    let state = match it.state() {
        InvoiceState::Unspecified | InvoiceState::AwaitsMachine | InvoiceState::AwaitsNode => {
            "being made"
        }
        InvoiceState::Open => "open",
        InvoiceState::Held => "held",
        InvoiceState::Claiming => "being claimed",
        InvoiceState::Claimed => "claimed",
        InvoiceState::Returning if it.was_held() => "being returned",
        InvoiceState::Returned => "returned",
        InvoiceState::Returning | InvoiceState::Closed => "closed",
    };
    let why = if it.loss.is_empty() {
        &it.detail
    } else {
        &it.loss
    };
    format!("{}, {state}. {why}", sats(it.sats))
        .trim_end()
        .to_owned()
}

/// What stands on the operators' list.
#[must_use]
pub fn loss(it: &LightningInvoice) -> String {
    let (machine, price) = (&it.machine_id, sats(it.sats));
    format!(
        "Machine {machine} has dispensed, and the buyer has got the {price} back. {} The price is owed by {}.",
        it.loss, it.operator_id
    )
}
