//! Consensus time, as an agent may know it.
//!
//! A beacon is a certified consensus time that answers the agent's own nonce.
//! Its block was ordered after the nonce was sent, so consensus time now is at
//! most the beacon's time plus what has passed since the *sending*. Counting
//! from the arrival instead would let a delayed beacon stretch a deadline.

use dctrl_client::follow::Verified;
use dctrl_proto::action::Payload;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Beacon, DoorOpen, MachineRelay, ToolStart};

use super::{Effect, Machine};
use crate::clock::Now;

/// How wrong the machine's oscillator may be, parts per million.
const DRIFT_PPM: u64 = 500;

/// The time of a beacon that took longer is too far ahead to be used until the lease is renewed. A
/// dishonest node could hold a heartbeat back for that.
const PROMPT_MS: u64 = 2_000;

/// After a beacon that took longer, fresh orders would look too old, so another is asked for at once.
const STALE_MS: u64 = 5_000;

/// Change comes out after the product, for which a machine can take a minute.
const CHANGE_LIFE_MS: u64 = 90_000;

/// Nonces that still may be answered.
pub(super) const NONCES_MAX: usize = 8;

/// `elapsed_ms` of a clock that may run slow, rounded up.
#[must_use]
pub fn drifted(elapsed_ms: u64) -> u64 {
    let drift = elapsed_ms.saturating_mul(DRIFT_PPM).div_ceil(1_000_000);
    elapsed_ms.saturating_add(drift)
}

/// A beacon of this boot.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TimeBase {
    /// Its consensus time.
    pub consensus_ms: u64,
    /// When its nonce was sent, by `CLOCK_BOOTTIME`.
    pub sent_boot_ms: u64,
}

impl TimeBase {
    /// An upper bound on the consensus time.
    #[must_use]
    pub fn latest(&self, now: Now) -> u64 {
        let elapsed = now.boot_ms.saturating_sub(self.sent_boot_ms);
        self.consensus_ms.saturating_add(drifted(elapsed))
    }
}

impl Machine {
    pub(super) fn on_beacon(&mut self, now: Now, beacon: &Beacon, out: &mut Vec<Effect>) {
        let ours = beacon.machine_id == self.settings.machine_id
            && self
                .durable
                .life
                .as_ref()
                .is_some_and(|life| life.incarnation == beacon.incarnation);
        if !ours {
            return;
        }
        let Some((_, sent_boot_ms)) = self.nonces.iter().find(|(nonce, _)| *nonce == beacon.nonce)
        else {
            return;
        };
        let base = TimeBase {
            consensus_ms: beacon.time_ms,
            sent_boot_ms: *sent_boot_ms,
        };
        if self
            .time
            .is_none_or(|old| old.sent_boot_ms <= base.sent_boot_ms)
        {
            self.time = Some(base);
            let is_prompt = now.boot_ms <= base.sent_boot_ms + PROMPT_MS;
            let rest_ms = if is_prompt { beacon.lease_ms / 2 } else { 0 };
            self.beat.renew_at_ms = base.sent_boot_ms + u64::from(rest_ms);
            if now.boot_ms > base.sent_boot_ms + STALE_MS {
                self.beat.now();
            }
        }
        self.run_since_ms.get_or_insert(beacon.time_ms);
        // The network is there: what waits need not wait for its next turn.
        if !self.durable.reports.is_empty() {
            self.report_retry.sooner();
        }
        self.on_first_beacon(beacon.time_ms, out);
    }

    /// A node's clock has leapt ahead, or ours is behind. Nothing proves that, so it only dates the
    /// next heartbeat, whose beacon brings the certified time.
    pub fn on_node_clock(&mut self, now: Now, time_ms: u64) {
        self.node_ahead_ms = time_ms
            .min(u64::MAX / 2)
            .saturating_sub(self.action_time(now));
        if self.node_ahead_ms > 0 {
            self.beat.renew_at_ms = 0;
            self.beat.now();
        }
    }

    /// An upper bound on the consensus time, or `None` before the first beacon.
    #[must_use]
    pub fn time_ms(&self, now: Now) -> Option<u64> {
        self.time.map(|time| time.latest(now))
    }

    /// Whether an order that has no sequence may be carried out. One issued after this run's first
    /// beacon was not seen by an earlier run, so it runs only once without a journal.
    #[must_use]
    pub fn is_fresh(&self, now: Now, order: &Verified) -> bool {
        let (life_ms, expires_at_ms) = match &order.body.event {
            Some(Event::Door(it)) => (DoorOpen::ACTION.wait_ms, it.expires_at_ms),
            Some(Event::Request(it)) => (MachineRelay::ACTION.wait_ms, it.expires_at_ms),
            Some(Event::ToolOrder(it)) => (ToolStart::ACTION.wait_ms, it.expires_at_ms),
            _ => (CHANGE_LIFE_MS, 0),
        };
        let issued_ms = order.body.time_ms;
        !order.superseded
            && self
                .run_since_ms
                .is_some_and(|since_ms| issued_ms > since_ms)
            && self.is_before(now, issued_ms + life_ms)
            && (expires_at_ms == 0 || self.is_before(now, expires_at_ms))
    }

    /// Whether consensus time has certainly not reached this moment.
    #[must_use]
    pub fn is_before(&self, now: Now, moment_ms: u64) -> bool {
        self.time_ms(now).is_some_and(|time_ms| time_ms < moment_ms)
    }

    /// Consensus time for the expiry of actions: the beacon's if there is
    /// one, else the wall clock, but never before a frame that was seen.
    pub(super) fn action_time(&self, now: Now) -> u64 {
        self.time
            .map_or(now.wall_ms, |time| time.latest(now))
            .max(self.floor_ms)
    }
}
