//! The admin page of one machine: its slots, uncertain sales, cash and sensors.

use axum::{extract::Path, response::Response};
use dctrl_proto::{
    action::Payload,
    currency::decimals,
    v1::{
        CashCount, Machine, MachineReset, MachineSet, MachineView, Product, Sats, Slot,
        SlotRestock, SlotSet, Vend, VendResolve,
    },
};
use dctrl_ui::{
    features::{cash, names},
    table::{Cell, Table},
    todo,
};
use maud::{Markup, html};
use serde_json::json;

use super::{machines::status_tag, products};
use crate::{
    admin::{
        Admin,
        parts::{self, Tone},
    },
    common::error::{ErrorPage, not_found},
    forms::Choices,
    forms::Form,
};

register! { member("/desk/machines/{machine}", ANY, get(page)); }

async fn page(mut admin: Admin, Path(id): Path<String>) -> Result<Response, ErrorPage> {
    let view = admin
        .machines(&id)
        .await?
        .pop()
        .ok_or_else(|| not_found(t!("machine-there-is-no-such")))?;
    let machine = view.machine.clone().unwrap_or_default();
    admin.move_to(&machine.site).await?;
    // Whether the machine's site exists decides whose roles count there.
    if admin.site_id != machine.site {
        let sites = admin
            .records_by_id("site", [machine.site.to_string()].into())
            .await?
            .sites;
        admin.own.sites.extend(sites);
    }
    let may = |action| admin.may(action, &machine.site, &admin.own);
    let (mut vends, products) = (admin.uncertain_vends().await?, products::all(&admin).await?);
    vends.retain(|vend| vend.machine_id == machine.id && may(VendResolve::ACTION));
    let (tone, word) = status_tag(&view);
    let subtitle =
        html! { (parts::tag(tone, &word)) " " (dctrl_ui::text::recorded(&view.not_sellable)) };
    let takes_lightning = !admin
        .records_with_sites(&["lightning.node"])
        .await?
        .lightning
        .is_empty();
    let buttons = html! {
        @if view.is_tool_agent { (parts::link(&t!("workshop-tools"), "/desk/workshop")) }
        @if takes_lightning && !view.slots.is_empty() { (parts::link(&t!("stickers-title"), &format!("/desk/machines/{id}/codes"))) }
        @if may(SlotRestock::ACTION) && !view.slots.is_empty() { a class="act" href={"/desk/stock/" (id)} { (t!("common-count-and-fill")) } }
    };
    let content = html! {
        @for vend in &vends { (uncertain(&admin, vend)) }
        @if may(SlotSet::ACTION) { (super::barcodes::unknown(&admin, &view, &products)) }
        @if view.sells() { (slots(&admin, &view, &machine, &products)) }
        div class="columns" {
            (condition(&admin, &view, may(CashCount::ACTION)))
            @if may(MachineSet::ACTION) { (device(&admin, &machine, &names::machine(&view))) }
        }
    };
    Ok(admin.show_below(&names::machine(&view), &subtitle, &buttons, &content))
}

fn uncertain(admin: &Admin, vend: &Vend) -> Markup {
    let resolve = |outcome, reason| {
        admin.form::<VendResolve>(json!({"vend_id": vend.id, "outcome": outcome, "reason": reason}))
    };
    let question = todo::uncertain(vend);
    let content = html! {
        p { (question.detail) }
        @if vend.is_paid_in_cash() { p { (t!("machine-if-it-did-not")) } }
        @if vend.returned_sats > Sats::ZERO { p { (t!("machine-buyer-has-money-back")) } }
        div class="acts" {
            (resolve("Dispensed", "seen at the machine").inline(&t!("machine-it-came-out")))
            (resolve("Credited", "it is still in the machine").inline(&t!("machine-it-did-not")))
        }
    };
    parts::card(&question.title, &html! {}, &content)
}

