//! The RPC socket of a node: hand in actions, ask for receipts and replays.
//!
//! Calls block. A node that cannot be reached, does not answer in its share of
//! the time or says that it is unavailable is passed over; the one that
//! answered is asked first the next time. Handing in twice is harmless,
//! because an action's id is its content.

mod entries;
mod file;
mod wait;

use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use dctrl_proto::v1::{
    DoorRequest, FactsReply, GetActionRequest, GetFacts, GetReceipt, MachineHeartbeat, Receipt,
    Refusal, RefusalCode, Replay, ReplayReply, SignedAction, SubmitReply, Submitted, door_reply,
    door_request,
};
use prost::Message;
use zmq::{Context, POLLOUT, Socket, SocketType};

use self::wait::{poll, receive};
use crate::follow::federation::{Federation, NodeEndpoint};
use crate::follow::node_endpoints;
use crate::follow::position::Position;
use crate::follow::rosters::Rosters;
use crate::follow::socket::{LOST_AFTER, Useless, connect, is_too_long, send_request};

/// A page that comes in several parts may take so many times the caller's timeout.
const LONG_REPLY_TIMES: u32 = 10;

/// A node that is not connected after this is passed over.
const CONNECT_TIMEOUT: Duration = Duration::from_millis(700);

/// How long nodes that are all asked at once have to answer.
const ALL_TIMEOUT: Duration = Duration::from_secs(1);

/// Why a call brought no answer.
#[derive(Debug, thiserror::Error)]
pub enum RpcError {
    /// A node refused the request. The refusal is not certified.
    #[error("refused: {0}")]
    Refused(Refusal),
    /// No node answered in time.
    #[error("no node answered within {0:?}")]
    Unreachable(Duration),
    /// The RPC socket was connected to no node of the federation.
    #[error("no node to ask was named")]
    NoNode,
    /// ZeroMQ: a bad endpoint, or the context is gone.
    #[error("ZeroMQ: {0}")]
    Socket(#[from] zmq::Error),
}

struct Link {
    endpoint: NodeEndpoint,
    socket: Option<Socket>,
    useless: Useless,
}

struct Links {
    context: Context,
    curve_secret: [u8; 32],
    links: Vec<Link>,
    /// Where they come from that have come later.
    rosters: Option<Rosters>,
    /// Number of the roster that `links` follow.
    number: u64,
    nodes_before: usize,
    chosen: Vec<NodeEndpoint>,
    preferred: usize,
    next_id: u64,
    /// [`LOST_AFTER`], but in tests.
    lost_after: Duration,
}

/// The RPC sockets of one or several nodes.
pub struct RpcClient {
    links: Mutex<Links>,
}

impl RpcClient {
    /// Prepares to talk to `nodes`, positions in `federation.nodes`; unknown
    /// ones are left out. Sockets are opened when first used.
    #[must_use]
    pub fn connect(
        context: Context,
        federation: &Federation,
        nodes: &[usize],
        curve_secret: [u8; 32],
    ) -> Self {
        let chosen: Vec<NodeEndpoint> = nodes
            .iter()
            .filter_map(|node| federation.nodes.get(*node))
            .cloned()
            .collect();
        let links = chosen.iter().cloned().map(Link::new).collect();
        Self {
            links: Mutex::new(Links {
                context,
                curve_secret,
                links,
                rosters: None,
                number: 0,
                nodes_before: federation.nodes.len(),
                chosen,
                preferred: 0,
                next_id: 1,
                lost_after: LOST_AFTER,
            }),
        }
    }

    #[cfg(test)]
    pub(crate) fn lose_after(&mut self, lost_after: Duration) {
        let links = self.links.get_mut();
        links.unwrap_or_else(PoisonError::into_inner).lost_after = lost_after;
    }

    /// Makes the client track the current nodes, as a follower that shares `rosters` learns of
    /// them. If all nodes were listed, those that join later are included.
    #[must_use]
    pub fn among(self, rosters: Rosters) -> Self {
        let mut links = self
            .links
            .into_inner()
            .unwrap_or_else(PoisonError::into_inner);
        links.rosters = Some(rosters);
        Self {
            links: Mutex::new(links),
        }
    }

