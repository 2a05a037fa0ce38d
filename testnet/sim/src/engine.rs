//! A bare core, for liars and for experiments that need no disk.
//!
//! They speak of seats (who a process is), of stimuli and of effects. Nodes that
//! follow the rules have the whole pipeline instead (`process`).

use bytes::Bytes;
use dctrl_consensus::event::Event;
use dctrl_consensus::flow::Topic;
use dctrl_consensus::message::VerifiedMessage;
use dctrl_consensus::snapshot::StateQuestion;
use dctrl_consensus::{
    Block, BlockHeader, Certificate, Core, Digest, EpochStart, Executed, Input, Install,
    InstallProgress, Limits, Outcome, Output, Recipient, Record, RestoreError, Summary, Timestamp,
};
use dctrl_pipeline::Application as _;

pub(crate) use crate::people::{Seat, index};
pub(crate) use crate::setting::{Crafted, Setting};

use crate::people::People;
use crate::toy::Toy;

/// The inputs of a core.
#[derive(Debug)]
pub(crate) enum Stimulus {
    Submit(Bytes),
    Hear {
        from: Seat,
        message: VerifiedMessage,
    },
    Answer {
        to: Seat,
        topic: Topic,
        message: Bytes,
    },
    Wake,
    Persisted(u64),
    Executed {
        index: u64,
        outcome: Outcome,
    },
    Installed {
        manifest: Digest,
        progress: InstallProgress,
    },
}

/// What a core wants done.
#[allow(
    clippy::large_enum_variant,
    reason = "effects are few and performed at once"
)]
#[derive(Debug)]
pub(crate) enum Effect {
    Record(u64),
    Send {
        to: Vec<Seat>,
        bytes: Bytes,
    },
    Execute(Block),
    Final(Certificate),
    Diverged(u64),
    Epoch(EpochStart),
    ServeBlocks {
        to: Seat,
        index: u64,
        offset: u64,
        room: usize,
    },
    ServeState {
        to: Seat,
        question: StateQuestion,
    },
    Install(Install),
    WakeAt(Timestamp),
}

/// A real core in a seat.
pub(crate) struct Engine {
    core: Core,
    seat: Seat,
    people: People,
    /// The members of the core's epoch, as far as its effects have shown.
    members: Vec<Seat>,
}

impl Engine {
    pub(crate) fn new(setting: &Setting, seat: Seat) -> Self {
        let core = Core::new(setting.config(seat), setting.signer(seat));
        Self::of(core, setting, seat)
    }

    fn of(mut core: Core, setting: &Setting, seat: Seat) -> Self {
        // Otherwise it would refuse every event of the honest nodes, and a liar could only lie blindly.
        core.set_digest_kind(Toy::DIGEST_KIND);
        let people = setting.people.clone();
        let members = people.seats_of(&core.epoch().roster);
        Self {
            core,
            seat,
            people,
            members,
        }
    }

    pub(crate) fn restore(
        setting: &Setting,
        seat: Seat,
        records: impl Iterator<Item = Record>,
        executed: Option<BlockHeader>,
        now: Timestamp,
    ) -> Result<(Self, Vec<Effect>), RestoreError> {
        let executed = Executed {
            index: executed.as_ref().map_or(0, |header| header.index),
            last_header: executed,
        };
        let config = setting.config(seat);
        let (core, outputs) = Core::restore(config, setting.signer(seat), records, executed, now)?;
        let mut engine = Self::of(core, setting, seat);
        let effects = engine.effects(outputs);
        Ok((engine, effects))
    }

    pub(crate) fn step(&mut self, now: Timestamp, stimulus: Stimulus) -> Vec<Effect> {
        let input = match stimulus {
            Stimulus::Submit(bytes) => Input::Submit(bytes),
            Stimulus::Hear { from, message } => Input::Receive {
                from: self.people.key(from),
                message,
            },
            Stimulus::Answer { to, topic, message } => Input::Answer {
                to: self.people.key(to),
                topic,
                message,
            },
            Stimulus::Wake => Input::Wake,
            Stimulus::Persisted(through) => Input::Persisted { through },
            Stimulus::Executed { index, outcome } => Input::Executed { index, outcome },
            Stimulus::Installed { manifest, progress } => Input::Install { manifest, progress },
        };
        let outputs = self.core.step(now, input);
        self.effects(outputs)
    }

    fn effects(&mut self, outputs: Vec<Output>) -> Vec<Effect> {
        let mut effects = Vec::with_capacity(outputs.len());
        for output in outputs {
            if let Output::Epoch(start) = &output {
                self.members = self.people.seats_of(&start.roster);
            }
            effects.extend(self.effect(output));
        }
        effects
    }

    fn effect(&self, output: Output) -> Option<Effect> {
        Some(match output {
            Output::Persist(record) => Effect::Record(record.number),
            Output::Send { to, message } => Effect::Send {
                to: self.recipients(to),
                bytes: message,
            },
            Output::Execute(block) => Effect::Execute(block),
            Output::Final(certificate) => Effect::Final(certificate),
            Output::Diverged { index, .. } => Effect::Diverged(index),
            // Neither a liar nor an experiment does anything about these.
            Output::Evidence(_)
            | Output::Superseded(_)
            | Output::Amnesia { .. }
            | Output::Entrusted { .. }
            | Output::Refused { .. }
            | Output::Prune { .. } => return None,
            Output::ServeBlocks {
                to,
                index,
                offset,
                room,
            } => Effect::ServeBlocks {
                to: self.people.seat(&to)?,
                index,
                offset,
                room,
            },
            Output::WakeAt(time) => Effect::WakeAt(time),
            Output::Epoch(start) => Effect::Epoch(start),
            Output::ServeState { to, question } => Effect::ServeState {
                to: self.people.seat(&to)?,
                question,
            },
            Output::Install(step) => Effect::Install(step),
        })
    }

    fn recipients(&self, to: Recipient) -> Vec<Seat> {
        match to {
            Recipient::One(one) => self.people.seat(&one).into_iter().collect(),
            Recipient::All => {
                let members = self.members.iter().copied();
                members.filter(|member| *member != self.seat).collect()
            }
        }
    }

    pub(crate) fn summary(&self) -> Summary {
        self.core.summary()
    }
}

/// The event in a record, if that is what the record holds: its kind is the
/// first byte, and the event is the rest.
pub(crate) fn recorded_event(record: &[u8], limits: &Limits) -> Option<Event> {
    let (kind, rest) = record.split_first()?;
    let event = Bytes::copy_from_slice(rest);
    (*kind == 1).then(|| Event::decode(&event, limits).ok())?
}
