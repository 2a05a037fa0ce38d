//! The page that lists the files and add-ons of a member's sites.

use axum::{extract::RawQuery, response::Response};
use dctrl_proto::{
    action::Payload,
    v1::{FileRemove, SiteFile},
};
use dctrl_ui::{components::form, features::program, format::number};
use maud::{Markup, html};
use serde_json::json;

use crate::{
    common::{current_user::Holder, error::Fault, query::field, records::Facts, time},
    community::navigation,
};

pub(crate) const HERE: &str = "/me/files";
/// On one page: each picture is a request.
const FILES_MAX: usize = 60;

/// `GET /me/files`
pub(crate) async fn page(holder: Holder, RawQuery(query): RawQuery) -> Result<Response, Fault> {
    let mut facts = holder.facts_with_sites(&["file", "addon"]).await?;
    facts
        .files
        .sort_by_key(|one| std::cmp::Reverse(one.time_ms));
    let from: usize = field(query.unwrap_or_default().as_bytes(), "from")
        .unwrap_or_default()
        .parse()
        .unwrap_or_default();
    let rest = facts.files.get(from..).unwrap_or_default();
    let mut pages = Vec::new();
    for addon in facts.addons.iter().filter(|one| one.has_pages) {
        pages.push((
            addon,
            holder
                .site()
                .premises
                .addon_link(&holder.for_links(), addon)
                .await,
        ));
    }
    let main = html! {
        h1 { "Files" }
        (navigation(HERE))
        @if rest.is_empty() { p { "There are no files for you." } } @else {
            ul class="rows" { @for file in rest.iter().take(FILES_MAX) { (shown(file, &holder, &facts)) } }
        }
        @if rest.len() > FILES_MAX { p { a href={(HERE) "?from=" (from + FILES_MAX)} { "Older files" } } }
        @if holder.has_desk() { p class="quiet" { code { "dctrl files put" } " brings one." } }
        @if !pages.is_empty() {
            h2 { "Add-ons" }
            ul class="rows" { @for (addon, link) in pages { li {
                span class="what" {
                    @if let Some(link) = &link { a href=(link) id={"open-" (addon.id)} { (addon.id) } } @else { (addon.id) }
                    small { (facts.name_of(&addon.site_id)) @if link.is_none() { " · on the pages of node " (addon.node) } }
                }
            } } }
        }
    };
    Ok(holder.page("Files", &main))
}

fn shown(file: &SiteFile, holder: &Holder, facts: &Facts) -> Markup {
    let link = holder.site().premises.file_link(&holder.for_links(), file);
    html! { li {
        @if file.media_type.starts_with("image/") { img class="thumbnail" src={(link) "&side=128"} alt="" loading="lazy"; }
        span class="what" {
            a href=(link) { (file.name) }
            small { (facts.name_of(&file.site_id)) " · " (number::size(file.bytes)) " · for " (program::shown_to(file.shown_to())) " · " (time::time(file.time_ms)) }
        }
        @if holder.may(FileRemove::ACTION, &file.site_id, facts) {
            details class="below" {
                summary { "Remove" }
                (form::button("file.remove", &json!({"site_id": file.site_id, "name": file.name}), "Remove for good"))
            }
        }
    } }
}
