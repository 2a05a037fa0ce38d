//! Clubs and their memberships: who belongs to which, and on which terms.

mod actions {
    pub(super) mod accept;
    pub(super) mod apply;
    pub(super) mod end;
    pub(super) mod enrol;
    pub(super) mod enrol_many;
    pub(super) mod import;
    pub(super) mod page;
    pub(super) mod request;
    pub(super) mod set;
}
pub(crate) mod contracted;
pub(crate) mod email;
pub(crate) mod invoicing;
mod needs;
pub(crate) mod personal;
pub(crate) mod query;
mod records;
pub(crate) mod release;
pub(crate) mod terms;

use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{Club, ClubPage, DuesPlan, MemberId, Membership, Offer, Refusal, SiteId};

use crate::StateRead;
use crate::club::reports;
use crate::core::feature::{Feature, SiteBlocker};
use crate::core::keys::text;
use crate::core::refuse::{ensure, exhausted, precond};
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::{club_records, persons};

use crate::money::accounts;
pub(crate) use club_records::present_or_former;
use club_records::{FORMER, former};

/// By club: how long its list is.
const COUNTS: &[u8] = b"club-count/";
/// By applicant, among several operators: the price for which they have applied.
const APPLIED_FOR: &[u8] = b"club-applied-for/";
/// By club: its public page.
const PAGES: &[u8] = b"club-page/";
/// By club: how many strangers have applied lately.
const REQUESTS: &[u8] = b"club-requests/";
/// The last number that a membership got.
const NUMBER: &[u8] = b"membership-number";

/// By club that has imported members: the highest number in a reference there.
const REFERENCES: &[u8] = b"club-reference/";

/// How many numbers a recovery skips: more than a club can list.
const NUMBERS_SKIPPED: u32 = Club::LISTED_MAX;

pub(crate) static FEATURE: Feature = Feature {
    name: "clubs",
    tables: &[&[
        club_records::CLUBS,
        club_records::MEMBERSHIPS,
        club_records::LISTS,
        FORMER,
        COUNTS,
        NUMBER,
        APPLIED_FOR,
        PAGES,
        REQUESTS,
        REFERENCES,
        invoicing::VERSIONS,
        invoicing::LOGOS,
        invoicing::NUMBERS,
    ]],
    actions: actions![
        ClubPageSet,
        ClubSet,
        InvoicingSet,
        MembershipApply,
        MembershipEnd,
        MembershipImport,
        MembershipRequest,
        MembershipSet,
        MembershipSetMany,
        OfferAccept
    ],
    records: &[records::CLUBS, records::MEMBERSHIPS],
    migrations: &[&release::BANNED_OFFICERS],
    personal: personal::TABLES,
    member_erased: personal::member_erased,
    blocks_site_removal: &[SiteBlocker::any(
        0,
        || reason!("part/site_club_records"),
        |state, id| club_records::find(state, id).is_some(),
    )],
    watched: super::directory::WATCHED,
    // Members of lost blocks still have their references for bank transfers.
    recovered: |scope, _| {
        let last: u32 = tables::read(scope, NUMBER).unwrap_or(0);
        scope.put(NUMBER.to_vec(), &(last + NUMBERS_SKIPPED));
        for (key, value) in Vec::from_iter(tables::walk(scope, REFERENCES)) {
            let last: u32 = tables::decode(&key, &value);
            scope.put(key, &(last + NUMBERS_SKIPPED));
        }
    },
    ..Feature::NONE
};

/// Whether the federation has any.
pub(crate) fn exist(state: &dyn StateRead) -> bool {
    !state.scan(club_records::CLUBS, None, 1).is_empty()
}

pub(crate) fn save(scope: &mut Scope<'_>, club: Club) {
    scope.put(text(club_records::CLUBS, &club.site_id), &club);
    scope.emit_record(records::club(club));
}

/// What a club says about itself.
pub(crate) fn page(state: &dyn StateRead, site_id: &SiteId) -> ClubPage {
    tables::read(state, &text(PAGES, site_id)).unwrap_or_default()
}

/// An offer that has nothing but the price of a plan.
fn price(club: &Club, plan_id: &str) -> Offer {
    Offer {
        // A price that was changed and changed back is the same price.
        plan: club.plan(plan_id).map(|plan| DuesPlan {
            price_height: 0,
            ..plan.clone()
        }),
        currency: club.currency.clone(),
        decimals: club.decimals,
        ..Offer::default()
    }
}

