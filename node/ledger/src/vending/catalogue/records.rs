//! The events that publish the current records of products and slots.

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Product, ProductChanged, Slot, SlotChanged};

use crate::core::audience::Audience;
use crate::core::records::{RecordEvent, Source};
use crate::core::search::{Document, Searchable};
use crate::core::tables;
use crate::identity::machine_records;
use crate::identity::sites::rights;
use crate::vending::catalogue::keys;

pub(crate) const PRODUCTS: Source = Source {
    number: 6,
    topic: "product",
    audience: Audience::Everybody,
    table: keys::PRODUCTS,
    record: |_, key, value| Some(product(tables::decode(key, value))),
    search: Some(Searchable {
        kind: "product",
        position: 30,
        document,
    }),
    ..Source::DEFAULT
};

pub(crate) const SLOTS: Source = Source {
    number: 8,
    topic: "slot.",
    audience: Audience::Visitors(|state, member_id, event| match event {
        Event::Slot(SlotChanged { slot: Some(slot) }) => {
            machine_records::find(state, &slot.machine_id)
                .is_ok_and(|machine| rights::is_shown(state, member_id, &machine.site))
        }
        _ => false,
    }),
    table: keys::SLOTS,
    record: |_, key, value| Some(slot(tables::decode(key, value))),
    ..Source::DEFAULT
};

pub(crate) fn product(product: Product) -> RecordEvent {
    let product = Some(product);
    RecordEvent::new("product", Event::Product(ProductChanged { product }))
}

pub(crate) fn slot(slot: Slot) -> RecordEvent {
    let topic = format!("slot.{}", slot.machine_id);
    RecordEvent::new(topic, Event::Slot(SlotChanged { slot: Some(slot) }))
}

fn document(event: &Event) -> Option<Document> {
    let Event::Product(it) = event else {
        return None;
    };
    let it = it.product.as_ref()?;
    Some(Document::new(&it.id, &it.name, &[&it.id]))
}
