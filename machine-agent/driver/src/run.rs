//! One life of a driver, from the handshake to its end.
//!
//! A payout or vend leaves the queues as it is written, and ends with this
//! life: that is why none is ever repeated.

use std::time::{Duration, Instant};

use crate::fault::Fault;
use crate::log::Tally;
use crate::process::{PIPE_BYTES, Process};
use crate::queues::{Queues, Shared, Vend};
use crate::supervisor::degrade;
use crate::wire::{self, Order, Report};
use crate::{Event, STOP_MAX, Vended};

/// Pause between a sign of life and the question for the next.
const PING: Duration = Duration::from_millis(250);
/// How long a driver has to put its board to rest before it is killed.
const GRACE: Duration = Duration::from_millis(600);
/// A changer gives some hundred coins in this time.
const PAYOUT_MAX: Duration = Duration::from_secs(300);
/// The part of a vend's timeout that is kept for the answer's way, at most.
const ANSWER_MAX: Duration = Duration::from_secs(1);
/// The most that a vend can be extended by, including the way of the answer.
const MORE_TIME_MAX: Duration = Duration::from_secs(45);
const FRAMES_PER_SECOND_MAX: u32 = 1000;
const _: () = assert!(GRACE.as_millis() < STOP_MAX.as_millis());

pub(crate) struct Run<'a> {
    process: Process<'a>,
    shared: &'a Shared,
    silence_max: Duration,
    began: Instant,
    unread: Vec<u8>,
    frames: Tally,
    /// Known after the handshake.
    minor_version: Option<u16>,
    /// What the driver last said of its board.
    board: Option<Result<(), String>>,
    life: Life,
    /// The amount, and when it was asked for.
    payout: Option<(u32, Instant)>,
    vend: Option<Vend>,
    /// The caller has been told that the vend waits for a key.
    awaits_choice: bool,
    /// The agent has hung up: cash still counts, health does not.
    ending: bool,
}

/// Since when a sign of life is owed, or when the last one came. Events are
/// none: a driver can send them from a loop in which it hears no order.
enum Life {
    Owed(Instant),
    Shown(Instant),
}

impl<'a> Run<'a> {
    pub(crate) fn new(process: Process<'a>, shared: &'a Shared, silence_max: Duration) -> Self {
        let began = Instant::now();
        Self {
            process,
            shared,
            silence_max,
            began,
            unread: Vec::new(),
            frames: Tally::new(Duration::from_secs(1)),
            minor_version: None,
            board: None,
            life: Life::Owed(began),
            payout: None,
            vend: None,
            awaits_choice: false,
            ending: false,
        }
    }

    /// Returns when the process is reaped.
    pub(crate) fn live(mut self) {
        let fault = self.serve().err();
        self.shared.change(Queues::disconnect);
        self.stop_awaiting_choice();
        self.end();
        let status = self.process.reap();
        let reason = match (fault, self.board, status) {
            (None, ..) => return,
            // It has said why it gives up, and a second reason would hide that one.
            (Some(Fault::Died), Some(Err(why)), Some(status)) if status.code() == Some(1) => why,
            (Some(fault @ Fault::Died), _, Some(status)) => format!("{fault} ({status})"),
            (Some(fault), ..) => fault.to_string(),
        };
        degrade(self.shared, reason.clone());
        if let Some(vend) = self.vend {
            vend.end(Vended::Unknown(reason));
        }
    }

    fn serve(&mut self) -> Result<(), Fault> {
        // If it has ended already, what it wrote says more than this error.
        let _ = self.process.send(&Order::Hello);
        while !self.shared.lock().stopping {
            // Taken before the read, so that the agent's own delay is not held against the driver.
            let now = Instant::now();
            self.unread.extend(self.process.receive()?);
            while let Some(report) = wire::take(&mut self.unread)? {
                self.hear(report)?;
                if self.frames.count() > FRAMES_PER_SECOND_MAX || self.shared.lock().is_full() {
                    return Err(Fault::Floods);
                }
            }
            self.watch(now)?;
            if self.minor_version.is_some() {
                self.order_cash()?;
                self.order_vend()?;
            }
        }
        Ok(())
    }

    /// Ends the process, and hears its last words: they may be of a coin.
    fn end(&mut self) {
        self.ending = true;
        self.process.hang_up();
        let deadline = Instant::now() + GRACE;
        while Instant::now() < deadline && self.unread.len() < PIPE_BYTES {
            let Ok(bytes) = self.process.receive() else {
                break;
            };
            self.unread.extend(bytes);
        }
        self.process.kill();
        self.unread
            .extend(self.process.receive().unwrap_or_default());
        while self.minor_version.is_some()
            && let Ok(Some(report)) = wire::take(&mut self.unread)
        {
            // It has been ended for its first fault.
            let _ = self.hear(report);
        }
    }

