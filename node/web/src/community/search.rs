//! Searches everything that a member may see.

use axum::response::Response;
use dctrl_proto::v1::{SearchHit, SearchRequest, dctrl_server::Dctrl};
use maud::{Markup, html};

use super::{contracts, equipment, messages, navigation, tasks};
use crate::common::{current_user::Holder, error::Fault, query::Asked, time};

pub(crate) const HERE: &str = "/me/search";
const SHOWN: u32 = 20;

/// `GET /me/search`, for `q`, of a `kind` and `from` a hit on.
pub(crate) async fn page(holder: Holder, asked: Asked) -> Result<Response, Fault> {
    let (query, kind, offset) = (
        asked.text("q"),
        asked.text("kind"),
        asked.number("from", 0)?,
    );
    let question = SearchRequest {
        query: query.to_owned(),
        kind: kind.to_owned(),
        limit: SHOWN + 1,
        offset,
    };
    let found = holder.ask(question, |to, it| to.search(it)).await?;
    let link = |kind: &str, from: u32| {
        let pairs = [
            ("q", found.words.join(" ")),
            ("kind", kind.to_owned()),
            ("from", from.to_string()),
        ];
        format!(
            "{HERE}?{}",
            form_urlencoded::Serializer::new(String::new())
                .extend_pairs(pairs)
                .finish()
        )
    };
    let main = html! {
        h1 data-still { "Search" }
        (navigation(HERE))
        form method="get" action=(HERE) role="search" {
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
        @if !found.hits.is_empty() { section id="hits" { ul class="rows" { @for one in found.hits.iter().take(SHOWN as usize) { (row(&holder, one)) } } } }
        @if found.hits.len() > SHOWN as usize { a class="act third" href=(link(kind, offset.saturating_add(SHOWN))) { "More" } }
    };
    Ok(holder.page("Search", &main))
}

/// The page that shows it, if there is one.
fn place(holder: &Holder, hit: &SearchHit) -> Option<String> {
    let (id, (topic, of)) = (
        &hit.id,
        hit.topic.split_once('.').unwrap_or((&hit.topic, "")),
    );
    Some(match topic {
        "contract" => format!("{}/{id}", contracts::HERE),
        "promise" => format!("{}/{of}#promise-{id}", tasks::HERE),
        "message" => format!("{}?site={of}&before={}", messages::HERE, hit.time_ms + 1),
        "asset" => format!("{}#asset-{id}", equipment::HERE),
        "product" => "/me/buy".to_owned(),
        "member" if holder.has_desk() => format!("/desk/members/{id}"),
        _ => return None,
    })
}

fn row(holder: &Holder, hit: &SearchHit) -> Markup {
    html! {
        li {
            span class="what" {
                @if let Some(place) = place(holder, hit) { a href=(place) { (hit.title) } } @else { strong { (hit.title) } }
                small { @for (at, part) in hit.snippet.iter().enumerate() { @if at % 2 == 1 { mark { (part) } } @else { (part) } } }
            }
            small { (hit.kind) @if hit.time_ms > 0 { ", " (time::time(hit.time_ms)) } }
        }
    }
}
