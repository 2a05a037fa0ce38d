//! The events that publish the current records of vends.

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Vend, VendChanged};

use crate::core::audience::{Audience, Whose};
use crate::core::records::{DataCopy, RecordEvent, Source};
use crate::core::search::{Document, EVENT, Searchable};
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
    search: Some(Searchable {
        kind: EVENT,
        position: u8::MAX,
        document,
    }),
    data_copy: DataCopy::Indexed(|event| match event {
        Event::Vend(it) => Some(vend_records::key(&it.vend.as_ref()?.id)),
        _ => None,
    }),
};

pub(crate) fn vend(vend: Vend) -> RecordEvent {
    let topic = format!("vend.{}", vend.machine_id);
    RecordEvent::new(topic, Event::Vend(VendChanged { vend: Some(vend) }))
}

fn document(event: &Event) -> Option<Document> {
    let Event::Vend(it) = event else { return None };
    let it = it.vend.as_ref()?;
    let state = it.state().as_str_name().replace('_', " ").to_lowercase();
    let title = format!("Sale of {} at {}", it.product_id, it.machine_id);
    Some(Document {
        time_ms: it.history.first().map_or(0, |step| step.time_ms),
        ..Document::new(&it.id, &title, &[&state, &it.reason, &it.member_id, &it.id])
    })
}
