//! The purchase at hand: a pure state machine, but for the file that it is kept in.
//!
//! Only what a quorum has signed reaches it. An address is shown only if the federation's wallet
//! derives it, so that no node can show its own. That wallet is the one of the genesis, or the one
//! that a quorum has named since.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use dctrl_client::follow::Position;
use dctrl_host::files::Replacement;
use dctrl_proto::claim::{CLAIM_SECRET_BYTES, ClaimKey};
use dctrl_proto::v1::{MachineId, RulesChanged, Vend, VendState};
use dctrl_ui::{components::stage::Step, features::vend, t};
use dctrl_wallet::{Chain, Wallets};
use serde::{Deserialize, Serialize};

use super::codes::Codes;

/// Beside the journal: the purchase at hand.
const KEPT_FILE: &str = "screen.json";
/// The claim code is in it.
const KEPT: Replacement = Replacement {
    mode: 0o600,
    ..Replacement::new([
        "screen.purchase.half_written",
        "screen.purchase.written",
        "screen.purchase.synced",
        "screen.purchase.named",
    ])
};

/// How long what people see stays: `Take it`; where the money is; a payment that waits, whose
/// payer may have left; a machine that is not free for ten minutes; why there is no price.
const TAKE_MS: u64 = 12_000;
const HELD_MS: u64 = 120_000;
const SEEN_MS: u64 = 300_000;
const COMING_MS: u64 = 660_000;
const REFUSED_MS: u64 = 15_000;
/// The expiry of a price is reported within this time, or its end was missed.
const LATE_MS: u64 = 60_000;
/// Whoever touches the screen at the moment in which it changes means what was there before.
const FRESH_MS: u64 = 1_000;

/// A moment by two clocks, milliseconds.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Moment {
    /// Since the machine was switched on; nobody can set it.
    pub(super) boot_ms: u64,
    /// The federation's time.
    pub(super) time_ms: u64,
}

/// What is being sold.
#[derive(Clone, Debug, Default)]
pub(super) enum Hand {
    /// Nobody buys.
    #[default]
    Free,
    /// The federation is asked for a price, by the key of this claim code.
    Asking { slot: String, claim: Claim },
    /// There is no price.
    Refused { why: String, until_ms: u64 },
    /// Somebody buys.
    Buying(Box<Purchase>),
}

/// The secret of a claim code, in hexadecimal.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Claim(String);

/// What somebody buys.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(super) struct Purchase {
    /// As a quorum has signed it.
    pub(super) vend: Vend,
    /// What makes a credit spendable.
    pub(super) claim: Claim,
    /// Where that was signed, to go on from.
    after: (u64, u32),
    /// Since when it is shown as it is, and until when at most, by the clock of the machine.
    #[serde(skip)]
    since_ms: u64,
    #[serde(skip)]
    until_ms: u64,
}

impl Claim {
    pub(super) fn new(secret: [u8; CLAIM_SECRET_BYTES]) -> Self {
        Self(hex::encode(secret))
    }

    pub(super) fn text(&self) -> &str {
        &self.0
    }

    /// What the quote carries.
    pub(super) fn public(&self) -> Vec<u8> {
        let secret = hex::decode(&self.0)
            .ok()
            .and_then(|secret| secret.try_into().ok());
        let key = secret.and_then(|secret| ClaimKey::new(&secret));
        key.map(|key| key.public()).unwrap_or_default()
    }
}

/// The machine's checkout.
pub(super) struct Checkout {
    machine_id: MachineId,
    wallets: Wallets,
    /// How often the wallet has changed, as far as is known here.
    wallet_changes: usize,
    kept: PathBuf,
    codes: Codes,
    hand: Hand,
}

impl Checkout {
    /// A checkout that goes on with the purchase that was at hand, as `folder` has it.
    pub(super) fn new(
        machine_id: &MachineId,
        wallets: Wallets,
        folder: &Path,
        now: Moment,
    ) -> Self {
        let kept = folder.join(KEPT_FILE);
        let read = fs::read(&kept).ok();
        let purchase = read.and_then(|bytes| serde_json::from_slice(&bytes).ok());
        let purchase = purchase.map(|mut purchase: Box<Purchase>| {
            purchase.until_ms = shown_until(&purchase.vend, now);
            purchase
        });
        Self {
            machine_id: machine_id.to_owned(),
            wallets,
            wallet_changes: 0,
            kept,
            codes: Codes::new(folder),
            hand: purchase.map_or(Hand::Free, Hand::Buying),
        }
    }

    pub(super) fn hand(&self) -> &Hand {
        &self.hand
    }

    /// From where on something may be new about the purchase at hand.
    pub(super) fn after(&self) -> Option<Position> {
        match &self.hand {
            Hand::Buying(purchase) => Some(Position {
                height: purchase.after.0,
                sub_index: purchase.after.1,
            }),
            _ => None,
        }
    }

    /// Somebody chose; false if somebody else is buying.
    pub(super) fn choose(&mut self, slot: &str, claim: Claim) -> bool {
        let free = matches!(self.hand, Hand::Free | Hand::Refused { .. });
        if free {
            let slot = slot.to_owned();
            self.hand = Hand::Asking { slot, claim };
        }
        free
    }

    /// Puts a purchase that has left the screen back on it; false if somebody else is buying.
    pub(super) fn resume(&mut self, vend: Vend, at: Position, now: Moment) -> bool {
        let claim = Claim(self.codes.find(&vend.id).unwrap_or_default());
        let is_free = self.choose(&vend.slot, claim.clone());
        if is_free {
            self.show(vend, claim, at, now);
        }
        is_free
    }