fn slots(admin: &Admin, view: &MachineView, machine: &Machine, products: &[Product]) -> Markup {
    let may = |action| admin.may(action, &machine.site, &admin.own);
    let choices = Choices {
        products: products
            .iter()
            .map(|it| (it.id.clone(), it.name.clone()))
            .collect(),
        ..admin.choices()
    };
    let buttons = |Slot {
                       slot,
                       product_id,
                       capacity,
                       version,
                       ..
                   }: &Slot| {
        let title = t!("machine-slot", slot = slot);
        let fill = admin.form::<SlotRestock>(json!({"machine_id": machine.id, "slot": slot}));
        let body = json!({"machine_id": machine.id, "slot": slot, "product_id": product_id, "capacity": capacity, "expected_version": version});
        html! {
            @if may(SlotRestock::ACTION) { (fill.fields(&["added", "shrinkage", "reason"], &choices).dialog(&t!("common-fill"), &title, &t!("common-save"))) }
            @if may(SlotSet::ACTION) { (admin.form::<SlotSet>(body).fields(&["product_id", "capacity"], &choices).dialog(&t!("common-change"), &title, &t!("common-save"))) }
        }
    };
    let mut table = Table::new(&[
        t!("common-slot"),
        t!("common-product"),
        t!("common-status"),
        parts::right(&t!("common-in-stock")),
        parts::right(&t!("common-price")),
        String::new(),
    ]);
    for slot in &view.slots {
        let product = products
            .iter()
            .find(|it| it.id == slot.product_id)
            .map(|it| slot.offers(it))
            .unwrap_or_default();
        let jammed = slot.is_jammed().then(|| t!("to-do-slot-jammed"));
        let status = match todo::unserved(machine, &slot.slot).or(jammed) {
            Some(why) => Cell::from("").with_html(
                html! { (parts::tag(Tone::Bad, &t!("machine-cannot-sell"))) small { (why) } },
            ),
            None if slot.stock == 0 => parts::tag_cell((Tone::Warning, t!("machine-sold-out"))),
            None => Cell::from(""),
        };
        table.row([
            Cell::from(&slot.slot),
            parts::link_cell(
                &product.name,
                &format!("/desk/products/{}", slot.product_id),
            ),
            status,
            t!(
                "common-up-of-all",
                up = slot.stock + slot.held,
                all = slot.capacity
            )
            .into(),
            products::price_cell(product.price.as_ref()),
            parts::buttons_cell(&buttons(slot)),
        ]);
    }
    table.sort(0, false);
    let add = html! { @if may(SlotSet::ACTION) && !products.is_empty() { (new_slot(admin, view, machine).fields(&[""], &choices).titled()) } };
    parts::card(
        &t!("common-slots"),
        &add,
        &parts::table_or(&table, &t!("machine-no-product-is-in")),
    )
}

fn condition(admin: &Admin, view: &MachineView, counts_cash: bool) -> Markup {
    let condition = view.condition.clone().unwrap_or_default();
    let content = html! {
        @if condition.readings.is_empty() && condition.cash.is_empty() { p class="quiet" { (t!("machine-it-has-reported-no")) } }
        @for one in &condition.readings { p class=[one.alarm.then_some("fault")] { (dctrl_ui::text::recorded(&one.words)) } }
        @for one in &condition.cash {
            @let choices = Choices { currency: one.currency.clone(), decimals: decimals(&one.currency), ..Choices::default() };
            @let count = admin.form::<CashCount>(json!({"machine_id": condition.machine_id, "currency": one.currency}));
            (parts::row(&cash::inside(one), "", &html! { @if counts_cash { (count.fields(&["counted", "left", "reason"], &choices).titled()) } }))
        }
    };
    parts::card(&t!("machine-sensors-and-cash"), &html! {}, &content)
}

fn device(admin: &Admin, machine: &Machine, name: &str) -> Markup {
    let Machine {
        id,
        site,
        key,
        curve_key,
        enabled,
        ..
    } = machine.clone();
    let switched = Machine {
        id,
        site,
        key,
        curve_key,
        enabled: !enabled,
        ..Machine::default()
    };
    let switch = admin.form::<MachineSet>(json!({"machine": switched}));
    let reset = admin.form::<MachineReset>(json!({"machine_id": machine.id}));
    let reset = reset.grave(t!("machine-do-this-only-if"));
    let content = html! {
        p {
            @if machine.heartbeat_at_ms == 0 { (t!("machine-it-has-never-been")) } @else { (t!("machine-last-heard-from-on", time = admin.time(machine.heartbeat_at_ms))) }
        }
        div class="acts" {
            @if enabled {
                (switch.grave(t!("machine-sells-nothing-and-opens", name = name)).dialog(&t!("common-switch-off"), &t!("machine-switch-off", name = name), &t!("common-switch-off")))
            } @else {
                (switch.inline(&t!("machine-switch-on")))
            }
            (reset.titled())
        }
    };
    parts::card(&t!("common-device"), &html! {}, &content)
}

/// The form for a slot that has no product yet. It suggests one that is wired.
fn new_slot(admin: &Admin, view: &MachineView, machine: &Machine) -> Form {
    let served = machine.served.iter().flat_map(|it| &it.slots);
    let mut unused: Vec<&str> = served
        .filter(|name| view.slots.iter().all(|slot| slot.slot != **name))
        .map(String::as_str)
        .collect();
    unused.sort_by_key(|name| dctrl_ui::table::sort_key(name));
    let add = admin.form::<SlotSet>(
        json!({"machine_id": machine.id, "slot": if machine.is_fridge { Some(super::barcodes::free_slot(view)) } else { unused.first().map(ToString::to_string) }, "expected_version": 0}),
    );
    match unused.join(", ") {
        slots if slots.is_empty() => add,
        slots => add.note(t!("machine-these-slots-are-wired", slots = slots)),
    }
}
