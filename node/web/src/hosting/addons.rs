//! The admin pages for add-ons: their health, releases and logs.

use axum::{extract::Path, response::Response};
use dctrl_proto::{
    site::Permission,
    v1::{
        Addon, AddonName, AddonRemove, AddonSet, MemberId, Release, ReleaseName, ReleaseState,
        ReleaseUndo, SiteId, local_server::Local,
    },
};
use dctrl_ui::features::program;
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{Admin, parts},
    common::{error::ErrorPage, records::Records},
    forms::Choices,
};

register! {
    member("/desk/addons", ANY, get(page)).help("developers/add-ons").under("/desk/settings")
        .setting(50, || t!("common-add-ons"), || t!("settings-services-that-node-runs"),
            |it| it.can(Permission::Manage));
    member("/desk/addons/{site}/{id}", ANY, get(log));
    member("/desk/releases/{publisher}/{addon}/{number}", ANY, get(build_log))
        .help("developers/add-ons")
        .under("/desk/settings");
    rare_action::<v1::ReleasePublish>(70);
    rare_action::<v1::ReleaseUndo>(80);
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    let records = admin.records_with_sites(&["addon", "release"]).await?;
    let mut cards = Vec::new();
    for addon in &records.addons {
        let link = admin
            .site()
            .hosting
            .addon_link(&admin.link_subject(), addon)
            .await;
        cards.push(card(&admin, addon, link, &records));
    }
    let choices = Choices {
        members: admin.picker(&*admin.federation_people().await?, &[]),
        nodes: admin.node_choices().await?,
        ..admin.choices()
    };
    let add = admin
        .form::<AddonSet>(json!({"site_id": admin.site_id}))
        .fields(&["id", "node", "publisher_id", "shown_to"], &choices);
    let add = html! { @if admin.can(Permission::Manage) { (add.main().titled()) } };
    let content = html! {
        @if cards.is_empty() { (parts::empty(&t!("addons-add-on-is-container"), &add)) }
        @for card in &cards { (card) }
    };
    Ok(admin.show(
        &t!("common-add-ons"),
        &html! { @if !cards.is_empty() { (add) } },
        &content,
    ))
}

fn card(admin: &Admin, it: &Addon, link: Option<String>, records: &Records) -> Markup {
    let releases = records
        .releases
        .iter()
        .rev()
        .filter(|one| one.publisher_id == it.publisher_id && one.addon_id == it.id);
    let manages = admin.has(Permission::Manage, &it.site_id);
    let remove = admin
        .form::<AddonRemove>(json!({"site_id": it.site_id, "id": it.id}))
        .grave(t!("addons-it-stops-running-for"));
    let buttons = html! {
        @if let Some(link) = link { a class="act" href=(link) { (t!("common-open")) } }
        @if it.release > 0 && manages { (parts::link(&t!("common-log"), &format!("/desk/addons/{}/{}", it.site_id, it.id))) }
        @if manages { (remove.titled()) }
    };
    let content = html! {
        p id={"addon-" (it.id)} class=[program::is_unwell(it).then_some("fault")] { (program::health(it)) }
        (parts::facts(&[
            (t!("addons-publisher"), it.publisher_id.to_string()),
            (t!("addons-its-pages-are-for"), if it.has_pages { program::shown_to(it.shown_to()).to_owned() } else { String::new() }),
        ]))
        ul class="rows" { @for one in releases { (release(admin, one)) } }
    };
    parts::card(
        &t!(
            "common-id-at-site",
            id = it.id,
            site = records.name_of(&it.site_id)
        ),
        &buttons,
        &content,
    )
}

fn release(admin: &Admin, it: &Release) -> Markup {
    html! {
        li {
            span class="what" {
                a href={"/desk/releases/" (it.publisher_id) "/" (it.addon_id) "/" (it.number)} { (t!("addons-release", number = it.number, version = it.version)) }
                small { (admin.time(it.time_ms)) " · " (program::progress(it)) }
            }
            @if it.publisher_id == admin.member.id && it.state() != ReleaseState::RolledBack {
                (admin.form::<ReleaseUndo>(json!({"addon_id": it.addon_id, "number": it.number})).inline(&t!("addons-roll-back")))
            }
        }
    }
}

async fn log(
    admin: Admin,
    Path((site_id, id)): Path<(SiteId, String)>,
) -> Result<Response, ErrorPage> {
    let title = t!("addons-log-of", id = id);
    let log = admin
        .call_hosting(AddonName { site_id, id }, |api, it| api.get_addon_log(it))
        .await?;
    Ok(text(&admin, &title, &log.text))
}

async fn build_log(
    user: crate::common::current_user::CurrentUser,
    Path((publisher_id, addon_id, number)): Path<(MemberId, String, u64)>,
) -> Result<Response, ErrorPage> {
    let title = t!(
        "addons-build-log-of-release",
        number = number,
        addon_id = addon_id
    );
    let name = ReleaseName {
        publisher_id,
        addon_id,
        number,
    };
    let log = user
        .call_hosting(name, |api, it| api.get_build_log(it))
        .await?;
    // A publisher need not be an admin.
    Ok(user.page(&title, &html! { h1 { (title) } (lines(&log.text)) }))
}

fn text(admin: &Admin, title: &str, text: &str) -> Response {
    admin.show(title, &html! {}, &lines(text))
}

fn lines(text: &str) -> Markup {
    html! { @if text.is_empty() { p { (t!("addons-it-is-empty")) } } @else { pre class="log" lang="en" { (text) } } }
}
