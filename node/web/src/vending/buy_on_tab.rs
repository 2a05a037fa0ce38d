//! The page on which a member buys from their balance.

use axum::{extract::Path, response::Response};
use dctrl_proto::{
    site::Permission,
    v1::{GetPricesRequest, MachineView, MemberId, Refusal, Slot, dctrl_server::Dctrl},
};
use dctrl_ui::components::{
    form,
    goods::{self, Good},
};
use maud::{Markup, html};
use serde_json::json;

use super::shop;
use crate::common::{current_user::CurrentUser, error::ErrorPage, service::product_ids};

/// Replaces the public prices with the member's own.
async fn own_prices(user: &CurrentUser, machines: &mut [MachineView]) -> Result<(), Refusal> {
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

/// `GET /me/buy` and `GET /me/buy/{machine}`
pub(crate) async fn page(
    user: CurrentUser,
    machine: Option<Path<String>>,
) -> Result<Response, ErrorPage> {
    let (site, member) = (user.site(), &user.member);
    let id = machine.map(|Path(id)| id).unwrap_or_default();
    let mut machines = user.machines(&id).await?;
    let ids = product_ids(&machines);
    let (status, products) = (site.status().await?, site.products(ids).await?);
    own_prices(&user, &mut machines).await?;
    let main = html! {
        h1 { "Buy on the tab" }
        @for view in machines.iter().filter(|view| view.door.is_none()) {
            h2 { (dctrl_ui::features::names::machine(view)) }
            @if !view.not_sellable.is_empty() { p role="status" { (view.not_sellable) } }
            ul class="goods" {
                @for (slot, good) in shop::goods(&site.photos_in(view).await?, view, &products, &status) {
                    li { (on_tab(&slot, &good, &member.id)) }
                }
            }
        }
    };
    Ok(user.page("Buy on the tab", &main))
}

/// A product that a member buys with one tap.
pub(crate) fn on_tab(slot: &Slot, good: &Good, member_id: &MemberId) -> Markup {
    if !good.missing.is_empty() {
        return html! { div class="good none" { (goods::inside(good)) } };
    }
    let quote = json!({
        "machine_id": slot.machine_id,
        "slot": slot.slot,
        "member_id": member_id,
        "from_tab": true,
        "price_sats_max": good.sats_max,
    });
    let id = format!("tab-{}-{}", slot.machine_id, slot.slot);
    let button = html! { button class="good" id=(id) { (goods::inside(good)) } };
    form::signed_then("vend.quote", &quote, "/me", &button)
}
