//! Which terms a membership can have, and the families that they make.

use std::collections::BTreeSet;

use dctrl_proto::refusal::Reason;
use dctrl_proto::v1::{Club, DuesPlan, MemberId, Membership, MembershipTerms, Refusal};

use crate::StateRead;
use crate::club::{clubs, dues};
use crate::core::ids;
use crate::core::refuse::{ensure, exhausted, invalid, not_found, precond};
use crate::core::scope::Scope;
use crate::identity::club_records;

pub(crate) const GROUPS_MAX: usize = 8;
/// Those for whom one member pays.
const FAMILY_MAX: usize = 20;

pub(crate) fn check(terms: &MembershipTerms) -> Result<(), Refusal> {
    ids::id_or_none("terms.plan_id", &terms.plan_id)?;
    ids::id_or_none("terms.payer_id", &terms.payer_id)?;
    terms
        .groups
        .iter()
        .try_for_each(|id| ids::id("terms.groups", id))?;
    let rule = |holds, field: &str, reason: Reason| ensure(holds, || invalid(field, reason));
    ids::day_or_none("terms.renews_on", &terms.renews_on)?;
    check_amount(terms.chosen_amount)?;
    let groups = BTreeSet::from_iter(&terms.groups).len();
    rule(
        groups == terms.groups.len() && groups <= GROUPS_MAX,
        "terms.groups",
        reason!("membership.terms/groups"),
    )?;
    rule(
        terms.reduction_percent <= 100,
        "terms.reduction_percent",
        reason!("membership.terms/reduction"),
    )?;
    rule(
        terms.plan_id.is_empty() != terms.payer_id.is_empty(),
        "terms.plan_id",
        reason!("membership.terms/plan"),
    )
}

pub(super) fn check_amount(chosen_amount: u64) -> Result<(), Refusal> {
    ensure(chosen_amount <= dues::AMOUNT_MAX, || {
        invalid("chosen_amount", reason!("dues.amount/too_large"))
    })
}

/// Refuses an amount that somebody has just chosen, if the plan would bill another.
pub(crate) fn require_minimum(club: &Club, terms: &MembershipTerms) -> Result<(), Refusal> {
    let allows = |plan: &DuesPlan| plan.is_minimum && terms.chosen_amount >= plan.amount;
    ensure(
        terms.chosen_amount == 0 || club.plan(&terms.plan_id).is_some_and(allows),
        || precond(reason!("membership.amount")),
    )
}

/// Refuses what the club does not offer.
pub(crate) fn require(
    state: &dyn StateRead,
    club: &Club,
    membership: &Membership,
) -> Result<(), Refusal> {
    let terms = membership.terms.clone().unwrap_or_default();
    ensure(!terms.by_biller || !club.biller.is_empty(), || {
        precond(reason!("club.biller/none"))
    })?;
    ensure(
        membership
            .next_change
            .iter()
            .all(|it| club.plan(&it.plan_id).is_some()),
        || not_found(reason!("club.plan/upcoming")),
    )?;
    if terms.payer_id.is_empty() {
        return ensure(club.plan(&terms.plan_id).is_some(), || {
            let all: Vec<&str> = club.offered_plans().map(|plan| plan.id.as_str()).collect();
            not_found(reason!(
                "club.plan/choices",
                plan_id = terms.plan_id,
                known = all.join(", ")
            ))
        });
    }
    let payer = club_records::membership(state, &terms.payer_id).unwrap_or_default();
    let can_pay =
        payer.site_id == club.site_id && payer.standing().runs() && payer.payer_id().is_empty();
    ensure(
        can_pay && payer.member_id != membership.member_id && membership.family.is_empty(),
        || precond(reason!("membership.payer/unfit")),
    )?;
    ensure(
        payer.family.len() < FAMILY_MAX || payer.family.contains(&membership.member_id),
        || exhausted(reason!("membership.family", max = FAMILY_MAX)),
    )
}

/// A payer's record names the running memberships that name the payer.
pub(super) fn follow_family(scope: &mut Scope<'_>, before: &Membership, now: &Membership) {
    let [left, joined] = [before, now].map(|one| {
        if one.standing().runs() {
            one.payer_id()
        } else {
            const { &MemberId::NONE }
        }
    });
    if left == joined {
        return;
    }
    if let Ok(mut payer) = club_records::membership(scope, left) {
        payer.family.retain(|id| *id != now.member_id);
        clubs::keep(scope, &payer);
    }
    if let Ok(mut payer) = club_records::membership(scope, joined) {
        payer.family.push(now.member_id.clone());
        clubs::keep(scope, &payer);
    }
}
