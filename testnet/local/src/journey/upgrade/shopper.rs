//! Somebody who buys one Club-Mate after the other, whatever happens to the nodes.

use std::{
    sync::{
        Arc,
        atomic::{AtomicBool, AtomicUsize, Ordering},
    },
    thread::{self, JoinHandle},
    time::{Duration, Instant},
};

use anyhow::{Context, Result, bail, ensure};
use dctrl_proto::v1::{Vend, VendState};
use tokio::runtime::Builder;

use crate::{
    chain::{Chain, Payer},
    cli::Cli,
    client::Client,
    federation::{Federation, MACHINE, SLOT_SATS},
    wait::until,
};

/// From the payment to the can, at most: a node may be away in between.
const VEND_LIMIT: Duration = Duration::from_secs(60);
/// How long the machine may not sell, while its agent or a node is exchanged.
const QUOTE_LIMIT: Duration = Duration::from_secs(60);

/// What was bought.
pub(super) struct Sold {
    pub(super) vends: usize,
    pub(super) slowest_ms: u128,
}

/// The customer at work.
pub(super) struct Shopper {
    bought: Arc<AtomicUsize>,
    enough: Arc<AtomicBool>,
    task: JoinHandle<Result<Sold>>,
}

struct Customer {
    /// Of the release that the federation was founded with.
    cli: Cli,
    prepaid_balance: Payer,
    nodes: Vec<Client>,
}

impl Shopper {
    pub(super) fn start(federation: &Federation) -> Result<Self> {
        let Chain::Simulated(chain) = federation.chain()? else {
            bail!("the customer pays with play money");
        };
        let customer = Customer {
            cli: federation.cli(),
            prepaid_balance: chain.prepaid_balance().clone(),
            nodes: (0..federation.len())
                .map(|node| federation.client_of(node))
                .collect(),
        };
        let (bought, enough) = (Arc::<AtomicUsize>::default(), Arc::<AtomicBool>::default());
        let (count, stop) = (bought.clone(), enough.clone());
        let runtime = Builder::new_current_thread().enable_all().build()?;
        let task = thread::spawn(move || {
            runtime.block_on(async {
                let mut slowest_ms = 0;
                while !stop.load(Ordering::SeqCst) {
                    until(QUOTE_LIMIT, "stock", async || customer.refill().await).await?;
                    slowest_ms = slowest_ms.max(customer.buy().await?);
                    count.fetch_add(1, Ordering::SeqCst);
                }
                let vends = count.load(Ordering::SeqCst);
                Ok(Sold { vends, slowest_ms })
            })
        });
        Ok(Self {
            bought,
            enough,
            task,
        })
    }

    /// Waits for so many purchases more.
    pub(super) async fn buys(&self, more: usize) -> Result<()> {
        let wanted = self.bought.load(Ordering::SeqCst) + more;
        until(2 * VEND_LIMIT, format!("{more} purchases"), async || {
            let done = self.bought.load(Ordering::SeqCst) >= wanted;
            // `stop` reports why it ended.
            Ok((done || self.task.is_finished()).then_some(()))
        })
        .await?;
        ensure!(!self.task.is_finished(), "the customer has given up");
        Ok(())
    }

    /// The last purchase ends; says what was bought.
    pub(super) async fn stop(self) -> Result<Sold> {
        self.enough.store(true, Ordering::SeqCst);
        let ended = tokio::task::spawn_blocking(|| self.task.join()).await?;
        ended.unwrap_or_else(|_| bail!("the customer has fainted"))
    }
}

impl Customer {
    /// Fills the slot once it is half empty: the journey sells more than it holds.
    async fn refill(&self) -> Result<Option<()>> {
        let slot = self.nodes[0].slot(MACHINE, SLOT_SATS).await?;
        if slot.stock < slot.capacity / 2 {
            let added = slot.capacity / 2;
            let line =
                format!("slots restock --machine {MACHINE} --slot {SLOT_SATS} --added {added}");
            self.cli.line(&line).await?;
        }
        Ok(Some(()))
    }

    /// Gives the time from the payment to the can, milliseconds.
    async fn buy(&self) -> Result<u128> {
        let vend = until(QUOTE_LIMIT, "a price", async || {
            let quote = ["sale", "quote", "--machine", MACHINE, "--slot", SLOT_SATS];
            let answer = self.cli.json(&quote).await?;
            let vend = answer.get("vend").context("a quote without a vend")?;
            Ok(Some(serde_json::from_value::<Vend>(vend.clone())?))
        })
        .await?;
        self.prepaid_balance
            .pay(&vend.address, vend.price_sats.0)
            .await?;
        let paid = Instant::now();
        self.prepaid_balance.mine(1).await?;
        until(
            VEND_LIMIT,
            format!("the can of vend {}", vend.id),
            async || {
                for node in &self.nodes {
                    if let Ok(vend) = node.vend(&vend.id).await {
                        match vend.state() {
                            VendState::Dispensed => return Ok(Some(())),
                            VendState::Credited | VendState::Uncertain | VendState::PaidLate => {
                                bail!("it ended as {:?}", vend.state())
                            }
                            _ => {}
                        }
                    }
                }
                Ok(None)
            },
        )
        .await?;
        Ok(paid.elapsed().as_millis())
    }
}
