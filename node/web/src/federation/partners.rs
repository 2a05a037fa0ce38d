//! The admin page for partner federations: contracts, open sites and amounts due.

use axum::response::Response;
use dctrl_host::clock::now_ms;
use dctrl_proto::{site::Permission, v1::Partner};
use dctrl_ui::{components::form, features::partner};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{navigation, require_desk},
    common::{confirm, current_user::Holder, error::Fault, records::Facts},
};

pub(crate) const HERE: &str = "/desk/partners";

/// `GET /desk/partners`
pub(crate) async fn page(holder: Holder) -> Result<Response, Fault> {
    require_desk(&holder)?;
    let facts = holder.facts_with_sites(&["partner"]).await?;
    let main = html! {
        h1 { "Partners" }
        (navigation(&holder, HERE))
        @if facts.partners.is_empty() { p { "There are none. By a contract with another federation, its members are guests here, and yours there." } }
        @for it in &facts.partners { (shown(&holder, it, &facts)) }
        p class="quiet" { code { "dctrl partners propose" } " proposes a contract, or other terms." }
    };
    Ok(holder.page("Partners", &main))
}

pub(crate) fn needs(facts: &Facts) -> Markup {
    html! {
        @for it in &facts.partners { @for need in partner::needs(it, now_ms()) {
            p class="fault alert" { a href=(HERE) { "Partner " (it.id) } ": " (need) }
        } }
    }
}

fn shown(holder: &Holder, it: &Partner, facts: &Facts) -> Markup {
    let body = json!({"partner_id": it.id});
    html! {
        section id={"partner-" (it.id)} {
            h2 { (it.name()) " (" (it.id) ")" }
            dl { @for (name, words) in partner::rows(it) { dt { (name) } dd { (words) } } }
            @for need in partner::needs(it, now_ms()) { p class="fault" { (need) } }
            ul class="rows" { @for site in holder.sites(Permission::Manage) {
                @let close = it.site_ids.iter().any(|id| id == site);
                li class="site" {
                    span { (facts.name_of(site)) }
                    (form::button("partner.open", &json!({"partner_id": it.id, "site_id": site, "close": close}), if close { "Close to its members" } else { "Open to its members" }))
                }
            } }
            div class="acts" {
                @if it.due_to_them_sats > 0 && (holder.is("operator") || holder.is("copayer")) { (form::button("partner.pay", &body, "Propose the payout")) }
                @if holder.is("operator") { (form::button("partner.settle", &body, "Make a statement now")) }
            }
            @if holder.is("operator") && it.ended_by.is_empty() {
                div class="end" { (confirm::weighty("End the contract", "Guests are shut out on both sides, and their purses go home. To begin again takes a decision.", "partner.end", &body)) }
            }
        }
    }
}
