//! The icon of a status badge.

use maud::{Markup, html};

use crate::components::stage::Step;

/// The picture, which says nothing that the word does not.
pub(crate) fn of(step: Step) -> Markup {
    let path = match step {
        Step::Pay => "M4 7h16v10H4zM4 10.5h16",
        Step::Seen => "M12 7v5l3 2M12 21a9 9 0 1 1 0-18 9 9 0 0 1 0 18z",
        Step::Coming => "M12 3a9 9 0 1 1-8.5 6",
        Step::Take => "M5 13l4 4L19 7",
        Step::Held => "M12 8.5V13m0 3v.5M12 3.5l9 16H3z",
        Step::Over => "M6 6l12 12M18 6L6 18",
    };
    html! {
        svg viewBox="0 0 24 24" fill="none" stroke="currentColor" stroke-width="2.2"
            stroke-linecap="round" stroke-linejoin="round" aria-hidden="true" {
            path d=(path) {}
        }
    }
}
