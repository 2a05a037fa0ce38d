//! The events that publish the current records of clubs and memberships.

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Club, Membership};

use crate::core::audience::{Audience, Whose};
use crate::core::records::{DataCopy, RecordEvent, Source};
use crate::core::tables;
use crate::identity::club_records;
use crate::identity::sites::rights;

pub(super) const CLUBS: Source = Source {
    number: 21,
    topic: "club",
    audience: Audience::Visitors(
        |state, member_id, event| matches!(event, Event::Club(it) if member_id.is_some() && rights::is_shown(state, member_id, &it.site_id)),
    ),
    table: club_records::CLUBS,
    record: |_, key, value| Some(club(tables::decode(key, value))),
    ..Source::DEFAULT
};

pub(super) const MEMBERSHIPS: Source = Source {
    number: 22,
    topic: "membership",
    audience: Audience::Member(|_, event| match event {
        Event::Membership(it) => Whose::AtSite {
            member_id: it.member_id.clone(),
            site_id: it.site_id.clone(),
        },
        _ => Whose::Members(Vec::new()),
    }),
    table: club_records::MEMBERSHIPS,
    record: |_, key, value| Some(membership(tables::decode(key, value))),
    data_copy: DataCopy::IfNamed,
    ..Source::DEFAULT
};

pub(super) fn club(club: Club) -> RecordEvent {
    RecordEvent::new("club", Event::Club(club))
}

pub(super) fn membership(membership: Membership) -> RecordEvent {
    RecordEvent::new("membership", Event::Membership(membership))
}
