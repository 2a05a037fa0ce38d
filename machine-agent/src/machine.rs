//! What the agent decides: a pure state machine.
//!
//! ```text
//! IDLE -certified, next in sequence, not expired, ready-> ARMED -synced-> FIRING -synced-> [pulse]
//!      -sensor-> settled as DISPENSED | FAILED, or as UNKNOWN -synced-> signed receipt -> IDLE
//! boot in ARMED : no pulse yet; checked afresh, then continued or settled as EXPIRED
//! boot in FIRING: never pulsed again; a latched sensor decides, else UNKNOWN
//! an order older than the journal: LOST, nothing fires until the machine is reset
//! an order by a roster that has a successor: never armed, settled as EXPIRED
//! an order in blocks that the nodes have forgotten: never seen, never carried out
//! ```
//!
//! [`Machine::step`] takes what happened and returns what to do, in order. A
//! record is synced before the effects that follow it are performed; a failed
//! sync ends the process. Frames that come in are already certified.
//!
//! Deliberately absent: clocks, disks, sockets and randomness.

mod begin;
mod durable;
mod lightning;
mod offline;
mod orders;
mod outgoing;
mod rejoin;
mod served;
mod time;
mod vend;

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

use dctrl_auth::Identity;
use dctrl_client::follow::{Position, Verified};
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{self, MachineId, Outcome, SignedAction};

use crate::clock::Now;

pub(crate) use durable::REPORTS_MAX;
pub use durable::{
    Begin, Durable, Life, LogPosition, OrderInHand, Record, Report, SettledOrder, Skip, Stage,
};
pub(crate) use outgoing::{as_id, shortened};
pub use served::can_be_ordered;
pub use time::{TimeBase, drifted};

use outgoing::{Beat, Retry};

/// Orders that are held until they can be checked.
const PENDING_MAX: usize = 8;
/// Conflicting orders that are kept as evidence in one run.
const EVIDENCE_MAX: usize = 64;

/// What the agent knows of itself.
#[derive(Debug, Clone)]
pub struct MachineSettings {
    /// Identity of the federation.
    pub cluster: [u8; 32],
    /// The machine's id.
    pub machine_id: MachineId,
    /// The slots that may be pulsed: line and length.
    pub slots: BTreeMap<String, SlotLine>,
    /// It has no motor: people take the goods themselves.
    pub is_fridge: bool,
    /// It notices a jam.
    pub has_drop_sensor: bool,
    /// Least pause between the ends of two pulses, milliseconds.
    pub spacing_ms: u64,
    /// Pause between heartbeats, milliseconds.
    pub heartbeat_ms: u64,
    /// Heartbeats that change nothing need no block.
    pub asks_for_lease: bool,
    /// Unpredictable bytes of this run, from which nonces are made.
    pub nonce_seed: [u8; 32],
}

/// Which line a slot is wired to, and how long it is pulsed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SlotLine {
    /// Offset of the line on the chip.
    pub line: u32,
    /// Length of the pulse, milliseconds.
    pub pulse_ms: u32,
}

/// One pulse that is to be given.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Pulse {
    /// The slot.
    pub slot: String,
    /// Its line.
    pub line: u32,
    /// Length, milliseconds.
    pub pulse_ms: u32,
    /// The order it carries out.
    pub sequence: u64,
    /// The machine's incarnation.
    pub incarnation: u32,
}

/// How a pulse ended.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PulseEnd {
    /// DISPENSED, FAILED or UNKNOWN.
    pub outcome: Outcome,
    /// A readable reason. Empty on success.
    pub reason: String,
    /// Pulses that the line saw.
    pub pulses: u32,
}

