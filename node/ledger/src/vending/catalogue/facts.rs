//! What is told of products and slots.

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Product, ProductChanged, Slot, SlotChanged};

use crate::core::audience::Audience;
use crate::core::facts::{Fact, Source};
use crate::core::tables;
use crate::identity::machine_records;
use crate::identity::sites::rights;
use crate::vending::catalogue::keys;

pub(crate) const PRODUCTS: Source = Source {
    number: 6,
    topic: "product",
    audience: Audience::Everybody,
    table: keys::PRODUCTS,
    fact: |_, key, value| Some(product(tables::decode(key, value))),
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
    fact: |_, key, value| Some(slot(tables::decode(key, value))),
};

pub(crate) fn product(product: Product) -> Fact {
    let product = Some(product);
    Fact::new("product", Event::Product(ProductChanged { product }))
}

pub(crate) fn slot(slot: Slot) -> Fact {
    let topic = format!("slot.{}", slot.machine_id);
    Fact::new(topic, Event::Slot(SlotChanged { slot: Some(slot) }))
}
