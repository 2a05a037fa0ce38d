//! Finds a node that has a new IP address in the same network.
//!
//! A client broadcasts the node's key to the UDP port with the number of its RPC port, and the node
//! answers with its address. Anybody could answer, so an address counts only if a connection to it
//! proves the node's key. Every later connection of this process to that node then goes there.

use std::collections::BTreeMap;
use std::io;
use std::net::{IpAddr, Ipv4Addr, SocketAddr, UdpSocket};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use dctrl_proto::v1::{DoorRequest, door_request::Request};
use prost::Message;

use super::{NodeEndpoint, socket};
use crate::worker::{Context, Error, Next, Worker};

/// A question is longer than its answer, so nobody can use a node to amplify traffic.
const QUESTION: &[u8] = b"dctrl/where/1\0";
const LOOPBACK_BROADCAST: Ipv4Addr = Ipv4Addr::new(127, 255, 255, 255);
const WAIT: Duration = Duration::from_secs(1);
const CANDIDATES_MAX: usize = 4;

/// By a node's key and the address at which it was expected.
type Moves = BTreeMap<([u8; 32], IpAddr), IpAddr>;

fn moves() -> MutexGuard<'static, Moves> {
    static MOVES: Mutex<Moves> = Mutex::new(BTreeMap::new());
    MOVES.lock().unwrap_or_else(PoisonError::into_inner)
}

static FOUND: AtomicUsize = AtomicUsize::new(0);

/// How often a node has been found at a new address.
pub(super) fn count() -> usize {
    FOUND.load(Ordering::SeqCst)
}

fn address_of(endpoint: &str) -> Option<SocketAddr> {
    endpoint.strip_prefix("tcp://")?.parse().ok()
}

pub(super) fn present_address(endpoint: &str, key: &[u8; 32]) -> String {
    let moved = address_of(endpoint).and_then(|old| {
        Some(SocketAddr::new(
            *moves().get(&(*key, old.ip()))?,
            old.port(),
        ))
    });
    moved.map_or_else(|| endpoint.to_owned(), |new| format!("tcp://{new}"))
}

fn broadcast(old: SocketAddr, key: &[u8; 32]) -> io::Result<Vec<IpAddr>> {
    let (own, all) = match old.ip().is_loopback() {
        true => (Ipv4Addr::LOCALHOST, LOOPBACK_BROADCAST),
        false => (Ipv4Addr::UNSPECIFIED, Ipv4Addr::BROADCAST),
    };
    let socket = UdpSocket::bind((own, 0))?;
    socket.set_broadcast(true)?;
    socket.set_read_timeout(Some(WAIT))?;
    socket.send_to(&[QUESTION, key].concat(), (all, old.port()))?;
    let (mut found, mut answer, end) = (Vec::new(), [0; 4], Instant::now() + WAIT);
    while Instant::now() < end
        && found.len() < CANDIDATES_MAX
        && let Ok((_, from)) = socket.recv_from(&mut answer)
    {
        let named = Some(IpAddr::from(answer)).filter(|it| !it.is_unspecified());
        found.push(named.unwrap_or(from.ip()));
    }
    Ok(found)
}

fn answers_at(
    context: &zmq::Context,
    address: SocketAddr,
    key: &[u8; 32],
    secret: &[u8; 32],
) -> zmq::Result<bool> {
    let socket = socket::connect(
        context,
        zmq::DEALER,
        &format!("tcp://{address}"),
        key,
        secret,
    )?;
    let request = DoorRequest {
        id: 1,
        request: Some(Request::Hello(Default::default())),
    };
    socket.poll(zmq::POLLOUT, WAIT.as_millis() as i64)?;
    socket::send_request(&socket, &request.encode_to_vec(), false)?;
    Ok(socket.poll(zmq::POLLIN, WAIT.as_millis() as i64)? > 0)
}

/// Looks for a silent node in the network and at the `hints`, and returns its new address. This
/// takes a few seconds. A node that has a name in the place of an address is left to DNS.
pub fn search(
    context: &zmq::Context,
    node: &NodeEndpoint,
    secret: &[u8; 32],
    hints: &[IpAddr],
) -> Option<IpAddr> {
    let (old, key) = (address_of(&node.rpc)?, &node.curve_public);
    let answered = broadcast(old, key).unwrap_or_default();
    let found = answered
        .iter()
        .chain(hints)
        .copied()
        .filter(|it| *it != old.ip())
        .find(|it| answers_at(context, (*it, old.port()).into(), key, secret) == Ok(true));
    let Some(new) = found else {
        // It may be back at its old address.
        moves().retain(|(known, _), _| known != key);
        return None;
    };
    if moves().insert((*key, old.ip()), new) != found {
        FOUND.fetch_add(1, Ordering::SeqCst);
    }
    found
}

/// The worker with which a node answers.
pub struct Responder {
    socket: tokio::net::UdpSocket,
    question: Vec<u8>,
    answer: [u8; 4],
}

impl Responder {
    /// For the node with this CURVE key, whose RPC socket listens at `listen`.
    ///
    /// # Errors
    /// If the port is taken.
    pub fn open(listen: SocketAddr, key: &[u8; 32]) -> io::Result<Self> {
        let own = if listen.ip().is_loopback() {
            LOOPBACK_BROADCAST
        } else {
            Ipv4Addr::UNSPECIFIED
        };
        let socket = UdpSocket::bind((own, listen.port()))?;
        socket.set_nonblocking(true)?;
        Ok(Self {
            socket: tokio::net::UdpSocket::from_std(socket)?,
            question: [QUESTION, key].concat(),
            answer: match listen.ip() {
                IpAddr::V4(address) => address.octets(),
                IpAddr::V6(_) => [0; 4],
            },
        })
    }
}

impl Worker for Responder {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        context.block_on(async {
            let mut asked = [0; 64];
            while let Ok((length, from)) = self.socket.recv_from(&mut asked).await {
                if asked[..length] == self.question {
                    // The client asks again if this is lost.
                    drop(self.socket.send_to(&self.answer, from).await);
                }
            }
            Ok(Next::Pause(WAIT))
        })
    }
}
