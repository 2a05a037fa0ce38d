//! Reports the sums of a day that is over for a workshop's agent that has failed to.

use std::time::Duration;

use dctrl_api::{Decryptor, NodeClient};
use dctrl_client::worker::{Context, Error, Next, Worker};
use dctrl_host::clock::now_ms;
use dctrl_ledger::personal::Viewer;
use dctrl_ledger::query;

/// Midnight makes no block.
const POLL: Duration = Duration::from_secs(10);

/// The worker of a data custodian.
pub struct WorkshopSumWorker {
    client: NodeClient,
}

impl WorkshopSumWorker {
    /// A worker that looks at once.
    #[must_use]
    pub fn new(client: NodeClient) -> Self {
        Self { client }
    }
}

impl Worker for WorkshopSumWorker {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        let keyring = self.client.service.gateway().keyring();
        context.block_on(async {
            let due = self.client.read(move |state, node| {
                let decryptor = Decryptor::new(state, keyring, Viewer::default());
                query::unsettled(state, now_ms(), node, |id, site_id| {
                    decryptor.workshop_sums(id, site_id)
                })
            });
            for it in due.await {
                self.client.act(&it).await?;
            }
            Ok(Next::Pause(POLL))
        })
    }
}
