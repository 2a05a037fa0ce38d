//! Messages between the members of a site.
//!
//! Each message's time is unique within its site, so it works as a cursor without skips or repeats.

mod actions {
    pub(super) mod edit;
    pub(super) mod post;
}
pub(crate) mod query;

use dctrl_proto::site::Permission;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{MemberId, Refusal, Sats, SiteId, SiteMessage, TextReaders};
use prost::Message;

use crate::StateRead;
use crate::core::audience::{Among, Audience, Circle, Whose};
use crate::core::caller::Caller;
use crate::core::feature::{Feature, SiteBlocker};
use crate::core::keys::text;
use crate::core::money::HOUR_MS;
use crate::core::personal::{PersonalTable, TextUse, VisitText};
use crate::core::records::{RecordEvent, Source};
use crate::core::refuse::{ensure, exhausted, invalid};
use crate::core::scope::{Scope, View};
use crate::core::search::{Document, Searchable};
use crate::core::spent::Cap;
use crate::core::{ids, tables};
use crate::identity::sites::{groups, rights};
use crate::identity::visibility;

const MESSAGES: &[u8] = b"message/";
const WRITERS: &[u8] = b"message-count/";
const TEXT_BYTES_MAX: usize = 4_000;
/// Limits each member's messages and edits per hour. The `Sats` value is a plain count here.
const WRITTEN: Cap = Cap {
    period_ms: HOUR_MS,
    before: 0,
    sats_max: Sats(120),
};

pub(crate) static FEATURE: Feature = Feature {
    name: "messages",
    tables: &[&[MESSAGES, WRITERS]],
    actions: actions![MessageEdit, MessagePost],
    records: &[Source {
        number: 30,
        topic: "message.",
        audience: Audience::Member(|state, event| match event {
            Event::Message(it) if !is_removed_since(state, it) => Whose::Circle(readers(it)),
            _ => Whose::Circle(Circle::default()),
        }),
        table: MESSAGES,
        record: |_, key, value| Some(record(tables::decode(key, value))),
        search: Some(Searchable {
            kind: "message",
            position: 40,
            document,
        }),
        ..Source::DEFAULT
    }],
    personal: &[PersonalTable::of_texts(MESSAGES, texts)],
    blocks_site_removal: &[SiteBlocker::any(
        8,
        || reason!("part/site_messages"),
        |state, id| newest(state, id).is_some(),
    )],
    ..Feature::NONE
};

/// Who may read a message. A group's membership is evaluated at the time of reading.
fn readers(message: &SiteMessage) -> Circle {
    if message.group.is_empty() && message.member_ids.is_empty() {
        return Circle::people(&message.site_id);
    }
    let among = Among {
        site_id: message.site_id.clone(),
        group: message.group.clone(),
        member_ids: message
            .member_ids
            .iter()
            .chain([&message.author_id])
            .cloned()
            .collect(),
    };
    Circle {
        among: Some(among),
        ..Circle::default()
    }
}

/// How the text of an existing message is encrypted.
pub(crate) fn usage(site_id: &SiteId, author_id: &MemberId, message_ms: u64) -> TextUse {
    TextUse::at_site(
        site_id,
        author_id,
        TextReaders {
            message_ms,
            ..TextReaders::default()
        },
    )
}

/// Whether a member may read the message with this time.
pub(crate) fn is_for(
    state: &dyn StateRead,
    site_id: &SiteId,
    time_ms: u64,
    member_id: &MemberId,
) -> bool {
    tables::read(state, &key(site_id, time_ms))
        .is_some_and(|one| visibility::is_in(state, &readers(&one), member_id))
}

/// Whether a text is for this member by name. Then it stays theirs after they have left.
pub(crate) fn is_addressed_to(
    state: &dyn StateRead,
    site_id: &SiteId,
    readers: &TextReaders,
    member_id: &MemberId,
) -> bool {
    readers.member_ids.contains(member_id)
        || (readers.message_ms > 0
            && tables::read(state, &key(site_id, readers.message_ms))
                .is_some_and(|one: SiteMessage| one.member_ids.contains(member_id)))
}