    /// Submits an action. The answer is one node's promise to pass it on; with a receipt, that
    /// node's word that it had been applied before.
    ///
    /// # Errors
    /// A refusal, or no answer within `timeout`.
    pub fn submit(&self, action: &SignedAction, timeout: Duration) -> Result<Submitted, RpcError> {
        let request = door_request::Request::Submit(action.clone());
        match self.call(request, timeout)? {
            door_reply::Reply::Submitted(submitted) => Ok(submitted),
            other => Err(refusal_or(other, timeout)),
        }
    }

    /// Sends a machine's heartbeat, unsigned, to every node that is connected. Returns whether that is
    /// enough: a node has noted it, and none wants it to be submitted.
    ///
    /// # Errors
    /// If a socket cannot be opened.
    pub fn sign_of_life(&self, heartbeat: MachineHeartbeat) -> Result<bool, RpcError> {
        let mut links = self.links.lock().unwrap_or_else(PoisonError::into_inner);
        let replies = links.ask_all(door_request::Request::SignOfLife(heartbeat))?;
        let is_noted = |reply| matches!(reply, &door_reply::Reply::Submitted(_));
        Ok(!replies.is_empty() && replies.iter().all(is_noted))
    }

    /// The receipt of an action, or nothing if the node knows none.
    ///
    /// # Errors
    /// Another refusal, or no answer within `timeout`.
    pub fn receipt(
        &self,
        action_id: &[u8; 32],
        timeout: Duration,
    ) -> Result<Option<Receipt>, RpcError> {
        let request = door_request::Request::GetReceipt(GetReceipt {
            action_id: action_id.to_vec(),
        });
        match self.call(request, timeout)? {
            door_reply::Reply::Receipt(receipt) => Ok(Some(receipt)),
            door_reply::Reply::Refusal(refusal) if refusal.code() == RefusalCode::Notfound => {
                Ok(None)
            }
            other => Err(refusal_or(other, timeout)),
        }
    }

    /// How far an action has come, or nothing if the node does not know it. The RPC socket waits a
    /// second at most for the stage that is asked for; to wait longer, ask again.
    ///
    /// # Errors
    /// Another refusal, or no answer within `timeout`.
    pub fn action(
        &self,
        question: &GetActionRequest,
        timeout: Duration,
    ) -> Result<Option<SubmitReply>, RpcError> {
        let request = door_request::Request::GetAction(question.clone());
        match self.call(request, timeout)? {
            door_reply::Reply::Action(reply) => Ok(Some(reply)),
            door_reply::Reply::Refusal(refusal) if refusal.rule == "action.id" => Ok(None),
            other => Err(refusal_or(other, timeout)),
        }
    }

    /// Frames after a position, not yet verified.
    ///
    /// # Errors
    /// A refusal, or no answer within `timeout`.
    pub fn replay(
        &self,
        after: Position,
        topics: &[String],
        frames_max: u32,
        timeout: Duration,
    ) -> Result<ReplayReply, RpcError> {
        let request = door_request::Request::Replay(Replay {
            after_height: after.height,
            after_sub_index: after.sub_index,
            topics: topics.to_vec(),
            frames_max,
        });
        match self.call(request, timeout)? {
            door_reply::Reply::Replay(replay) => Ok(replay),
            other => Err(refusal_or(other, timeout)),
        }
    }

    /// A page of the ledger's present state. No certificate covers it: it is
    /// the word of the node that answers.
    ///
    /// # Errors
    /// A refusal, or no answer within `timeout`.
    pub fn facts(&self, wanted: &GetFacts, timeout: Duration) -> Result<FactsReply, RpcError> {
        let request = door_request::Request::GetFacts(wanted.clone());
        match self.call(request, timeout)? {
            door_reply::Reply::Facts(facts) => Ok(facts),
            other => Err(refusal_or(other, timeout)),
        }
    }

