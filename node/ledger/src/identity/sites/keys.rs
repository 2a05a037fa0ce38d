//! Keys of sites and roles.

use dctrl_proto::v1::{MemberId, SiteId};

use crate::core::keys::text;

pub(crate) const SITES: &[u8] = b"site/";
pub(crate) const ROLES: &[u8] = b"site-role/";
pub(crate) const MEMBERSHIPS: &[u8] = b"site-of/";

/// Where all of its rows are.
pub(super) const TABLES: &[&[u8]] = &[SITES, ROLES, MEMBERSHIPS];

pub(super) fn site(id: &SiteId) -> Vec<u8> {
    text(SITES, id)
}

/// A `SiteMember`; without a member, what those of a site begin with.
pub(crate) fn roles(site_id: &SiteId, member_id: &MemberId) -> Vec<u8> {
    text(ROLES, &format!("{site_id}/{member_id}"))
}

/// The same row, to be found by its member.
pub(super) fn membership(member_id: &MemberId, site_id: &SiteId) -> Vec<u8> {
    text(MEMBERSHIPS, &format!("{member_id}/{site_id}"))
}
