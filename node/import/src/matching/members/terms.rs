//! Works out a row's plan or payer, and the first day to bill.

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{MemberId, Membership, MembershipSet, MembershipTerms};
use dctrl_ui::format::date;

use super::{Directory, Importer, Row, has_payer};
use crate::{folded, words::shown};

/// How far from today the ledger lets billing begin.
const BILLED_DAYS_MAX: i64 = 366;

impl Importer<'_> {
    /// Sets the first day to bill to the one that the ledger will take.
    pub(super) fn begin(
        &self,
        row: &Row,
        (directory, was): (&Directory, &Membership),
        set: &mut MembershipSet,
        remarks: &mut Vec<String>,
    ) -> Result<(), String> {
        let own = Membership {
            terms: set.terms.clone(),
            joined_on: set.joined_on.clone(),
            ..Membership::default()
        };
        let payer = directory
            .named(own.payer_id())
            .map_or(&own, |it| &it.membership);
        let plan = self.club.plan(payer.plan_id());
        let period = plan.map_or(self.today.first(0)..self.today.first(1), |it| {
            it.period_of(payer, self.today)
        });
        let usual = if self.is_unpaid {
            period.start
        } else {
            period.end
        };
        let asked = row
            .unpaid_from
            .map(Day)
            .or_else(|| self.billed_from.as_deref().map_or(Some(usual), Day::parse));
        let asked = asked.ok_or_else(|| {
            let typed = shown(self.billed_from.as_deref().unwrap_or_default());
            t!("error-is-not-day-write", typed = typed)
        })?;
        let first = [&set.joined_on, &was.next_on].map(|day| Day::parse(day));
        let first = first.into_iter().flatten().fold(asked, Day::max);
        set.billed_from = first.to_string();
        let is_known = row.unpaid_from.is_some() || self.billed_from.is_some();
        let needs_day = plan.is_some_and(|it| match it.from_anniversary {
            true => is_known || set.joined_on.is_empty(),
            false => it.whole_periods && row.unpaid_from.is_some(),
        });
        if let Some(terms) = set.terms.as_mut().filter(|_| needs_day) {
            terms.renews_on.clone_from(&set.billed_from);
        }
        if row.debt.contains(['-', '−', '(']) {
            remarks.push(t!("move-in-prepaid", amount = shown(&row.debt)));
        } else if !row.debt.is_empty() {
            remarks.push(t!("move-in-debt", amount = shown(&row.debt)));
        }
        if row.never_renews && plan.is_some_and(|it| it.amount > 0) {
            remarks.push(t!("move-in-never-renews"));
        }
        // Nothing is billed before the day of joining, and who joins on the first day that is
        // billed would count as a newcomer.
        let is_assumed = set.joined_on.is_empty()
            && (first < self.today || (first == self.today && row.unpaid_from.is_some()));
        if is_assumed {
            set.joined_on = first.plus(-1).to_string();
        }
        if is_assumed || !row.joined_within.is_empty() {
            remarks.push(t!(
                "members-counts-as-joined",
                day = date::day(&set.joined_on)
            ));
        }
        if self.today.until(first).abs() > BILLED_DAYS_MAX {
            return Err(t!(
                "members-billing-is-too-far",
                day = date::day(&set.billed_from)
            ));
        }
        Ok(())
    }

    pub(super) fn terms(
        &self,
        row: &Row,
        directory: &Directory,
        before: &Membership,
    ) -> Result<MembershipTerms, String> {
        let (mut terms, plans) = (before.terms.clone().unwrap_or_default(), &self.club.plans);
        terms.reduction_percent = row.reduction_percent.unwrap_or(terms.reduction_percent);
        if !row.groups.is_empty() && row.groups != terms.groups {
            terms.groups = crate::matching::group_ids(&row.groups);
        }
        if has_payer(row) {
            let payer = directory
                .named(&row.payer)
                .map(|member| &member.membership)
                .filter(|member| member.standing().runs() && member.payer_id().is_empty());
            let payer =
                payer.ok_or_else(|| t!("members-is-not-one-member", payer = shown(&row.payer)))?;
            (terms.plan_id, terms.payer_id) = (String::new(), payer.member_id.clone());
        } else if !row.plan.is_empty() || before.terms.is_none() {
            let only = plans
                .first()
                .filter(|_| plans.len() == 1)
                .map(|plan| &plan.id);
            let named = Some(&row.plan)
                .filter(|cell| !cell.is_empty())
                .or(self.plan.as_ref())
                .or(only);
            let named = named.ok_or_else(|| t!("members-it-names-no-plan", option = "--plan"))?;
            let plan = self.club.plan(named).or_else(|| {
                plans
                    .iter()
                    .find(|plan| [folded(&plan.id), folded(&plan.name)].contains(&folded(named)))
            });
            let plan = plan.ok_or_else(|| t!("members-club-has-no-plan", name = shown(named)))?;
            // Lists give every member of a household its plan.
            let payer = directory.named(&terms.payer_id);
            if !row.payer.is_empty() || payer.is_none_or(|it| it.membership.plan_id() != plan.id) {
                (terms.plan_id, terms.payer_id) = (plan.id.clone(), MemberId::NONE);
            }
        }
        Ok(terms)
    }
}
