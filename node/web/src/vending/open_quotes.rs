//! Tracks the unpaid quotes that this node has requested for guests.
//!
//! The node requests them all with one key, and the ledger lets a key reserve only a few units in a
//! machine. Abandoned quotes are therefore cancelled when they would block the next guest.

use std::{
    collections::HashMap,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    time::{Duration, Instant},
};

/// A price that nobody has looked at for so long is given up for somebody else. Whoever is in
/// their wallet does not look, either.
const FORSAKEN: Duration = Duration::from_secs(120);
/// Longer than any price is good for.
const FORGOTTEN: Duration = Duration::from_secs(60 * 60);

/// Prices by vend.
#[derive(Clone, Default)]
pub(crate) struct Tray(Arc<Mutex<HashMap<String, Price>>>);

struct Price {
    machine: String,
    looked: Instant,
    /// Pages that are open.
    open: usize,
}

/// An open page.
pub(crate) struct Looking {
    tray: Tray,
    vend: String,
}

impl Tray {
    fn lock(&self) -> MutexGuard<'_, HashMap<String, Price>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Somebody has just got a price.
    pub(crate) fn add(&self, vend: &str, machine: &str) {
        let (mut all, now) = (self.lock(), Instant::now());
        all.retain(|_, price| price.open > 0 || now - price.looked < FORGOTTEN);
        let price = Price {
            machine: machine.to_owned(),
            looked: now,
            open: 0,
        };
        all.insert(vend.to_owned(), price);
    }

    /// Somebody looks at a vend, once.
    pub(crate) fn look(&self, vend: &str) {
        if let Some(price) = self.lock().get_mut(vend) {
            price.looked = Instant::now();
        }
    }

    /// Somebody looks at a vend until this is dropped.
    pub(crate) fn watch(&self, vend: &str) -> Looking {
        if let Some(price) = self.lock().get_mut(vend) {
            price.open += 1;
        }
        Looking {
            tray: self.clone(),
            vend: vend.to_owned(),
        }
    }

    /// Takes out the price of a machine at which nobody has looked for longest.
    pub(crate) fn forsaken(&self, machine: &str, now: Instant) -> Option<String> {
        let mut all = self.lock();
        let left = |price: &Price| {
            let forsaken =
                price.open == 0 && now.saturating_duration_since(price.looked) >= FORSAKEN;
            price.machine == machine && forsaken
        };
        let oldest = all.iter().filter(|(_, price)| left(price));
        let oldest = oldest.min_by_key(|(_, price)| price.looked);
        let vend = oldest.map(|(vend, _)| vend.clone())?;
        all.remove(&vend);
        Some(vend)
    }
}

impl Drop for Looking {
    fn drop(&mut self) {
        if let Some(price) = self.tray.lock().get_mut(&self.vend) {
            price.open -= 1;
            price.looked = Instant::now();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_price_that_nobody_looks_at_is_given_up() {
        let (tray, later) = (Tray::default(), Instant::now() + 2 * FORSAKEN);
        tray.add("v1", "m1");
        tray.add("v2", "m1");
        tray.add("v3", "m2");
        assert_eq!(tray.forsaken("m1", Instant::now()), None);
        let looking = tray.watch("v1");
        assert_eq!(tray.forsaken("m1", later).as_deref(), Some("v2"));
        assert_eq!(tray.forsaken("m1", later), None);
        drop(looking);
        assert_eq!(tray.forsaken("m1", later).as_deref(), Some("v1"));
    }
}