    /// Submits readings for a side chain, and returns whether the node says it has stored them.
    ///
    /// # Errors
    /// A refusal, or no answer within `timeout`.
    pub fn record(
        &self,
        readings: dctrl_proto::v1::RecordReadings,
        timeout: Duration,
    ) -> Result<bool, RpcError> {
        match self.call(door_request::Request::Record(readings), timeout)? {
            door_reply::Reply::Recorded(it) => Ok(it.kept),
            other => Err(refusal_or(other, timeout)),
        }
    }

    /// Whether every node says that this client's key is not allowed.
    #[must_use]
    pub fn is_refused_everywhere(&self) -> bool {
        let mut links = self.links.lock().unwrap_or_else(PoisonError::into_inner);
        let replies = links
            .ask_all(door_request::Request::Hello(Default::default()))
            .unwrap_or_default();
        let is_refusal =
            |reply: &&_| matches!(reply, door_reply::Reply::Refusal(it) if it.rule == "door.key");
        replies.iter().filter(is_refusal).count() == links.links.len()
    }

    /// The time by one node's clock, if one answers.
    #[must_use]
    pub fn clock_ms(&self, timeout: Duration) -> Option<u64> {
        match self.call(door_request::Request::Hello(Default::default()), timeout) {
            Ok(door_reply::Reply::Hello(hello)) => Some(hello.clock_ms),
            _ => None,
        }
    }

    /// How many nodes it asks.
    #[must_use]
    pub fn nodes(&self) -> usize {
        let mut links = self.links.lock().unwrap_or_else(PoisonError::into_inner);
        links.move_on();
        links.links.len()
    }

    /// Asks another node first from now on, for a caller who doubts the last
    /// answer.
    pub fn prefer_next(&self) {
        let mut links = self.links.lock().unwrap_or_else(PoisonError::into_inner);
        links.preferred = links.preferred.wrapping_add(1);
    }

    fn call(
        &self,
        request: door_request::Request,
        timeout: Duration,
    ) -> Result<door_reply::Reply, RpcError> {
        let mut links = self.links.lock().unwrap_or_else(PoisonError::into_inner);
        let reply = links.call(request.clone(), timeout, false)?;
        let is_page = matches!(
            request,
            door_request::Request::GetFacts(_) | door_request::Request::Replay(_)
        );
        if is_page && is_too_long(&reply) {
            return links.call(request, timeout * LONG_REPLY_TIMES, true);
        }
        Ok(reply)
    }
}

fn refusal_or(reply: door_reply::Reply, timeout: Duration) -> RpcError {
    match reply {
        door_reply::Reply::Refusal(refusal) => RpcError::Refused(refusal),
        // An answer to another question is no answer.
        _ => RpcError::Unreachable(timeout),
    }
}

impl Link {
    fn new(endpoint: NodeEndpoint) -> Self {
        Self {
            endpoint,
            socket: None,
            useless: Useless::default(),
        }
    }
}

impl Links {
    /// Takes note of who has come and who has gone.
    fn move_on(&mut self) {
        let node_endpoints = self.rosters.as_ref().and_then(Rosters::node_endpoints);
        let Some(node_endpoints) =
            node_endpoints.filter(|node_endpoints| node_endpoints.number != self.number)
        else {
            return;
        };
        self.number = node_endpoints.number;
        let mut old = std::mem::take(&mut self.links);
        for endpoint in
            node_endpoints::chosen(&node_endpoints.nodes, self.nodes_before, &self.chosen)
        {
            let known = old.iter().position(|link| link.endpoint == endpoint);
            self.links.push(match known {
                Some(at) => old.swap_remove(at),
                None => Link::new(endpoint),
            });
        }
    }

    fn encode(&mut self, request: door_request::Request) -> (u64, Vec<u8>) {
        let (id, request) = (self.next_id, Some(request));
        self.next_id += 1;
        (id, DoorRequest { id, request }.encode_to_vec())
    }

