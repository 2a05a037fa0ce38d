//! Storage boxes that a club lets to its members.
//!
//! A box stays taken when its member leaves or is erased, because their things may still be in it.

mod actions;

use dctrl_proto::site::{Permission, permits};
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{MemberId, SiteId, StorageBox};

use crate::StateRead;
use crate::core::audience::{Audience, Whose};
use crate::core::feature::{Feature, SiteBlocker};
use crate::core::index::{Derived, Index};
use crate::core::keys::text;
use crate::core::personal::{ErasedAt, PersonalTable};
use crate::core::records::{DataCopy, RecordEvent, Source};
use crate::core::scope::Scope;
use crate::core::search::{Document, Searchable};
use crate::core::tables;
use crate::identity::club_records;
use crate::identity::sites::{people, rights};

pub(crate) use actions::QUOTA;

/// By site and id.
const BOXES: &[u8] = b"storage-box/";
const TOPIC: &str = "storage-box";

pub(crate) static FEATURE: Feature = Feature {
    name: "storage-boxes",
    tables: &[&[BOXES]],
    derived: &[Derived::Index(&BY_LABEL)],
    actions: actions![
        StorageBoxGive,
        StorageBoxRemove,
        StorageBoxSet,
        StorageBoxTakeBack
    ],
    records: &[Source {
        number: 47,
        topic: TOPIC,
        audience: Audience::Member(|_, event| match event {
            Event::StorageBox(it) => Whose::AtSite {
                member_id: it.member_id.clone(),
                site_id: it.site_id.clone(),
            },
            _ => Whose::Members(Vec::new()),
        }),
        table: BOXES,
        record: |_, key, value| Some(record(tables::decode(key, value))),
        search: Some(Searchable {
            kind: "storage-box",
            position: 70,
            document,
        }),
        data_copy: DataCopy::IfNamed,
    }],
    personal: &[PersonalTable {
        table: BOXES,
        texts: |_, _, value, _| value.to_vec(),
        erase,
    }],
    blocks_site_removal: &[SiteBlocker::any(
        16,
        || reason!("part/site_storage_boxes"),
        |state, site_id| !state.scan(&key(site_id, ""), None, 1).is_empty(),
    )],
    ..Feature::NONE
};

static BY_LABEL: Index = Index {
    name: "storage-boxes-by-label",
    table: BOXES,
    groups: |key, value| vec![label_key(&tables::decode(key, value))],
};

/// `A1` and `a 1` are the same label. Only ASCII is folded, as Unicode's rules change over time.
fn label_key(it: &StorageBox) -> String {
    let label = it.label.to_ascii_lowercase().replace(' ', "");
    format!("{}/{label}", it.site_id)
}

fn key(site_id: &SiteId, id: &str) -> Vec<u8> {
    text(BOXES, &format!("{site_id}/{id}"))
}

fn record(it: StorageBox) -> RecordEvent {
    RecordEvent::new(TOPIC, Event::StorageBox(it))
}

fn document(event: &Event) -> Option<Document> {
    let Event::StorageBox(it) = event else {
        return None;
    };
    let id = format!("{}/{}", it.site_id, it.id);
    Some(Document {
        is_gone: it.removed,
        ..Document::new(&id, &it.label, &["Box", &it.place, &it.member_id])
    })
}

/// Stores and publishes a box, and returns its id.
fn save(scope: &mut Scope<'_>, it: StorageBox) -> String {
    let id = it.id.clone();
    scope.put(key(&it.site_id, &id), &it);
    scope.emit_record(record(it));
    id
}

/// Whether somebody is an active member of this very site.
fn is_member(state: &dyn StateRead, site_id: &SiteId, id: &MemberId) -> bool {
    let membership = club_records::membership(state, id);
    permits(&people::find(state, site_id, id).roles, Permission::Tab)
        && rights::belongs(state, id, site_id)
        && !membership.is_ok_and(|it| it.site_id == site_id && !it.standing().runs())
}

/// Somebody who erases their details but stays a member keeps their box.
fn erase(scope: &mut Scope<'_>, key: &[u8], value: &[u8], erased_at: ErasedAt) {
    let mut it: StorageBox = tables::decode(key, value);
    if erased_at(scope, &it.member_id, &it.site_id).is_some_and(|at_ms| it.given_at_ms <= at_ms)
        && !is_member(scope, &it.site_id, &it.member_id)
    {
        it.member_id = MemberId::NONE;
        save(scope, it);
    }
}
