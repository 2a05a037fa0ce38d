//! The loop around the state machine: performs effects in order.
//!
//! One thread owns the journal, the actuator and the state machine. A record
//! is synced before anything after it is done. A failed write ends the loop:
//! the lines are put to rest and the process leaves, because a restart is the only
//! way to know what the disk holds.

mod access_log;
mod broker;
mod cashier;
mod entrance;
mod error;
mod event;
mod evidence;
mod input_devices;
mod machine_keys;
mod phones;
mod seller;
mod start;
mod tools;

use std::collections::VecDeque;
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{Receiver, RecvTimeoutError, SyncSender, TrySendError, sync_channel};
use std::time::{Duration, Instant};

use dctrl_auth::Identity;
use dctrl_client::follow::{Federation, FollowError, Follower, Rosters, Waker};
use dctrl_driver::Driver;
use dctrl_host::process::Watchdog;

use crate::actuator::Actuator;
use crate::alarms::Alarms;
use crate::clock;
use crate::config::Config;
use crate::journal::Journal;
use crate::link;
use crate::machine::{Effect, Input, Machine, OrderInHand};
use crate::screen::{self, Screen};
use crate::stopping::Phase;
use crate::telemetry::Telemetry;
use crate::{door, workshop};
use access_log::Logger;
use cashier::Cashier;
use entrance::Entrance;

pub use error::AgentError;
pub(crate) use event::Event;

use self::start::{at_rest, by_driver, go_back_to_recovery, machine_settings};

/// Events that wait for the loop.
const EVENTS_MAX: usize = 256;
/// Actions that wait to be sent to a node's RPC socket.
const ACTIONS_MAX: usize = 64;
/// The state machine hears of time this often while it has an order in hand.
const TICK: Duration = Duration::from_millis(50);
/// And this often at rest, where it only repeats what was not heard, after a
/// second at the soonest. So late is a stop noticed too.
const TICK_AT_REST: Duration = Duration::from_millis(500);
/// The actuator is tested this often.
const SELF_TEST: Duration = Duration::from_secs(2);
/// A stop waits so long for what the sensors still have to say.
const KEEP_TIMEOUT: Duration = Duration::from_secs(1);
/// Beside the journal: the rosters that were ever obeyed.
pub(crate) const ROSTERS_FILE: &str = "rosters";

/// The running agent.
pub struct Agent {
    machine: Machine,
    journal: Journal,
    actuator: Actuator,
    evidence: PathBuf,
    rosters: Rosters,
    actions: SyncSender<crate::machine::Sending>,
    events: Receiver<Event>,
    stop: Arc<AtomicBool>,
    threads: Threads,
    screen: Option<Screen>,
    alarms: Alarms,
    telemetry: Option<Telemetry>,
    entrance: Option<Entrance>,
    tools: Option<tools::Tools>,
    logger: Option<Logger>,
    phones: phones::Phones,
    broker: Option<broker::Broker>,
    cashier: Option<Cashier>,
    seller: Option<seller::Seller>,
    fob_key: Option<Identity>,
    drivers: Vec<Arc<Driver>>,
    /// The slot that was last chosen on the machine's own keys, while it is being sold.
    chosen: Option<(String, dctrl_driver::ChoiceId)>,
    tested: Option<Instant>,
    /// The last test has passed.
    is_ready: bool,
    phase: Arc<Phase>,
}

struct Threads {
    follow: Option<std::thread::JoinHandle<Result<(), FollowError>>>,
    wake_follow: Waker,
    others: Vec<std::thread::JoinHandle<()>>,
}

impl Threads {
    fn following(
        follower: Follower,
        context: &screen::ScreenContext<'_>,
        events: SyncSender<Event>,
        stop: &Arc<AtomicBool>,
        others: Vec<std::thread::JoinHandle<()>>,
    ) -> Self {
        let (wake_follow, searcher) = (follower.waker(), link::searcher(context));
        Self {
            follow: Some(link::follow(follower, searcher, events, Arc::clone(stop))),
            wake_follow,
            others,
        }
    }
}

