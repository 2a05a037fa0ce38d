//! The events that publish the current records of partners, calls, visits and guests.

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Guest, Partner, PartnerCall, PartnerVisit, Reciprocal};

use super::keys;
use crate::core::audience::{Audience, Whose};
use crate::core::records::{RecordEvent, Source};
use crate::core::tables::decode;

const THEIRS: Audience = Audience::Member(|_, event| match event {
    Event::Visit(it) => Whose::of([&it.member_id], ""),
    Event::Guest(it) => Whose::of([&it.member_id], ""),
    _ => Whose::Members(Vec::new()),
});

pub(super) const SOURCES: [Source; 5] = [
    Source {
        number: 38,
        topic: "partner",
        audience: Audience::Officers,
        table: keys::PARTNERS,
        record: |_, key, value| Some(partner(decode(key, value))),
        ..Source::DEFAULT
    },
    Source {
        number: 39,
        topic: "reciprocal",
        audience: Audience::Everybody,
        table: keys::PARTNERS,
        record: |_, key, value| Some(reciprocal(&decode(key, value))),
        ..Source::DEFAULT
    },
    Source {
        number: 40,
        topic: "call",
        audience: Audience::Officers,
        table: keys::CALLS,
        record: |_, key, value| Some(call(decode(key, value))),
        ..Source::DEFAULT
    },
    Source {
        number: 41,
        topic: "visit",
        audience: THEIRS,
        table: keys::VISITS,
        record: |_, key, value| Some(visit(decode(key, value))),
        ..Source::DEFAULT
    },
    Source {
        number: 42,
        topic: "guest",
        audience: THEIRS,
        table: keys::GUESTS,
        record: |_, key, value| Some(guest(decode(key, value))),
        ..Source::DEFAULT
    },
];

pub(super) fn partner(it: Partner) -> RecordEvent {
    RecordEvent::new("partner", Event::Partner(it))
}

pub(super) fn reciprocal(it: &Partner) -> RecordEvent {
    let shown = Reciprocal {
        partner_id: it.id.clone(),
        name: it.name().to_owned(),
        pages_url: it
            .card
            .as_ref()
            .map(|card| card.pages_url.clone())
            .unwrap_or_default(),
        in_force: it.is_in_force(),
    };
    RecordEvent::new("reciprocal", Event::Reciprocal(shown))
}

pub(super) fn call(it: PartnerCall) -> RecordEvent {
    RecordEvent::new("call", Event::Call(it))
}

pub(super) fn visit(it: PartnerVisit) -> RecordEvent {
    RecordEvent::new("visit", Event::Visit(it))
}

pub(super) fn guest(it: Guest) -> RecordEvent {
    RecordEvent::new("guest", Event::Guest(it))
}
