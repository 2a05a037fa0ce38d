//! Asks the outside biller about each invoice that is due, until it has answered.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use dctrl_api::node_client::{NodeClient, outside, unavailable};
use dctrl_client::worker::{Context, Error, Next, Worker};
use dctrl_ledger::query;
use dctrl_proto::v1::{DuesBilled, Refusal};
use dctrl_vault::{Secret, VaultHandle};

use super::{Answer, Biller};
use crate::secrets;

const ALERT: &str = "biller";
/// The wait after a request for one invoice doubles from the first to the second.
const WAIT_MIN: Duration = Duration::from_secs(2);
const WAIT_MAX: Duration = Duration::from_secs(60 * 60);

/// The worker for the outside biller. New blocks wake it.
pub struct BillingWorker {
    client: NodeClient,
    vault: VaultHandle,
    biller: Biller,
    /// By invoice: when to ask again, and how long to wait after that.
    waits: BTreeMap<String, (Instant, Duration)>,
}

impl Worker for BillingWorker {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        context.block_on(async { Ok(self.ask_all(context).await) })
    }
}

impl BillingWorker {
    /// `vault` has the biller's token.
    #[must_use]
    pub fn new(client: NodeClient, vault: VaultHandle, biller: Biller) -> Self {
        Self {
            client,
            vault,
            biller,
            waits: BTreeMap::new(),
        }
    }

    async fn ask_all(&mut self, context: &Context) -> Next {
        let mut before = std::mem::take(&mut self.waits);
        for invoice in self.client.read(query::invoices_to_bill).await {
            if !self.biller.sites.contains(&invoice.site_id) {
                continue;
            }
            let (mut at, mut wait) = before
                .remove(&invoice.id)
                .unwrap_or((Instant::now(), WAIT_MIN));
            if at <= Instant::now() {
                match self.ask(invoice.id.clone()).await {
                    Ok(()) => context.health().clear(ALERT),
                    Err(why) => context.health().raise(
                        ALERT,
                        format!(
                            "The biller has not answered, which locks nobody: {}",
                            why.message
                        ),
                    ),
                }
                (at, wait) = (Instant::now() + wait, (2 * wait).min(WAIT_MAX));
            }
            self.waits.insert(invoice.id, (at, wait));
        }
        match self.waits.values().map(|(at, _)| at).min() {
            Some(at) => Next::After(at.saturating_duration_since(Instant::now())),
            None => {
                context.health().clear(ALERT);
                Next::Idle
            }
        }
    }

    async fn ask(&self, id: String) -> Result<(), Refusal> {
        // It may have been paid while others were asked about.
        let invoice = self
            .client
            .read(move |state, node| query::invoice_to_bill(state, node, &id));
        let Some(invoice) = invoice.await else {
            return Ok(());
        };
        let token = secrets::optional(&self.vault, "biller/token").await?;
        let (invoice_id, biller, cluster) = (
            invoice.id.clone(),
            self.biller.clone(),
            self.client.cluster(),
        );
        let answer =
            outside(move || biller.ask(&cluster, &invoice, token.as_ref().map(Secret::expose)));
        match answer.await?.map_err(unavailable)? {
            Answer::Pending => Ok(()),
            answer => {
                let paid = answer == Answer::Paid;
                self.client.act(&DuesBilled { invoice_id, paid }).await
            }
        }
    }
}
