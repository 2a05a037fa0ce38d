//! What the admin pages list about each person at a site, and whose entries have changed.
//!
//! A node keeps such a list in memory and reads only the changed entries again, so that a page takes
//! no longer in a large club than in a small one.

use std::collections::BTreeSet;

use dctrl_proto::v1::{Fob, MemberId, MembershipView, SignedSats, SiteAccount, SiteId, SiteMember};

use crate::StateRead;
use crate::club::clubs::query::{require_site_reader, view};
use crate::club::{dues, fobs};
use crate::core::audience::Reader;
use crate::core::tables;
use crate::identity::{club_records, members, persons, sites, texts, visibility};
use crate::money::{accounts, tabs};

/// The rows of these two kinds of accounts in the books.
const TAB_BALANCES: &[u8] = b"account/liability:tab:";
const DUES_CREDITS: &[u8] = b"account/liability:dues:";

/// The tables that [`members_changed`] follows, except those that other features watch.
pub(crate) const WATCHED: &[&[u8]] = &[
    club_records::MEMBERSHIPS,
    members::keys::MEMBERS,
    members::keys::SIGN_INS,
    sites::keys::ROLES,
    club_records::CLUBS,
    texts::CHANGED,
    dues::keys::INVOICES,
    fobs::keys::FOBS,
    fobs::keys::OF_MEMBERS,
    accounts::keys::TERMS,
    accounts::keys::ACCOUNTS,
    TAB_BALANCES,
    DUES_CREDITS,
];

/// One person, as far as the reader may see them. Personal texts are still encrypted.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct DirectoryEntry {
    /// Their member id.
    pub id: MemberId,
    /// Their membership, if they are on the club's list.
    pub view: Option<Box<MembershipView>>,
    /// Their roles at the site, or in the federation if no site was named. `None` if they have none
    /// at the site, or no key in the federation.
    pub roles: Option<Vec<String>>,
    /// The fobs that the site has given them.
    pub fobs: Vec<Fob>,
    /// Their account that pays at the site, if they have used it.
    pub account: Option<SiteAccount>,
    /// The balance of their tab, if the site keeps no accounts.
    pub tab_sats: SignedSats,
}

/// The directory of a site, or of the federation if `site_id` is empty. `only` restricts it to the
/// given members. People with no data visible to the reader are left out.
#[must_use]
pub fn directory(
    state: &dyn StateRead,
    reader: &Reader,
    site_id: &SiteId,
    only: Option<&BTreeSet<MemberId>>,
) -> Vec<DirectoryEntry> {
    let member = |id: &MemberId| {
        members::find(state, id)
            .filter(|it| visibility::shows(state, reader, || members::records::member(it.clone())))
    };
    let reads = |site_id: &SiteId| require_site_reader(state, reader, site_id).is_ok();
    let (reads_here, terms) = (reads(site_id), accounts::terms_at(state, site_id));
    let accounts_id = terms.as_ref().map(|it| &it.site_id).filter(|id| reads(id));
    let entry = |id: MemberId| {
        let mut entry = DirectoryEntry::default();
        if site_id.is_empty() {
            entry.roles = Some(member(&id).filter(|it| !it.key.is_empty())?.roles);
        } else {
            let row: Option<SiteMember> = tables::read(state, &sites::keys::roles(site_id, &id));
            let row = row.filter(|it| {
                visibility::shows(state, reader, || sites::records::roles(it.clone()))
            });
            entry.roles = row.map(|row| row.roles);
        }
        if reads_here {
            let is_listed = state.get(&club_records::listed(site_id, &id)).is_some();
            entry.view = is_listed.then(|| Box::new(view(state, &id)));
            entry.fobs = fobs::query::given_to(state, reader, site_id, &id);
        }
        entry.account = accounts_id
            .and_then(|site_id| tables::read(state, &accounts::keys::account(site_id, &id)));
        if entry == DirectoryEntry::default() {
            return None;
        }
        if terms.is_none() && member(&id).is_some() {
            entry.tab_sats = tabs::view(state, &id).balance_sats;
        }
        Some(DirectoryEntry { id, ..entry })
    };
    let ids = only.cloned();
    let ids = ids.unwrap_or_else(|| everybody(state, site_id, accounts_id));
    ids.into_iter().filter_map(entry).collect()
}

/// Everybody who may have an entry.
fn everybody(
    state: &dyn StateRead,
    site_id: &SiteId,
    accounts_id: Option<&SiteId>,
) -> BTreeSet<MemberId> {
    let ids = |table: &[u8]| {
        Vec::from_iter(tables::walk(state, table).map(|(key, _)| id(&key[table.len()..])))
    };
    if site_id.is_empty() {
        return BTreeSet::from_iter(ids(members::keys::MEMBERS));
    }
    let nobody = &MemberId::NONE;
    let lists = [
        club_records::listed(site_id, nobody),
        sites::keys::roles(site_id, nobody),
    ];
    let accounts = accounts_id.map(|site_id| accounts::keys::account(site_id, nobody));
    let holders = fobs::given_by(state, site_id)
        .into_iter()
        .map(|fob| fob.member_id);
    (lists.into_iter().chain(accounts))
        .flat_map(|table| ids(&table))
        .chain(holders)
        .collect()
}

fn id(bytes: &[u8]) -> MemberId {
    String::from_utf8_lossy(bytes).as_ref().into()
}

/// The members whose entries may have changed since height `since`. `None` means any of them.
#[must_use]
pub fn members_changed(state: &dyn StateRead, since: u64) -> Option<BTreeSet<MemberId>> {
    let (cache, height) = state.cache()?;
    let changed = |table| cache.changed(table, since, height);
    for table in [
        sites::keys::SITES,
        club_records::CLUBS,
        accounts::keys::TERMS,
        texts::CHANGED,
    ] {
        changed(table)?.is_empty().then_some(())?;
    }
    let mut ids = BTreeSet::new();
    // Each table with the place of the member's id among the parts of its keys.
    for (table, place) in [
        (members::keys::MEMBERS, 0),
        (members::keys::SIGN_INS, 0),
        (persons::PERSONS, 0),
        (persons::addresses::CLUBS, 0),
        (texts::KEYS, 0),
        (sites::keys::MEMBERSHIPS, 0),
        (sites::keys::ROLES, 1),
        (club_records::MEMBERSHIPS, 0),
        (dues::keys::INVOICES, 0),
        (fobs::keys::OF_MEMBERS, 0),
        (accounts::keys::ACCOUNTS, 1),
        (TAB_BALANCES, 0),
        (DUES_CREDITS, 0),
    ] {
        for key in changed(table)? {
            let mut parts = key[table.len()..].split(|byte| b"/.".contains(byte));
            // A site's own keys encrypt the names of groups.
            ids.insert(id(parts
                .nth(place)
                .filter(|part| !part.starts_with(b"@"))?));
        }
    }
    let fobs = changed(fobs::keys::FOBS)?.into_iter();
    ids.extend(fobs.filter_map(|key| tables::read(state, &key).map(|fob: Fob| fob.member_id)));
    Some(ids)
}