impl Agent {
    /// Opens everything and starts the threads; `stop` ends [`Agent::run`].
    ///
    /// # Errors
    /// See [`AgentError`].
    pub fn start(config: &Config, stop: Arc<AtomicBool>) -> Result<Self, AgentError> {
        let genesis = config.read_genesis()?;
        let federation = Federation::from_genesis(&genesis)?.dialled(|it| config.dial.lead(it));
        let nodes = config.node_positions(&federation)?;
        let slots = config.slots(&genesis)?;
        let identity = Arc::new(Identity::load(&config.key)?);

        let (to_events, events) = sync_channel(EVENTS_MAX);
        // Safe lines first: whatever was left on before is switched off now.
        let own = at_rest(config, &slots)?;
        dctrl_host::crash::point("agent.after_safe_state");
        let (mut journal, mut durable) = Journal::open(&config.journal, config.journal_bytes_max)?;
        dctrl_host::crash::point("agent.after_journal_open");
        // Behind the journal's lock: two drivers must not speak with one board.
        let shown = Arc::default();
        let drivers =
            input_devices::drivers(config, &to_events, &shown).map_err(AgentError::Driver)?;

        let rosters = Rosters::open(&federation, &config.journal.join(ROSTERS_FILE))?;
        go_back_to_recovery(&rosters, &mut journal, &mut durable)?;
        let cluster = federation.cluster;
        let tools = tools::Tools::open(config, &rosters, cluster).map_err(AgentError::Memory)?;
        let seller = seller::Seller::open(config, &rosters)?;
        let screen_context = screen::ScreenContext {
            config,
            genesis: &genesis,
            context: zmq::Context::new(),
            federation,
            rosters,
            nodes,
            identity: Arc::clone(&identity),
        };
        let entrance = Entrance::open(&screen_context)?;
        let (door, shop) = (entrance.as_ref(), tools.as_ref());
        let logger = Logger::open(&screen_context, &to_events, door, shop);
        let (follower, rpc) = link::connect(&screen_context, durable.followed)?;
        let machine = Machine::new(machine_settings(config, cluster, slots)?, identity, durable);

        let (actions, to_rpc) = sync_channel(ACTIONS_MAX);
        let mut others = input_devices::listen(config, &to_events, &stop)?;
        others.push(link::submit(rpc, to_rpc, to_events.clone(), stop.clone()));
        let broker = broker::Broker::start(config, &to_events, &stop);
        let threads = Threads::following(follower, &screen_context, to_events, &stop, others);
        let actuator = own.or_else(|| by_driver(config, &drivers));
        Ok(Self {
            machine,
            journal,
            actuator: actuator.ok_or(crate::config::ConfigError::Needed("driver"))?,
            evidence: config.journal.clone(),
            actions,
            events,
            telemetry: Telemetry::start(&screen_context, &stop),
            stop,
            threads,
            rosters: screen_context.rosters.clone(),
            logger,
            phones: phones::Phones::open(&screen_context),
            screen: screen::start(screen_context)
                .inspect(|it| drop(shown.set(Arc::clone(&it.screen_state)))),
            alarms: Alarms::new(&config.sensor),
            cashier: Cashier::of(config, &drivers),
            entrance,
            seller,
            tools,
            broker,
            fob_key: input_devices::fob_key(config)?,
            drivers,
            chosen: None,
            tested: None,
            is_ready: false,
            phase: Arc::default(),
        })
    }

    /// Reports to `phase` how far a stop has come.
    #[must_use]
    pub fn with_phase(mut self, phase: Arc<Phase>) -> Self {
        self.phase = phase;
        self
    }

    /// Obeys the federation until `stop` is set.
    ///
    /// # Errors
    /// A journal that cannot be written, or a lost thread. The lines are at rest.
    pub fn run(mut self) -> Result<(), AgentError> {
        self.phase.enter("actuator");
        let outcome = self.serve();
        self.say_goodbye();
        self.stop.store(true, Ordering::Relaxed);
        self.threads.wake_follow.wake();
        let safe = self.actuator.make_safe();
        self.offer_cash();
        self.phase.enter("sensors");
        let outcome = outcome.and_then(|()| self.keep_reports());
        // Senders that wait for room end when nobody listens any more.
        drop(self.events);
        drop(self.actions);
        self.phase.enter("follower");
        let followed = self
            .threads
            .follow
            .take()
            .map(std::thread::JoinHandle::join);
        self.phase.enter("screen");
        if let Some(screen) = self.screen {
            screen.running.join();
        }
        self.phase.enter("door and sensors");
        for thread in self.threads.others {
            if thread.join().is_err() {
                tracing::error!("a thread of the agent has panicked");
            }
        }
        self.phase.enter("drivers");
        drop((self.drivers, self.cashier, self.actuator));
        self.phase.end();
        let followed = match followed {
            Some(Ok(result)) => result.map_err(AgentError::from),
            Some(Err(_)) => Err(AgentError::LinkLost),
            None => Ok(()),
        };
        match outcome {
            // The follower knows why it has ended.
            Err(AgentError::LinkLost) => followed.and(outcome),
            _ => outcome.and(safe.map_err(AgentError::from)).and(followed),
        }
    }

