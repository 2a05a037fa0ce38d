//! The worker for PayoutMgr: it broadcasts what copayers have signed, and reports what the
//! bitcoin chain shows of it.
//!
//! The ledger names the nodes in the order in which they broadcast; the first acts at once, each
//! other one only while the transaction is not seen a while later. A node that was delayed or has
//! just started waits for its turn from then on, since the others may be back at the same moment.
//! Broadcasting is idempotent by the transaction's id: a backend that knows it already is as good
//! as one that takes it. So it does no harm when two nodes act, or one acts again after a restart.
//!
//! The worker searches the mempool, and the blocks since a payout was proposed, for transactions
//! that spend its inputs. In blocks it also looks for replacements of the inputs' transactions. It
//! reports changes as `payout.observe`, and the backend's fee rate as `fee.observe`.
//!
//! While several backends of this node contradict each other it neither
//! broadcasts nor votes on payouts.
//!
//! The worker holds no keys and does not choose what is paid. It stores nothing: at each start it
//! learns everything from the node's records, the bus and the backend.

mod lineage;
mod locate;
pub mod view;
mod walk;

use std::time::{Duration, Instant};

use dctrl_client::follow::RpcClient;
use dctrl_client::subscriber::{
    Common,
    frames::Update,
    outbox::{Ended, Outbox},
};
use dctrl_client::worker::{Context, Error, Health, Next, Running, Worker};
use dctrl_proto::v1::{FeeObserve, PayoutObserve, bus_body::Event as BusEvent};

use crate::{Backends, ChainAdaptor, ChainError, Hash, Sent, StartError};
use view::{Order, Payouts};

/// How often the backend is asked while a payout is open.
const ASK_EVERY: Duration = Duration::from_secs(2);
/// How long the backend is left alone after an error.
const AFTER_ERROR: Duration = Duration::from_secs(10);
/// The fee rate is said again after this.
const FEE_EVERY: Duration = Duration::from_secs(20 * 60);
/// Blocks in which a payout should be mined.
const FEE_BLOCKS: u16 = 6;

/// How payouts are broadcast.
#[derive(Clone, Debug)]
pub struct PayoutConfig {
    /// The bitcoin backends.
    pub backends: Backends,
    /// Block 0 of the federation's chain.
    pub genesis_hash: Hash,
    /// How long each node waits after the previous one before it broadcasts.
    pub take_over_ms: u64,
}

impl PayoutConfig {
    /// A configuration with the default delay.
    #[must_use]
    pub fn new(backends: impl Into<Backends>, genesis_hash: Hash) -> Self {
        Self {
            backends: backends.into(),
            genesis_hash,
            take_over_ms: 10_000,
        }
    }
}

/// Starts the broadcaster.
///
/// # Errors
/// The configuration is unusable. A backend that does not answer yet is not an error: its network
/// is checked before anything is reported or sent.
pub fn start(common: Common, config: PayoutConfig) -> Result<Running, StartError> {
    let mut running = Running::new("payout", Health::default());
    let (adaptor, rpc) = (ChainAdaptor::new(&config.backends)?, common.rpc());
    let broadcaster = Broadcaster::new(common.clone(), config, adaptor, rpc, running.health());
    running.start_on_bus(&common, &["payout"], broadcaster)?;
    Ok(running)
}

/// What is on its way to the ledger.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Subject {
    Fee,
    Payout(String),
}

struct Broadcaster {
    common: Common,
    config: PayoutConfig,
    adaptor: ChainAdaptor,
    rpc: RpcClient,
    health: Health,
    payouts: Payouts,
    outbox: Outbox<Subject>,
    /// The backend's block 0 was seen to be the federation's.
    confirmed: bool,
    /// When the backend is asked next.
    ask_at: Instant,
    fee_at: Instant,
    said_fee: Option<u64>,
}

impl Worker for Broadcaster {
    fn update(&mut self, update: Update) {
        if let Some(BusEvent::Payout(changed)) = update.into_body().event
            && self.payouts.on_event(changed.payout.unwrap_or_default())
        {
            self.ask_at = Instant::now();
        }
    }

    fn step(&mut self, _: &Context) -> Result<Next, Error> {
        if Instant::now() >= self.ask_at {
            self.ask_at = Instant::now() + self.ask();
        }
        self.hand_in();
        Ok(Next::After(self.wait()))
    }
}

impl Broadcaster {
    fn new(
        common: Common,
        config: PayoutConfig,
        adaptor: ChainAdaptor,
        rpc: RpcClient,
        health: Health,
    ) -> Self {
        Self {
            payouts: Payouts::new(common.seat.clone(), config.take_over_ms),
            common,
            config,
            adaptor,
            rpc,
            health,
            outbox: Outbox::default(),
            confirmed: false,
            ask_at: Instant::now(),
            fee_at: Instant::now(),
            said_fee: None,
        }
    }

