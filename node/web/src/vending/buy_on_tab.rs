//! The page on which a member buys from their balance.

use axum::{extract::Path, response::Response};
use dctrl_proto::{
    currency::cash_price,
    site::Permission,
    v1::{GetPricesRequest, MachineView, MemberId, Refusal, Slot, dctrl_server::Dctrl},
};
use dctrl_ui::components::{
    form,
    goods::{self, Good},
};
use dctrl_ui::format::money;
use maud::{Markup, html};
use serde_json::json;

use super::shop;
use crate::common::{current_user::CurrentUser, error::ErrorPage, service::product_ids};
use crate::identity::freeze;

/// With more machines than this, a member first chooses one.
const MACHINES_MAX: usize = 5;

register! {
    member("/me/buy", ANY, get(page).post(submit)).help("members/buy").tab(20, || t!("tabs-buy"));
    member("/me/buy/{machine}", ANY, get(page).post(submit));
}

/// Replaces the public prices with the member's own.
pub(super) async fn own_prices(
    user: &CurrentUser,
    machines: &mut [MachineView],
) -> Result<(), Refusal> {
    for site_id in user.sites(Permission::Buy) {
        let is_there = |view: &MachineView| view.machine.iter().any(|one| one.site == site_id);
        if !machines.iter().any(is_there) {
            continue;
        }
        let request = GetPricesRequest {
            site_id: site_id.clone(),
            member_id: user.member.id.clone(),
        };
        let own = user
            .call(request, |api, it| api.get_prices(it))
            .await?
            .slots;
        let there = machines.iter_mut().filter(|view| is_there(view));
        for slot in there.flat_map(|view| &mut view.slots) {
            if let Some(one) = own
                .iter()
                .find(|one| one.machine_id == slot.machine_id && one.slot == slot.slot)
            {
                slot.price.clone_from(&one.price);
            }
        }
    }
    Ok(())
}

fn choice(machines: &[MachineView]) -> Markup {
    html! {
        ul class="goods" { @for view in machines { @if let Some(machine) = &view.machine {
            li { a class="good" href={"/me/buy/" (machine.id)} { span class="name" { (dctrl_ui::features::names::machine(view)) } } }
        } } }
    }
}

/// `GET /me/buy` and `GET /me/buy/{machine}`
async fn page(user: CurrentUser, machine: Option<Path<String>>) -> Result<Response, ErrorPage> {
    if freeze::is_frozen(&user) {
        return Ok(freeze::cannot_buy(&user).await?);
    }
    let (site, member) = (user.site(), &user.member);
    let id = machine.map(|Path(id)| id).unwrap_or_default();
    let mut machines = user.machines(&id).await?;
    let title = t!("my-balance-buy-something");
    machines.retain(|view| view.sells());
    if machines.len() > MACHINES_MAX {
        return Ok(user.page(&title, &html! { h1 { (title) } (choice(&machines)) }));
    }
    let ids = product_ids(&machines);
    let (status, products) = (site.status().await?, site.products(ids).await?);
    own_prices(&user, &mut machines).await?;
    let main = html! {
        h1 { (title) }
        @for view in &machines {
            h2 { (dctrl_ui::features::names::machine(view)) }
            @let machine = view.machine.clone().unwrap_or_default();
            @let own = user.own_account(&machine.site).await?;
            @if own.is_none() && !site.has_wallet() {
                p class="quiet" { (t!("buy-on-tab-you-have-no-balance")) }
            } @else if machine.is_fridge && own.is_some() {
                div class="acts" { a class="act" href={"/me/fridge/" (machine.id)} { (t!("buy-on-tab-take-something")) } }
            } @else {
                @if !view.not_sellable.is_empty() { p role="status" { (dctrl_ui::text::recorded(&view.not_sellable)) } }
                @if let Some((terms, account)) = &own { p class="quiet" { (t!("buy-on-tab-your-balance-is", balance = money::amount(&terms.currency, account.balance))) } }
                ul class="goods" {
                    @for (slot, good) in shop::goods(&site.photos_in(view).await?, view, &products, &status, own.is_some()) {
                        @let price = own.as_ref().and_then(|(terms, _)| cash_price(&slot.offers(products.get(&slot.product_id)?), &terms.currency));
                        @let is_covered = own.iter().any(|(terms, it)| price.is_some_and(|price| i64::from(price) <= it.balance + it.limit(terms).cast_signed()));
                        // The balance pays first. The tab pays only if its button says so.
                        @match price {
                            Some(price) if is_covered || !site.has_wallet() => li { (button(&slot, &Good { note: String::new(), ..good }, &member.id, &json!({"from_account": true, "amount_max": price}))) },
                            Some(_) => li { (on_tab(&slot, &Good { note: t!("buy-on-tab-from-your-bitcoin-tab", price = good.note), ..good }, &member.id)) },
                            None => li { (on_tab(&slot, &good, &member.id)) },
                        }
                    }
                }
            }
        }
    };
    Ok(user.page(&title, &main))
}

/// A product that a member buys with one tap.
pub(crate) fn on_tab(slot: &Slot, good: &Good, member_id: &MemberId) -> Markup {
    button(
        slot,
        good,
        member_id,
        &json!({"from_tab": true, "price_sats_max": good.sats_max}),
    )
}

/// `way` has the fields of the quote that say how it is paid.
fn button(slot: &Slot, good: &Good, member_id: &MemberId, way: &serde_json::Value) -> Markup {
    if !good.missing.is_empty() {
        return html! { div class="good none" { (goods::inside(good)) } };
    }
    let mut quote = way.clone();
    quote["machine_id"] = json!(slot.machine_id);
    quote["slot"] = json!(slot.slot);
    quote["member_id"] = json!(member_id);
    let id = format!("tab-{}-{}", slot.machine_id, slot.slot);
    let button = html! { button class="good" id=(id) { (goods::inside(good)) } };
    form::signed_then(
        "vend.quote",
        &quote,
        &super::purchases::path(crate::signing::SUBJECT),
        &button,
    )
}