fn applied_for(member_id: &MemberId) -> Vec<u8> {
    text(APPLIED_FOR, member_id)
}

fn count(state: &dyn StateRead, site_id: &SiteId) -> u32 {
    tables::read(state, &text(COUNTS, site_id)).unwrap_or_default()
}

fn require_unmerged(membership: &Membership) -> Result<(), Refusal> {
    ensure(!membership.is_merged(), || {
        precond(reason!("membership.merged"))
    })
}

/// A member's record as it is at this club, or as it would begin there.
fn at(view: &View<'_>, member_id: &MemberId, site_id: &SiteId) -> Result<Membership, Refusal> {
    let state = view.state;
    let before = club_records::membership(state, member_id).ok();
    if let Some(before) = &before {
        if before.site_id == site_id {
            require_unmerged(before)?;
            return Ok(before.clone());
        }
        // Their details go with them, so a club that is owed money would no longer know by whom.
        let owes = || {
            let terms = accounts::terms_at(state, &before.site_id);
            terms.is_some_and(|it| accounts::account(state, &it, member_id).balance < 0)
        };
        ensure(
            before.standing().has_ended()
                && before.open.is_empty()
                && !(view.has(Change::DataStaysWithClub) && !before.released && owes()),
            || precond(reason!("membership.site/other_club")),
        )?;
    }
    ensure(count(state, site_id) < Club::LISTED_MAX, || {
        exhausted(reason!("club.size", max = Club::LISTED_MAX))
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
    let former: Membership = tables::read(state, &former(site_id, member_id)).unwrap_or_default();
    require_unmerged(&former)?;
    // The federation's next number may be that of a member whom this club has imported.
    let reference_number = match former.reference_number {
        0 => last_reference(state, site_id).map_or(0, |last| last + 1),
        kept => kept,
    };
    Ok(Membership {
        member_id: member_id.to_owned(),
        site_id: site_id.to_owned(),
        number,
        reference_number,
        invoices,
        coming_sats,
        ..former
    })
}

fn last_reference(state: &dyn StateRead, site_id: &SiteId) -> Option<u32> {
    tables::read(state, &text(REFERENCES, site_id))
}

/// Who on the club's list has this number in their references.
fn with_reference(state: &dyn StateRead, site_id: &SiteId, number: u32) -> Option<Membership> {
    let highest = last_reference(state, site_id).or_else(|| tables::read(state, NUMBER));
    if !(1..=highest.unwrap_or(0)).contains(&number) {
        return None;
    }
    let mut all = club_records::memberships(state, site_id).into_iter();
    all.find(|one| one.number_in_references() == number)
}

/// Gives somebody the next number for references, at a club that has imported members.
fn renumber(scope: &mut Scope<'_>, mut membership: Membership) {
    let site_id = &membership.site_id;
    membership.reference_number = last_reference(scope, site_id).unwrap_or(0) + 1;
    scope.put(text(REFERENCES, site_id), &membership.reference_number);
    keep(scope, &membership);
}

/// Saves a membership, and emits it if it has changed.
pub(crate) fn keep(scope: &mut Scope<'_>, now: &Membership) {
    let id = &now.member_id;
    let before = club_records::membership(scope, id).unwrap_or_default();
    if before == *now {
        return;
    }
    scope.put(text(club_records::MEMBERSHIPS, id), now);
    if before.site_id != now.site_id {
        if before.number == 0 {
            scope.put(NUMBER.to_vec(), &now.number);
        } else {
            scope.delete(club_records::listed(&before.site_id, id));
            scope.put(former(&before.site_id, id), &before);
            scope.delete(former(&now.site_id, id));
            scope.put(
                text(COUNTS, &before.site_id),
                &(count(scope, &before.site_id) - 1),
            );
        }
        if now.reference_number != 0 {
            let last = last_reference(scope, &now.site_id)
                .or(tables::read(scope, NUMBER))
                .unwrap_or(0);
            scope.put(
                text(REFERENCES, &now.site_id),
                &last.max(now.reference_number),
            );
        }
        scope.put(club_records::listed(&now.site_id, id), &id.to_string());
        scope.put(
            text(COUNTS, &now.site_id),
            &(count(scope, &now.site_id) + 1),
        );
    }
    if (&before.site_id, before.released) != (&now.site_id, now.released) {
        persons::change_club(scope, &before, now);
        persons::custodians::settle(scope, persons::person(scope, id));
    }
    scope.emit_record(records::membership(now.clone()));
    reports::log::membership(scope, &before, now);
    terms::follow_family(scope, &before, now);
}
