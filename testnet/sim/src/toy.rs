//! The application as what simulated nodes order for: its whole state is one
//! value of the store.

use std::collections::VecDeque;
use std::rc::Rc;

use dctrl_consensus::{Block, Roster};
use dctrl_ledger::{ChangeSet, StateRead};
use dctrl_pipeline::{Application, Execution};

use crate::app::App;
use crate::people::Seat;
use crate::process::{Ended, Store};
use crate::setting::Setting;

/// The one key of the state.
const KEY: &[u8] = b"app";

/// The application in one process.
pub(crate) struct Toy {
    setting: Rc<Setting>,
    app: App,
    /// Blocks that were executed and nobody has looked at, with the members that
    /// each leads to where it changes them.
    pub(crate) executed: VecDeque<(Block, Option<Roster>)>,
    /// What was seen to be wrong.
    pub(crate) wrong: Option<String>,
}

impl Toy {
    /// Goes on from what is in the store.
    pub(crate) fn new(setting: &Rc<Setting>, store: &Store) -> Self {
        Self {
            setting: Rc::clone(setting),
            app: read(&store.state).unwrap_or_else(|| App::genesis(setting)),
            executed: VecDeque::new(),
            wrong: None,
        }
    }
}

/// The state as changes of the store's.
pub(crate) fn changes(app: &App) -> ChangeSet {
    ChangeSet::from([(KEY.to_vec(), Some(app.content()))])
}

/// What a store holds; `None` before the first block.
pub(crate) fn read(state: &dyn StateRead) -> Option<App> {
    App::of_content(&state.get(KEY)?)
}

impl Application for Toy {
    type Notice = ();
    type Peer = Seat;
    type Error = Ended;

    fn execute(&mut self, block: &Block, state: &dyn StateRead) -> Execution<()> {
        let seen = state.get(KEY);
        if seen.is_some_and(|seen| seen != self.app.content()) {
            let what = format!("block {} was executed over an older state", block.index);
            self.wrong = Some(what);
        }
        let next_roster = self.app.advance(&self.setting, block);
        self.executed
            .push_back((block.clone(), next_roster.clone()));
        Execution {
            changes: changes(&self.app),
            outputs: Vec::new(),
            state_digest: self.app.state,
            next_roster,
            deferred: Vec::new(),
            notice: (),
        }
    }

    fn durable(&mut self, _height: u64, (): ()) {}

    fn peers(&self, state: &dyn StateRead) -> Option<Vec<Seat>> {
        let members = read(state)?.roster;
        Some(self.setting.people.seats_of(&members))
    }

    fn taken_over(&mut self, _height: u64, state: &dyn StateRead) {
        if let Some(app) = read(state) {
            self.app = app;
        }
    }

    fn certified(&mut self, _height: u64) -> Result<(), Ended> {
        Ok(())
    }
}
