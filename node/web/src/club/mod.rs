//! Pages for memberships, dues, doors, key fobs and reports.

mod admin_member;
pub(crate) mod admin_members;
pub(crate) mod doors;
pub(crate) mod fobs;
mod membership;
pub(crate) mod my_dues;
pub(crate) mod opt_out;
mod reports;

use std::sync::Arc;

use axum::{Router, routing::get};

use crate::{AppState, identity::sign_form};

/// The routes that need no sign-in.
pub(crate) fn public_routes() -> Router<Arc<AppState>> {
    Router::new().route(opt_out::ROUTE, get(opt_out::page).post(opt_out::submit))
}

/// The routes for members who are signed in.
pub(crate) fn member_routes() -> Router<Arc<AppState>> {
    Router::new()
        .route("/me/dues", get(my_dues::page).post(sign_form::submit))
        .route("/me/fobs", get(fobs::page).post(sign_form::submit))
        .route("/desk/members", get(admin_members::page))
        .route(
            "/desk/members/{member}",
            get(admin_member::page).post(sign_form::submit),
        )
        .route("/desk/doors", get(doors::page).post(sign_form::submit))
        .route("/desk/reports", get(reports::page))
}
