//! The keys under which data custodians encrypt personal texts, such as names and messages.
//!
//! The ledger never sees a key or reads a text. It knows whose each key is and which nodes hold it.
//! Destroying a member's keys erases their texts everywhere, in old blocks too.

mod actions {
    pub(super) mod add_key;
    pub(super) mod encrypt;
    pub(super) mod share_key;
}
mod allowance;
pub(crate) mod binding;
pub(crate) mod erasure;
pub(crate) mod log_keys;
pub(crate) mod query;

pub(crate) use allowance::recount;

use dctrl_proto::v1::{Club, DataKeeper, SiteId, TextKey, TextKeyKind, TextOwner};
use prost::Message;

use crate::StateRead;
use crate::core::caller::Principal;
use crate::core::feature::Feature;
use crate::core::index::{Derived, Index};
use crate::core::keys::text;
use crate::core::personal::PersonalTable;
use crate::core::records::sources;
use crate::core::scope::Scope;
use crate::core::{receipts, tables};
use crate::identity::persons::{self, custodians, holders};
use crate::identity::{club_records, members, sites};

/// By owner and id.
pub(crate) const KEYS: &[u8] = b"text-key/";
/// By id: its [`Origin`].
const OWNERS: &[u8] = b"text-key-owner/";

/// The height of the last block in which a club named other custodians or fields, or keys were destroyed.
pub(crate) const CHANGED: &[u8] = b"text-custody-changed";

pub(crate) static FEATURE: Feature = Feature {
    name: "texts",
    tables: &[&[KEYS, OWNERS, CHANGED], allowance::TABLES, erasure::TABLES],
    derived: &[Derived::Index(&BY_HOLDERS)],
    migrations: &[&receipts::OLD_TRACES],
    actions: actions![TextEncrypt, TextKeyAdd, TextKeyShare],
    deadlines: &[&allowance::UNCLAIMED, &erasure::ROUNDS],
    trace_retention_ms: Some(trace_retention_ms),
    blocks_texts: binding::require_in_place,
    watched: &[KEYS],
    ..Feature::NONE
};

pub(crate) static BY_HOLDERS: Index = Index {
    name: "text-keys-by-holders",
    table: KEYS,
    groups: |key, value| holders::group(&tables::decode::<TextKey>(key, value).wraps),
};

/// Where a key is filed, and whom it was made for.
#[derive(Clone, PartialEq, Message)]
struct Origin {
    #[prost(string, tag = "1")]
    owner_name: String,
    /// The operator whose [`allowance`] it counts for.
    #[prost(string, tag = "2")]
    operator_id: String,
    /// The last club whose custodians were given it.
    #[prost(string, tag = "3")]
    club_id: String,
}

fn origin(state: &dyn StateRead, id: &str) -> Option<Origin> {
    tables::read(state, &text(OWNERS, id))
}

fn trace_retention_ms(state: &dyn StateRead, signer: &[u8]) -> u64 {
    let site_id = match Principal::find(state, signer) {
        Some(Principal::Member(id)) => club_records::site_of(state, &id),
        _ => SiteId::NONE,
    };
    club_records::retention_ms(state, &site_id)
}

fn row(owner_name: &str, id: &str) -> Vec<u8> {
    text(KEYS, &format!("{owner_name}/{id}"))
}

/// The key with this id, unless it was destroyed.
#[must_use]
pub fn text_key(state: &dyn StateRead, id: &str) -> Option<TextKey> {
    tables::read(state, &row(&origin(state, id)?.owner_name, id))
}

/// The keys that are filed under [`TextOwner::name`].
pub(crate) fn of(state: &dyn StateRead, owner_name: &str) -> Vec<TextKey> {
    tables::rows(state, &row(owner_name, "")).collect()
}

/// The site whose staff and members an owner's texts are for.
pub(crate) fn site_of(state: &dyn StateRead, owner: &TextOwner) -> SiteId {
    if owner.kind() == TextKeyKind::Profile && members::find(state, &owner.member_id).is_some() {
        return club_records::site_of(state, &owner.member_id);
    }
    owner.site_id.clone()
}

pub(crate) fn club_of(state: &dyn StateRead, owner: &TextOwner) -> Option<Club> {
    club_records::nearest(state, &site_of(state, owner))
}

/// The site that looks after a key: that of its owner, as a rule. But the key stays with its club
/// if its site is removed or moved out of the club, or if its member is left without a site.
/// Otherwise it would go to all operators, or to whoever takes the site's id.
pub(crate) fn site_of_key(state: &dyn StateRead, key: &TextKey) -> SiteId {
    let owner = key.owner();
    let site_id = site_of(state, &owner);
    let club_id = SiteId::from(origin(state, &key.id).unwrap_or_default().club_id);
    let has_moved = owner.kind() == TextKeyKind::Profile && !site_id.is_empty();
    let is_in_club = || sites::lineage(state, &site_id).any(|site| site.id == club_id);
    if club_id.is_empty() || has_moved || is_in_club() {
        site_id
    } else {
        club_id
    }
}

/// The nodes that are to hold the keys of a site.
fn custodians_at(state: &dyn StateRead, site_id: &SiteId) -> Vec<DataKeeper> {
    custodians::of_club(state, club_records::nearest(state, site_id).as_ref())
}

/// The club's key for group names, as long as any node has it. There is only one, because the
/// ledger compares what it encrypts.
fn groups_key(state: &dyn StateRead, owner: &TextOwner) -> Option<TextKey> {
    let present = custodians::of_club(state, None);
    let is_held = |key: &TextKey| present.iter().any(|one| custodians::holds(one, &key.wraps));
    of(state, &owner.name())
        .into_iter()
        .find(|key| key.owner() == *owner && is_held(key))
}

fn save(scope: &mut Scope<'_>, key: &TextKey) {
    let mut origin = origin(scope, &key.id).unwrap_or_else(|| Origin {
        owner_name: key.owner().name(),
        operator_id: allowance::take(scope, key).into(),
        club_id: String::new(),
    });
    let club = club_records::nearest(scope, &site_of_key(scope, key));
    origin.club_id = club.unwrap_or_default().site_id.into();
    scope.put(row(&origin.owner_name, &key.id), key);
    scope.put(text(OWNERS, &key.id), &origin);
    persons::wake_custodians(scope);
}

/// Removes a key, and has its holders replace the keys that could unwrap it from old blocks.
fn destroy(scope: &mut Scope<'_>, key: &TextKey) {
    allowance::release(scope, key);
    scope.delete(row(&key.owner().name(), &key.id));
    scope.delete(text(OWNERS, &key.id));
    for wrap in &key.wraps {
        custodians::ask_renewal(scope, &wrap.node);
    }
    custody_changed(scope);
}

/// Makes the custodians look at all keys and texts again.
pub(crate) fn custody_changed(scope: &mut Scope<'_>) {
    let height = scope.height();
    scope.put(CHANGED.to_vec(), &height);
    persons::wake_custodians(scope);
}

/// Stores a row whose texts have changed, and emits its record.
fn rewrite(scope: &mut Scope<'_>, table: &PersonalTable, key: &[u8], value: &[u8]) {
    scope.put_bytes(key.to_vec(), value);
    let source = sources().find(|source| source.table == table.table);
    if let Some(record) = source.and_then(|source| (source.record)(scope, key, value)) {
        scope.emit_record(record);
    }
}
