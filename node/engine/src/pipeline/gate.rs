//! The way of actions to the pipeline: how much consensus takes now, and what
//! waits for the pipeline's next turn.
//!
//! The pipeline updates the gate, and everyone who submits an action checks it, so that no action
//! is accepted that would be dropped. While consensus is at work the pipeline has a turn before
//! each event anyway, so it is woken only when it rests.
//!
//! The pool is for bursts. If more comes than is ordered, for long, a full one
//! would only make each action wait. So while actions are being refused, it holds
//! no more than keeps the next events full.

use std::{
    sync::{
        Mutex, OnceLock, PoisonError,
        atomic::{AtomicBool, AtomicUsize, Ordering},
    },
    time::{Duration, Instant},
};

use bytes::Bytes;
use dctrl_consensus::{Limits, RefusalReason};

use crate::disk_space::Space;

/// For so long behind a refusal the pool holds what so many events carry, at most.
const OVERRUN_LASTS: Duration = Duration::from_secs(1);
const OVERRUN_EVENTS: usize = 4;

/// What waits on the way to an event, and why nothing more is taken.
#[derive(Debug)]
pub(crate) struct Gate {
    /// Handed in and not yet counted as part of the pool: actions and bytes.
    on_the_way: Load,
    /// In the pool of consensus.
    pool: Load,
    closed: Mutex<Option<RefusalReason>>,
    waiting: Mutex<Vec<Bytes>>,
    /// The pipeline reads this only when it is woken.
    rests: AtomicBool,
    /// The disk; nothing if it is not monitored.
    space: OnceLock<Space>,
    room: Capacity,
    /// The room while it is overrun.
    short: Capacity,
    /// When there last was none.
    refused: Mutex<Option<Instant>>,
}

#[derive(Debug, Clone, Copy)]
struct Capacity {
    actions: usize,
    bytes: usize,
}

impl Capacity {
    fn holds(self, actions: usize, bytes: usize) -> bool {
        actions <= self.actions && bytes <= self.bytes
    }
}

#[derive(Debug, Default)]
struct Load {
    actions: AtomicUsize,
    bytes: AtomicUsize,
}

impl Gate {
    pub(super) fn new(limits: &Limits) -> Self {
        Self {
            on_the_way: Load::default(),
            pool: Load::default(),
            closed: Mutex::new(None),
            waiting: Mutex::default(),
            rests: AtomicBool::new(true),
            space: OnceLock::new(),
            // What a sealed epoch did not order goes back to the pool, and
            // must find room in addition to what has been taken since.
            room: Capacity {
                actions: limits.pool_transactions_max / 2,
                bytes: limits.pool_bytes_max / 2,
            },
            short: Capacity {
                actions: OVERRUN_EVENTS * limits.event_transactions_max,
                bytes: OVERRUN_EVENTS * limits.event_bytes_max,
            },
            refused: Mutex::default(),
        }
    }

    /// Whether so much may be on the way, in addition to what the pool holds.
    fn fits(&self, actions: usize, bytes: usize, now: impl FnOnce() -> Instant) -> bool {
        let actions = actions + self.pool.actions.load(Ordering::Relaxed);
        let bytes = bytes + self.pool.bytes.load(Ordering::Relaxed);
        let has_room = self.room.holds(actions, bytes);
        if has_room && self.short.holds(actions, bytes) {
            return true;
        }
        let mut refused = self.refused.lock().unwrap_or_else(PoisonError::into_inner);
        let now = now();
        let fits = has_room && refused.is_none_or(|at| now >= at + OVERRUN_LASTS);
        if !fits {
            *refused = Some(now);
        }
        fits
    }

    /// Takes nothing new from now on while this disk is nearly full.
    pub(super) fn watch(&self, space: Space) {
        // There is one disk, so a second call says the same.
        let _ = self.space.set(space);
    }

    /// Whether the disk is nearly full.
    pub(super) fn disk_is_full(&self) -> bool {
        self.space.get().is_some_and(Space::is_full)
    }

    /// Reserves capacity for an action of so many bytes.
    ///
    /// # Errors
    /// Why there is none.
    pub(super) fn enter(&self, bytes: usize) -> Result<(), RefusalReason> {
        if let Some(reason) = *self.closed.lock().unwrap_or_else(PoisonError::into_inner) {
            return Err(reason);
        }
        let actions = 1 + self.on_the_way.actions.fetch_add(1, Ordering::Relaxed);
        let ahead = bytes + self.on_the_way.bytes.fetch_add(bytes, Ordering::Relaxed);
        if self.fits(actions, ahead, Instant::now) {
            Ok(())
        } else {
            self.leave(1, bytes);
            Err(RefusalReason::PoolFull)
        }
    }

