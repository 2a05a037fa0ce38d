//! The admin page for notices to Matrix, Discord and Slack.

use axum::response::Response;
use dctrl_proto::{
    site::Permission,
    v1::{ChatService, ChatSet, Refusal, Webhook, WebhookStep, WebhookSwitch},
};
use dctrl_ui::text;
use dctrl_workers::webhook::{ChatAddress, Chats, NOTICES};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{Admin, fresh_id, parts},
    common::{
        custodians,
        error::{ErrorPage, invalid, not_found},
        posted_form::PostedForm,
    },
    forms::{Form, ticks},
    signing::Plan,
};

const PATH: &str = "/desk/chats";
const SERVICES: [(ChatService, &str); 3] = [
    (ChatService::Matrix, "Matrix"),
    (ChatService::Discord, "Discord"),
    (ChatService::Slack, "Slack"),
];

register! {
    member(PATH, ANY, get(page)).help("club/chat").under("/desk/settings")
        .setting(29, || t!("chats"), || t!("chats-purpose"), |it| it.can(Permission::Manage) && it.club().is_some());
    member("/desk/do/add-chat", OWN, composed(add));
    member("/desk/do/change-chat", OWN, composed(change));
    member("/desk/do/remove-chat", OWN, composed(remove));
}

/// This node's chats, if it is one of the club's data custodians.
fn chats(admin: &Admin) -> Result<&Chats, Refusal> {
    admin.require(Permission::Manage)?;
    let node = admin.site().service.gateway().node_name();
    let is_custodian = admin.require_club()?.keepers.contains(&node);
    let chats = admin.site().chats.as_ref().filter(|_| is_custodian);
    chats.ok_or_else(|| invalid(t!("chats-need-custodian")))
}

fn notices(chosen: &[String]) -> Markup {
    let all = NOTICES.map(|(topic, name)| (topic.to_owned(), text::name_of("chat-notice", name)));
    ticks(&t!("chats-notices"), "_topic", &all, chosen)
}

fn input(label: String, help: String, name: &str, kind: &str) -> Markup {
    html! { label { (label) " " small { (help) } input type=(kind) name=(name) autocomplete="off" autocapitalize="none" required; } }
}

fn add_form(admin: &Admin, service: ChatService, name: &str) -> Markup {
    let address = match service {
        ChatService::Matrix => html! {
            (input(t!("chats-homeserver"), t!("chats-homeserver-help"), "_server", "text"))
            (input(t!("chats-room"), t!("chats-room-help"), "_room", "text"))
            label { (t!("chats-user")) " " small { (t!("chats-user-help")) } input name="_user" autocomplete="off" autocapitalize="none"; }
            (input(t!("chats-token"), t!("chats-token-help"), "_secret", "password"))
        },
        ChatService::Discord => input(
            t!("chats-url"),
            t!("chats-url-discord"),
            "_secret",
            "password",
        ),
        _ => input(
            t!("chats-url"),
            t!("chats-url-slack"),
            "_secret",
            "password",
        ),
    };
    let title = t!("chats-add", service = name);
    (admin.composed::<ChatSet>("add-chat", json!({})))
        .hidden("_service", name)
        .note(t!("chats-add-note"))
        .with(&input(
            t!("chats-name"),
            t!("chats-name-help"),
            "_name",
            "text",
        ))
        .with(&address)
        .with(&notices(&[]))
        .dialog(&title, &title, &t!("chats-connect"))
}

