//! The admin page that lists what to take from the store to each machine.

use axum::{extract::RawQuery, response::Response};
use dctrl_proto::{
    action::Payload,
    v1::{
        GetPickListRequest, MachineId, PickList, PickSlot, PickStop, Refusal, SlotVisit,
        dctrl_server::Dctrl,
    },
};
use dctrl_ui::components::form;
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{navigation, require_admin},
    common::{current_user::CurrentUser, error::ErrorPage, query::field, records::Records},
};

pub(crate) const PATH: &str = "/desk/stock";

/// Loads the stops that the user may restock, with their sites. The API may return more.
pub(crate) async fn own(
    user: &CurrentUser,
    request: GetPickListRequest,
) -> Result<(PickList, Records), Refusal> {
    let mut list = user.call(request, |api, it| api.get_pick_list(it)).await?;
    let named = list
        .stops
        .iter()
        .map(|stop| stop.site.to_string())
        .collect();
    let records = user.records_by_id("site", named).await?;
    list.stops
        .retain(|stop| user.may(SlotVisit::ACTION, &stop.site, &records));
    Ok((list, records))
}

fn units(stop: &PickStop, of: fn(&PickSlot) -> u32) -> u32 {
    stop.slots.iter().map(of).sum()
}

/// The alerts about expired goods, for the admin start page.
pub(crate) async fn past_their_date(user: &CurrentUser) -> Result<Markup, Refusal> {
    let (list, _) = own(user, GetPickListRequest::default()).await?;
    Ok(html! {
        @for stop in list.stops.iter().filter(|stop| units(stop, |one| one.expired) > 0) {
            section {
                h2 { "Past their date in " (stop.machine_id) ": " (units(stop, |one| one.expired)) }
                div class="acts" { a class="act second" href={(PATH) "/" (stop.machine_id)} { "Take them out" } }
            }
        }
    })
}

/// `GET /desk/stock`
pub(crate) async fn page(
    user: CurrentUser,
    RawQuery(query): RawQuery,
) -> Result<Response, ErrorPage> {
    require_admin(&user)?;
    let route = field(query.unwrap_or_default().as_bytes(), "route").unwrap_or_default();
    let (list, records) = own(
        &user,
        GetPickListRequest {
            route_id: route.clone(),
            machine_id: MachineId::NONE,
        },
    )
    .await?;
    let totals = list.totals();
    let main = html! {
        h1 data-still { "Pick list" }
        (navigation(&user, PATH))
        @if !list.routes.is_empty() {
            nav aria-label="Routes" {
                a href=(PATH) aria-current=[route.is_empty().then_some("page")] { "All machines" }
                @for one in &list.routes {
                    a id={"route-" (one.id)} href={(PATH) "?route=" (one.id)} aria-current=[(one.id == route).then_some("page")] { (one.id) }
                }
            }
        }
        @if list.more { p class="fault" { "Not all machines fit on one list: choose a route." } }
        section id="bring" {
            h2 { "Take along" }
            @if list.stops.is_empty() { p { "There is no machine that you fill." } }
            @else if totals.is_empty() { p { "Nothing: all slots are full." } }
            @for (name, units) in &totals { label class="tick" { input type="checkbox"; span { strong { (units) } " × " (name) } } }
        }
        @for stop in &list.stops {
            section {
                h2 { (stop.machine_id) " at " (records.name_of(&stop.site)) }
                p {
                    (units(stop, |one| one.bring)) " to put in"
                    @if let expired @ 1.. = units(stop, |one| one.expired) { ", " (expired) " past their date" } "."
                }
                div class="acts" {
                    a class="act second" id={"fill-" (stop.machine_id)} href={(PATH) "/" (stop.machine_id) "?route=" (route)} { "Count and fill " (stop.machine_id) }
                }
            }
        }
        @if route.is_empty() && list.stops.len() > 1 { (new_route(&list.stops)) }
    };
    Ok(user.page("Pick list", &main))
}

fn new_route(stops: &[PickStop]) -> Markup {
    /// Longer routes need the command line.
    const STOPS_MAX: usize = 20;
    let machines = stops
        .iter()
        .map(|stop| (stop.machine_id.as_str(), stop.machine_id.as_str()));
    let choices: Vec<_> = [("", "None")].into_iter().chain(machines).collect();
    html! {
        details id="route" {
            summary { "Make or change a route" }
            (form::signed("route.set", &json!({"machine_ids": []}), &html! {
                (form::id("Its name, such as monday: a-z, 0-9 and -", "id"))
                @for number in 1..=stops.len().min(STOPS_MAX) { (form::choice(&format!("Stop {number}"), "machine_ids", &choices)) }
                p class="quiet" { "A route without stops is removed." }
                div class="acts" { button class="act second" { "Keep" } }
            }))
        }
    }
}
