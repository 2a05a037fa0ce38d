//! The admin page for pricing scripts: what runs, what has failed, and rolling back.

use axum::response::Response;
use dctrl_proto::{
    site::Permission,
    v1::{Program, ProgramSwitch},
};
use dctrl_ui::{features::program, text::recorded};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{Admin, parts},
    common::error::ErrorPage,
};

register! {
    member("/desk/programs", ANY, get(page)).help("developers/pricing-scripts").under("/desk/settings")
        .setting(40, || t!("common-pricing-scripts"), || t!("settings-your-own-rules-for"),
            |it| it.can(Permission::Manage));
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    let records = admin.records_with_sites(&["program"]).await?;
    let content = html! {
        @if records.programs.is_empty() {
            (parts::empty(&t!("programs-pricing-script-sets-prices"), &parts::link(&t!("common-price-lists"), "/desk/prices")))
        }
        @for it in &records.programs { (card(&admin, it, records.name_of(&it.site_id))) }
    };
    Ok(admin.show(&t!("common-pricing-scripts"), &html! {}, &content))
}

fn card(admin: &Admin, it: &Program, site: &str) -> Markup {
    let manages = admin.has(Permission::Manage, &it.site_id);
    let switch = |version: u32| {
        admin.form::<ProgramSwitch>(json!({"site_id": it.site_id, "id": it.id, "version": version}))
    };
    let content = html! {
        div id={"program-" (it.id)} {
            p { (program::state(it)) }
            @if !it.fault.is_empty() {
                p class="fault" { (recorded(&it.fault)) " " (t!("programs-it-has-failed-since", time = admin.time(it.fault_ms))) }
            }
            @if !it.trouble.is_empty() { p class="fault" { (recorded(&it.trouble)) } }
            @if !program::memos(it).is_empty() { p class="quiet" { (program::memos(it)) } }
            div class="list" { @for version in it.versions.iter().rev() {
                @let number = version.number;
                @let detail = format!("{} · {} · {}", version.proposed_by, admin.time(version.time_ms), program::terms(&version.terms.clone().unwrap_or_default()));
                @let run = html! { @if manages && number != it.version { (switch(number).inline(&t!("programs-run-version", number = number))) } };
                (parts::row(&t!("programs-version", number = number, digest = hex::encode(&version.digest[..6])), &detail, &run))
            } }
        }
    };
    let buttons =
        html! { @if manages && it.version > 0 { (switch(0).inline(&t!("common-switch-off"))) } };
    parts::card(
        &t!("common-id-at-site", site = site, id = it.id),
        &buttons,
        &content,
    )
}
