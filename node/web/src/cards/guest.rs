//! Lets a guest pay for a vend by card.

use std::sync::Arc;

use axum::{
    Extension,
    extract::{Path, RawQuery, State},
    http::HeaderMap,
    response::Response,
};
use dctrl_cards::{CheckoutPage, Order, Purchase};
use dctrl_http::Client;
use dctrl_proto::v1::{MemberId, Vend};
use dctrl_ui::features::dues;
use maud::{Markup, html};

use crate::{
    AppState, Site,
    common::{
        error::{ErrorPage, invalid},
        memory::owner,
        posted_form::require_same_origin,
        response::{origin, redirect},
    },
    vending::buy::purchase,
};

/// The parameter that says that the guest has come back from Stripe.
pub(crate) const PAID: &str = "card";

register! { public("/pay/{vend}/card", NONE, get(come_back).post(pay)); }

/// The button that leads to Stripe, if the vend can be paid by card here. `query` begins with `?`.
pub(crate) fn button(site: &Site, vend: &Vend, query: &str) -> Markup {
    html! {
        @if let Some((club, amount)) = site.cards.as_ref().and_then(|it| it.price(vend)) {
            form method="post" action={"/pay/" (vend.id) "/card" (query)} {
                button.act.second[vend.takes_bitcoin()] id="by-card" { (t!("cards-pay", amount = dues::amount(&club, amount))) }
            }
        }
    }
}

/// Guests are told apart by their network addresses.
fn guest(client: Option<Extension<Client>>) -> [u8; 32] {
    let address = client.and_then(|it| it.0.0).map(|it| it.to_string());
    owner(&format!("guest {}", address.unwrap_or_default()))
}

async fn pay(
    State(app): State<Arc<AppState>>,
    Path(id): Path<String>,
    RawQuery(query): RawQuery,
    client: Option<Extension<Client>>,
    headers: HeaderMap,
) -> Result<Response, ErrorPage> {
    let site = &app.site;
    let opened = async {
        require_same_origin(&headers)?;
        let vend = site.vend(&id).await?;
        let price = site.cards()?.price(&vend);
        let (club, amount) = price.ok_or_else(|| invalid(t!("cards-not-for-this-purchase")))?;
        super::count(&app, guest(client))?;
        let mut products = site.products([vend.product_id.clone()].into()).await?;
        let name = products
            .pop_first()
            .map(|it| it.1.name)
            .filter(|it| !it.is_empty());
        // The claim code in the query stays here. So Stripe's link back leads to a new choice.
        let page = CheckoutPage {
            title: name.unwrap_or(vend.product_id),
            done_url: format!("{}/pay/{id}/card", origin(site, &headers)),
            back_url: format!("{}/m/{}", origin(site, &headers), vend.machine_id),
            ..CheckoutPage::default()
        };
        let order = Order {
            member_id: MemberId::NONE,
            purchase: Purchase::Vend(amount, id.clone()),
            page,
        };
        super::go_to_checkout(site, &club.site_id, &order).await
    };
    (opened.await).map_err(|why| ErrorPage::before_payment(why, purchase(&id, query.as_deref())))
}

async fn come_back(
    State(app): State<Arc<AppState>>,
    Path(id): Path<String>,
    client: Option<Extension<Client>>,
) -> Result<Response, ErrorPage> {
    let vend = app.site.vend(&id).await?;
    if super::count(&app, guest(client)).is_ok() {
        app.site.cards()?.guest_is_back(&vend.id);
    }
    Ok(redirect(&purchase(&vend.id, Some(&format!("{PAID}=1")))))
}
