//! The admin pages for add-ons: their health, releases and logs.

use axum::{extract::Path, response::Response};
use dctrl_proto::{
    site::Permission,
    v1::{
        Addon, AddonName, MemberId, Release, ReleaseName, ReleaseState, SiteId, local_server::Local,
    },
};
use dctrl_ui::{components::form, features::program};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{navigation, require_admin},
    common::{current_user::CurrentUser, error::ErrorPage, records::Records, time},
};

pub(crate) const PATH: &str = "/desk/addons";

/// `GET /desk/addons`
pub(crate) async fn page(user: CurrentUser) -> Result<Response, ErrorPage> {
    require_admin(&user)?;
    let records = user.records_with_sites(&["addon", "release"]).await?;
    let mut all = Vec::new();
    for addon in &records.addons {
        all.push(section(
            addon,
            user.site()
                .hosting
                .addon_link(&user.link_subject(), addon)
                .await,
            &user,
            &records,
        ));
    }
    let main = html! {
        h1 { "Add-ons" }
        (navigation(&user, PATH))
        @if all.is_empty() { p { "Your sites have none. An add-on is a container or a small virtual machine that a node runs for a site." } }
        @for one in all { (one) }
        p class="quiet" { code { "dctrl addons set" } " makes one, and " code { "dctrl releases publish" } " gives it something to run." }
    };
    Ok(user.page("Add-ons", &main))
}

/// Alerts about the user's add-ons that are not running.
pub(crate) fn alerts(user: &CurrentUser, records: &Records) -> Markup {
    html! {
        @for it in records.addons.iter().filter(|it| user.has(Permission::Manage, &it.site_id) && program::is_unwell(it)) {
            p class="fault alert" { a href=(PATH) { "Add-on " (it.id) " of " (it.site_id) } ": " (program::health(it)) }
        }
    }
}

fn section(it: &Addon, link: Option<String>, user: &CurrentUser, records: &Records) -> Markup {
    let releases = records
        .releases
        .iter()
        .rev()
        .filter(|one| one.publisher_id == it.publisher_id && one.addon_id == it.id);
    html! {
        section id={"addon-" (it.id)} {
            h2 { (it.id) " at " (records.name_of(&it.site_id)) }
            p class=[program::is_unwell(it).then_some("fault")] { (program::health(it)) }
            p class="quiet" { "Published by " (it.publisher_id) @if it.has_pages { "; its pages are for " (program::shown_to(it.shown_to())) } }
            ul class="rows" { @for one in releases { (release(one, user)) } }
            div class="acts" {
                @if let Some(link) = link { a class="act" href=(link) { "Open" } }
                @if it.release > 0 && user.has(Permission::Manage, &it.site_id) { a class="act second" href={(PATH) "/" (it.site_id) "/" (it.id)} { "Log" } }
            }
            @if user.has(Permission::Manage, &it.site_id) {
                details {
                    summary { "Stop for good" }
                    div class="acts" { (form::button("addon.remove", &json!({"site_id": it.site_id, "id": it.id}), "Remove the add-on")) }
                }
            }
        }
    }
}

fn release(it: &Release, user: &CurrentUser) -> Markup {
    html! { li {
        span class="what" {
            a href={"/desk/releases/" (it.publisher_id) "/" (it.addon_id) "/" (it.number)} { "Release " (it.number) ": " (it.version) }
            small { (time::relative(it.time_ms)) " · " (program::progress(it)) }
        }
        @if it.publisher_id == user.member.id && it.state() != ReleaseState::RolledBack {
            (form::button("release.undo", &json!({"addon_id": it.addon_id, "number": it.number}), "Take back"))
        }
    } }
}

/// `GET /desk/addons/SITE/ID`
pub(crate) async fn log(
    user: CurrentUser,
    Path((site_id, id)): Path<(SiteId, String)>,
) -> Result<Response, ErrorPage> {
    let title = format!("Log of {id}");
    let log = user
        .call_hosting(AddonName { site_id, id }, |api, it| api.get_addon_log(it))
        .await?;
    Ok(text(&user, &title, &log.text))
}

/// `GET /desk/releases/PUBLISHER/ADDON/NUMBER`
pub(crate) async fn build_log(
    user: CurrentUser,
    Path((publisher_id, addon_id, number)): Path<(MemberId, String, u64)>,
) -> Result<Response, ErrorPage> {
    let title = format!("Build log of release {number} of {addon_id}");
    let log = user
        .call_hosting(
            ReleaseName {
                publisher_id,
                addon_id,
                number,
            },
            |api, it| api.get_build_log(it),
        )
        .await?;
    Ok(text(&user, &title, &log.text))
}

fn text(user: &CurrentUser, title: &str, text: &str) -> Response {
    let main = html! {
        h1 { (title) }
        (navigation(user, PATH))
        @if text.is_empty() { p { "It is empty." } } @else { pre class="log" { (text) } }
    };
    user.page(title, &main)
}
