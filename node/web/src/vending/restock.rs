//! The admin page for counting and filling a machine, one slot at a time.

use axum::{
    extract::{Path, RawQuery},
    response::Response,
};
use dctrl_proto::v1::{GetPickListRequest, MachineId, PickSlot, Refusal, RefusalCode, Visit};
use dctrl_ui::{
    components::form,
    features::{cash, stock},
};
use maud::{Markup, html};
use serde_json::json;

use super::pick_list::{self, PATH};
use crate::{
    admin::require_admin,
    common::{current_user::CurrentUser, error::ErrorPage, query::field, time},
};

const VISITS: usize = 20;

fn name(one: &PickSlot) -> &str {
    one.slot.as_ref().map_or("", |slot| &slot.slot)
}

/// `GET /desk/stock/{machine}`. An empty `slot` means that all slots are done.
pub(crate) async fn page(
    user: CurrentUser,
    Path(id): Path<MachineId>,
    RawQuery(query): RawQuery,
) -> Result<Response, ErrorPage> {
    require_admin(&user)?;
    let query = query.unwrap_or_default();
    let request = GetPickListRequest {
        machine_id: id.clone(),
        route_id: String::new(),
    };
    let (mut list, _) = pick_list::own(&user, request).await?;
    let mut stop = list.stops.pop().ok_or_else(|| {
        Refusal::rule(
            RefusalCode::Notfound,
            "machine",
            "You fill no such machine.",
        )
    })?;
    // A2 before A10, as in the machine.
    stop.slots.sort_by_cached_key(|one| {
        (
            name(one)
                .trim_end_matches(|sign: char| sign.is_ascii_digit())
                .to_owned(),
            name(one).len(),
        )
    });
    let route = field(query.as_bytes(), "route")
        .filter(|id| list.routes.iter().any(|one| one.id == *id))
        .unwrap_or_default();
    let at = field(query.as_bytes(), "slot").map_or(Some(0), |slot| {
        stop.slots.iter().position(|one| name(one) == slot)
    });
    let link = |slot: &str| format!("{PATH}/{id}?route={route}&slot={slot}");
    let condition = user
        .machines(&id)
        .await?
        .pop()
        .and_then(|view| view.condition)
        .unwrap_or_default();
    let main = html! {
        h1 data-still { "Fill " (id) }
        @if let Some(at) = at { (visit(&stop.slots[at], &link(stop.slots.get(at + 1).map_or("", name)))) }
        @else { p class="mark take" role="status" id="done" { "That was the last slot." } }
        div class="acts" { a class={"act" @if at.is_some() { " third" }} id="back" href={(PATH) "?route=" (route)} { "Back to the pick list" } }
        section {
            h2 { "In the machine" }
            ul class="rows" {
                @for one in &stop.slots {
                    @let slot = one.slot.clone().unwrap_or_default();
                    li { a href=(link(&slot.slot)) { (slot.slot) " " (one.product_name) } span { (slot.stock + slot.held) " of " (slot.capacity) } }
                }
                @for one in &condition.readings { li class=[one.alarm.then_some("fault")] { (one.words) } }
                @for one in &condition.cash { li { (cash::inside(one)) } }
            }
        }
        @if !stop.visits.is_empty() { (history(&stop.visits)) }
    };
    Ok(user.page(&format!("Fill {id}"), &main))
}

fn visit(one: &PickSlot, next: &str) -> Markup {
    let slot = one.slot.clone().unwrap_or_default();
    let expected = slot.stock + slot.held;
    let body = json!({"machine_id": slot.machine_id, "slot": slot.slot, "expected": expected});
    html! {
        section id={"slot-" (slot.slot)} {
            h2 { (slot.slot) " " (one.product_name) }
            p class="quiet" {
                "Expected: " (expected) " of " (slot.capacity) "."
                @if one.lots.iter().any(|lot| !lot.name.is_empty() || !lot.best_before.is_empty()) {
                    @for lot in &one.lots { " " (stock::lot(lot)) "." }
                }
                @if slot.held > 0 { " Held for purchases that have not ended: " (slot.held) ". Count those as there." }
            }
            @if one.expired > 0 { p class="fault" { "Past their date: " (one.expired) ". Take them out." } }
            (form::signed_then("slot.visit", &body, next, &html! {
                div class="choices" {
                    (form::count("I find", "counted", expected.into()))
                    (form::count("I take out", "discarded", one.expired.into()))
                }
                (form::note("Why, if some are missing or spoilt", "reason"))
                div class="choices" {
                    (form::count("I put in", "added", one.bring.into()))
                    (form::note("Their lot", "lot"))
                }
                label { "Best before" input type="date" name="best_before"; }
                div class="acts" {
                    button class="act" id="keep" { "Done" }
                    a class="act third" id="skip" href=(next) { "Skip" }
                }
            }))
        }
    }
}

fn history(visits: &[Visit]) -> Markup {
    html! {
        section id="visits" {
            h2 { "Last counts" }
            ul class="rows" {
                @for one in visits.iter().take(VISITS) {
                    @let recorded = one.said.clone().unwrap_or_default();
                    li {
                        span class="what" { (recorded.slot) ": " (stock::visit(&recorded)) }
                        span class="quiet" { (one.member_id) ", " (time::relative(one.time_ms)) }
                    }
                }
            }
        }
    }
}