    fn open(&self, node: usize) -> zmq::Result<Socket> {
        let NodeEndpoint {
            rpc, curve_public, ..
        } = &self.links[node].endpoint;
        connect(
            &self.context,
            SocketType::DEALER,
            rpc,
            curve_public,
            &self.curve_secret,
        )
    }

    /// The replies that come in time. It waits only for connections that have never been tried, so a
    /// node that is down delays nothing.
    fn ask_all(
        &mut self,
        request: door_request::Request,
    ) -> Result<Vec<door_reply::Reply>, RpcError> {
        self.move_on();
        let ((id, bytes), count) = (self.encode(request), self.links.len());
        let mut deadline = Instant::now();
        for node in 0..count {
            if self.links[node].socket.is_none() {
                self.links[node].socket = Some(self.open(node)?);
                deadline = Instant::now() + CONNECT_TIMEOUT;
            }
        }
        let mut asked = Vec::new();
        for node in (0..count).map(|step| (self.preferred % count + step) % count) {
            let link = &mut self.links[node];
            let Some(socket) = &link.socket else { continue };

            let left = deadline.saturating_duration_since(Instant::now());
            if poll(socket, POLLOUT, left)? && send_request(socket, &bytes, false).is_ok() {
                link.useless.over();
                asked.push(node);
            } else if link.useless.is_lost(Instant::now(), self.lost_after) {
                self.links[node].socket = Some(self.open(node)?);
            }
        }
        let (deadline, mut replies) = (Instant::now() + ALL_TIMEOUT, Vec::new());
        for node in asked {
            let Some(socket) = &self.links[node].socket else {
                continue;
            };
            if let Some(reply) = receive(socket, id, deadline)? {
                if replies.is_empty() {
                    self.preferred = node;
                }
                replies.push(reply);
            }
        }
        Ok(replies)
    }

    fn call(
        &mut self,
        request: door_request::Request,
        timeout: Duration,
        in_parts: bool,
    ) -> Result<door_reply::Reply, RpcError> {
        self.move_on();
        if self.links.is_empty() {
            return Err(RpcError::NoNode);
        }
        let deadline = Instant::now() + timeout;
        let (id, bytes) = self.encode(request);
        let count = self.links.len();
        let first = self.preferred;
        let mut unavailable = None;
        for step in 0..count {
            let node = first.wrapping_add(step) % count;
            let left = deadline.saturating_duration_since(Instant::now());
            let share = left / u32::try_from(count - step).unwrap_or(u32::MAX);
            match self.ask(node, id, &bytes, in_parts, share)? {
                Some(door_reply::Reply::Refusal(refusal))
                    if refusal.code() == RefusalCode::Unavailable =>
                {
                    unavailable = Some(refusal);
                }
                Some(reply) => {
                    self.preferred = node;
                    return Ok(reply);
                }
                None => tracing::debug!(
                    node = self.links[node].endpoint.name,
                    "the node does not answer"
                ),
            }
        }
        match unavailable {
            Some(refusal) => Err(RpcError::Refused(refusal)),
            None => Err(RpcError::Unreachable(timeout)),
        }
    }

    /// The answer of one node, or nothing within `share`.
    fn ask(
        &mut self,
        node: usize,
        id: u64,
        bytes: &[u8],
        in_parts: bool,
        share: Duration,
    ) -> Result<Option<door_reply::Reply>, RpcError> {
        let deadline = Instant::now() + share;
        let socket = match self.links[node].socket.take() {
            Some(socket) => socket,
            None => self.open(node)?,
        };
        let link = &mut self.links[node];
        let socket = link.socket.insert(socket);
        if !poll(socket, POLLOUT, share.min(CONNECT_TIMEOUT))?
            || send_request(socket, bytes, in_parts).is_err()
        {
            if link.useless.is_lost(Instant::now(), self.lost_after) {
                link.socket = None;
            }
            return Ok(None);
        }
        link.useless.over();
        receive(socket, id, deadline)
    }
}
