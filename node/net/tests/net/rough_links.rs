//! Floods a node's gossip, bus and RPC sockets through relays that cut and stall connections at seeded
//! places. Whatever arrives has to be whole, and the node has to serve a decent client afterwards.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::io::{self, Read};
use std::net::{Shutdown, TcpListener, TcpStream};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread;
use std::time::Duration;

use dctrl_net::bus::{Bus, BusConfig};
use dctrl_net::gossip::To;
use dctrl_net::zap::{Domain, Zap};
use dctrl_proto::v1::{
    DoorReply, DoorRequest, Hello, Piece, door_reply::Reply, door_request::Request,
};
use prost::Message;
use zmq::{DONTWAIT, Socket, SocketType};

use crate::gossip::{self, A, B, C};
use crate::support::{client, eventually, free_endpoint, public, reset, secret, zap};

const NODE: u8 = 0;
const RUDE: u8 = 2;
const DECENT: u8 = 3;
/// How many connections each relay breaks. It leaves later ones alone.
const BROKEN: u64 = 12;
const BODY: [u8; 9_000] = [7; 9_000];

/// The same number for the same arguments and `DCTRL_SEED`.
fn draw(what: impl Hash, below: u64) -> u64 {
    let mut hasher = DefaultHasher::new();
    (std::env::var("DCTRL_SEED").ok(), what).hash(&mut hasher);
    hasher.finish() % below
}

struct RoughRelay {
    endpoint: String,
    connections: Arc<AtomicU64>,
}

impl RoughRelay {
    fn start(name: &'static str, target: &str, bytes_max: u64) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let endpoint = format!("tcp://{}", listener.local_addr().unwrap());
        let (target, connections) = (target.replace("tcp://", ""), Arc::<AtomicU64>::default());
        let counted = connections.clone();
        thread::spawn(move || {
            for near in listener.incoming().flatten() {
                let Ok(far) = TcpStream::connect(&target) else {
                    continue;
                };
                let number = counted.fetch_add(1, Ordering::SeqCst);
                for (way, ends) in [[&near, &far], [&far, &near]].into_iter().enumerate() {
                    let ends = ends.map(|end| end.try_clone().unwrap());
                    let bytes = if number < BROKEN {
                        draw((name, number, way), bytes_max)
                    } else {
                        u64::MAX
                    };
                    thread::spawn(move || pass(ends, bytes));
                }
            }
        });
        Self {
            endpoint,
            connections,
        }
    }

    /// Repeats `work` until the relay has broken all the connections that it is going to.
    fn outlast(&self, mut work: impl FnMut()) {
        for number in 0..=BROKEN {
            eventually("the client connects again", || {
                work();
                self.connections.load(Ordering::SeqCst) > number
            });
        }
    }
}

/// Passes on so many bytes, perhaps stalls, and then resets both sides.
fn pass([from, mut to]: [TcpStream; 2], bytes: u64) {
    let _ = io::copy(&mut (&from).take(bytes), &mut to);
    thread::sleep(Duration::from_millis(40 * draw(bytes, 3)));
    // This ends the thread for the other way.
    let _ = to.shutdown(Shutdown::Read);
    [from, to].into_iter().for_each(reset);
}

fn rude(kind: SocketType, relay: &RoughRelay) -> Socket {
    let socket = client(kind, RUDE, NODE);
    socket.set_heartbeat_ivl(2).unwrap();
    socket.set_heartbeat_timeout(60_000).unwrap();
    socket.set_reconnect_ivl(1).unwrap();
    socket.set_rcvhwm(2).unwrap();
    socket.set_immediate(kind != zmq::SUB).unwrap();
    socket.connect(&relay.endpoint).unwrap();
    socket
}

/// The reply to a request has as many bytes as its id says.
fn start_bus(zap: &Zap) -> Bus {
    let config = BusConfig {
        zap: zap.clone(),
        listen: free_endpoint(),
        rpc_listen: free_endpoint(),
        curve_secret: secret(NODE),
    };
    let answer = |_, request: DoorRequest| DoorReply {
        id: request.id,
        reply: Some(Reply::Piece(Piece {
            bytes: vec![7; request.id as usize],
        })),
    };
    Bus::start(config, Box::new(answer)).unwrap()
}

