//! A button that shows a warning before it can be pressed.

use dctrl_ui::components::form;
use maud::{Markup, html};
use serde_json::Value;

/// Hides an action's button behind its title and a warning, so that nobody presses it by accident.
pub(crate) fn button_with_warning(
    title: &str,
    warning: &str,
    action: &str,
    body: &Value,
) -> Markup {
    html! {
        details class=(action.replace('.', "-")) {
            summary { (title) }
            p class="quiet" { (warning) }
            (form::button(action, body, title))
        }
    }
}
