//! Counters of the bus and the RPC socket.

use std::sync::atomic::{AtomicU64, Ordering};

use crate::monitor::{ConnectionCounters, ConnectionStats};

/// What the bus and the RPC socket did since they started.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BusStats {
    /// The bus.
    pub publish: PublishStats,
    /// The RPC socket.
    pub rpc: RpcStats,
}

/// What the bus did since it started.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PublishStats {
    /// Frames handed to the socket.
    pub published: u64,
    /// Frames dropped because the queue was full.
    pub dropped: u64,
    /// Frames refused: too long, or a topic that is empty, too long or not a topic.
    pub unsendable: u64,
    /// Cached frames repeated for new subscribers.
    pub repeated: u64,
    /// State-like frames that the full cache did not take.
    pub uncached: u64,
    /// Subscriptions received.
    pub subscriptions: u64,
    /// Subscriptions refused because the key has no grant for the topic.
    pub refused: u64,
    /// Messages from subscribers that were not subscriptions.
    pub malformed: u64,
    /// Connections that libzmq closed.
    pub connections: ConnectionStats,
}

/// What the RPC socket did since it started.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RpcStats {
    /// Requests that were handed to the node.
    pub accepted: u64,
    /// Messages that were not valid requests.
    pub malformed: u64,
    /// Requests refused because too many wait.
    pub busy: u64,
    /// Requests refused because the caller's key is not allowed any more.
    pub unauthorised: u64,
    /// Replies replaced by a refusal because they were too long.
    pub oversize_replies: u64,
    /// Replies to callers that are gone or do not read.
    pub lost_replies: u64,
    /// Requests that ended in a panic of the node's own code.
    pub failed: u64,
    /// Connections that libzmq closed.
    pub connections: ConnectionStats,
}

#[derive(Default)]
pub(super) struct PublishCounters {
    pub(super) published: AtomicU64,
    pub(super) dropped: AtomicU64,
    pub(super) unsendable: AtomicU64,
    pub(super) repeated: AtomicU64,
    pub(super) uncached: AtomicU64,
    pub(super) subscriptions: AtomicU64,
    pub(super) refused: AtomicU64,
    pub(super) malformed: AtomicU64,
    pub(super) connections: ConnectionCounters,
}

#[derive(Default)]
pub(super) struct RpcCounters {
    pub(super) accepted: AtomicU64,
    pub(super) malformed: AtomicU64,
    pub(super) busy: AtomicU64,
    pub(super) unauthorised: AtomicU64,
    pub(super) oversize_replies: AtomicU64,
    pub(super) lost_replies: AtomicU64,
    pub(super) failed: AtomicU64,
    pub(super) connections: ConnectionCounters,
}

pub(super) fn count(counter: &AtomicU64) {
    counter.fetch_add(1, Ordering::Relaxed);
}

fn of(counter: &AtomicU64) -> u64 {
    counter.load(Ordering::Relaxed)
}

impl PublishCounters {
    pub(super) fn read(&self) -> PublishStats {
        PublishStats {
            published: of(&self.published),
            dropped: of(&self.dropped),
            unsendable: of(&self.unsendable),
            repeated: of(&self.repeated),
            uncached: of(&self.uncached),
            subscriptions: of(&self.subscriptions),
            refused: of(&self.refused),
            malformed: of(&self.malformed),
            connections: self.connections.read(),
        }
    }
}

impl RpcCounters {
    pub(super) fn read(&self) -> RpcStats {
        RpcStats {
            accepted: of(&self.accepted),
            malformed: of(&self.malformed),
            busy: of(&self.busy),
            unauthorised: of(&self.unauthorised),
            oversize_replies: of(&self.oversize_replies),
            lost_replies: of(&self.lost_replies),
            failed: of(&self.failed),
            connections: self.connections.read(),
        }
    }
}