    fn serve(&mut self) -> Result<(), AgentError> {
        let mut watchdog = Watchdog::default();
        self.resume_selling();
        self.self_test()?;
        while !self.stop.load(Ordering::Relaxed) {
            watchdog.turn();
            let door_rests = self
                .entrance
                .iter()
                .all(|it| it.doorkeeper.is_at_rest(clock::now().boot_ms));
            let tools_rest = self.tools.iter().all(|it| it.pulses.is_empty());
            let tick = if self.machine.is_at_rest() && door_rests && tools_rest {
                TICK_AT_REST
            } else {
                TICK
            };
            let Some(event) = heard(self.events.recv_timeout(tick), &self.stop)? else {
                return Ok(());
            };
            if let Some(height) = self.rosters.recovery() {
                return Err(AgentError::Recovered(height));
            }
            let follow = self.threads.follow.as_ref();
            if follow.is_some_and(std::thread::JoinHandle::is_finished)
                && !self.stop.load(Ordering::Relaxed)
            {
                return Err(AgentError::LinkLost);
            }
            // An exit button or interlock that is deaf must not go unnoticed.
            if self
                .threads
                .others
                .iter()
                .any(std::thread::JoinHandle::is_finished)
                && !self.stop.load(Ordering::Relaxed)
            {
                return Err(AgentError::Deaf);
            }
            let input = self.take(event)?;
            self.at_door(door::Input::Tick)?;
            self.at_tools(workshop::Input::Tick)?;
            self.report_batches()?;
            let due = self.alarms.tick(clock::now().boot_ms);
            self.measured(due)?;
            // An interlock holds before the next order is checked.
            self.self_test()?;
            self.sell()?;
            if let Some(screen) = self.screen.as_ref().map(|it| &it.screen_state) {
                self.machine.abandon(screen.abandoned());
                if self.machine.lacks_quorum(clock::now()) && !screen.is_stalled() {
                    screen.stalled(None);
                }
            }
            let is_stalled = self.screen.iter().any(|it| it.screen_state.is_stalled());
            self.machine.awaits_frame(is_stalled);
            self.perform(input)?;
            self.offer_cash();
            self.watch_choice();
            self.announce();
        }
        Ok(())
    }

    /// Hands an event to whom it concerns, and returns the input for the state machine.
    fn take(&mut self, event: Event) -> Result<Input, AgentError> {
        match event {
            Event::Frame(frame) => {
                if frame.body.topic.ends_with(".order") {
                    dctrl_host::crash::point("agent.order_received");
                }
                self.cashier_hears(&frame);
                self.door_hears(&frame)?;
                self.tools_hear(&frame)?;
                self.phones_hear(&frame)?;
                self.seller_hears(&frame)?;
                return Ok(Input::Frame(frame));
            }
            Event::CaughtUp(position) => return Ok(Input::CaughtUp(position)),
            Event::Skipped(to) => return Ok(Input::Skipped(to)),
            Event::Sensed(it) => self.on_sensor(&it.sensor, it.value, it.observed_at_ms)?,
            Event::Gauge(name, Ok(value)) => self.on_sensor(&name, value, 0)?,
            Event::Gauge(name, Err(why)) => self.on_health(&name, Err(why))?,
            Event::Read(reader, read) => self.on_read(reader, read)?,
            Event::Fob(number) => self.on_fob(number)?,
            Event::Driver(name, reported) => self.on_driver(&name, reported)?,
            Event::Broker(heard) => self.on_broker(heard)?,
            Event::Device(device, signals) => self.on_device(&device, signals)?,
            Event::NodeClock(time_ms) => self.machine.on_node_clock(clock::now(), time_ms),
            Event::Submitted => self.machine.on_submitted(clock::now()),
            Event::Refused => self
                .screen
                .iter()
                .for_each(|it| it.screen_state.show_refused()),
            Event::Explained(answer) => self.with_log(|log| log.explained(&answer))?,
            Event::Tick => {}
        }
        Ok(Input::Tick)
    }

    /// Journals what the sensors had seen when the stop came. Ends when the
    /// threads have, since they check the same flag; a driver does not.
    fn keep_reports(&mut self) -> Result<(), AgentError> {
        let until = Instant::now() + 3 * KEEP_TIMEOUT;
        while Instant::now() < until
            && let Ok(event) = self.events.recv_timeout(KEEP_TIMEOUT)
        {
            if matches!(event, Event::Sensed(_) | Event::Driver(..)) {
                self.take(event)?;
            }
        }
        Ok(())
    }

