//! The events that publish the current records of members.

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Member, MemberChanged};

use crate::core::audience::{Audience, Whose};
use crate::core::records::{DataCopy, RecordEvent, Source};
use crate::core::search::{Document, Searchable};
use crate::core::tables;
use crate::identity::members::keys;

pub(crate) const MEMBERS: Source = Source {
    number: 4,
    topic: "member",
    audience: Audience::Member(|_, event| match event {
        Event::Member(it) => Whose::of(it.member.as_ref().map(|member| &member.id), ""),
        _ => Whose::Members(Vec::new()),
    }),
    table: keys::MEMBERS,
    record: |_, key, value| Some(member(tables::decode(key, value))),
    data_copy: DataCopy::IfNamed,
    search: Some(Searchable {
        kind: "member",
        position: 20,
        document,
    }),
};

pub(crate) fn member(member: Member) -> RecordEvent {
    let member = Some(member);
    RecordEvent::new("member", Event::Member(MemberChanged { member }))
}

fn document(event: &Event) -> Option<Document> {
    let Event::Member(it) = event else {
        return None;
    };
    let it = it.member.as_ref()?;
    Some(Document::new(
        &it.id,
        &it.name,
        &[&it.id, &it.roles.join(" · ")],
    ))
}
