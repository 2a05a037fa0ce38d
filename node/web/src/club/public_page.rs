//! A club's public page, and the admin form for what it says.

use std::sync::Arc;

use axum::{
    extract::{Path, State},
    response::Response,
};
use dctrl_proto::v1::{
    ClubDocument, ClubPageSet, ClubReply, FileName, InvoicingSet, Refusal, ShownTo, SiteId,
};
use dctrl_ui::{
    components::{page::Page, prose},
    features::dues,
    text::Language,
};
use maud::{Markup, html};
use serde_json::json;

use super::documents;
use crate::{
    AppState, Site,
    admin::{Admin, parts},
    common::{
        error::{ErrorPage, not_found},
        language,
        posted_form::PostedForm,
        response,
    },
    forms,
    signing::Plan,
    vending::shop,
};

/// The name of the site's file that is its logo, and the longest side that it is scaled to.
const LOGO: &str = "logo";
const LOGO_SIDE: u32 = 512;

register! {
    public("/", NONE, get(home));
    public("/club/{site}", NONE, get(page)).help("members/join");
    member("/desk/do/public-page", ANY, with_file(composed(save)));
}

impl Site {
    /// Whether this node is one of a club's data custodians.
    pub(crate) fn is_custodian(&self, club: &ClubReply) -> bool {
        club.keepers
            .iter()
            .any(|one| one.node == self.service.gateway().node_name())
    }

    /// The clubs whose members use this node, without the private ones.
    pub(crate) async fn own_clubs(&self) -> Result<Vec<ClubReply>, Refusal> {
        let mut clubs = self.service.public_clubs(None).await?;
        clubs.retain(|club| self.is_custodian(club));
        Ok(clubs)
    }

    pub(super) async fn public_club(&self, site_id: SiteId) -> Result<ClubReply, Refusal> {
        let club = self.service.public_clubs(Some(site_id)).await?.pop();
        club.ok_or_else(|| not_found(t!("public-page-there-is-no-such")))
    }
}

pub(crate) fn path(site_id: &SiteId) -> String {
    format!("/club/{site_id}")
}

/// Renders a page under the club's name.
pub(super) fn show(club: &ClubReply, title: &str, main: &Markup) -> Response {
    response::page(
        &Page {
            title,
            site: &club.name,
            ..Page::default()
        },
        &html! { div class="narrow" { (main) @if let Some(it) = &club.club { (documents::links(it)) } } },
    )
}

/// `GET /`: the page of this node's club, a list if it has several, or else the machines.
async fn home(State(app): State<Arc<AppState>>) -> Result<Response, ErrorPage> {
    let site = &app.site;
    match &site.own_clubs().await?[..] {
        [] => shop::machines(State(app)).await,
        [club] => render(site, club).await,
        clubs => {
            let main = html! {
                h1 { (site.name()) }
                ul class="goods" { @for one in clubs { @if let Some(club) = &one.club {
                    li { a class="good" href=(path(&club.site_id)) { span class="name" { (one.name) } } }
                } } }
                div class="acts" { (buttons(site).await?) }
                (language::links("/"))
            };
            Ok(site.page(&t!("public-page-clubs"), &main))
        }
    }
}

async fn page(
    State(app): State<Arc<AppState>>,
    Path(site_id): Path<SiteId>,
) -> Result<Response, ErrorPage> {
    render(&app.site, &app.site.public_club(site_id).await?).await
}

async fn buttons(site: &Site) -> Result<Markup, Refusal> {
    let sells = site.service.has_public_machine().await?;
    Ok(html! {
        a class="act second" href="/me" { (t!("common-sign-in")) }
        @if sells { a class="act third" href="/shop" { (t!("my-balance-buy-something")) } }
    })
}

