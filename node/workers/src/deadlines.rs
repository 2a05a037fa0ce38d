//! Asks for a block when a deadline of the ledger has passed: an idle
//! federation orders nothing, and so would never notice.
//!
//! Every node does this, each a little later than the one before it in the
//! roster. The block that the first `time.tick` brings moves the deadline,
//! which cancels the ticks of the others.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use dctrl_client::follow::RpcClient;
use dctrl_client::subscriber::{
    Common,
    outbox::{Outbox, Submitter},
};
use dctrl_client::worker::{Context, Error, Health, Next, Running, Waker, Worker};
use dctrl_proto::v1::TimeTick;

use crate::StartError;

/// The delay between the ticks of consecutive nodes.
pub const STAGGER_MS: u64 = 500;
/// A deadline that stands although this node ticked is ticked for again.
const AGAIN_AFTER_MS: u64 = 5_000;
/// Turns without a reachable RPC socket after which that is reported.
const RPC_FAILURES: u32 = 3;

/// Passes the ledger's next deadline to the worker.
#[derive(Clone, Debug, Default)]
pub struct DeadlineHandle {
    deadline: Arc<Mutex<Deadline>>,
    /// Missing in the worker's own copy.
    waker: Option<Waker>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Deadline {
    next_ms: Option<u64>,
    /// Somebody wants to see this time pass.
    wanted_ms: Option<u64>,
    /// Grows with each change.
    version: u64,
}

impl Deadline {
    fn first_ms(&self) -> Option<u64> {
        self.next_ms.into_iter().chain(self.wanted_ms).min()
    }
}

impl DeadlineHandle {
    /// The ledger's next deadline, consensus milliseconds since the Unix
    /// epoch; `None` when there is none.
    pub fn set_next_deadline(&self, next_ms: Option<u64>) {
        let mut state = self.lock();
        if state.next_ms != next_ms || state.wanted_ms.is_some() {
            state.next_ms = next_ms;
            // A block has passed; whoever still waits asks again.
            state.wanted_ms = None;
            self.changed(&mut state);
        }
    }

    /// Requests a block later than this consensus time, for a caller that waits for it to pass.
    /// Only one request is pending at a time, so callers can cause only one block at a time.
    pub fn want(&self, at_ms: u64) {
        let mut state = self.lock();
        if state.wanted_ms.is_none() {
            state.wanted_ms = Some(at_ms);
            self.changed(&mut state);
        }
    }

    fn changed(&self, deadline: &mut Deadline) {
        deadline.version += 1;
        if let Some(waker) = &self.waker {
            waker.wake();
        }
    }

    fn get(&self) -> Deadline {
        *self.lock()
    }

    fn lock(&self) -> MutexGuard<'_, Deadline> {
        self.deadline.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// When to tick; knows no clock and no RPC socket.
#[derive(Debug, Default)]
struct Ticker {
    stagger_ms: u64,
    deadline: Deadline,
    ticked_at_ms: Option<u64>,
}

impl Ticker {
    /// When the next tick is due.
    fn due_ms(&self) -> Option<u64> {
        let first_ms = self.deadline.first_ms()?.saturating_add(self.stagger_ms);
        Some(match self.ticked_at_ms {
            Some(at_ms) => first_ms.max(at_ms.saturating_add(AGAIN_AFTER_MS)),
            None => first_ms,
        })
    }

    /// Takes the present deadline; whether it has moved.
    fn moved(&mut self, deadline: Deadline) -> bool {
        let moved = self.deadline != deadline;
        if moved {
            self.deadline = deadline;
            self.ticked_at_ms = None;
        }
        moved
    }

    /// Whether to tick now; counts as ticked.
    fn tick(&mut self, now_ms: u64) -> bool {
        // A deadline is passed only after its last millisecond.
        let due = self.due_ms().is_some_and(|due_ms| now_ms > due_ms);
        if due {
            self.ticked_at_ms = Some(now_ms);
        }
        due
    }
}

/// Starts the worker.
///
/// # Errors
/// The system refused a thread.
pub fn start(common: Common) -> Result<(Running, DeadlineHandle), StartError> {
    let mut handle = DeadlineHandle::default();
    let mut running = Running::new("deadlines", Health::default());
    handle.waker = Some(running.start(Deadlines {
        rpc: common.rpc(),
        common,
        handle: handle.clone(),
        ticker: Ticker::default(),
        outbox: Outbox::default(),
    })?);
    Ok((running, handle))
}

struct Deadlines {
    common: Common,
    rpc: RpcClient,
    handle: DeadlineHandle,
    ticker: Ticker,
    outbox: Outbox<()>,
}

impl Worker for Deadlines {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        let (common, ticker, outbox) = (&self.common, &mut self.ticker, &mut self.outbox);
        // The node may have joined meanwhile, or others gone.
        ticker.stagger_ms = STAGGER_MS * u64::from(common.own_index().unwrap_or(0));
        turn(common, &self.rpc, ticker, outbox, self.handle.get());
        if outbox.failures() >= RPC_FAILURES {
            context.health().raise("door", "no node takes ticks");
        } else {
            context.health().clear("door");
        }
        let due_ms = ticker.due_ms().into_iter().chain(outbox.due_ms()).min();
        let passed_ms = due_ms.map(|due_ms| due_ms.saturating_add(1));
        Ok(Next::at(passed_ms, (common.clock)()))
    }
}

/// One check of the clock and the deadline.
fn turn(
    common: &Common,
    submitter: &dyn Submitter,
    ticker: &mut Ticker,
    outbox: &mut Outbox<()>,
    deadline: Deadline,
) {
    if ticker.moved(deadline) {
        outbox.cancel(&());
    }
    let now_ms = (common.clock)();
    if ticker.tick(now_ms) {
        outbox.put(common, (), &TimeTick {});
    }
    // Whatever becomes of a tick shows in the deadline.
    outbox.work(now_ms, submitter);
}

#[cfg(test)]
mod tests {
    use std::{
        cell::Cell,
        sync::atomic::{AtomicU64, Ordering},
        time::Duration,
    };

