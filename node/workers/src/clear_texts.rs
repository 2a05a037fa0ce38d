//! Encrypts the personal texts of this node's clubs that are stored in clear: those from before
//! protocol version 2, from before a site had a club, and from programs that do not encrypt.

use std::time::{Duration, Instant};

use dctrl_api::NodeClient;
use dctrl_client::worker::{Context, Error, Next, Worker};
use dctrl_ledger::query;
use dctrl_proto::v1::{EncryptedRow, Refusal, TextEncrypt};
use prost::Message;

/// The time between two passes over the state, unless a club names other custodians.
const PASS_EVERY: Duration = Duration::from_secs(60 * 60);
/// A pass that has found something is repeated this much later, because some texts may have been
/// skipped. Each further repetition waits twice as long.
const FIRST_REPEAT: Duration = Duration::from_secs(1);
/// After reading rows that need nothing, it rests this many times as long. A pass reads every year.
const REST_FACTOR: u32 = 9;
/// The limits of one action.
const ROWS_MAX: usize = 100;
const BYTES_MAX: usize = 48 << 10;

/// The worker. New blocks wake it.
pub struct ClearTextWorker {
    client: NodeClient,
    /// The custody height that the last pass began with.
    seen: Option<u64>,
    /// The last row of a pass that is running, and whether it has found anything.
    running: Option<(Vec<u8>, bool)>,
    next_pass: Instant,
    repeat_after: Duration,
}

impl Worker for ClearTextWorker {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        context.block_on(async { Ok(self.go_on().await?) })
    }
}

impl ClearTextWorker {
    /// Creates a worker that starts its first pass immediately.
    #[must_use]
    pub fn new(client: NodeClient) -> Self {
        Self {
            client,
            seen: None,
            running: None,
            next_pass: Instant::now(),
            repeat_after: FIRST_REPEAT,
        }
    }

    async fn go_on(&mut self) -> Result<Next, Refusal> {
        let changed = self.client.read(|state, node| {
            query::custodian(state, node).map(|_| query::text_custody_changed(state))
        });
        let Some(changed) = changed.await else {
            return Ok(Next::Idle);
        };
        if self.running.is_none() {
            if self.seen.replace(changed) != Some(changed) {
                self.repeat_after = FIRST_REPEAT;
            } else if let Some(wait) = self.next_pass.checked_duration_since(Instant::now()) {
                return Ok(Next::After(wait));
            }
        }
        let (after, has_found) = self.running.get_or_insert_default().clone();
        let begun = Instant::now();
        let (found, next) = self
            .client
            .read(move |state, node| query::clear_texts(state, node, &after))
            .await;
        let rest = begun.elapsed() * if found.is_empty() { REST_FACTOR } else { 0 };
        let has_found = has_found || !found.is_empty();
        if !found.is_empty() {
            for rows in batches(self.client.service.encrypt_stored(found).await?) {
                self.client.act(&TextEncrypt { rows }).await?;
            }
        }
        self.running = next.map(|after| (after, has_found));
        if self.running.is_none() {
            self.next_pass = Instant::now()
                + if has_found {
                    self.repeat_after
                } else {
                    PASS_EVERY
                };
            self.repeat_after = if has_found {
                PASS_EVERY.min(self.repeat_after * 2)
            } else {
                FIRST_REPEAT
            };
        }
        Ok(Next::Pause(rest))
    }
}

/// Packs rows of one text each into actions, and joins the texts of one row.
fn batches(rows: Vec<EncryptedRow>) -> Vec<Vec<EncryptedRow>> {
    let (mut all, mut batch, mut bytes) = (Vec::new(), Vec::<EncryptedRow>::new(), 0);
    for row in rows {
        if !batch.is_empty() && (batch.len() == ROWS_MAX || bytes + row.encoded_len() > BYTES_MAX) {
            all.push(std::mem::take(&mut batch));
            bytes = 0;
        }
        bytes += row.encoded_len();
        match batch.last_mut().filter(|last| last.key == row.key) {
            Some(last) => last.texts.extend(row.texts),
            None => batch.push(row),
        }
    }
    all.extend(Some(batch).filter(|batch| !batch.is_empty()));
    all
}

#[cfg(test)]
mod tests {
    use dctrl_proto::v1::EncryptedText;

    use super::*;

    #[test]
    fn the_texts_of_a_row_go_together_as_far_as_they_fit_into_an_action() {
        let row = |key: u8, bytes: usize| EncryptedRow {
            key: vec![key],
            texts: vec![EncryptedText {
                encrypted: "x".repeat(bytes),
                ..EncryptedText::default()
            }],
        };
        let shape = |rows| -> Vec<Vec<usize>> {
            batches(rows)
                .iter()
                .map(|batch| batch.iter().map(|row| row.texts.len()).collect())
                .collect()
        };
        assert_eq!(
            shape(vec![row(1, 9), row(1, 33_000), row(1, 33_000), row(2, 9)]),
            [vec![2], vec![1, 1]]
        );
        assert_eq!(
            shape((0..=100).map(|key| row(key, 9)).collect()),
            [vec![1; 100], vec![1]]
        );
    }
}
