//! Tracks the unpaid quotes that this node has requested for guests.
//!
//! The node requests them all with one key, and the ledger lets a key reserve only a few units in a
//! machine. Abandoned quotes are therefore cancelled when they would block the next guest.

use std::{
    collections::HashMap,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    time::{Duration, Instant},
};

/// A quote that nobody has viewed for this long may be cancelled. It allows for a guest who has
/// switched to their wallet.
const ABANDONED_AFTER: Duration = Duration::from_secs(120);
/// A wallet that has fetched an invoice pays it within this time, or has failed.
const PAID_WITHIN: Duration = Duration::from_secs(30);
/// Longer than any quote is valid.
const FORGOTTEN_AFTER: Duration = Duration::from_secs(60 * 60);

/// The open quotes, by vend id.
#[derive(Clone, Default)]
pub(crate) struct OpenQuotes(Arc<Mutex<HashMap<String, Quote>>>);

struct Quote {
    machine: String,
    viewed_at: Instant,
    /// How many pages are showing it.
    open: usize,
    /// The slot whose printed code was scanned, if that is how the quote came about.
    scanned: Option<String>,
    /// A wallet has fetched its invoice, or it is being cancelled.
    is_taken: bool,
}

impl Quote {
    fn is_scan_of(&self, machine: &str, slot: &str) -> bool {
        self.machine == machine && self.scanned.as_deref() == Some(slot)
    }
}

/// An open page.
pub(crate) struct OpenPage {
    open_quotes: OpenQuotes,
    vend: String,
}

impl OpenQuotes {
    fn lock(&self) -> MutexGuard<'_, HashMap<String, Quote>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Starts tracking a new quote.
    pub(crate) fn add(&self, vend: &str, machine: &str) {
        let (mut all, now) = (self.lock(), Instant::now());
        all.retain(|_, quote| quote.open > 0 || now - quote.viewed_at < FORGOTTEN_AFTER);
        let quote = Quote {
            machine: machine.to_owned(),
            viewed_at: now,
            open: 0,
            scanned: None,
            is_taken: false,
        };
        all.insert(vend.to_owned(), quote);
    }

    /// Notes that somebody has loaded the page of a vend.
    pub(crate) fn mark_viewed(&self, vend: &str) {
        if let Some(quote) = self.lock().get_mut(vend) {
            quote.viewed_at = Instant::now();
        }
    }

    /// Notes that a quote was made because a wallet has scanned the code of this slot.
    pub(crate) fn mark_scanned(&self, vend: &str, slot: &str) {
        if let Some(quote) = self.lock().get_mut(vend) {
            quote.scanned = Some(slot.to_owned());
        }
    }

    /// A quote of this slot whose invoice no wallet has fetched yet.
    pub(crate) fn scanned(&self, machine: &str, slot: &str) -> Option<String> {
        let all = self.lock();
        let found = all
            .iter()
            .find(|(_, quote)| quote.is_scan_of(machine, slot) && !quote.is_taken);
        found.map(|(vend, _)| vend.clone())
    }

    /// True for the one caller who may hand out the invoice of such a quote, or cancel it.
    pub(crate) fn take_scanned(&self, vend: &str) -> bool {
        self.lock().get_mut(vend).is_some_and(|quote| {
            quote.viewed_at = Instant::now();
            !std::mem::replace(&mut quote.is_taken, true)
        })
    }

    /// Removes and returns this slot's quotes whose invoice a wallet has had time to pay.
    pub(crate) fn take_stale_scans(&self, machine: &str, slot: &str, now: Instant) -> Vec<String> {
        let is_stale = |_: &String, quote: &mut Quote| {
            quote.is_scan_of(machine, slot)
                && quote.is_taken
                && now.saturating_duration_since(quote.viewed_at) >= PAID_WITHIN
        };
        self.lock()
            .extract_if(is_stale)
            .map(|(vend, _)| vend)
            .collect()
    }

    /// Counts a vend as being viewed until the result is dropped.
    pub(crate) fn watch(&self, vend: &str) -> OpenPage {
        if let Some(quote) = self.lock().get_mut(vend) {
            quote.open += 1;
        }
        OpenPage {
            open_quotes: self.clone(),
            vend: vend.to_owned(),
        }
    }

    /// Removes and returns the machine's abandoned quote that was viewed longest ago.
    pub(crate) fn take_abandoned(&self, machine: &str, now: Instant) -> Option<String> {
        let mut all = self.lock();
        let left = |quote: &Quote| {
            let is_abandoned = quote.open == 0
                && now.saturating_duration_since(quote.viewed_at) >= ABANDONED_AFTER;
            quote.machine == machine && is_abandoned
        };
        let oldest = all.iter().filter(|(_, quote)| left(quote));
        let oldest = oldest.min_by_key(|(_, quote)| quote.viewed_at);
        let vend = oldest.map(|(vend, _)| vend.clone())?;
        all.remove(&vend);
        Some(vend)
    }
}

impl Drop for OpenPage {
    fn drop(&mut self) {
        if let Some(quote) = self.open_quotes.lock().get_mut(&self.vend) {
            quote.open -= 1;
            quote.viewed_at = Instant::now();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_invoice_of_a_scanned_code_goes_to_one_wallet() {
        let open_quotes = OpenQuotes::default();
        open_quotes.add("v1", "m1");
        open_quotes.mark_scanned("v1", "A1");
        let found = [("m1", "A1"), ("m1", "A2"), ("m2", "A1")]
            .map(|(machine, slot)| open_quotes.scanned(machine, slot));
        assert_eq!(found, [Some("v1".to_owned()), None, None]);
        assert_eq!(
            [(); 2].map(|()| open_quotes.take_scanned("v1")),
            [true, false]
        );
        assert_eq!(open_quotes.scanned("m1", "A1"), None);
        let stale = [Duration::ZERO, PAID_WITHIN].map(|later| {
            open_quotes
                .take_stale_scans("m1", "A1", Instant::now() + later)
                .len()
        });
        assert_eq!(stale, [0, 1]);
    }

    #[test]
    fn only_a_quote_that_nobody_is_viewing_counts_as_abandoned() {
        let (open_quotes, later) = (OpenQuotes::default(), Instant::now() + 2 * ABANDONED_AFTER);
        open_quotes.add("v1", "m1");
        open_quotes.add("v2", "m1");
        open_quotes.add("v3", "m2");
        assert_eq!(open_quotes.take_abandoned("m1", Instant::now()), None);
        let page = open_quotes.watch("v1");
        assert_eq!(
            open_quotes.take_abandoned("m1", later).as_deref(),
            Some("v2")
        );
        assert_eq!(open_quotes.take_abandoned("m1", later), None);
        drop(page);
        assert_eq!(
            open_quotes.take_abandoned("m1", later).as_deref(),
            Some("v1")
        );
    }
}
