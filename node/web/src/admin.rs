//! The admin start page, which lists what needs attention, and the admin navigation.
//!
//! Admin pages are for operators, copayers and staff. Their paths start with `/desk`.

use axum::{extract::RawQuery, response::Response};
use dctrl_proto::{
    site::Permission,
    v1::{GetStatusRequest, PayoutState, Refusal, RefusalCode, dctrl_server::Dctrl},
};
use maud::{Markup, html};

use crate::{
    club::{admin_members, doors},
    common::{current_user::Holder, error::Fault, query::field, service},
    community::contracts,
    federation::{decisions, partners},
    hosting::{addons, log, programs, webhooks},
    identity::register,
    money::{lightning_debts, payouts},
    vending::{machine_alerts, pick_list, price_lists},
};

const TITLE: &str = "The desk";

pub(crate) fn require_desk(holder: &Holder) -> Result<(), Refusal> {
    if holder.has_desk() {
        return Ok(());
    }
    let message = "The desk is for operators, copayers and staff, with a key that they have \
                   allowed to work there.";
    Err(Refusal::rule(RefusalCode::Denied, "reader.role", message))
}

/// The pages of the desk, of which one is shown.
pub(crate) fn navigation(holder: &Holder, here: &str) -> Markup {
    let nodes = holder
        .caller
        .is_officer()
        .then_some([(partners::HERE, "Partners"), ("/chain", "Nodes")]);
    let manages = holder.sites(Permission::Manage).next().map(|_| {
        [
            (programs::HERE, "Programs"),
            (addons::HERE, "Add-ons"),
            (webhooks::HERE, "Webhooks"),
        ]
    });
    let log = holder.is("operator").then_some((log::HERE, "Log"));
    let pages = [
        ("/desk", "To do"),
        (pick_list::HERE, "Stock"),
        (price_lists::HERE, "Prices"),
        (doors::HERE, "Doors"),
        (admin_members::HERE, "Members"),
        ("/desk/people", "Sites"),
        ("/desk/reports", "Reports"),
    ]
    .into_iter()
    .chain(manages.into_iter().flatten())
    .chain(nodes.into_iter().flatten())
    .chain(log);
    html! {
        nav aria-label=(TITLE) {
            @for (path, name) in pages {
                a href=(path) aria-current=[(path == here).then_some("page")] { (name) }
            }
        }
    }
}

/// `GET /desk`
pub(crate) async fn page(holder: Holder, RawQuery(query): RawQuery) -> Result<Response, Fault> {
    require_desk(&holder)?;
    let facts = holder
        .facts_with_sites(&[
            "decision",
            "rules",
            "lightning.",
            "club",
            "program",
            "partner",
            "addon",
        ])
        .await?;
    let status = holder
        .ask(GetStatusRequest {}, |to, it| to.get_status(it))
        .await?;
    let mut payouts = Vec::new();
    if holder.caller.is_officer() {
        payouts = holder
            .ask(service::rows(), |to, it| to.list_payouts(it))
            .await?
            .payouts;
        payouts.retain(|one| one.state() == PayoutState::Proposed);
    }
    let machines = machine_alerts::machines(&holder, &facts).await?;
    let needs = html! {
        @for alert in status.alerts.iter().map(|alert| html! { p class="fault alert" { (alert) } }) {
            @if !machines.0.contains(&alert.0) { (alert) }
        }
        @for pause in &facts.rules.paused { (decisions::paused(pause, &holder, &facts.open)) }
        @for payout in &payouts { (payouts::payout_to_approve(payout, &holder)) }
        @for open in &facts.open { (decisions::decision(open, &holder, &facts.rules)) }
        (contracts::to_sign(&holder).await?)
        (machines)
        (pick_list::past_their_date(&holder).await?)
        (admin_members::needs(&holder, &facts).await?)
        (webhooks::needs(&holder).await?)
        (partners::needs(&facts)) (programs::needs(&holder, &facts)) (addons::needs(&holder, &facts))
    };
    let code = field(query.unwrap_or_default().as_bytes(), "code");
    let main = html! {
        h1 { (TITLE) }
        (navigation(&holder, "/desk"))
        @if needs.0.is_empty() { p id="calm" { "Nothing needs you now." } }
        (needs)
        (lightning_debts::debts(&holder, &facts))
        // By the first release's rules, an id that is taken would get the new key.
        @if holder.is("operator") && status.rules > 0 {
            (register::register(&holder.shared, code.as_deref()))
            (decisions::stop(&facts.rules))
        }
    };
    Ok(holder.page(TITLE, &main))
}
