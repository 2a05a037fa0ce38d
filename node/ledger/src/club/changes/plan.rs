//! `membership.change`: another plan, amount or household from a day on.

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{
    Club, MemberEvent, MemberId, Membership, MembershipChange, MembershipTerms, PlanChange, Refusal,
};

use crate::club::clubs::{self, terms};
use crate::club::dues::{self, File, day, rebilling};
use crate::club::member_records::history;
use crate::core::caller::Caller;
use crate::core::ids;
use crate::core::refuse::{ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::club_records;

/// Whether a change only chooses another amount for days without an invoice.
fn is_own_choice(membership: &Membership, change: &PlanChange, from: Day) -> bool {
    let present = membership.terms.clone().unwrap_or_default();
    let keeps_rest = |it: &PlanChange| {
        MembershipTerms {
            chosen_amount: present.chosen_amount,
            ..present.clone().changed(it)
        } == present
    };
    let unbilled = day(&membership.next_on);
    from >= unbilled
        && keeps_rest(change)
        && membership
            .next_change
            .iter()
            .all(|it| keeps_rest(it) && day(&it.from_on) >= unbilled)
}

fn require_possible(
    view: &View<'_>,
    (before, club): (&Membership, &Club),
    change: &PlanChange,
    [from, today]: [Day; 2],
) -> Result<(), Refusal> {
    super::require_day(from, today, today)?;
    let terms = before.terms.clone().unwrap_or_default().changed(change);
    terms::require_minimum(club, &terms)?;
    let after = Membership {
        terms: Some(terms),
        ..before.clone()
    };
    ensure(after != *before, || precond(reason!("membership.same")))?;
    terms::require(view.state, club, &after)?;
    // A household's record changes at once, so all earlier days must have their invoices.
    let latest = day(&before.next_on).max(today);
    let is_alone = before.payer_id().is_empty() && change.payer_id.is_empty();
    ensure(is_alone || from <= latest, || {
        precond(reason!("membership.day", earliest = today, latest))
    })
}

/// Has a household's invoices cover its new member, whose rebate goes with them.
pub(crate) fn join(scope: &mut Scope<'_>, id: &MemberId, from: Day, by_id: &MemberId) {
    let mut member = File::of(scope, id).membership;
    let rebate = std::mem::take(&mut member.rebate_amount);
    clubs::keep(scope, &member);
    let mut payer = File::of(scope, member.payer_id());
    payer.membership.rebate_amount += rebate;
    let first = from.max(day(&member.next_on));
    let plan = payer.club.plan(payer.membership.plan_id());
    if plan.is_some_and(|it| it.prices_on(first).1 > 0) {
        super::allow_objection(&mut payer.membership, first, payer.today);
    }
    rebilling::for_household(scope, payer, first);
    let event = MemberEvent {
        from_on: from.to_string(),
        other_member_id: id.clone(),
        ..MemberEvent::new("pays-for", member.payer_id(), by_id)
    };
    history::record(scope, event);
    dues::review(scope, member.payer_id());
}

impl Action for MembershipChange {
    /// The day of the change, and the first day whose billing changes.
    type Plan = [Day; 2];

    fn check(&self) -> Result<(), Refusal> {
        ids::id("member_id", &self.member_id)?;
        self.change.iter().try_for_each(|it| {
            ids::day_or_none("change.from_on", &it.from_on)?;
            terms::check(&MembershipTerms::default().changed(it))
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let as_staff = club_records::require_staff(view.state, caller, &self.member_id);
        if caller.member_id()? != self.member_id {
            as_staff.clone()?;
        }
        let (membership, club, today) =
            super::changeable(view, &self.member_id, caller.member_id()?)?;
        let planned = membership.next_change.as_ref().map(|it| day(&it.from_on));
        let Some(change) = &self.change else {
            let from = planned.ok_or_else(|| precond(reason!("membership.same")))?;
            if !is_own_choice(&membership, &membership.terms_on(from).as_change(), from) {
                as_staff?;
            }
            return Ok([from; 2]);
        };
        let from = Day::parse(&change.from_on).unwrap_or(day(&membership.next_on).max(today));
        if !is_own_choice(&membership, change, from) {
            as_staff?;
        }
        require_possible(view, (&membership, &club), change, [from, today])?;
        Ok([from, planned.map_or(from, |it| it.min(from))])
    }

    fn execute(self, [from, first]: Self::Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let (id, by_id) = (&self.member_id, &caller.signing_member().id);
        super::count(scope, id, by_id);
        let mut joins = false;
        rebilling::change(scope, id, first, |scope, file| {
            if id != by_id {
                super::allow_objection(&mut file.membership, first, file.today);
            }
            let member = &mut file.membership;
            member.next_change = self.change.map(|it| PlanChange {
                from_on: from.to_string(),
                ..it
            });
            let event = match member.next_change {
                Some(_) => super::terms_event(&file.club, member, from, by_id),
                None => MemberEvent::new("plan-withdrawn", id, by_id),
            };
            history::record(scope, event);
            let terms = member.terms_on(from);
            joins = !terms.payer_id.is_empty() && terms.payer_id != member.payer_id();
            if joins || !member.payer_id().is_empty() {
                member.next_on = day(&member.next_on).max(from).to_string();
                (member.terms, member.next_change) = (Some(terms), None);
            }
        });
        if joins {
            join(scope, id, from, by_id);
        }
        self.member_id.into()
    }
}
