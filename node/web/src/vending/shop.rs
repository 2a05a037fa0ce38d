//! The public list of machines, and the products of each.

use std::{collections::BTreeMap, sync::Arc};

use axum::{
    extract::{Path, State},
    response::Response,
};
use dctrl_proto::v1::{MachineView, Product, Refusal, RefusalCode, Slot, Status};
use dctrl_ui::components::goods::{self, Good};
use dctrl_ui::features::vend;
use maud::{Markup, html};

use super::photos::Photos;
use crate::{
    AppState,
    common::{current_user::Visitor, error::ErrorPage, response::redirect, service::product_ids},
};

register! {
    public("/shop", NONE, get(machines)).help("members/buy");
    public("/m/{machine}", ANY, get(machine)).help("members/buy");
}

pub(crate) async fn machines(State(app): State<Arc<AppState>>) -> Result<Response, ErrorPage> {
    let site = &app.site;
    let mut machines = site.machines("").await?;
    machines.retain(|view| view.sells());
    let main = html! {
        h1 { (t!("menu-machines")) }
        @if machines.is_empty() { p { (t!("contracts-there-are-none-yet")) } }
        ul class="goods" {
            @for view in &machines { li { (machine_card(view)) } }
        }
        p class="quiet" { (t!("shop-for-programs")) " " a href="/api" { (t!("shop-api")) } }
        (crate::common::language::links("/shop"))
    };
    Ok(site.page(&t!("menu-machines"), &main))
}

fn machine_card(view: &MachineView) -> Markup {
    let machine = view.machine.clone().unwrap_or_default();
    let sells = view.not_sellable.is_empty();
    let on_sale = |slot: &&Slot| slot.trouble(Some(&machine)).is_none();
    let full = view.slots.iter().filter(on_sale).count();
    html! {
        a class={"good" (if sells { "" } else { " none" })} href={"/m/" (machine.id)} {
            span class="what" {
                span class="name" { (machine.id) }
                span class="note" {
                    @if !machine.site.is_empty() { (t!("shop-at", site = machine.site)) " " }
                    @if sells { (t!("shop-of-slots-have-something", full = full, total = view.slots.len())) }
                    @else { (t!("shop-not-selling-now")) }
                }
            }
        }
    }
}

/// Describes what each slot of a machine offers now.
pub(crate) fn goods(
    photos: &Photos,
    view: &MachineView,
    products: &BTreeMap<String, Product>,
    status: &Status,
    has_account: bool,
) -> Vec<(Slot, Good)> {
    let machine = view.machine.as_ref();
    let good = |slot: &Slot| {
        let Some(product) = products.get(&slot.product_id) else {
            return Good::empty(&slot.slot);
        };
        let missing = match vend::missing(slot, machine) {
            why if why.is_empty() && !view.not_sellable.is_empty() => t!("shop-not-now"),
            why => why,
        };
        let good = Good::new(&slot.slot, &slot.offers(product), &status.rates, |_| false);
        let needs_no_rate = has_account || status.network.is_empty();
        let good = if needs_no_rate && !good.missing.is_empty() {
            good.in_currency()
        } else {
            good
        };
        Good {
            picture: photos.get(&product.id).cloned().unwrap_or_default(),
            ..good.but(&missing)
        }
    };
    let slots = view.slots.iter();
    slots.map(|slot| (slot.clone(), good(slot))).collect()
}

async fn machine(
    State(app): State<Arc<AppState>>,
    Path(id): Path<String>,
    visitor: Result<Visitor, ErrorPage>,
) -> Result<Response, ErrorPage> {
    let site = &app.site;
    let found = site.machines(&id).await?.into_iter().next();
    let view = found.ok_or_else(|| {
        let message = t!("shop-there-is-no-machine", id = id);
        Refusal::rule(RefusalCode::Notfound, "http.path", message)
    })?;
    if view.door.is_some() {
        return Ok(redirect("/me/fobs"));
    }
    let takes_cards = (site.cards.iter()).any(|it| it.seller(&id.as_str().into()).is_some());
    // Without bitcoin, members buy from their balance, and guests only by card.
    if !site.has_wallet() && (!takes_cards || matches!(visitor, Ok(Visitor::Member(_)))) {
        return Ok(redirect(&format!("/me/buy/{id}")));
    }
    let ids = product_ids(std::slice::from_ref(&view));
    let (status, products) = (site.status().await?, site.products(ids).await?);
    let goods = goods(
        &site.photos_in(&view).await?,
        &view,
        &products,
        &status,
        takes_cards,
    )
    .into_iter();
    let goods: Vec<Good> = goods.map(|(_, good)| good).collect();
    let main = html! {
        h1 { (t!("shop-what-would-you-like")) }
        p class="quiet" { (t!("shop-from-machine", id = id)) }
        @if !view.not_sellable.is_empty() {
            p role="status" { (t!("shop-this-machine-does-not")) " " (dctrl_ui::text::recorded(&view.not_sellable)) }
        }
        (goods::list(&goods, &format!("/m/{id}/buy"), None))
        @if !site.has_wallet() { p { a href={"/me/buy/" (id)} { (t!("cards-members-buy")) } } }
    };
    Ok(site.page(&id, &main))
}
