//! The worker between the ledger and the Lightning node.
//!
//! It stores nothing. Each step compares the ledger with the Lightning node, so it resumes correctly
//! after either has crashed.

mod alerts;
mod operation;

use std::{
    collections::BTreeMap,
    time::{Duration, Instant},
};

use dctrl_client::follow::RpcClient;
use dctrl_client::subscriber::{
    Common,
    frames::Update,
    outbox::{Ended, Outbox},
};
use dctrl_client::worker::{Context, Error, Health, Next, Running, StartError, Worker};
use dctrl_proto::{
    lightning::{INVOICES_TOPIC, NODES_TOPIC},
    v1::{
        InvoiceState, LightningInvoice, LightningLiquidity, LightningNode, Refusal, RefusalCode,
        Sats, bus_body::Event,
    },
};

use crate::{Backend, LightningError, Liquidity, ldk, lnd::Lnd};
use operation::{Issuer, Report};

/// Pause between two polls of the channels; and while they take nothing, or the node is away.
const LIQUIDITY_EVERY: Duration = Duration::from_secs(10);
const AGAIN: Duration = Duration::from_secs(1);
/// Pause between two polls of open invoices, if the node does not report payments.
const POLL: Duration = Duration::from_millis(200);

/// Which Lightning node.
pub enum Kind {
    /// The one that is built in.
    Ldk(ldk::Settings),
    /// The operator's own.
    Lnd(Lnd),
}

/// How the worker works.
pub struct Config {
    /// Which Lightning node.
    pub kind: Kind,
    /// The federation's name, which wallets show.
    pub name: String,
    /// The operator is alerted when the inbound capacity falls below this.
    pub low_sats: Sats,
    /// The seed of the node's previous key, under which top-ups may still be open.
    pub former_secret: Option<[u8; 32]>,
}

/// Starts the worker, and the Lightning node if that is built in.
///
/// # Errors
/// The bus cannot be followed, or a thread cannot be spawned.
pub fn start(common: Common, config: Config) -> Result<Running, StartError> {
    let mut running = Running::new("lightning", Health::default());
    let (backend, poll, built_in): (Box<dyn Backend>, _, _) = match config.kind {
        Kind::Lnd(lnd) => (Box::new(lnd), POLL, None),
        Kind::Ldk(settings) => {
            let client = ldk::Client::new(&settings.folder);
            (Box::new(client), AGAIN, Some(settings))
        }
    };
    let worker = InvoiceWorker {
        issuer: Issuer {
            backend,
            secret: common.identity.seed(),
            former_secret: config.former_secret,
            cluster: common.federation.cluster,
            name: config.name,
        },
        rpc: common.rpc(),
        common: common.clone(),
        health: running.health(),
        low_sats: config.low_sats,
        poll,
        terms: None,
        invoices: BTreeMap::new(),
        unpaid_at_ms: BTreeMap::new(),
        last_polled: String::new(),
        liquidity: None,
        measure_at: Instant::now(),
        outbox: Outbox::default(),
    };
    let waker = running.start_on_bus(&common, &[NODES_TOPIC, INVOICES_TOPIC], worker)?;
    if let Some(settings) = built_in {
        let (stop, health) = (running.stop_flag(), running.health());
        running.spawn(move || ldk::supervise(&settings, &stop, &health, &|| waker.wake()))?;
    }
    Ok(running)
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Subject {
    Invoice(String),
    Liquidity,
}

struct InvoiceWorker {
    common: Common,
    rpc: RpcClient,
    issuer: Issuer,
    health: Health,
    low_sats: Sats,
    poll: Duration,
    terms: Option<LightningNode>,
    /// This node's that have not ended, by id.
    invoices: BTreeMap<String, LightningInvoice>,
    /// By id: when each was last known to be unpaid. Its payer's wait counts from then.
    unpaid_at_ms: BTreeMap<String, u64>,
    /// The id of the last one whose turn it was.
    last_polled: String,
    liquidity: Option<Liquidity>,
    measure_at: Instant,
    outbox: Outbox<Subject>,
}

impl Worker for InvoiceWorker {
    fn update(&mut self, update: Update) {
        self.apply(update.into_body().event);
    }

    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        let begun = Instant::now();
        let pause = self.serve(|| context.keep_going(), || begun.elapsed());
        self.measure();
        for (subject, ended) in self.outbox.work((self.common.clock)(), &self.rpc) {
            if let (Subject::Invoice(id), Ended::Refused(refusal)) = (subject, ended) {
                self.refused(id, &refusal);
            }
        }
        let mut wait = self.measure_at.saturating_duration_since(Instant::now());
        if !self.invoices.is_empty() || !self.outbox.is_empty() {
            wait = wait.min(pause);
        }
        Ok(Next::After(wait))
    }
}

