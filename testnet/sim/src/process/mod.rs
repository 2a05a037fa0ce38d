//! One simulated process of a node: the pipeline that real nodes run, with a
//! clock, a network and a disk that the world plays.
//!
//! A turn is what the thread of a node does: it takes what has come, and settles
//! all that follows. What the pipeline wants of its surroundings is noted
//! (`around`), and the world does it behind the turn: it carries messages, and
//! makes the batch durable some time later, or never.

mod around;
mod batch;
mod crash_points;
mod outputs;
mod store;

use dctrl_consensus::{Input, Summary, Timestamp};
use dctrl_pipeline::{Application, Pipeline, Rules, Unusable, restore};

pub(crate) use around::{Around, Ended, Habits, Output};
pub(crate) use batch::{Batch, Content};
pub(crate) use crash_points::CrashPoints;
pub(crate) use outputs::Library;
pub(crate) use store::Store;

use crate::clock::Clock;
use crate::disk::Fate;
use crate::marks::Marks;
use crate::people::Seat;
use crate::prng::Prng;
use crate::setting::Setting;

/// What a simulated node orders for.
pub(crate) trait Ordered: Application<Peer = Seat, Error = Ended> {}

impl<T: Application<Peer = Seat, Error = Ended>> Ordered for T {}

/// A process, up or down.
pub(crate) struct Process<A: Ordered> {
    pub(crate) seat: Seat,
    pipeline: Option<Pipeline<A, Around>>,
    pub(crate) around: Around,
    /// The members of the last epoch of which the world has heard.
    pub(crate) members: Vec<Seat>,
    /// What has come while the process waited for its disk.
    waiting: Vec<Input>,
    /// When it has its next turn, whatever comes.
    turn_at: Option<u64>,
    /// How often the process was started: its turns and writes die with it.
    pub(crate) life: u64,
    /// Whether it will never run again.
    pub(crate) gone: bool,
}

impl<A: Ordered> Process<A> {
    /// A process that was never started.
    pub(crate) fn new(seat: Seat, around: Around) -> Self {
        Self {
            seat,
            pipeline: None,
            around,
            members: Vec::new(),
            waiting: Vec::new(),
            turn_at: None,
            life: 0,
            gone: false,
        }
    }

    pub(crate) fn is_up(&self) -> bool {
        self.pipeline.is_some()
    }

    pub(crate) fn pipeline(&mut self) -> Option<&mut Pipeline<A, Around>> {
        self.pipeline.as_mut()
    }

    pub(crate) fn core(&self) -> Option<&dctrl_consensus::Core> {
        self.pipeline.as_ref().map(Pipeline::core)
    }

    pub(crate) fn summary(&self) -> Option<Summary> {
        self.core().map(dctrl_consensus::Core::summary)
    }

    pub(crate) fn store(&self) -> &Store {
        &self.around.store
    }

    pub(crate) fn date(&self, now: u64) -> Timestamp {
        self.clock().read(now)
    }

    pub(crate) fn clock(&self) -> Clock {
        self.around.clock()
    }

    /// Goes on from what the disk holds.
    ///
    /// # Errors
    /// If that leads to no core.
    pub(crate) fn start(
        &mut self,
        setting: &Setting,
        application: A,
        now: u64,
    ) -> Result<Result<(), Ended>, String> {
        self.around.now = now;
        let store = &self.around.store;
        let records = store.records().map(Ok);
        let (config, signer) = (setting.config(self.seat), setting.signer(self.seat));
        let restored = restore(store, records, config, signer, self.date(now));
        let restored = restored.map_err(|error| match error {
            Unusable::Disk(never) => match never {},
            Unusable::Block { height, reason } => format!("block {height}: {reason}"),
            Unusable::Log(error) => error.to_string(),
        })?;
        let rules = Rules {
            cluster: setting.cluster,
            frame_bytes_max: setting.limits.message_bytes_max,
        };
        self.members = setting.people.seats_of(&restored.core.epoch().roster);
        self.around.peers.clone_from(&self.members);
        let pipeline = Pipeline::new(restored, application, rules, &self.around);
        let started = self.pipeline.insert(pipeline).start(&mut self.around);
        Ok(started)
    }

    /// Has a turn with what has come. If the process waits for its disk, that
    /// waits, too.
    pub(crate) fn turn(
        &mut self,
        now: u64,
        come: impl IntoIterator<Item = Input>,
    ) -> Result<(), Ended> {
        let Some(pipeline) = &mut self.pipeline else {
            return Ok(());
        };
        self.waiting.extend(come);
        if self.around.is_held() {
            return Ok(());
        }
        self.around.now = now;
        if self.around.is_let_go() {
            // What waited for the disk comes before what has come since.
            pipeline.settle(&mut self.around, Vec::new())?;
            if self.around.is_held() {
                return Ok(());
            }
        }
        let mut outputs = Vec::new();
        for input in self.waiting.drain(..) {
            outputs.extend(pipeline.step(&self.around, input));
        }
        pipeline.take_time(&self.around, &mut outputs);
        pipeline.settle(&mut self.around, outputs)
    }

    /// Stops in an orderly way.
    pub(crate) fn finish(&mut self, now: u64) -> Result<(), Ended> {
        self.around.now = now;
        let pipeline = self.pipeline.as_mut();
        pipeline.map_or(Ok(()), |pipeline| pipeline.finish(&mut self.around))
    }

    /// Hands the core an answer for a peer in the next turn.
    pub(crate) fn answer(&mut self, answer: Input) {
        if self.is_up() {
            self.waiting.push(answer);
        }
    }

    /// The pipeline's outputs since the last time.
    pub(crate) fn take_outputs(&mut self) -> Vec<Output> {
        std::mem::take(&mut self.around.pending_outputs)
    }

    /// When the process is to have a turn by itself, if that is news.
    pub(crate) fn plan_turn(&mut self, now: u64) -> Option<u64> {
        let pipeline = self.pipeline.as_mut()?;
        if self.around.is_held() {
            // It goes on when its disk does.
            self.turn_at = None;
            return None;
        }
        let timeout = pipeline.timeout(&self.around).as_nanos();
        let at = now + u64::try_from(timeout).unwrap_or(u64::MAX / 2).max(1);
        // If one is planned before that, it plans the next one.
        let is_planned = |planned: u64| (now + 1..=at).contains(&planned);
        if self.turn_at.is_some_and(is_planned) {
            return None;
        }
        self.turn_at = Some(at);
        Some(at)
    }

    /// Whether a turn that was planned is still wanted.
    pub(crate) fn is_due(&self, life: u64, now: u64) -> bool {
        self.life == life && self.turn_at.is_some_and(|at| at <= now)
    }

    pub(crate) fn crash(&mut self, fate: Fate, chance: &mut Prng, marks: &mut Marks) {
        self.pipeline = None;
        self.waiting.clear();
        self.turn_at = None;
        self.life += 1;
        self.around.forget();
        self.around.store.crash(fate, chance, marks);
    }
}
