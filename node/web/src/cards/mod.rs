//! Card payments: the treasurer's page, what members and guests see, and Stripe's webhook.
//!
//! Cards are entered only on Stripe's own page. The forms that lead there are not signed, because
//! nothing reaches the ledger until Stripe has the money.

pub(crate) mod admin;
pub(crate) mod guest;
pub(crate) mod member;

use std::sync::Arc;

use axum::{
    body::Bytes,
    extract::{Path, State},
    http::{HeaderMap, StatusCode},
    response::Response,
};
use dctrl_cards::Order;
use dctrl_proto::v1::{CardAccount, MemberId, Refusal, RefusalCode, SavedCard, SiteId};
use dctrl_workers::cards::{self, Cards};

use crate::{
    AppState, Site,
    common::{current_user::CurrentUser, error::invalid},
};

const WEBHOOK_PATH: &str = "/hooks/stripe";

register! { public("/hooks/stripe/{site}", NONE, post(webhook)); }

impl Site {
    fn cards(&self) -> Result<&Cards, Refusal> {
        (self.cards.as_deref()).ok_or_else(|| invalid(t!("cards-no-vault")))
    }

    /// Whether this node handles an account's payments.
    fn handles(&self, account: &CardAccount) -> bool {
        (self.cards.iter()).any(|it| it.node().as_ref() == Some(&account.node))
    }
}

impl CurrentUser {
    async fn card_account(&self, site_id: &SiteId) -> Result<Option<CardAccount>, Refusal> {
        let found = self.records_by_id("card-account", [site_id.to_string()].into());
        Ok(found.await?.card_accounts.pop())
    }

    /// The cards that can be charged: one member's, or with an empty id all that the user may see.
    async fn saved_cards(
        &self,
        account: &CardAccount,
        id: &MemberId,
    ) -> Result<Vec<SavedCard>, Refusal> {
        let ids = [format!("{}/{id}", account.site_id)].into();
        let mut all = self.records_by_id("saved-card", ids).await?.saved_cards;
        all.retain(|it| it.card_at(account).is_some());
        Ok(all)
    }
}

/// Counts a request that makes this node call Stripe, for a member or a network address.
fn count(app: &AppState, owner: [u8; 32]) -> Result<(), Refusal> {
    let refusal = || Refusal::rule(RefusalCode::Exhausted, "form.card", t!("cards-too-many"));
    (app.card_requests.count(owner).then_some(())).ok_or_else(refusal)
}

/// Opens a checkout and sends the browser there.
async fn go_to_checkout(site: &Site, site_id: &SiteId, order: &Order) -> Result<Response, Refusal> {
    let url = site.cards()?.checkout(site_id, order).await;
    // Nothing is paid before the payer has seen Stripe's page, whatever has gone wrong.
    let url = url.map_err(|why| cards::refusal(&why))?;
    Ok(site.leave_for(&url, &t!("cards-continue")))
}

/// Only makes the next poll come sooner.
async fn webhook(
    State(app): State<Arc<AppState>>,
    Path(site_id): Path<SiteId>,
    headers: HeaderMap,
    body: Bytes,
) -> StatusCode {
    let signature = headers
        .get("stripe-signature")
        .and_then(|it| it.to_str().ok());
    match (&app.site.cards, signature) {
        (Some(cards), Some(it)) if cards.webhook(&site_id, it, &body).await => {
            StatusCode::NO_CONTENT
        }
        _ => StatusCode::BAD_REQUEST,
    }
}
