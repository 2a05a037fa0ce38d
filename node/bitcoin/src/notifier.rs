//! ChainNotifier: reports the payments to the federation that this node's backend sees, and the
//! backend's newest block.
//!
//! It learns from its node's records and from the bus (`vend.`, `topup`, `payment`, `chain`) which
//! addresses were issued and what it reported in earlier runs. If it learns of an address late,
//! because its node is behind, it rescans the blocks mined since. It reports only changes:
//! `payment.observe` when a payment's status changes, and `chain.observe` for a new tip (only the
//! last, if several blocks arrive together). If the bus does not show an earlier observation, it is
//! repeated. That is harmless, because an observation describes a state.
//!
//! While the backend is down, lags, or lacks a block that the federation has
//! agreed on, the node abstains: it says nothing, and its health says why.

mod check;
pub mod cursor;
mod news;
mod staging;

use std::{
    path::PathBuf,
    sync::mpsc::{Receiver, SyncSender, sync_channel},
    time::{Duration, Instant},
};

use bitcoin::Network;
use dctrl_client::follow::RpcClient;
use dctrl_client::subscriber::{Common, frames::Update};
use dctrl_client::worker::{
    Context, Error, Health, IDLE_MAX, Next, Running, StartError as NotStarted, Stop, Waker, Worker,
};

use super::{
    Backends, ChainAdaptor, ChainError, Hash, Hint, Hints, StartError,
    cross::{Cross, View},
    sight::Sight,
};
use news::News;
use staging::Staging;

/// Hints that wait for the notifier. When the queue is full the hint readers wait;
/// ZeroMQ then drops, and sequence numbers show it.
const HINTS_WAITING_MAX: usize = 1_024;
/// After an error of the backend it is left alone for this long at first.
const BACKOFF_MIN: Duration = Duration::from_millis(500);
const BACKOFF_MAX: Duration = Duration::from_secs(30);

/// A machine may sell on a payment that has waited for ten seconds, or as long as the
/// genesis says. So while one has come lately, the backend is asked this often whether
/// it still waits, should nobody report that it has been replaced,
const NEWCOMER_EVERY: Duration = Duration::from_secs(1);
/// for so long.
const NEWCOMER_FOR: Duration = Duration::from_secs(60);

/// While the node catches up with the federation, addresses become known late one
/// after the other: blocks are scanned again when none has come for so long,
const QUIET: Duration = Duration::from_secs(1);
/// but not later than this.
const QUIET_MAX: Duration = Duration::from_secs(60);

/// How the notifier works.
#[derive(Clone, Debug)]
pub struct ChainNotifierConfig {
    /// The bitcoin backends.
    pub backends: Backends,
    /// The network whose addresses the federation shows.
    pub network: Network,
    /// Block 0 of the federation's chain.
    pub genesis_hash: Hash,
    /// A file that keeps the last block dealt with, so that a restart walks
    /// on from there; `None` to walk `rescan_blocks` at each start.
    pub cursor: Option<PathBuf>,
    /// Blocks to scan at a start without cursor.
    pub rescan_blocks: u32,
    /// The backend is asked at least this often, whether it gave a hint or not.
    pub poll_every: Duration,
    /// The whole mempool is compared at least this often.
    pub mempool_every: Duration,
}

impl ChainNotifierConfig {
    /// A configuration with the default intervals.
    #[must_use]
    pub fn new(backends: impl Into<Backends>, network: Network, genesis_hash: Hash) -> Self {
        Self {
            backends: backends.into(),
            network,
            genesis_hash,
            cursor: None,
            rescan_blocks: 1_008,
            poll_every: Duration::from_secs(5),
            mempool_every: Duration::from_secs(60),
        }
    }
}

