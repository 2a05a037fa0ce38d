//! Adds up the years before the last one when the node starts, so that no report has to.

use std::time::Duration;

use dctrl_api::NodeClient;
use dctrl_client::worker::{Context, Error, Next, Worker};
use dctrl_ledger::query;

/// Between two steps, which leaves the processor to others.
const STEP_PAUSE: Duration = Duration::from_millis(20);
/// Between two looks at whether a new year has begun.
const DONE_PAUSE: Duration = Duration::from_secs(24 * 60 * 60);

/// The worker.
pub struct ReportWorker(pub NodeClient);

impl Worker for ReportWorker {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        context.block_on(async {
            let has_more = self.0.read(|state, _| query::prepare_reports(state)).await;
            Ok(Next::Pause(if has_more { STEP_PAUSE } else { DONE_PAUSE }))
        })
    }
}