#[test]
fn the_bus_survives_subscribers_who_vanish_while_keys_are_revoked() {
    let zap = zap(&[RUDE, DECENT]);
    let bus = start_bus(&zap);
    let relay = RoughRelay::start("bus", bus.endpoint(), 400_000);
    let hears = |socket: &Socket| {
        (0..4).for_each(|_| bus.publish("tab", BODY[..].into()));
        let parts = socket.recv_multipart(DONTWAIT);
        parts
            .map(|parts| assert_eq!(parts, [&b"tab\0"[..], &BODY]))
            .is_ok()
    };
    let (socket, mut turn) = (rude(zmq::SUB, &relay), 0);
    relay.outlast(|| {
        turn += 1;
        (0..20).for_each(|_| socket.set_subscribe(b"tab").unwrap());
        hears(&socket);
        if draw(turn, 60) == 0 {
            zap.allowed().allow(Domain::Bus, public(9)).unwrap();
            zap.allowed().revoke(Domain::Bus, &public(9));
        }
    });
    let decent = client(zmq::SUB, DECENT, NODE);
    decent.set_subscribe(b"tab").unwrap();
    decent.connect(bus.endpoint()).unwrap();
    eventually("a decent subscriber is served", || hears(&decent));
}

#[test]
fn the_rpc_socket_and_its_caller_survive_cuts_in_requests_and_in_replies_of_several_parts() {
    let bus = start_bus(&zap(&[RUDE, DECENT]));
    let relay = RoughRelay::start("rpc", bus.rpc_endpoint(), 2_000_000);
    let request = |id| {
        let request = Some(Request::Hello(Hello {}));
        [DoorRequest { id, request }.encode_to_vec(), Vec::new()]
    };
    let (socket, mut turn) = (rude(zmq::DEALER, &relay), 0);
    relay.outlast(|| {
        turn += 1;
        let bytes = if draw(turn, 20) == 0 { 1_100_000 } else { 9 };
        let _ = socket.send_multipart(request(bytes), DONTWAIT);
        (0..60).for_each(|_| _ = socket.send_multipart([&BODY[..200]; 2], DONTWAIT));
        while let Ok(parts) = socket.recv_multipart(DONTWAIT) {
            DoorReply::decode(&*parts.concat()).unwrap();
        }
    });
    let decent = client(zmq::DEALER, DECENT, NODE);
    decent.connect(bus.rpc_endpoint()).unwrap();
    decent.send_multipart(request(1_100_000), 0).unwrap();
    assert_eq!(decent.recv_multipart(0).unwrap().len(), 2);
}

#[test]
fn gossip_survives_cuts_in_both_directions() {
    let endpoints = [(); 3].map(|()| free_endpoint());
    let start = |me, peers| {
        let unanswered_max = Duration::from_millis(600);
        gossip::start_with(dctrl_net::gossip::GossipConfig {
            peers,
            unanswered_max,
            ..gossip::config(me, &endpoints)
        })
    };
    // It cannot reach the others, so it answers on their connections.
    let node = start(A, [B, C].map(|key| gossip::peer(key, &endpoints[2])).into());
    let relays = ["peer", "rude"].map(|name| RoughRelay::start(name, &endpoints[0], 100_000));
    let peer = start(B, vec![gossip::peer(A, &relays[0].endpoint)]);
    let socket = rude(zmq::DEALER, &relays[1]);
    let exchange = || {
        [&node, &peer].map(|one| {
            one.gossip.send(To::All, &BODY[..].into());
            let heard = one.inbox.try_iter().filter(|(from, _)| *from != C);
            heard.inspect(|(_, bytes)| assert_eq!(*bytes, BODY)).count()
        })
    };
    relays[1].outlast(|| {
        (0..100).for_each(|_| _ = socket.send_multipart([&BODY[..50]; 3], DONTWAIT));
    });
    relays[0].outlast(|| _ = exchange());
    for side in 0..2 {
        eventually("gossip flows again", || exchange()[side] > 0);
    }
}
