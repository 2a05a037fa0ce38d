//! Checks one webhook, and sends all its events if it is this node's turn.
//!
//! Posting an event and reporting it to the ledger cannot be one step. So each is reported before the
//! next goes out: a node that dies leaves one in doubt, which the next node sends under the same id.

use std::{
    sync::Arc,
    time::{Duration, Instant},
};

use dctrl_api::node_client::{NodeClient, outside, unavailable};
use dctrl_api::{Decryptor, inbox};
use dctrl_auth::webhook::Secret;
use dctrl_client::worker::Stop;
use dctrl_host::clock::now_ms;
use dctrl_ledger::{inbox::Owner, personal::Viewer, query};
use dctrl_proto::{
    position::Cursor,
    v1::{BusBody, BusFrame, Refusal, RefusalCode, Webhook, WebhookReport, WebhookTake},
    webhook::{LEASE_MS, TURN_MS},
};
use tokio::time::sleep;

use super::{ChatAddress, Chats, Message, Reply, TIMEOUT, WebhookClient, notices};

/// The wait after a failure.
const RETRY: Duration = Duration::from_secs(1);
/// Of a lease, what is kept for the report.
const MARGIN: Duration = Duration::from_secs(5);
/// After so many blocks without an event the ledger's cursor is moved on, before nodes forget them.
const QUIET_BLOCKS: u64 = 1_000;
/// A chat's senders are its club's data custodians, of which there are hardly ever more.
const CHAT_SENDERS: usize = 10;

pub(super) struct Delivery {
    pub(super) client: Arc<NodeClient>,
    pub(super) http: WebhookClient,
    pub(super) chats: Option<Chats>,
    pub(super) stop: Arc<Stop>,
    pub(super) hook: Webhook,
    /// Up to here there is nothing to send.
    pub(super) after: Cursor,
    /// When this node may send the next event, if it has to leave it to others for now.
    pub(super) due_ms: u64,
}

enum Next {
    Event(Box<Event>),
    /// This node has forgotten the blocks.
    Lost,
    Nothing,
}

#[derive(Default)]
struct Event {
    /// With its personal texts decrypted.
    body: BusBody,
    frame: BusFrame,
    /// This node cannot decrypt some of them, or does not have the chat's address.
    lacks_keys: bool,
    /// For a chat: what to post, and where.
    notice: Option<String>,
    address: Option<ChatAddress>,
}

/// A node that knows that it would fail, or leave out texts, lets all other senders go first.
fn extra_wait_ms(http: &WebhookClient, hook: &Webhook, next: &Next) -> u64 {
    let lacks_keys = matches!(next, Next::Event(event) if event.lacks_keys);
    if matches!(next, Next::Lost) || lacks_keys || !http.may_go(&hook.url) {
        hook.chat
            .as_ref()
            .map_or(hook.senders.len(), |_| CHAT_SENDERS) as u64
            * TURN_MS
    } else {
        0
    }
}

impl Delivery {
    /// Leaves a due event to the others for `wait_ms`. Returns `after` and `due_ms`.
    pub(super) async fn run(mut self, wait_ms: u64) -> (Cursor, u64) {
        if let Err(refusal) = self.send_all(wait_ms).await {
            tracing::debug!(%refusal, id = self.hook.id, "a webhook waits");
            sleep(RETRY).await;
        }
        (self.after, self.due_ms)
    }

