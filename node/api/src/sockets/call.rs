//! One call, from its request to its last answer.

use std::{sync::Arc, time::Duration};

use dctrl_http::{Client, Ticket};
use dctrl_proto::v1::{Refusal, RefusalCode, dctrl_server::Dctrl};
use tokio::sync::{mpsc, oneshot};
use tokio_stream::{Stream, StreamExt};
use tonic::{Request, Status, metadata::MetadataMap};

use super::coding::{Answer, Body, Call};
use crate::{
    Service, refusal,
    rest::reads::{READS, shown},
};

/// An answer, with the capacity that it uses until it is written.
pub(super) type Outgoing = (Answer, Option<Ticket>);

pub(super) struct Open {
    pub(super) service: Arc<Service>,
    pub(super) client: Client,
    pub(super) call: Call,
    pub(super) answers: mpsc::Sender<Outgoing>,
}

/// Whether the method is answered again and again.
pub(super) fn streams(method: &str) -> bool {
    matches!(method, "Follow" | "Inbox")
}

impl Open {
    /// It is cancelled when `wanted` ends.
    pub(super) async fn run(self, wanted: oneshot::Receiver<()>, ticket: Option<Ticket>) {
        let limit = self.call.timeout_ms;
        let said = tokio::select! {
            biased;
            _ = wanted => Err(Refusal::rule(RefusalCode::Aborted, "call.cancelled", "The call was cancelled.")),
            () = tokio::time::sleep(Duration::from_millis(limit.into())), if limit > 0 => {
                Err(refusal::of(&Status::deadline_exceeded(format!("The call has taken more than {limit} ms."))))
            }
            said = self.answer() => said.map_err(|status| refusal::of(&status)),
        };
        let _ = self
            .answers
            .send((
                Answer {
                    id: self.call.id,
                    said,
                    more: false,
                },
                ticket,
            ))
            .await;
    }

    async fn answer(&self) -> Result<Option<Body>, Status> {
        let (service, body) = (&self.service, &self.call.request);
        match self.call.method.as_str() {
            "Ping" => Ok(None),
            "Submit" => {
                let reply = service
                    .submit(self.request(body.read("SubmitRequest"))?)
                    .await?;
                Ok(Some(body.reply(reply.get_ref())))
            }
            "EncryptTexts" => {
                let reply = service
                    .encrypt_texts(self.request(body.read("EncryptTextsRequest"))?)
                    .await?;
                Ok(Some(body.reply(reply.get_ref())))
            }
            "DecryptTexts" => {
                let reply = service
                    .decrypt_texts(self.request(body.read("DecryptTextsRequest"))?)
                    .await?;
                Ok(Some(body.reply(reply.get_ref())))
            }
            "Follow" => {
                let _ticket = service.streams().enter(self.client.0).ok_or_else(|| {
                    refusal::exhausted(
                        "follow.streams",
                        "Too many streams are open; end one, or ask another node.",
                    )
                })?;
                let frames = service
                    .follow(self.request(body.read("FollowRequest"))?)
                    .await?;
                self.pass(frames.into_inner(), |frame| body.frame(frame))
                    .await?;
                // It has no end of its own.
                Err(Status::unavailable("The stream has ended: follow again."))
            }
            "Inbox" => {
                let items = service
                    .inbox(self.request(body.read("InboxRequest"))?)
                    .await?;
                self.pass(items.into_inner(), |item| body.reply(item))
                    .await
                    .map(|()| None)
            }
            method => {
                let read = READS.iter().find(|read| read.method == method).ok_or_else(|| {
                    let message = format!("There is no method {method:.64}; they are called as in node.proto, such as GetStatus.");
                    refusal::status(&refusal::not_found("socket.method", "method", message))
                })?;
                (read.on_socket)(service, self.who()?, body).await.map(Some)
            }
        }
    }

    fn who(&self) -> Result<MetadataMap, Status> {
        let mut who = MetadataMap::new();
        let token = self.call.token.trim();
        if !token.is_empty() {
            let shown = token.parse().map_err(|_| {
                refusal::invalid("socket.token", "token", "A token is one line of ASCII.")
            })?;
            who.insert("authorization", shown);
        }
        Ok(who)
    }

    fn request<T>(&self, read: Result<T, Refusal>) -> Result<Request<T>, Status> {
        shown(self.who()?, read)
    }

    /// Says that the stream is open, and then each of its items.
    async fn pass<T>(
        &self,
        mut items: impl Stream<Item = Result<T, Status>> + Unpin,
        write: impl Fn(&T) -> Body,
    ) -> Result<(), Status> {
        let mut reply = None;
        loop {
            let answer = Answer {
                id: self.call.id,
                said: Ok(reply),
                more: true,
            };
            self.answers
                .send((answer, None))
                .await
                .map_err(|_| Status::cancelled("the client is gone"))?;
            reply = match items.next().await {
                Some(item) => Some(write(&item?)),
                None => return Ok(()),
            };
        }
    }
}
