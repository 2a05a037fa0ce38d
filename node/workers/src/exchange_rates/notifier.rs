//! Two workers: one polls the price sources, the other reports this node's price to the ledger.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex, PoisonError},
    time::Duration,
};

use dctrl_client::follow::RpcClient;
use dctrl_client::subscriber::{
    Clock, Common,
    outbox::{Ended, Outbox, Submitter},
};
use dctrl_client::worker::{Context, Error, Health, Next, Running, Waker, Worker};
use dctrl_proto::v1::PriceObserve;

use super::{
    agree::{Answers, Limits, Quote, within},
    fixed::{FixedRate, is_currency},
    source::{self, Source, SourceError},
};
use crate::StartError;

/// Most sources and currencies; each costs a call at every poll.
const SOURCES_MAX: usize = 64;
/// How often prices are checked: what was said may have become old.
const CHECK_INTERVAL: Duration = Duration::from_secs(5);
/// A smaller move than this is not news, basis points.
const MOVE_BPS: u32 = 10;
/// How soon a price that was refused is said again.
const REFUSED_PAUSE_MS: u64 = 60_000;
/// Turns without a reachable RPC socket after which that is reported.
const RPC_FAILURES: u32 = 3;

/// How the notifier works.
#[derive(Clone, Debug)]
pub struct PriceNotifierConfig {
    /// Rates that never change.
    pub fixed: Vec<FixedRate>,
    /// Sources that are polled.
    pub sources: Vec<Source>,
    /// How often they are polled.
    pub poll_every: Duration,
    /// The limits within which their quotes are accepted.
    pub limits: Limits,
    /// The policy's `price_age_ms_max`: an agreed price is void after it.
    pub agreed_age_ms_max: u64,
}

/// Starts the notifier.
///
/// # Errors
/// The configuration contradicts itself, or the system refuses a thread.
pub fn start(common: Common, config: PriceNotifierConfig) -> Result<Running, StartError> {
    check(&config)?;
    let mut running = Running::new("price-notifier", Health::default());
    let polled = Polled::default();
    let reporter = Reporter {
        rpc: common.rpc(),
        polled: polled.clone(),
        speaker: Speaker::new(
            common.clone(),
            config.clone(),
            running.health(),
            Said::new(),
        ),
    };
    let reporter = running.start(reporter)?;
    if !config.sources.is_empty() {
        running.start(Poller {
            clock: common.clock,
            config,
            agent: source::agent(),
            prices: Prices::default(),
            polled,
            reporter,
        })?;
    }
    Ok(running)
}

fn check(config: &PriceNotifierConfig) -> Result<(), StartError> {
    let wrong = |field, problem: String| Err(StartError::Config { field, problem });
    if config.sources.len() + config.fixed.len() > SOURCES_MAX {
        return wrong("price.source", format!("more than {SOURCES_MAX}"));
    }
    let mut names = std::collections::BTreeSet::new();
    for source in &config.sources {
        if !is_currency(&source.currency) {
            return wrong("price.source.currency", source.currency.clone());
        }
        if !names.insert(&source.name) {
            return wrong(
                "price.source.name",
                format!("{} is there twice", source.name),
            );
        }
        if config
            .fixed
            .iter()
            .any(|fixed| fixed.currency == source.currency)
        {
            let problem = format!("{} is both fixed and asked for", source.currency);
            return wrong("price.fixed", problem);
        }
    }
    Ok(())
}

/// A price and how many sources stand behind it, by currency.
type Price = (String, Option<(u64, u32)>);

/// The result of the newest poll, until the reporter takes it.
type Polled = Arc<Mutex<Vec<Price>>>;

/// Polls all sources on a thread of its own, so that a slow one delays no report.
struct Poller {
    clock: Clock,
    config: PriceNotifierConfig,
    agent: ureq::Agent,
    prices: Prices,
    polled: Polled,
    reporter: Waker,
}

impl Worker for Poller {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        let (limits, health) = (self.config.limits, context.health());
        for source in &self.config.sources {
            if !context.keep_going() {
                return Ok(Next::Idle);
            }
            let now_ms = (self.clock)();
            if !self.prices.paused(&source.name, now_ms) {
                let answer = source::fetch(&self.agent, source);
                self.prices.take(source, answer, now_ms, limits, health);
            }
        }
        let verdicts = self.prices.verdicts((self.clock)(), limits, health);
        *self.polled.lock().unwrap_or_else(PoisonError::into_inner) = verdicts;
        self.reporter.wake();
        Ok(Next::Pause(self.config.poll_every))
    }
}

/// Connects the [`Speaker`] to the poller and the node.
struct Reporter {
    rpc: RpcClient,
    polled: Polled,
    speaker: Speaker,
}

impl Worker for Reporter {
    fn step(&mut self, _: &Context) -> Result<Next, Error> {
        let polled =
            std::mem::take(&mut *self.polled.lock().unwrap_or_else(PoisonError::into_inner));
        for (currency, price) in polled {
            match price {
                Some(price) => self.speaker.prices.insert(currency, price),
                None => self.speaker.prices.remove(&currency),
            };
        }
        self.speaker.turn(&self.rpc);
        Ok(Next::After(self.speaker.rest()))
    }
}

