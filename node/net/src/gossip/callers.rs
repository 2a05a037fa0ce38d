//! What peers send: over CURVE, and on the TLS links that they have opened.

use std::collections::BTreeMap;
use std::io::{self, ErrorKind};
use std::sync::Arc;
use std::time::Instant;

use dctrl_consensus::PublicKey;

use super::Shared;
use super::acceptor::Acceptor;
use super::hearing::Answered;
use super::peers::{Link, Table};
use super::stats::count;
use super::tls_link::TlsLink;
use crate::limits;
use crate::received::{Received, receive};
use crate::socket::Listener;

/// Routing id and payload.
const PARTS: usize = 2;

/// The first of the two parts of a message on the way back. No offer begins like this.
pub(super) const WAY_BACK: &[u8] = &[2];

/// Takes a message with its proven sender.
pub(super) type Deliver<'d> = &'d mut dyn FnMut(PublicKey, Vec<u8>);

pub(super) struct Callers {
    pub(super) listener: Listener,
    /// By CURVE key.
    links: BTreeMap<[u8; 32], Arc<Link>>,
    /// One of each peer at most.
    pub(super) tls_links: Vec<(Arc<Link>, TlsLink)>,
    /// By CURVE key: the connection on which each peer has sent last.
    connections: BTreeMap<[u8; 32], Vec<u8>>,
    answered: Answered,
    answered_on_tls_links: Answered,
    shared: Arc<Shared>,
}

impl Callers {
    pub(super) fn new(listener: Listener, shared: Arc<Shared>) -> Self {
        Self {
            listener,
            links: BTreeMap::new(),
            tls_links: Vec::new(),
            connections: BTreeMap::new(),
            answered: Answered::default(),
            answered_on_tls_links: Answered::default(),
            shared,
        }
    }

    /// Hears these from now on, and no others.
    pub(super) fn follow(&mut self, table: &Table) {
        let by_curve = |link: &Arc<Link>| (link.peer.curve_public, Arc::clone(link));
        self.links = table.iter().map(|entry| by_curve(&entry.link)).collect();
        let stays = |link: &Arc<Link>| self.links.values().any(|it| Arc::ptr_eq(it, link));
        self.tls_links.retain(|(link, _)| stays(link));
        self.connections
            .retain(|key, _| self.links.contains_key(key));
        self.answered.keep(|key| self.links.contains_key(key));
        self.answered_on_tls_links
            .keep(|key| self.links.contains_key(key));
    }

    /// Takes over the TLS links that the acceptor has left.
    pub(super) fn welcome(&mut self) {
        for (curve, link) in &self.links {
            if let Some(tls_link) = link.incoming.take() {
                self.tls_links
                    .retain(|(other, _)| !Arc::ptr_eq(other, link));
                self.tls_links.push((Arc::clone(link), tls_link));
                self.answered_on_tls_links.keep(|key| key != curve);
            }
        }
    }

    /// Reads once from each TLS link that has more, or for which `is_ready` says so, in their
    /// order.
    pub(super) fn read_tls_links(
        &mut self,
        mut is_ready: impl FnMut() -> bool,
        buffer: &mut [u8],
        deliver: Deliver<'_>,
    ) {
        let (shared, answered) = (&self.shared, &mut self.answered_on_tls_links);
        self.tls_links.retain_mut(|(link, tls_link)| {
            if !is_ready() && !tls_link.has_more() {
                return true;
            }
            let Err(error) = read_tls_link(shared, answered, link, tls_link, buffer, deliver)
            else {
                return true;
            };
            if error.kind() == ErrorKind::FileTooLarge {
                count(&shared.counters.oversize);
            }
            count(&shared.counters.connections.disconnected);
            // It goes on over CURVE, and shall have a new offer at once.
            self.answered.keep(|key| *key != link.peer.curve_public);
            false
        });
    }

