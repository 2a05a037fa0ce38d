//! The admin page for creating, checking and revoking API keys.

use axum::response::Response;
use dctrl_auth::api_key::Secrets;
use dctrl_host::clock::now_ms;
use dctrl_proto::{
    api_key::{self, PERSONAL_FIELDS},
    site::Permission,
    v1::{
        ApiKey, ApiKeyCreate, ApiKeyRevoke, ListApiKeysRequest, ListNodesRequest, Refusal,
        dctrl_server::Dctrl,
    },
};
use dctrl_ui::{components::form, text};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{Admin, parts},
    common::{error::ErrorPage, posted_form::PostedForm, response::data_url, time},
    forms::{self, ticks},
    identity::review,
    signing::Plan,
};

register! {
    member("/desk/do/api-key", ANY, composed(create));
    member("/desk/api-keys", ANY, get(page)).help("developers/api-keys").under("/desk/settings")
        .setting(31, || t!("api-keys"), || t!("api-keys-purpose"), |it| it.can(Permission::Manage));
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    admin.require(Permission::Manage)?;
    let request = ListApiKeysRequest {
        site_id: admin.site_id.clone(),
    };
    let keys = admin
        .call(request, |api, it| api.list_api_keys(it))
        .await?
        .keys;
    let add = create_form(&admin);
    let content = html! {
        @if keys.is_empty() { (parts::empty(&t!("api-keys-purpose"), &add)) }
        @for key in &keys { (card(&admin, key)) }
    };
    Ok(admin.show(
        &t!("api-keys"),
        &html! { @if !keys.is_empty() { (add) } },
        &content,
    ))
}

/// What a topic or a personal field is called. A narrower pattern stays as it is.
fn label(name: &str) -> String {
    let id = name
        .replace(".*", "")
        .trim_end_matches('.')
        .replace(['.', '_'], "-");
    text::find(&format!("api-key-reads-{id}"), &[]).unwrap_or_else(|| name.to_owned())
}

fn create_form(admin: &Admin) -> Markup {
    let topics = api_key::topics().filter(|it| *it != "tab" || admin.site().has_wallet());
    let labelled = |name: &str| (name.to_owned(), label(name));
    let others = admin
        .sites(Permission::Manage)
        .filter(|id| **id != admin.site_id);
    let others =
        Vec::from_iter(others.map(|id| (id.to_string(), admin.own.name_of(id).to_owned())));
    let (never, days) = (t!("api-keys-never"), |count: u32| {
        t!("api-keys-in-days", count = count)
    });
    let inputs = html! {
        (ticks(&t!("api-keys-topics"), "_topic", &Vec::from_iter(topics.map(labelled)), &[]))
        (ticks(&t!("api-keys-fields"), "_field", &PERSONAL_FIELDS.map(labelled), &[]))
        (ticks(&t!("api-keys-also-at"), "_site", &others, &[]))
        (form::choice(&t!("api-keys-expires"), "_days", &[("never", &never), ("30", &days(30)), ("365", &days(365))]))
    };
    let form = admin.composed::<ApiKeyCreate>("api-key", json!({}));
    form.note(t!("api-keys-note", site = admin.site_name()))
        .fields(&[""], &admin.choices())
        .with(&inputs)
        .main()
        .titled()
}

async fn create(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let gateway = admin.site().service.gateway();
    let ticked = |name| posted.all(name).into_iter().map(str::to_owned);
    let mut create = ApiKeyCreate {
        site_id: admin.site_id.clone(),
        more_site_ids: ticked("_site").map(Into::into).collect(),
        topics: ticked("_topic").collect(),
        personal_fields: ticked("_field").collect(),
        expires_at_ms: posted.text("_days").parse().map_or(0, time::in_days),
        node: gateway.node_name(),
        ..forms::read("ApiKeyCreate", &posted, &ApiKeyCreate::default())?
    };
    let nodes = admin.call(ListNodesRequest {}, |api, it| api.list_nodes(it));
    let roster = nodes.await?.roster.unwrap_or_default();
    let secrets = Secrets::draw(&mut create);
    let file = secrets.file(&admin.origin, &gateway.identity.genesis, &roster);
    let content = html! {
        p { (t!("api-keys-shown-once")) }
        label { (t!("api-keys-token")) input id="token" readonly value=(secrets.token); }
        label { (t!("api-keys-address")) input id="api-address" readonly value={(admin.origin.trim_end_matches('/')) "/api/v1"}; }
        p { (t!("api-keys-how-to-use", site = admin.site_id)) }
        a class="act" download={(create.id) ".json"} href=(data_url("application/json", &file)) { (t!("api-keys-download")) }
    };
    let mut plan = Plan::of(&create);
    plan.result = parts::card(&t!("api-keys-new"), &html! {}, &content);
    Ok(plan)
}

fn card(admin: &Admin, key: &ApiKey) -> Markup {
    let when = |ms| {
        if ms == 0 {
            t!("api-keys-never")
        } else {
            admin.time(ms)
        }
    };
    let labels = |names: &[String]| Vec::from_iter(names.iter().map(|it| label(it))).join(", ");
    let sites = Vec::from_iter(key.site_ids().map(|id| admin.own.name_of(id)));
    let facts = [
        (t!("api-keys-sites"), sites.join(", ")),
        (t!("api-keys-topics"), labels(&key.topics)),
        (t!("api-keys-fields"), labels(&key.personal_fields)),
        (t!("api-keys-node"), key.node.clone()),
        (
            t!("api-keys-created"),
            format!("{} ({})", when(key.created_at_ms), key.by_id),
        ),
        (t!("api-keys-expires"), when(key.expires_at_ms)),
        (t!("api-keys-last-used"), when(key.used_at_ms)),
    ];
    let content = html! {
        @if key.is_stopped { (review::stopped()) }
        @if key.has_expired(now_ms()) { p class="fault" { (t!("api-keys-has-expired")) } }
        (parts::facts(&facts))
    };
    let revoke = admin.form::<ApiKeyRevoke>(json!({"site_id": key.site_id, "id": key.id}));
    let (word, question) = (
        t!("api-keys-revoke"),
        t!("api-keys-revoke-question", id = key.id),
    );
    let button = revoke
        .grave(t!("api-keys-revoke-warning"))
        .dialog(&word, &question, &word);
    parts::card(&key.id, &button, &content)
}
