//! A club's legal notice, its privacy notice, and the documents that members accept.

use std::sync::Arc;

use axum::{
    extract::{Path, State},
    response::Response,
};
use dctrl_proto::{
    site::Permission,
    v1::{
        Acceptance, Club, ClubDocument, DocumentSet, DocumentsAccept, Membership, Refusal, SiteId,
    },
};
use dctrl_ui::{components::prose, format::date};
use maud::{Markup, html};
use serde_json::json;

use super::{member::Profile, public_page};
use crate::{
    AppState,
    admin::{Admin, fresh_id, parts},
    common::{
        current_user::{CurrentUser, Visitor},
        error::{ErrorPage, changed_meanwhile, invalid, not_found},
        posted_form::PostedForm,
        query::QueryParams,
    },
    forms::{self, Form},
    signing::Plan,
};

pub(super) const PATH: &str = "/desk/documents";

register! {
    public("/club/{site}/documents/{id}", ANY, get(read));
    member(PATH, ANY, get(page)).help("club/documents").under("/desk/settings")
        .setting(24, || t!("legal-title"), || t!("legal-purpose"), |it| it.club().is_some() && it.can(Permission::Manage));
    member("/desk/do/document", ANY, composed(save));
    section(MyPage::Home, 15, |user| Box::pin(to_accept(user)));
    section(MyPage::Club, 90, |user| Box::pin(async { Ok(links(&user.membership(&user.member.id, false).await?.club.unwrap_or_default())) }));
}

pub(super) fn path(club: &Club, id: &str, version: u32) -> String {
    format!(
        "{}/documents/{id}?version={version}",
        public_page::path(&club.site_id)
    )
}

/// The links to all of a club's documents, for the foot of a page.
pub(super) fn links(club: &Club) -> Markup {
    html! { @if !club.documents.is_empty() {
        p class="legal" { @for it in &club.documents { a href={(public_page::path(&club.site_id)) "/documents/" (it.id)} { (it.title) } " " } }
    } }
}

/// The name and the value of the box that accepts a version. A restore can repeat its number.
pub(super) fn answer(it: &ClubDocument) -> (String, String) {
    (format!("_accept-{}", it.id), it.published_ms.to_string())
}

/// The box that has to be ticked for a document.
pub(super) fn checkbox(club: &Club, it: &ClubDocument, is_ticked: bool) -> Markup {
    let (name, value) = answer(it);
    html! {
        label class="tick" {
            input type="checkbox" name=(name) value=(value) checked[is_ticked] required;
            span { (t!("legal-i-accept")) " " a href=(path(club, &it.id, it.version)) target="_blank" { (it.title) } }
        }
    }
}

async fn read(
    State(app): State<Arc<AppState>>,
    Path((site_id, id)): Path<(SiteId, String)>,
    params: QueryParams,
    visitor: Visitor,
) -> Result<Response, ErrorPage> {
    let (reader_id, reply) = match &visitor {
        Visitor::Member(user) => (
            Some(user.member.id.clone()),
            user.club_reply(&site_id).await?,
        ),
        _ => (None, app.site.public_club(site_id.clone()).await?),
    };
    let found = app
        .site
        .service
        .club_document(reader_id, site_id, id, params.number("version", 0)?)
        .await?;
    let (it, club) = (
        found.ok_or_else(|| not_found(t!("legal-no-such")))?,
        reply.club.clone().unwrap_or_default(),
    );
    let main = html! {
        h1 { (it.title) }
        p class="quiet" {
            (version(&club, &it))
            @if club.documents.iter().all(|now| now.acceptance() != it.acceptance()) { " " strong { (t!("legal-outdated")) } }
        }
        p class="prose" { (prose::linked(&it.text)) }
    };
    Ok(public_page::show(&reply, &it.title, &main))
}

fn version(club: &Club, it: &ClubDocument) -> String {
    t!(
        "legal-version",
        version = it.version,
        day = date::day(&club.clocks().day(it.published_ms).to_string())
    )
}

/// Whether the board still lacks somebody's acceptance of a document.
pub(super) fn lacks(one: &Membership, it: &ClubDocument) -> bool {
    !one.standing().has_ended() && (one.is_asked_for(it) || one.acceptance(&it.id).is_none())
}

async fn to_accept(user: &CurrentUser) -> Result<Markup, Refusal> {
    let reply = user.membership(&user.member.id, false).await?;
    let (club, Some(one)) = (
        reply.club.unwrap_or_default(),
        reply.view.and_then(|it| it.membership),
    ) else {
        return Ok(html! {});
    };
    let open = Vec::from_iter(club.agreements().filter(|it| lacks(&one, it)));
    let documents = Vec::from_iter(open.iter().map(|it| it.acceptance()));
    let form = Form::new::<DocumentsAccept>(
        "/me",
        json!({"member_id": one.member_id, "documents": documents}),
    );
    Ok(html! { @if !open.is_empty() && !user.is_from_staff() {
        section {
            h2 { (t!("legal-please-accept")) }
            (form.with(&html! { @for it in open { (checkbox(&club, it, false)) } }).inline(&t!("membership-accept-label")))
        }
    } })
}

