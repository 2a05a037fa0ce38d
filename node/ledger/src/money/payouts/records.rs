//! The events that publish the current records of payouts.

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Payout, PayoutChanged};

use crate::core::audience::Audience;
use crate::core::records::{RecordEvent, Source};
use crate::core::tables;
use crate::money::payouts::keys;

pub(crate) const PAYOUTS: Source = Source {
    number: 12,
    topic: "payout",
    audience: Audience::Officers,
    table: keys::PAYOUTS,
    record: |_, key, value| Some(payout(tables::decode(key, value))),
};

pub(crate) fn payout(payout: Payout) -> RecordEvent {
    let payout = Some(payout);
    RecordEvent::new("payout", Event::Payout(PayoutChanged { payout }))
}
