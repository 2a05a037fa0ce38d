//! The events that publish the current records of payments and of bitcoin's tip.

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{ChainTip, Payment, PaymentChanged, PaymentState, TipAgreed};

use crate::StateRead;
use crate::core::audience::{Audience, Whose};
use crate::core::records::{DataCopy, RecordEvent, Source};
use crate::core::tables;
use crate::money::payments::keys;
use crate::money::vend_records;

pub(crate) const TIP: Source = Source {
    number: 0,
    topic: "chain",
    audience: Audience::Everybody,
    table: keys::TIP,
    record: |_, key, value| {
        let agreed: ChainTip = tables::decode(key, value);
        (!agreed.hash.is_empty()).then(|| tip(agreed))
    },
    ..Source::DEFAULT
};

pub(crate) const PAYMENTS: Source = Source {
    number: 11,
    topic: "payment",
    audience: Audience::Member(whose),
    table: keys::PAYMENTS,
    record: |_, key, value| {
        let seen: Payment = tables::decode(key, value);
        (seen.state() != PaymentState::Reported).then(|| payment(seen))
    },
    data_copy: DataCopy::Indexed(|event| match event {
        Event::Payment(it) => Some(keys::payment(it.payment.as_ref()?.outpoint.as_ref()?)),
        _ => None,
    }),
    ..Source::DEFAULT
};

/// A payment belongs to the member whose tab it tops up, or to the owners of its vend.
fn whose(state: &dyn StateRead, event: &Event) -> Whose {
    let payment = match event {
        Event::Payment(changed) => changed.payment.as_ref(),
        _ => None,
    };
    match payment.map(|one| vend_records::find(state, &one.vend_id)) {
        Some(Ok(vend)) => vend_records::whose(&vend),
        _ => Whose::of(payment.map(|one| &one.member_id), ""),
    }
}

pub(crate) fn tip(tip: ChainTip) -> RecordEvent {
    let agreed = TipAgreed {
        height: tip.height,
        hash: tip.hash,
    };
    RecordEvent::new("chain", Event::Tip(agreed))
}

pub(crate) fn payment(payment: Payment) -> RecordEvent {
    let payment = Some(payment);
    RecordEvent::new("payment", Event::Payment(PaymentChanged { payment }))
}
