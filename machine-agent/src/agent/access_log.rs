//! Performs what the access log of a door or a workshop asks for.

use std::sync::mpsc::SyncSender;

use dctrl_proto::v1::DoorEntries;

use super::tools::Tools;
use super::{Agent, AgentError, Entrance, Event};
use crate::access_log::Log;
use crate::machine::Report;
use crate::screen::ScreenContext;
use crate::{clock, link};

pub(super) struct Logger {
    log: Log,
    to_custodians: SyncSender<(Vec<Vec<u8>>, DoorEntries)>,
}

impl Logger {
    pub(super) fn open(
        context: &ScreenContext<'_>,
        events: &SyncSender<Event>,
        entrance: Option<&Entrance>,
        tools: Option<&Tools>,
    ) -> Option<Self> {
        let of_door = entrance.map(|it| it.doorkeeper.log_key());
        let key = of_door.or(tools.map(|it| it.workshop.list().log_key.as_ref()))?;
        let mut log = Log::open(&context.config.journal, &context.config.machine);
        log.begin_with(key);
        Some(Self {
            log,
            to_custodians: link::entry_shower(context, events.clone()),
        })
    }
}

impl Agent {
    /// Changes the access log, and reports what that gives. After a crash it may be reported again.
    pub(super) fn with_log(
        &mut self,
        change: impl FnOnce(&mut Log) -> Vec<Report>,
    ) -> Result<(), AgentError> {
        let Some(logger) = &mut self.logger else {
            return Ok(());
        };
        let reports = change(&mut logger.log);
        if let Some(due) = logger.log.due_for_custodians(clock::now().boot_ms) {
            drop(logger.to_custodians.try_send(due));
        }
        self.report(reports)?;
        let saved = self.logger.as_mut().map(|it| it.log.save());
        saved.unwrap_or(Ok(())).map_err(AgentError::Memory)
    }

    /// The federation's time, while that answers.
    pub(super) fn online_ms(&self) -> Option<u64> {
        let now = clock::now();
        (self.machine.time_ms(now)).filter(|_| !self.machine.lacks_quorum(now))
    }

    /// Without a network, entries wait for the key that will be the newest then.
    pub(super) fn report_batches(&mut self) -> Result<(), AgentError> {
        let online_ms = self.online_ms();
        self.with_log(|log| online_ms.map(|ms| log.batches(ms)).unwrap_or_default())
    }
}