/// Starts the notifier.
///
/// # Errors
/// The configuration is unusable, or the backend belongs to another network.
/// A backend that does not answer yet is no error: the notifier abstains
/// until it does, and checks its network then.
pub fn start(common: Common, config: ChainNotifierConfig) -> Result<Running, StartError> {
    let (adaptor, hints, confirmed) = prepare(&common.context, &config)?;
    let mut running = Running::new("chain-notifier", Health::default());
    let (sender, received) = sync_channel(HINTS_WAITING_MAX);
    let cross = Cross::default();
    let notifier_waker = check::NotifierWaker::default();
    let checker = check::start(&mut running, &config, &cross, &notifier_waker)?;
    let now = Instant::now();
    let notifier = Notifier {
        rpc: common.rpc(),
        staging: Staging::new(common.clone(), sight(&config))
            .checked_by(cross.clone(), config.backends.board()),
        cross,
        shown: View::default(),
        checker,
        adaptor,
        hints: received,
        health: running.health(),
        config,
        confirmed,
        // The first step asks the backend.
        news: News::FromBus,
        ask_at: now,
        asked_at: now,
        scan_at: now,
        behind_since: None,
        newcomer_at: None,
        failures: 0,
    };
    let waker = running.start_on_bus(&common, &["vend.", "topup", "payment", "chain"], notifier)?;
    for hints in hints {
        let (sender, waker, stop) = (sender.clone(), waker.clone(), running.stop_flag());
        running.spawn(move || pass_hints(hints, &sender, &waker, &stop))?;
    }
    notifier_waker.get_or_init(|| waker);
    Ok(running)
}

/// Makes the backend and asks it for its network once, on a thread of its
/// own: the caller may be an async runtime, in which nothing may wait.
fn prepare(
    context: &zmq::Context,
    config: &ChainNotifierConfig,
) -> Result<(ChainAdaptor, Vec<Hints>, bool), StartError> {
    let work = || {
        let adaptor = ChainAdaptor::new(&config.backends)?;
        let confirmed = match adaptor.check_genesis(config.genesis_hash) {
            Ok(()) => true,
            Err(error @ ChainError::WrongChain { .. }) => return Err(error),
            Err(_) => false,
        };
        let hints = adaptor.hints(context)?;
        Ok((adaptor, hints, confirmed))
    };
    let prepared = std::thread::scope(|scope| scope.spawn(work).join());
    let panicked = || NotStarted::Thread(std::io::Error::other("the backend's thread panicked"));
    Ok(prepared.map_err(|_| panicked())??)
}

fn sight(config: &ChainNotifierConfig) -> Sight {
    let cursor = config.cursor.as_deref().and_then(cursor::read);
    Sight::new(config.network, cursor, config.rescan_blocks)
}

fn pass_hints(mut hints: Hints, sender: &SyncSender<Hint>, notifier: &Waker, stop: &Stop) {
    stop.wakes(hints.waker());
    while !stop.is_set() {
        if let Some(hint) = hints.next(IDLE_MAX) {
            if sender.send(hint).is_err() {
                return;
            }
            notifier.wake();
        }
    }
}

struct Notifier {
    config: ChainNotifierConfig,
    adaptor: ChainAdaptor,
    hints: Receiver<Hint>,
    rpc: RpcClient,
    health: Health,
    staging: Staging,
    cross: Cross,
    /// What was shown last to be compared.
    shown: View,
    /// Asks for a comparison, if there are several backends.
    checker: Option<Waker>,
    /// The backend's block 0 was seen to be the federation's.
    confirmed: bool,
    /// What has come since the last step.
    news: News,
    /// When the backend is asked next, and when it was asked last.
    ask_at: Instant,
    asked_at: Instant,
    /// When the whole mempool is compared next.
    scan_at: Instant,
    behind_since: Option<Instant>,
    /// When the last payment came.
    newcomer_at: Option<Instant>,
    failures: u32,
}

