//! The screen state's part in fobs, cash and doors.

use dctrl_proto::action::Payload;
use dctrl_proto::currency::cash_price;
use dctrl_proto::fob::Tap;
use dctrl_proto::v1::{FobPay, Vend, VendState, Verdict};
use dctrl_ui::t;

use super::{Ask, Inside, ScreenState};
use crate::clock;
use crate::config::Config;
use crate::screen::checkout::Hand;
use crate::screen::pad::{Hitch, Pad, Wish};

/// How long a door shows what it has decided.
const VERDICT_MS: u64 = 6_000;

/// What the machine takes in addition to bitcoin, or that it is a door.
#[derive(Default)]
pub(super) struct Ways {
    pub(super) is_door: bool,
    /// With its end.
    pub(super) verdict: Option<(Verdict, u64)>,
    /// The door is open to everyone.
    pub(super) is_unlocked: bool,
    /// The slot whose key on the machine a paid vend waits for.
    pub(super) awaited_key: Option<String>,
    /// A slot that was chosen on the machine, and until when it waits for its turn.
    pub(super) next_choice: Option<(String, u64)>,
    pub(super) pad: Pad,
    pub(super) takes_fobs: bool,
    /// The vend whose buyer wants to pay on the chain instead of by Lightning.
    pub(super) on_chain_for: String,
    /// The vend whose fob got no answer, and until when that payment could still count.
    abandoned: Option<(String, u64)>,
    /// For the price at hand.
    takes_cash: bool,
}

impl Ways {
    /// Returns whether something looks otherwise now.
    pub(super) fn tick(&mut self, now_ms: u64) -> bool {
        self.pad.tick(now_ms)
            | self
                .verdict
                .take_if(|(_, until_ms)| now_ms >= *until_ms)
                .is_some()
    }
}

impl Inside {
    /// The purchase at hand, while no bitcoin is on its way for it.
    fn unpaid(&self) -> Option<&Vend> {
        match self.checkout.hand() {
            Hand::Buying(it)
                if it.vend.state() == VendState::Reserved && !self.is_offline(self.now()) =>
            {
                Some(&it.vend)
            }
            _ => None,
        }
    }
}

impl ScreenState {
    /// Shows the address instead of the Lightning invoice, or the other way round.
    pub(in crate::screen) fn switch_way(&self) {
        let mut inside = self.lock();
        let other = inside
            .unpaid()
            .map(|vend| vend.id.clone())
            .filter(|id| *id != inside.ways.on_chain_for);
        inside.ways.on_chain_for = other.unwrap_or_default();
        drop(inside);
        self.wake();
    }

    pub(in crate::screen) fn set_up(&self, config: &Config) {
        self.lock().language.configured = config.language();
        self.lock().shop.is_fridge = config.is_fridge();
        self.lock().ways = Ways {
            is_door: config.is_door(),
            takes_fobs: config.fob_key.is_some() && !config.reader.is_empty(),
            ..Ways::default()
        };
    }

    /// Lets the pad know of the purchase at hand, and then do something.
    pub(super) fn at_pad(&self, step: impl FnOnce(&mut Pad, u64) -> Option<Wish>) {
        let mut inside = self.lock();
        let (now_ms, vend_id) = (
            inside.now().boot_ms,
            inside.unpaid().map(|vend| vend.id.clone()),
        );
        let pad = &mut inside.ways.pad;
        if let Some(wish) = pad.follow(now_ms, vend_id).or(step(pad, now_ms))
            && self.asks.try_send(Ask::Pay(wish)).is_err()
        {
            pad.forget();
        }
        drop(inside);
        self.notify_change();
    }

    /// A fob was read. Whoever holds it there once more while the can falls pays for no other.
    pub(crate) fn tap(&self, tap: Tap) {
        if self.tap_basket(&tap) {
            return;
        }
        let mut inside = self.lock();
        inside.touched_ms = inside.now().boot_ms;
        let counts =
            inside.unpaid().is_some() || !matches!(inside.checkout.hand(), Hand::Buying(_));
        drop(inside);
        if counts {
            self.at_pad(|pad, now_ms| pad.tap(now_ms, tap));
        }
    }

