//! Changes a plan's price from a chosen day, after showing whom that concerns.

use std::collections::BTreeMap;

use axum::{extract::Path, response::Response};
use dctrl_proto::{
    calendar::Day,
    site::Permission,
    v1::{DuesPlan, Membership, PlanPrice, PlanPriceSet, Refusal},
};
use dctrl_ui::{
    features::{dues, membership},
    format::date,
    table::{Cell, Table},
};
use maud::{Markup, html};
use serde_json::json;

use super::{
    member::money::folded,
    preview::{self, Draft},
};
use crate::{
    admin::{Admin, parts},
    common::{
        error::{ErrorPage, invalid, not_found},
        posted_form::PostedForm,
    },
    forms,
};

const BACK: &str = "/desk/dues";

register! { member("/desk/dues/price/{plan}", ANY, get(page)); }

async fn checked(
    admin: &Admin,
    before: &DuesPlan,
    action: &PlanPriceSet,
) -> Result<Markup, Refusal> {
    let (club, people) = (admin.require_club()?, admin.people().await?);
    let from = action
        .price
        .as_ref()
        .and_then(|it| Day::parse(&it.from_on))
        .unwrap_or_default();
    let earliest = club.earliest_price_day(admin.today());
    if from < earliest {
        return Err(invalid(t!(
            "price-earliest",
            day = date::day(&earliest.to_string())
        )));
    }
    let plan = DuesPlan {
        next_price: action.price.clone(),
        ..before.clone()
    };
    let (mut alike, mut unreached) = (BTreeMap::<_, usize>::new(), Vec::new());
    for (person, one) in people
        .all()
        .filter_map(|it| Some((it, it.view.membership.as_ref()?)))
    {
        let terms = one.terms_on(from);
        if one.standing().runs() && terms.plan_id == plan.id {
            let amounts = [admin.today(), from].map(|day| plan.reduced_price(&terms, day));
            *alike
                .entry((membership::first_day_at_price(&plan, one, from), amounts))
                .or_default() += 1;
            unreached.extend(person.email().is_empty().then_some(person.name.as_str()));
        }
    }
    let mut table = Table::new(&[
        t!("price-first-period"),
        parts::right(&t!("menu-members")),
        parts::right(&t!("price-so-far")),
        parts::right(&t!("price-then")),
    ]);
    for ((first, [old, new]), count) in &alike {
        table.row([
            Cell::day(&first.to_string()),
            count.to_string().into(),
            admin.money_cell(*old),
            admin.money_cell(*new),
        ]);
    }
    let content = html! {
        p { strong { (dues::plan(club, &plan)) } }
        @let [old, new] = [admin.today(), from].map(|day| plan.prices_on(day).1);
        @if old + new > 0 { p { (t!("price-household", now = admin.money(new), before = admin.money(old))) } }
        p { (t!("price-members-get-email", count = alike.values().sum::<usize>() - unreached.len())) }
        p class="note" { (membership::price_notice(club, &plan, &Membership::default())) }
        @if !unreached.is_empty() { p { (t!("price-unreached", names = unreached.join(", "))) } }
    };
    let confirm = Draft::of::<PlanPriceSet>(action)
        .form(BACK)
        .inline(&t!("price-announce"));
    Ok(html! {
        (parts::card(&t!("change-effect"), &html! {}, &folded(&table, 12, &t!("change-no-effect"))))
        (preview::check(&admin.path, &admin.params, &content, &confirm))
    })
}

async fn page(admin: Admin, Path(plan_id): Path<String>) -> Result<Response, ErrorPage> {
    admin.require(Permission::Manage)?;
    let club = admin.require_club()?;
    let plan = club
        .plan(&plan_id)
        .ok_or_else(|| not_found(t!("application-choose-one-of-plans")))?;
    let earliest = club.earliest_price_day(admin.today());
    let price = PlanPrice {
        from_on: plan.period(earliest.plus(-1)).end.to_string(),
        amount: plan.amount,
        family_amount: plan.family_amount,
    };
    let withdrawal = PlanPriceSet {
        site_id: admin.site_id.clone(),
        plan_id,
        price: None,
    };
    let suggested = PlanPriceSet {
        price: plan.next_price.clone().or(Some(price)),
        ..withdrawal.clone()
    };
    let read = forms::read(
        "PlanPriceSet",
        &PostedForm::of_query(&admin.params),
        &suggested,
    );
    let result = match &read {
        Ok(action) if preview::is_asked(&admin.params) => {
            checked(&admin, plan, action).await.map_err(Some)
        }
        other => Err(other.clone().err()),
    };
    let fields = html! {
        p { (t!("price-note")) " " (t!("price-earliest", day = date::day(&earliest.to_string()))) }
        (forms::inputs("PlanPriceSet", &["price."], &json!(read.unwrap_or(suggested)), &admin.choices()))
    };
    let withdraw = t!("price-withdraw");
    let buttons = html! {
        @if plan.next_price.is_some() { (Draft::of(&withdrawal).form(BACK).note(t!("price-withdraw-note")).quiet().dialog(&withdraw, &withdraw, &withdraw)) }
        (parts::link(&t!("common-cancel"), BACK))
    };
    let content = result.unwrap_or_else(|refusal| preview::ask(refusal.as_ref(), &fields));
    Ok(admin.show_below(
        &t!("action-club-price"),
        &html! { (dues::plan(club, plan)) },
        &buttons,
        &content,
    ))
}
