//! All transports of the first node.

mod grpc;
mod methods;
mod rest;
pub(crate) mod rpc_socket;
pub(crate) mod sockets;

use std::cell::RefCell;

use anyhow::{Result, bail, ensure};
use dctrl_auth::Identity;
use dctrl_proto::v1::{Node, Refusal, SignedAction, door_request::Request};
use dctrl_testnet::{
    socket::{Kind, Listeners},
    web,
};
use serde_json::{Value, json};
use tonic::transport::Channel;

use crate::stage::Stage;
use rpc_socket::RpcSocket;
use sockets::Line;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Way {
    Grpc,
    Rest,
    Socket(Kind),
    RpcSocket,
}

pub(crate) const KINDS: [Kind; 3] = [Kind::Frames, Kind::Binary, Kind::Json];
pub(crate) const WAYS: [Way; 6] = [
    Way::Grpc,
    Way::Rest,
    Way::Socket(KINDS[0]),
    Way::Socket(KINDS[1]),
    Way::Socket(KINDS[2]),
    Way::RpcSocket,
];
/// The RPC socket knows no tokens.
pub(crate) const ASKING: &[Way] = WAYS.split_at(5).0;

/// Who waits for the end of an action gets this as a stage, which can be proven.
const EXPIRED: &str = "PRECOND action.expired";

/// The replies, as JSON.
pub(crate) type Said = Result<Vec<Value>, Refusal>;

pub(crate) struct Question<'q> {
    pub(crate) method: &'q str,
    pub(crate) request: &'q Value,
    pub(crate) token: Option<&'q str>,
    /// After so many replies a stream is left.
    pub(crate) most: usize,
}

impl<'q> Question<'q> {
    /// Read to its end.
    pub(crate) fn new(method: &'q str, request: &'q Value, token: Option<&'q str>) -> Self {
        Self {
            method,
            request,
            token,
            most: usize::MAX,
        }
    }

    /// The same, with only so many replies if it is a stream.
    pub(crate) fn first(self, most: usize) -> Self {
        if self.streams() {
            Self { most, ..self }
        } else {
            self
        }
    }

    fn streams(&self) -> bool {
        matches!(self.method, "Follow" | "Inbox")
    }
}

/// Such as `DENIED action.role`.
pub(crate) fn words(refusal: &Refusal) -> String {
    format!("{} {}", refusal.code().as_str_name(), refusal.rule)
}

/// What hands in an action and waits for its end.
pub(crate) fn submission(action: &SignedAction) -> Value {
    json!({"action": action, "wait_for": "Final"})
}

/// The refusal of an action in words, whether it came at once or in its receipt; or nothing.
pub(crate) fn verdict(said: &Said) -> Result<String> {
    Ok(match said {
        Err(refusal) => words(refusal),
        Ok(replies) if replies[0]["stage"] == "Expired" => EXPIRED.to_owned(),
        Ok(replies) => {
            let refusal: Option<Refusal> =
                serde_json::from_value(replies[0]["receipt"]["refusal"].clone())?;
            refusal.as_ref().map(words).unwrap_or_default()
        }
    })
}

pub(crate) struct Ways {
    channel: Channel,
    pub(crate) rest: String,
    paths: Value,
    listeners: Listeners,
    lines: [RefCell<Option<Line>>; 3],
    rpc_socket: RpcSocket,
}

impl Ways {
    /// At the RPC socket a node's own key carries everybody's actions, which must lend them
    /// nothing.
    pub(crate) async fn open(
        stage: &Stage,
        listeners: Listeners,
        node: &Node,
        own: &Identity,
    ) -> Result<Self> {
        let rest = format!("{}api/v1/", stage.pages_url(0));
        let (_, described) = web::stream("GET", &format!("{rest}openapi.json"), &[], "")?;
        Ok(Self {
            channel: Channel::from_shared(stage.api_url(0))?.connect().await?,
            paths: serde_json::from_str::<Value>(&std::io::read_to_string(described)?)?["paths"]
                .take(),
            rest,
            listeners,
            lines: Default::default(),
            rpc_socket: RpcSocket::open(node, own)?,
        })
    }

    /// Its [`verdict`].
    pub(crate) async fn submit(&self, way: Way, action: &SignedAction) -> Result<String> {
        if way == Way::RpcSocket {
            return self.rpc_socket.ask(Request::Submit(action.clone()));
        }
        verdict(
            &self
                .ask(way, &Question::new("Submit", &submission(action), None))
                .await?,
        )
    }

    pub(crate) async fn ask(&self, way: Way, question: &Question<'_>) -> Result<Said> {
        let said = match way {
            Way::Grpc => grpc::ask(&self.channel, question).await?,
            Way::Rest => rest::ask(&self.rest, &self.paths, question)?,
            Way::Socket(kind) => {
                let kept = &self.lines[kind as usize];
                let mut line = kept
                    .take()
                    .filter(Line::is_fresh)
                    .map_or_else(|| Line::open(&self.listeners, kind), Ok)?;
                let said = line.ask(question)?;
                kept.replace(Some(line));
                said
            }
            Way::RpcSocket => bail!("the door takes only actions"),
        };
        let count = said.as_ref().map_or(1, Vec::len);
        ensure!(count == 1 || question.streams(), "{count} answers");
        Ok(said)
    }
}