    /// There is no price.
    pub(super) fn refused(&mut self, claim: &Claim, why: String, now: Moment) {
        if matches!(&self.hand, Hand::Asking { claim: asked, .. } if asked == claim) {
            self.show_refusal(why, now);
        }
    }

    /// Shows this for a while, in place of whatever is on the screen.
    pub(super) fn show_refusal(&mut self, why: String, now: Moment) {
        self.free(now);
        let until_ms = now.boot_ms + REFUSED_MS;
        self.hand = Hand::Refused { why, until_ms };
    }

    /// A quorum has signed how a vend stands. Returns whether that is news here.
    pub(super) fn hear(&mut self, vend: Vend, at: Position, now: Moment) -> bool {
        // Only from then on it waits for a payment.
        if vend.state() == VendState::Quoted {
            return false;
        }
        let claim = match &self.hand {
            Hand::Asking { claim, .. } if claim.public() == vend.claim_key => claim.clone(),
            Hand::Buying(purchase) if purchase.vend.id == vend.id => {
                // What is heard again is no news.
                if (at.height, at.sub_index) <= purchase.after {
                    return false;
                }
                purchase.claim.clone()
            }
            _ => return false,
        };
        // After a restart, the wallet of an address that was checked before may not be known yet.
        let was_checked = matches!(&self.hand, Hand::Buying(it) if it.vend.address == vend.address);
        if !was_checked && !self.is_ours(&vend) {
            tracing::error!(
                vend = vend.id,
                address = vend.address,
                "this is not the federation's address"
            );
            let why = t!("checkout-price-was-not-genuine");
            self.refused(&claim, why, now);
            return true;
        }
        self.show(vend, claim, at, now);
        true
    }

    fn show(&mut self, vend: Vend, claim: Claim, at: Position, now: Moment) {
        let purchase = Purchase {
            since_ms: now.boot_ms,
            until_ms: shown_until(&vend, now),
            vend,
            claim,
            after: (at.height, at.sub_index),
        };
        self.keep(&purchase);
        self.hand = Hand::Buying(Box::new(purchase));
    }

    fn is_ours(&self, vend: &Vend) -> bool {
        // Unhardened steps are below that (BIP-32).
        let index = Some(vend.address_index).filter(|index| *index < 1 << 31);
        let derived = index.and_then(|index| {
            Some(
                self.wallets
                    .of(Chain::Payments, index)?
                    .address(Chain::Payments, index),
            )
        });
        vend.machine_id == self.machine_id
            && (!vend.takes_bitcoin() || derived.is_some_and(|it| it.to_string() == vend.address))
    }

    pub(super) fn has_wallet(&self) -> bool {
        self.wallets.current().is_some()
    }

    /// A quorum has signed these rules. Older ones may be heard later.
    pub(super) fn set_rules(&mut self, changed: &RulesChanged) {
        let history = changed.rules.as_ref().and_then(|it| it.wallets.as_ref());
        let Some(history) = history.filter(|it| it.retired.len() > self.wallet_changes) else {
            return;
        };
        match Wallets::parse(&history.network, history.descriptors()) {
            Ok(wallets) => (self.wallets, self.wallet_changes) = (wallets, history.retired.len()),
            Err(problems) => {
                tracing::error!(?problems, "the federation's new wallet cannot be read")
            }
        }
    }

    /// The screen is for the next one. A code that is or may come to be worth something is
    /// noted, for whoever asks the operator.
    pub(super) fn free(&mut self, now: Moment) {
        if let Hand::Buying(purchase) = &self.hand {
            if vend::claim_code_note(&purchase.vend).is_some() {
                self.codes
                    .note(&purchase.vend, purchase.claim.text(), now.time_ms);
            }
            if let Err(error) = fs::remove_file(&self.kept) {
                tracing::warn!(%error, "the purchase that is over cannot be forgotten");
            }
        }
        self.hand = Hand::Free;
    }

    /// Whether what is shown has only just come.
    pub(super) fn is_fresh(&self, now: Moment) -> bool {
        matches!(&self.hand, Hand::Buying(purchase) if now.boot_ms < purchase.since_ms + FRESH_MS)
    }

    /// Time has passed. Returns whether the screen is free now.
    pub(super) fn tick(&mut self, now: Moment) -> bool {
        let until_ms = match &self.hand {
            Hand::Refused { until_ms, .. } => *until_ms,
            Hand::Buying(purchase) => purchase.until_ms,
            _ => return false,
        };
        let over = now.boot_ms >= until_ms;
        if over {
            self.free(now);
        }
        over
    }

    fn keep(&self, purchase: &Purchase) {
        let text = serde_json::to_vec(purchase).map_err(io::Error::from);
        if let Err(error) = text.and_then(|text| KEPT.write(&self.kept, &text)) {
            tracing::warn!(%error, "a restart would not show the purchase at hand");
        }
    }
}

/// Until when a purchase that stands so is shown, by the clock of the machine: never for ever,
/// since its end may be missed.
fn shown_until(vend: &Vend, now: Moment) -> u64 {
    let left_ms = match vend::stage(vend).step {
        Step::Pay => vend.expires_at_ms.saturating_sub(now.time_ms) + LATE_MS,
        Step::Seen => SEEN_MS,
        Step::Coming => COMING_MS,
        Step::Take if vend::claim_code_note(vend).is_none() => TAKE_MS,
        Step::Take | Step::Held | Step::Over => HELD_MS,
    };
    now.boot_ms + left_ms
}

#[cfg(test)]
pub(super) mod tests;
