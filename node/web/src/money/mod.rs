//! Members' balances, and the admin pages for the shared wallet and its payouts.

mod bitcoin;
mod claim;
mod cover;
mod payout;
mod psbt;
pub(crate) mod tab;
pub(crate) mod top_up;

use std::sync::Arc;

use axum::{Router, routing::get};

use crate::{AppState, signing::composed};

/// The routes for members who are signed in.
pub(crate) fn member_routes() -> Router<Arc<AppState>> {
    Router::new()
        .route("/me/claim", get(claim::page))
        .route("/me/do/claim", composed(claim::redeem))
        .route("/desk/bitcoin", get(bitcoin::page))
        .route("/desk/bitcoin/{payout}", get(payout::page))
        .route("/desk/bitcoin/{payout}/psbt", get(psbt::file))
        .route("/desk/do/payout", composed(bitcoin::propose))
        .route(
            "/desk/do/sign-payout",
            crate::signing::with_file(composed(psbt::hand_in)),
        )
}