impl Worker for Notifier {
    fn update(&mut self, update: Update) {
        self.news = self.news.max(News::from_bus(match update {
            Update::Record(body) => self.staging.on_record(&body),
            Update::Frame(frame) => self.staging.frame(&frame.body),
        }));
    }

    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        let mut news = std::mem::replace(&mut self.news, News::Nothing);
        for hint in self.hints.try_iter().take(HINTS_WAITING_MAX) {
            news = news.max(News::hinted(self.staging.sight.hint(hint)));
        }
        self.ask_at = match self.failures {
            0 if news > News::Nothing => Instant::now() + self.quiet(),
            0 => self.ask_at,
            _ => news.during_backoff(self.ask_at, self.asked_at),
        };
        let now = Instant::now();
        if now >= self.scan_at {
            self.staging.sight.compare_mempool();
        }
        if now >= self.ask_at {
            let scanning = self.staging.sight.compares_mempool();
            self.ask_at = now + self.ask(context);
            self.asked_at = now;
            if scanning && !self.staging.sight.compares_mempool() {
                self.scan_at = now + self.config.mempool_every;
            }
        }
        self.hand_in();
        // Whoever has just paid does not wait for those before them.
        if self.failures == 0 {
            let (now, every) = (Instant::now(), self.pause());
            if self.staging.sight.watch.recheck_newcomers(now, every) {
                self.ask_at = now;
            }
        }
        let wait = self.ask_at.saturating_duration_since(Instant::now());
        Ok(Next::After(wait.min(self.staging.due_in().unwrap_or(wait))))
    }
}

impl Notifier {
    /// How long to wait for more of what makes the notifier rescan: one poll
    /// serves all.
    fn quiet(&mut self) -> Duration {
        if !self.staging.sight.will_rescan() {
            self.behind_since = None;
            return Duration::ZERO;
        }
        let since = *self.behind_since.get_or_insert_with(Instant::now);
        if since.elapsed() < QUIET_MAX {
            QUIET
        } else {
            Duration::ZERO
        }
    }

    /// Asks the backend, and returns how long to wait before the next poll.
    fn ask(&mut self, context: &Context) -> Duration {
        match self.refresh(context) {
            Ok(()) => {
                self.failures = 0;
                self.health.clear("backend");
                self.pause()
            }
            Err(error) => {
                self.health
                    .raise("backend", format!("abstaining from votes: {error}"));
                let backoff = BACKOFF_MIN * (1 << self.failures.min(6));
                self.failures += 1;
                backoff.min(BACKOFF_MAX)
            }
        }
    }

    /// How long the backend is left alone unless something happens.
    fn pause(&mut self) -> Duration {
        if self.staging.sight.watch.take_newcomers() {
            self.newcomer_at = Some(Instant::now());
        }
        let lately = self
            .newcomer_at
            .is_some_and(|at| at.elapsed() < NEWCOMER_FOR);
        let pause = self.config.poll_every;
        if lately {
            pause.min(NEWCOMER_EVERY)
        } else {
            pause
        }
    }

    fn refresh(&mut self, context: &Context) -> Result<(), ChainError> {
        if !self.confirmed {
            self.staging
                .sight
                .confirm(&self.adaptor, self.config.genesis_hash)?;
            self.confirmed = true;
        }
        let fresh = match self.checker {
            Some(_) => self.staging.sight.watch.fresh(),
            None => Vec::new(),
        };
        let refreshed = self
            .staging
            .sight
            .refresh(&self.adaptor, &|| context.keep_going());
        if let Some(checker) = &self.checker {
            let watch = &mut self.staging.sight.watch;
            let (view, went_back) = (watch.view(), watch.take_went_back());
            self.config
                .backends
                .board()
                .agree(self.staging.sight.agreed());
            // What has not been sent to any backend comes again.
            let fresh = match self.staging.sight.watch.fresh().is_empty() {
                true => fresh,
                false => Vec::new(),
            };
            self.cross.show_first(fresh, view.clone(), went_back);
            if self.shown != view {
                self.shown = view;
                checker.wake();
            }
        }
        refreshed
    }

    fn hand_in(&mut self) {
        self.staging.stage();
        self.staging.work(&self.rpc);
        if self.staging.unreachable() {
            self.health.raise("door", "no node takes observations");
        } else {
            self.health.clear("door");
        }
        if let (Some(path), Some(tip)) = (&self.config.cursor, self.staging.settled_tip()) {
            // A restart without or with an old cursor only walks further.
            match cursor::write(path, tip) {
                Ok(()) => self.health.clear("cursor"),
                Err(error) => self
                    .health
                    .raise("cursor", format!("{}: {error}", path.display())),
            }
        }
    }
}