/// What happened.
#[derive(Debug)]
pub enum Input {
    /// A certified frame of one of the machine's topics.
    Frame(Box<Verified>),
    /// Everything up to here has been handed in as frames, or was skipped.
    CaughtUp(Position),
    /// A quorum of nodes has pruned the undelivered frames up to here. Delivery resumes after this
    /// position.
    Skipped(Position),
    /// The result of the actuator's self-test.
    Ready(Result<(), String>),
    /// The end of the pulse that [`Effect::Pulse`] asked for.
    Pulsed(PulseEnd),
    /// What a latched drop sensor says, if there is one.
    Latched(Option<bool>),
    /// A debounced change of a sensor.
    Sensed(Box<Report>),
    /// Time has passed.
    Tick,
}

/// What to do, in order.
#[derive(Debug, Clone, PartialEq)]
pub enum Effect {
    /// Append to the journal and sync, before anything that follows.
    Append(Box<Record>),
    /// Submit to a node's RPC socket; may be lost, is repeated.
    Send(Sending),
    /// Pulse a line once and answer [`Input::Pulsed`].
    Pulse(Pulse),
    /// Ask a latched drop sensor and answer [`Input::Latched`].
    ReadLatch,
    /// Step again at once.
    Again,
    /// Keep two certified orders that contradict each other.
    Evidence(Box<(OrderInHand, OrderInHand)>),
    /// Tell people.
    Alarm(String),
}

/// An action on its way, with what it is for.
#[derive(Debug, Clone, PartialEq)]
pub struct Sending {
    /// Such as `machine.receipt`.
    pub name: &'static str,
    /// The action.
    pub action: SignedAction,
    /// Whether to try another node. The previous attempt has had no effect, so the node that took
    /// it may not have passed it on.
    pub another: bool,
    /// What a heartbeat says, if it may be enough to tell that to every node.
    pub sign_of_life: Option<v1::MachineHeartbeat>,
}

/// The agent's state machine.
pub struct Machine {
    settings: MachineSettings,
    identity: Arc<Identity>,
    durable: Durable,
    time: Option<TimeBase>,
    /// The time of this run's first beacon.
    run_since_ms: Option<u64>,
    /// Highest consensus time of any frame: consensus is not before it.
    floor_ms: u64,
    /// By how much a node says that its clock is ahead.
    node_ahead_ms: u64,
    nonces: VecDeque<(Vec<u8>, u64)>,
    nonce_count: u64,
    beat: Beat,
    pending: BTreeMap<(u32, u64), OrderInHand>,
    /// Highest incarnation of an order seen in this run.
    orders_of: u32,
    /// Sequence and time of issue of the oldest order that came before the
    /// first beacon of its incarnation.
    oldest_issue: Option<(u64, u64)>,
    caught_up: Option<Position>,
    /// The machine's status, and the position at which it was reported.
    status: Option<(Position, v1::Machine)>,
    readiness: Result<(), String>,
    /// The agent is ending, and starts nothing more.
    is_stopping: bool,
    /// The vend whose buyer has been told that it did not work.
    abandoned: Option<String>,
    lost: bool,
    latch_wanted: bool,
    pulse_end_ms: Option<u64>,
    receipt_retry: Retry,
    report_retry: Retry,
    report_in_flight: Option<(u64, u64, SignedAction)>,
    accused: BTreeSet<[u8; 32]>,
    /// Vends for which a payment hash is asked, and since when.
    asked: VecDeque<(String, u64)>,
    /// What heartbeats say of the offline allowance.
    allowance_ms: Option<u64>,
    /// How many changes of the wallet a quorum has told of.
    wallet_changes: u32,
}

impl Machine {
    /// The state machine after a start, with what the journal remembers.
    #[must_use]
    pub fn new(settings: MachineSettings, identity: Arc<Identity>, durable: Durable) -> Self {
        Self {
            latch_wanted: matches!(durable.stage, Stage::Firing(_)),
            settings,
            identity,
            durable,
            time: None,
            run_since_ms: None,
            floor_ms: 0,
            node_ahead_ms: 0,
            nonces: VecDeque::new(),
            nonce_count: 0,
            beat: Beat::default(),
            pending: BTreeMap::new(),
            orders_of: 0,
            oldest_issue: None,
            caught_up: None,
            status: None,
            readiness: Err("the self-test has not run yet".to_owned()),
            is_stopping: false,
            abandoned: None,
            lost: false,
            pulse_end_ms: None,
            receipt_retry: Retry::default(),
            report_retry: Retry::default(),
            report_in_flight: None,
            accused: BTreeSet::new(),
            asked: VecDeque::new(),
            allowance_ms: None,
            wallet_changes: 0,
        }
    }

