//! Which terms a membership can have, and the families that they make.

use std::collections::BTreeSet;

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
    let rule = |holds, field: &str, message: &str| {
        ensure(holds, || invalid("membership.terms", field, message))
    };
    ids::day_or_none("terms.renews_on", &terms.renews_on)?;
    check_amount(terms.chosen_amount)?;
    let groups = BTreeSet::from_iter(&terms.groups).len();
    rule(
        groups == terms.groups.len() && groups <= GROUPS_MAX,
        "terms.groups",
        "Up to eight groups, each named once.",
    )?;
    rule(
        terms.reduction_percent <= 100,
        "terms.reduction_percent",
        "A reduction is 0 to 100 percent.",
    )?;
    rule(
        terms.plan_id.is_empty() != terms.payer_id.is_empty(),
        "terms.plan_id",
        "Name a plan, or else the member who pays.",
    )
}

pub(super) fn check_amount(chosen_amount: u64) -> Result<(), Refusal> {
    ensure(chosen_amount <= dues::AMOUNT_MAX, || {
        invalid(
            "dues.amount",
            "chosen_amount",
            "That is more than dues can be.",
        )
    })
}

/// Refuses an amount that somebody has just chosen, if the plan would bill another.
pub(crate) fn require_minimum(club: &Club, terms: &MembershipTerms) -> Result<(), Refusal> {
    let allows = |plan: &DuesPlan| plan.is_minimum && terms.chosen_amount >= plan.amount;
    ensure(
        terms.chosen_amount == 0 || club.plan(&terms.plan_id).is_some_and(allows),
        || {
            precond(
                "membership.amount",
                "An amount can be chosen only if the plan allows it, and not below its minimum.",
            )
        },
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
        precond("club.biller", "The club has no outside biller.")
    })?;
    ensure(
        membership
            .next_change
            .iter()
            .all(|it| club.plan(&it.plan_id).is_some()),
        || not_found("club.plan", "They are about to change to that plan."),
    )?;
    if terms.payer_id.is_empty() {
        return ensure(club.plan(&terms.plan_id).is_some(), || {
            let all: Vec<&str> = club.offered_plans().map(|plan| plan.id.as_str()).collect();
            not_found(
                "club.plan",
                format!(
                    "There is no plan {}; there are: {}.",
                    terms.plan_id,
                    all.join(", ")
                ),
            )
        });
    }
    let payer = club_records::membership(state, &terms.payer_id).unwrap_or_default();
    let can_pay =
        payer.site_id == club.site_id && payer.standing().runs() && payer.payer_id().is_empty();
    ensure(
        can_pay && payer.member_id != membership.member_id && membership.family.is_empty(),
        || {
            precond(
                "membership.payer",
                "Who pays for others is another member of the club, with a plan of their own.",
            )
        },
    )?;
    ensure(
        payer.family.len() < FAMILY_MAX || payer.family.contains(&membership.member_id),
        || {
            exhausted(
                "membership.family",
                format!("One member pays for {FAMILY_MAX} others at most."),
            )
        },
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
