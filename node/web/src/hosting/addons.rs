//! The admin pages for add-ons: their health, releases and logs.

use axum::{extract::Path, response::Response};
use dctrl_proto::{
    site::Permission,
    v1::{Addon, AddonName, Release, ReleaseName, ReleaseState, local_server::Local},
};
use dctrl_ui::{components::form, features::program};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{navigation, require_desk},
    common::{current_user::Holder, error::Fault, records::Facts, time},
};

pub(crate) const HERE: &str = "/desk/addons";

/// `GET /desk/addons`
pub(crate) async fn page(holder: Holder) -> Result<Response, Fault> {
    require_desk(&holder)?;
    let facts = holder.facts_with_sites(&["addon", "release"]).await?;
    let mut all = Vec::new();
    for addon in &facts.addons {
        all.push(shown(
            addon,
            holder
                .site()
                .premises
                .addon_link(&holder.for_links(), addon)
                .await,
            &holder,
            &facts,
        ));
    }
    let main = html! {
        h1 { "Add-ons" }
        (navigation(&holder, HERE))
        @if all.is_empty() { p { "Your sites have none. An add-on is a container or a small virtual machine that a node runs for a site." } }
        @for one in all { (one) }
        p class="quiet" { code { "dctrl addons set" } " makes one, and " code { "dctrl releases publish" } " gives it something to run." }
    };
    Ok(holder.page("Add-ons", &main))
}

/// Those of the holder's that do not run.
pub(crate) fn needs(holder: &Holder, facts: &Facts) -> Markup {
    html! {
        @for it in facts.addons.iter().filter(|it| holder.has(Permission::Manage, &it.site_id) && program::is_unwell(it)) {
            p class="fault alert" { a href=(HERE) { "Add-on " (it.id) " of " (it.site_id) } ": " (program::health(it)) }
        }
    }
}

fn shown(it: &Addon, link: Option<String>, holder: &Holder, facts: &Facts) -> Markup {
    let releases = facts
        .releases
        .iter()
        .rev()
        .filter(|one| one.publisher_id == it.publisher_id && one.addon_id == it.id);
    html! {
        section id={"addon-" (it.id)} {
            h2 { (it.id) " at " (facts.name_of(&it.site_id)) }
            p class=[program::is_unwell(it).then_some("fault")] { (program::health(it)) }
            p class="quiet" { "Published by " (it.publisher_id) @if it.has_pages { "; its pages are for " (program::shown_to(it.shown_to())) } }
            ul class="rows" { @for one in releases { (release(one, holder)) } }
            div class="acts" {
                @if let Some(link) = link { a class="act" href=(link) { "Open" } }
                @if it.release > 0 && holder.has(Permission::Manage, &it.site_id) { a class="act second" href={(HERE) "/" (it.site_id) "/" (it.id)} { "Log" } }
            }
            @if holder.has(Permission::Manage, &it.site_id) {
                details {
                    summary { "Stop for good" }
                    div class="acts" { (form::button("addon.remove", &json!({"site_id": it.site_id, "id": it.id}), "Remove the add-on")) }
                }
            }
        }
    }
}

fn release(it: &Release, holder: &Holder) -> Markup {
    html! { li {
        span class="what" {
            a href={"/desk/releases/" (it.publisher_id) "/" (it.addon_id) "/" (it.number)} { "Release " (it.number) ": " (it.version) }
            small { (time::time(it.time_ms)) " · " (program::progress(it)) }
        }
        @if it.publisher_id == holder.member.id && it.state() != ReleaseState::RolledBack {
            (form::button("release.undo", &json!({"addon_id": it.addon_id, "number": it.number}), "Take back"))
        }
    } }
}

/// `GET /desk/addons/SITE/ID`
pub(crate) async fn log(
    holder: Holder,
    Path((site_id, id)): Path<(String, String)>,
) -> Result<Response, Fault> {
    let title = format!("Log of {id}");
    let log = holder
        .ask_here(AddonName { site_id, id }, |to, it| to.get_addon_log(it))
        .await?;
    Ok(text(&holder, &title, &log.text))
}

/// `GET /desk/releases/PUBLISHER/ADDON/NUMBER`
pub(crate) async fn build_log(
    holder: Holder,
    Path((publisher_id, addon_id, number)): Path<(String, String, u64)>,
) -> Result<Response, Fault> {
    let title = format!("Build log of release {number} of {addon_id}");
    let log = holder
        .ask_here(
            ReleaseName {
                publisher_id,
                addon_id,
                number,
            },
            |to, it| to.get_build_log(it),
        )
        .await?;
    Ok(text(&holder, &title, &log.text))
}

fn text(holder: &Holder, title: &str, text: &str) -> Response {
    let main = html! {
        h1 { (title) }
        (navigation(holder, HERE))
        @if text.is_empty() { p { "It is empty." } } @else { pre class="log" { (text) } }
    };
    holder.page(title, &main)
}
