//! The admin page that lists what to take from the store to each machine.

use axum::response::Response;
use dctrl_proto::{
    action::Payload,
    v1::{
        GetPickListRequest, MachineId, PickList, PickSlot, PickStop, Refusal, RouteSet, SlotVisit,
        dctrl_server::Dctrl,
    },
};
use dctrl_ui::{components::form, features::names};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{Admin, parts},
    common::error::ErrorPage,
    forms,
};

pub(super) const PATH: &str = "/desk/stock";
/// How many stops the form for a route has.
const STOPS_MAX: usize = 20;

register! { member(PATH, ANY, get(page)).help("club/restock").under("/desk/machines"); }

/// Loads the stops that the user may restock. The API may return more.
pub(super) async fn own(admin: &Admin, request: GetPickListRequest) -> Result<PickList, Refusal> {
    let mut list = admin.call(request, |api, it| api.get_pick_list(it)).await?;
    let records = admin
        .records_by_id(
            "site",
            list.stops
                .iter()
                .map(|stop| stop.site.to_string())
                .collect(),
        )
        .await?;
    list.stops
        .retain(|stop| admin.may(SlotVisit::ACTION, &stop.site, &records));
    Ok(list)
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    let route = admin.params.text("route");
    let list = own(
        &admin,
        GetPickListRequest {
            route_id: route.to_owned(),
            machine_id: MachineId::NONE,
        },
    )
    .await?;
    let totals = list.totals();
    let bring = html! {
        div id="bring" {
            @if list.stops.is_empty() { p { (t!("pick-list-there-is-no-machine")) } } @else if totals.is_empty() { p { (t!("pick-list-nothing-all-slots-are")) } }
            @for (name, units) in &totals {
                label class="tick" { input type="checkbox"; span { strong { (units) } " × " (name) } }
            }
        }
    };
    let content = html! {
        @if !list.routes.is_empty() {
            nav class="chips" aria-label=(t!("pick-list-routes")) {
                a href=(PATH) aria-current=[route.is_empty().then_some("page")] { (t!("pick-list-all-machines")) }
                @for one in &list.routes {
                    a id={"route-" (one.id)} href={(PATH) "?route=" (one.id)} aria-current=[(one.id == route).then_some("page")] { (names::from_id(&one.id)) }
                }
            }
        }
        @if list.more { p class="fault" { (t!("pick-list-not-all-machines-fit")) } }
        div class="columns" {
            (parts::card(&t!("pick-list-take-along"), &html! {}, &bring))
            (parts::card(&t!("menu-machines"), &html! {}, &html! { div class="list" { @for one in &list.stops { (stop(one, route)) } } }))
        }
    };
    let buttons =
        html! { @if route.is_empty() && list.stops.len() > 1 { (new_route(&admin, &list.stops)) } };
    Ok(admin.show(&t!("common-pick-list"), &buttons, &content))
}

fn stop(stop: &PickStop, route: &str) -> Markup {
    let units = |of: fn(&PickSlot) -> u32| stop.slots.iter().map(of).sum::<u32>();
    let detail = match (units(|one| one.bring), units(|one| one.expired)) {
        (bring, 0) => t!("pick-list-to-put-in", bring = bring),
        (bring, expired) => t!("pick-list-to-put-in-past", bring = bring, expired = expired),
    };
    let id = &stop.machine_id;
    let link = html! { a class="act second" id={"fill-" (id)} href={(PATH) "/" (id) "?route=" (route)} { (t!("common-count-and-fill")) } };
    parts::row(&names::from_id(id), &detail, &link)
}

fn new_route(admin: &Admin, stops: &[PickStop]) -> Markup {
    let machines: Vec<_> = stops
        .iter()
        .map(|stop| {
            (
                stop.machine_id.to_string(),
                names::from_id(&stop.machine_id),
            )
        })
        .collect();
    let fields = html! {
        (form::id(&t!("pick-list-short-name-such-as"), "id"))
        @for number in 1..=stops.len().min(STOPS_MAX) { label { (t!("pick-list-stop", number = number)) (forms::select("machine_ids", &machines, "", true, false)) } }
    };
    let form = admin
        .form::<RouteSet>(json!({"machine_ids": []}))
        .note(t!("pick-list-use-name-of-route"));
    form.with(&fields).dialog(
        &t!("pick-list-plan-route"),
        &t!("pick-list-plan-route"),
        &t!("common-save"),
    )
}