    async fn send_all(&mut self, wait_ms: u64) -> Result<(), Refusal> {
        let mut next = self.next(self.after, true).await?;
        let hook = &self.hook;
        let later_ms = wait_ms + extra_wait_ms(&self.http, hook, &next);
        let due_ms = match &next {
            Next::Event(event) => event.body.time_ms.max(hook.due_ms) + later_ms,
            Next::Lost => hook.due_ms + later_ms,
            // What another has failed at is nothing to send.
            Next::Nothing if hook.failures > 0 || hook.taken => 0,
            Next::Nothing
                if self.after.height - hook.after_height >= QUIET_BLOCKS + wait_ms / 100 =>
            {
                0
            }
            Next::Nothing => return Ok(()),
        };
        if due_ms > now_ms() {
            self.due_ms = due_ms;
            return Ok(());
        }
        let (
            mut held,
            Webhook {
                site_id, id, turn, ..
            },
        ) = (Instant::now(), self.hook.clone());
        self.client.act(&WebhookTake { site_id, id, turn }).await?;
        let before = self.hook.clone();
        loop {
            self.hook = self.own(turn + 1).await?;
            // An operator may have changed it, and nobody begins what a successor could overtake.
            let may_send = !self.hook.paused
                && (self.hook.topics == before.topics && self.hook.cursor() <= self.after)
                && held.elapsed() + TIMEOUT + MARGIN < Duration::from_millis(LEASE_MS);
            let mut report = if may_send {
                self.send(next).await?
            } else {
                self.report(self.hook.cursor())
            };
            if report.is_failure() && self.own(turn + 1).await? != self.hook {
                // It is not held against what an operator has changed meanwhile.
                report = self.report(self.hook.cursor());
            }
            next = Next::Nothing;
            if report.is_delivered() && !self.stop.is_set() {
                let sent = Cursor {
                    height: report.height,
                    sub_index: report.sub_index,
                };
                next = self.next(sent, false).await.unwrap_or(Next::Nothing);
                report.more = matches!(&next, Next::Event(event) if !event.lacks_keys);
            }
            held = Instant::now();
            self.submit(&report).await?;
            if !report.more {
                return Ok(());
            }
            self.after = Cursor {
                height: report.height,
                sub_index: report.sub_index,
            };
        }
    }

    /// The webhook as it is, while it is this node's.
    async fn own(&self, turn: u64) -> Result<Webhook, Refusal> {
        let (site_id, id) = (self.hook.site_id.clone(), self.hook.id.clone());
        let read = self.client.read(move |state, node| {
            query::webhook(state, &site_id, &id)
                .filter(|now| now.taken && now.turn == turn && now.sender == node)
        });
        read.await
            .ok_or_else(|| unavailable("It is not this node's turn."))
    }

    /// The first event behind a cursor; `remember` how far there is none.
    async fn next(&mut self, mut after: Cursor, remember: bool) -> Result<Next, Refusal> {
        loop {
            let (store, hook) = (
                self.client.service.gateway().store.clone(),
                self.hook.clone(),
            );
            let read = move || {
                inbox::portion(
                    &store.snapshot(),
                    &Owner::Site(hook.site_id),
                    &hook.topics,
                    after,
                )
            };
            let portion = tokio::task::spawn_blocking(read)
                .await
                .map_err(unavailable)?
                .map_err(unavailable)?;
            if portion.is_lost {
                return Ok(Next::Lost);
            }
            for (body, frame) in portion.events {
                let mut event = self.decrypt(body, frame).await?;
                if self.hook.chat.is_some() {
                    if event.notice.is_none() {
                        continue;
                    }
                    if let Some(chats) = &self.chats {
                        event.address = chats.address(&self.hook).await;
                    }
                    event.lacks_keys |= event.address.is_none();
                }
                return Ok(Next::Event(Box::new(event)));
            }
            after = portion.reached;
            if remember {
                self.after = after;
            }
            if !portion.more {
                return Ok(Next::Nothing);
            }
        }
    }

    async fn decrypt(&self, mut body: BusBody, frame: BusFrame) -> Result<Event, Refusal> {
        let keyring = self.client.service.gateway().keyring();
        let (site_id, is_chat) = (self.hook.site_id.clone(), self.hook.chat.is_some());
        let read = self.client.read(move |state, _| {
            let decryptor = Decryptor::new(state, keyring, Viewer::of_site(&site_id));
            decryptor.all(&mut body);
            let notice = is_chat.then(|| notices::of(&decryptor, &site_id, &body));
            let lacks_keys = !decryptor.missing_keys().is_empty();
            Some(Event {
                body,
                frame,
                lacks_keys,
                notice: notice.flatten(),
                address: None,
            })
        });
        read.await
            .ok_or_else(|| unavailable("The state cannot be read."))
    }