    /// What the journal must remember.
    #[must_use]
    pub fn durable(&self) -> &Durable {
        &self.durable
    }

    /// Why the machine cannot vend now, for people.
    #[must_use]
    pub fn not_ready(&self) -> Option<String> {
        if self.is_lost() {
            return Some("the journal of this incarnation is lost; reset the machine".to_owned());
        }
        if let Some(reason) = self.not_rejoined() {
            return Some(reason);
        }
        if self.begin() == Begin::Awaited {
            return Some("the first beacon of this incarnation has not come yet".to_owned());
        }
        if self.has_hole() {
            return Some("an order before the newest one never came".to_owned());
        }
        self.readiness.clone().err()
    }

    /// Whether nothing is to be done within half a second unless something
    /// happens: there is no order in hand, and nothing is to be said at once.
    #[must_use]
    pub fn is_at_rest(&self) -> bool {
        matches!(self.durable.stage, Stage::Idle)
            && self.pending.is_empty()
            && !self.beat.is_wanted()
    }

    /// Processes an input, and returns the effects to perform.
    pub fn step(&mut self, now: Now, input: Input) -> Vec<Effect> {
        let mut out = Vec::new();
        match input {
            Input::Frame(frame) => self.on_frame(now, *frame, &mut out),
            Input::CaughtUp(position) => self.caught_up = Some(position),
            Input::Skipped(to) => self.on_skipped(to, &mut out),
            Input::Ready(result) => self.on_ready(result),
            Input::Pulsed(end) => self.on_pulsed(now, end, &mut out),
            Input::Latched(latch) => self.on_latched(now, latch, &mut out),
            Input::Sensed(report) => self.on_sensed(*report, &mut out),
            Input::Tick => {}
        }
        self.advance(now, &mut out);
        out
    }

    /// No order is carried out for this vend, because its buyer has been told that it did not work.
    pub fn abandon(&mut self, vend_id: Option<String>) {
        self.abandoned = vend_id;
    }

    /// The agent is about to end: says so, so that nothing more is sold.
    pub fn stop(&mut self, now: Now) -> Vec<Effect> {
        let mut out = Vec::new();
        if !std::mem::replace(&mut self.is_stopping, true) {
            self.readiness = Err("its agent was stopped".to_owned());
            self.beat.at_once();
            self.beat(now, &mut out);
        }
        out
    }

    /// Journals a report and decides nothing.
    pub fn keep(&mut self, report: Report) -> Vec<Effect> {
        let mut out = Vec::new();
        self.on_sensed(report, &mut out);
        out
    }

    fn advance(&mut self, now: Now, out: &mut Vec<Effect>) {
        if std::mem::take(&mut self.latch_wanted) {
            out.push(Effect::ReadLatch);
        }
        self.adopt(out);
        self.rejoin(out);
        self.vend(now, out);
        self.beat(now, out);
        self.send_receipt(now, out);
        self.send_hashes(now, out);
        self.send_report(now, out);
        self.note_position(out);
    }

    fn append(&mut self, record: Record, out: &mut Vec<Effect>) {
        self.durable.apply(&record);
        out.push(Effect::Append(Box::new(record)));
    }

    fn on_ready(&mut self, result: Result<(), String>) {
        if self.is_stopping {
            return;
        }
        if self.readiness != result {
            self.beat.now();
        }
        self.readiness = result;
    }

