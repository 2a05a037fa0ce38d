//! Client sockets with CURVE and explicit limits.
//!
//! TCP's own probes notice a dead node.

use std::time::{Duration, Instant};

use dctrl_auth::curve_public_of;
use dctrl_proto::v1::door_reply::Reply;
use zmq::{Context, DONTWAIT, Socket, SocketType};

/// Longest message from the bus, bytes; a longer one ends the connection.
pub(crate) const MESSAGE_BYTES_MAX: i64 = 1024 * 1024;

/// Messages that a socket buffers for each peer.
const MESSAGES_MAX: i32 = 1000;

/// Longest reply with all its parts, bytes, and how many replies a socket buffers.
const REPLY_BYTES_MAX: i64 = 64 * MESSAGE_BYTES_MAX;
const REPLIES_MAX: i32 = 16;

/// Handshakes that take longer are given up.
const HANDSHAKE_MS: i32 = 5_000;
/// TCP probes an idle connection after so long, and again after each probe,
/// seconds; after so many without an answer it is closed.
const PROBE_IDLE_S: i32 = 5;
const PROBE_EVERY_S: i32 = 5;
const PROBES_MAX: i32 = 2;
/// First and longest pause between attempts to connect.
const RECONNECT_MS: i32 = 50;
const RECONNECT_MS_MAX: i32 = 2_000;

/// A connection of which nothing is heard for so long, or that takes nothing for
/// so long, is made anew: after an answer that is no ZMTP, such as that of a
/// captive portal, libzmq never connects there again and says nothing of it. Nodes
/// report their height every few seconds.
pub(crate) const LOST_AFTER: Duration = Duration::from_secs(15);

/// Since when a connection is good for nothing; it is lost [`LOST_AFTER`] that, or when a node is
/// found at a new address.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Useless {
    since: Option<Instant>,
    moves: usize,
}

impl Default for Useless {
    fn default() -> Self {
        Self {
            since: None,
            moves: super::discovery::count(),
        }
    }
}

impl Useless {
    /// Something was heard, or taken.
    pub(crate) fn over(&mut self) {
        self.since = None;
    }

    pub(crate) fn has_lasted(self, time: Duration) -> bool {
        self.since.is_some_and(|since| since.elapsed() >= time)
    }

    /// Still nothing: whether it is lost, in which case it counts from now on as
    /// new.
    pub(crate) fn is_lost(&mut self, now: Instant, after: Duration) -> bool {
        let since = *self.since.get_or_insert(now);
        let lost = now.saturating_duration_since(since) >= after
            || self.moves != super::discovery::count();
        if lost {
            *self = Self::default();
        }
        lost
    }
}

/// A client socket that only talks to the owner of `server_public`.
pub(crate) fn connect(
    context: &Context,
    kind: SocketType,
    endpoint: &str,
    server_public: &[u8; 32],
    curve_secret: &[u8; 32],
) -> zmq::Result<Socket> {
    let socket = context.socket(kind)?;
    let (bytes_max, received_max) = match kind {
        SocketType::DEALER => (REPLY_BYTES_MAX, REPLIES_MAX),
        _ => (MESSAGE_BYTES_MAX, MESSAGES_MAX),
    };
    socket.set_maxmsgsize(bytes_max)?;
    socket.set_sndhwm(MESSAGES_MAX)?;
    socket.set_rcvhwm(received_max)?;
    socket.set_handshake_ivl(HANDSHAKE_MS)?;
    socket.set_tcp_keepalive(1)?;
    socket.set_tcp_keepalive_idle(PROBE_IDLE_S)?;
    socket.set_tcp_keepalive_intvl(PROBE_EVERY_S)?;
    socket.set_tcp_keepalive_cnt(PROBES_MAX)?;
    socket.set_reconnect_ivl(RECONNECT_MS)?;
    socket.set_reconnect_ivl_max(RECONNECT_MS_MAX)?;
    socket.set_linger(0)?;
    // A request to a node that is not there must fail now, not wait in a queue. A subscriber must not
    // have this: polling reads the first part of a message, and libzmq ends the process (`!_more`)
    // if a lost connection then takes the other parts with it.
    socket.set_immediate(kind != SocketType::SUB)?;
    socket.set_curve_serverkey(server_public)?;
    socket.set_curve_publickey(&curve_public_of(curve_secret))?;
    socket.set_curve_secretkey(curve_secret)?;
    socket.connect(&super::discovery::present_address(endpoint, server_public))?;
    Ok(socket)
}

/// Whether a node says that its reply does not fit into one message part.
pub(crate) fn is_too_long(reply: &Reply) -> bool {
    matches!(reply, Reply::Refusal(refusal) if refusal.rule == "door.reply_bytes")
}

/// Sends a request without waiting. With `in_parts` the node may answer in several
/// parts. Ask for that only after [`is_too_long`]: such a reply needs a longer timeout.
pub(crate) fn send_request(socket: &Socket, request: &[u8], in_parts: bool) -> zmq::Result<()> {
    if in_parts {
        socket.send_multipart([request, &[]], DONTWAIT)
    } else {
        socket.send(request, DONTWAIT)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_subscriber_reads_a_whole_message_although_its_connection_is_lost_after_polling() {
        let (context, server) = (Context::new(), zmq::CurveKeyPair::new().unwrap());
        let bus = context.socket(zmq::XPUB).unwrap();
        bus.set_curve_server(true).unwrap();
        bus.set_curve_secretkey(&server.secret_key).unwrap();
        bus.bind("tcp://127.0.0.1:*").unwrap();
        let endpoint = bus.get_last_endpoint().unwrap().unwrap();
        let socket = connect(&context, zmq::SUB, &endpoint, &server.public_key, &[7; 32]).unwrap();
        let lost = zmq::SocketEvent::CONNECT_RETRIED as i32;
        socket.monitor("inproc://lost", lost).unwrap();
        let monitor = context.socket(zmq::PAIR).unwrap();
        monitor.connect("inproc://lost").unwrap();
        socket.set_subscribe(b"").unwrap();
        // A socket takes up a new connection only while it is used.
        while bus.poll(zmq::POLLIN, 10).unwrap() == 0 {
            socket.get_events().unwrap();
        }
        bus.send_multipart(["topic", "body"], 0).unwrap();
        assert_eq!(socket.poll(zmq::POLLIN, 60_000), Ok(1));

        drop(bus);
        monitor.recv_multipart(0).unwrap();
        socket.get_events().unwrap();
        assert_eq!(socket.recv_multipart(0).unwrap(), [&b"topic"[..], b"body"]);
    }
}
