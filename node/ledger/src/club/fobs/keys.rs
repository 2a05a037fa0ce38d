//! Keys of fobs.

use dctrl_proto::v1::{MemberId, SiteId};

pub(crate) const FOBS: &[u8] = b"fob/";
pub(crate) const OF_MEMBERS: &[u8] = b"fob-member/";
const OF_SITES: &[u8] = b"fob-site/";
const PINS: &[u8] = b"fob-pin/";
const SPENT: &[u8] = b"fob-spent/";
/// By site: it has changed to a fob key of its own.
const REKEYED: &[u8] = b"fob-rekeyed/";
/// How many there are.
pub(super) const COUNT: &[u8] = b"fob-count";

pub(super) const TABLES: &[&[u8]] = &[FOBS, OF_MEMBERS, OF_SITES, PINS, SPENT, REKEYED, COUNT];

pub(super) fn fob(id: &[u8]) -> Vec<u8> {
    [FOBS, id].concat()
}

/// The fob's id.
pub(super) fn of_member(member_id: &MemberId, id: &[u8]) -> Vec<u8> {
    [OF_MEMBERS, member_id.as_bytes(), b"/", id].concat()
}

/// The fob's id.
pub(super) fn of_site(site_id: &SiteId, id: &[u8]) -> Vec<u8> {
    [OF_SITES, site_id.as_bytes(), b"/", id].concat()
}

pub(super) fn rekeyed(site_id: &SiteId) -> Vec<u8> {
    [REKEYED, site_id.as_bytes()].concat()
}

/// The public key of its PIN and the id of the secret that went into it, which no query shows.
pub(super) fn pin(id: &[u8]) -> Vec<u8> {
    [PINS, id].concat()
}

pub(super) fn spent(id: &[u8]) -> Vec<u8> {
    [SPENT, id].concat()
}
