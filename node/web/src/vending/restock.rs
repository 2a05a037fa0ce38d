//! The admin page for counting and filling a machine, one slot at a time.

use axum::{extract::Path, response::Response};
use dctrl_proto::v1::{GetPickListRequest, MachineId, PickSlot, SlotVisit};
use dctrl_ui::{
    features::{cash, names, stock},
    table::{Table, sort_key},
};
use maud::{Markup, html};
use serde_json::json;

use super::pick_list::{self, PATH};
use crate::{
    admin::{Admin, parts},
    common::error::{ErrorPage, not_found},
    forms::{self, Form},
};

const VISITS_SHOWN: usize = 20;

register! { member("/desk/stock/{machine}", ANY, get(page)); }

fn name(one: &PickSlot) -> &str {
    one.slot.as_ref().map_or("", |slot| &slot.slot)
}

/// `GET /desk/stock/{machine}`. An empty `slot` means that all slots are done.
async fn page(admin: Admin, Path(id): Path<MachineId>) -> Result<Response, ErrorPage> {
    let mut list = pick_list::own(
        &admin,
        GetPickListRequest {
            machine_id: id.clone(),
            route_id: String::new(),
        },
    )
    .await?;
    let mut stop = list
        .stops
        .pop()
        .ok_or_else(|| not_found(t!("restock-you-fill-no-such")))?;
    stop.slots.sort_by_cached_key(|one| sort_key(name(one)));
    let route = Some(admin.params.text("route"))
        .filter(|id| list.routes.iter().any(|one| one.id == *id))
        .unwrap_or_default();
    let asked = admin.params.pairs().find(|(name, _)| *name == "slot");
    let at = asked.map_or(Some(0), |(_, slot)| {
        stop.slots.iter().position(|one| name(one) == slot)
    });
    let link = |slot: &str| format!("{PATH}/{id}?route={route}&slot={slot}");
    let condition = admin
        .machines(&id)
        .await?
        .pop()
        .and_then(|view| view.condition)
        .unwrap_or_default();
    let inside = html! {
        ul class="rows" {
            @for one in &stop.slots {
                @let slot = one.slot.clone().unwrap_or_default();
                li { a href=(link(&slot.slot)) { (slot.slot) " " (one.product_name) } span { (t!("common-up-of-all", up = slot.stock + slot.held, all = slot.capacity)) } }
            }
            @for one in &condition.readings { li class=[one.alarm.then_some("fault")] { (dctrl_ui::text::recorded(&one.words)) } }
            @for one in &condition.cash { li { (cash::inside(one)) } }
        }
    };
    let visits = &stop.visits[..stop.visits.len().min(VISITS_SHOWN)];
    let table = history(&admin, visits).await?;
    let content = html! {
        div class="columns" {
            @if let Some((at, one)) = at.and_then(|at| Some((at, stop.slots.get(at)?))) {
                (visit(&admin, one, &link(stop.slots.get(at + 1).map_or("", name))))
            } @else {
                p class="note" role="status" id="last" { (t!("restock-that-was-last-slot")) }
            }
            (parts::card(&t!("restock-in-machine"), &html! {}, &inside))
        }
        @if !visits.is_empty() { div id="visits" { (parts::card(&t!("restock-last-counts"), &html! {}, &parts::table_or(&table, ""))) } }
    };
    let back = html! { a class="act second" id="back" href={(PATH) "?route=" (route)} { (t!("restock-back-to-pick-list")) } };
    Ok(admin.show(
        &t!("restock-fill", machine = names::from_id(&id)),
        &back,
        &content,
    ))
}

fn visit(admin: &Admin, one: &PickSlot, next: &str) -> Markup {
    let slot = one.slot.clone().unwrap_or_default();
    let expected = slot.stock + slot.held;
    let body = json!({
        "machine_id": slot.machine_id, "slot": slot.slot, "expected": expected,
        "counted": expected, "discarded": one.expired, "added": one.bring,
    });
    let fields = |paths: &[&str]| forms::inputs("SlotVisit", paths, &body, &admin.choices());
    let fields = html! {
        div class="choices" { (fields(&["counted", "discarded"])) }
        (fields(&["reason"]))
        div class="choices" { (fields(&["added", "lot", "best_before"])) }
    };
    let content = html! {
        p class="quiet" id={"slot-" (slot.slot)} {
            (t!("restock-expected-of", expected = expected, capacity = slot.capacity))
            @if one.lots.iter().any(|lot| !lot.name.is_empty() || !lot.best_before.is_empty()) { @for lot in &one.lots { " " (stock::lot(lot)) "." } }
            @if slot.held > 0 { " " (t!("restock-are-held-for-purchases", count = slot.held)) }
        }
        @if one.expired > 0 { p class="fault" { (t!("restock-past-their-date-take", count = one.expired)) } }
        (Form::new::<SlotVisit>(next, body.clone()).with(&fields).main().inline(&t!("restock-save-and-go-on")))
    };
    parts::card(
        &format!("{} {}", slot.slot, one.product_name),
        &parts::link(&t!("common-skip"), next),
        &content,
    )
}

async fn history(
    admin: &Admin,
    visits: &[dctrl_proto::v1::Visit],
) -> Result<Table, dctrl_proto::v1::Refusal> {
    let people = admin
        .full_names(visits.iter().map(|one| one.member_id.clone()).collect())
        .await?;
    let mut table = Table::new(&[
        t!("common-time"),
        t!("common-slot"),
        t!("common-what-happened"),
        t!("common-who"),
    ]);
    for one in visits {
        let said = one.said.clone().unwrap_or_default();
        table.row([
            admin.time(one.time_ms),
            said.slot.clone(),
            stock::visit(&said),
            people.of(&one.member_id).to_owned(),
        ]);
    }
    Ok(table)
}
