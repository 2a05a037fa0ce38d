//! The events that publish the current records of vends.

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Vend, VendChanged};

use crate::core::audience::{Audience, Whose};
use crate::core::records::{RecordEvent, Source};
use crate::core::tables;
use crate::money::vend_records;

pub(crate) const VENDS: Source = Source {
    number: 9,
    topic: "vend.",
    audience: Audience::Sale(|_, event| match event {
        Event::Vend(VendChanged { vend: Some(vend) }) => vend_records::whose(vend),
        _ => Whose::Members(Vec::new()),
    }),
    table: vend_records::VENDS,
    record: |_, key, value| Some(vend(tables::decode(key, value))),
};

pub(crate) fn vend(vend: Vend) -> RecordEvent {
    let topic = format!("vend.{}", vend.machine_id);
    RecordEvent::new(topic, Event::Vend(VendChanged { vend: Some(vend) }))
}
