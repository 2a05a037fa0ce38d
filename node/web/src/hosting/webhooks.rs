//! The admin page for adding, checking and pausing webhooks.

use axum::response::Response;
use dctrl_auth::webhook::Secret;
use dctrl_proto::{
    site::Permission,
    v1::{ListNodesRequest, Refusal, Webhook, WebhookSet, WebhookSwitch, dctrl_server::Dctrl},
};
use dctrl_ui::features::webhook;
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{Admin, parts},
    common::{error::ErrorPage, posted_form::PostedForm},
    forms,
    signing::Plan,
};

register! {
    member("/desk/do/webhook", ANY, composed(save));
    member("/desk/webhooks", ANY, get(page)).help("developers/webhooks").under("/desk/settings")
        .setting(30, || t!("common-webhooks"), || t!("settings-send-what-happens-here"),
            |it| it.can(Permission::Manage));
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    let mut all = Vec::new();
    for site_id in admin.sites(Permission::Manage).cloned().collect::<Vec<_>>() {
        all.extend(admin.site_webhooks(&site_id).await?);
    }
    let add = admin
        .composed::<WebhookSet>("webhook", json!({}))
        .note(t!("webhooks-this-node-sends-events"));
    let add = html! { @if admin.can(Permission::Manage) { (add.fields(&[""], &admin.choices()).main().titled()) } };
    let content = html! {
        @if all.is_empty() { (parts::empty(&t!("webhooks-webhook-sends-what-happens"), &add)) }
        @for hook in &all { (card(&admin, hook)) }
    };
    Ok(admin.show(
        &t!("common-webhooks"),
        &html! { @if !all.is_empty() { (add) } },
        &content,
    ))
}

async fn save(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let mut set = forms::read(
        "WebhookSet",
        &posted,
        &WebhookSet {
            site_id: admin.site_id.clone(),
            ..WebhookSet::default()
        },
    )?;
    let roster = admin
        .call(ListNodesRequest {}, |api, it| api.list_nodes(it))
        .await?
        .roster
        .unwrap_or_default();
    let own = roster
        .nodes
        .into_iter()
        .filter_map(|one| one.node)
        .filter(|node| node.key == admin.site().identity.public_key());
    let secret;
    (secret, set.senders) = Secret::fresh(&set.site_id, &set.id, &Vec::from_iter(own));
    Ok(Plan::of(&set).saying(t!(
        "webhooks-saved-webhook-give-its",
        secret = secret.text()
    )))
}

pub(super) fn card(admin: &Admin, hook: &Webhook) -> Markup {
    let step = |step: &str| {
        admin.form::<WebhookSwitch>(json!({"site_id": hook.site_id, "id": hook.id, "step": step}))
    };
    let is_failing = hook.failures > 0 || webhook::needs_a_person(hook);
    let is_due = hook.failures > 0 && !hook.paused && !hook.taken;
    let (scope, remove) = match hook.chat {
        Some(_) => super::chats::details(admin, hook),
        None => (
            html! { p class="quiet" { (webhook::scope(hook)) } },
            step("Remove"),
        ),
    };
    let content = html! {
        div id={"webhook-" (hook.site_id) "-" (hook.id)} {
            p class="prose" { code { (hook.url) } }
            p class=[is_failing.then_some("fault")] { (webhook::state(hook)) }
            (scope)
            (parts::facts(&[
                (t!("webhooks-next-try"), if is_due { admin.time(hook.due_ms) } else { String::new() }),
                (t!("webhooks-last-delivery"), if hook.delivered > 0 { admin.time(hook.delivered_ms) } else { String::new() }),
            ]))
            div class="acts" {
                @if hook.paused {
                    (step("Resume").inline(&t!("webhooks-resume")))
                } @else {
                    @if is_failing { (step("Resume").inline(&t!("webhooks-try-now"))) }
                    (step("Pause").inline(&t!("webhooks-pause")))
                }
                @let warning = t!("webhooks-events-that-wait-are");
                (step("Skip").grave(warning.clone()).dialog(&t!("webhooks-skip-to-new-events"), &t!("webhooks-skip-to-new-events"), &t!("common-skip")))
                (remove.grave(warning).dialog(&t!("common-remove"), &t!("common-remove-name-question", name = hook.id), &t!("common-remove")))
            }
        }
    };
    parts::card(
        &t!(
            "common-id-at-site",
            id = hook.id,
            site = admin.own.name_of(&hook.site_id)
        ),
        &html! {},
        &content,
    )
}
