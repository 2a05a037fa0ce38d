//! Asks the federation for prices, with the machine's own key.

use std::cell::Cell;
use std::sync::Arc;
use std::sync::mpsc::{Receiver, RecvTimeoutError};
use std::time::{Duration, Instant};

use dctrl_auth::{Identity, fresh_request_id};
use dctrl_client::follow::{RpcClient, RpcError};
use dctrl_client::subscriber::Common;
use dctrl_client::worker::{Running, StartError, Stop};
use dctrl_proto::action::{Payload, action_id};
use dctrl_proto::fob::{PIN_SECRET_FIELD, PinSecret, Tap, WRONG_PIN};
use dctrl_proto::v1::{
    BasketLine, GetActionRequest, MachineId, Receipt, Refusal, RefusalCode, SignedAction, Stage,
    VendCall, VendCancel, VendQuote,
};
use dctrl_ui::{t, text};

use super::checkout::Claim;
use super::pad::{Hitch, Wish};
use super::screen_state::{Ask, Request, ScreenState};

/// Pause between two checks of the time.
const TICK: Duration = Duration::from_millis(500);
/// After so long a silence a node is asked for a sign.
const SIGN_AFTER_MS: u64 = 5_000;
/// How long a node may take to answer.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(2);
/// Whoever waits for a price waits no longer.
const PRICE_TIMEOUT: Duration = Duration::from_secs(10);
/// Somebody at a fridge waits no longer than this before the sale is made offline.
const CHARGE_TIMEOUT: Duration = Duration::from_secs(5);
/// The frame that proves a price comes within a few milliseconds of its end.
const FRAME: Duration = Duration::from_millis(20);
/// How long a node that is behind is waited for, and the pause between two attempts.
const LAG_TIMEOUT: Duration = Duration::from_secs(6);
const LAG_PAUSE: Duration = Duration::from_millis(100);
/// How long an action may wait for its order, milliseconds.
const EXPIRY_MS: u64 = 30_000;

struct Quoter {
    rpc: RpcClient,
    identity: Arc<Identity>,
    cluster: [u8; 32],
    machine_id: MachineId,
    screen_state: Arc<ScreenState>,
    stop: Arc<Stop>,
    pin_secret: PinSecret,
    /// Whether the PIN that the ledger last asked for goes with the secret. Older ones do not.
    pin_has_secret: Cell<bool>,
}

/// Starts to take wishes.
pub(super) fn start(
    running: &mut Running,
    common: &Common,
    machine_id: &MachineId,
    pin_secret: PinSecret,
    screen_state: &Arc<ScreenState>,
    asks: Receiver<Ask>,
) -> Result<(), StartError> {
    let quoter = Quoter {
        rpc: common.rpc(),
        identity: common.identity.clone(),
        cluster: common.federation.cluster,
        machine_id: machine_id.to_owned(),
        screen_state: Arc::clone(screen_state),
        stop: running.stop_flag(),
        pin_secret,
        pin_has_secret: Cell::new(true),
    };
    running.spawn(move || quoter.work(&asks))
}

impl Quoter {
    fn work(&self, asks: &Receiver<Ask>) {
        while !self.stop.is_set() {
            match asks.recv_timeout(TICK) {
                Ok(ask) => self.screen_state.language().apply(|| self.answer(ask)),
                Err(RecvTimeoutError::Timeout) => self.poll(),
                Err(RecvTimeoutError::Disconnected) => return,
            }
        }
    }

    fn answer(&self, ask: Ask) {
        match ask {
            Ask::Charge {
                tap,
                sale_id,
                lines,
            } => self.charge(tap, sale_id, lines),
            Ask::Price {
                slot,
                basket,
                claim,
            } => {
                if let Err(why) = self.price(slot, basket, &claim) {
                    self.screen_state.refused(&claim, why);
                }
            }
            Ask::GiveUp { vend_id } => {
                // Refused if money is on its way: then the vend goes on.
                if let Err(error) = self.submit_for_vend(&VendCancel { vend_id }) {
                    tracing::info!(%error, "a price is not given up");
                }
            }
            Ask::Call { vend_id } => {
                let call = VendCall {
                    vend_id,
                    signature: Vec::new(),
                };
                if let Err(error) = self.submit_for_vend(&call) {
                    self.screen_state.not_called(&call.vend_id, no_price(error));
                }
            }
            Ask::Pay(wish) => {
                if let Err(hitch) = self.pay(&wish) {
                    self.screen_state.hitch(wish, hitch);
                }
            }
        }
    }

