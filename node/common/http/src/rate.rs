//! Limits the request rate of each address with a token bucket.

use std::{
    collections::HashMap,
    net::IpAddr,
    sync::{Mutex, PoisonError},
    time::Instant,
};

use crate::{
    client::Client,
    limits::{ADDRESSES_MAX, AT_ONCE, PER_SECOND},
};

/// The remaining allowance of each address.
#[derive(Default)]
pub struct Rates(Mutex<HashMap<IpAddr, Bucket>>);

struct Bucket {
    left: f64,
    at: Instant,
}

impl Rates {
    /// Counts a request, and returns whether it is allowed.
    #[must_use]
    pub fn allow(&self, client: Client) -> bool {
        client
            .0
            .is_none_or(|address| self.take(address, Instant::now()))
    }

    fn take(&self, address: IpAddr, now: Instant) -> bool {
        let mut buckets = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if buckets.len() >= ADDRESSES_MAX && !buckets.contains_key(&address) {
            buckets.retain(|_, bucket| bucket.filled(now) < AT_ONCE);
            if buckets.len() >= ADDRESSES_MAX {
                return false;
            }
        }
        let bucket = buckets.entry(address).or_insert(Bucket {
            left: AT_ONCE,
            at: now,
        });
        bucket.left = bucket.filled(now);
        bucket.at = now;
        let taken = bucket.left >= 1.0;
        if taken {
            bucket.left -= 1.0;
        }
        taken
    }
}

impl Bucket {
    fn filled(&self, now: Instant) -> f64 {
        let since = now.saturating_duration_since(self.at).as_secs_f64();
        (self.left + since * PER_SECOND).min(AT_ONCE)
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;

    #[test]
    fn whoever_asks_too_much_waits_and_the_others_do_not() {
        let (rates, now) = (Rates::default(), Instant::now());
        let [greedy, modest] = [1, 2].map(|last| IpAddr::from([192, 0, 2, last]));
        let taken = (0..1_000).filter(|_| rates.take(greedy, now)).count();
        assert_eq!(taken, 200);
        assert!(rates.take(modest, now));
        assert!(rates.take(greedy, now + Duration::from_secs(1)));
    }
}
