//! Pages for buying from machines, and for pricing and restocking them.

mod buy;
mod buy_on_tab;
mod checkout;
mod live;
pub(crate) mod machine_alerts;
pub(crate) mod open_quotes;
pub(crate) mod pick_list;
pub(crate) mod price_lists;
pub(crate) mod purchases;
mod restock;
mod shop;

use std::sync::Arc;

use axum::{
    Router,
    routing::{get, post},
};

use crate::{AppState, identity::sign_form};

/// The routes that need no sign-in.
pub(crate) fn public_routes() -> Router<Arc<AppState>> {
    Router::new()
        .route("/", get(shop::home))
        .route("/m/{machine}", get(shop::machine))
        .route("/m/{machine}/buy", post(buy::choose))
        .route("/pay/{vend}", get(checkout::page))
        .route("/pay/{vend}/live", get(live::changes))
        .route("/pay/{vend}/cancel", post(buy::cancel))
        .route("/pay/{vend}/play", post(buy::play))
}

/// The routes for members who are signed in.
pub(crate) fn member_routes() -> Router<Arc<AppState>> {
    Router::new()
        .route("/me/buy", get(buy_on_tab::page).post(sign_form::submit))
        .route(
            "/me/buy/{machine}",
            get(buy_on_tab::page).post(sign_form::submit),
        )
        .route("/desk/stock", get(pick_list::page).post(sign_form::submit))
        .route(
            "/desk/stock/{machine}",
            get(restock::page).post(sign_form::submit),
        )
        .route(
            price_lists::PATH,
            get(price_lists::page).post(sign_form::submit),
        )
}
