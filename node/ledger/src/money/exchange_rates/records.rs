//! The events that publish the current records of rates.

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Rate, RateAgreed};

use crate::core::audience::Audience;
use crate::core::records::{RecordEvent, Source};
use crate::core::tables;
use crate::money::exchange_rates::keys;

pub(crate) const RATES: Source = Source {
    number: 1,
    topic: "price.",
    audience: Audience::Everybody,
    table: keys::RATES,
    record: |_, key, value| Some(rate(tables::decode(key, value))),
    ..Source::DEFAULT
};

pub(crate) fn rate(rate: Rate) -> RecordEvent {
    let topic = format!("price.{}", rate.currency);
    RecordEvent::new(topic, Event::Rate(RateAgreed { rate: Some(rate) }))
}
