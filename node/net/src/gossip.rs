//! Carry consensus messages between the nodes.
//!
//! A ROUTER listens, and one DEALER per peer sends, so each pair of nodes has a connection in each
//! direction. The listener learns the sender from the CURVE key of the handshake; the dialler
//! accepts only the holder of the peer's key. Peers are named by the keys that sign for them,
//! because positions change with the roster, and can be added or removed without disturbing the
//! others.
//!
//! A listener answers each connection now and then, so that the dialler notices a dead one
//! (`hearing`). The answer offers a *TLS link* (`offer`): a TLS connection to the same port
//! (`acceptor`), which carries the messages from then on. Its cipher is hardware-accelerated, and
//! it bypasses libzmq's threads. Without a TLS link, as with a peer whose program does not support
//! them, CURVE carries them.
//!
//! A peer that cannot be dialled, such as one behind a home router, gets its messages on the
//! connection that it has dialled itself: the *way back*.
//!
//! The owner of [`Gossip`] has the sockets and TLS links and polls them. Other
//! threads have an [`Outlet`], and a [`Waker`] that ends the owner's sleep.
//!
//! Delivery is not guaranteed. Messages for a slow or absent peer wait a few seconds in a bounded
//! queue that drops the oldest first: consensus requests what it lacks, and the newest messages help it most.

mod acceptor;
mod callers;
mod dialled;
mod hearing;
mod offer;
mod outbox;
mod peers;
mod pump;
mod retry;
mod stats;
mod tls_link;

use std::sync::Arc;
use std::time::{Duration, Instant};

use bytes::Bytes;
use dctrl_consensus::PublicKey;

use self::acceptor::Acceptor;
use self::peers::Peers;
use self::pump::Pump;
use self::stats::{Counters, count};
pub use self::stats::{GossipStats, PeerStats};
use crate::error::NetError;
use crate::limits;
pub use crate::monitor::ConnectionStats;
use crate::socket::{self, Bounds};
use crate::wake::{WakeEnd, Waker};
use crate::zap::{Domain, Zap};

/// Where libzmq listens, for those whom the acceptor leads on.
const BEHIND_ACCEPTOR: &str = "tcp://127.0.0.1:*";

/// What a node needs to gossip.
pub struct GossipConfig {
    /// Authenticator of the context. The peers' keys are added to its list.
    pub zap: Zap,
    /// This node.
    pub me: PublicKey,
    /// Where to listen, such as `tcp://127.0.0.1:7001`; port `*` for any.
    pub listen: String,
    /// This node's CURVE secret key, raw.
    pub curve_secret: [u8; 32],
    /// The other nodes. A row for this node itself is left out.
    pub peers: Vec<Peer>,
    /// How long a peer that [`Gossip::set_peers`] leaves out is still served,
    /// such as [`limits::LEAVING_MS`].
    pub linger: Duration,
    /// How long a connection may go unanswered before it is redialled, such as
    /// [`limits::UNANSWERED_MS_MAX`].
    pub unanswered_max: Duration,
    /// Longest message, bytes, such as [`limits::FRAME_BYTES_MAX`].
    pub frame_bytes_max: usize,
    /// Whether connections are encrypted and prove their keys. Without that
    /// anyone may claim to be anyone: for measurements on one machine only.
    pub encrypted: bool,
}

/// Another node of the roster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Peer {
    /// The key that signs its events, by which it is named here.
    pub key: PublicKey,
    /// Where it listens.
    pub endpoint: String,
    /// Its CURVE public key, raw.
    pub curve_public: [u8; 32],
    /// It gets only what is addressed to it alone, and nothing that it sends is delivered.
    pub is_shut_out: bool,
}

/// The recipients of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum To {
    /// Every peer that was not removed.
    All,
    /// One peer, also one that was removed and is still served.
    One(PublicKey),
}

/// Running gossip, owned by the thread that polls it. Dropping it stops it.
pub struct Gossip {
    outlet: Outlet,
    pump: Pump,
}

/// Lets threads other than the owner of [`Gossip`] send to peers.
#[derive(Clone)]
pub struct Outlet(Arc<Shared>);

/// What the owner and the outlets share.
struct Shared {
    peers: Peers,
    encrypted: bool,
    frame_bytes_max: usize,
    unanswered_max: Duration,
    counters: Counters,
    waker: Arc<Waker>,
}

