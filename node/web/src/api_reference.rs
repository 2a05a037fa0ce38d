//! The page that lists the operations of the REST API.

use std::sync::Arc;

use axum::{extract::State, response::Response};
use dctrl_api::rest::{ROOT, openapi::operations};
use dctrl_ui::components::page::Page;
use maud::html;

use crate::{AppState, common::response};

register! { public("/api", NONE, get(page)).help("developers/api"); }

async fn page(State(app): State<Arc<AppState>>) -> Response {
    let title = t!("api-reference-api");
    let frame = Page {
        title: &title,
        site: app.site.name(),
        ..Page::default()
    };
    let main = html! {
        h1 { (title) }
        p {
            (t!("api-reference-read-with-get-requests")) " "
            a href={(ROOT) "/openapi.json"} lang="en" { "OpenAPI 3.1" }
        }
        p {
            (t!("api-reference-websocket-bus-and-webhooks")) " "
            a href={(ROOT) "/asyncapi.json"} lang="en" { "AsyncAPI 3.0" }
        }
        p { (t!("api-reference-path-of-websocket")) " " code { (dctrl_api::sockets::PATH) } }
        p {
            (t!("api-reference-people-can-see-only")) " "
            code { "Authorization: Bearer TOKEN" }
        }
        p { (t!("api-reference-to-get-token")) " " code { "dctrl key token" } }
        p {
            (t!("api-reference-to-change-something-first")) " "
            code { "sign" }
        }
        p { (t!("api-reference-then-submit-these-fields")) " " code { "body" } ", " code { "key" } ", " code { "signature" } }
        dl class="wide" {
            @for one in operations() {
                dt { code { (one.method) " " (one.path) } }
                dd lang="en" { (one.summary) }
            }
        }
    };
    response::page(&frame, &main)
}
