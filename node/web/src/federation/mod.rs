//! Pages for operators' decisions, partner federations and the block explorer.

pub(crate) mod decisions;
pub(crate) mod explorer;
mod overview;
mod partners;
pub(crate) mod visits;

use std::sync::Arc;

use axum::{Router, routing::get};

use crate::{AppState, signing};

/// The routes for members who are signed in.
pub(crate) fn member_routes() -> Router<Arc<AppState>> {
    Router::new()
        .route("/desk/federation", get(overview::page))
        .route(
            "/desk/do/federation-role",
            signing::composed(decisions::change_role),
        )
        .route("/desk/partners", get(partners::page))
        .route(visits::PATH, get(visits::page).post(signing::submit))
        .merge(explorer::routes())
}
