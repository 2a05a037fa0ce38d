//! What a data custodian asks about text keys, and about texts that are still in clear.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::text::is_clear;
use dctrl_proto::v1::{CallerReply, DataKeeper, MemberId, SiteId, TextKey, TextKeyKind, TextOwner};

use super::{CHANGED, KEYS};
use crate::StateRead;
use crate::core::personal::{self, TextUse};
use crate::core::tables;
use crate::identity::persons::custodians;
use crate::identity::{club_records, members, texts};

pub use super::{allowance::require_key_allowance, text_key};

/// The height of the last block in which a club named other custodians, or keys were destroyed.
#[must_use]
pub fn text_custody_changed(state: &dyn StateRead) -> u64 {
    tables::read(state, CHANGED).unwrap_or_default()
}

/// The keys and custodians available for encrypting a new text.
#[derive(Clone, Debug)]
pub struct KeyChoice {
    /// The owner of a new key.
    pub owner: TextOwner,
    /// The club's site, and the nodes that it has named. Without a club, every vault is a custodian.
    pub club: Option<(SiteId, Vec<String>)>,
    /// The custodians that have announced a key.
    pub custodians: Vec<DataKeeper>,
    /// The existing keys that no node outside the custodians has ever held.
    pub usable: Vec<TextKey>,
}

/// The keys for a new text of this owner. `None` for group names where there is no club.
#[must_use]
pub fn key_choice(state: &dyn StateRead, owner: &TextOwner) -> Option<KeyChoice> {
    let (club, mut owner) = (texts::club_of(state, owner), owner.clone());
    let named = custodians::trusted(state, club.as_ref());
    let usable = if owner.kind() == TextKeyKind::Groups {
        owner.site_id.clone_from(&club.as_ref()?.site_id);
        Vec::from_iter(texts::groups_key(state, &owner))
    } else {
        let site_id = texts::site_of(state, &owner);
        let is_usable = |key: &TextKey| {
            let mut had_it = key
                .wraps
                .iter()
                .map(|wrap| &wrap.node)
                .chain([&key.added_by]);
            key.owner().kind == owner.kind
                && (owner.kind() == TextKeyKind::Profile || key.owner().site_id == site_id)
                && texts::site_of_key(state, key) == site_id
                && !key.retired
                && had_it.all(|node| custodians::is_among(&named, node))
        };
        texts::of(state, &owner.name())
            .into_iter()
            .filter(is_usable)
            .collect()
    };
    Some(KeyChoice {
        owner,
        club: club.map(|club| (club.site_id, club.keepers)),
        custodians: named,
        usable,
    })
}

/// The data custodians of the club at or above a site; none if there is no club.
#[must_use]
pub fn club_custodians(state: &dyn StateRead, site_id: &SiteId) -> Vec<DataKeeper> {
    let club = club_records::nearest(state, site_id);
    club.map(|club| custodians::trusted(state, Some(&club)))
        .unwrap_or_default()
}

/// The site of a member's own club, or else the first club at which they have a role.
#[must_use]
pub fn own_club(state: &dyn StateRead, caller: &CallerReply) -> SiteId {
    let own = caller
        .member
        .iter()
        .map(|one| club_records::site_of(state, &one.id));
    let mut sites = own.chain(caller.sites.iter().map(|row| row.site_id.clone()));
    let club = sites.find_map(|site_id| club_records::nearest(state, &site_id));
    club.unwrap_or_default().site_id
}

/// A member's name as it is stored. Its ciphertext says who may read it.
#[must_use]
pub fn stored_name(state: &dyn StateRead, member_id: &MemberId) -> String {
    members::find(state, member_id).unwrap_or_default().name
}

/// The current nodes that can decrypt texts encrypted with this key.
#[must_use]
pub fn text_key_holders(state: &dyn StateRead, key: &TextKey) -> Vec<String> {
    let present = custodians::of_club(state, None).into_iter();
    present
        .filter(|one| custodians::holds(one, &key.wraps))
        .map(|one| one.node)
        .collect()
}

/// A key with the work that is left for its holders.
#[derive(Clone, Debug)]
pub struct KeyCustody {
    /// The key.
    pub key: TextKey,
    /// The custodians that still need the key.
    pub lacking: Vec<DataKeeper>,
    /// The custodians that can complete a handover while a former custodian still has the key.
    pub can_take_over: Vec<String>,
}

/// By [`TextOwner::name`]: all keys of these owners, or of everybody.
pub(crate) fn custody(
    state: &dyn StateRead,
    owners: Option<&BTreeSet<String>>,
) -> BTreeMap<String, Vec<KeyCustody>> {
    let mut by_owner: BTreeMap<String, Vec<KeyCustody>> = owners
        .into_iter()
        .flatten()
        .map(|name| (name.clone(), Vec::new()))
        .collect();
    let keys: Vec<TextKey> = match owners {
        Some(names) => names
            .iter()
            .flat_map(|name| texts::of(state, name))
            .collect(),
        None => tables::rows(state, KEYS).collect(),
    };
    let mut by_site = BTreeMap::new();
    for key in keys {
        let owner = key.owner();
        let (named, trusted) = by_site
            .entry(texts::site_of_key(state, &key))
            .or_insert_with_key(|site_id| {
                let club = club_records::nearest(state, site_id);
                (
                    custodians::of_club(state, club.as_ref()),
                    custodians::trusted(state, club.as_ref()),
                )
            });
        let is_handed_over = key
            .wraps
            .iter()
            .any(|wrap| !custodians::is_among(named, &wrap.node));
        by_owner.entry(owner.name()).or_default().push(KeyCustody {
            lacking: custodians::lacking(trusted, &key.wraps),
            can_take_over: named
                .iter()
                .filter(|_| is_handed_over)
                .map(|one| one.node.clone())
                .collect(),
            key,
        });
    }
    by_owner
}

/// A personal text that is stored unencrypted.
#[derive(Clone, Debug)]
pub struct ClearText {
    /// The key of its row.
    pub row: Vec<u8>,
    /// Its index among the personal texts of that row.
    pub position: u32,
    /// How it is to be encrypted.
    pub usage: TextUse,
    /// The text.
    pub text: String,
}

/// Scans a batch of rows after `after` for texts that this node should encrypt. Also returns the
/// cursor for the next batch, or `None` at the end.
#[must_use]
pub fn clear_texts(
    state: &dyn StateRead,
    node: &str,
    after: &[u8],
) -> (Vec<ClearText>, Option<Vec<u8>>) {
    const ROWS: usize = 1_000;
    let mut tables: Vec<_> = personal::tables().collect();
    tables.sort_by_key(|one| one.table);
    let mut pages = tables
        .into_iter()
        .map(|one| (one, state.scan(one.table, Some(after), ROWS)));
    let Some((table, rows)) = pages.find(|(_, rows)| !rows.is_empty()) else {
        return (Vec::new(), None);
    };
    let is_ours = |owner| {
        texts::club_of(state, &owner).is_some_and(|club| club.keepers.iter().any(|one| one == node))
    };
    let mut found = Vec::new();
    for (key, value) in &rows {
        let mut position = 0;
        (table.texts)(state, key, value, &mut |usage, text| {
            if is_clear(text) && is_ours(usage.owner.clone()) {
                found.push(ClearText {
                    row: key.clone(),
                    position,
                    usage: usage.clone(),
                    text: text.clone(),
                });
            }
            position += 1;
        });
    }
    (found, rows.into_iter().next_back().map(|(key, _)| key))
}
