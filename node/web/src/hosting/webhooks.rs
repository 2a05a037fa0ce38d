//! The admin page for checking and pausing webhooks.

use axum::response::Response;
use dctrl_proto::{
    site::Permission,
    v1::{ListWebhooksRequest, Refusal, Webhook, dctrl_server::Dctrl},
};
use dctrl_ui::{components::form, features::webhook};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{navigation, require_admin},
    common::{current_user::CurrentUser, error::ErrorPage, time},
};

pub(crate) const PATH: &str = "/desk/webhooks";

/// Loads the webhooks of the sites that the user manages.
async fn own(user: &CurrentUser) -> Result<Vec<Webhook>, Refusal> {
    let (mut all, sites) = (
        Vec::new(),
        user.sites(Permission::Manage).cloned().collect::<Vec<_>>(),
    );
    for site_id in sites {
        all.extend(
            user.call(ListWebhooksRequest { site_id }, |to, it| {
                to.list_webhooks(it)
            })
            .await?
            .webhooks,
        );
    }
    Ok(all)
}

/// `GET /desk/webhooks`
pub(crate) async fn page(user: CurrentUser) -> Result<Response, ErrorPage> {
    require_admin(&user)?;
    let all = own(&user).await?;
    let named = all.iter().map(|hook| hook.site_id.clone()).collect();
    let records = user.own_sites(named).await?;
    let main = html! {
        h1 { "Webhooks" }
        (navigation(&user, PATH))
        @if all.is_empty() { p { "Your sites have none. A webhook sends what happens at a site to a program of yours." } }
        @for hook in &all { (section(hook, records.name_of(&hook.site_id))) }
        p class="quiet" { code { "dctrl webhooks set" } " makes or changes one, and prints its secret." }
    };
    Ok(user.page("Webhooks", &main))
}

/// Alerts about webhooks that have stopped by themselves.
pub(crate) async fn alerts(user: &CurrentUser) -> Result<Markup, Refusal> {
    let all = own(user).await?;
    Ok(html! {
        @for hook in all.iter().filter(|hook| webhook::needs_a_person(hook)) {
            p class="fault alert" { a href=(PATH) { "Webhook " (hook.id) " of " (hook.site_id) } ": " (webhook::state(hook)) }
        }
    })
}

fn section(hook: &Webhook, site: &str) -> Markup {
    let step = |step: &str, word| {
        form::button(
            "webhook.switch",
            &json!({"site_id": hook.site_id, "id": hook.id, "step": step}),
            word,
        )
    };
    let is_failing = hook.failures > 0 || webhook::needs_a_person(hook);
    html! {
        section id={"webhook-" (hook.site_id) "-" (hook.id)} {
            h2 { (hook.id) " at " (site) }
            p class="prose" { code { (hook.url) } }
            p class=[is_failing.then_some("fault")] {
                (webhook::state(hook))
                @if hook.failures > 0 && !hook.paused && !hook.taken { " Next: " (time::relative(hook.due_ms)) }
            }
            p class="quiet" { (webhook::scope(hook)) @if hook.delivered > 0 { ", the last on " (time::relative(hook.delivered_ms)) } }
            div class="acts" {
                @if hook.paused { (step("Resume", "Go on")) } @else {
                    @if is_failing { (step("Resume", "Try now")) }
                    (step("Pause", "Pause"))
                }
            }
            details {
                summary { "Give up" }
                p { "What waits is then never sent." }
                div class="acts" { (step("Skip", "Go on with new events")) (step("Remove", "Remove the webhook")) }
            }
        }
    }
}
