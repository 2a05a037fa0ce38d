//! The screen's language: the configured one, or the one that the present buyer has chosen.

use dctrl_ui::{components::stage::Step, features::vend, text::Language};

use super::{Inside, ScreenState};
use crate::screen::checkout::{Hand, Moment};
use crate::screen::fridge::Progress;

/// A buyer's choice ends when nobody has touched the screen for this long.
pub(super) const CHOICE_MS: u64 = 60_000;

#[derive(Default)]
pub(super) struct Choice {
    pub(super) configured: Language,
    chosen: Option<Language>,
    /// The buyer has paid, so the choice ends when their purchase leaves the screen.
    pub(super) has_paid: bool,
}

impl Choice {
    pub(super) fn current(&self) -> Language {
        self.chosen.unwrap_or(self.configured)
    }
}

impl Inside {
    /// Goes back to the configured language if the buyer is done or gone. Returns whether it has.
    pub(super) fn reset_language(&mut self, now: Moment) -> bool {
        if self.language.chosen.is_none() {
            return false;
        }
        // Somebody who is paying on their phone does not touch the screen, but is still there.
        match (self.checkout.hand(), self.shop.basket.progress) {
            (Hand::Free, Progress::Choosing) => {}
            (Hand::Buying(purchase), _) => {
                let step = vend::stage(&purchase.vend).step;
                self.language.has_paid = !matches!(step, Step::Pay | Step::Over);
                return false;
            }
            (_, progress) => {
                self.language.has_paid |= matches!(progress, Progress::Paid(_));
                return false;
            }
        }
        let is_idle = now.boot_ms >= self.touched_ms + CHOICE_MS;
        let is_over = is_idle || self.language.has_paid;
        if is_over {
            (self.language.chosen, self.language.has_paid) = (None, false);
        }
        if is_idle {
            self.shop.basket.note.clear();
        }
        is_over
    }
}

impl ScreenState {
    /// The language for everything that is written for the screen now.
    pub(crate) fn language(&self) -> Language {
        self.lock().language.current()
    }

    /// A buyer has chosen a language.
    pub(in crate::screen) fn switch_language(&self, language: Language) {
        let mut inside = self.lock();
        inside.touched_ms = inside.now().boot_ms;
        inside.language.chosen = Some(language);
        inside.language.has_paid = false;
        // It was written in the other language.
        inside.shop.basket.note.clear();
        drop(inside);
        self.notify_change();
    }
}