/// What a chat's card has besides what all webhooks have: its notices, and the form that removes it.
pub(super) fn details(admin: &Admin, hook: &Webhook) -> (Markup, Form) {
    let chosen = NOTICES
        .iter()
        .filter(|it| hook.topics.iter().any(|topic| topic == it.0));
    let names = Vec::from_iter(chosen.map(|it| text::name_of("chat-notice", it.1)));
    let target = |name: &str| format!("/desk/do/{name}?site={}", hook.site_id);
    let change = admin
        .form::<ChatSet>(json!({}))
        .to(target("change-chat"))
        .hidden("_id", &hook.id);
    let word = t!("chats-choose-notices");
    let content = html! {
        p { (names.join(" · ")) }
        div class="acts" { (change.with(&notices(&hook.topics)).dialog(&word, &word, &t!("common-save"))) }
    };
    let remove = admin
        .form::<WebhookSwitch>(json!({}))
        .to(target("remove-chat"));
    (content, remove.hidden("_id", &hook.id))
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    admin.require(Permission::Manage)?;
    let site_id = &admin.require_club()?.site_id;
    let mut all = admin.site_webhooks(site_id).await?;
    all.retain(|it| it.chat.is_some());
    let elsewhere = admin
        .site()
        .service
        .custodians_elsewhere(site_id.clone())
        .await?;
    let add = html! {
        @if let Err(why) = chats(&admin) { p class="notice" { (why.message) " " (custodians::links(&elsewhere, PATH)) } }
        @else { @for (service, name) in SERVICES { (add_form(&admin, service, name)) } }
    };
    let content = html! {
        @if all.is_empty() { (parts::empty(&t!("chats-intro"), &add)) }
        div class="stack" { @for hook in &all { (super::webhooks::card(&admin, hook)) } }
    };
    Ok(admin.show(
        &t!("chats"),
        &html! { @if !all.is_empty() { (add) } },
        &content,
    ))
}

fn topics(posted: &PostedForm) -> Result<Vec<String>, Refusal> {
    let topics = Vec::from_iter(posted.all("_topic").into_iter().map(str::to_owned));
    Some(topics)
        .filter(|it| !it.is_empty())
        .ok_or_else(|| invalid(t!("chats-choose-one")))
}

async fn add(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let (chats, site_id, topics) = (chats(&admin)?, &admin.site_id, topics(&posted)?);
    let service = SERVICES.iter().find(|it| it.1 == posted.text("_service"));
    let service = service.map(|it| it.0).unwrap_or_default();
    let secret = posted.text("_secret");
    let address = match service {
        ChatService::Matrix => {
            let [server, room, user] = ["_server", "_room", "_user"].map(|it| posted.text(it));
            ChatAddress::of_room(server, room, user, secret)?
        }
        _ => ChatAddress::of_webhook(secret)?,
    };
    if admin.own_status().await?.is_standby {
        return Err(invalid(t!("chats-not-on-standby")));
    }
    admin.count_setup_step()?;
    let (hooks, url) = (admin.site_webhooks(site_id).await?, address.origin());
    // Forms that were never signed leave their addresses behind.
    chats.keep_only(site_id, &hooks).await?;
    let greeting = t!("notice-connected", club = admin.site_name());
    let plan = Plan::of(&ChatSet {
        site_id: site_id.clone(),
        id: fresh_id(posted.text("_name"), |id| {
            hooks.iter().any(|it| it.id == id)
        }),
        chat: Some(chats.connect(site_id, service, address, &greeting).await?),
        url,
        topics,
    });
    Ok(plan.saying(t!("chats-connected")))
}

/// The chat that a form is about, and the club's other webhooks.
async fn find(admin: &Admin, posted: &PostedForm) -> Result<(Webhook, Vec<Webhook>), Refusal> {
    admin.require(Permission::Manage)?;
    let mut all = admin.site_webhooks(&admin.site_id).await?;
    let hook = all.extract_if(.., |it| it.id == posted.text("_id")).next();
    Ok((
        hook.ok_or_else(|| not_found(t!("chats-no-such-chat")))?,
        all,
    ))
}

async fn change(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let (hook, _) = find(&admin, &posted).await?;
    Ok(Plan::of(&ChatSet {
        site_id: hook.site_id,
        id: hook.id,
        url: hook.url,
        topics: topics(&posted)?,
        chat: hook.chat,
    }))
}

async fn remove(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let (hook, others) = find(&admin, &posted).await?;
    if let Ok(chats) = chats(&admin) {
        chats.keep_only(&hook.site_id, &others).await?;
    }
    let plan = Plan::of(&WebhookSwitch {
        site_id: hook.site_id,
        id: hook.id,
        step: WebhookStep::Remove.into(),
    });
    Ok(plan.saying(t!("chats-removed")))
}