/// The card on a member's admin page: what they have accepted, and when.
pub(super) fn card(admin: &Admin, profile: &Profile) -> Markup {
    let (Some(club), Some(one)) = (admin.club(), &profile.person.view.membership) else {
        return html! {};
    };
    let how = |it: &Acceptance| match profile.names.of(&it.by_id) {
        "" if it.by_email => t!("legal-by-email"),
        "" => t!("legal-by-key"),
        name => t!("legal-on-paper", name = name),
    };
    let title = |id: &String| {
        club.agreements()
            .find(|it| it.id == *id)
            .map_or(id, |it| &it.title)
            .clone()
    };
    let rows = html! {
        @for it in club.agreements().filter(|it| lacks(one, it)) {
            @let form = admin.form::<DocumentsAccept>(json!({"member_id": one.member_id, "documents": [it.acceptance()]})).note(version(club, it));
            (parts::row(&it.title, &t!("legal-not-accepted"), &html! {
                @if admin.can(Permission::People) { (form.quiet().dialog(&t!("legal-record-paper"), &it.title, &t!("common-save"))) }
            }))
        }
        @for it in one.accepted.iter().rev() {
            div class="row" { div {
                a href=(path(club, &it.id, it.version)) { (title(&it.id)) }
                small { (t!("legal-accepted", version = it.version, time = admin.time(it.time_ms), how = how(it))) }
            } }
        }
    };
    html! { @if !rows.0.is_empty() { (parts::card(&t!("legal-agreements"), &html! {}, &html! { div class="list" { (rows) } })) } }
}

fn form(admin: &Admin, it: &ClubDocument) -> Form {
    admin
        .composed::<DocumentSet>("document", json!({}))
        .hidden("id", &it.id)
        .hidden("seen", it.version)
}

fn editor(admin: &Admin, it: &ClubDocument) -> Form {
    let paths = &["title", "text", "asks_members"][..3 - usize::from(it.is_notice())];
    form(admin, it).with(&forms::inputs(
        "DocumentSet",
        paths,
        &json!(it),
        &admin.choices(),
    ))
}

/// A document's row. `head` is an outline to fill in if it has no version yet.
async fn row(admin: &Admin, head: &ClubDocument) -> Result<Markup, Refusal> {
    let (club, people) = (admin.require_club()?, admin.unnamed_people().await?);
    let found = admin.site().service.club_document(
        Some(admin.member.id.clone()),
        admin.site_id.clone(),
        head.id.clone(),
        0,
    );
    let Some(it) = found.await? else {
        let write = editor(admin, head).note(t!("legal-outline-note")).dialog(
            &t!("legal-write"),
            &head.title,
            &t!("legal-publish"),
        );
        return Ok(parts::row(&head.title, &t!("legal-not-published"), &write));
    };
    let count = people
        .views()
        .flat_map(|view| &view.membership)
        .filter(|one| lacks(one, &it))
        .count();
    let remove = form(admin, &it).grave(t!("legal-remove")).quiet();
    Ok(html! { div class="row" {
        div { a href=(path(club, &it.id, it.version)) { (it.title) } small { (version(club, &it)) } }
        @if count > 0 && !it.is_notice() { a href={"/desk/members?lacks=" (it.id)} { (t!("legal-lacking", count = count)) } }
        (editor(admin, &it).dialog(&t!("common-change"), &it.title, &t!("legal-publish")))
        (remove.dialog(&t!("common-remove"), &t!("common-remove-name-question", name = it.title), &t!("common-remove")))
    } })
}

async fn page(admin: Admin) -> Result<Response, ErrorPage> {
    admin.require(Permission::Manage)?;
    let (club, name, title) = (admin.require_club()?, admin.site_name(), t!("legal-add"));
    let outlines = [
        (t!("legal-notice"), t!("legal-notice-outline", club = name)),
        (
            t!("legal-privacy"),
            t!(
                "legal-privacy-outline",
                club = name,
                days = club.retention()
            ),
        ),
    ];
    let notices = html! { div class="list" { @for (id, (title, text)) in ClubDocument::NOTICES.into_iter().zip(outlines) {
        (row(&admin, &ClubDocument { id: id.to_owned(), title, text, ..ClubDocument::default() }).await?)
    } } };
    let mut rows = html! {};
    for it in Vec::from_iter(club.agreements()) {
        rows.0 += &row(&admin, it).await?.0;
    }
    let add = editor(&admin, &ClubDocument::default()).main().dialog(
        &title,
        &title,
        &t!("legal-publish"),
    );
    let content = html! {
        (parts::card(&t!("legal-notices"), &html! {}, &notices))
        (parts::card(&t!("legal-agreements"), &add, &html! { p class="quiet" { (t!("legal-agreements-note")) } div class="list" { (rows) } }))
    };
    Ok(admin.show(&t!("legal-title"), &html! {}, &content))
}

async fn save(admin: Admin, posted: PostedForm) -> Result<Plan, Refusal> {
    let (club, id) = (admin.require_club()?, posted.text("id").to_owned());
    let find = |id: &str| club.documents.iter().find(|it| it.id == id);
    if find(&id).map_or(0, |it| it.version).to_string() != posted.text("seen") {
        return Err(changed_meanwhile());
    }
    let mut set = forms::read(
        "DocumentSet",
        &posted,
        &DocumentSet {
            site_id: admin.site_id.clone(),
            id,
            ..DocumentSet::default()
        },
    )?;
    // Text that is pasted from a PDF or a word processor has page and line breaks of these kinds.
    set.text = set.text.replace(['\u{b}', '\u{c}'], "\n");
    if let Some(gap) = set
        .text
        .lines()
        .find(|line| line.trim_end().ends_with(": …"))
    {
        return Err(invalid(t!("legal-gap", line = gap.trim())));
    }
    if set.id.is_empty() {
        set.id = fresh_id(&set.title, |id| {
            find(id).is_some() || ClubDocument::NOTICES.contains(&id)
        });
    }
    Ok(Plan::of(&set))
}
