//! Pages for operators' decisions, partner federations and the block explorer.

pub(crate) mod decisions;
pub(crate) mod explorer;
pub(crate) mod partners;
pub(crate) mod visits;

use std::sync::Arc;

use axum::{Router, routing::get};

use crate::{Shared, identity::sign_form};

/// The routes for members who are signed in.
pub(crate) fn member_routes() -> Router<Arc<Shared>> {
    Router::new()
        .route(partners::HERE, get(partners::page).post(sign_form::sent))
        .route(visits::HERE, get(visits::page).post(sign_form::sent))
        .merge(explorer::routes())
}
