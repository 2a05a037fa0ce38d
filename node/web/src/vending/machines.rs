//! The admin list of machines.

use axum::response::Response;
use dctrl_proto::{
    site::Permission,
    v1::{LightningDismiss, MachineSet, MachineView, Refusal, SlotVisit},
};
use dctrl_ui::{
    features::{lightning, names},
    table::Table,
};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{
        Admin,
        parts::{self, Tone},
    },
    common::error::ErrorPage,
};

register! {
    member("/desk/machines", ANY, get(page)).help("installers/troubleshooting")
        .menu(Group::Shop, 20, || t!("menu-machines"),
            |it| it.may_read() || it.may_sign::<v1::SlotVisit>());
}

pub(crate) fn status_tag(view: &MachineView) -> (Tone, String) {
    match (view.not_sellable.is_empty(), view.sells()) {
        _ if view.machine.iter().any(|machine| !machine.enabled) => {
            (Tone::Plain, t!("machines-switched-off"))
        }
        (true, false) => (Tone::Good, t!("common-online")),
        (true, true) => (Tone::Good, t!("machines-selling")),
        (false, false) => (Tone::Bad, t!("common-offline")),
        (false, true) => (Tone::Bad, t!("machines-not-selling")),
    }
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    let mut machines = admin.site_machines().await?;
    machines.retain(|view| view.door.is_none());
    let mut table = Table::new(&[
        t!("machines-machine"),
        t!("common-status"),
        t!("common-slots"),
        parts::right(&t!("common-in-stock")),
    ]);
    for view in &machines {
        let empty = view.slots.iter().filter(|slot| slot.stock == 0).count();
        table.row([
            parts::link_cell(
                &names::machine(view),
                &format!(
                    "/desk/machines/{}",
                    view.machine.clone().unwrap_or_default().id
                ),
            ),
            parts::tag_cell(status_tag(view)),
            t!(
                "machines-of-which-empty",
                empty = empty,
                total = view.slots.len()
            )
            .into(),
            view.slots
                .iter()
                .map(|slot| slot.stock)
                .sum::<u32>()
                .to_string()
                .into(),
        ]);
    }
    let pair = html! {
        @if admin.may_sign::<MachineSet>() { a class="act" href="/desk/pair" { (t!("common-pair-machine-or-door")) } }
    };
    let buttons = html! {
        @if !machines.is_empty() { @if admin.may_sign::<SlotVisit>() { (parts::link(&t!("common-pick-list"), "/desk/stock")) } (pair) }
    };
    let content = html! {
        (losses(&admin, &machines).await?)
        @if machines.is_empty() {
            (parts::empty(&t!("machines-there-is-no-machine"), &pair))
        } @else {
            div class="table" { (table.html()) }
        }
    };
    Ok(admin.show(&t!("menu-machines"), &buttons, &content))
}

/// Products that came out although their Lightning payment went back.
async fn losses(admin: &Admin, machines: &[MachineView]) -> Result<Markup, Refusal> {
    let resolves = |id| {
        let mut all = machines.iter().flat_map(|view| &view.machine);
        all.any(|machine| {
            machine.id == id
                && (admin.has(Permission::Resolve, &machine.site) || admin.is("operator"))
        })
    };
    let invoices = admin.records_with_sites(&["lightning."]).await?.invoices;
    Ok(html! {
        @for one in invoices.iter().filter(|one| one.needs_operator()) {
            @if one.operator_id == admin.member.id || resolves(&one.machine_id) {
                @let dismiss = admin.form::<LightningDismiss>(json!({"invoice_id": one.id})).inline(&t!("machines-i-have-seen-it"));
                (parts::card(&t!("to-do-product-came-out-unpaid"), &dismiss, &html! { p class="loss" { (lightning::loss(one)) } }))
            }
        }
    })
}
