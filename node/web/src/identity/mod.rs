//! Pages for signing in, keys, invitations, sites and personal data.

pub(crate) mod data_copy;
pub(crate) mod everyday;
mod invite;
mod join;
pub(crate) mod keys;
pub(crate) mod offers;
pub(crate) mod pairing;
pub(crate) mod pass;
pub(crate) mod personal_data;
pub(crate) mod recovery;

pub(crate) mod roles;
pub(crate) mod session;

pub(crate) mod sign_in;

pub(crate) mod ticket;
mod vault_api;

use std::sync::Arc;

use axum::{
    Router,
    routing::{get, post},
};

use crate::{
    AppState,
    signing::{self, composed},
};

/// The routes that need no sign-in.
pub(crate) fn public_routes() -> Router<Arc<AppState>> {
    Router::new()
        .route("/me/knock", post(pairing::create))
        .route("/me/seal", post(personal_data::seal_for_program))
        .route("/join/{code}", get(join::page).post(join::accept))
        .merge(sign_in::routes())
        .merge(vault_api::routes())
}

/// The routes for members who are signed in.
pub(crate) fn member_routes() -> Router<Arc<AppState>> {
    Router::new()
        .route(
            "/me/details",
            get(personal_data::page).post(signing::submit),
        )
        .route(data_copy::PATH, get(data_copy::page))
        .route("/me/do/details", composed(personal_data::save))
        .route("/desk/people", get(roles::page))
        .route("/desk/invite", get(invite::page))
        .route("/desk/sign-in/{id}", get(sign_in::by_staff::code))
        .route("/desk/do/hand-over", composed(roles::hand_over))
        .route("/desk/do/sign-in", composed(sign_in::by_staff::issue))
}