    /// How long nothing needs to be done unless an update comes.
    fn wait(&self) -> Duration {
        let due = match self.payouts.is_empty() {
            true => self.fee_at.max(self.ask_at),
            false => self.ask_at,
        };
        let mut wait = due.saturating_duration_since(Instant::now());
        if let Some(due_ms) = self.outbox.due_ms() {
            let left_ms = due_ms.saturating_sub((self.common.clock)());
            wait = wait.min(Duration::from_millis(left_ms));
        }
        wait
    }

    /// Asks the backend, and returns how long to wait before the next poll.
    fn ask(&mut self) -> Duration {
        match self.refresh() {
            Ok(()) => {
                self.health.clear("backend");
                ASK_EVERY
            }
            Err(error) => {
                self.health
                    .raise("backend", format!("payouts are not watched: {error}"));
                AFTER_ERROR
            }
        }
    }

    fn refresh(&mut self) -> Result<(), ChainError> {
        if !self.confirmed {
            self.adaptor.check_genesis(self.config.genesis_hash)?;
            self.confirmed = true;
        }
        if Instant::now() >= self.fee_at {
            self.fee();
        }
        if self.payouts.is_empty() {
            return Ok(());
        }
        if let Some(why) = self.adaptor.board().held() {
            self.health
                .raise("held", format!("payouts are held: {why}"));
            self.payouts.interrupted();
            return Ok(());
        }
        self.health.clear("held");
        self.payouts
            .poll(&self.adaptor)
            .inspect_err(|_| self.payouts.interrupted())?;
        // One that the backend refuses must not keep the others back.
        let mut sent = Ok(());
        for order in self.payouts.take_due((self.common.clock)()) {
            sent = sent.and(self.send(&order));
        }
        self.payouts.poll(&self.adaptor)?;
        for (id, said) in self.payouts.unsaid() {
            self.say(id, &said);
        }
        sent
    }

    fn say(&mut self, id: String, said: &PayoutObserve) {
        if self
            .outbox
            .put(&self.common, Subject::Payout(id.clone()), said)
        {
            self.payouts.said(&id);
        }
    }

    /// Says the backend's fee rate, if it knows one. Without it the lowest rate
    /// serves, and payouts go on.
    fn fee(&mut self) {
        let rate = match self.adaptor.fee_rate(FEE_BLOCKS) {
            Ok(rate) => rate,
            Err(error) => {
                self.fee_at = Instant::now() + AFTER_ERROR;
                self.health
                    .raise("fee", format!("no fee rate is known: {error}"));
                return;
            }
        };
        self.health.clear("fee");
        self.fee_at = Instant::now() + FEE_EVERY;
        match rate {
            Some(fee_rate) => {
                let observe = FeeObserve { fee_rate };
                self.outbox.put(&self.common, Subject::Fee, &observe);
            }
            None if self.said_fee.is_some() => tracing::info!("the backend knows no fee rate now"),
            None => tracing::debug!("the backend knows no fee rate: the lowest one serves"),
        }
        self.said_fee = rate;
    }

    fn send(&mut self, order: &Order) -> Result<(), ChainError> {
        let (payout, txid) = (&order.payout, hex::encode(&order.txid));
        let trouble = format!("payout {payout}");
        match self.adaptor.broadcast(&order.transaction)? {
            Sent::Accepted => {
                tracing::info!(payout, txid, rank = order.rank, "transaction broadcast");
                self.health.clear(&trouble);
            }
            Sent::Known => {
                tracing::info!(payout, txid, rank = order.rank, "transaction known already");
                self.health.clear(&trouble);
            }
            Sent::Conflict(why) => {
                let sentence = format!("payout {payout}: {txid} conflicts with the chain: {why}");
                tracing::warn!(payout, txid, why, "transaction in conflict");
                self.health.raise(&trouble, sentence);
            }
        }
        Ok(())
    }

    fn hand_in(&mut self) {
        let now_ms = (self.common.clock)();
        for (subject, ended) in self.outbox.work(now_ms, &self.rpc) {
            match (subject, ended) {
                (_, Ended::Applied) => {}
                (subject, Ended::Refused(refusal)) => {
                    tracing::warn!(?subject, %refusal, "an observation was refused");
                }
                (Subject::Payout(id), Ended::Expired) => self.payouts.unsay(&id),
                (Subject::Fee, Ended::Expired) => self.fee_at = Instant::now(),
            }
        }
    }
}

#[cfg(test)]
mod tests;