    /// Sends what waits for a peer on the connection that it has dialled. True if the listener was used.
    pub(super) fn send_back(&mut self, link: &Arc<Link>) -> bool {
        let (peer, socket) = (link.peer.curve_public, &self.listener.socket);
        let Some(connection) = self.connections.get(&peer) else {
            // Without its TLS link the peer sends over CURVE again, and so shows its connection.
            self.tls_links
                .retain(|(other, _)| !Arc::ptr_eq(other, link));
            return false;
        };
        for _ in 0..limits::SEND_BATCH {
            let Some(frame) = link.outbox.pop() else {
                break;
            };
            let parts: [&[u8]; 3] = [connection, WAY_BACK, &frame];
            if let Err(error) = socket.send_multipart(parts, zmq::DONTWAIT) {
                link.outbox.put_back(frame);
                if error == zmq::Error::EHOSTUNREACH {
                    self.connections.remove(&peer);
                }
                break;
            }
            count(&link.outbox.counters.sent);
        }
        true
    }

    /// Takes a bounded number of messages that came over CURVE; true if more may wait.
    pub(super) fn read_socket(
        &mut self,
        acceptor: Option<&Acceptor>,
        deliver: Deliver<'_>,
    ) -> zmq::Result<bool> {
        for _ in 0..limits::RECEIVE_BATCH {
            match receive(&self.listener.socket, PARTS)? {
                Some(received) => self.take(received, acceptor, deliver),
                None => return Ok(false),
            }
        }
        Ok(true)
    }

    fn take(&mut self, mut received: Received, acceptor: Option<&Acceptor>, deliver: Deliver<'_>) {
        let counters = &self.shared.counters;
        let sender = if self.shared.encrypted {
            received.sender_key()
        } else {
            received.claimed_key()
        };
        let sender = sender.filter(|key| self.shared.peers.allows(key));
        let Some(link) = sender.and_then(|key| self.links.get(&key)) else {
            return count(&counters.unknown_sender);
        };
        let [connection, payload] = received.parts.as_slice() else {
            return count(&counters.malformed);
        };
        if received.excess {
            return count(&counters.malformed);
        }
        if payload.is_empty() {
            return count(&counters.empty);
        }
        if payload.len() > self.shared.frame_bytes_max {
            return count(&counters.oversize);
        }
        count(&link.outbox.counters.received);
        let (now, silence_max) = (Instant::now(), self.shared.unanswered_max);
        let peer = link.peer.curve_public;
        if self
            .connections
            .get(&peer)
            .is_none_or(|known| **known != **connection)
        {
            self.connections.insert(peer, connection.to_vec());
        }
        if self.answered.is_due(peer, connection, now, silence_max) {
            let answer = acceptor.map(|acceptor| acceptor.offer(link).encode());
            // Who has gone, or reads nothing, goes without.
            let socket = &self.listener.socket;
            let begun = socket.send(&**connection, zmq::SNDMORE | zmq::DONTWAIT);
            let _ = begun.and_then(|()| socket.send(answer.unwrap_or_default(), zmq::DONTWAIT));
        }
        link.deliver(payload.to_vec(), deliver);
    }
}

fn read_tls_link(
    shared: &Shared,
    answered: &mut Answered,
    link: &Link,
    tls_link: &mut TlsLink,
    buffer: &mut [u8],
    deliver: Deliver<'_>,
) -> io::Result<()> {
    let peer = link.peer.curve_public;
    tls_link.receive(buffer, shared.frame_bytes_max, &mut |frame| {
        if !shared.peers.allows(&peer) {
            count(&shared.counters.unknown_sender);
        } else if frame.is_empty() {
            count(&shared.counters.empty);
        } else {
            count(&link.outbox.counters.received);
            link.deliver(frame, deliver);
        }
    })?;
    // Also amid a frame, which may take long on a slow link.
    if answered.is_due(peer, &[], Instant::now(), shared.unanswered_max) {
        tls_link.flush()?;
        if !tls_link.is_full() {
            tls_link.send(&[])?;
        }
    }
    Ok(())
}
