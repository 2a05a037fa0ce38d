//! The admin page for partner federations: contracts, open sites and amounts due.

use axum::response::Response;
use dctrl_host::clock::now_ms;
use dctrl_proto::{
    site::Permission,
    v1::{Partner, Sats},
};
use dctrl_ui::{components::form, features::partner};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{navigation, require_admin},
    common::{confirm, current_user::CurrentUser, error::ErrorPage, records::Records},
};

pub(crate) const PATH: &str = "/desk/partners";

/// `GET /desk/partners`
pub(crate) async fn page(user: CurrentUser) -> Result<Response, ErrorPage> {
    require_admin(&user)?;
    let records = user.records_with_sites(&["partner"]).await?;
    let main = html! {
        h1 { "Partners" }
        (navigation(&user, PATH))
        @if records.partners.is_empty() { p { "There are none. By a contract with another federation, its members are guests here, and yours there." } }
        @for it in &records.partners { (section(&user, it, &records)) }
        p class="quiet" { code { "dctrl partners propose" } " proposes a contract, or other terms." }
    };
    Ok(user.page("Partners", &main))
}

pub(crate) fn alerts(records: &Records) -> Markup {
    html! {
        @for it in &records.partners { @for need in partner::needs(it, now_ms()) {
            p class="fault alert" { a href=(PATH) { "Partner " (it.id) } ": " (need) }
        } }
    }
}

fn section(user: &CurrentUser, it: &Partner, records: &Records) -> Markup {
    let body = json!({"partner_id": it.id});
    html! {
        section id={"partner-" (it.id)} {
            h2 { (it.name()) " (" (it.id) ")" }
            dl { @for (name, words) in partner::rows(it) { dt { (name) } dd { (words) } } }
            @for need in partner::needs(it, now_ms()) { p class="fault" { (need) } }
            ul class="rows" { @for site in user.sites(Permission::Manage) {
                @let close = it.site_ids.iter().any(|id| id == site);
                li class="site" {
                    span { (records.name_of(site)) }
                    (form::button("partner.open", &json!({"partner_id": it.id, "site_id": site, "close": close}), if close { "Close to its members" } else { "Open to its members" }))
                }
            } }
            div class="acts" {
                @if it.due_to_them_sats > Sats::ZERO && (user.is("operator") || user.is("copayer")) { (form::button("partner.pay", &body, "Propose the payout")) }
                @if user.is("operator") { (form::button("partner.settle", &body, "Make a statement now")) }
            }
            @if user.is("operator") && it.ended_by.is_empty() {
                div class="end" { (confirm::button_with_warning("End the contract", "Guests are shut out on both sides, and their purses go home. To begin again takes a decision.", "partner.end", &body)) }
            }
        }
    }
}
