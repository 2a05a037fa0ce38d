//! Pages for a site's files, add-ons, pricing scripts and webhooks, and for the node's log.

pub(crate) mod addons;
mod content;
pub(crate) mod files;
pub(crate) mod log;
pub(crate) mod programs;
pub(crate) mod webhooks;

use std::sync::Arc;

use axum::{
    Router,
    routing::{any, get},
};

use crate::{AppState, identity::sign_form};

/// The routes that need no sign-in.
pub(crate) fn public_routes() -> Router<Arc<AppState>> {
    Router::new()
        .route("/files/{site}/{name}", get(content::file))
        .route("/addons/{*rest}", any(content::addon))
}

/// The routes for members who are signed in.
pub(crate) fn member_routes() -> Router<Arc<AppState>> {
    Router::new()
        .route(files::PATH, get(files::page).post(sign_form::submit))
        .route(addons::PATH, get(addons::page).post(sign_form::submit))
        .route("/desk/addons/{site}/{id}", get(addons::log))
        .route(
            "/desk/releases/{publisher}/{addon}/{number}",
            get(addons::build_log),
        )
        .route(programs::PATH, get(programs::page).post(sign_form::submit))
        .route(webhooks::PATH, get(webhooks::page).post(sign_form::submit))
        .route(log::PATH, get(log::page))
}