    use dctrl_client::follow::RpcError;
    use dctrl_proto::v1::{Receipt, SignedAction};

    use super::*;

    #[derive(Default)]
    struct Count(Cell<u32>);

    impl Submitter for Count {
        fn submit(&self, _: &SignedAction) -> Result<Option<Receipt>, RpcError> {
            self.0.set(self.0.get() + 1);
            Ok(Some(Receipt::default()))
        }

        fn receipt(&self, _: &[u8; 32]) -> Result<Option<Receipt>, RpcError> {
            Ok(None)
        }
    }

    /// How many ticks a node with this stagger hands in at each of `times_ms`.
    fn ticks(stagger_ms: u64, deadlines: &[(u64, Option<u64>)]) -> Vec<u32> {
        let now = Arc::new(AtomicU64::new(0));
        let clock = now.clone();
        let common = dctrl_client::subscriber::testing::common(Arc::new(move || {
            clock.load(Ordering::SeqCst)
        }));
        let (submitter, handle) = (Count::default(), DeadlineHandle::default());
        let mut ticker = Ticker {
            stagger_ms,
            ..Ticker::default()
        };
        let mut outbox = Outbox::default();
        let mut counts = Vec::new();
        for (now_ms, next_ms) in deadlines {
            now.store(*now_ms, Ordering::SeqCst);
            handle.set_next_deadline(*next_ms);
            turn(&common, &submitter, &mut ticker, &mut outbox, handle.get());
            counts.push(submitter.0.get());
        }
        counts
    }

    #[test]
    fn a_node_ticks_once_when_the_deadline_and_its_own_stagger_have_passed() {
        let at = [
            (900, Some(1_000)),
            (1_000, Some(1_000)),
            (1_001, Some(1_000)),
            (1_400, Some(1_000)),
            (1_501, Some(1_000)),
            (1_600, Some(1_000)),
        ];
        assert_eq!(ticks(0, &at), [0, 0, 1, 1, 1, 1]);
        assert_eq!(ticks(500, &at), [0, 0, 0, 0, 1, 1]);
    }

    #[test]
    fn a_deadline_that_moves_in_time_cancels_the_tick() {
        let at = [
            (1_001, Some(1_000)),
            (1_300, Some(60_000)),
            (1_600, Some(60_000)),
            (2_000, None),
        ];
        assert_eq!(ticks(500, &at), [0, 0, 0, 0]);
    }

    #[test]
    fn a_wish_to_see_a_time_pass_is_ticked_for_once_and_ends_with_the_next_block() {
        let handle = DeadlineHandle::default();
        handle.set_next_deadline(Some(9_000));
        handle.want(1_000);
        handle.want(500);
        assert_eq!(handle.get().first_ms(), Some(1_000), "one at a time");
        handle.set_next_deadline(Some(9_000));
        assert_eq!(handle.get().first_ms(), Some(9_000));
        handle.want(500);
        assert_eq!(handle.get().first_ms(), Some(500));
    }

    #[test]
    fn a_deadline_that_stands_is_ticked_for_again() {
        let at = [
            (1_001, Some(1_000)),
            (6_000, Some(1_000)),
            (6_002, Some(1_000)),
        ];
        assert_eq!(ticks(0, &at), [1, 1, 2]);
    }

    #[test]
    fn the_worker_stops_soon_though_it_waits_for_a_far_deadline() {
        let common = dctrl_client::subscriber::testing::common(Arc::new(|| 0));
        let (running, handle) = start(common).unwrap();
        handle.set_next_deadline(Some(u64::MAX));
        let begin = std::time::Instant::now();
        running.join();
        assert!(begin.elapsed() < Duration::from_secs(10));
    }
}
