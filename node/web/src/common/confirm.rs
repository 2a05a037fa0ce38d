//! A button that shows a warning before it can be pressed.

use dctrl_ui::components::form;
use maud::{Markup, html};
use serde_json::Value;

/// What is not done by a slip of the finger: its title opens a warning and the button.
pub(crate) fn weighty(title: &str, warning: &str, action: &str, body: &Value) -> Markup {
    html! {
        details class=(action.replace('.', "-")) {
            summary { (title) }
            p class="quiet" { (warning) }
            (form::button(action, body, title))
        }
    }
}
