//! Any method over a connection that stays open.

use std::time::{Duration, Instant};

use anyhow::{Result, ensure};
use dctrl_proto::v1::SocketCall;
use dctrl_testnet::socket::{Body, Kind, Listeners, Socket};
use serde_json::Value;

use super::{Question, Said, methods::method};

/// The node hangs up on a silent one.
const IDLE_MAX: Duration = Duration::from_secs(20);

pub(crate) struct Line {
    pub(crate) socket: Socket,
    used: Instant,
    id: u64,
}

impl Line {
    pub(crate) fn open(listeners: &Listeners, kind: Kind) -> Result<Self> {
        Ok(Self {
            socket: listeners.open(kind)?,
            used: Instant::now(),
            id: 0,
        })
    }

    pub(super) fn is_fresh(&self) -> bool {
        self.used.elapsed() < IDLE_MAX
    }

    /// Does not wait for the answer; says the call's id.
    pub(crate) fn send(&mut self, question: &Question<'_>) -> Result<u64> {
        (self.id, self.used) = (self.id + 1, Instant::now());
        let call = SocketCall {
            id: self.id,
            method: question.method.to_owned(),
            request: (method(question.method)?.encode)(question.request)?,
            token: question.token.unwrap_or_default().to_owned(),
            ..SocketCall::default()
        };
        self.socket.send(&call, question.request)?;
        Ok(self.id)
    }

    /// A second answer to any call would be found in the place of the next one's.
    pub(crate) fn ask(&mut self, question: &Question<'_>) -> Result<Said> {
        let (id, mut replies, mut is_cancelled) = (self.send(question)?, Vec::new(), false);
        loop {
            let answer = self.socket.hear()?;
            ensure!(answer.id == id, "call {id} got {answer:?}");
            if let Some(refusal) = answer
                .refusal
                .filter(|it| !(is_cancelled && it.rule == "call.cancelled"))
            {
                return Ok(Err(refusal));
            }
            // In protobuf, a reply that says nothing has no bytes.
            let nothing = (!question.streams()).then_some(Body::Binary(Vec::new()));
            if let Some(reply) = answer.reply.or(nothing).filter(|_| !is_cancelled) {
                replies.push(read(question.method, reply)?);
            }
            if !answer.more {
                return Ok(Ok(replies));
            }
            if replies.len() >= question.most && !is_cancelled {
                self.socket.send(
                    &SocketCall {
                        id,
                        cancel: true,
                        ..SocketCall::default()
                    },
                    &Value::Null,
                )?;
                is_cancelled = true;
            }
        }
    }
}

/// A reply as JSON.
pub(crate) fn read(name: &str, reply: Body) -> Result<Value> {
    match reply {
        Body::Binary(bytes) => (method(name)?.decode)(&bytes),
        Body::Json(mut value) => {
            if let ("Follow", Some(frame)) = (name, value.as_object_mut()) {
                ensure!(
                    frame
                        .remove("told")
                        .is_some_and(|event| event["topic"].is_string()),
                    "a frame is not told"
                );
            }
            Ok(value)
        }
    }
}
