//! Searches everything that a member may see.

use axum::response::Response;
use dctrl_proto::v1::{SearchFacet, SearchHit, SearchRequest, dctrl_server::Dctrl};
use dctrl_ui::text::{self, recorded};
use maud::{Markup, html};

use super::navigation;
use crate::common::{current_user::CurrentUser, error::ErrorPage, query::QueryParams, time};
use crate::registry::REGISTRY;

pub(crate) const PATH: &str = "/me/search";
const PAGE_SIZE: u32 = 20;

register! {
    member(PATH, ANY, get(page)).help("club/search").community(60, "search", || t!("search-title"));
}

/// `GET /me/search`. The query has the words in `q`, and optionally a `kind` and an offset `from`.
pub(crate) async fn page(user: CurrentUser, params: QueryParams) -> Result<Response, ErrorPage> {
    let (query, kind, offset) = (
        params.text("q"),
        params.text("kind"),
        params.number("from", 0)?,
    );
    let request = SearchRequest {
        query: query.to_owned(),
        kind: kind.to_owned(),
        limit: PAGE_SIZE + 1,
        offset,
    };
    let found = user.call(request, |api, it| api.search(it)).await?;
    let link = |kind: &str, from: u32| {
        let pairs = [
            ("q", found.words.join(" ")),
            ("kind", kind.to_owned()),
            ("from", from.to_string()),
        ];
        format!(
            "{PATH}?{}",
            form_urlencoded::Serializer::new(String::new())
                .extend_pairs(pairs)
                .finish()
        )
    };
    let main = html! {
        h1 data-still { (t!("search-title")) }
        (navigation(PATH))
        form method="get" action=(PATH) role="search" {
            label { (t!("search-words-or-how-they")) input type="search" name="q" value=(query) maxlength="200"; }
            div class="acts" { button class="act" id="find" { (t!("common-search")) } }
        }
        @if found.incomplete { p role="status" { (t!("search-this-node-is-still")) } }
        @if !query.is_empty() && found.hits.is_empty() { p role="status" id="nothing" { (t!("search-nothing-that-you-may")) } }
        @if !found.facets.is_empty() {
            nav aria-label=(t!("search-kinds")) id="facets" {
                a href=(link("", 0)) aria-current=[kind.is_empty().then_some("page")] { (t!("common-all")) }
                @for one in &found.facets {
                    a href=(link(&one.kind, 0)) aria-current=[(one.kind == kind).then_some("page")] { (facet(one)) }
                }
            }
        }
        @if !found.hits.is_empty() { section id="hits" { ul class="rows" { @for one in found.hits.iter().take(PAGE_SIZE as usize) { (row(&user, one)) } } } }
        @if found.hits.len() > PAGE_SIZE as usize { a class="act third" href=(link(kind, offset.saturating_add(PAGE_SIZE))) { (t!("menu-more")) } }
    };
    Ok(user.page(&t!("search-title"), &main))
}

/// How many hits there are of one kind.
fn facet(facet: &SearchFacet) -> String {
    let count = format!("{}{}", facet.count, if facet.more { "+" } else { "" });
    text::message(
        &format!("search-kind-{}.count", facet.kind),
        &[("count", count)],
    )
}

/// The node writes the titles of messages and events. The others are people's own.
fn title(hit: &SearchHit) -> String {
    match (hit.kind.as_str(), hit.title.split_once(" at ")) {
        ("message", Some((id, site))) => t!("common-id-at-site", id = id, site = site),
        ("event", _) => recorded(&hit.title),
        _ => hit.title.clone(),
    }
}

/// The page that shows a hit, if there is one.
fn url(user: &CurrentUser, hit: &SearchHit) -> Option<String> {
    REGISTRY.search_links.get(hit.kind.as_str())?(user, hit)
}

fn row(user: &CurrentUser, hit: &SearchHit) -> Markup {
    html! {
        li {
            span class="what" {
                @if let Some(url) = url(user, hit) { a href=(url) { (title(hit)) } } @else { strong { (title(hit)) } }
                small lang=[(hit.kind == "event").then_some("en")] { @for (at, part) in hit.snippet.iter().enumerate() { @if at % 2 == 1 { mark { (part) } } @else { (part) } } }
            }
            small { (text::name_of("search-kind", &hit.kind)) @if hit.time_ms > 0 { ", " (time::relative(hit.time_ms)) } }
        }
    }
}
