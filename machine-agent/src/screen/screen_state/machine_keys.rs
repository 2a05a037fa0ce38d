//! The screen state's part in a machine on which people choose with the machine's own keys.

use dctrl_ui::{components::stage::Step, features::vend};

use super::ScreenState;
use crate::screen::checkout::Hand;
use crate::screen::fridge::Progress;

/// How long a choice waits for an abandoned purchase to be cancelled.
const TURN_MS: u64 = 10_000;

impl ScreenState {
    /// Somebody has chosen a slot, and the machine waits for the payment. They need not first close
    /// what is left of the last purchase, or cancel one that nobody has paid.
    pub(crate) fn chosen_at_machine(&self, slot: &str) {
        let mut inside = self.lock();
        let now = inside.now();
        inside.ways.next_choice = None;
        if let Hand::Buying(it) = inside.checkout.hand() {
            match vend::stage(&it.vend).step {
                // A code that is worth money stays until its owner has it.
                Step::Take | Step::Held if vend::claim_code_note(&it.vend).is_some() => {}
                Step::Take | Step::Held | Step::Over => inside.checkout.free(now),
                Step::Pay if it.vend.slot != slot => {
                    inside.ways.next_choice = Some((slot.to_owned(), now.boot_ms + TURN_MS));
                    drop(inside);
                    return self.give_up();
                }
                _ => {}
            }
        }
        drop(inside);
        self.choose(slot);
    }

    /// Takes up a choice that was waiting for the last purchase to be cancelled.
    pub(crate) fn take_next_choice(&self) {
        let mut inside = self.lock();
        let now_ms = inside.now().boot_ms;
        inside
            .ways
            .next_choice
            .take_if(|(_, until_ms)| now_ms > *until_ms);
        let is_cancelled = matches!(inside.checkout.hand(), Hand::Buying(it) if vend::stage(&it.vend).step == Step::Over);
        let next = inside.ways.next_choice.take_if(|_| is_cancelled);
        drop(inside);
        if let Some((slot, _)) = next {
            self.chosen_at_machine(&slot);
        }
    }

    /// The buyer has cancelled their choice.
    pub(crate) fn cancelled_at_machine(&self) {
        self.lock().ways.next_choice = None;
        self.give_up();
        self.empty_basket();
    }

    /// Whether a purchase from this slot is on the screen, and may still be dispensed.
    pub(crate) fn is_selling(&self, slot: &str) -> bool {
        let inside = self.lock();
        match inside.checkout.hand() {
            _ if inside.ways.next_choice.iter().any(|(next, _)| next == slot) => true,
            Hand::Asking { slot: asked, .. } => asked == slot,
            Hand::Buying(it) => {
                it.vend.slot == slot
                    && matches!(
                        vend::stage(&it.vend).step,
                        Step::Pay | Step::Seen | Step::Coming
                    )
            }
            Hand::Refused { .. } => false,
            Hand::Free => {
                let basket = &inside.shop.basket;
                !matches!(basket.progress, Progress::Paid(_))
                    && basket.lines.iter().any(|line| line.slot == slot)
            }
        }
    }

    /// A paid vend waits for this slot's key, or no longer for any.
    pub(crate) fn await_key(&self, slot: Option<String>) {
        self.lock().ways.awaited_key = slot;
        self.notify_change();
    }
}
