//! The page that lists the files and add-ons of a member's sites.

use axum::{extract::RawQuery, response::Response};
use dctrl_hosting::Treatment;
use dctrl_proto::{
    action::Payload,
    text::NOT_FOR_READER,
    v1::{FileName, FilePut, FileRemove, Refusal, ShownTo, SiteFile},
};
use dctrl_ui::{components::form, format::number};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    common::{
        current_user::CurrentUser,
        error::{ErrorPage, invalid},
        posted_form::PostedForm,
        query::field,
        records::Records,
        time,
    },
    community::navigation,
    forms::{self, Form},
    signing::Plan,
};

pub(crate) const PATH: &str = "/me/files";
/// How many files fit on one page. Each thumbnail costs a request.
const FILES_MAX: usize = 60;

register! {
    member(PATH, ANY, get(page).post(submit)).help("operators/files")
        .community(50, "files", || t!("community-files"));
    member("/me/do/file", ANY, with_file(composed(put)));
}

async fn page(user: CurrentUser, RawQuery(query): RawQuery) -> Result<Response, ErrorPage> {
    let mut records = user.records_with_sites(&["file", "addon"]).await?;
    // An operator of the federation hears of all files, but cannot open those of other clubs.
    records.files.retain(|one| one.key != NOT_FOR_READER);
    records
        .files
        .sort_by_key(|one| std::cmp::Reverse(one.time_ms));
    let from: usize = field(query.unwrap_or_default().as_bytes(), "from")
        .unwrap_or_default()
        .parse()
        .unwrap_or_default();
    let rest = records.files.get(from..).unwrap_or_default();
    let mut pages = Vec::new();
    for addon in records.addons.iter().filter(|one| one.has_pages) {
        pages.push((
            addon,
            user.site()
                .hosting
                .addon_link(&user.link_subject(), addon)
                .await,
        ));
    }
    let main = html! {
        h1 { (t!("community-files")) }
        (navigation(PATH))
        @if rest.is_empty() { p { (t!("files-there-are-no-files")) } } @else {
            ul class="rows" { @for file in rest.iter().take(FILES_MAX) { (row(file, &user, &records)) } }
        }
        @if rest.len() > FILES_MAX { p { a href={(PATH) "?from=" (from + FILES_MAX)} { (t!("files-older-files")) } } }
        (upload(&user, &records))
        @if !pages.is_empty() {
            h2 { (t!("common-add-ons")) }
            ul class="rows" { @for (addon, link) in pages { li {
                span class="what" {
                    @if let Some(link) = &link { a href=(link) id={"open-" (addon.id)} { (addon.id) } } @else { (addon.id) }
                    small { (records.name_of(&addon.site_id)) @if link.is_none() { " · " (t!("files-on-pages-of-node", node = addon.node)) } }
                }
            } } }
        }
    };
    Ok(user.page(&t!("community-files"), &main))
}

fn audience(shown_to: ShownTo) -> String {
    match shown_to {
        ShownTo::Staff => t!("files-for-staff"),
        ShownTo::Members => t!("files-for-members"),
        ShownTo::Everybody => t!("files-for-everybody"),
    }
}

fn row(file: &SiteFile, user: &CurrentUser, records: &Records) -> Markup {
    let link = user.site().hosting.file_link(&user.link_subject(), file);
    html! { li {
        @if file.media_type.starts_with("image/") { img class="thumbnail" src={(link) "&side=128"} alt="" loading="lazy"; }
        span class="what" {
            a href=(link) { (file.name) }
            small { (records.name_of(&file.site_id)) " · " (number::size(file.bytes)) " · " (audience(file.shown_to())) " · " (time::relative(file.time_ms)) }
        }
        @if user.may(FileRemove::ACTION, &file.site_id, records) {
            details class="below" {
                summary { (t!("common-remove")) }
                (form::button("file.remove", &json!({"site_id": file.site_id, "name": file.name}), &t!("files-remove-for-good")))
            }
        }
    } }
}

fn upload(user: &CurrentUser, records: &Records) -> Markup {
    let sites = user
        .sites(FilePut::ACTION.permission)
        .map(|id| (id.to_string(), records.name_of(id).to_owned()));
    let sites: Vec<_> = sites.collect();
    let readers = ["Members", "Staff", "Everybody"]
        .map(|who| (who.to_owned(), dctrl_ui::text::name_of("choice", who)));
    let fields = html! {
        label { (t!("common-site")) (forms::select("site_id", &sites, "", false, true)) }
        label { (t!("files-who-can-open-it")) (forms::select("shown_to", &readers, "", false, true)) }
    };
    let form = Form::new::<FilePut>(PATH, json!({}))
        .to("/me/do/file".to_owned())
        .file(&t!("files-file"), "")
        .with(&fields);
    html! { @if !sites.is_empty() { div class="acts" { (form.titled()) } } }
}

async fn put(user: CurrentUser, mut posted: PostedForm) -> Result<Plan, Refusal> {
    let file = posted
        .file
        .take()
        .ok_or_else(|| invalid(t!("common-choose-file-first")))?;
    let who = user
        .site()
        .service
        .who(&user.credentials, "", "file")
        .await?;
    let name = FileName {
        site_id: posted.text("site_id").into(),
        name: file.name,
    };
    let (shown_to, treatment) = match posted.text("shown_to") {
        "Everybody" => (ShownTo::Everybody, Treatment::None),
        "Members" => (ShownTo::Members, Treatment::Encrypt),
        _ => (ShownTo::Staff, Treatment::Encrypt),
    };
    let hosting = &user.site().hosting;
    let mut put = hosting
        .take_bytes(&who, name, file.bytes, treatment)
        .await?;
    put.set_shown_to(shown_to);
    Ok(Plan::of(&put))
}