    fn poll(&self) {
        // Nothing has this id; any answer is a sign.
        if self.screen_state.silent_ms() > SIGN_AFTER_MS
            && self.rpc.receipt(&[0; 32], ANSWER_TIMEOUT).is_ok()
        {
            self.screen_state.heard();
        }
        self.screen_state.tick();
    }

    fn sign<P: Payload>(&self, payload: &P) -> SignedAction {
        let expires_at_ms = self.screen_state.time_ms() + EXPIRY_MS;
        self.identity
            .sign_action(&self.cluster, fresh_request_id(), expires_at_ms, payload)
    }

    fn submit<P: Payload>(&self, payload: &P) -> Result<SignedAction, RpcError> {
        let action = self.sign(payload);
        self.hand_in(&action)?;
        Ok(action)
    }

    /// A node that is halted may only be cut off from the others. If they are too, so is the machine.
    fn hand_in(&self, action: &SignedAction) -> Result<(), RpcError> {
        let mut halted = None;
        for _ in 0..self.rpc.nodes().max(1) {
            match self.rpc.submit(action, ANSWER_TIMEOUT) {
                Err(RpcError::Refused(it)) if it.rule == "node.halted" => halted = Some(it),
                Err(RpcError::Unreachable(_)) if halted.is_some() => break,
                answer => return answer.map(drop),
            }
            self.rpc.prefer_next();
        }
        self.screen_state.stalled(None);
        Err(RpcError::Refused(halted.unwrap_or_default()))
    }

    /// Submits an action about the vend that is on the screen.
    fn submit_for_vend<P: Payload>(&self, payload: &P) -> Result<SignedAction, RpcError> {
        let action = self.sign(payload);
        while_node_lags(&self.stop, || self.hand_in(&action))?;
        Ok(action)
    }

    fn receipt(&self, action: &SignedAction) -> Option<Receipt> {
        let question = GetActionRequest {
            action_id: action_id(action).to_vec(),
            wait_for: Stage::Final.into(),
            timeout_ms: 500,
            ..GetActionRequest::default()
        };
        self.rpc.action(&question, ANSWER_TIMEOUT).ok()??.receipt
    }

    /// That it has paid comes over the bus.
    fn pay(&self, wish: &Wish) -> Result<(), Hitch> {
        let deadline = Instant::now() + PRICE_TIMEOUT;
        self.screen_state.abandon(None);
        let silence = || {
            self.screen_state.abandon(Some(&wish.vend_id));
            Hitch::Refused(t!("quoter-no-answer-came-try"))
        };
        let refused = |refusal: &Refusal| {
            if wish.pin.is_none() {
                self.pin_has_secret.set(refusal.field == PIN_SECRET_FIELD);
            }
            hitch(refusal)
        };
        let secret = (wish.pin.is_none() || self.pin_has_secret.get()).then_some(&self.pin_secret);
        let action = self
            .submit_for_vend(&wish.tap.pay(
                &self.cluster,
                &wish.vend_id,
                wish.pin.as_deref(),
                secret,
            ))
            .map_err(|error| match error {
                RpcError::Refused(refusal) => refused(&refusal),
                _ => silence(),
            })?;
        while Instant::now() < deadline && !self.stop.wait(FRAME) {
            match self.receipt(&action) {
                Some(Receipt {
                    refusal: Some(refusal),
                    ..
                }) => return Err(refused(&refusal)),
                Some(receipt) if receipt.subject == WRONG_PIN => return Err(Hitch::WrongPin),
                Some(_) => return Ok(()),
                None => {}
            }
        }
        Err(silence())
    }

    /// That it is paid comes over the bus. Without an answer it becomes an offline sale, which has
    /// the same id and so is not booked twice.
    fn charge(&self, tap: Tap, sale_id: String, lines: Vec<BasketLine>) {
        let deadline = Instant::now() + CHARGE_TIMEOUT;
        let mut end = None;
        match self.submit(&tap.charge(&self.cluster, &self.machine_id, &sale_id, lines.clone())) {
            Ok(action) => {
                while end.is_none() && Instant::now() < deadline && !self.stop.wait(FRAME) {
                    end = self.receipt(&action).map(|receipt| receipt.refusal);
                }
            }
            Err(RpcError::Refused(refusal)) if refusal.code() != RefusalCode::Unavailable => {
                end = Some(Some(refusal))
            }
            Err(error) => tracing::warn!(%error, "a sale cannot be handed in"),
        }
        match end {
            Some(None) => {}
            Some(Some(refusal)) => self.screen_state.not_charged(&sale_id, why_not(&refusal)),
            None => self.screen_state.stalled(Some(Request::SellOffline {
                tap,
                sale_id,
                lines,
            })),
        }
    }

