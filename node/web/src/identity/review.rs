//! The list of what dismissed people and lost devices have left behind, which the board confirms or ends.

use std::collections::{BTreeMap, BTreeSet};

use axum::response::Response;
use dctrl_proto::{
    credential::REVIEWED_MAX,
    site::Permission,
    v1::{Credential, CredentialReview, MemberId, Refusal},
};
use dctrl_ui::{
    features::{credential, names::Names},
    table::{Cell, Table},
};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    admin::{
        Admin,
        parts::{self, Tone},
    },
    common::{
        error::{ErrorPage, changed_meanwhile},
        posted_form::PostedForm,
    },
    forms,
    signing::Plan,
};

const PATH: &str = "/desk/review";
/// The rows of one group that are shown at first.
const SHOWN_MAX: usize = 50;

register! {
    member(PATH, ANY, get(page)).help("club/review").under("/desk/settings")
        .setting(21, || t!("review"), || t!("review-purpose"), |it| it.can(Permission::Manage));
    member("/desk/do/review", ANY, composed(review_group));
}

/// What waits at the site, by who has made it and why it waits. The most dangerous come first.
async fn groups(admin: &Admin) -> Result<BTreeMap<String, Vec<Credential>>, Refusal> {
    let prefix = BTreeSet::from([format!("{}/", admin.site_id)]);
    let mut all = admin.records_by_id("credential", prefix).await?.credentials;
    all.sort_by_key(credential::urgency);
    let mut groups = BTreeMap::<String, Vec<Credential>>::new();
    for it in all {
        groups
            .entry(format!("{}/{}", it.by_id, it.doubt))
            .or_default()
            .push(it);
    }
    Ok(groups)
}

/// Leads here from the page on which somebody may just have been dismissed.
pub(crate) async fn notice(admin: &Admin) -> Result<Markup, Refusal> {
    let count = match admin.can(Permission::Manage) {
        true => groups(admin).await?.values().map(Vec::len).sum(),
        false => 0,
    };
    Ok(html! { @if count > 0 {
        p class="notice" { (t!("review-to-do", count = count)) " " a href=(PATH) { (t!("to-do-review")) } }
    } })
}

/// Says on its own page that something has stopped.
pub(crate) fn stopped() -> Markup {
    html! { p class="fault" { (t!("review-has-stopped")) " " a href=(PATH) { (t!("review")) } } }
}

/// Says on a member's page that their address waits.
pub(crate) fn changed_address() -> Markup {
    html! { p class="notice" { (t!("review-address-waits")) " " a href=(PATH) { (t!("review")) } } }
}

fn seen(group: &[Credential]) -> String {
    forms::version(&Vec::from_iter(
        group.iter().map(|it| (it.name(), it.since_ms)),
    ))
}

fn row(admin: &Admin, names: &Names, it: &Credential) -> [Cell; 4] {
    let what = credential::describe(it, names);
    let form = |end| {
        admin.form::<CredentialReview>(
            json!({"site_id": it.site_id, "ids": [it.name()], "end": end}),
        )
    };
    let buttons = html! {
        (form(false).inline(&t!("review-confirm")))
        (form(true).grave(credential::ending(it)).dialog(&t!("review-end"), &what, &t!("review-end")))
    };
    let tone = if it.is_stopped {
        Tone::Bad
    } else {
        Tone::Warning
    };
    [
        match it.member_id.is_empty() {
            true => Cell::from(&what),
            false => parts::link_cell(&what, &format!("/desk/members/{}", it.member_id)),
        },
        if it.made_ms > 1 {
            admin.time_cell(it.made_ms)
        } else {
            Cell::from("")
        },
        parts::tag_cell((tone, credential::status(it, &admin.zone()))),
        parts::buttons_cell(&buttons),
    ]
}

fn card(admin: &Admin, names: &Names, id: &str, group: &[Credential]) -> Markup {
    let shown = if admin.params.text("all") == id {
        group.len()
    } else {
        SHOWN_MAX
    };
    let mut table = Table::new(&[
        t!("review-what"),
        t!("review-made"),
        t!("common-status"),
        String::new(),
    ]);
    for it in group.iter().take(shown) {
        table.row(row(admin, names, it));
    }
    let (count, title) = (group.len(), credential::cause(&group[0], names));
    let form = |end: &str| {
        let form = admin.composed::<CredentialReview>("review", json!({}));
        form.hidden("group", id)
            .hidden("seen", seen(group))
            .hidden("ending", end)
    };
    let (confirm, end) = (
        t!("review-confirm-all", count = count),
        t!("review-end-all", count = count),
    );
    let buttons = html! { @if count > 1 {
        (form("").note(t!("review-confirm-note")).main().dialog(&confirm, &title, &confirm))
        (form("yes").grave(t!("review-end-note", count = count)).dialog(&end, &title, &end))
    } };
    let content = html! {
        (parts::table_or(&table, ""))
        @if count > shown { p { a href=(admin.link(&[("all", id)])) { (t!("review-show-all", count = count)) } } }
    };
    parts::card(&title, &buttons, &content)
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    admin.require(Permission::Manage)?;
    let groups = groups(&admin).await?;
    let ids = groups
        .values()
        .flatten()
        .flat_map(|it| [&it.by_id, &it.member_id]);
    let names = admin
        .full_names(ids.cloned().collect::<BTreeSet<MemberId>>())
        .await?;
    let content = html! {
        @if groups.is_empty() { (parts::empty(&t!("review-none"), &html! {})) } @else {
            p { (t!("review-intro")) }
            div class="stack" { @for (id, group) in &groups { (card(&admin, &names, id, group)) } }
        }
    };
    Ok(admin.show(&t!("review"), &html! {}, &content))
}

/// `POST /desk/do/review` confirms or ends one group, if it is as the page has shown it.
async fn review_group(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let group = groups(&admin)
        .await?
        .remove(posted.text("group"))
        .unwrap_or_default();
    if seen(&group) != posted.text("seen") {
        return Err(changed_meanwhile());
    }
    let (mut plan, end) = (Plan::default(), !posted.text("ending").is_empty());
    for some in group.chunks(REVIEWED_MAX) {
        plan.add(&CredentialReview {
            site_id: admin.site_id.clone(),
            ids: some.iter().map(Credential::name).collect(),
            end,
        });
    }
    Ok(plan.saying(t!("review-done")))
}