    fn self_test(&mut self) -> Result<(), AgentError> {
        if self.tested.is_some_and(|at| at.elapsed() < SELF_TEST) {
            return Ok(());
        }
        self.tested = Some(Instant::now());
        let result = self.actuator.self_test().and(self.alarms.interlock());
        let result = result.and(
            self.broker
                .as_ref()
                .map_or(Ok(()), broker::Broker::lock_health),
        );
        self.is_ready = result.is_ok();
        self.perform(Input::Ready(result))
    }

    /// Steps the state machine and performs what it says, and what that leads to.
    fn perform(&mut self, input: Input) -> Result<(), AgentError> {
        let incarnation =
            |machine: &Machine| machine.durable().life.as_ref().map(|life| life.incarnation);
        let before = incarnation(&self.machine);
        let mut inputs = VecDeque::from([input]);
        while let Some(input) = inputs.pop_front() {
            // What an effect brings waits until the step's effects are done.
            for effect in self.machine.step(clock::now(), input) {
                inputs.extend(self.carry_out(effect)?);
            }
        }
        // A reset has made the federation forget them.
        if before.is_some() && before != incarnation(&self.machine) {
            self.report(self.alarms.all())?;
            self.at_tools(workshop::Input::Reset)?;
            self.with_log(crate::access_log::Log::start_again)?;
        }
        Ok(())
    }

    fn carry_out(&mut self, effect: Effect) -> Result<Option<Input>, AgentError> {
        match effect {
            Effect::Append(record) => {
                self.journal.append(&record)?;
            }
            Effect::Send(sending) => self.send(sending),
            Effect::Pulse(pulse) => {
                self.offer_cash();
                tracing::info!(slot = pulse.slot, sequence = pulse.sequence, "pulse");
                let end = self.actuator.pulse(&pulse, self.phase.cut());
                dctrl_host::crash::point("agent.after_pulse");
                tracing::info!(outcome = end.outcome.as_str_name(), "the pulse is over");
                // Before the receipt, which would bring the next order.
                if self.stop.load(Ordering::Relaxed) {
                    self.say_goodbye();
                }
                return Ok(Some(Input::Pulsed(end)));
            }
            Effect::ReadLatch => return Ok(Some(Input::Latched(self.actuator.latch()))),
            Effect::Again => return Ok(Some(Input::Tick)),
            Effect::Evidence(pair) => self.keep_evidence(&pair),
            Effect::Alarm(text) => tracing::error!("{text}"),
        }
        Ok(None)
    }

    fn say_goodbye(&mut self) {
        for effect in self.machine.stop(clock::now()) {
            if let Effect::Send(sending) = effect {
                self.send(sending);
            }
        }
    }

    fn send(&self, sending: crate::machine::Sending) {
        let name = sending.name;
        if let Err(TrySendError::Full(_)) = self.actions.try_send(sending) {
            tracing::debug!(name, "the queue to the RPC socket is full");
        }
        match name {
            "machine.accept" => dctrl_host::crash::point("agent.after_accept_sent"),
            "machine.receipt" => dctrl_host::crash::point("agent.after_receipt_sent"),
            _ => {}
        }
    }

    /// Both orders with their certificates: proof that more than f nodes lied.
    fn keep_evidence(&self, pair: &(OrderInHand, OrderInHand)) {
        if let Err(error) = evidence::write(&self.evidence, pair) {
            tracing::error!(%error, "evidence could not be written");
        }
    }
}

/// What has happened; nothing if the loop is to end. The threads look
/// at `stop` too, and may have ended before this one has: then nobody is left to hear.
fn heard(
    event: Result<Event, RecvTimeoutError>,
    stop: &AtomicBool,
) -> Result<Option<Event>, AgentError> {
    match event {
        Ok(event) => Ok(Some(event)),
        Err(RecvTimeoutError::Timeout) => Ok(Some(Event::Tick)),
        Err(RecvTimeoutError::Disconnected) if stop.load(Ordering::Relaxed) => Ok(None),
        Err(RecvTimeoutError::Disconnected) => Err(AgentError::LinkLost),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn threads_that_end_because_they_were_told_to_are_not_lost() {
        let gone = || Err(RecvTimeoutError::Disconnected);
        let after_stop = heard(gone(), &AtomicBool::new(true));
        assert!(matches!(after_stop, Ok(None)));
        let alone = heard(gone(), &AtomicBool::new(false));
        assert!(matches!(alone, Err(AgentError::LinkLost)));
    }
}