impl Gossip {
    /// Listens and dials all peers. `waker` ends each [`Gossip::turn`] that
    /// sleeps; `wake_end` is its other end.
    ///
    /// # Errors
    /// If the configuration contradicts itself or the port is taken.
    pub fn open(
        config: GossipConfig,
        waker: Arc<Waker>,
        wake_end: WakeEnd,
    ) -> Result<Self, NetError> {
        let bounds = Bounds {
            message_bytes_max: config.frame_bytes_max,
            send_queue: limits::GOSSIP_SOCKET_QUEUE,
            receive_queue: limits::GOSSIP_SOCKET_QUEUE,
            curve: config.encrypted,
        };
        let (zap, secret) = (config.zap.clone(), config.curve_secret);
        let peers = Peers::new(zap, config.me, secret, bounds, config.linger);
        peers.set(config.peers, Instant::now())?;
        let context = config.zap.context();
        let secret = &config.curve_secret;
        let listen = if config.encrypted {
            BEHIND_ACCEPTOR
        } else {
            &config.listen
        };
        let listener =
            socket::listen(context, zmq::ROUTER, Domain::Gossip, secret, bounds, listen)?;

        let shared = Arc::new(Shared {
            peers,
            encrypted: config.encrypted,
            frame_bytes_max: config.frame_bytes_max,
            unanswered_max: config.unanswered_max,
            counters: Counters::default(),
            waker,
        });
        let acceptor = || Acceptor::start(&config.listen, &listener.endpoint, Arc::clone(&shared));
        let acceptor = config.encrypted.then(acceptor).transpose()?;
        Ok(Self {
            pump: Pump::new(listener, acceptor, wake_end, Arc::clone(&shared)),
            outlet: Outlet(shared),
        })
    }

    /// Where it listens, with the real port.
    #[must_use]
    pub fn endpoint(&self) -> &str {
        self.pump.endpoint()
    }

    /// A handle with which other threads can send to peers.
    #[must_use]
    pub fn outlet(&self) -> Outlet {
        self.outlet.clone()
    }

    /// Queues `message` for one peer or for all; the next [`Gossip::flush`]
    /// sends it. Never blocks: if a queue is full its oldest message is
    /// dropped and counted.
    pub fn send(&self, to: To, message: &Bytes) {
        self.outlet.0.push(to, message);
    }

    /// Sends each peer as many queued messages as its connection accepts now.
    pub fn flush(&mut self) {
        self.pump.flush();
    }

    /// Switches the TLS links to new keys, from which the old keys cannot be derived.
    pub fn renew_keys(&mut self) {
        self.pump.renew_keys();
    }

    /// Sleeps until there is work, somebody wakes it, or `timeout` has passed; hands `deliver` a
    /// bounded number of messages, each with its proven sender, and flushes. With a zero timeout it
    /// does not sleep.
    ///
    /// # Errors
    /// If the context of the sockets is gone.
    pub fn turn(
        &mut self,
        timeout: Duration,
        deliver: &mut dyn FnMut(PublicKey, Vec<u8>),
    ) -> Result<(), NetError> {
        self.pump.turn(timeout, deliver)
    }

    /// See [`Outlet::set_peers`].
    ///
    /// # Errors
    /// The same as for `Outlet::set_peers`.
    pub fn set_peers(&self, peers: Vec<Peer>) -> Result<(), NetError> {
        self.outlet.set_peers(peers)
    }

    /// Counters since the start.
    #[must_use]
    pub fn stats(&self) -> GossipStats {
        self.outlet.stats()
    }

    /// Leaves the network and frees the port.
    pub fn stop(self) {}
}

impl Drop for Gossip {
    fn drop(&mut self) {
        self.pump.close();
    }
}

impl Outlet {
    /// Queues `message` for one peer or for all, and wakes the owner. Never
    /// blocks: if a queue is full its oldest message is dropped and counted.
    pub fn send(&self, to: To, message: &Bytes) {
        self.0.push(to, message);
        self.0.waker.wake();
    }

    /// Makes `peers` the other nodes from now on. Those that stay as they are
    /// notice nothing; new ones are dialled and let in; those that are left
    /// out are served for the configured time, and then refused. A row for
    /// this node itself is left out. Never blocks.
    ///
    /// # Errors
    /// If the rows contradict each other, are too many or cannot be
    /// dialled; the peers then stay as they were.
    pub fn set_peers(&self, peers: Vec<Peer>) -> Result<(), NetError> {
        self.0.peers.set(peers, Instant::now())?;
        self.0.waker.wake();
        Ok(())
    }

    /// Counters since the start.
    #[must_use]
    pub fn stats(&self) -> GossipStats {
        self.0.stats()
    }
}

impl Shared {
    fn push(&self, to: To, message: &Bytes) {
        if message.is_empty() || message.len() > self.frame_bytes_max {
            tracing::error!(
                bytes = message.len(),
                "a message of this node has no sendable size"
            );
            count(&self.counters.own_oversize);
            return;
        }
        for entry in self.peers.table().iter() {
            let meant = match to {
                To::All => entry.leaves_at.is_none() && !entry.link.peer.is_shut_out,
                To::One(key) => key == entry.link.peer.key,
            };
            if meant {
                entry.link.outbox.push(message.clone());
            }
        }
    }

    fn stats(&self) -> GossipStats {
        let table = self.peers.table();
        let rows = table.iter().map(|entry| {
            let (link, leaving) = (&entry.link, entry.leaves_at.is_some());
            let queued = link.outbox.len();
            link.outbox.counters.read(link.peer.key, leaving, queued)
        });
        self.counters.read(rows.collect())
    }
}
