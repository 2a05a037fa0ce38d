//! Serves the stylesheet, the scripts, the icon and product pictures.

use std::sync::Arc;

use axum::{
    Router,
    extract::{Path, State},
    response::{IntoResponse, Response},
    routing::get,
};
use dctrl_proto::v1::{Refusal, RefusalCode};
use dctrl_ui::components::{
    page::{
        ICON, ICON_PATH, KEY, KEY_PATH, LATER, LATER_PATH, OFFLINE, OFFLINE_PATH, SCRIPT,
        SCRIPT_PATH, STYLE_PATH,
    },
    pictures,
};

use super::error::ErrorPage;
use crate::AppState;

/// How long a browser may cache the stylesheet, scripts and pictures.
const CACHE_CONTROL: &str = "max-age=300";

pub(crate) async fn file(kind: &'static str, text: &'static str) -> Response {
    (
        [("content-type", kind), ("cache-control", CACHE_CONTROL)],
        text,
    )
        .into_response()
}

/// Other nodes' pages fetch this script to check whether this node is up.
async fn script() -> Response {
    let open = [("access-control-allow-origin", "*")];
    (open, file("text/javascript", SCRIPT).await).into_response()
}

async fn style_file(State(app): State<Arc<AppState>>) -> Response {
    let headers = [
        ("content-type", "text/css"),
        ("cache-control", CACHE_CONTROL),
    ];
    (headers, app.style.clone()).into_response()
}

async fn picture(
    State(app): State<Arc<AppState>>,
    Path(product): Path<String>,
) -> Result<Response, ErrorPage> {
    let (kind, bytes) = app.site.pictures.get(&product).ok_or_else(|| {
        let message = "There is no such picture.";
        Refusal::rule(RefusalCode::Notfound, "picture", message)
    })?;
    let headers = [("content-type", kind), ("cache-control", CACHE_CONTROL)];
    Ok((headers, bytes.to_vec()).into_response())
}

/// The routes of all static files.
pub(crate) fn routes() -> Router<Arc<AppState>> {
    Router::new()
        .route(STYLE_PATH, get(style_file))
        .route(SCRIPT_PATH, get(script))
        .route(KEY_PATH, get(|| file("text/javascript", KEY)))
        .route(LATER_PATH, get(|| file("text/javascript", LATER)))
        .route(OFFLINE_PATH, get(|| file("text/javascript", OFFLINE)))
        .route(ICON_PATH, get(|| file("image/svg+xml", ICON)))
        .route(&format!("{}{{product}}", pictures::PATH), get(picture))
}
