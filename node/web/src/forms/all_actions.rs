//! Derived pages for the rare actions that have no place on a page of their own.

use axum::{extract::Path, response::Response};
use dctrl_proto::{
    action::{self, Description},
    site::Permission,
};
use dctrl_ui::{features::actions, text};
use maud::html;
use serde_json::json;

use super::{Choices, Form};
use crate::{
    common::{
        current_user::CurrentUser,
        error::{ErrorPage, not_found},
    },
    registry::REGISTRY,
};

pub(crate) const PATH: &str = "/me/actions";

register! {
    member(PATH, ANY, get(list)).help("reference/actions").under("/me/account")
        .setting(70, || t!("common-more-actions"), || t!("settings-rare-steps-for-experts"),
            |_| true);
    member("/me/actions/{action}", ANY, get(page));
}

fn is_offered(user: &CurrentUser, action: &Description, is_publisher: bool) -> bool {
    if action.name.starts_with("release.") {
        return is_publisher;
    }
    if action.needs_wallet() && !user.site().has_wallet() {
        return false;
    }
    let is_signer = |role: &action::Role| {
        *role == action::Role::Member || user.is(&role.as_str_name().to_lowercase())
    };
    match action.permission {
        Permission::None => action.signers.iter().any(is_signer),
        permission => user.sites(permission).next().is_some(),
    }
}

async fn list(user: CurrentUser) -> Response {
    let title = t!("common-more-actions");
    let addons = user.records(&["addon"]).await.unwrap_or_default().addons;
    let is_publisher = addons.iter().any(|it| it.publisher_id == user.member.id);
    let main = html! {
        h1 data-still { (title) }
        section { ul class="rows" {
            @for action in REGISTRY.rare_actions.values().filter(|action| is_offered(&user, action, is_publisher)) {
                li { a href={(PATH) "/" (action.name)} { (actions::title(action)) } }
            }
        } }
    };
    user.page(&title, &main)
}

async fn page(user: CurrentUser, Path(name): Path<String>) -> Result<Response, ErrorPage> {
    let action = REGISTRY
        .rare_actions
        .values()
        .find(|action| action.name == name);
    let action = action.ok_or_else(|| not_found(t!("all-actions-there-is-no-such")))?;
    let sites = user.own_sites([].into()).await?.sites.into_iter();
    let choices = Choices {
        sites: sites.map(|site| (site.id.into(), site.name)).collect(),
        nodes: user.node_choices().await?,
        ..Choices::default()
    };
    let title = actions::title(action);
    let summary = format!("summary-{}", action.name.replace(['.', '_'], "-"));
    let form = Form::of(action, PATH, json!({}))
        .fields(&[""], &choices)
        .main();
    let main = html! {
        h1 data-still { (title) }
        p { (text::translated(&summary, action.summary)) }
        (form.inline(&title))
        p { a href=(PATH) { (t!("common-back")) } }
    };
    Ok(user.page(&title, &main))
}