/// What the sources of all currencies have answered.
#[derive(Default)]
struct Prices {
    currencies: BTreeMap<String, Answers>,
    /// Sources that asked to be left alone, until when.
    paused_until_ms: BTreeMap<String, u64>,
}

impl Prices {
    fn paused(&self, source: &str, now_ms: u64) -> bool {
        let until_ms = self.paused_until_ms.get(source);
        until_ms.is_some_and(|until_ms| now_ms < *until_ms)
    }

    fn take(
        &mut self,
        source: &Source,
        answer: Result<Quote, SourceError>,
        now_ms: u64,
        limits: Limits,
        health: &Health,
    ) {
        let cause = format!("source {}", source.name);
        let answers = self.currencies.entry(source.currency.clone()).or_default();
        let problem = match answer {
            Ok(quote) => match answers.add(&source.name, quote, now_ms, limits) {
                Ok(()) => None,
                Err(excluded) => Some(excluded.to_string()),
            },
            Err(error) => {
                if let SourceError::RateLimited { retry_after_s } = error {
                    // An hour at most, whatever the source says.
                    let pause_ms = retry_after_s.unwrap_or(60).min(3_600) * 1_000;
                    self.paused_until_ms
                        .insert(source.name.clone(), now_ms + pause_ms);
                }
                Some(error.to_string())
            }
        };
        match problem {
            Some(problem) => health.raise(&cause, format!("{}: {problem}", source.name)),
            None => health.clear(&cause),
        }
    }

    fn verdicts(&self, now_ms: u64, limits: Limits, health: &Health) -> Vec<Price> {
        let mut prices = Vec::new();
        for (currency, answers) in &self.currencies {
            let verdict = answers.verdict(now_ms, limits);
            for (source, reason) in &verdict.excluded {
                let sentence = format!("{source} is excluded from {currency}: {reason}");
                health.raise(&format!("source {source}"), sentence);
            }
            let cause = format!("price {currency}");
            match verdict.price {
                Some(_) => health.clear(&cause),
                None => health.raise(&cause, format!("there is no price for {currency}")),
            }
            prices.push((currency.clone(), verdict.price));
        }
        prices
    }
}

/// What was last said of a currency.
#[derive(Clone, Copy, Debug)]
struct Spoken {
    price: u64,
    /// When it is said again although it has not moved.
    again_at_ms: u64,
}

type Said = BTreeMap<String, Spoken>;

/// Decides which prices to report, and when.
struct Speaker {
    common: Common,
    config: PriceNotifierConfig,
    health: Health,
    said: Said,
    prices: BTreeMap<String, (u64, u32)>,
    outbox: Outbox<String>,
}

impl Speaker {
    fn new(common: Common, config: PriceNotifierConfig, health: Health, said: Said) -> Self {
        let fixed = config.fixed.iter();
        let prices = fixed
            .map(|rate| (rate.currency.clone(), (rate.minor_per_bitcoin, 1)))
            .collect();
        Self {
            common,
            config,
            health,
            said,
            prices,
            outbox: Outbox::default(),
        }
    }

    /// How long nothing needs to be said unless something happens.
    fn rest(&self) -> Duration {
        let now_ms = (self.common.clock)();
        let again_ms = self.said.values().map(|one| one.again_at_ms);
        let due_ms = again_ms
            .filter(|at_ms| *at_ms > now_ms)
            .chain(self.outbox.due_ms())
            .min();
        due_ms.map_or(CHECK_INTERVAL, |due_ms| {
            CHECK_INTERVAL.min(Duration::from_millis(due_ms.saturating_sub(now_ms)))
        })
    }

    /// Says what is news and hands it in.
    fn turn(&mut self, submitter: &dyn Submitter) {
        let now_ms = (self.common.clock)();
        // All nodes repeat themselves at the same times, so that their actions share a block.
        let every_ms = (self.config.agreed_age_ms_max / 2).max(1);
        for (currency, (price, sources)) in &self.prices {
            let stands = |it: &Spoken| {
                within(*price, it.price, MOVE_BPS)
                    && (now_ms + 1..=now_ms + every_ms).contains(&it.again_at_ms)
            };
            if self.said.get(currency).is_some_and(stands) {
                continue;
            }
            let observation = PriceObserve {
                currency: currency.clone(),
                minor_per_bitcoin: *price,
                sources: *sources,
            };
            if self
                .outbox
                .put(&self.common, currency.clone(), &observation)
            {
                let again_at_ms = (now_ms + 1).next_multiple_of(every_ms);
                self.said.insert(
                    currency.clone(),
                    Spoken {
                        price: *price,
                        again_at_ms,
                    },
                );
            }
        }
        for (currency, ended) in self.outbox.work(now_ms, submitter) {
            match ended {
                Ended::Applied => {}
                Ended::Refused(refusal) => {
                    tracing::warn!(currency, %refusal, "a price was refused");
                    // A node that is joining has no seat yet.
                    if let Some(spoken) = self.said.get_mut(&currency) {
                        spoken.again_at_ms = spoken.again_at_ms.min(now_ms + REFUSED_PAUSE_MS);
                    }
                }
                Ended::Expired => drop(self.said.remove(&currency)),
            }
        }
        if self.outbox.failures() >= RPC_FAILURES {
            self.health.raise("door", "no node takes prices");
        } else {
            self.health.clear("door");
        }
    }
}

#[cfg(test)]
mod tests;