    /// Whether an action of so many bytes would be refused now for lack of room, and for nothing else.
    pub(super) fn is_full(&self, bytes: usize) -> bool {
        let actions = 1 + self.on_the_way.actions.load(Ordering::Relaxed);
        let ahead = bytes + self.on_the_way.bytes.load(Ordering::Relaxed);
        let lacks_room = !self.fits(actions, ahead, Instant::now);
        let closed = || *self.closed.lock().unwrap_or_else(PoisonError::into_inner);
        lacks_room && !self.disk_is_full() && closed() != Some(RefusalReason::Stopped)
    }

    /// Leaves an action for the pipeline's next turn; true if the pipeline
    /// must be woken for it.
    pub(super) fn put(&self, action: Bytes) -> bool {
        let mut waiting = self.waiting.lock().unwrap_or_else(PoisonError::into_inner);
        waiting.push(action);
        drop(waiting);
        self.rests.load(Ordering::SeqCst)
    }

    /// What waits.
    pub(super) fn take(&self) -> Vec<Bytes> {
        let mut waiting = self.waiting.lock().unwrap_or_else(PoisonError::into_inner);
        std::mem::take(&mut *waiting)
    }

    /// The pipeline goes to rest, or not; false if something waits already.
    pub(super) fn rest(&self, rests: bool) -> bool {
        self.rests.store(rests, Ordering::SeqCst);
        let waiting = self.waiting.lock().unwrap_or_else(PoisonError::into_inner);
        !rests || waiting.is_empty()
    }

    /// So many actions of so many bytes are no longer on the way.
    pub(super) fn leave(&self, actions: usize, bytes: usize) {
        self.on_the_way
            .actions
            .fetch_sub(actions, Ordering::Relaxed);
        self.on_the_way.bytes.fetch_sub(bytes, Ordering::Relaxed);
    }

    /// What the pool holds now.
    pub(super) fn pool_holds(&self, actions: usize, bytes: usize) {
        self.pool.actions.store(actions, Ordering::Relaxed);
        self.pool.bytes.store(bytes, Ordering::Relaxed);
    }

    /// Why nothing is taken at all, if that is so.
    pub(super) fn close(&self, reason: Option<RefusalReason>) {
        *self.closed.lock().unwrap_or_else(PoisonError::into_inner) = reason;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pipeline_at_rest_is_woken_and_one_at_work_is_not() {
        let gate = Gate::new(&Limits::default());
        assert!(gate.put(Bytes::from_static(b"one")));
        assert!(!gate.rest(true), "something waits");
        assert_eq!(gate.take().len(), 1);
        assert!(gate.rest(true));
        gate.rest(false);
        assert!(!gate.put(Bytes::from_static(b"two")));
        assert_eq!(gate.take(), ["two"]);
    }

    #[test]
    fn a_burst_has_all_the_room_and_a_flood_a_short_queue_until_it_has_ended() {
        let (gate, begun) = (Gate::new(&Limits::default()), Instant::now());
        let fits = |megabytes: usize, ms| {
            gate.fits(1, megabytes << 20, || begun + Duration::from_millis(ms))
        };
        assert!(fits(3, 0) && !fits(4, 0));
        assert!(fits(1, 900) && !fits(2, 900) && !fits(2, 1800));
        assert!(fits(1, 2700) && fits(3, 2800));
    }

    #[test]
    fn what_is_on_the_way_and_what_the_pool_holds_count_together() {
        let limits = Limits::default();
        let gate = Gate::new(&limits);
        let half = limits.pool_bytes_max / 4;
        assert_eq!(gate.enter(half), Ok(()));
        assert_eq!(gate.enter(half), Ok(()));
        assert_eq!(gate.enter(1), Err(RefusalReason::PoolFull));
        gate.pool_holds(1, half);
        gate.leave(1, half);
        assert_eq!(gate.enter(1), Err(RefusalReason::PoolFull));
        gate.pool_holds(0, 0);
        assert_eq!(gate.enter(1), Err(RefusalReason::PoolFull), "it is overrun");
        *gate.refused.lock().unwrap() = None;
        assert_eq!(gate.enter(1), Ok(()));
        gate.pool_holds(limits.pool_transactions_max, 1);
        assert_eq!(gate.enter(1), Err(RefusalReason::PoolFull));
    }
}
