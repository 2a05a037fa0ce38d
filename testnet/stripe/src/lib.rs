//! A stateful stand-in for Stripe's API and its hosted payment page, for tests.
//!
//! [`StandIn`] serves both on a loopback port. Its methods play the card holder, the bank and the
//! person at Stripe's dashboard, and panic if a test asks for something impossible.

mod api;
mod cards;
mod checkout;
mod checks;
mod exports;
mod money;
mod page;
mod parameters;
mod payments;
mod reading;
mod server;
mod state;
mod webhook;

use std::{collections::BTreeMap, time::Duration};

use serde_json::{Value, json};

pub use crate::{
    cards::{
        AUTHENTICATION_CARD, DECLINED_CARD, DECLINED_LATER_CARD, GOOD_CARD, OTHER_CARD, Outcome,
    },
    checks::{check_requests, check_with_library},
};
use crate::{
    server::Server,
    state::{Fields, State},
};

/// The secret key that the stand-in accepts. With an ending, it opens the account with the same ending,
/// which differs from the first only in its id.
pub const KEY: &str = "sk_test_standin";
/// The account that the key belongs to.
pub const ACCOUNT_ID: &str = "acct_1StandIn";
/// What webhooks are signed with.
pub const WEBHOOK_SECRET: &str = "whsec_standin";
/// The version of the API that the stand-in follows.
pub const API_VERSION: &str = "2026-12-16.endive";

/// A request to the API.
#[derive(Clone, Debug)]
pub struct Request {
    /// In capitals.
    pub method: String,
    /// Without the query.
    pub path: String,
    /// Those of the query and the body, nested, with strings as leaves.
    pub parameters: Value,
    /// The `Idempotency-Key` header.
    pub idempotency_key: Option<String>,
    /// The id of the account that its key opens.
    pub account_id: Option<String>,
    /// The `Stripe-Version` header.
    pub version: Option<String>,
}

/// How a request goes wrong.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// It does not.
    None,
    /// A 503. Nothing is done or remembered.
    Before,
    /// It is done and remembered under its key, but the caller gets a 502 without JSON.
    After,
    /// It is done, but a 500 is answered and remembered under its key.
    Internal,
}

/// One PaymentIntent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Payment {
    /// Starts with `pi_`.
    pub id: String,
    /// In the currency's smallest unit, like all amounts.
    pub amount: i64,
    /// The sum of the refunds that have not failed.
    pub refunded: i64,
    /// As the API gives it.
    pub status: String,
    /// Whether it was made without the card holder.
    pub is_off_session: bool,
    /// Its own, not that of its Checkout Session.
    pub metadata: BTreeMap<String, String>,
}

/// One Stripe account, served until this is dropped.
pub struct StandIn(Server);

impl StandIn {
    /// Starts with an empty account in a currency such as `usd`.
    pub fn start(currency: &str) -> Self {
        Self(Server::start(currency))
    }