async fn render(site: &Site, reply: &ClubReply) -> Result<Response, ErrorPage> {
    let (club, page) = (
        reply.club.clone().unwrap_or_default(),
        reply.page.clone().unwrap_or_default(),
    );
    let logo = site
        .hosting
        .public_files(club.site_id.clone(), vec![LOGO.to_owned()])
        .await?
        .pop();
    let main = html! {
        @if let Some(file) = logo { img class="logo" alt="" src=(site.hosting.file_link(&Default::default(), &file)); }
        h1 { (reply.name) }
        @if !page.text.is_empty() { p class="prose" lang=[Language::find(&page.language).map(Language::code)] { (prose::linked(&page.text)) } }
        @if !club.plans.is_empty() {
            section { ul class="rows" { @for plan in &club.plans { li { (dues::plan(&club, plan)) } } } }
        }
        @if page.closed { p { (t!("application-this-club-takes-no")) } } @else if page.is_full { p { (t!("waiting-club-is-full")) } }
        div class="acts" {
            @if !page.closed && !club.plans.is_empty() { a class="act" href={(path(&club.site_id)) "/apply"} { (t!("application-become-member")) } }
            (buttons(site).await?)
        }
        (language::links(&path(&club.site_id)))
    };
    Ok(show(reply, &t!("page-welcome"), &main))
}

/// The card in the club's settings.
pub(super) async fn card(admin: &Admin) -> Result<Markup, Refusal> {
    let page = admin
        .club_reply(&admin.site_id)
        .await?
        .page
        .unwrap_or_default();
    let chosen = Language::find(&page.language).unwrap_or_default();
    let list = html! {
        label {
            (t!("public-page-clubs-language"))
            small { (t!("public-page-for-emails-to-members")) }
            (forms::select("club_language", &language::options(), chosen.code(), false, false))
        }
    };
    let form = admin
        .composed::<ClubPageSet>("public-page", json!({"page": page}))
        .fields(&["page."], &admin.choices());
    let is_private = admin.current_site().is_some_and(|site| site.private);
    let content = html! {
        @if is_private { p class="quiet" { (t!("public-page-site-is-private-so")) } }
        @else if !admin.site().has_mail { p class="quiet" { (t!("public-page-this-node-sends-no")) } }
        @if !is_private && admin.require_club()?.documents.iter().filter(|it| it.is_notice()).count() < ClubDocument::NOTICES.len() {
            p class="note" { a href=(documents::PATH) { (t!("legal-missing")) } }
        }
        (form.with(&list).file(&t!("public-page-logo"), "image/*").inline(&t!("common-save")))
    };
    let link =
        html! { @if !is_private { (parts::link(&t!("public-page-view"), &path(&admin.site_id))) } };
    Ok(parts::card(&t!("public-page-public-page"), &link, &content))
}

async fn save(admin: Admin, mut posted: PostedForm) -> Result<Plan, Refusal> {
    let site_id = admin.site_id.clone();
    let mut page = forms::read("ClubPageSet", &posted, &ClubPageSet::default())?
        .page
        .unwrap_or_default();
    posted.text("club_language").clone_into(&mut page.language);
    let mut plan = Plan::of(&ClubPageSet {
        site_id: site_id.clone(),
        page: Some(page),
    });
    if let Some(file) = posted.file.take() {
        let invoicing = admin.invoicing().await?;
        if invoicing.logo_version == 0 {
            let logo = dctrl_hosting::small_picture(
                file.bytes.clone(),
                dctrl_proto::books::LOGO_BYTES_MAX,
            )
            .await?;
            plan.add(&InvoicingSet {
                site_id: site_id.clone(),
                invoicing: Some(invoicing),
                logo: Some(logo),
            });
        }
        let who = admin
            .site()
            .service
            .who(&admin.credentials, "", "file")
            .await?;
        let name = FileName {
            site_id,
            name: LOGO.to_owned(),
        };
        let mut put = admin
            .site()
            .hosting
            .take_bytes(
                &who,
                name,
                file.bytes,
                dctrl_hosting::Treatment::Shrink(LOGO_SIDE),
            )
            .await?;
        put.set_shown_to(ShownTo::Everybody);
        plan.add(&put);
    }
    Ok(plan.saying(t!("action-club-page.done")))
}
