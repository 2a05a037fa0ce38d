//! The metadata of a site's files. The nodes store the contents outside the ledger.

mod actions {
    pub(super) mod encrypt;
    pub(super) mod put;
    pub(super) mod remove;
}
pub(crate) mod query;

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{MemberId, Refusal, ShownTo, SiteFile, SiteId};
use prost::Message;

use crate::StateRead;
use crate::core::audience::{Audience, Circle, Whose};
use crate::core::feature::{Feature, SiteBlocker};
use crate::core::index::{Derived, Index};
use crate::core::keys::text;
use crate::core::personal::{PersonalTable, TextUse};
use crate::core::records::{RecordEvent, Source};
use crate::core::refuse::{ensure, exhausted, invalid, not_found};
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::identity::{club_records, responsibility, sites};

const FILES: &[u8] = b"file/";
const NAME_BYTES_MAX: usize = 120;
const FILE_BYTES_MAX: u64 = 64 << 20;
/// The quota of a top-level site and all below it, so that adding a sub-site adds no space.
const QUOTA_BYTES: u64 = 1 << 30;
const QUOTA_FILES: usize = 2_000;
/// The quota of all of an operator's sites, if there are several operators.
const OPERATOR_BYTES: u64 = 4 * QUOTA_BYTES;
const OPERATOR_FILES: usize = 4 * QUOTA_FILES;

pub(crate) static FEATURE: Feature = Feature {
    name: "files",
    tables: &[&[FILES]],
    actions: actions![FileEncrypt, FilePut, FileRemove],
    records: &[Source {
        number: 33,
        topic: "file",
        audience: Audience::Member(|_, event| match event {
            Event::File(it) => Whose::Circle(circle(&it.site_id, it.shown_to())),
            _ => Whose::Circle(Circle::default()),
        }),
        table: FILES,
        record: |_, key, value| Some(record(tables::decode(key, value))),
        ..Source::DEFAULT
    }],
    derived: &[Derived::Index(&BY_DIGEST)],
    blocks_site_removal: &[SiteBlocker::any(
        12,
        || reason!("part/site_files"),
        exist_at,
    )],
    ..Feature::NONE
};

/// Lets the custodians encrypt a key that a program has submitted in clear.
pub(crate) static KEYS: Feature = Feature {
    name: "file-keys",
    personal: &[PersonalTable::of_texts(FILES, |_, key, value, visit| {
        let mut file: SiteFile = tables::decode(key, value);
        visit(&key_use(&file.site_id, file.shown_to()), &mut file.key);
        file.encode_to_vec()
    })],
    ..Feature::NONE
};

/// For the key of a file: it is for those who may open the file.
fn key_use(site_id: &SiteId, shown_to: ShownTo) -> TextUse {
    match shown_to {
        ShownTo::Staff => TextUse::for_staff(site_id, &MemberId::NONE),
        ShownTo::Members | ShownTo::Everybody => TextUse::of_site(site_id),
    }
}

/// Whether a file waits for a data custodian of its club to encrypt it.
fn is_to_be_encrypted(state: &dyn StateRead, file: &SiteFile, node: &str) -> bool {
    let is_custodian = || {
        club_records::nearest(state, &file.site_id)
            .is_some_and(|club| club.keepers.iter().any(|name| name == node))
    };
    file.key.is_empty()
        && !file.stays_unencrypted
        && file.shown_to() != ShownTo::Everybody
        && is_custodian()
}

/// Files by the digest of their bytes, in hexadecimal.
pub(crate) static BY_DIGEST: Index = Index {
    name: "files-by-digest",
    table: FILES,
    groups: |key, value| vec![hex::encode(tables::decode::<SiteFile>(key, value).digest)],
};

/// Who gets a file's events. Even for a public file, non-members need its link to find it.
pub(crate) fn circle(site_id: &SiteId, shown_to: ShownTo) -> Circle {
    match shown_to {
        ShownTo::Staff => Circle::staff(site_id),
        ShownTo::Members | ShownTo::Everybody => Circle::people(site_id),
    }
}

pub(crate) fn check_shown(shown_to: i32) -> Result<(), Refusal> {
    ensure(ShownTo::try_from(shown_to).is_ok(), || {
        invalid("shown_to", reason!("shown_to"))
    })
}

fn record(file: SiteFile) -> RecordEvent {
    RecordEvent::new("file", Event::File(file))
}

fn key(site_id: &SiteId, name: &str) -> Vec<u8> {
    text(FILES, &format!("{site_id}/{name}"))
}

fn check_name(site_id: &SiteId, name: &str) -> Result<(), Refusal> {
    ids::id("site_id", site_id)?;
    let is_plain = !name.starts_with('.') && name.trim() == name && !name.contains(['/', '\\']);
    ensure(
        (1..=NAME_BYTES_MAX).contains(&name.len()) && is_plain,
        || invalid("name", reason!("file.name", max = NAME_BYTES_MAX)),
    )?;
    ids::text("name", name)
}

fn unknown(site_id: &SiteId, name: &str) -> Refusal {
    not_found(reason!("file/unknown", site_id, name))
}

fn find(state: &dyn StateRead, site_id: &SiteId, name: &str) -> Result<SiteFile, Refusal> {
    tables::read(state, &key(site_id, name)).ok_or_else(|| unknown(site_id, name))
}

pub(crate) fn exist_at(state: &dyn StateRead, site_id: &SiteId) -> bool {
    !state.scan(&key(site_id, ""), None, 1).is_empty()
}

/// Checks that storing `bytes` under this name stays within the quota.
fn require_room(
    state: &dyn StateRead,
    site_id: &SiteId,
    name: &str,
    bytes: u64,
) -> Result<(), Refusal> {
    let top = sites::lineage(state, site_id).last();
    let top = top.ok_or_else(|| sites::unknown(site_id))?;
    let (mut used, mut count) = (bytes, 1);
    for site in sites::subtree(state, &top.id) {
        for file in tables::rows::<SiteFile>(state, &key(&site.id, "")) {
            if file.site_id != site_id || file.name != name {
                (used, count) = (used + file.bytes, count + 1);
            }
        }
    }
    ensure(used <= QUOTA_BYTES && count <= QUOTA_FILES, || {
        exhausted(reason!(
            "file.quota/site",
            max_mib = QUOTA_BYTES >> 20,
            quota_files = QUOTA_FILES
        ))
    })
}

/// The same for the operator's quota, so that adding top-level sites adds only so much space.
fn require_operator_room(
    view: &View<'_>,
    site_id: &SiteId,
    name: &str,
    bytes: u64,
) -> Result<(), Refusal> {
    if !responsibility::is_enforced(view) {
        return Ok(());
    }
    let state = view.state;
    let tops = responsibility::tops_of(state, &responsibility::for_site(state, site_id));
    let (mut used, mut count) = (bytes, 1);
    for site in tops.iter().flat_map(|top| sites::subtree(state, top)) {
        for file in tables::rows::<SiteFile>(state, &key(&site.id, "")) {
            if file.site_id != site_id || file.name != name {
                (used, count) = (used + file.bytes, count + 1);
            }
        }
        ensure(used <= OPERATOR_BYTES && count <= OPERATOR_FILES, || {
            exhausted(reason!(
                "file.quota/operator",
                max_mib = OPERATOR_BYTES >> 20,
                operator_files = OPERATOR_FILES
            ))
        })?;
    }
    Ok(())
}

fn emit_removal(scope: &mut Scope<'_>, file: SiteFile) {
    scope.emit_record(record(SiteFile {
        removed: true,
        ..file
    }));
}
