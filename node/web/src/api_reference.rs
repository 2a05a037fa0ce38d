//! The page that lists the operations of the REST API.

use std::sync::Arc;

use axum::{extract::State, response::Response};
use dctrl_api::rest::{ROOT, openapi::operations};
use dctrl_ui::components::page::Page;
use maud::html;

use crate::{AppState, common::response};

/// `GET /api`
pub(crate) async fn page(State(app): State<Arc<AppState>>) -> Response {
    let frame = Page {
        title: "API",
        site: app.site.name(),
        ..Page::default()
    };
    let main = html! {
        h1 { "API" }
        p {
            "Ask with GET; answers are JSON. " a href={(ROOT) "/openapi.json"} { "OpenAPI 3.1" }
            " describes every field, and " a href={(ROOT) "/asyncapi.json"} { "AsyncAPI 3.0" }
            " the WebSocket at " code { (dctrl_api::sockets::PATH) } ", the bus and webhooks."
        }
        p {
            "Records of people are shown to them alone. To see yours, send "
            code { "Authorization: Bearer TOKEN" } " with a token of " code { "dctrl key token" } "."
        }
        p {
            "To change something, ask for a draft, sign the bytes in " code { "sign" }
            " with your Ed25519 key, and hand in " code { "body" } ", your " code { "key" } " and the "
            code { "signature" } "."
        }
        dl class="wide" {
            @for one in operations() {
                dt { code { (one.method) " " (one.path) } }
                dd { (one.summary) }
            }
        }
    };
    response::page(&frame, &main)
}
