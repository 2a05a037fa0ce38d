//! The events that publish the current records of tabs, top-ups and refunds.

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Member, Refund, RefundChanged, TabChanged, TabView, TopUp, TopUpIssued};

use crate::core::audience::{Audience, Whose};
use crate::core::records::{DataCopy, RecordEvent, Source};
use crate::core::tables;
use crate::identity::members;
use crate::money::tabs::{self, keys};

pub(crate) const TABS: Source = Source {
    number: 5,
    topic: "tab",
    audience: Audience::Member(|_, event| match event {
        Event::Tab(it) => {
            let tab = it.tab.as_ref().and_then(|view| view.tab.as_ref());
            Whose::of(tab.map(|tab| &tab.member_id), "")
        }
        _ => Whose::Members(Vec::new()),
    }),
    table: members::keys::MEMBERS,
    record: |state, key, value| {
        let member: Member = tables::decode(key, value);
        Some(tab(tabs::view(state, &member.id)))
    },
    data_copy: DataCopy::IfNamed,
    ..Source::DEFAULT
};

pub(crate) const TOP_UPS: Source = Source {
    number: 10,
    topic: "topup",
    audience: Audience::Member(|_, event| match event {
        Event::TopUp(it) => Whose::of(it.top_up.as_ref().map(|one| &one.member_id), ""),
        _ => Whose::Members(Vec::new()),
    }),
    table: keys::TOP_UPS,
    record: |_, key, value| Some(top_up(tables::decode(key, value))),
    data_copy: DataCopy::Indexed(|event| match event {
        Event::TopUp(it) => Some(keys::top_up(it.top_up.as_ref()?.address_index)),
        _ => None,
    }),
    ..Source::DEFAULT
};

pub(crate) const REFUNDS: Source = Source {
    number: 13,
    topic: "refund",
    audience: Audience::Member(|_, event| {
        let refund = match event {
            Event::Refund(it) => it.refund.as_ref(),
            _ => None,
        };
        // For a guest's claim, only the requester is known.
        let asked_by = refund.map_or("", |one| &one.asked_by);
        Whose::of(refund.map(|one| &one.member_id), asked_by)
    }),
    table: keys::REFUNDS,
    record: |_, key, value| Some(refund(tables::decode(key, value))),
    ..Source::DEFAULT
};

pub(crate) fn tab(tab: TabView) -> RecordEvent {
    RecordEvent::new("tab", Event::Tab(TabChanged { tab: Some(tab) }))
}

pub(crate) fn top_up(top_up: TopUp) -> RecordEvent {
    let top_up = Some(top_up);
    RecordEvent::new("topup", Event::TopUp(TopUpIssued { top_up }))
}

pub(crate) fn refund(refund: Refund) -> RecordEvent {
    let refund = Some(refund);
    RecordEvent::new("refund", Event::Refund(RefundChanged { refund }))
}
