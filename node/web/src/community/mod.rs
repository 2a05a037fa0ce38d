//! Pages for what members do together: tasks, contracts, messages, equipment and search.

pub(crate) mod calendars;
pub(crate) mod contracts;
pub(crate) mod equipment;
mod messages;
mod search;
mod storage_boxes;
mod tasks;

use maud::{Markup, html};

use crate::registry::REGISTRY;

/// The links to the community pages. `here` is the path of the current one.
pub(crate) fn navigation(here: &str) -> Markup {
    html! {
        nav aria-label=(t!("community-community")) {
            @for (path, id, name) in REGISTRY.community.values() {
                a href=(path) id=(id) aria-current=[(*path == here).then_some("page")] { (name()) }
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
