//! Pages for a site's files, add-ons, pricing scripts and webhooks, and for the node's log.

mod addons;
mod content;
pub(crate) mod files;
mod log;
mod programs;
mod webhooks;

use std::sync::Arc;

use axum::{
    Router,
    routing::{any, get},
};

use crate::{AppState, signing};

/// The routes that need no sign-in.
pub(crate) fn public_routes() -> Router<Arc<AppState>> {
    Router::new()
        .route("/files/{site}/{name}", get(content::file))
        .route("/addons/{*rest}", any(content::addon))
}

/// The routes for members who are signed in.
pub(crate) fn member_routes() -> Router<Arc<AppState>> {
    Router::new()
        .route(files::PATH, get(files::page).post(signing::submit))
        .route("/desk/addons", get(addons::page))
        .route(
            "/me/do/file",
            signing::with_file(signing::composed(files::put)),
        )
        .route("/desk/do/webhook", signing::composed(webhooks::save))
        .route("/desk/addons/{site}/{id}", get(addons::log))
        .route(
            "/desk/releases/{publisher}/{addon}/{number}",
            get(addons::build_log),
        )
        .route("/desk/programs", get(programs::page))
        .route("/desk/webhooks", get(webhooks::page))
        .route(log::PATH, get(log::page))
}
