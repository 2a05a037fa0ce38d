//! What the review of a member list says: old and new values, and the totals.

use std::collections::BTreeMap;

use dctrl_proto::{
    calendar::Day,
    v1::{Club, Membership, MembershipTerms, PersonalDetails},
};
use dctrl_ui::{
    features::{dues, membership, names::Names},
    format::{date, money},
    text,
};

use super::{Actions, Directory, Effect, Entry, Importer, Outcome, Row};
use crate::{bank, numbers, words::shown};

/// Terms in words, with the payer's name.
pub(super) fn terms(club: &Club, directory: &Directory, terms: Option<&MembershipTerms>) -> String {
    let one = Membership {
        terms: terms.cloned(),
        ..Membership::default()
    };
    let payer = directory
        .named(one.payer_id())
        .map(|it| (it.membership.member_id.clone(), it.details.name.clone()));
    dues::terms(&Names(payer.into_iter().collect()), club, &one)
}

/// Each thing that a row changes, with its old and its new value.
pub(super) fn changes(
    club: &Club,
    directory: &Directory,
    before: &Entry,
    now: &PersonalDetails,
    wanted: Option<&MembershipTerms>,
) -> String {
    let usual = before
        .details
        .fields()
        .into_iter()
        .zip(now.fields())
        .filter(|(old, new)| old != new);
    let mut all = Vec::from_iter(usual.map(|((name, old), (_, new))| {
        (text::name_of("column", name), [old, new].map(str::to_owned))
    }));
    for field in &club.fields {
        all.push((
            field.label.clone(),
            [&before.details, now].map(|it| membership::value(field, it.value(&field.id))),
        ));
    }
    let both = [before.membership.terms.as_ref(), wanted];
    all.push((
        t!("membership-groups"),
        both.map(|it| it.map(|it| it.groups.join(", ")).unwrap_or_default()),
    ));
    all.retain(|(_, [old, new])| old != new);
    if both[0].map(MembershipTerms::as_change) != wanted.map(MembershipTerms::as_change) {
        all.push((t!("common-plan"), both.map(|it| terms(club, directory, it))));
    }
    Vec::from_iter(all.iter().map(|(name, [old, new])| match old.is_empty() {
        true => format!("{name}: {}", shown(new)),
        false => format!("{name}: {} → {}", shown(old), shown(new)),
    }))
    .join(", ")
}

impl Importer<'_> {
    /// The sum of a column of amounts, if it has any.
    fn sum(&self, rows: &[Row], cell: fn(&Row) -> &str) -> Option<i64> {
        let mark = numbers::common_mark(rows.iter().map(|row| bank::money::split(cell(row))[1]));
        let amounts = rows
            .iter()
            .filter_map(|row| bank::money::read(cell(row), self.club.decimals, mark).ok());
        amounts
            .map(|(amount, _)| amount)
            .reduce(i64::saturating_add)
    }

    /// The figures to compare with the old system, each with its name.
    #[must_use]
    pub fn totals(&self, rows: &[Row], planned: &[(Outcome, Actions)]) -> Vec<(String, String)> {
        let amount = |units| money::local(&self.club.currency, self.club.decimals, units);
        let added = planned
            .iter()
            .filter(|(outcome, _)| outcome.effect == Effect::Add);
        let (mut plans, mut days, mut yearly) = (BTreeMap::<String, usize>::new(), Vec::new(), 0);
        for set in added.filter_map(|(_, actions)| Some(&actions.member.as_ref()?.set)) {
            let terms = set.terms.clone().unwrap_or_default();
            let plan = self.club.plan(&terms.plan_id);
            *plans
                .entry(plan.map_or_else(|| t!("members-family"), |it| it.name.clone()))
                .or_default() += 1;
            yearly += plan.map_or(0, |it| {
                it.reduced_price(&terms, self.today) * 12 / u64::from(it.months.max(1))
            });
            days.extend(plan.and(Day::parse(&set.billed_from)));
        }
        let mut all = vec![(t!("move-in-rows"), rows.len().to_string())];
        all.extend(
            plans
                .iter()
                .map(|(name, count)| (t!("move-in-new-on", plan = name), count.to_string())),
        );
        if let [Some(from), Some(to)] = [days.iter().min(), days.iter().max()]
            .map(|it| it.map(|day| date::day(&day.to_string())))
        {
            all.push((t!("move-in-yearly"), amount(yearly.cast_signed())));
            all.push((
                t!("move-in-billed-from"),
                if from == to {
                    from
                } else {
                    t!("dues-to", from = from, to = to)
                },
            ));
        }
        let fobs: usize = planned.iter().map(|(_, actions)| actions.fobs.len()).sum();
        all.extend((fobs > 0).then(|| (t!("menu-fobs"), fobs.to_string())));
        if let Some(listed) = self.sum(rows, |row| &row.balance) {
            let opened = planned.iter().flat_map(|(_, actions)| &actions.balance);
            let booked = opened
                .map(|it| it.amount.cast_signed() * if it.owes { -1 } else { 1 })
                .sum();
            all.extend([
                (t!("move-in-balances-listed"), amount(listed)),
                (t!("move-in-balances-booked"), amount(booked)),
            ]);
        }
        all.extend(
            self.sum(rows, |row| &row.debt)
                .map(|sum| (t!("move-in-debts"), amount(sum))),
        );
        all
    }
}
