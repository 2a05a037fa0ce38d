//! The screen state's part in calling a product whose buyer may have left while the payment confirmed.

use super::{Ask, ScreenState};
use crate::screen::checkout::Hand;

impl ScreenState {
    fn ask_call(&self, vend_id: Option<String>) {
        if vend_id.is_some_and(|vend_id| self.asks.try_send(Ask::Call { vend_id }).is_ok()) {
            self.wake();
        }
    }

    /// Calls the purchase that is on the screen.
    pub(in crate::screen) fn call(&self) {
        self.ask_call(self.vend_id());
    }

    /// Shows the purchase behind a tile again, and calls it. Returns false if that is an ordinary slot.
    pub(super) fn call_from(&self, tile: &str) -> bool {
        let mut inside = self.lock();
        let (now, waiting) = (inside.now(), inside.catalogue.waiting_at(tile));
        let Some((vend, at)) = waiting else {
            return false;
        };
        let vend_id = vend.id.clone();
        let is_shown = inside.checkout.resume(vend, at, now);
        drop(inside);
        self.ask_call(is_shown.then_some(vend_id));
        true
    }

    /// Says why nothing comes out. The purchase keeps its tile.
    pub(in crate::screen) fn not_called(&self, vend_id: &str, why: String) {
        let mut inside = self.lock();
        let is_free = match inside.checkout.hand() {
            Hand::Buying(it) => it.vend.id == vend_id && it.vend.awaits_call,
            hand => matches!(hand, Hand::Free),
        };
        if is_free {
            let now = inside.now();
            inside.checkout.show_refusal(why, now);
        }
        drop(inside);
        self.notify_change();
    }
}
