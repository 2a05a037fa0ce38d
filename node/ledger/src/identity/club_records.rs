//! Reads which club is at a site, and who belongs to it.
//!
//! Groups, personal data, email and prices depend on these records. The actions that write them
//! are in `club::clubs`, which also lists the tables.

use dctrl_proto::calendar::Zone;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{Club, MemberId, Membership, Refusal, SiteId, Standing};

use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::keys::text;
use crate::core::money::DAY_MS;
use crate::core::refuse::{denied, ensure, not_found, precond};
use crate::core::tables;
use crate::identity::responsibility;
use crate::identity::sites::{self, people, rights};

pub(crate) const CLUBS: &[u8] = b"club/";

pub(crate) const MEMBERSHIPS: &[u8] = b"membership/";

/// By club and member: the member's id.
pub(crate) const LISTS: &[u8] = b"club-member/";
/// By club and member: the membership of who has gone on to another club.
pub(crate) const FORMER: &[u8] = b"club-former/";

/// The club at a site.
pub(crate) fn find(state: &dyn StateRead, site_id: &SiteId) -> Option<Club> {
    tables::read(state, &text(CLUBS, site_id))
}

pub(crate) fn unknown(site_id: &SiteId) -> Refusal {
    not_found(reason!("club", site_id))
}

/// The same, or NOTFOUND.
pub(crate) fn require(state: &dyn StateRead, site_id: &SiteId) -> Result<Club, Refusal> {
    find(state, site_id).ok_or_else(|| unknown(site_id))
}

/// A member's, present or past.
pub(crate) fn membership(
    state: &dyn StateRead,
    member_id: &MemberId,
) -> Result<Membership, Refusal> {
    tables::read(state, &text(MEMBERSHIPS, member_id))
        .ok_or_else(|| not_found(reason!("membership/none", member_id)))
}

pub(crate) fn listed(site_id: &SiteId, member_id: &MemberId) -> Vec<u8> {
    text(LISTS, &format!("{site_id}/{member_id}"))
}

pub(crate) fn former(site_id: &SiteId, member_id: &MemberId) -> Vec<u8> {
    text(FORMER, &format!("{site_id}/{member_id}"))
}

/// A member's record at a club, also after they have gone on to another.
pub(crate) fn present_or_former(
    state: &dyn StateRead,
    member_id: &MemberId,
    site_id: &SiteId,
) -> Option<Membership> {
    let present = membership(state, member_id)
        .ok()
        .filter(|one| one.site_id == site_id);
    present.or_else(|| tables::read(state, &former(site_id, member_id)))
}

/// All of a club, by member.
pub(crate) fn memberships(state: &dyn StateRead, site_id: &SiteId) -> Vec<Membership> {
    tables::rows(state, &listed(site_id, &MemberId::NONE))
        .map(|id: String| tables::must(membership(state, &id.into())))
        .collect()
}

/// The site that manages a member's personal data: their club, or else their home.
pub(crate) fn site_of(state: &dyn StateRead, member_id: &MemberId) -> SiteId {
    let membership = membership(state, member_id)
        .ok()
        .filter(|one| !one.released);
    membership.map_or_else(|| people::home(state, member_id), |one| one.site_id)
}

/// The same, or else the first club at which a member has a role. A club's founder has no home.
#[must_use]
pub fn member_club(state: &dyn StateRead, member_id: &MemberId) -> SiteId {
    let keeping = site_of(state, member_id);
    if !keeping.is_empty() {
        return keeping;
    }
    let mut sites = people::of(state, member_id)
        .into_iter()
        .map(|it| it.site_id);
    sites
        .find(|it| find(state, it).is_some())
        .unwrap_or_default()
}

/// Refuses to change a membership that a decision has ended.
pub(crate) fn require_unreleased(membership: &Membership) -> Result<(), Refusal> {
    ensure(!membership.released, || {
        precond(reason!("membership.released"))
    })
}

/// For what members do for themselves, and the people's staff for others.
pub(crate) fn require_staff(
    state: &dyn StateRead,
    caller: &Caller,
    member_id: &MemberId,
) -> Result<(), Refusal> {
    rights::require_admin_key(
        state,
        caller,
        &site_of(state, member_id),
        Permission::People,
    )
}

/// The nearest club at or above a site.
pub(crate) fn nearest(state: &dyn StateRead, site_id: &SiteId) -> Option<Club> {
    sites::lineage(state, site_id).find_map(|site| find(state, &site.id))
}

/// The clocks of that club, or UTC.
pub(crate) fn zone(state: &dyn StateRead, site_id: &SiteId) -> Zone {
    nearest(state, site_id)
        .map(|club| club.clocks())
        .unwrap_or_default()
}

/// For how long access logs and other traces are kept at a site.
pub(crate) fn retention_ms(state: &dyn StateRead, site_id: &SiteId) -> u64 {
    u64::from(nearest(state, site_id).unwrap_or_default().retention()) * DAY_MS
}

/// Refuses a member whose lock for unpaid dues holds at a location. It holds at the sites of the
/// club's operator, and wherever there is no site, as at a partner federation.
pub(crate) fn require_unlocked(
    state: &dyn StateRead,
    member_id: &MemberId,
    site_id: &SiteId,
) -> Result<(), Refusal> {
    let is_locked =
        membership(state, member_id).is_ok_and(|one| is_locked_at(state, &one, site_id));
    ensure(!is_locked, || denied(reason!("member.locked/tab")))
}

/// The same test for a membership that has been read.
pub(crate) fn is_locked_at(state: &dyn StateRead, one: &Membership, site_id: &SiteId) -> bool {
    one.standing() == Standing::Locked
        && responsibility::reaches(
            state,
            &responsibility::for_site(state, &one.site_id),
            site_id,
        )
}

/// Refuses money for who is not billed themselves: it would not reach their family's invoice.
pub(crate) fn require_billed(state: &dyn StateRead, member_id: &MemberId) -> Result<(), Refusal> {
    let one = membership(state, member_id)?;
    ensure(one.payer_id().is_empty() || !one.open.is_empty(), || {
        precond(reason!(
            "membership.payer/family",
            payer_id = one.payer_id()
        ))
    })
}
