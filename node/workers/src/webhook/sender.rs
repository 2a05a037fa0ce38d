//! Starts a delivery for each webhook that has unsent events and names this node. What is unsent
//! follows from the state and the blocks, so nothing has to be remembered over a restart.

use std::{collections::BTreeMap, sync::Arc};

use dctrl_api::NodeClient;
use dctrl_client::worker::{Context, Error, Jobs, Next, Worker};
use dctrl_host::clock::now_ms;
use dctrl_ledger::query;
use dctrl_proto::position::Cursor;
use dctrl_proto::v1::SiteId;

use super::{Chats, WebhookClient, delivery::Delivery};
use crate::STOP_GRACE;

/// The shortest time between two deliveries of one webhook. One delivery sends all that is due.
const GAP_MS: u64 = 100;

/// A webhook's site, id and topics.
type Key = (SiteId, String, Vec<String>);

/// What the last delivery of a webhook found.
#[derive(Clone, Copy)]
struct Checked {
    /// Nothing is left to send up to here.
    after: Cursor,
    ended_ms: u64,
    /// The end of the blocks at that time, and when the next event was due.
    waiting: Option<(Cursor, u64)>,
}

impl Checked {
    /// When to check again, if the blocks end at `end`. A new block may have changed whose turn it is.
    fn due_ms(&self, end: Cursor) -> Option<u64> {
        let event_ms = self
            .waiting
            .filter(|(then, _)| *then == end)
            .map_or(0, |(_, due_ms)| due_ms);
        (self.after < end).then_some(event_ms.max(self.ended_ms + GAP_MS))
    }
}

/// The worker for webhooks. New blocks wake it.
pub struct WebhookSender {
    client: Arc<NodeClient>,
    http: WebhookClient,
    chats: Option<Chats>,
    /// `None` while a delivery is running.
    hooks: BTreeMap<Key, Option<Checked>>,
    deliveries: Jobs<(Key, Option<Checked>)>,
}

impl Worker for WebhookSender {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        context.block_on(async { Ok(self.start_due(context).await) })
    }

    /// An event that is on its way gets a moment to be reported, so that no other node sends it again.
    fn finish(&mut self, context: &Context) {
        context.block_on_with_grace(STOP_GRACE, self.deliveries.join());
    }
}

impl WebhookSender {
    /// A sender that makes its requests with `http`. Without a vault, it has no `chats`.
    #[must_use]
    pub fn new(client: NodeClient, http: WebhookClient, chats: Option<Chats>) -> Self {
        Self {
            client: Arc::new(client),
            http,
            chats,
            hooks: BTreeMap::new(),
            deliveries: Jobs::default(),
        }
    }

    async fn start_due(&mut self, context: &Context) -> Next {
        self.hooks.extend(self.deliveries.finished());
        let end = Cursor::end_of(self.client.service.gateway().progress.borrow().final_height);
        let hooks = self.client.read(query::webhooks_of).await;
        let (mut before, mut later_ms, now) =
            (std::mem::take(&mut self.hooks), Vec::new(), now_ms());
        for (hook, wait_ms) in hooks {
            let key = (hook.site_id.clone(), hook.id.clone(), hook.topics.clone());
            let unchecked = Checked {
                after: hook.cursor(),
                ended_ms: 0,
                waiting: None,
            };
            let mut checked = before.remove(&key).unwrap_or(Some(unchecked));
            let due_ms = checked
                .and_then(|it| it.due_ms(end))
                .map(|at| at.max(hook.due_ms + wait_ms));
            if let Some(checked) = checked.take_if(|_| due_ms.is_some_and(|at| at <= now)) {
                let delivery = Delivery {
                    client: Arc::clone(&self.client),
                    http: self.http.clone(),
                    chats: self.chats.clone(),
                    stop: context.stop_flag(),
                    after: checked.after.max(hook.cursor()),
                    due_ms: 0,
                    hook,
                };
                let key = key.clone();
                self.deliveries.spawn(context, async move {
                    let (after, due_ms) = delivery.run(wait_ms).await;
                    (
                        key,
                        Some(Checked {
                            after,
                            ended_ms: now_ms(),
                            waiting: Some((end, due_ms)),
                        }),
                    )
                });
            } else {
                later_ms.extend(due_ms);
            }
            self.hooks.insert(key, checked);
        }
        self.hooks
            .extend(before.into_iter().filter(|(_, checked)| checked.is_none()));
        Next::at(later_ms.into_iter().min(), now)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_event_left_to_other_nodes_is_checked_when_it_is_due_or_after_a_new_block() {
        let checked = Checked {
            after: Cursor::end_of(4),
            ended_ms: 1_000,
            waiting: Some((Cursor::end_of(5), 9_000)),
        };
        assert_eq!(checked.due_ms(Cursor::end_of(4)), None);
        assert_eq!(checked.due_ms(Cursor::end_of(5)), Some(9_000));
        assert_eq!(checked.due_ms(Cursor::end_of(6)), Some(1_000 + GAP_MS));
    }
}
