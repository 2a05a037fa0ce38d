//! Tells the ledger of the machines with a lease from which this node has had no sign of life.

use dctrl_api::NodeClient;
use dctrl_client::worker::{Context, Error, Next, Worker};
use dctrl_host::clock::now_ms;
use dctrl_ledger::query;

/// The worker. It needs no waking: a new lease cannot be in doubt before it looks again.
pub struct DoubtWorker(pub NodeClient);

impl Worker for DoubtWorker {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        context.block_on(async {
            let read = self
                .0
                .read(|state, node| Some(query::doubts(state, node, now_ms())));
            let Some((doubt, wait)) = read.await else {
                return Ok(Next::Idle);
            };
            if doubt.machine_ids.is_empty() {
                return Ok(Next::Pause(wait));
            }
            self.0.act(&doubt).await?;
            Ok(Next::After(std::time::Duration::ZERO))
        })
    }
}
