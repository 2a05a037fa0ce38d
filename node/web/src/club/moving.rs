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
use plan::Part;

register! {
    member("/desk/move", ANY, with_file(get(page).post(upload::receive))).help("club/move")
        .under("/desk/settings")
        .setting(60, || t!("moving-move-club"), || t!("settings-take-everything-along-to"),
            |it| it.can(Permission::Manage) && it.club().is_some());
    member("/desk/export", OWN, get(export));
    member("/desk/move/{upload}", ANY, get(review));
    member("/desk/do/move", OWN, composed(run));
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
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

async fn export(admin: Admin) -> Result<Response, ErrorPage> {
    let name = format!("{}-{}.json", admin.site_id, admin.today());
    Ok(download(
        &name,
        "application/json",
        ClubFile::write(&admin).await?,
    ))
}

/// The first part after those that are `done` in which something is missing, with the notes.
async fn next(
    admin: &Admin,
    file: &ClubFile,
    parts: &[Part],
    done: usize,
) -> Result<Option<(usize, Vec<String>)>, Refusal> {
    for (at, part) in parts.iter().enumerate().skip(done) {
        let (plan, notes) = plan::of(admin, file, *part).await?;
        if !plan.is_empty() {
            return Ok(Some((at, notes)));
        }
    }
    Ok(None)
}

async fn review(admin: Admin, Path(id): Path<String>) -> Result<Response, ErrorPage> {
    let back = |refusal| ErrorPage::before_payment(refusal, "/desk/move");
    let file = ClubFile::read(&upload::find(&admin, &id)?.bytes).map_err(back)?;
    let (steps, done) = (
        Part::all(&file),
        admin.params.text("done").parse().unwrap_or(0),
    );
    let Some((at, notes)) = next(&admin, &file, &steps, done).await.map_err(back)? else {
        crate::signing::say(&admin, t!("moving-imported", club = file.name));
        return Ok(crate::common::response::redirect("/desk/members"));
    };
    let form = admin
        .composed::<MembershipImport>("move", json!({}))
        .hidden("upload", &id)
        .hidden("part", at);
    let form = form
        .note(t!("moving-step-of", number = at + 1, all = steps.len()))
        .main();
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
        (form.inline(&steps[at].button()))
    } };
    Ok(admin.show_below(
        &t!("moving-check-this-import"),
        &html! { (file.name) },
        &parts::link(&t!("common-cancel"), "/desk/move"),
        &content,
    ))
}

async fn run(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let (id, at) = (
        posted.text("upload"),
        posted.text("part").parse().unwrap_or(0),
    );
    let file = ClubFile::read(&upload::find(&admin, id)?.bytes)?;
    let part = Part::all(&file).get(at).copied().unwrap_or(Part::Club);
    let mut plan = plan::of(&admin, &file, part).await?.0;
    if let Some(seed) = &file.fob_key {
        fob_key::adopt(&admin, seed).await?;
    }
    plan.progress = (part != Part::Club).then(|| t!("import-importing-members"));
    Ok(plan.saying(t!("moving-that-step-is-done")).then(format!(
        "/desk/move/{id}?site={}&done={}",
        admin.site_id,
        at + 1
    )))
}
