//! Serves the stylesheet, the scripts, the icon and product pictures.

use std::sync::Arc;

use axum::{
    extract::{Path, State},
    response::{IntoResponse, Response},
};
use dctrl_ui::components::{
    page::{
        APP_ICON, APP_ICON_PATH, ICON, ICON_PATH, KEY, KEY_PATH, LATER, LATER_PATH, MANIFEST_PATH,
        OFFLINE, OFFLINE_PATH, PASSKEY, PASSKEY_PATH, SCRIPT, SCRIPT_PATH, STYLE_PATH,
    },
    pictures,
};

use super::error::ErrorPage;
use crate::AppState;

/// How long a browser may cache the stylesheet, scripts and pictures.
const CACHE_CONTROL: &str = "max-age=300";

register! {
    public(STYLE_PATH, NONE, get(style_file));
    public(SCRIPT_PATH, NONE, get(script));
    public(KEY_PATH, NONE, get(|| file("text/javascript", KEY)));
    public(PASSKEY_PATH, NONE, get(|| file("text/javascript", PASSKEY)));
    public(APP_ICON_PATH, NONE, get(|| file("image/png", APP_ICON)));
    public(MANIFEST_PATH, NONE, get(manifest));
    public(LATER_PATH, NONE, get(|| file("text/javascript", LATER)));
    public(OFFLINE_PATH, NONE, get(|| file("text/javascript", OFFLINE)));
    public(ICON_PATH, NONE, get(|| file("image/svg+xml", ICON)));
    public(&format!("{}{{product}}", pictures::PATH), NONE, get(picture));
}

pub(crate) async fn file(kind: &'static str, text: impl IntoResponse) -> Response {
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
        let message = t!("assets-there-is-no-such");
        super::error::not_found(message)
    })?;
    let headers = [("content-type", kind), ("cache-control", CACHE_CONTROL)];
    Ok((headers, bytes.to_vec()).into_response())
}

/// The app is named after the club if this node serves only one.
async fn manifest(State(app): State<Arc<AppState>>) -> Result<Response, ErrorPage> {
    let clubs = app.site.own_clubs().await?;
    let manifest = serde_json::json!({
        "name": if let [club] = &clubs[..] { &club.name } else { app.site.name() },
        "start_url": "/me",
        "scope": "/",
        "display": "standalone",
        "background_color": "#fbfaf8",
        "icons": [{"src": APP_ICON_PATH, "sizes": "512x512", "type": "image/png", "purpose": "any maskable"}],
    });
    Ok(file("application/manifest+json", manifest.to_string()).await)
}
