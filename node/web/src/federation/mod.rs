//! Pages for operators' decisions, partner federations and the block explorer.

pub(crate) mod decisions;
pub(crate) mod explorer;
pub(crate) mod partners;
pub(crate) mod visits;

use std::sync::Arc;

use axum::{Router, routing::get};

use crate::{AppState, identity::sign_form};

/// The routes for members who are signed in.
pub(crate) fn member_routes() -> Router<Arc<AppState>> {
    Router::new()
        .route(partners::PATH, get(partners::page).post(sign_form::submit))
        .route(visits::PATH, get(visits::page).post(sign_form::submit))
        .merge(explorer::routes())
}
