//! What waits for a batch to be durable, and how long it may.
//!
//! A sync costs as much as everything else in a layer together, so one serves
//! all: what others wait for less urgently than for an own event goes with
//! that event if one is on its way, and alone only a short while later.

use std::time::Duration;

use dctrl_ledger::ChangeSet;

use crate::{Clock, pipeline::IDLE_WAIT};

/// How long blocks, signatures and certificates wait for an own event, beyond the time of a sync:
/// for so long they would hold that event up, were it to come just behind them.
const EVENT_WAIT: Duration = Duration::from_millis(1);

/// How long a batch may wait in which nothing is awaited, and how many bytes.
const LAZY_WAIT: Duration = Duration::from_millis(50);
const LAZY_BYTES_MAX: usize = 1 << 20;

/// If a sync can be so quick, the bytes take the time, and so many are written while the rest of
/// the layer comes.
const QUICK_SYNC: Duration = Duration::from_micros(1500);
const QUICK_BYTES_MAX: usize = 192 << 10;

/// How long the disk takes for a batch.
#[derive(Debug, Default)]
pub(crate) struct SyncTime {
    begun: Duration,
    /// A moving average.
    usual: Duration,
    /// Whether it has ever been quick.
    is_quick: bool,
}

impl SyncTime {
    pub(crate) fn begin(&mut self, clock: &impl Clock) {
        self.begun = clock.steady();
    }

    pub(crate) fn end(&mut self, clock: &impl Clock) {
        let took = clock.steady().saturating_sub(self.begun).min(LAZY_WAIT);
        self.is_quick |= took < QUICK_SYNC;
        self.usual = (self.usual * 7 + took) / 8;
    }

    /// Bytes that wait though nobody waits for them.
    pub(crate) fn lazy_bytes_max(&self) -> usize {
        if self.is_quick {
            QUICK_BYTES_MAX
        } else {
            LAZY_BYTES_MAX
        }
    }

    /// How long a block waits for an own event; not at all if none is to be expected soon.
    pub(crate) fn event_wait(&self, event_comes: bool) -> Duration {
        if event_comes {
            EVENT_WAIT + self.usual
        } else {
            Duration::ZERO
        }
    }
}

/// What waits for a batch to be durable.
pub(crate) struct Pending<N> {
    /// Something is in the batch.
    pub(crate) any: bool,
    /// When that was first noticed.
    since: Option<Duration>,
    /// Bytes of records, blocks, changes and outputs in it.
    pub(crate) bytes: usize,
    /// Highest consensus record in it.
    pub(crate) through: Option<u64>,
    /// Blocks in it, in order.
    pub(crate) executed: Vec<(u64, N)>,
    /// Changes of the state in it.
    pub(crate) changes: ChangeSet,
    /// The last certificate in it.
    pub(crate) certified: Option<u64>,
    /// The state behind it is kept aside.
    pub(crate) checkpoint: bool,
}

impl<N> Default for Pending<N> {
    fn default() -> Self {
        Self {
            any: false,
            since: None,
            bytes: 0,
            through: None,
            executed: Vec::new(),
            changes: ChangeSet::new(),
            certified: None,
            checkpoint: false,
        }
    }
}

impl<N> Pending<N> {
    /// Counts the results of a block, which can be far larger than the block itself.
    pub(crate) fn count(&mut self, changes: &ChangeSet, outputs: &[Vec<u8>]) {
        let values = changes.values().flatten();
        let all = changes.keys().chain(values).chain(outputs);
        self.bytes += all.map(Vec::len).sum::<usize>();
    }

    /// Whether it should be made durable now. `event_waits`: an own event is in
    /// it; `event_wait`: how long a block waits for one. Events of others alone
    /// wait for the next own one, up to `bytes_max`: their creators have them on disk.
    pub(crate) fn is_due(
        &mut self,
        clock: &impl Clock,
        event_waits: bool,
        event_wait: Duration,
        bytes_max: usize,
    ) -> bool {
        if !self.any {
            return false;
        }
        let since = *self.since.get_or_insert_with(|| clock.steady());
        event_waits
            || self.bytes > bytes_max
            || clock.steady().saturating_sub(since) >= self.wait(event_wait)
    }

    /// How long it may be left alone.
    pub(crate) fn timeout(&self, clock: &impl Clock, event_wait: Duration) -> Duration {
        if !self.any {
            return IDLE_WAIT;
        }
        let waited = self
            .since
            .map_or(Duration::ZERO, |since| clock.steady().saturating_sub(since));
        self.wait(event_wait).saturating_sub(waited)
    }

    fn wait(&self, event_wait: Duration) -> Duration {
        // With a block there is a signature over it.
        if self.executed.is_empty() && self.certified.is_none() {
            LAZY_WAIT
        } else {
            event_wait
        }
    }
}

#[cfg(test)]
mod tests {
    use dctrl_consensus::Timestamp;

    use super::*;

    /// A clock that stands.
    struct At(Duration);

    impl Clock for At {
        fn wall(&self) -> Timestamp {
            Timestamp(0)
        }

        fn steady(&self) -> Duration {
            self.0
        }
    }

    #[test]
    fn an_own_event_is_synced_at_once_and_a_block_waits_for_it_a_little() {
        let begun = At(Duration::from_secs(7));
        let mut pending = Pending::<()>::default();
        assert!(
            !pending.is_due(&begun, true, EVENT_WAIT, 0),
            "nothing is in it"
        );
        assert_eq!(pending.timeout(&begun, EVENT_WAIT), IDLE_WAIT);
        pending.any = true;
        assert!(pending.is_due(&begun, true, EVENT_WAIT, 0));
        assert!(
            !pending.is_due(&begun, false, Duration::ZERO, 0),
            "events of others"
        );
        assert_eq!(pending.timeout(&begun, Duration::ZERO), LAZY_WAIT);
        pending.executed.push((1, ()));
        assert!(
            pending.is_due(&begun, false, Duration::ZERO, 0),
            "no event will come"
        );
        assert_eq!(pending.timeout(&begun, EVENT_WAIT), EVENT_WAIT);
        let later = At(begun.0 + EVENT_WAIT);
        assert!(
            pending.is_due(&later, false, EVENT_WAIT, 0),
            "it has waited"
        );
        assert_eq!(pending.timeout(&later, EVENT_WAIT), Duration::ZERO);
    }

    #[test]
    fn on_a_slow_disk_a_block_waits_longer_and_one_stall_changes_little() {
        let (mut time, mut now) = (SyncTime::default(), Duration::ZERO);
        let mut sync = |time: &mut SyncTime, ms| {
            time.begin(&At(now));
            now += Duration::from_millis(ms);
            time.end(&At(now));
        };
        (0..100).for_each(|_| sync(&mut time, 4));
        assert_eq!(time.event_wait(true).as_micros().div_ceil(100), 50);
        assert_eq!(time.event_wait(false), Duration::ZERO);
        sync(&mut time, 60_000);
        assert!(time.event_wait(true) < Duration::from_millis(11));
        assert_eq!(time.lazy_bytes_max(), LAZY_BYTES_MAX);
        sync(&mut time, 1);
        assert_eq!(time.lazy_bytes_max(), QUICK_BYTES_MAX);
    }
}
