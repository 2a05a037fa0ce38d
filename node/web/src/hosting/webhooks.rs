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
    admin::{navigation, require_desk},
    common::{current_user::Holder, error::Fault, time},
};

pub(crate) const HERE: &str = "/desk/webhooks";

/// Those of the sites that the holder manages.
async fn own(holder: &Holder) -> Result<Vec<Webhook>, Refusal> {
    let (mut all, sites) = (
        Vec::new(),
        holder
            .sites(Permission::Manage)
            .map(str::to_owned)
            .collect::<Vec<_>>(),
    );
    for site_id in sites {
        all.extend(
            holder
                .ask(ListWebhooksRequest { site_id }, |to, it| {
                    to.list_webhooks(it)
                })
                .await?
                .webhooks,
        );
    }
    Ok(all)
}

/// `GET /desk/webhooks`
pub(crate) async fn page(holder: Holder) -> Result<Response, Fault> {
    require_desk(&holder)?;
    let all = own(&holder).await?;
    let named = all.iter().map(|hook| hook.site_id.clone()).collect();
    let facts = holder.own_sites(named).await?;
    let main = html! {
        h1 { "Webhooks" }
        (navigation(&holder, HERE))
        @if all.is_empty() { p { "Your sites have none. A webhook sends what happens at a site to a program of yours." } }
        @for hook in &all { (shown(hook, facts.name_of(&hook.site_id))) }
        p class="quiet" { code { "dctrl webhooks set" } " makes or changes one, and prints its secret." }
    };
    Ok(holder.page("Webhooks", &main))
}

/// Those that have stopped by themselves.
pub(crate) async fn needs(holder: &Holder) -> Result<Markup, Refusal> {
    let all = own(holder).await?;
    Ok(html! {
        @for hook in all.iter().filter(|hook| webhook::needs_a_person(hook)) {
            p class="fault alert" { a href=(HERE) { "Webhook " (hook.id) " of " (hook.site_id) } ": " (webhook::state(hook)) }
        }
    })
}

fn shown(hook: &Webhook, site: &str) -> Markup {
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
                @if hook.failures > 0 && !hook.paused && !hook.taken { " Next: " (time::time(hook.due_ms)) }
            }
            p class="quiet" { (webhook::scope(hook)) @if hook.delivered > 0 { ", the last on " (time::time(hook.delivered_ms)) } }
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
