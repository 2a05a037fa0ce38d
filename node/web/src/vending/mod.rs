//! Pages for buying from machines, and for pricing and restocking them.

mod barcodes;
mod buy;
mod buy_on_tab;
mod checkout;
mod fridge;
mod live;
pub(crate) mod lnurl;
mod machine;
pub(crate) mod machines;
pub(crate) mod open_quotes;
pub(crate) mod pairing;
mod photos;
mod pick_list;
mod price_lists;
mod products;
pub(crate) mod purchases;
mod restock;
pub(crate) mod shop;
mod stickers;

use std::sync::Arc;

use axum::{
    Router,
    routing::{get, post},
};

use crate::{AppState, signing};

/// The routes that need no sign-in.
pub(crate) fn public_routes() -> Router<Arc<AppState>> {
    Router::new()
        .route("/shop", get(shop::machines))
        .route("/m/{machine}", get(shop::machine))
        .route("/m/{machine}/photos", get(photos::of_machine))
        .route(dctrl_auth::machine_pairing::PATH, post(pairing::announce))
        .route("/m/{machine}/buy", post(buy::choose))
        .route("/m/{machine}/{slot}/lnurl", get(lnurl::slot))
        .route("/.well-known/lnurlp/{member}", get(lnurl::address))
        .route("/pay/{vend}", get(checkout::page))
        .route("/pay/{vend}/live", get(live::changes))
        .route("/pay/{vend}/cancel", post(buy::cancel))
        .route("/pay/{vend}/play", post(buy::play))
}

/// The routes for members who are signed in.
pub(crate) fn member_routes() -> Router<Arc<AppState>> {
    Router::new()
        .route("/me/buy", get(buy_on_tab::page).post(signing::submit))
        .route(
            "/me/buy/{machine}",
            get(buy_on_tab::page).post(signing::submit),
        )
        .route("/me/purchase/{vend}", get(purchases::page))
        .route("/me/fridge/{machine}", get(fridge::page))
        .route("/desk/do/barcode", signing::composed(barcodes::assign))
        .route("/desk/products", get(products::page))
        .route("/desk/products/{product}", get(products::one))
        .route("/desk/machines", get(machines::page))
        .route("/desk/machines/{machine}", get(machine::page))
        .route("/desk/machines/{machine}/codes", get(stickers::page))
        .route("/desk/pair", get(pairing::page))
        .route("/desk/stock", get(pick_list::page))
        .route("/desk/stock/{machine}", get(restock::page))
        .route("/desk/prices", get(price_lists::page))
        .route(
            "/desk/do/product",
            signing::with_file(signing::composed(products::save)),
        )
        .route("/desk/do/pair", signing::composed(pairing::pair))
        .route("/desk/do/prices", signing::composed(price_lists::save))
}
