//! The admin form that registers a new member by their pairing code.

use dctrl_auth::key_code;
use dctrl_proto::member_key::opaque_member_id;
use dctrl_ui::components::form;
use maud::{Markup, html};
use serde_json::json;

use crate::AppState;

/// The form that finds a pairing request by its `code`, and then registers its key.
pub(crate) fn section(app: &AppState, code: Option<&str>) -> Markup {
    let pairing = code.and_then(|code| app.pairings.find(code));
    html! {
        section {
            h2 { "A new member" }
            @if let Some(pairing) = pairing {
                @let id = opaque_member_id(&pairing.key);
                p { "Their browser shows " strong { (key_code::of(&pairing.key)) } ". Their member id will be " strong id="member-id" { (id) } "." }
                (form::signed_then(
                    "member.set",
                    &json!({"member": {
                        "id": id, "key": hex::encode(pairing.key), "roles": ["member"], "status": "Active",
                    }}),
                    "/desk",
                    &html! {
                        (form::text("Name", "member.name"))
                        div class="acts" { button class="act" id="register" { "Make them a member" } }
                    },
                ))
            } @else {
                p class="quiet" { "They open " code { "/me" } " on their phone and ask for a code." }
                @if code.is_some_and(|code| !code.is_empty()) {
                    p class="fault" role="status" { "No browser shows this code. It is good for 15 minutes." }
                }
                form method="get" action="/desk" {
                    (form::text("The code that it shows", "code"))
                    div class="acts" { button class="act second" id="find" { "Go on" } }
                }
            }
        }
    }
}