    fn on_frame(&mut self, now: Now, frame: Verified, out: &mut Vec<Effect>) {
        // The nodes' clocks were set forward, so the last beacon no longer tells the time.
        if self.time_ms(now).is_some_and(|ms| ms < frame.body.time_ms) {
            self.beat.renew_at_ms = 0;
        }
        self.floor_ms = self.floor_ms.max(frame.body.time_ms);
        self.beat.unanswered_since_ms = None;
        // The first heartbeat may have been lost, and without its answer no order can be judged.
        if self.time.is_none() && !matches!(frame.body.event, Some(Event::Beacon(_))) {
            self.beat.now();
        }
        match frame.body.event {
            Some(Event::Order(order)) => {
                let held = OrderInHand {
                    order,
                    frame: frame.frame,
                    superseded: frame.superseded,
                };
                self.on_order(held, frame.roster, out);
            }
            Some(Event::Beacon(beacon)) => self.on_beacon(now, &beacon, out),
            Some(Event::Rules(changed)) => {
                let changes = changed
                    .rules
                    .and_then(|it| it.wallets)
                    .map_or(0, |it| it.retired.len());
                self.wallet_changes = self
                    .wallet_changes
                    .max(changes.try_into().unwrap_or(u32::MAX));
            }
            Some(Event::Invoice(asked)) => {
                if let Some(invoice) = asked.invoice {
                    self.on_invoice(invoice.id, frame.body.time_ms);
                }
            }
            Some(Event::Machine(changed)) => {
                if let Some(status) = changed.machine {
                    self.on_status(frame.position, status, out);
                }
            }
            Some(Event::Report(reported)) => {
                if let Some(report) = reported.report {
                    self.on_reported(report.incarnation, report.number, out);
                }
            }
            _ => {}
        }
    }

    fn on_status(&mut self, reported_at: Position, status: v1::Machine, out: &mut Vec<Effect>) {
        if status.id != self.settings.machine_id {
            return;
        }
        self.on_applied(&status.last_receipt_hash, out);
        self.on_reported(status.incarnation, status.last_report_number, out);
        // What an earlier run said when it stopped can be ordered after this run's first heartbeat.
        if !status.ready && self.caught_up.is_some() && self.not_ready().is_none() {
            self.beat.now();
        }
        self.status = Some((reported_at, status));
    }

    /// Takes up the incarnation that the federation knows, once everything
    /// that happened before the start has been seen.
    fn adopt(&mut self, out: &mut Vec<Effect>) {
        if self.caught_up.is_none() {
            return;
        }
        let status = self.status.clone().map(|(_, status)| status);
        let status = status.unwrap_or_default();
        // Before its first change no frame shows a machine: it is as in the genesis.
        let incarnation = status.incarnation.max(1);
        let known = self
            .durable
            .life
            .as_ref()
            .map_or(0, |life| life.incarnation);
        if incarnation <= known {
            return;
        }
        // Orders are only issued to an agent that has journalled its
        // incarnation and said so, so an order without a journal is a lost one.
        self.lost = self.orders_of >= incarnation;
        if self.lost {
            return;
        }
        let receipt_hash = <[u8; 32]>::try_from(status.last_receipt_hash.as_slice());
        let record = Record::Adopted {
            life: Life {
                incarnation,
                sequence: status.last_sequence,
                receipt_hash: receipt_hash.unwrap_or(dctrl_proto::order::NO_RECEIPT),
                begin: Begin::Awaited,
            },
            reports_done: status.last_report_number,
        };
        self.append(record, out);
        self.time = None;
        self.oldest_issue = None;
        self.beat.now();
    }

    /// Remembers now and then how far the federation's order has been read,
    /// so that a start need not read it all again.
    fn note_position(&mut self, out: &mut Vec<Effect>) {
        let idle = matches!(self.durable.stage, Stage::Idle);
        if let Some(position) = self.caught_up
            && idle
            && self.durable.life.is_some()
            && self.pending.is_empty()
            && position.height >= self.durable.followed.height + POSITION_EVERY
        {
            let log_position = LogPosition {
                height: position.height,
                sub_index: position.sub_index,
            };
            self.append(Record::Followed(log_position), out);
        }
    }
}

/// Blocks between two notes of the position.
const POSITION_EVERY: u64 = 256;

#[cfg(test)]
mod tests;
