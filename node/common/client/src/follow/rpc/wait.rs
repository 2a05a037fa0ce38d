//! Waits for an RPC socket.

use std::time::{Duration, Instant};

use dctrl_proto::v1::{DoorReply, door_reply};
use prost::Message;
use zmq::{DONTWAIT, POLLIN, Socket};

use super::RpcError;

/// The reply to a request, if it comes in time.
pub(super) fn receive(
    socket: &Socket,
    id: u64,
    deadline: Instant,
) -> Result<Option<door_reply::Reply>, RpcError> {
    // Late answers to earlier requests are passed over.
    while let Some(reply) = next_reply(socket, deadline)? {
        if reply.id == id {
            return Ok(reply.reply);
        }
    }
    Ok(None)
}

/// The next reply to any request, if one comes in time.
pub(super) fn next_reply(
    socket: &Socket,
    deadline: Instant,
) -> Result<Option<DoorReply>, RpcError> {
    loop {
        let left = deadline.saturating_duration_since(Instant::now());
        if !poll(socket, POLLIN, left)? {
            return Ok(None);
        }
        let parts = match socket.recv_multipart(DONTWAIT) {
            Ok(parts) => parts,
            Err(zmq::Error::EAGAIN | zmq::Error::EINTR) => continue,
            Err(error) => return Err(error.into()),
        };
        if let Ok(reply) = DoorReply::decode(parts.concat().as_slice()) {
            return Ok(Some(reply));
        }
    }
}

pub(super) fn poll(
    socket: &Socket,
    events: zmq::PollEvents,
    timeout: Duration,
) -> Result<bool, RpcError> {
    let deadline = Instant::now() + timeout;
    loop {
        let left = deadline.saturating_duration_since(Instant::now());
        match socket.poll(events, i64::try_from(left.as_millis()).unwrap_or(i64::MAX)) {
            Ok(count) => return Ok(count > 0),
            Err(zmq::Error::EINTR) if Instant::now() < deadline => {}
            Err(zmq::Error::EINTR) => return Ok(false),
            Err(error) => return Err(error.into()),
        }
    }
}