    fn hear(&mut self, report: Report) -> Result<(), Fault> {
        match (report, self.minor_version) {
            (Report::Hello { major, minor }, None) => {
                if major != wire::MAJOR {
                    return Err(Fault::Version { major, minor });
                }
                self.minor_version = Some(minor);
                self.life = Life::Shown(Instant::now());
                self.shared.lock().connected = true;
            }
            (_, None) => return Err(Fault::OutOfTurn("no greeting")),
            (Report::Hello { .. }, _) => return Err(Fault::OutOfTurn("a second greeting")),
            (report, Some(minor)) if minor <= wire::MINOR && minor < report.since_minor() => {
                return Err(Fault::OutOfTurn("a kind of frame that its version lacks"));
            }
            (Report::Other, _) => {}
            (Report::Pong, _) => self.life = Life::Shown(Instant::now()),
            (Report::Vended(vended), _) => {
                let unasked = Fault::OutOfTurn("a vend that nobody asked for");
                self.stop_awaiting_choice();
                self.vend.take().ok_or(unasked)?.end(vended);
            }
            (Report::MoreTime(time), _) => {
                let unasked = Fault::OutOfTurn("more time without a vend");
                let vend = self.vend.as_mut().ok_or(unasked)?;
                vend.extend((time + ANSWER_MAX).min(MORE_TIME_MAX));
            }
            (Report::Chosen(_), _) if self.ending => {}
            (Report::Chosen(slot), _) => self.shared.change(|queues| queues.choose(slot)),
            (Report::Event(Event::AwaitsChoice(None)), _) => self.stop_awaiting_choice(),
            (Report::Event(event), _) => self.pass_on(event)?,
        }
        Ok(())
    }

    fn pass_on(&mut self, event: Event) -> Result<(), Fault> {
        match &event {
            Event::Health(health) => self.board = Some(health.clone()),
            Event::CashOut { minor } => {
                let asked = self.payout.take().filter(|(asked, _)| minor <= asked);
                asked.ok_or(Fault::OutOfTurn("more paid out than was asked for"))?;
            }
            Event::AwaitsChoice(_) if self.vend.is_none() => {
                return Err(Fault::OutOfTurn("a key is awaited without a vend"));
            }
            Event::AwaitsChoice(_) => self.awaits_choice = !self.ending,
            _ => {}
        }
        let is_cash = matches!(
            event,
            Event::CashIn { .. } | Event::CashOut { .. } | Event::SoldForCash { .. }
        );
        if !self.ending || is_cash {
            self.shared.emit(event);
        }
        Ok(())
    }

    fn stop_awaiting_choice(&mut self) {
        if std::mem::take(&mut self.awaits_choice) {
            self.shared.emit(Event::AwaitsChoice(None));
        }
    }

    fn watch(&mut self, now: Instant) -> Result<(), Fault> {
        match self.life {
            Life::Owed(since) if now - since > self.silence_max => return Err(Fault::Hangs),
            Life::Owed(_) => {}
            Life::Shown(at) if now - at >= PING => {
                self.process.send(&Order::Ping)?;
                self.life = Life::Owed(Instant::now());
            }
            Life::Shown(_) if self.board.is_none() && now - self.began > self.silence_max => {
                let reason = "the driver has not said yet that its board works";
                self.shared.emit(Event::Health(Err(reason.to_owned())));
            }
            Life::Shown(_) => {}
        }
        if self.vend.as_ref().is_some_and(|vend| now > vend.deadline) {
            return Err(Fault::Overdue("vend"));
        }
        if self
            .payout
            .is_some_and(|(_, since)| now - since > PAYOUT_MAX)
        {
            return Err(Fault::Overdue("payout"));
        }
        Ok(())
    }

    fn order_cash(&mut self) -> Result<(), Fault> {
        let mut queues = self.shared.lock();
        if !std::mem::replace(&mut queues.due_sent, true) {
            let due_minor = queues.due_minor;
            self.process.send(&Order::Accept { due_minor })?;
        }
        if self.payout.is_none()
            && let Some(&minor) = queues.payouts.front()
        {
            self.process.send(&Order::PayOut { minor })?;
            queues.payouts.pop_front();
            self.payout = Some((minor, Instant::now()));
        }
        Ok(())
    }

    fn order_vend(&mut self) -> Result<(), Fault> {
        let mut queues = self.shared.lock();
        if queues.take_decline() {
            self.process.send(&Order::Decline)?;
        }
        let Some(vend) = queues.vends.pop_front() else {
            return Ok(());
        };
        drop(queues);
        let left = vend.deadline - Instant::now();
        if self.vend.is_some() || left.is_zero() {
            vend.end(Vended::Failed(
                "the driver was not free for the vend".to_owned(),
            ));
            return Ok(());
        }
        let timeout = left - (left / 4).min(ANSWER_MAX);
        let sent = self.process.send(&Order::Vend {
            timeout_ms: u32::try_from(timeout.as_millis()).unwrap_or(u32::MAX),
            slot: &vend.slot,
        });
        match &sent {
            Ok(()) => self.vend = Some(vend),
            Err(fault) => vend.end(Vended::Failed(fault.to_string())),
        }
        sent
    }
}
