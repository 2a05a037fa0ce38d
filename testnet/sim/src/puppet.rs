//! A real core whose disk never fails and answers at once: in a liar's hands,
//! or in an experiment.

use std::collections::{BTreeMap, VecDeque};

use bytes::Bytes;
use dctrl_consensus::flow::Topic;
use dctrl_consensus::{Block, Certificate, FinalBlock, Message, Summary, Timestamp, message};

use crate::app::App;
use crate::engine::{Effect, Engine, Seat, Setting, Stimulus};
use crate::states::{Installed, States};

/// A core with all that it needs to run.
pub(crate) struct Puppet {
    engine: Engine,
    pub(crate) app: App,
    states: States,
    /// The transactions of the blocks that are not final yet, and the final blocks, by index.
    open: BTreeMap<u64, Vec<Bytes>>,
    pub(crate) finals: BTreeMap<u64, FinalBlock>,
    pub(crate) wake_at: Option<Timestamp>,
    /// Blocks executed since someone took them from here.
    pub(crate) executed: Vec<Block>,
}

impl Puppet {
    pub(crate) fn new(setting: &Setting, seat: Seat) -> Self {
        Self {
            engine: Engine::new(setting, seat),
            app: App::genesis(setting),
            states: States::default(),
            open: BTreeMap::new(),
            finals: BTreeMap::new(),
            wake_at: None,
            executed: Vec::new(),
        }
    }

    pub(crate) fn summary(&self) -> Summary {
        self.engine.summary()
    }

    fn certified(&mut self, certificate: Certificate) {
        self.states.certified(&certificate, &self.app);
        let index = certificate.header.index;
        if let Some(transactions) = self.open.remove(&index) {
            self.finals.insert(
                index,
                FinalBlock {
                    certificate,
                    transactions,
                },
            );
        }
    }

    /// Performs all that follows from the stimulus, and returns what the core
    /// would send, and to whom.
    pub(crate) fn step(
        &mut self,
        setting: &Setting,
        now: Timestamp,
        stimulus: Stimulus,
    ) -> Vec<(Vec<Seat>, Bytes)> {
        let mut sent = Vec::new();
        let mut next = VecDeque::from([stimulus]);
        while let Some(stimulus) = next.pop_front() {
            if matches!(stimulus, Stimulus::Wake) {
                self.wake_at = None;
            }
            let mut recorded = None;
            for effect in self.engine.step(now, stimulus) {
                match effect {
                    Effect::Record(number) => recorded = Some(number),
                    Effect::Send { to, bytes } => sent.push((to, bytes)),
                    Effect::Execute(block) => {
                        let outcome = self.app.execute(setting, &block);
                        next.push_back(Stimulus::Executed {
                            index: block.index,
                            outcome,
                        });
                        let all = block.transactions.iter().map(|it| it.bytes.clone());
                        self.open.insert(block.index, all.collect());
                        self.executed.push(block);
                    }
                    Effect::WakeAt(time) => self.wake_at = Some(time),
                    Effect::Final(certificate) => self.certified(certificate),
                    Effect::Epoch(start) => self.states.begun(&start),
                    Effect::ServeBlocks {
                        to,
                        index,
                        offset,
                        room,
                    } => {
                        let blocks = (index..).map_while(|at| self.finals.get(&at).cloned());
                        let message = message::blocks_answer(index, offset, blocks, room);
                        next.push_back(Stimulus::Answer {
                            to,
                            topic: Topic::Blocks,
                            message,
                        });
                    }
                    Effect::ServeState { to, question } => {
                        let answer = self.states.answer(&question, &setting.limits);
                        let message = Message::State(answer).encode();
                        next.push_back(Stimulus::Answer {
                            to,
                            topic: Topic::State,
                            message,
                        });
                    }
                    Effect::Install(step) => match self.states.install(step) {
                        Installed::Progress(manifest, progress) => {
                            next.push_back(Stimulus::Installed { manifest, progress });
                        }
                        Installed::Present(present) => self.app = present.0,
                        Installed::Nothing => {}
                    },
                    Effect::Diverged(_) => {}
                }
            }
            next.extend(recorded.map(Stimulus::Persisted));
        }
        sent
    }
}
