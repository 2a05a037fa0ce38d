//! Makes the next key for the access log of each club whose data custodian this node is.

use std::time::{Duration, Instant};

use dctrl_api::NodeClient;
use dctrl_auth::text_cipher::TextCipher;
use dctrl_client::worker::{Context, Error, Next, Worker};
use dctrl_host::clock::now_ms;
use dctrl_ledger::query;
use dctrl_proto::v1::{Refusal, RefusalCode};

/// It reads all doors, so not after every block.
const PAUSE: Duration = Duration::from_secs(1);

/// The worker. New blocks wake it.
pub struct LogKeyWorker {
    client: NodeClient,
    next_look: Instant,
}

impl Worker for LogKeyWorker {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        if let Some(wait) = self.next_look.checked_duration_since(Instant::now()) {
            return Ok(Next::Pause(wait));
        }
        self.next_look = Instant::now() + PAUSE;
        context.block_on(async { Ok(self.add_keys().await?) })
    }
}

impl LogKeyWorker {
    /// A worker that looks at once.
    #[must_use]
    pub fn new(client: NodeClient) -> Self {
        Self {
            client,
            next_look: Instant::now(),
        }
    }

    /// The vault may be sealed meanwhile, because only its public key is needed.
    async fn add_keys(&self) -> Result<Next, Refusal> {
        let (mut next_ms, mut result) = (Vec::new(), Ok(()));
        for (due_ms, choice) in self.client.read(query::next_log_keys).await {
            if due_ms > now_ms() {
                next_ms.push(due_ms);
                continue;
            }
            let (_, add) = TextCipher::generate(&choice.owner, &choice.custodians);
            match self.client.act(&add).await {
                // Another custodian was faster.
                Err(refusal) if refusal.code() == RefusalCode::Exists => {}
                added => result = result.and(added),
            }
        }
        result.map(|()| Next::at(next_ms.into_iter().min(), now_ms()))
    }
}
