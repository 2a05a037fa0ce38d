//! The events that publish the current records of payouts.

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Payout, PayoutChanged};

use crate::core::audience::Audience;
use crate::core::records::{RecordEvent, Source};
use crate::core::search::{Document, EVENT, Searchable};
use crate::core::tables;
use crate::money::payouts::keys;

pub(crate) const PAYOUTS: Source = Source {
    number: 12,
    topic: "payout",
    audience: Audience::Officers,
    table: keys::PAYOUTS,
    record: |_, key, value| Some(payout(tables::decode(key, value))),
    search: Some(Searchable {
        kind: EVENT,
        position: u8::MAX,
        document,
    }),
    ..Source::DEFAULT
};

pub(crate) fn payout(payout: Payout) -> RecordEvent {
    let payout = Some(payout);
    RecordEvent::new("payout", Event::Payout(PayoutChanged { payout }))
}

fn document(event: &Event) -> Option<Document> {
    let Event::Payout(it) = event else {
        return None;
    };
    let it = it.payout.as_ref()?;
    let state = it.state().as_str_name().to_lowercase();
    let state = state.trim_start_matches("payout_state_");
    let mut parts = vec![it.purpose.as_str(), state, &it.creator, &it.id];
    parts.extend(it.recipients.iter().map(|one| one.address.as_str()));
    let title = format!("Payout of {} sats", it.amount_sats);
    Some(Document {
        time_ms: it.history.first().map_or(0, |step| step.time_ms),
        ..Document::new(&it.id, &title, &parts)
    })
}
