//! The way to one peer: by its TLS link if there is one, and else by CURVE.

use std::io;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

use tokio::task::JoinHandle;
use zmq::Socket;

use super::Shared;
use super::acceptor::Acceptor;
use super::callers::{Deliver, WAY_BACK};
use super::hearing::Hearing;
use super::offer::Offer;
use super::peers::Link;
use super::retry::Retry;
use super::stats::count;
use super::tls_link::TlsLink;
use crate::limits;
use crate::received::receive;

/// A connection that is merely being set up takes less than this.
const WAY_BACK_AFTER: Duration = Duration::from_secs(1);

pub(super) struct Dialled {
    pub(super) link: Arc<Link>,
    pub(super) socket: Socket,
    pub(super) tls_link: Option<TlsLink>,
    /// The last one that was not taken up.
    offer: Option<Offer>,
    retry: Retry,
    /// Who opens a TLS link, or has tried to.
    opening: Option<JoinHandle<()>>,
    /// Of whichever carries the messages.
    hearing: Hearing,
    /// The socket was used since it was asked for news, which its file then does not signal.
    pub(super) unasked: bool,
    /// Since when the socket has taken nothing.
    stuck_since: Option<Instant>,
    shared: Arc<Shared>,
}

impl Dialled {
    pub(super) fn new(link: Arc<Link>, socket: Socket, shared: Arc<Shared>) -> Self {
        Self {
            link,
            socket,
            tls_link: None,
            offer: None,
            retry: Retry::new(Instant::now(), shared.unanswered_max),
            opening: None,
            hearing: Hearing::new(Instant::now(), shared.unanswered_max),
            unasked: true,
            stuck_since: None,
            shared,
        }
    }

    /// Hands the peer as much as its connection takes now.
    pub(super) fn flush(&mut self, now: Instant) {
        if let Some(tls_link) = self.link.outgoing.take() {
            self.go_by(Some(tls_link));
        }

        if let Err(error) = self.flush_tls_link(now) {
            self.lose_tls_link(&error);
        }
        if self.tls_link.is_none() {
            self.flush_socket(now);
        }
    }

    /// Whether something waits for a peer that cannot be dialled.
    pub(super) fn needs_way_back(&self, now: Instant) -> bool {
        let is_stuck = self
            .stuck_since
            .is_some_and(|since| now.duration_since(since) >= WAY_BACK_AFTER);
        is_stuck && self.tls_link.is_none() && !self.link.outbox.is_empty()
    }

    fn flush_tls_link(&mut self, now: Instant) -> io::Result<()> {
        let (Some(tls_link), outbox) = (&mut self.tls_link, &self.link.outbox) else {
            return Ok(());
        };
        tls_link.flush()?;
        for _ in 0..limits::SEND_BATCH {
            if tls_link.is_full() {
                self.hearing.sent(now);
                break;
            }
            let Some(frame) = outbox.pop() else { break };
            self.hearing.sent(now);
            if let Err(error) = tls_link.send(&frame) {
                outbox.put_back(frame);
                return Err(error);
            }
            count(&outbox.counters.sent);
        }
        Ok(())
    }

    fn flush_socket(&mut self, now: Instant) {
        let outbox = &self.link.outbox;
        for _ in 0..limits::SEND_BATCH {
            let Some(frame) = outbox.pop() else { break };
            self.unasked = true;
            if self.socket.send(&*frame, zmq::DONTWAIT).is_err() {
                // Not connected, or the connection is full: wait.
                self.hearing.stuck(now);
                self.stuck_since.get_or_insert(now);
                return outbox.put_back(frame);
            }
            self.stuck_since = None;
            self.hearing.sent(now);
            count(&outbox.counters.sent);
        }
    }

    /// Reads the peer's answers over CURVE, and takes up an offer. True if a message came on the way
    /// back, or if the socket has more to say or takes what waits.
    pub(super) fn ask(
        &mut self,
        acceptor: Option<&Acceptor>,
        deliver: Deliver<'_>,
    ) -> zmq::Result<bool> {
        let mut has_delivered = false;
        for _ in 0..limits::RECEIVE_BATCH {
            let Some(answer) = receive(&self.socket, 2)? else {
                break;
            };
            if self.tls_link.is_none() {
                self.hearing.heard(Instant::now());
            }
            match answer.parts.as_slice() {
                [mark, message]
                    if **mark == *WAY_BACK
                        && !message.is_empty()
                        && message.len() <= self.shared.frame_bytes_max =>
                {
                    count(&self.link.outbox.counters.received);
                    self.link.deliver(message.to_vec(), deliver);
                    has_delivered = true;
                }
                [offer] if self.tls_link.is_none() => self.offer = Offer::decode(offer),
                _ => {}
            }
        }
        if let Some(acceptor) = acceptor
            && self.tls_link.is_none()
            && self.opening.as_ref().is_none_or(JoinHandle::is_finished)
            && let Some(offer) = self.offer.take_if(|_| self.retry.tries(Instant::now()))
        {
            self.opening = Some(acceptor.dial(Arc::clone(&self.link), offer));
        }
        let events = self.socket.get_events()?;
        let waits = self.tls_link.is_none() && !self.link.outbox.is_empty();
        self.unasked = events.contains(zmq::POLLIN);
        Ok(has_delivered || self.unasked || (waits && events.contains(zmq::POLLOUT)))
    }

    /// Reads the peer's answers on the TLS link.
    pub(super) fn hear(&mut self, buffer: &mut [u8]) {
        let Some(tls_link) = &mut self.tls_link else {
            return;
        };
        let mut heard = |_| self.hearing.heard(Instant::now());
        if let Err(error) = tls_link.receive(buffer, 0, &mut heard) {
            self.lose_tls_link(&error);
        }
    }

    fn lose_tls_link(&mut self, error: &io::Error) {
        tracing::debug!(peer = ?self.link.peer.key, %error, "a TLS link has ended");
        self.retry.ended(Instant::now(), false);
        self.go_by(None);
    }

    fn go_by(&mut self, tls_link: Option<TlsLink>) {
        let shown = &self.link.outbox.counters.tls_link;
        shown.store(tls_link.is_some(), Ordering::Relaxed);
        (self.tls_link, self.offer) = (tls_link, None);
        self.hearing = Hearing::new(Instant::now(), self.shared.unanswered_max);
    }

    /// What has swallowed a TLS link has swallowed the connection next to it, too.
    pub(super) fn give_up_silent(&mut self, now: Instant) {
        if !self.hearing.is_lost(now) || (self.unasked && self.tls_link.is_none()) {
            return;
        }
        if self.tls_link.is_some() {
            self.retry.ended(now, true);
        }
        count(&self.link.outbox.counters.lost);
        tracing::debug!(peer = ?self.link.peer.key, "no answer; dialling again");
        match self.shared.peers.socket(&self.link.peer) {
            Ok(socket) => (self.socket, self.unasked) = (socket, true),
            Err(error) => tracing::error!(%error, "a peer cannot be dialled again yet"),
        }
        self.go_by(None);
    }
}