    fn state(&self) -> std::sync::MutexGuard<'_, State> {
        self.0.shared.state()
    }

    /// What takes the place of `https://api.stripe.com`.
    pub fn url(&self) -> String {
        self.state().url.clone()
    }

    /// Freezes the clock, which follows the system's until then.
    pub fn set_time(&self, unix_seconds: u64) {
        let clock = &mut self.state().clock;
        clock.frozen = Some(Duration::from_secs(unix_seconds));
        clock.ahead = Duration::ZERO;
    }

    /// Puts the clock forward, whether it is frozen or not.
    pub fn advance(&self, by: Duration) {
        self.state().clock.ahead += by;
    }

    /// Fills in the hosted page, and returns the URL that the browser would be sent to.
    ///
    /// # Errors
    /// What the page would say if the card is refused or the session is over.
    pub fn pay(&self, checkout_url: &str, card_number: &str) -> Result<String, String> {
        let id = checkout_url.rsplit('/').next().unwrap_or_default();
        self.state().pay(id, "payer@example.org", card_number)
    }

    /// Decides how the bank answers for a card from now on. Any number becomes valid this way.
    pub fn set_outcome(&self, card_number: &str, outcome: Outcome) {
        self.state().outcomes.insert(card_number.into(), outcome);
    }

    /// Refunds an amount, or all that is left, from the dashboard. Returns the refund's id.
    pub fn refund(&self, payment_id: &str, amount: Option<i64>) -> String {
        let refund = self.state().refund(payment_id, amount, &json!({}));
        refund.expect("the payment can be refunded")
    }

    /// Has the bank send a refund back.
    pub fn fail_refund(&self, refund_id: &str) {
        self.state().fail_refund(refund_id);
    }

    /// Disputes a whole payment, even if some of it was refunded. Returns the dispute's id.
    pub fn dispute(&self, payment_id: &str) -> String {
        self.state().dispute(payment_id)
    }

    /// Gives the disputed amount and the dispute's fee back to the account.
    pub fn win_dispute(&self, dispute_id: &str) {
        self.state().win_dispute(dispute_id);
    }

    /// Pays out the whole balance, if it is positive, and returns how much that was.
    pub fn pay_out(&self) -> i64 {
        self.state().pay_out()
    }

    /// Has the bank send the newest payout back.
    pub fn fail_payout(&self) {
        self.state().fail_payout();
    }

    /// Takes a fee that belongs to no payment.
    pub fn charge_fee(&self, amount: i64) {
        self.state().charge_fee(amount);
    }

    /// Receives a payment that the client did not ask for. Returns its PaymentIntent's id.
    pub fn receive(&self, amount: i64, name: &str, description: &str) -> String {
        self.state().receive(amount, name, description)
    }

    /// Keeps new balance transactions out of sight, or lets them appear with their original times.
    /// Each one that concerns a charge then causes a `charge.updated` event.
    pub fn hold_transactions(&self, is_held: bool) {
        self.state().hold_transactions(is_held);
    }

    /// From now on, some events come twice, and some are listed behind up to three older ones.
    pub fn disorder_events(&self, seed: u64) {
        self.state().disorder = Some(seed);
    }

    /// Lets a function decide how each request to the API goes wrong.
    ///
    /// It may block, which holds up only its own request.
    pub fn set_faults(&self, decide: impl Fn(&Request) -> Fault + Send + Sync + 'static) {
        self.0.shared.faults.set(decide);
    }

    /// Calls a function between carrying out a request to the API and answering it. The rules of
    /// [`Self::set_faults`] apply.
    pub fn after_request(&self, hook: impl Fn(&Request) + Send + Sync + 'static) {
        self.0.shared.after_request.set(hook);
    }

    /// Posts the newest event, signed with the system's time. Returns the status of the answer, or
    /// 0 if there is none. Panics unless the URL is plain HTTP on the loopback interface.
    pub fn send_webhook(&self, url: &str) -> u16 {
        let event = self.state().all("event").next_back().cloned();
        webhook::send(url, &event.expect("there is an event to send"))
    }

    /// All PaymentIntents, oldest first.
    pub fn payments(&self) -> Vec<Payment> {
        self.state().payments()
    }

    /// How many cards are attached to customers.
    pub fn attached_cards(&self) -> usize {
        let is_attached = |card: &&Value| card["customer"].is_string();
        let state = self.state();
        state.all("payment_method").filter(is_attached).count()
    }

    /// How many Checkout Sessions can still be paid.
    pub fn open_sessions(&self) -> usize {
        self.state().open_sessions.len()
    }

    /// The account's balance, including transactions that are held.
    pub fn balance(&self) -> i64 {
        self.state().balance()
    }

    /// All that Stripe has taken in fees and not given back, including transactions that are held.
    pub fn fees(&self) -> i64 {
        let fee = |transaction: &Value| match transaction.text("type") {
            "stripe_fee" => -transaction.number("net"),
            _ => transaction.number("fee"),
        };
        self.state().transactions().map(fee).sum()
    }

    /// All requests to the API, refused ones too, in the order of their arrival.
    pub fn requests(&self) -> Vec<Request> {
        self.state().requests.clone()
    }

    /// The dashboard's CSV export of the balance's history, newest first.
    pub fn balance_export(&self) -> String {
        exports::balance(&self.state())
    }

    /// The itemized report of balance changes as CSV, oldest first.
    pub fn itemized_export(&self) -> String {
        exports::itemized(&self.state())
    }

    /// The dashboard's CSV export of charges, failed ones too, newest first.
    pub fn payments_export(&self) -> String {
        exports::payments(&self.state())
    }
}
