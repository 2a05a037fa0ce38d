//! Pages for what members do together: tasks, contracts, messages, equipment and search.

pub(crate) mod contracts;
mod equipment;
mod messages;
mod search;
mod tasks;

use std::sync::Arc;

use axum::{Router, routing::get};
use maud::{Markup, html};

use crate::{Shared, hosting::files, identity::sign_form};

const PAGES: [(&str, &str); 6] = [
    (tasks::HERE, "Lists"),
    (messages::HERE, "Messages"),
    (equipment::HERE, "Things"),
    (contracts::HERE, "Contracts"),
    (files::HERE, "Files"),
    (search::HERE, "Search"),
];

/// The routes for members who are signed in.
pub(crate) fn member_routes() -> Router<Arc<Shared>> {
    Router::new()
        .route(tasks::HERE, get(tasks::page).post(sign_form::sent))
        .route(
            "/me/lists/{list}",
            get(tasks::list::page).post(sign_form::sent),
        )
        .route(contracts::HERE, get(contracts::page))
        .route(
            contracts::draft::HERE,
            get(contracts::draft::page).post(sign_form::sent),
        )
        .route(
            "/me/contracts/{id}",
            get(contracts::detail::page).post(sign_form::sent),
        )
        .route(messages::HERE, get(messages::page).post(sign_form::sent))
        .route(equipment::HERE, get(equipment::page).post(sign_form::sent))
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
