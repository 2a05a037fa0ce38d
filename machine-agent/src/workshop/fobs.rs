//! What a fob at a tool's reader does.
//!
//! It starts a free tool, and ends its owner's session. Anybody else's fob leaves a session alone. A
//! trainer records a training by starting the tool, having the learner hold their fob to the reader,
//! and holding their own to it again.

use dctrl_proto::door::is_listed;
use dctrl_proto::v1::{ToolEvent, ToolReport};
use dctrl_proto::workshop::{Permit, Refused};

use super::controller::Session;
use super::{Effect, Time, Workshop};

/// Many readers repeat a fob for as long as it is held to them.
const REPEAT_MS: u64 = 2_500;
/// A trainer's fob has to follow the learner's within this time.
const TRAINING_MS: u64 = 10_000;
/// Later in a trainer's session, another fob is only that of somebody who is waiting for the tool.
const LESSON_MS: u64 = 120_000;

/// A fob that was read. It has signed for a new session, in case it starts one.
#[derive(Clone, Debug)]
pub struct Fob {
    /// Its id in the ledger.
    pub id: Vec<u8>,
    /// The id of the session that is running at its reader, or else a random one.
    pub session_id: String,
    /// Its signature for that session.
    pub proof: Vec<u8>,
    /// Whether the agent has room for the reports of another session.
    pub has_room: bool,
    /// Whether the agent cannot hear of new lists.
    pub is_offline: bool,
}

/// What a fob did.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answer {
    /// The tool is switched on.
    Started,
    /// It will be switched off once it is idle.
    Ending,
    /// The learner's training is reported.
    Trained,
    /// The list does not allow it.
    Refused(Refused),
    /// Somebody else is using it.
    InUse,
    /// Its plug does not answer, or too many reports are waiting.
    NotReady,
    /// No tool has this reader.
    NoTool,
}

/// The last fob at a reader.
pub(super) struct Recent {
    fob: Fob,
    at_ms: u64,
    /// It was not the fob of the session that was running.
    is_another: bool,
}

impl Workshop {
    fn tool_at(&self, reader: &str) -> Option<&String> {
        let mut tools = self.saved.tools.iter();
        tools
            .find(|(_, it)| it.wiring.reader == reader)
            .map(|(id, _)| id)
    }

    /// The id of the session that is running at a reader.
    #[must_use]
    pub fn session_at(&self, reader: &str) -> Option<&str> {
        Some(&self.session(self.tool_at(reader)?)?.id)
    }

    pub(super) fn on_fob(&mut self, time: Time, reader: &str, fob: Fob) {
        self.readers
            .retain(|_, it| time.now_ms < it.at_ms + TRAINING_MS);
        let before = self.readers.remove(reader);
        let is_repeated =
            (before.iter()).any(|it| it.fob.id == fob.id && time.now_ms < it.at_ms + REPEAT_MS);
        let mut is_another = before.iter().any(|it| it.is_another);
        if !is_repeated {
            let learner = before.filter(|it| it.is_another).map(|it| it.fob);
            let answer = self.answer(time, reader, &fob, learner);
            is_another = answer == Answer::InUse;
            self.out.push(Effect::Answer(reader.to_owned(), answer));
        }
        let at_ms = time.now_ms;
        self.readers.insert(
            reader.to_owned(),
            Recent {
                fob,
                at_ms,
                is_another,
            },
        );
    }

    fn answer(&mut self, time: Time, reader: &str, fob: &Fob, learner: Option<Fob>) -> Answer {
        let Some(id) = self.tool_at(reader).cloned() else {
            return Answer::NoTool;
        };
        let Some(session) = self.session(&id) else {
            let time_ms = time.federation_ms.ok_or(Refused::ListTooOld);
            return match time_ms.and_then(|time_ms| {
                self.list
                    .permit(&id, |it| is_listed(&it.fobs, &fob.id), time_ms)
            }) {
                Ok(permit) => self.start_by_fob(time, &id, fob, permit),
                Err(why) => Answer::Refused(why),
            };
        };
        if !is_listed(&session.fobs, &fob.id) {
            return Answer::InUse;
        }
        let is_lesson = session.is_trainer
            && (time.federation_ms).is_some_and(|it| it < session.started_ms + LESSON_MS);
        let Some(learner) = learner.filter(|it| is_lesson && it.session_id == session.id) else {
            self.stop(time, &id);
            return Answer::Ending;
        };
        let report = ToolReport {
            event: ToolEvent::Trained.into(),
            tool_id: id,
            session_id: learner.session_id,
            fob_id: fob.id.clone(),
            proof: fob.proof.clone(),
            learner_fob_id: learner.id,
            learner_proof: learner.proof,
            ..ToolReport::default()
        };
        self.out.push(Effect::Report(0, report));
        Answer::Trained
    }

    fn start_by_fob(&mut self, time: Time, tool_id: &str, fob: &Fob, permit: Permit) -> Answer {
        let session = Session {
            id: fob.session_id.clone(),
            fob_id: fob.id.clone(),
            proof: fob.proof.clone(),
            is_offline: fob.is_offline,
            ..self.permitted(tool_id, permit, false)
        };
        match fob.has_room && self.start(time, tool_id, session) {
            true => Answer::Started,
            false => Answer::NotReady,
        }
    }
}
