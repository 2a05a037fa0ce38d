//! Pages for members, dues, the bank, email, doors, key fobs, reports and the club's settings.

mod admin_fobs;
mod application;
mod bank;
mod debits;
mod door_hours;
mod doors;
mod dues;
mod email;
pub(crate) mod fob_key;
pub(crate) mod fobs;
mod import;
mod import_fobs;
mod invite;
mod member;
mod members;
mod membership;
mod moving;
pub(crate) mod my_dues;
pub(crate) mod opt_out;
mod outbox;
mod papers;
mod public_page;
mod reports;
mod selected;
pub(crate) mod settings;
mod undo_import;
mod upload;

use std::sync::Arc;

use axum::{Router, extract::DefaultBodyLimit, routing::get};

use crate::{
    AppState,
    common::posted_form::UPLOAD_BYTES_MAX,
    signing::{self, composed},
};

/// The routes that need no sign-in.
pub(crate) fn public_routes() -> Router<Arc<AppState>> {
    Router::new()
        .route("/", get(public_page::home))
        .route("/club/{site}", get(public_page::page))
        .route(
            "/club/{site}/apply",
            get(application::page).post(application::send),
        )
        .route(
            "/apply/{ticket}",
            get(application::ask).post(application::confirm),
        )
        .route(opt_out::ROUTE, get(opt_out::page).post(opt_out::submit))
}

/// The routes for members who are signed in.
pub(crate) fn member_routes() -> Router<Arc<AppState>> {
    Router::new()
        .route("/desk/import", get(import::page).post(upload::receive))
        .route("/desk/move", get(moving::page).post(upload::receive))
        .route("/desk/bank", get(bank::page).post(upload::receive))
        .layer(DefaultBodyLimit::max(UPLOAD_BYTES_MAX))
        .route("/me/dues", get(my_dues::page).post(signing::submit))
        .route("/me/fobs", get(fobs::page).post(signing::submit))
        .route("/desk/members", get(members::page))
        .route("/desk/members/{member}", get(member::page))
        .route("/desk/selected", get(selected::page))
        .route("/desk/import/{upload}", get(import::review))
        .route("/desk/export", get(moving::export))
        .route("/desk/move/{upload}", get(moving::review))
        .route("/desk/do/move", composed(moving::run))
        .route("/desk/email", get(email::page).post(email::preview))
        .route("/desk/email/outbox", get(outbox::page))
        .route("/desk/dues", get(dues::page))
        .route("/desk/bank/{upload}", get(bank::review))
        .route("/desk/reports", get(reports::page))
        .route("/desk/reports/year", get(papers::of_year))
        .route("/me/papers/{kind}/{id}", get(papers::of_member))
        .route("/desk/debits", get(debits::page))
        .route("/desk/doors", get(doors::page))
        .route("/desk/fobs", get(admin_fobs::page))
        .route("/desk/settings", get(settings::page))
        .route("/desk/do/add-member", composed(members::add))
        .route("/desk/do/terms", composed(member::membership::save_terms))
        .route("/desk/do/recover", composed(member::access::recover))
        .route("/desk/do/invite", composed(invite::send))
        .route("/desk/do/selected", composed(selected::change))
        .route("/desk/do/import", composed(import::run))
        .route("/desk/do/undo-import", composed(undo_import::run))
        .route("/desk/do/book", composed(bank::book))
        .route("/desk/do/undo-statement", composed(bank::undo))
        .route("/desk/do/debit", composed(debits::start))
        .route("/desk/do/invoicing", composed(papers::save_details))
        .route("/desk/do/plan", composed(dues::save_plan))
        .route("/desk/do/fob", composed(admin_fobs::give_by_number))
        .route("/desk/do/create-club", composed(settings::create))
        .route(
            "/desk/do/public-page",
            signing::with_file(composed(public_page::save)),
        )
        .route("/desk/do/club", composed(settings::save))
}
