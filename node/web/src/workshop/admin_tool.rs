//! The admin page of one tool: its rules, its prices, and the trainings that it accepts.

use axum::{extract::Path, response::Response};
use dctrl_proto::{
    site::Permission,
    v1::{Refusal, Tool, ToolAccept, ToolOffer, ToolRemove, ToolSet, Training},
};
use dctrl_ui::{features::workshop, table::sort_key};
use maud::{Markup, html};
use serde_json::json;

use super::{all, amount, find_tool, plug, prices, status, tag, training};
use crate::{
    admin::{Admin, parts},
    common::error::ErrorPage,
    forms::{self, Choices, Form},
};

register! {
    member("/desk/tools/{tool}", ANY, get(page)).help("club/workshop").under("/desk/workshop");
}

pub(super) fn path(tool: &Tool) -> String {
    format!("/desk/tools/{}", tool.id)
}

/// Prices are in the currency of the balances.
pub(super) fn choices(admin: &Admin) -> Choices {
    let currency = admin
        .terms
        .as_ref()
        .map(|it| it.currency.clone())
        .unwrap_or_default();
    Choices {
        decimals: dctrl_proto::currency::decimals(&currency),
        currency,
        ..admin.choices()
    }
}

async fn page(mut admin: Admin, Path(id): Path<String>) -> Result<Response, ErrorPage> {
    let live = super::changes(&admin).await?;
    let tool = find_tool(&admin, &id).await?;
    admin.move_to(&tool.site_id).await?;
    if admin.site_id != tool.site_id || !admin.can(Permission::Machines) {
        return Ok(crate::common::response::redirect(&super::tool::path(&id)));
    }
    let remove = Form::new::<ToolRemove>(super::admin::PATH, json!({"tool_id": id}))
        .grave(t!("workshop-remove-tool-note"));
    let buttons = html! {
        (tag(status(&tool, &admin.zone())))
        (parts::link(&t!("workshop-calendar-and-faults"), &super::tool::path(&id)))
        (remove.dialog(&t!("common-remove"), tool.name(), &t!("common-remove")))
    };
    let content = html! {
        (plug::card(&admin, &tool, &live).await?)
        (trainings(&admin, &tool).await?)
        div class="columns" { (rules(&admin, &tool)) (costs(&admin, &tool)) }
    };
    Ok(admin.show(tool.name(), &buttons, &content))
}

fn change(admin: &Admin, tool: &Tool, part: &str, title: &str) -> Markup {
    let body = json!({"site_id": tool.site_id, "tool_id": tool.id, "rules": tool.rules, "prices": tool.prices.unwrap_or_default()});
    let form = admin.form::<ToolSet>(body).fields(&[part], &choices(admin));
    form.dialog(&t!("common-change"), title, &t!("common-save"))
}

fn rules(admin: &Admin, tool: &Tool) -> Markup {
    let (it, title) = (tool.rules(), t!("workshop-rules"));
    let content = html! {
        p { @if it.by_phone { (t!("workshop-starts-by-phone")) } @else { (t!("workshop-starts-by-fob")) } " " (t!("workshop-works-offline", hours = it.offline_hours)) }
        p { @if it.booking_minutes_max == 0 { (t!("workshop-cannot-be-booked")) } @else {
            (t!("workshop-booking-rules", length = workshop::duration(it.booking_minutes_max.into()), days = it.days_ahead, count = it.bookings_max))
            @if it.no_show_minutes > 0 { " " (t!("workshop-no-show-rule", minutes = it.no_show_minutes)) }
        } }
        @if it.service_hours > 0 { p { (t!("workshop-service-interval", hours = it.service_hours)) } }
    };
    parts::card(&title, &change(admin, tool, "rules", &title), &content)
}

fn costs(admin: &Admin, tool: &Tool) -> Markup {
    let (title, choices) = (t!("workshop-prices"), choices(admin));
    if admin.terms.is_none() {
        let content = html! { p { (t!("workshop-prices-need-balances")) } @if admin.can(Permission::Manage) { (crate::money::accounts::settings(admin)) } };
        return parts::card(&title, &html! {}, &content);
    }
    let offer = |mut body: serde_json::Value| {
        body["tool_id"] = json!(tool.id);
        admin.form::<ToolOffer>(body)
    };
    let remove = |body, name: &str| {
        offer(body)
            .quiet()
            .dialog(&t!("common-remove"), name, &t!("common-remove"))
    };
    let add = |part, title: String| {
        offer(json!({}))
            .fields(&[part], &choices)
            .dialog(&title, &title, &t!("common-save"))
    };
    let content = html! {
        p { (prices(tool, &choices.currency)) }
        div class="list" {
            @for it in &tool.materials { (parts::row(&it.name, &amount(&choices.currency, it.price), &remove(json!({"material": {"name": it.name}}), &it.name))) }
            @for it in &tool.free_hours {
                @let plan = choices.plans.iter().find(|plan| plan.0 == it.plan_id).map_or(&it.plan_id, |plan| &plan.1);
                (parts::row(&t!("workshop-plan-includes", plan = plan, count = it.hours), "", &remove(json!({"free": {"plan_id": it.plan_id}}), plan)))
            }
        }
        div class="acts" { (add("material", t!("workshop-add-material"))) @if !choices.plans.is_empty() { (add("free", t!("workshop-add-free-hours"))) } }
    };
    parts::card(&title, &change(admin, tool, "prices", &title), &content)
}

async fn trainings(admin: &Admin, tool: &Tool) -> Result<Markup, Refusal> {
    let mut all: Vec<Training> = all(admin).await?;
    all.sort_by_cached_key(|it| (it.site_id != tool.site_id, sort_key(&it.name)));
    let sites = admin
        .own_sites(all.iter().map(|it| it.site_id.clone()).collect())
        .await?;
    let name = |it: &Training| format!("{} ({})", it.name, sites.name_of(&it.site_id));
    let (accepted, others): (Vec<_>, Vec<_>) = all
        .iter()
        .partition(|it| tool.training_ids.contains(&it.id));
    let options = Vec::from_iter(others.into_iter().map(|it| (it.id.clone(), name(it))));
    let pick = html! { label { (t!("workshop-training")) (forms::select("training_id", &options, "", true, true)) } };
    let accept = admin
        .form::<ToolAccept>(json!({"tool_id": tool.id}))
        .note(t!("workshop-accept-note"))
        .with(&pick);
    let content = html! {
        @if !tool.rules().needs_training { p { (t!("workshop-open-to-members")) } }
        @else if accepted.is_empty() { p class="fault" { (t!("workshop-nobody-may")) } }
        div class="list" { @for it in accepted {
            @let stop = admin.form::<ToolAccept>(json!({"tool_id": tool.id, "training_id": it.id, "remove": true})).grave(t!("workshop-stop-accepting-note"));
            (parts::row(&name(it), "", &html! { div class="acts" {
                @if it.site_id == tool.site_id { (parts::link(&t!("workshop-members-and-trainers"), &training::path(&it.id))) }
                (stop.quiet().dialog(&t!("workshop-stop-accepting"), &name(it), &t!("workshop-stop-accepting")))
            } }))
        } }
    };
    let buttons = html! { @if !options.is_empty() { (accept.dialog(&t!("workshop-accept-training"), &t!("workshop-accept-training"), &t!("common-save"))) } };
    Ok(parts::card(&t!("workshop-who-may-use"), &buttons, &content))
}
