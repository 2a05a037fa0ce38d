//! The admin start page, which lists what needs attention, and the admin navigation.
//!
//! Admin pages are for operators, copayers and staff. Their paths start with `/desk`.

use axum::{extract::RawQuery, response::Response};
use dctrl_proto::{
    site::Permission,
    v1::{GetStatusRequest, PayoutState, Refusal, RefusalCode, dctrl_server::Dctrl},
};
use maud::{Markup, html};

use crate::identity::offers;
use crate::money::cover;
use crate::{
    club::{admin_members, doors},
    common::{current_user::CurrentUser, error::ErrorPage, query::field, service},
    community::contracts,
    federation::{decisions, partners},
    hosting::{addons, log, programs, webhooks},
    identity::register,
    money::{lightning_debts, payouts},
    vending::{machine_alerts, pick_list, price_lists},
};

const TITLE: &str = "The desk";

pub(crate) fn require_admin(user: &CurrentUser) -> Result<(), Refusal> {
    if user.has_admin_access() {
        return Ok(());
    }
    let message = "The desk is for operators, copayers and staff, with a key that they have \
                   allowed to work there.";
    Err(Refusal::rule(RefusalCode::Denied, "reader.role", message))
}

/// The links to the admin pages that the user may open.
pub(crate) fn navigation(user: &CurrentUser, current_path: &str) -> Markup {
    let nodes = user
        .caller
        .is_officer()
        .then_some([(partners::PATH, "Partners"), ("/chain", "Nodes")]);
    let manages = user.sites(Permission::Manage).next().map(|_| {
        [
            (programs::PATH, "Programs"),
            (addons::PATH, "Add-ons"),
            (webhooks::PATH, "Webhooks"),
        ]
    });
    let log = user.is("operator").then_some((log::PATH, "Log"));
    let pages = [
        ("/desk", "To do"),
        (pick_list::PATH, "Stock"),
        (price_lists::PATH, "Prices"),
        (doors::PATH, "Doors"),
        (admin_members::PATH, "Members"),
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
                a href=(path) aria-current=[(path == current_path).then_some("page")] { (name) }
            }
        }
    }
}

/// `GET /desk`
pub(crate) async fn page(
    user: CurrentUser,
    RawQuery(query): RawQuery,
) -> Result<Response, ErrorPage> {
    require_admin(&user)?;
    let records = user
        .records_with_sites(&[
            "decision",
            "rules",
            "lightning.",
            "club",
            "program",
            "partner",
            "addon",
        ])
        .await?;
    let status = user
        .call(GetStatusRequest {}, |api, it| api.get_status(it))
        .await?;
    let mut payouts = Vec::new();
    if user.caller.is_officer() {
        payouts = user
            .call(service::list_request(), |api, it| api.list_payouts(it))
            .await?
            .payouts;
        payouts.retain(|one| matches!(one.state(), PayoutState::Proposed | PayoutState::Approved));
    }
    let machines = machine_alerts::sections(&user, &records).await?;
    let cover = cover::load(&user).await?;
    let alerts = html! {
        @for alert in status.alerts.iter().map(|alert| html! { p class="fault alert" { (alert) } }) {
            @if !machines.0.contains(&alert.0) { (alert) }
        }
        @if let Some(it) = &cover { (cover::alerts(it)) }
        @for pause in &records.rules.paused { (decisions::paused(pause, &user, &records.open)) }
        @for payout in &payouts { (payouts::payout_to_approve(payout, &user)) }
        @for open in &records.open { (decisions::decision(open, &user, &records.rules)) }
        (offers::to_answer(&user).await?)
        (contracts::to_sign(&user).await?)
        (machines)
        (pick_list::past_their_date(&user).await?)
        (admin_members::alerts(&user, &records).await?)
        (webhooks::alerts(&user).await?)
        (partners::alerts(&records)) (programs::alerts(&user, &records)) (addons::alerts(&user, &records))
    };
    let code = field(query.unwrap_or_default().as_bytes(), "code");
    let main = html! {
        h1 { (TITLE) }
        (navigation(&user, "/desk"))
        @if alerts.0.is_empty() { p id="calm" { "Nothing needs you now." } }
        (alerts)
        @if let Some(it) = &cover { (cover::section(&user, it)) }
        (lightning_debts::debts(&user, &records, cover.is_none()))
        // In protocol version 0, registering an id that is taken would replace that member's key.
        @if user.is("operator") && status.rules > 0 {
            (register::section(&user.app, code.as_deref()))
            @if cover.is_some() { (decisions::release()) }
            (decisions::stop(&records.rules))
        }
    };
    Ok(user.page(TITLE, &main))
}