    /// Asks until the screen state has the price, which comes over the bus, or says why not.
    fn price(&self, slot: String, basket: Vec<BasketLine>, claim: &Claim) -> Result<(), String> {
        let deadline = Instant::now() + PRICE_TIMEOUT;
        let quote = VendQuote {
            machine_id: self.machine_id.clone(),
            slot,
            basket,
            claim_key: claim.public(),
            ..VendQuote::default()
        };
        let action = self.submit(&quote).map_err(no_price)?;
        while self.screen_state.is_asking(claim) && !self.stop.is_set() {
            let refusal = self.receipt(&action).and_then(|receipt| receipt.refusal);
            if let Some(refusal) = refusal {
                return Err(words(&refusal));
            }
            if Instant::now() >= deadline {
                self.screen_state.stalled(None);
                return Err(t!("quoter-no-price-came-in"));
            }
            self.stop.wait(FRAME);
        }
        Ok(())
    }
}

/// The screen shows a vend once a quorum has signed it, but the node that we ask need not be one of
/// that quorum. While it does not know the vend, or is too busy to answer, it is asked again.
fn while_node_lags<T>(
    stop: &Stop,
    mut ask: impl FnMut() -> Result<T, RpcError>,
) -> Result<T, RpcError> {
    let deadline = Instant::now() + LAG_TIMEOUT;
    loop {
        let answer = ask();
        let lags = match &answer {
            Err(RpcError::Refused(it)) => it.code() == RefusalCode::Notfound && it.rule == "vend",
            other => matches!(other, Err(RpcError::Unreachable(_))),
        };
        if !lags || Instant::now() >= deadline || stop.wait(LAG_PAUSE) {
            return answer;
        }
    }
}

/// Whoever stands there may have found the fob, and learns nothing of its member.
fn hitch(refusal: &Refusal) -> Hitch {
    match refusal.rule.as_str() {
        "fob.pin" => Hitch::Pin,
        "fob.new_pin" => Hitch::NewPin,
        _ => Hitch::Refused(why_not(refusal)),
    }
}

fn why_not(refusal: &Refusal) -> String {
    match refusal.rule.as_str() {
        "account.balance" => t!("quoter-your-balance-is-too"),
        "account.day" => t!("quoter-that-is-more-than"),
        "account.terms" => t!("quoter-fobs-cannot-pay-for"),
        "sale.price" | "sale.deposit" | "sale.booked" | "federation.paused" => {
            text::refusal(refusal)
        }
        "fob" | "fob.tab" => t!("quoter-this-fob-cannot-pay"),
        "fob.revoked" => t!("quoter-this-fob-is-blocked"),
        "fob.day" => t!("quoter-that-is-more-than-this"),
        "fob.pin_machine" => {
            t!("quoter-that-takes-your-pin")
        }
        "fob.pin_blocked" => t!("quoter-pin-is-blocked-ask"),
        _ => t!("quoter-that-did-not-work"),
    }
}

fn no_price(error: RpcError) -> String {
    match error {
        RpcError::Refused(refusal) => words(&refusal),
        error => {
            tracing::warn!(%error, "no node can be asked");
            t!("quoter-machine-has-no-connection")
        }
    }
}

/// For whoever stands before the machine.
fn words(refusal: &Refusal) -> String {
    match (refusal.code(), refusal.rule.as_str()) {
        (_, "slot.stock") => t!("quoter-somebody-has-just-bought"),
        (_, "price.stale") => t!("quoter-there-is-no-exchange"),
        (RefusalCode::Exhausted, _) => {
            t!("quoter-too-many-purchases-are")
        }
        _ => text::refusal(refusal),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_node_that_does_not_know_the_vend_yet_is_asked_again_but_not_after_a_real_refusal() {
        let refused = |code, rule| Err(RpcError::Refused(Refusal::rule(code, rule, "")));
        let mut answers = [
            refused(RefusalCode::Notfound, "vend"),
            Err(RpcError::Unreachable(ANSWER_TIMEOUT)),
            Ok(()),
            refused(RefusalCode::Notfound, "fob"),
        ]
        .into_iter();
        let stop = Stop::default();
        assert!(while_node_lags(&stop, || answers.next().unwrap()).is_ok());
        assert!(while_node_lags(&stop, || answers.next().unwrap()).is_err());
    }
}