    fn report(&self, at: Cursor) -> WebhookReport {
        WebhookReport {
            site_id: self.hook.site_id.clone(),
            id: self.hook.id.clone(),
            turn: self.hook.turn,
            height: at.height,
            sub_index: at.sub_index,
            ..WebhookReport::default()
        }
    }

    async fn send(&self, next: Next) -> Result<WebhookReport, Refusal> {
        let failed = |why: &str| WebhookReport {
            trouble: format!("{:.64}: {why}", self.hook.sender),
            ..self.report(self.hook.cursor())
        };
        let event = match next {
            Next::Event(event) => event,
            Next::Lost => return Ok(failed("the blocks behind the cursor are forgotten")),
            Next::Nothing => return Ok(self.report(self.after)),
        };
        let position = Cursor::of(&event.body);
        Ok(match self.post(*event).await? {
            Ok(reply) => WebhookReport {
                code: reply.code.into(),
                retry_after_s: reply.retry_after_s,
                ..self.report(position)
            },
            Err(why) => failed(why),
        })
    }

    async fn post(&self, event: Event) -> Result<Result<Reply, &'static str>, Refusal> {
        let message = Message::new(&self.hook, &event.body, &event.frame);
        if let Some(chat) = &self.hook.chat {
            let (Some(chats), Some(address)) = (&self.chats, event.address) else {
                return Ok(Err(
                    "the vault is sealed, or does not have the chat's address",
                ));
            };
            let text = event.notice.unwrap_or_default();
            return chats.post(address, chat.service(), message.id, &text).await;
        }
        let Some(secret) = Secret::unwrapped(&self.hook, &self.client.identity) else {
            return Ok(Err("the secret cannot be unwrapped"));
        };
        let previous = Secret::previous(&self.hook, &self.client.identity, now_ms());
        let (http, url) = (self.http.clone(), self.hook.url.clone());
        outside(move || {
            http.post(&url, &message, |time_s| {
                let secrets = [secret].into_iter().chain(previous);
                Vec::from_iter(secrets.map(|it| it.sign(&message.id, time_s, &message.body)))
                    .join(" ")
            })
        })
        .await
    }

    /// Until the ledger has an answer to it.
    async fn submit(&self, report: &WebhookReport) -> Result<(), Refusal> {
        loop {
            match self.client.act(report).await {
                Err(refusal)
                    if matches!(
                        refusal.code(),
                        RefusalCode::Unavailable | RefusalCode::Exhausted
                    ) =>
                {
                    sleep(RETRY).await
                }
                answer => return answer,
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sender_that_may_not_reach_the_url_or_lacks_the_blocks_waits_for_all_others() {
        let hook = Webhook {
            url: "http://chat.example:8080/hook".to_owned(),
            senders: vec![Default::default(); 3],
            ..Webhook::default()
        };
        let allowing = |receiver: &str| WebhookClient {
            send: true,
            private: vec![receiver.to_owned()],
        };
        let (able, unable) = (
            allowing("chat.example:8080"),
            allowing("other.example:8080"),
        );
        let event = Next::Event(Box::default());
        assert_eq!(extra_wait_ms(&able, &hook, &event), 0);
        assert_eq!(extra_wait_ms(&unable, &hook, &event), 3 * TURN_MS);
        assert_eq!(extra_wait_ms(&able, &hook, &Next::Lost), 3 * TURN_MS);
        let unreadable = Next::Event(Box::new(Event {
            lacks_keys: true,
            ..Event::default()
        }));
        assert_eq!(extra_wait_ms(&able, &hook, &unreadable), 3 * TURN_MS);
    }
}
