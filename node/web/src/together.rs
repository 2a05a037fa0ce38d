//! What members do with each other: lists, contracts, messages, things to borrow, and a search in
//! all of it.

mod contract;
pub(crate) mod contracts;
mod draft;
mod files;
mod list;
mod lists;
mod messages;
mod promise;
mod search;
mod things;

use std::sync::Arc;

use axum::{Router, routing::get};
use maud::{Markup, html};

use crate::{Shared, sign};

const PAGES: [(&str, &str); 6] = [
    (lists::HERE, "Lists"),
    (messages::HERE, "Messages"),
    (things::HERE, "Things"),
    (contracts::HERE, "Contracts"),
    (files::HERE, "Files"),
    (search::HERE, "Search"),
];

pub(crate) fn routes() -> Router<Arc<Shared>> {
    Router::new()
        .route(lists::HERE, get(lists::page).post(sign::sent))
        .route("/me/lists/{list}", get(list::page).post(sign::sent))
        .route(messages::HERE, get(messages::page).post(sign::sent))
        .route(things::HERE, get(things::page).post(sign::sent))
        .route(contracts::HERE, get(contracts::page))
        .route(draft::HERE, get(draft::page).post(sign::sent))
        .route("/me/contracts/{id}", get(contract::page).post(sign::sent))
        .route(files::HERE, get(files::page).post(sign::sent))
        .route(search::HERE, get(search::page))
}

/// These pages, of which one may be shown.
pub(crate) fn navigation(here: &str) -> Markup {
    html! {
        nav aria-label="With others" {
            @for (path, name) in PAGES {
                a href=(path) id=(name.to_lowercase()) aria-current=[(path == here).then_some("page")] { (name) }
            }
        }
    }
}

/// Where a page that was read at a height hears of what changes it.
fn stream(topics: &[String], height: u64) -> String {
    let topics: String = topics
        .iter()
        .map(|topic| format!("&topics={topic}"))
        .collect();
    format!(
        "/api/v1/events?after_height={height}&after_sub_index={}{topics}",
        u32::MAX
    )
}
