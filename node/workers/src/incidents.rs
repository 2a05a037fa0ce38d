//! Notices what is wrong with the federation or this server, and tells its operator.
//!
//! Nothing here needs a block to be made, so it works without a quorum. [`IncidentWatch`] keeps the
//! [`Board`] up to date, which the status and the overview show. [`MachineWatch`] adds the machines.
//! [`IncidentMailer`] sends one email when an incident has lasted, and one when it is over.

mod aftermath;
mod find;
mod heartbeat;
mod machines;
mod mailer;

use std::{
    collections::VecDeque,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
    time::{Duration, Instant},
};

use dctrl_api::{Gateway, LiveStatus};
use dctrl_client::worker::{Context, Error, Health, Next, Worker};
use dctrl_host::clock;
use dctrl_ledger::{StateRead, query};
use dctrl_proto::v1::{Incident, NodeRoster, Refusal, RefusalCode, Status};

use find::Facts;
pub(crate) use find::is_about_bitcoin;
pub use find::utc;
pub use heartbeat::Heartbeat;
pub use machines::MachineWatch;
pub use mailer::IncidentMailer;

const POLL: Duration = Duration::from_secs(1);

/// After a start, nobody is missed for this long.
const GRACE: Duration = Duration::from_secs(12);

/// The clock is wrong if it disagrees with so many fresh blocks in a row.
const SAMPLES: usize = 3;

/// For how long a recovery is reported, and among how many of the last rosters it is looked for.
const RECOVERY_MS: u64 = 3 * 24 * 60 * 60 * 1000;
const RECOVERY_ROSTERS: u64 = 16;
/// For how long after a recovery the things that it has left to do are listed.
pub const AFTERMATH_MS: u64 = 14 * 24 * 60 * 60 * 1000;

/// An incident that comes back within this time is the same one. `after` is how long one has to last.
fn quiet_after(after: Duration) -> Duration {
    (5 * after).min(Duration::from_secs(10 * 60))
}

/// The present incidents. Clones share them.
#[derive(Clone, Debug, Default)]
pub struct Board(Arc<Mutex<Posted>>);

#[derive(Debug, Default)]
struct Posted {
    /// Those of the federation and this server, most severe first.
    incidents: Vec<Incident>,
    machines: machines::Found,
}

impl Board {
    fn lock(&self) -> MutexGuard<'_, Posted> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Why no block can be made, in words for anybody.
    fn halt(&self) -> Option<String> {
        let posted = self.lock();
        posted
            .incidents
            .iter()
            .find(|it| it.is_halt)
            .map(find::for_buyers)
    }

    /// Adds all this to a node's status.
    #[must_use]
    pub fn add_to(&self, mut live: LiveStatus) -> LiveStatus {
        live.halt = self.halt();
        let posted = self.lock();
        live.incidents.clone_from(&posted.incidents);
        live.unheard_machines.clone_from(&posted.machines.unheard);
        live.alerts
            .splice(..0, posted.machines.alerts.iter().cloned());
        live
    }
}

/// Looks for incidents every second.
pub struct IncidentWatch {
    /// Its status must not include the board.
    gateway: Gateway,
    board: Board,
    raised: Health,
    set_halt: Box<dyn Fn(Option<Refusal>) + Send>,
    started: Instant,
    /// The last final height.
    height: Option<u64>,
    /// By how much the clock was ahead of the last fresh blocks, in milliseconds.
    skews: VecDeque<i64>,
    was_caught_up: bool,
}

impl IncidentWatch {
    /// `raised` has the incidents that others have found, by their ids. `set_halt` learns why no
    /// block can be made.
    pub fn new(
        gateway: Gateway,
        board: Board,
        raised: Health,
        set_halt: impl Fn(Option<Refusal>) + Send + 'static,
    ) -> Self {
        Self {
            gateway,
            board,
            raised,
            set_halt: Box::new(set_halt),
            started: Instant::now(),
            height: None,
            skews: VecDeque::new(),
            was_caught_up: false,
        }
    }

    /// Compares the clock with a new block.
    fn follow(&mut self, status: &Status, is_caught_up: bool) {
        let is_new = self
            .height
            .replace(status.final_height)
            .is_some_and(|it| it != status.final_height);
        if is_new && is_caught_up && self.was_caught_up {
            self.skews
                .push_front(status.clock_ms.cast_signed() - status.time_ms.cast_signed());
            self.skews.truncate(SAMPLES);
        }
        self.was_caught_up = is_caught_up;
    }
}

fn recovered_lately(state: &dyn StateRead, present: u64) -> Option<NodeRoster> {
    let after = present
        .checked_sub(RECOVERY_ROSTERS)
        .map(|it| it.to_string())
        .unwrap_or_default();
    let rosters = query::rosters(state, 2 * RECOVERY_ROSTERS as usize, &after)
        .ok()?
        .rows;
    rosters
        .into_iter()
        .rfind(|one| one.recovery().is_some() && clock::now_ms() < one.since_ms + AFTERMATH_MS)
}

impl Worker for IncidentWatch {
    fn step(&mut self, _: &Context) -> Result<Next, Error> {
        let status = self
            .gateway
            .status()
            .map_err(|error| Error::Temporary(error.to_string()))?;
        let live = (self.gateway.live)();
        let has_waited = self.started.elapsed() >= GRACE;
        let mut heard = live
            .contacts
            .values()
            .filter(|peer| peer.reachable)
            .peekable();
        let is_caught_up = has_waited
            && heard.peek().is_some()
            && heard.all(|peer| peer.height <= status.final_height);
        self.follow(&status, is_caught_up);
        let state = self.gateway.store.snapshot();
        let roster = query::roster(&state);
        let skew_ms = self.skews.iter().copied().min_by_key(|skew| skew.abs());
        let recovered = recovered_lately(&state, roster.number);
        let mut raised = self.raised.causes();
        raised.extend(aftermath::all(&state, recovered.is_some(), status.clock_ms));
        let found = find::all(&Facts {
            key: &self.gateway.identity.key,
            recovered: recovered.filter(|it| clock::now_ms() < it.since_ms + RECOVERY_MS),
            unclaimed: query::unclaimed(&state),
            skew_ms: skew_ms.filter(|_| self.skews.len() == SAMPLES).unwrap_or(0),
            raised,
            roster,
            status,
            live,
            has_waited,
        });
        let before = std::mem::replace(&mut self.board.lock().incidents, found.clone());
        let refusal = |why| Refusal::rule(RefusalCode::Unavailable, "node.halted", why);
        (self.set_halt)(self.board.halt().map(refusal));
        for new in found
            .iter()
            .filter(|one| before.iter().all(|old| old.id != one.id))
        {
            tracing::warn!(incident = new.id, "{}", new.text);
        }
        Ok(Next::Pause(POLL))
    }
}
