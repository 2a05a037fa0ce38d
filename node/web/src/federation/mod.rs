//! Pages for operators' decisions, partner federations and the block explorer.

pub(crate) mod decisions;
pub(crate) mod explorer;
mod overview;
mod partners;
mod servers;
pub(crate) mod visits;

use std::sync::Arc;

use axum::{
    Router,
    routing::{get, post},
};

use crate::{AppState, signing};

/// The routes for members who are signed in.
pub(crate) fn member_routes() -> Router<Arc<AppState>> {
    Router::new()
        .route("/desk/federation", get(overview::page))
        .route(
            "/desk/do/federation-role",
            signing::composed(decisions::change_role),
        )
        .route("/desk/federation/invite", get(servers::invite))
        .route("/desk/federation/servers", post(servers::change))
        .route("/desk/partners", get(partners::page))
        .route(visits::PATH, get(visits::page).post(signing::submit))
        .merge(explorer::routes())
}

/// The routes that need no sign-in.
pub(crate) fn public_routes() -> Router<Arc<AppState>> {
    Router::new().route(
        crate::server::JOIN_PATH,
        get(servers::explain).post(servers::ask_to_join),
    )
}
