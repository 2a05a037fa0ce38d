//! Members' balances, and the admin pages for the shared wallet and its payouts.

pub(crate) mod accounts;
mod bitcoin;
mod claim;
pub(crate) mod cover;
pub(crate) mod my_balance;
mod payout;
mod psbt;
pub(crate) mod receipt;
mod statement;
pub(crate) mod tab;
mod tab_statement;
pub(crate) mod top_up;
mod wallet;

use std::sync::Arc;

use axum::{Router, routing::get};

use crate::{AppState, signing::composed};

/// The routes for members who are signed in.
pub(crate) fn member_routes() -> Router<Arc<AppState>> {
    Router::new()
        .route("/me/claim", get(claim::page))
        .route("/me/do/claim", composed(claim::redeem))
        .route("/me/balance/{site}", get(my_balance::page))
        .route("/me/balance/{site}/{entry}", get(receipt::of_entry))
        .route("/me/dues/{invoice}", get(receipt::of_invoice))
        .route(tab_statement::PATH, get(tab_statement::page))
        .route("/desk/balances", get(accounts::page))
        .route("/desk/balances/{member}", get(accounts::statement))
        .route("/desk/do/balances", composed(accounts::save_terms))
        .route("/desk/wallet", get(wallet::page).post(wallet::compare))
        .route("/desk/bitcoin", get(bitcoin::page))
        .route("/desk/bitcoin/{payout}", get(payout::page))
        .route("/desk/bitcoin/{payout}/psbt", get(psbt::file))
        .route("/desk/do/payout", composed(bitcoin::propose))
        .route(
            "/desk/do/sign-payout",
            crate::signing::with_file(composed(psbt::hand_in)),
        )
}
