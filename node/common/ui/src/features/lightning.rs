//! Describes Lightning nodes and invoices for operators.

use dctrl_proto::v1::{
    InvoiceState, LightningInvoice, LightningNode, LightningTerms, Sats, SiteId,
};

use super::names::Names;
use crate::{format::money::sats, text::recorded};

fn purposes(sites: &[SiteId]) -> String {
    match sites {
        [] => t!("lightning-top-ups-only"),
        sites => t!("lightning-top-ups-and-machines", sites = sites.join(", ")),
    }
}

/// What a decision would bring about.
#[must_use]
pub fn terms(it: &LightningTerms) -> String {
    let (node, operator, purposes) = (&it.node, &it.operator_id, purposes(&it.sites));
    match it.debt_sats_max {
        Sats::ZERO => t!("lightning-node-takes-no-lightning", node = node),
        most => t!(
            "lightning-node-takes-lightning-for",
            node = node,
            purposes = purposes,
            operator = operator,
            most = sats(most)
        ),
    }
}

/// Describes a Lightning node's state.
#[must_use]
pub fn node(names: &Names, it: &LightningNode) -> String {
    let takes = match it.inbound_sats.min(it.room_sats()) {
        Sats::ZERO => t!("lightning-nothing-now"),
        most => t!("lightning-payments-up-to", most = sats(most)),
    };
    let (owed, most) = (sats(it.debt_sats), sats(it.debt_sats_max));
    let (name, operator, purposes) = (&it.id, names.of(&it.operator_id), purposes(&it.sites));
    t!(
        "lightning-node-takes-for-owed",
        name = name,
        takes = takes,
        purposes = purposes,
        operator = operator,
        owed = owed,
        most = most
    )
}

/// Describes a Lightning invoice's state.
#[must_use]
pub fn invoice(it: &LightningInvoice) -> String {
    let state = match it.state() {
        InvoiceState::Unspecified | InvoiceState::AwaitsMachine | InvoiceState::AwaitsNode => {
            t!("status-lightning-being-made")
        }
        InvoiceState::Open => t!("status-lightning-open"),
        InvoiceState::Held => t!("status-lightning-held"),
        InvoiceState::Claiming => t!("status-lightning-being-claimed"),
        InvoiceState::Claimed => t!("status-lightning-claimed"),
        InvoiceState::Returning if it.was_held() => t!("status-lightning-being-returned"),
        InvoiceState::Returned => t!("status-lightning-returned"),
        InvoiceState::Returning | InvoiceState::Closed => t!("status-lightning-closed"),
    };
    let why = if it.loss.is_empty() {
        &it.detail
    } else {
        &it.loss
    };
    format!("{}, {state}. {}", sats(it.sats), recorded(why))
        .trim_end()
        .to_owned()
}

/// What stands on the operators' list.
#[must_use]
pub fn loss(it: &LightningInvoice) -> String {
    let (machine, price) = (&it.machine_id, sats(it.sats));
    t!(
        "lightning-machine-has-dispensed-and",
        machine = machine,
        price = price,
        loss = recorded(&it.loss),
        operator = it.operator_id
    )
}
