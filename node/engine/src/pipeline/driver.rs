//! The pipeline's thread: it polls the network itself, and has a turn for
//! whatever has come.

use std::{
    collections::BTreeMap,
    sync::mpsc::{Receiver, TryRecvError},
    time::{Duration, Instant},
};

use bytes::Bytes;
use dctrl_consensus::{Input, Output, PublicKey, RefusalReason};
use dctrl_host::process::Watchdog;
use dctrl_net::gossip::Gossip;
use dctrl_pipeline::{Pipeline, Restored, Rules, Superseded};

use super::{Around, Command, Ordered, PipelineError};
use crate::{checker::Checker, switch};

/// Commands taken before outputs are performed: bounds how long the first of
/// them waits.
const COMMANDS_PER_TURN_MAX: usize = 512;

/// Bytes of commands taken before outputs are performed.
const BYTES_PER_TURN_MAX: usize = 4 << 20;

/// The core waits for times of the wall clock, which may be set meanwhile.
const SLEEP_MAX: Duration = Duration::from_secs(2);

/// The pipeline with all that is around it, owned by its thread.
pub(crate) struct Driver<A: Ordered> {
    pub(super) pipeline: Pipeline<A, Around>,
    pub(super) around: Around,
    pub(super) checker: Checker,
    /// Answers nodes that wait for a switch.
    pub(super) switch_server: switch::Server,
    /// Commands or messages are left that nothing else wakes for.
    pub(super) more: bool,
    /// When a peer's messages may be taken that its budget keeps back.
    pub(super) peers_wait: Option<Duration>,
    /// When each peer's announcement of a recovery was last judged.
    pub(super) judged: BTreeMap<PublicKey, Instant>,
    pub(super) superseded: Option<Superseded>,
    /// What the service manager hears.
    watchdog: Watchdog,
}

impl<A: Ordered> Driver<A> {
    pub(crate) fn new(
        restored: Restored,
        application: A,
        rules: Rules,
        around: Around,
        checker: Checker,
    ) -> Self {
        Self {
            pipeline: Pipeline::new(restored, application, rules, &around),
            switch_server: switch::Server::new(around.store.clone(), around.gossip.outlet()),
            around,
            checker,
            more: false,
            peers_wait: None,
            judged: BTreeMap::new(),
            superseded: None,
            watchdog: Watchdog::default(),
        }
    }

    /// Works until told to stop.
    ///
    /// # Errors
    /// What made it end otherwise; nothing half done is visible.
    // By value, so that it goes before the checker, whose threads wait for
    // room in it.
    pub(crate) fn run(mut self, commands: Receiver<Command>) -> Result<Gossip, PipelineError> {
        self.pipeline.start(&mut self.around)?;
        loop {
            self.watchdog.turn();
            self.listen()?;
            let mut outputs = Vec::new();
            let batches = self.take_batches();
            // Before any other step: an event made in this turn carries them.
            self.take_actions(&mut outputs);
            self.take_from_states(&mut outputs);
            for (from, message) in batches {
                outputs.extend(self.receive(from, message));
            }
            let stop = self.take_commands(&commands, &mut outputs);
            if let Some(by) = self.superseded.take() {
                return Err(by.into());
            }
            self.pipeline.take_time(&self.around, &mut outputs);
            self.pipeline.settle(&mut self.around, outputs)?;
            if stop {
                self.around.views.gate.close(Some(RefusalReason::Stopped));
                self.pipeline.finish(&mut self.around)?;
                return Ok(self.around.gossip);
            }
        }
    }

    /// How long there is nothing to do unless something comes.
    pub(super) fn timeout(&mut self) -> Duration {
        let rests = self.around.rests;
        if !self.around.views.gate.rest(rests) || std::mem::take(&mut self.more) {
            return Duration::ZERO;
        }
        let longest = self.pipeline.timeout(&self.around);
        let longest = longest.min(self.watchdog.timeout()).min(SLEEP_MAX);
        self.peers_wait.map_or(longest, |peers| peers.min(longest))
    }

    /// Puts the actions that wait at the gate into the pool.
    fn take_actions(&mut self, outputs: &mut Vec<Output>) {
        let actions = self.around.views.gate.take();
        if !actions.is_empty() {
            self.around.submitted.0 += actions.len();
            self.around.submitted.1 += actions.iter().map(Bytes::len).sum::<usize>();
            outputs.extend(self.pipeline.step(&self.around, Input::SubmitAll(actions)));
        }
    }

    /// Steps the core for a bounded number of commands; true when one of them
    /// asks to stop.
    fn take_commands(&mut self, commands: &Receiver<Command>, outputs: &mut Vec<Output>) -> bool {
        let mut bytes = 0;
        for _ in 0..COMMANDS_PER_TURN_MAX {
            match commands.try_recv() {
                Ok(command) => {
                    bytes += command.bytes();
                    if self.take(command, outputs) {
                        return true;
                    }
                }
                Err(TryRecvError::Empty) => return false,
                Err(TryRecvError::Disconnected) => return true,
            }
            if bytes > BYTES_PER_TURN_MAX {
                break;
            }
        }
        self.more = true;
        false
    }

    /// Steps the core for one command; true when it asks to stop.
    fn take(&mut self, command: Command, outputs: &mut Vec<Output>) -> bool {
        match command {
            Command::Receive {
                from,
                message,
                permit,
            } => {
                outputs.extend(self.receive(from, *message));
                drop(permit);
            }
            Command::Window { events_max, reply } => {
                // Whoever asked may have lost timeout.
                let _ = reply.try_send(self.pipeline.core().window(events_max));
            }
            Command::Entrust(action) => {
                outputs.extend(self.pipeline.step(&self.around, Input::Entrust(action)));
            }
            Command::SpeakFrom(instance) => self.pipeline.speak_from(instance),
            Command::Stop => return true,
        }
        false
    }
}
