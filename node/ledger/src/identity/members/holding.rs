//! Key ownership: a member's record lists their keys, and each key maps back to the member.

use dctrl_proto::credential::{DEVICE, EVERYDAY_KEY};
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{Member, Refusal};

use crate::StateRead;
use crate::core::audit::Findings;
use crate::core::caller::{Principal, drop_key, hold_key};
use crate::core::refuse::{ensure, exhausted, exists};
use crate::core::scope::Scope;
use crate::core::{former_keys, tables};
use crate::identity::credentials;
use crate::identity::members::{find, keys, records};

/// Most keys of one member, besides their everyday keys.
pub(crate) const KEYS_MAX: usize = 16;

/// Every key by which the member signs.
pub(crate) fn all_keys(member: &Member) -> impl Iterator<Item = &Vec<u8>> {
    [&member.key]
        .into_iter()
        .filter(|key| !key.is_empty())
        .chain(member.keys.iter().map(|one| &one.key))
}

/// Checks the key limit. Everyday keys do not count, so that nobody else can fill the list.
pub(crate) fn require_room(member: &Member) -> Result<(), Refusal> {
    let everyday = member.keys.iter().filter(|one| one.is_everyday()).count();
    ensure(all_keys(member).count() - everyday < KEYS_MAX, || {
        exhausted(reason!("key.count", max = KEYS_MAX))
    })
}

/// Checks that nobody owns this key yet.
pub(crate) fn require_unheld(state: &dyn StateRead, key: &[u8]) -> Result<(), Refusal> {
    ensure(Principal::find(state, key).is_none(), || {
        exists(reason!("key.held"))
    })
}

/// Saves and emits a member's record, and releases the keys that it no longer lists.
pub(crate) fn save(scope: &mut Scope<'_>, member: Member) {
    let before = find(scope, &member.id).unwrap_or_default();
    let who = Principal::Member(member.id.clone());
    for gone in before.keys.iter().map(|one| &one.key) {
        if !all_keys(&member).any(|key| key == gone) {
            drop_key(scope, gone);
            scope.delete(keys::spent(gone));
            credentials::forget(scope, EVERYDAY_KEY, &hex::encode(gone));
        }
    }
    for gone in all_keys(&before).filter(|gone| !all_keys(&member).any(|key| key == *gone)) {
        credentials::forget(scope, DEVICE, &hex::encode(gone));
    }
    note_main_key(scope, &before, &member.key);
    let stays = member.keys.iter().any(|one| one.key == before.key);
    let replaced: &[u8] = if stays { &[] } else { &before.key };
    if !member.key.is_empty() {
        hold_key(scope, &who, replaced, &member.key);
    } else if !replaced.is_empty() && scope.has(Change::Credentials) {
        drop_key(scope, replaced);
    }
    for further in &member.keys {
        hold_key(scope, &who, &[], &further.key);
    }
    scope.put(keys::member(&member.id), &member);
    let is_same = before.status == member.status;
    scope.emit_record(records::member(member));
    if !is_same {
        for feature in scope.features() {
            (feature.member_status_changed)(scope, &before.id);
        }
    }
}

/// The record has no date for the main key, but receipts from before that date must stay hidden.
fn note_main_key(scope: &mut Scope<'_>, before: &Member, key: &[u8]) {
    if before.key != key && former_keys::has_receipts(scope, key) {
        let further = before.keys.iter().find(|one| one.key == key);
        let since_ms = further.map_or(scope.time_ms(), |one| one.since_ms);
        scope.put(keys::main_key_since(key), &since_ms);
    }
}

/// Checks that each of a member's keys maps back to that member.
pub(super) fn audit(state: &dyn StateRead, found: &mut Findings) {
    let mut held = 0;
    for member in tables::rows::<Member>(state, keys::MEMBERS) {
        let own = Some(Principal::Member(member.id.clone()));
        for key in all_keys(&member) {
            held += 1;
            found.expect(Principal::find(state, key) == own, || {
                format!("Member {} does not hold a key of theirs.", member.id)
            });
        }
    }
    let holders = crate::core::caller::keys_of_members(state);
    found.expect(holders == held, || {
        format!("{holders} keys lead to members, who have {held}.")
    });
}
