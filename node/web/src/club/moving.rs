//! Exports a whole club as one file, and imports such a file in another federation.

mod file;
mod plan;

use axum::{extract::Path, response::Response};
use dctrl_proto::{
    site::Permission,
    v1::{MembershipImport, Refusal},
};
use maud::html;
use serde_json::json;

use super::{fob_key, upload};
use crate::{
    admin::{Admin, parts},
    common::{error::ErrorPage, posted_form::PostedForm, response::download},
    signing::Plan,
};
use file::ClubFile;

/// `GET /desk/move`
pub(super) async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    admin.require(Permission::Manage)?;
    admin.require_club()?;
    let leave = html! {
        p { (t!("moving-one-file-holds-your")) }
        p { (t!("moving-it-is-not-encrypted")) }
        div class="acts" { a class="act second" href={"/desk/export?site=" (admin.site_id)} download { (t!("moving-export-club")) } }
    };
    let arrive = html! {
        p { (t!("moving-import-such-file-into", club = admin.site_name())) }
        (upload::form(&admin, &t!("moving-exported-club"), ".json,application/json"))
    };
    let content = html! { div class="columns" { (parts::card(&t!("moving-take-it-along"), &html! {}, &leave)) (parts::card(&t!("moving-bring-it-here"), &html! {}, &arrive)) } };
    Ok(admin.show(&t!("moving-move-club"), &html! {}, &content))
}

/// `GET /desk/export`
pub(super) async fn export(admin: Admin) -> Result<Response, ErrorPage> {
    let name = format!("{}-{}.json", admin.site_id, admin.today());
    Ok(download(
        &name,
        "application/json",
        json!(ClubFile::of(&admin).await?).to_string(),
    ))
}

/// `GET /desk/move/{upload}`
pub(super) async fn review(admin: Admin, Path(id): Path<String>) -> Result<Response, ErrorPage> {
    let back = |refusal| ErrorPage::before_payment(refusal, "/desk/move");
    let file = ClubFile::read(&upload::find(&admin, &id)?.bytes).map_err(back)?;
    let notes = plan::of(&admin, &file).await.map_err(back)?.1;
    let count =
        |of: fn(&file::Person) -> usize| file.people.iter().map(of).sum::<usize>().to_string();
    let facts = [
        (t!("moving-exported"), admin.time(file.exported_at_ms)),
        (t!("dues-plans"), file.club.plans.len().to_string()),
        (t!("menu-people"), count(|_| 1)),
        (t!("members-owe-money"), count(|one| one.view.open.len())),
        (t!("menu-balances"), count(|one| one.account.iter().len())),
        (t!("menu-fobs"), count(|one| one.fobs.len())),
    ];
    let content = html! { section {
        (parts::facts(&facts))
        p { (t!("moving-members-keep-their-references")) }
        @for note in &notes { p class="note" { (note) } }
        (admin.composed::<MembershipImport>("move", json!({})).hidden("upload", &id).main().inline(&t!("moving-import-club")))
    } };
    Ok(admin.show_below(
        &t!("moving-check-this-import"),
        &html! { (file.name) },
        &parts::link(&t!("common-cancel"), "/desk/move"),
        &content,
    ))
}

/// `POST /desk/do/move`
pub(super) async fn run(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let file = ClubFile::read(&upload::find(&admin, posted.text("upload"))?.bytes)?;
    let mut plan = plan::of(&admin, &file).await?.0;
    if let Some(seed) = &file.fob_key {
        fob_key::adopt(&admin, seed).await?;
    }
    plan.progress = Some(t!("import-importing-members"));
    Ok(plan
        .saying(t!("moving-imported", club = file.name))
        .then("/desk/members".to_owned()))
}
