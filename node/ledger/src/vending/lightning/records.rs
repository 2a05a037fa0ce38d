//! The events that publish the current records of invoices and of the nodes that take payments.

use dctrl_proto::lightning::{INVOICES_TOPIC, NODES_TOPIC};
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    LightningInvoice, LightningInvoiceChanged, LightningNode, LightningNodeChanged,
};

use super::keys;
use crate::StateRead;
use crate::core::audience::{Audience, Whose};
use crate::core::records::{DataCopy, RecordEvent, Source};
use crate::core::tables;
use crate::identity::machine_records;

pub(super) const NODES: Source = Source {
    number: 19,
    topic: NODES_TOPIC,
    audience: Audience::Officers,
    table: keys::NODES,
    record: |_, key, value| Some(node(tables::decode(key, value))),
    ..Source::DEFAULT
};

pub(super) const INVOICES: Source = Source {
    number: 20,
    topic: INVOICES_TOPIC,
    audience: Audience::Member(whose),
    table: keys::INVOICES,
    record: |_, key, value| Some(invoice(tables::decode(key, value), false)),
    data_copy: DataCopy::IfNamed,
    ..Source::DEFAULT
};

/// A top-up belongs to its member. A buyer sees a sale's invoice through the vend instead.
fn whose(state: &dyn StateRead, event: &Event) -> Whose {
    let Event::Invoice(LightningInvoiceChanged {
        invoice: Some(invoice),
        ..
    }) = event
    else {
        return Whose::Members(Vec::new());
    };
    match machine_records::find(state, &invoice.machine_id) {
        Ok(machine) => Whose::AtSite {
            member_id: invoice.operator_id.clone(),
            site_id: machine.site,
        },
        Err(_) => Whose::Members(vec![invoice.member_id.clone()]),
    }
}

pub(super) fn node(node: LightningNode) -> RecordEvent {
    RecordEvent::new(
        NODES_TOPIC,
        Event::LightningNode(LightningNodeChanged { node: Some(node) }),
    )
}

pub(super) fn invoice(invoice: LightningInvoice, removed: bool) -> RecordEvent {
    let invoice = Some(invoice);
    RecordEvent::new(
        INVOICES_TOPIC,
        Event::Invoice(LightningInvoiceChanged { invoice, removed }),
    )
}
