//! One simulated node that follows the rules: a process with the real pipeline,
//! and the states that it keeps for others.

use std::rc::Rc;

use dctrl_consensus::snapshot::{StateAnswer, StateQuestion, steps_answer};
use dctrl_consensus::{Certificate, Digest, Finish, Install, InstallProgress, Limits};

use crate::app::App;
use crate::disk::Fate;
use crate::marks::Marks;
use crate::people::Seat;
use crate::prng::Prng;
use crate::process::{Around, Ended, Process, Store};
use crate::setting::Setting;
use crate::states::{Installed, States};
use crate::toy::{self, Toy};

/// A node, up or down.
pub(crate) struct Node {
    pub(crate) process: Process<Toy>,
    /// States behind seals, for nodes that were away for long.
    states: States,
    /// Whether it ever executed a block of another node, or took over a state:
    /// its log does not lead there.
    pub(crate) fetched: bool,
    /// Whether it was ever started.
    pub(crate) started: bool,
}

impl Node {
    /// A node that was never started.
    pub(crate) fn new(seat: Seat, around: Around) -> Self {
        Self {
            process: Process::new(seat, around),
            states: States::default(),
            fetched: false,
            started: false,
        }
    }

    pub(crate) fn is_up(&self) -> bool {
        self.process.is_up()
    }

    pub(crate) fn store(&self) -> &Store {
        self.process.store()
    }

    /// Starts, or starts again, on what is on its disk.
    ///
    /// # Errors
    /// If that leads to no core.
    pub(crate) fn start(
        &mut self,
        setting: &Rc<Setting>,
        now: u64,
    ) -> Result<Result<(), Ended>, String> {
        self.started = true;
        let toy = Toy::new(setting, self.store());
        self.process.start(setting, toy, now)
    }

    pub(crate) fn crash(&mut self, fate: Fate, chance: &mut Prng, marks: &mut Marks) {
        self.process.crash(fate, chance, marks);
    }

    /// Reads its disk again; false if that is impossible.
    pub(crate) fn open(&mut self) -> bool {
        let is_read = self.process.around.store.open();
        self.states.lose_from(self.store().height + 1);
        is_read
    }

    /// What the disk holds is the state behind a seal, and that is kept aside.
    ///
    /// # Errors
    /// If it is another one than the certified.
    pub(crate) fn keep_state(&mut self) -> Result<(), String> {
        let store = self.process.store();
        let height = store.height;
        let certificate = store.certificates.get(&height);
        let certificate = certificate.and_then(|bytes| Certificate::decode(bytes).ok());
        let there = certificate.zip(reached(store));
        let there = there.filter(|(it, app)| it.header.state_digest == app.state);
        let Some((certificate, app)) = there else {
            return Err(format!(
                "the state kept at {height} is not the certified one"
            ));
        };
        self.states.certified(&certificate, &app);
        Ok(())
    }

    /// Forgets blocks that a kept state makes superfluous.
    pub(crate) fn forget_old_blocks(&mut self) {
        if let Some(first) = self.states.first() {
            self.process.around.store.forget_blocks(first);
        }
    }

    /// The answer to a peer's question about states.
    pub(crate) fn answer(&self, question: &StateQuestion, limits: &Limits) -> StateAnswer {
        match *question {
            StateQuestion::Steps { after } => {
                let steps = self.store().roster_steps.range(after + 1..);
                steps_answer(after, steps.map(|(_, step)| step.clone()), limits)
            }
            _ => self.states.answer(question, limits),
        }
    }

    /// Does a step of a take-over.
    pub(crate) fn install(&mut self, step: Install) -> Option<(Digest, InstallProgress)> {
        match self.states.install(step) {
            Installed::Progress(manifest, progress) => {
                if matches!(progress, InstallProgress::Checked { holds: true }) {
                    let staged = self.states.staged_app();
                    self.process.around.checked = staged.map(|app| toy::changes(&app));
                }
                Some((manifest, progress))
            }
            Installed::Present(_) | Installed::Nothing => None,
        }
    }

    /// The state that was taken over is the present one.
    pub(crate) fn took_over(&mut self, finish: Finish) {
        self.fetched = true;
        self.states.install(Install::Finish(Box::new(finish)));
    }

    /// The transactions of a block that this node got from others.
    pub(crate) fn note_fetched(&mut self, transactions: &[dctrl_consensus::Transaction]) {
        self.fetched |= transactions.iter().any(|one| one.origin.is_none());
    }
}

/// What execution has reached, as far as the disk knows.
pub(crate) fn reached(store: &Store) -> Option<App> {
    let mut app = toy::read(&store.state)?;
    app.last_header.clone_from(&store.last_header);
    Some(app)
}
