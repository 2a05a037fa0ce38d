//! Searches everything that a member may see.

use axum::response::Response;
use dctrl_proto::v1::{SearchHit, SearchRequest, dctrl_server::Dctrl};
use maud::{Markup, html};

use super::{contracts, equipment, messages, navigation, tasks};
use crate::common::{current_user::CurrentUser, error::ErrorPage, query::QueryParams, time};

pub(crate) const PATH: &str = "/me/search";
const PAGE_SIZE: u32 = 20;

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
        h1 data-still { "Search" }
        (navigation(PATH))
        form method="get" action=(PATH) role="search" {
            label { "Words, or how they begin" input type="search" name="q" value=(query) maxlength="200"; }
            div class="acts" { button class="act" id="find" { "Search" } }
        }
        @if found.incomplete { p role="status" { "This node is still reading its records. Search again for all." } }
        @if !query.is_empty() && found.hits.is_empty() { p role="status" id="nothing" { "Nothing that you may see has all these words." } }
        @if !found.facets.is_empty() {
            nav aria-label="Kinds" id="facets" {
                a href=(link("", 0)) aria-current=[kind.is_empty().then_some("page")] { "All" }
                @for one in &found.facets {
                    a href=(link(&one.kind, 0)) aria-current=[(one.kind == kind).then_some("page")] { (one.count) @if one.more { "+" } " " (one.kind) @if one.count != 1 { "s" } }
                }
            }
        }
        @if !found.hits.is_empty() { section id="hits" { ul class="rows" { @for one in found.hits.iter().take(PAGE_SIZE as usize) { (row(&user, one)) } } } }
        @if found.hits.len() > PAGE_SIZE as usize { a class="act third" href=(link(kind, offset.saturating_add(PAGE_SIZE))) { "More" } }
    };
    Ok(user.page("Search", &main))
}

/// The page that shows a hit, if there is one.
fn url(user: &CurrentUser, hit: &SearchHit) -> Option<String> {
    let (id, (topic, of)) = (
        &hit.id,
        hit.topic.split_once('.').unwrap_or((&hit.topic, "")),
    );
    Some(match topic {
        "contract" => format!("{}/{id}", contracts::PATH),
        "promise" => format!("{}/{of}#promise-{id}", tasks::PATH),
        "message" => format!("{}?site={of}&before={}", messages::PATH, hit.time_ms + 1),
        "asset" => format!("{}#asset-{id}", equipment::PATH),
        "product"
            if user
                .sites(dctrl_proto::site::Permission::Prices)
                .next()
                .is_some() =>
        {
            format!("/desk/products/{id}")
        }
        "product" => "/me/buy".to_owned(),
        "member" if user.has_admin_access() => format!("/desk/members/{id}"),
        _ => return None,
    })
}

fn row(user: &CurrentUser, hit: &SearchHit) -> Markup {
    html! {
        li {
            span class="what" {
                @if let Some(url) = url(user, hit) { a href=(url) { (hit.title) } } @else { strong { (hit.title) } }
                small { @for (at, part) in hit.snippet.iter().enumerate() { @if at % 2 == 1 { mark { (part) } } @else { (part) } } }
            }
            small { (hit.kind) @if hit.time_ms > 0 { ", " (time::relative(hit.time_ms)) } }
        }
    }
}
