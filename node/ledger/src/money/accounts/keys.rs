//! Keys of site accounts and of the sites' books.

use dctrl_proto::v1::{MemberId, SiteId};

use crate::core::keys::text;

pub(crate) const TERMS: &[u8] = b"account-terms/";
pub(crate) const ACCOUNTS: &[u8] = b"site-account/";
pub(crate) const ENTRIES: &[u8] = b"site-entry/";
pub(super) const BALANCES: &[u8] = b"site-balance/";
const OF_MEMBERS: &[u8] = b"site-account-of/";
const STATEMENTS: &[u8] = b"site-statement/";
pub(super) const LAST: &[u8] = b"site-entry-last/";

const CLOSED: &[u8] = b"site-closed-year/";
pub(super) const TABLES: &[&[u8]] = &[
    TERMS, ACCOUNTS, ENTRIES, BALANCES, OF_MEMBERS, STATEMENTS, LAST, CLOSED,
];

pub(super) fn terms(site_id: &SiteId) -> Vec<u8> {
    text(TERMS, site_id)
}

pub(crate) fn account(site_id: &SiteId, member_id: &MemberId) -> Vec<u8> {
    text(ACCOUNTS, &format!("{site_id}/{member_id}"))
}

/// The id of a site at which a member has an account.
pub(super) fn of_member(member_id: &MemberId, site_id: &SiteId) -> Vec<u8> {
    text(OF_MEMBERS, &format!("{member_id}/{site_id}"))
}

/// The balance of an account in a site's books. A club can have billed in another currency before.
pub(super) fn balance(site_id: &SiteId, currency: &str, name: &str) -> Vec<u8> {
    text(BALANCES, &format!("{site_id}/{currency}/{name}"))
}

pub(super) fn entries(site_id: &SiteId) -> Vec<u8> {
    text(ENTRIES, &format!("{site_id}/"))
}

pub(crate) fn entry(site_id: &SiteId, number: u64) -> Vec<u8> {
    [entries(site_id), number.to_be_bytes().into()].concat()
}

/// The last year of a site's books that is closed.
pub(crate) fn closed_year(site_id: &SiteId) -> Vec<u8> {
    text(CLOSED, site_id)
}

/// The number of a site's last entry.
pub(super) fn last(site_id: &SiteId) -> Vec<u8> {
    text(LAST, site_id)
}

pub(super) fn statement(site_id: &SiteId, member_id: &MemberId) -> Vec<u8> {
    text(STATEMENTS, &format!("{site_id}/{member_id}/"))
}

/// The number of an entry on a statement. The newest sorts first.
pub(super) fn statement_line(site_id: &SiteId, member_id: &MemberId, number: u64) -> Vec<u8> {
    [
        statement(site_id, member_id),
        (u64::MAX - number).to_be_bytes().into(),
    ]
    .concat()
}
