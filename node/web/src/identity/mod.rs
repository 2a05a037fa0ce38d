//! Pages for signing in, keys, invitations, sites and personal data.

pub(crate) mod data_copy;
mod join;
pub(crate) mod keys;
pub(crate) mod offers;
pub(crate) mod pairing;
pub(crate) mod personal_data;
pub(crate) mod recovery;
pub(crate) mod register;
pub(crate) mod session;
pub(crate) mod sign_form;
pub(crate) mod sign_in;
mod sites;
mod vault_api;

use std::sync::Arc;

use axum::{
    Router,
    routing::{get, post},
};

use crate::AppState;

/// The routes that need no sign-in.
pub(crate) fn public_routes() -> Router<Arc<AppState>> {
    Router::new()
        .route("/me/knock", post(pairing::create))
        .route("/me/seal", post(personal_data::seal_for_script))
        .route("/join/{code}", get(join::page).post(join::accept))
        .merge(sign_in::routes())
        .merge(vault_api::routes())
}

/// The routes for members who are signed in.
pub(crate) fn member_routes() -> Router<Arc<AppState>> {
    Router::new()
        .route(
            "/me/details",
            get(personal_data::page).post(sign_form::submit),
        )
        .route(data_copy::PATH, get(data_copy::page))
        .route("/desk/people", get(sites::page).post(sign_form::submit))
        .route("/desk/invite", get(sites::invite).post(sign_form::submit))
}
