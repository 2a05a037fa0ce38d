//! Tells the ledger which API keys were used here, so that every node can show their last use.

use std::time::Duration;

use dctrl_api::NodeClient;
use dctrl_client::worker::{Context, Error, Next, Worker};
use dctrl_host::clock::now_ms;
use dctrl_ledger::query;

const EVERY: Duration = Duration::from_secs(30);

/// The worker.
pub struct ApiKeyReporter(pub NodeClient);

impl Worker for ApiKeyReporter {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        context.block_on(async {
            for report in self
                .0
                .read(|state, _| query::api_key_reports(state, now_ms()))
                .await
            {
                // Another node may have been first. Otherwise the next step tries again.
                let _ = self.0.act(&report).await;
            }
            Ok(Next::Pause(EVERY))
        })
    }
}
