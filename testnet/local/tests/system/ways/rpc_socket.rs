//! A node's ZeroMQ RPC socket.

use std::cell::Cell;

use anyhow::{Context, Result, ensure};
use dctrl_auth::Identity;
use dctrl_proto::v1::{DoorReply, DoorRequest, Node, door_reply::Reply, door_request::Request};
use prost::Message;

use super::words;

/// A socket with somebody's CURVE key.
pub(crate) fn socket(
    kind: zmq::SocketType,
    node: &Node,
    endpoint: &str,
    own: &Identity,
) -> Result<zmq::Socket> {
    let socket = zmq::Context::new().socket(kind)?;
    socket.set_curve_serverkey(&node.curve_key)?;
    socket.set_curve_publickey(&own.curve_public())?;
    socket.set_curve_secretkey(&own.curve_secret())?;
    socket.set_linger(0)?;
    socket.set_sndtimeo(5000)?;
    socket.set_rcvtimeo(5000)?;
    socket.connect(endpoint)?;
    Ok(socket)
}

pub(crate) struct RpcSocket(zmq::Socket, Cell<u64>);

impl RpcSocket {
    pub(crate) fn open(node: &Node, own: &Identity) -> Result<Self> {
        Ok(Self(
            socket(zmq::DEALER, node, &node.door_endpoint, own)?,
            Cell::new(0),
        ))
    }

    /// A second answer to any request would be found in the place of the next one's.
    pub(crate) fn ask(&self, request: Request) -> Result<String> {
        let id = self.1.replace(self.1.get() + 1);
        self.0.send(
            DoorRequest {
                id,
                request: Some(request),
            }
            .encode_to_vec(),
            0,
        )?;
        let reply = DoorReply::decode(&*self.0.recv_bytes(0)?)?;
        ensure!(
            reply.id == id,
            "request {id} got the answer to {}",
            reply.id
        );
        Ok(match reply.reply.context("an empty answer")? {
            Reply::Refusal(refusal) => words(&refusal),
            Reply::Submitted(it) => it
                .receipt
                .and_then(|it| it.refusal)
                .as_ref()
                .map(words)
                .unwrap_or_default(),
            _ => String::new(),
        })
    }
}
