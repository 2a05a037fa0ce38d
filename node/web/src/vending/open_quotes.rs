//! Tracks the quotes that this node has requested because a wallet scanned a slot's printed code.
//!
//! A wallet first asks for the price and then for the invoice. Each invoice goes to one wallet only.

use std::{
    collections::HashMap,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

/// By vend id: the machine and slot of each quote whose invoice no wallet has fetched yet.
#[derive(Clone, Default)]
pub(crate) struct OpenQuotes(Arc<Mutex<HashMap<String, (String, String)>>>);

impl OpenQuotes {
    fn lock(&self) -> MutexGuard<'_, HashMap<String, (String, String)>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Notes that a quote was made because a wallet has scanned the code of this slot.
    pub(crate) fn mark_scanned(&self, vend: &str, machine: &str, slot: &str) {
        let place = (machine.to_owned(), slot.to_owned());
        self.lock().insert(vend.to_owned(), place);
    }

    /// A quote of this slot whose invoice no wallet has fetched yet.
    pub(crate) fn scanned(&self, machine: &str, slot: &str) -> Option<String> {
        let all = self.lock();
        let found = all.iter().find(|(_, it)| it.0 == machine && it.1 == slot);
        found.map(|(vend, _)| vend.clone())
    }

    /// True for the one caller who may hand out the invoice of such a quote, or cancel it.
    pub(crate) fn take_scanned(&self, vend: &str) -> bool {
        self.lock().remove(vend).is_some()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_invoice_of_a_scanned_code_goes_to_one_wallet() {
        let open_quotes = OpenQuotes::default();
        open_quotes.mark_scanned("v1", "m1", "A1");
        let found = [("m1", "A1"), ("m1", "A2"), ("m2", "A1")]
            .map(|(machine, slot)| open_quotes.scanned(machine, slot));
        assert_eq!(found, [Some("v1".to_owned()), None, None]);
        assert_eq!(
            [(); 2].map(|()| open_quotes.take_scanned("v1")),
            [true, false]
        );
        assert_eq!(open_quotes.scanned("m1", "A1"), None);
    }
}
