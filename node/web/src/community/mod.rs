//! Pages for what members do together: tasks, contracts, messages, equipment and search.

pub(crate) mod contracts;
mod equipment;
mod messages;
mod search;
mod tasks;

use std::sync::Arc;

use axum::{Router, routing::get};
use maud::{Markup, html};

use crate::{AppState, hosting::files, signing};

/// The routes for members who are signed in.
pub(crate) fn member_routes() -> Router<Arc<AppState>> {
    Router::new()
        .route(tasks::PATH, get(tasks::page).post(signing::submit))
        .route(
            "/me/lists/{list}",
            get(tasks::list::page).post(signing::submit),
        )
        .route(contracts::PATH, get(contracts::page))
        .route(
            contracts::draft::PATH,
            get(contracts::draft::page).post(signing::submit),
        )
        .route(
            "/me/contracts/{id}",
            get(contracts::detail::page).post(signing::submit),
        )
        .route(messages::PATH, get(messages::page).post(signing::submit))
        .route(equipment::PATH, get(equipment::page).post(signing::submit))
        .route(search::PATH, get(search::page))
}

/// The links to the community pages. `here` is the path of the current one.
pub(crate) fn navigation(here: &str) -> Markup {
    let pages = [
        (tasks::PATH, "lists", t!("community-lists")),
        (messages::PATH, "messages", t!("messages-messages")),
        (equipment::PATH, "things", t!("equipment-things")),
        (contracts::PATH, "contracts", t!("contracts-contracts")),
        (files::PATH, "files", t!("community-files")),
        (search::PATH, "search", t!("search-title")),
    ];
    html! {
        nav aria-label=(t!("community-community")) {
            @for (path, id, name) in pages {
                a href=(path) id=(id) aria-current=[(path == here).then_some("page")] { (name) }
            }
        }
    }
}

/// The URL that streams the changes to `topics` after the block at `height`.
pub(crate) fn stream(topics: &[String], height: u64) -> String {
    let topics: String = topics
        .iter()
        .map(|topic| format!("&topics={topic}"))
        .collect();
    format!(
        "/api/v1/events?after_height={height}&after_sub_index={}{topics}",
        u32::MAX
    )
}