    pub(in crate::screen) fn hitch(&self, wish: Wish, hitch: Hitch) {
        self.at_pad(|pad, now_ms| {
            pad.hitch(now_ms, wish, hitch);
            None
        });
    }

    /// The buyer is told that their fob's payment got no answer, or is trying again.
    pub(in crate::screen) fn abandon(&self, vend_id: Option<&str>) {
        let mut inside = self.lock();
        let until_ms = inside.now().boot_ms + FobPay::ACTION.wait_ms;
        inside.ways.abandoned = vend_id.map(|id| (id.to_owned(), until_ms));
    }

    /// The vend that must not come out although that payment may still count.
    pub(crate) fn abandoned(&self) -> Option<String> {
        let inside = self.lock();
        let (id, until_ms) = inside.ways.abandoned.clone()?;
        (inside.now().boot_ms < until_ms).then_some(id)
    }

    pub(in crate::screen) fn asks_for_pin(&self) -> bool {
        self.lock().ways.pad.prompt().is_some()
    }

    /// Somebody wants their coins back.
    pub(crate) fn give_up(&self) {
        if let Some(vend) = self.lock().unpaid() {
            let _ = self.asks.try_send(Ask::GiveUp {
                vend_id: vend.id.clone(),
            });
        }
    }

    /// Of the purchase at hand.
    pub(crate) fn vend_id(&self) -> Option<String> {
        match self.lock().checkout.hand() {
            Hand::Buying(it) => Some(it.vend.id.clone()),
            _ => None,
        }
    }

    /// The machine can take this cash now, or none. Returns how much of it is due.
    pub(crate) fn offer_cash(&self, currency: Option<&str>) -> u32 {
        let mut inside = self.lock();
        let due = inside
            .unpaid()
            .zip(currency)
            .and_then(|(vend, currency)| match &vend.cash {
                Some(cash) => cash.price.checked_sub(cash.kept.try_into().ok()?),
                None => cash_price(&inside.catalogue.product(vend), currency),
            });
        let took = std::mem::replace(&mut inside.ways.takes_cash, due.is_some());
        drop(inside);
        if took != due.is_some() {
            self.notify_change();
        }
        due.unwrap_or_default()
    }

    pub(crate) fn show_verdict(&self, verdict: Verdict) {
        self.lock().ways.verdict = Some((verdict, clock::now().boot_ms + VERDICT_MS));
        self.notify_change();
    }

    pub(crate) fn show_refused(&self) {
        self.lock().catalogue.is_refused = true;
        self.notify_change();
    }

    pub(crate) fn show_unlocked(&self, is_unlocked: bool) {
        self.lock().ways.is_unlocked = is_unlocked;
        self.notify_change();
    }

    /// A sentence about fob or cash for the scene of this moment; may be empty.
    pub(in crate::screen) fn hint(&self) -> String {
        let inside = self.lock();
        let is_only_way = inside.unpaid().is_some_and(|vend| !vend.takes_bitcoin());
        let offer = match (inside.ways.takes_fobs, inside.ways.takes_cash) {
            _ if inside.unpaid().is_none() || inside.ways.pad.prompt().is_some() => String::new(),
            (true, true) if is_only_way => t!("ways-hold-your-fob-to"),
            (true, false) if is_only_way => t!("page-hold-your-fob-to"),
            (false, true) if is_only_way => t!("ways-put-in-coins-or"),
            (false, false) if is_only_way => {
                t!("ways-this-machine-takes-no")
            }
            (true, true) => t!("ways-you-can-also-pay"),
            (true, false) => t!("ways-you-can-also-pay-with"),
            (false, true) => t!("ways-you-can-also-pay-with-cash"),
            (false, false) => String::new(),
        };
        inside.ways.pad.hint().unwrap_or(offer)
    }
}
