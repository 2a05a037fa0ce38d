//! Describes the entries of a member's history, and the values of a club's own fields.

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{Club, DuesPlan, MemberEvent, MemberField, MemberFieldKind, Membership};

use super::{dues, names::Names};
use crate::{format::date, text};

/// A value as people read it.
#[must_use]
pub fn value(field: &MemberField, stored: &str) -> String {
    match (field.kind(), stored) {
        (MemberFieldKind::YesOrNo, "yes") => t!("own-field-yes"),
        (MemberFieldKind::YesOrNo, "no") => t!("own-field-no"),
        (MemberFieldKind::Date, _) if Day::parse(stored).is_some() => date::day(stored),
        _ => stored.to_owned(),
    }
}

/// The label of one of the usual details, or of one of the club's own fields.
#[must_use]
pub fn label(club: &Club, name: &str) -> Option<String> {
    let usual = dctrl_proto::field::of("PersonalDetails")
        .iter()
        .find(|it| it.path == name);
    let own = || {
        club.fields
            .iter()
            .find(|it| it.id == name)
            .map(|it| it.label.clone())
    };
    usual.map(text::label).or_else(own)
}

/// What has happened, in a sentence that leaves out who did it.
#[must_use]
pub fn event(club: &Club, it: &MemberEvent, names: &Names) -> String {
    let listed = Vec::from_iter(it.names.iter().filter_map(|name| match it.kind.as_str() {
        "details" => label(club, name),
        "roles" | "offices" => Some(text::name_of("role", name)),
        _ => Some(name.clone()),
    }));
    let variables = [
        ("from", date::day(&it.from_on)),
        ("to", date::day(&it.to_on)),
        ("names", listed.join(", ")),
        ("count", listed.len().to_string()),
        ("amount", dues::amount(club, it.amount)),
        ("other", names.of(&it.other_member_id).to_owned()),
    ];
    text::message(
        &format!("member-event-{}", it.kind.replace("offices", "roles")),
        &variables,
    )
}

/// The first day that a member is billed for at a price which begins on `from`.
#[must_use]
pub fn first_day_at_price(plan: &DuesPlan, member: &Membership, from: Day) -> Day {
    let unbilled = Day::parse(&member.next_on).unwrap_or(from);
    if unbilled >= from {
        unbilled
    } else {
        plan.period_of(member, from.plus(-1)).end
    }
}

/// Tells a member what their plan is going to cost, and how to leave before that.
#[must_use]
pub fn price_notice(club: &Club, plan: &DuesPlan, member: &Membership) -> String {
    let from_on = plan
        .next_price
        .as_ref()
        .map_or(&member.next_on, |it| &it.from_on);
    let first = first_day_at_price(plan, member, Day::parse(from_on).unwrap_or_default());
    let ((amount, further), own) = (
        plan.prices_on(first),
        plan.reduced_price(&member.terms_on(first), first),
    );
    let (day, price) = (
        date::day(&first.to_string()),
        dues::price(club, plan, amount),
    );
    let mut all = vec![t!(
        "price-notice",
        plan = plan.name,
        price = price,
        day = day
    )];
    all.extend(plan.next_price.as_ref().map(|_| {
        t!(
            "price-notice-before",
            amount = dues::amount(club, plan.amount)
        )
    }));
    all.extend((own != amount).then(|| t!("price-notice-own", amount = dues::amount(club, own))));
    all.extend((!member.family.is_empty()).then(|| {
        t!(
            "price-notice-household",
            amount = dues::amount(club, further)
        )
    }));
    all.push(t!(
        "price-notice-leave",
        day = date::day(&first.plus(-1).to_string())
    ));
    all.join(" ")
}

/// What lies ahead for a membership, a sentence for each thing.
#[must_use]
pub fn ahead(club: &Club, member: &Membership) -> Vec<String> {
    let change = member.next_change.as_ref().and_then(|it| {
        let (plan, from) = (club.plan(&it.plan_id)?, Day::parse(&it.from_on)?);
        let amount = dues::amount(club, plan.reduced_price(&member.terms_on(from), from));
        Some(t!(
            "member-event-plan",
            from = date::day(&it.from_on),
            names = plan.name,
            amount = amount
        ))
    });
    let pause = member.pause.as_ref().map(|it| {
        t!(
            "member-event-paused",
            from = date::day(&it.from_on),
            to = date::day(&it.to_on)
        )
    });
    let rebate = (member.rebate_amount > 0).then(|| {
        let amount = dues::amount(club, member.rebate_amount);
        match member.last_on.is_empty() {
            true => t!("change-rebate", amount = amount),
            false => t!("change-rebate-at-end", amount = amount),
        }
    });
    [change, pause, rebate].into_iter().flatten().collect()
}
