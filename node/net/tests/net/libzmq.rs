//! One test for each of our changes to libzmq. Without them, the first three end the process.
//!
//! The peer speaks ZMTP by hand, so that it can stop anywhere.

use std::io::{ErrorKind, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::process::Command;

use zmq::{Context, Socket, SocketEvent, SocketType};

use crate::support::{TIMEOUT, eventually, reset};

const LAST: u8 = 0;
const MORE: u8 = 1;
const COMMAND: u8 = 4;

fn part(flags: u8, body: &[u8]) -> Vec<u8> {
    [&[flags, u8::try_from(body.len()).unwrap()], body].concat()
}

/// Does the handshake of ZMTP 3.1 without encryption.
fn greet(mut peer: TcpStream, kind: &str) -> TcpStream {
    let mut greeting = b"\xff\0\0\0\0\0\0\0\x01\x7f\x03\x01NULL".to_vec();
    greeting.resize(64, 0);
    peer.set_read_timeout(Some(TIMEOUT)).unwrap();
    peer.set_nodelay(true).unwrap();
    peer.write_all(&greeting).unwrap();
    let mut theirs = [0; 66];
    peer.read_exact(&mut theirs).unwrap();
    peer.read_exact(&mut vec![0; theirs[65].into()]).unwrap();
    let ready = [
        &b"\x05READY\x0bSocket-Type\0\0"[..],
        &part(0, kind.as_bytes()),
    ]
    .concat();
    peer.write_all(&part(COMMAND, &ready)).unwrap();
    peer
}

/// A socket, and a view of what libzmq's own thread does for it.
struct Watched {
    socket: Socket,
    monitor: Socket,
    context: Context,
}

impl Watched {
    fn new(kind: SocketType, events: &[SocketEvent]) -> Self {
        let context = Context::new();
        let [socket, monitor] = [kind, zmq::PAIR].map(|kind| context.socket(kind).unwrap());
        for one in [&socket, &monitor] {
            one.set_linger(0).unwrap();
            one.set_rcvtimeo(TIMEOUT.as_millis() as i32).unwrap();
        }
        let events = events.iter().map(|one| *one as i32).sum();
        socket.monitor("inproc://events", events).unwrap();
        monitor.connect("inproc://events").unwrap();
        Self {
            socket,
            monitor,
            context,
        }
    }

    fn listen(&self) -> String {
        self.socket.bind("tcp://127.0.0.1:*").unwrap();
        self.socket.get_last_endpoint().unwrap().unwrap()
    }

    fn next_event(&self) -> SocketEvent {
        let event = self.monitor.recv_multipart(0).unwrap();
        SocketEvent::from_raw(u16::from_ne_bytes([event[0][0], event[0][1]]))
    }

    /// A handshake takes that thread several rounds, so it has then seen all that happened before.
    fn settle(&self) {
        let other = self.context.socket(zmq::PULL).unwrap();
        other.bind("tcp://127.0.0.1:*").unwrap();
        connect(&other.get_last_endpoint().unwrap().unwrap(), "PUSH");
    }
}

fn connect(endpoint: &str, kind: &str) -> TcpStream {
    greet(
        TcpStream::connect(&endpoint["tcp://".len()..]).unwrap(),
        kind,
    )
}

fn is_cut(peer: &mut TcpStream) -> bool {
    peer.set_nonblocking(true).unwrap();
    let read = peer.read(&mut [0]).map_err(|error| error.kind());
    matches!(read, Ok(0) | Err(ErrorKind::ConnectionReset))
}

#[test]
fn a_ping_behind_a_full_queue_is_not_answered_after_a_reset() {
    let node = Watched::new(zmq::DEALER, &[SocketEvent::DISCONNECTED]);
    node.socket.set_rcvhwm(1).unwrap();
    let mut peer = connect(&node.listen(), "DEALER");
    let backlog = [part(LAST, b"x").repeat(4), part(COMMAND, b"\x04PING\0\0")];
    peer.write_all(&backlog.concat()).unwrap();
    node.settle();
    reset(peer);
    node.settle();
    for _ in 0..4 {
        assert_eq!(node.socket.recv_bytes(0).unwrap(), b"x");
    }
    assert_eq!(node.next_event(), SocketEvent::DISCONNECTED);
}

#[test]
fn a_message_is_read_whole_although_its_connection_is_lost_meanwhile() {
    let client = Watched::new(zmq::DEALER, &[SocketEvent::CONNECT_RETRIED]);
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let endpoint = format!("tcp://{}", listener.local_addr().unwrap());
    client.socket.set_immediate(true).unwrap();
    client.socket.connect(&endpoint).unwrap();
    let mut peer = greet(listener.accept().unwrap().0, "DEALER");
    // libzmq looks at its commands at every 100th part.
    let message = [part(MORE, b"x").repeat(110), part(LAST, b"x")];
    peer.write_all(&message.concat()).unwrap();
    client.socket.recv_bytes(0).unwrap();
    drop(peer);
    assert_eq!(client.next_event(), SocketEvent::CONNECT_RETRIED);
    assert_eq!(client.socket.recv_multipart(0).unwrap().len(), 110);
}

#[test]
fn a_subscriber_may_leave_in_the_middle_of_a_message_just_after_unbind() {
    let node = Watched::new(zmq::XPUB, &[SocketEvent::CLOSED, SocketEvent::DISCONNECTED]);
    let endpoint = node.listen();
    let mut peer = connect(&endpoint, "SUB");
    peer.write_all(&part(LAST, &[1])).unwrap();
    node.socket.recv_bytes(0).unwrap();
    // The first part is more than the kernel takes.
    node.socket
        .send_multipart([vec![0; 32 << 20], vec![0]], 0)
        .unwrap();
    peer.read_exact(&mut [0]).unwrap();
    node.socket.unbind(&endpoint).unwrap();
    assert_eq!(node.next_event(), SocketEvent::CLOSED);
    node.settle();
    reset(peer);
    assert_eq!(node.next_event(), SocketEvent::DISCONNECTED);
    node.settle();
}

#[test]
fn a_message_is_limited_in_its_parts_and_in_its_total_size() {
    let node = Watched::new(zmq::DEALER, &[]);
    node.socket.set_maxmsgsize(1_000).unwrap();
    let endpoint = node.listen();
    for (parts_max, body) in [(128, &[][..]), (5, &[7; 200])] {
        let mut peer = connect(&endpoint, "DEALER");
        let largest = [part(MORE, body).repeat(parts_max - 1), part(LAST, body)];
        for _ in 0..2 {
            peer.write_all(&largest.concat()).unwrap();
            assert_eq!(node.socket.recv_multipart(0).unwrap().len(), parts_max);
        }
        peer.write_all(&part(MORE, body).repeat(parts_max + 1))
            .unwrap();
        eventually("the peer is cut off", || is_cut(&mut peer));
    }
}

/// How many subscriptions a bus holds after each of these peers has sent so many, of this length.
fn subscriptions_held(peers: usize, each: usize, bytes: usize) -> usize {
    let node = Watched::new(zmq::XPUB, &[SocketEvent::DISCONNECTED]);
    node.socket.set_xpub_verbose(true).unwrap();
    node.socket.set_rcvhwm(0).unwrap();
    let endpoint = node.listen();
    for _ in 0..peers {
        // The bus may hang up before it has read everything.
        let _ = connect(&endpoint, "SUB").write_all(&part(LAST, &vec![1; bytes]).repeat(each));
        node.next_event();
    }
    node.settle();
    let held = std::iter::from_fn(|| node.socket.recv_bytes(zmq::DONTWAIT).ok());
    held.filter(|message| message[0] == 1).count()
}

#[test]
fn one_connection_has_a_limited_number_and_size_of_subscriptions() {
    assert_eq!(subscriptions_held(1, 3_000, 2), 2_048);
    assert_eq!(subscriptions_held(1, 1_000, 128), 96 * 1_024 / 128);
}

#[test]
fn unread_subscriptions_are_limited_for_all_connections_together() {
    assert_eq!(subscriptions_held(34, 2_000, 2), 65_536);
}

#[test]
fn a_change_that_no_longer_applies_fails_the_build_and_names_its_file() {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("stream_engine_base.cpp"), "rewritten").unwrap();
    let script = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tools/zeromq/amend.sh");
    let done = Command::new("bash")
        .arg(script)
        .arg(folder.path())
        .output()
        .unwrap();
    let said = String::from_utf8_lossy(&done.stderr);
    assert!(!done.status.success());
    assert!(
        said.contains("stream_engine_base.cpp no longer applies"),
        "{said}"
    );
}