impl InvoiceWorker {
    fn apply(&mut self, event: Option<Event>) {
        let is_own = |seat| Some(seat) == (self.common.seat)();
        match event {
            Some(Event::LightningNode(changed)) => {
                if let Some(node) = changed.node.filter(|node| is_own(node.seat)) {
                    if self
                        .terms
                        .iter()
                        .any(|before| before.inbound_sats != node.inbound_sats)
                    {
                        self.outbox.cancel(&Subject::Liquidity);
                    }
                    self.terms = Some(node);
                }
            }
            Some(Event::Invoice(changed)) => {
                if let Some(invoice) = changed.invoice.filter(|invoice| is_own(invoice.seat)) {
                    self.outbox.cancel(&Subject::Invoice(invoice.id.clone()));
                    if invoice.has_ended() {
                        self.invoices.remove(&invoice.id);
                        self.measure_at = self.measure_at.min(Instant::now() + AGAIN);
                    } else {
                        self.invoices.insert(invoice.id.clone(), invoice);
                    }
                }
            }
            _ => {}
        }
    }

    /// Does what invoices need, unless a report is on its way; returns when to go on. Those that
    /// only wait come last and take turns, so that a slow node keeps no buyer waiting for them.
    fn serve(&mut self, keep_going: impl Fn() -> bool, elapsed: impl Fn() -> Duration) -> Duration {
        let (mut trouble, mut pause) = (None, self.poll);
        let is_urgent = |it: &LightningInvoice| {
            matches!(
                it.state(),
                InvoiceState::AwaitsNode | InvoiceState::Claiming
            )
        };
        (self.unpaid_at_ms).retain(|id, _| self.invoices.contains_key(id));
        let mut all: Vec<_> = self.invoices.iter().collect();
        all.sort_by_key(|(id, invoice)| (!is_urgent(invoice), **id <= self.last_polled));
        let mut has_polled = false;
        for (id, invoice) in all.into_iter().take_while(|_| keep_going()) {
            if !is_urgent(invoice) {
                if std::mem::replace(&mut has_polled, true) && elapsed() > POLL {
                    pause = Duration::ZERO;
                    break;
                }
                self.last_polled.clone_from(id);
            }
            let subject = Subject::Invoice(id.clone());
            if self.outbox.holds(&subject) {
                continue;
            }
            let (outbox, common) = (&mut self.outbox, &self.common);
            // What finds no room in the outbox comes up again.
            let now_ms = (common.clock)();
            let report = self.issuer.serve(invoice, now_ms);
            if matches!(report, Ok(None | Some(Report::Issue(_)))) {
                self.unpaid_at_ms.insert(id.clone(), now_ms);
            }
            match report {
                Ok(Some(Report::Issue(said))) => drop(outbox.put(common, subject, &said)),
                Ok(Some(Report::Hold(said))) => {
                    // One that was paid while this node was off can be of any age.
                    let paid_ms = self.unpaid_at_ms.get(id).copied().unwrap_or(1);
                    outbox.put_dated(common, subject, &said, paid_ms);
                }
                Ok(Some(Report::End(said))) => drop(outbox.put(common, subject, &said)),
                Ok(None) => {}
                Err(LightningError::Away(_)) => {
                    self.measure_at = self.measure_at.min(Instant::now() + AGAIN);
                    return AGAIN;
                }
                Err(error) => trouble = Some(format!("invoice {id}: {error}")),
            }
        }
        let pause = if trouble.is_some() { AGAIN } else { pause };
        alerts::set(&self.health, "invoice", trouble);
        pause
    }

    /// Reports to the ledger and the operator what the channels take.
    fn measure(&mut self) {
        if Instant::now() >= self.measure_at {
            let answer = self.issuer.backend.liquidity();
            alerts::set(
                &self.health,
                "backend",
                answer.as_ref().err().map(ToString::to_string),
            );
            self.liquidity = answer.ok();
            let takes = self
                .liquidity
                .iter()
                .any(|it| it.inbound_sats() > Sats::ZERO);
            self.measure_at = Instant::now() + if takes { LIQUIDITY_EVERY } else { AGAIN };
        }
        let (terms, liquidity) = (self.terms.as_ref(), self.liquidity.as_ref());
        for (cause, sentence) in alerts::of(terms, liquidity, self.low_sats) {
            alerts::set(&self.health, cause, sentence);
        }
        let inbound_sats = rounded(liquidity.map_or(Sats::ZERO, Liquidity::payment_sats_max));
        let is_news = terms.is_some_and(|terms| terms.inbound_sats != inbound_sats);
        if is_news && !self.outbox.holds(&Subject::Liquidity) {
            self.outbox.put(
                &self.common,
                Subject::Liquidity,
                &LightningLiquidity { inbound_sats },
            );
        }
    }

    fn refused(&mut self, id: String, refusal: &Refusal) {
        match refusal.code() {
            // Its end stood in blocks that were not read.
            RefusalCode::Notfound => drop(self.invoices.remove(&id)),
            RefusalCode::Invalid => {
                let said = operation::declined(&id, &refusal.message);
                self.outbox.put(&self.common, Subject::Invoice(id), &said);
            }
            _ => tracing::debug!(id, %refusal, "the ledger has gone on meanwhile"),
        }
    }
}

/// Down to two digits, so that not every can takes a report.
fn rounded(Sats(sats): Sats) -> Sats {
    let step = 10_u64.pow(sats.checked_ilog10().unwrap_or_default().saturating_sub(1));
    Sats(sats - sats % step)
}

#[cfg(test)]
mod tests;