/// Whether the message with this time is for all members of its site.
pub(crate) fn is_for_all(state: &dyn StateRead, site_id: &SiteId, time_ms: u64) -> bool {
    tables::read(state, &key(site_id, time_ms))
        .is_some_and(|one: SiteMessage| one.group.is_empty() && one.member_ids.is_empty())
}

fn texts(_: &dyn StateRead, key: &[u8], value: &[u8], visit: &mut VisitText<'_>) -> Vec<u8> {
    let mut message: SiteMessage = tables::decode(key, value);
    if !groups::is_role(&message.group) {
        visit(&TextUse::group(&message.site_id), &mut message.group);
    }
    let usage = usage(&message.site_id, &message.author_id, message.time_ms);
    visit(&usage, &mut message.text);
    for earlier in &mut message.earlier {
        visit(&usage, &mut earlier.text);
    }
    message.encode_to_vec()
}

fn is_removed_since(state: &dyn StateRead, emitted: &SiteMessage) -> bool {
    let now = tables::read(state, &key(&emitted.site_id, emitted.time_ms));
    emitted.removed_by.is_empty() && now.is_some_and(|now: SiteMessage| !now.removed_by.is_empty())
}

fn record(message: SiteMessage) -> RecordEvent {
    RecordEvent::new(
        format!("message.{}", message.site_id),
        Event::Message(message),
    )
}

fn of(site_id: &SiteId) -> Vec<u8> {
    text(MESSAGES, &format!("{site_id}/"))
}

/// A message's key. The time is inverted so that the newest sorts first.
fn key(site_id: &SiteId, time_ms: u64) -> Vec<u8> {
    [of(site_id), (!time_ms).to_be_bytes().to_vec()].concat()
}

pub(crate) fn newest(state: &dyn StateRead, site_id: &SiteId) -> Option<SiteMessage> {
    state
        .scan(&of(site_id), None, 1)
        .first()
        .map(|(key, value)| tables::decode(key, value))
}

fn check_text(typed: &str) -> Result<(), Refusal> {
    ensure(!typed.trim_ascii().is_empty(), || {
        invalid("text", reason!("message.text"))
    })?;
    ids::prose("text", typed, TEXT_BYTES_MAX)
}

/// Checks that the caller is a member of the site and within the hourly limit.
fn require_writer(view: &View<'_>, caller: &Caller, site_id: &SiteId) -> Result<(), Refusal> {
    rights::known_site(view.state, caller, site_id)?;
    rights::require_permission(view.state, caller, site_id, Permission::Tab)?;
    ensure(
        WRITTEN.allows(
            view.state,
            &text(WRITERS, caller.member_id()?),
            view.time_ms,
            Sats(1),
        ),
        || exhausted(reason!("message.count", max = WRITTEN.sats_max)),
    )
}

/// Saves and emits a message. Anything but a removal counts towards the hourly limit.
fn save(scope: &mut Scope<'_>, caller: &Caller, message: SiteMessage) -> String {
    let time_ms = message.time_ms;
    if message.removed_by.is_empty() {
        WRITTEN.add(scope, text(WRITERS, &caller.signing_member().id), Sats(1));
    }
    scope.put(key(&message.site_id, time_ms), &message);
    scope.emit_record(record(message));
    time_ms.to_string()
}

fn document(event: &Event) -> Option<Document> {
    let Event::Message(it) = event else {
        return None;
    };
    let title = format!("{} at {}", it.author_id, it.site_id);
    Some(Document {
        text: it.text.clone(),
        time_ms: it.time_ms,
        is_gone: !it.removed_by.is_empty(),
        ..Document::new(&it.time_ms.to_string(), &title, &[])
    })
}
