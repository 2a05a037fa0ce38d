//! Clubs and their memberships: who belongs to which, and on which terms.

mod actions {
    pub(super) mod apply;
    pub(super) mod end;
    pub(super) mod enrol;
    pub(super) mod set;
}
pub(crate) mod contracted;
mod facts;
pub(crate) mod query;
mod terms;

use dctrl_proto::calendar::Zone;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{
    Club, ClubSet, Membership, MembershipApply, MembershipEnd, MembershipSet, Refusal, Standing,
};

use crate::core::caller::Caller;
use crate::core::feature::Feature;
use crate::core::keys::text;
use crate::core::refuse::{denied, ensure, exhausted, not_found, precond};
use crate::core::registry::action;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::sites::{people, rights};
use crate::{StateRead, persons, reports, sites};

const CLUBS: &[u8] = b"club/";
pub(crate) const MEMBERSHIPS: &[u8] = b"membership/";
/// By club and member: the member's id.
const LISTS: &[u8] = b"club-member/";
/// By club and member: the membership of who has gone on to another club.
const FORMER: &[u8] = b"club-former/";
/// By club: how long its list is.
const COUNTS: &[u8] = b"club-count/";
/// The last number that a membership got.
const NUMBER: &[u8] = b"membership-number";

pub(crate) static FEATURE: Feature = Feature {
    name: "clubs",
    tables: &[&[CLUBS, MEMBERSHIPS, LISTS, FORMER, COUNTS, NUMBER]],
    actions: &[
        action::<ClubSet>(),
        action::<MembershipApply>(),
        action::<MembershipEnd>(),
        action::<MembershipSet>(),
    ],
    facts: &[facts::CLUBS, facts::MEMBERSHIPS],
    ..Feature::NONE
};

/// The club at a site.
pub(crate) fn find(state: &dyn StateRead, site_id: &str) -> Option<Club> {
    tables::read(state, &text(CLUBS, site_id))
}

fn unknown(site_id: &str) -> Refusal {
    not_found("club", format!("There is no club at {site_id}."))
}

/// The same, or NOTFOUND.
pub(crate) fn require(state: &dyn StateRead, site_id: &str) -> Result<Club, Refusal> {
    find(state, site_id).ok_or_else(|| unknown(site_id))
}

/// Whether the federation has any.
pub(crate) fn exist(state: &dyn StateRead) -> bool {
    !state.scan(CLUBS, None, 1).is_empty()
}

pub(crate) fn save(scope: &mut Scope<'_>, club: Club) {
    scope.put(text(CLUBS, &club.site_id), &club);
    scope.tell(facts::club(club));
}

/// A member's, present or past.
pub(crate) fn membership(state: &dyn StateRead, member_id: &str) -> Result<Membership, Refusal> {
    tables::read(state, &text(MEMBERSHIPS, member_id))
        .ok_or_else(|| not_found("membership", format!("{member_id} is in no club.")))
}

fn listed(site_id: &str, member_id: &str) -> Vec<u8> {
    text(LISTS, &format!("{site_id}/{member_id}"))
}

fn former(site_id: &str, member_id: &str) -> Vec<u8> {
    text(FORMER, &format!("{site_id}/{member_id}"))
}

/// All of a club, by member.
pub(crate) fn memberships(state: &dyn StateRead, site_id: &str) -> Vec<Membership> {
    tables::rows(state, &listed(site_id, ""))
        .map(|id: String| tables::must(membership(state, &id)))
        .collect()
}

fn count(state: &dyn StateRead, site_id: &str) -> u32 {
    tables::read(state, &text(COUNTS, site_id)).unwrap_or_default()
}

/// The site that looks after a member's personal data: their club, or else their home.
pub(crate) fn site_of(state: &dyn StateRead, member_id: &str) -> String {
    membership(state, member_id).map_or_else(|_| people::home(state, member_id), |one| one.site_id)
}

/// For what members do for themselves, and the people's staff for others.
pub(crate) fn require_staff(
    state: &dyn StateRead,
    caller: &Caller,
    member_id: &str,
) -> Result<(), Refusal> {
    rights::require_at_desk(
        state,
        caller,
        &site_of(state, member_id),
        Permission::People,
    )
}

/// The clocks of the nearest club at or above a site, or UTC.
pub(crate) fn zone(state: &dyn StateRead, site_id: &str) -> Zone {
    let club = sites::lineage(state, site_id).find_map(|site| find(state, &site.id));
    club.map(|club| club.clocks()).unwrap_or_default()
}

/// A member's record as it is at this club, or as it would begin there.
fn at(state: &dyn StateRead, member_id: &str, site_id: &str) -> Result<Membership, Refusal> {
    let before = membership(state, member_id).ok();
    if let Some(before) = &before {
        if before.site_id == site_id {
            return Ok(before.clone());
        }
        ensure(
            before.standing().has_ended() && before.open.is_empty(),
            || {
                precond(
                    "membership.site",
                    "The membership of another club has to end first, with all settled.",
                )
            },
        )?;
    }
    ensure(count(state, site_id) < Club::LISTED_MAX, || {
        exhausted(
            "club.size",
            format!("A club lists {} people at most.", Club::LISTED_MAX),
        )
    })?;
    let number = before.as_ref().map_or_else(
        || tables::read(state, NUMBER).unwrap_or(0) + 1,
        |one| one.number,
    );
    let Membership {
        invoices,
        coming_sats,
        ..
    } = before.unwrap_or_default();
    Ok(Membership {
        member_id: member_id.to_owned(),
        site_id: site_id.to_owned(),
        number,
        invoices,
        coming_sats,
        ..tables::read(state, &former(site_id, member_id)).unwrap_or_default()
    })
}

/// Keeps a membership, and tells if it has changed.
pub(crate) fn keep(scope: &mut Scope<'_>, now: &Membership) {
    let id = &now.member_id;
    let before = membership(scope, id).unwrap_or_default();
    if before == *now {
        return;
    }
    scope.put(text(MEMBERSHIPS, id), now);
    if before.site_id != now.site_id {
        if before.number == 0 {
            scope.put(NUMBER.to_vec(), &now.number);
        } else {
            scope.delete(listed(&before.site_id, id));
            scope.put(former(&before.site_id, id), &before);
            scope.delete(former(&now.site_id, id));
            scope.put(
                text(COUNTS, &before.site_id),
                &(count(scope, &before.site_id) - 1),
            );
        }
        scope.put(listed(&now.site_id, id), id);
        scope.put(
            text(COUNTS, &now.site_id),
            &(count(scope, &now.site_id) + 1),
        );
        persons::keepers::settle(scope, persons::person(scope, id));
    }
    scope.tell(facts::membership(now.clone()));
    reports::log::membership(scope, &before, now);
    terms::follow_family(scope, &before, now);
}

/// Refuses who is locked for their dues.
pub(crate) fn require_unlocked(state: &dyn StateRead, member_id: &str) -> Result<(), Refusal> {
    let is_locked =
        membership(state, member_id).is_ok_and(|one| one.standing() == Standing::Locked);
    ensure(!is_locked, || {
        denied(
            "member.locked",
            "Your tab is locked for unpaid dues. Pay them, and it is open at once.",
        )
    })
}

/// Refuses money for who is not billed themselves: it would not reach their family's invoice.
pub(crate) fn require_billed(state: &dyn StateRead, member_id: &str) -> Result<(), Refusal> {
    let one = membership(state, member_id)?;
    ensure(one.payer_id().is_empty() || !one.open.is_empty(), || {
        precond(
            "membership.payer",
            format!("The family's dues are paid as those of {}.", one.payer_id()),
        )
    })
}
