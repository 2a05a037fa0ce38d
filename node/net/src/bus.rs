//! Fan certified frames out, and answer requests at the RPC socket.
//!
//! The bus proper is an XPUB: part 0 is the topic in its wire form, part 1 an encoded `BusFrame`.
//! Topics that carry current state (`machine.<id>.status`, `price.<currency>`, `chain`) are kept in
//! a last-value cache and repeated when somebody subscribes; they then reach every subscriber of
//! the topic, which recognises a repetition by its position.
//!
//! Each subscriber has exactly the topics that the allow-list grants its key. A refusal is sent at
//! once on the subscriber's own topic ([`topic::own`]).
//!
//! The RPC socket is a ROUTER: a caller sends one part, an encoded `DoorRequest`,
//! and gets one part, an encoded `DoorReply`, for each. A reply that is too long
//! for one part is refused with `door.reply_bytes`. The caller can then repeat the
//! request followed by an empty part, and gets the reply in several parts, to be joined.
//!
//! The bus may lose frames, to a subscriber that is slow or away: each frame
//! names the one before it, and the RPC socket replays.

mod cache;
mod publisher;
mod rpc;
mod stats;
mod subscribers;
mod subscriptions;

use bytes::Bytes;
use dctrl_proto::topic;
use dctrl_proto::v1::{DoorReply, DoorRequest, TipHint};
use prost::Message as _;

use self::publisher::Publisher;
use self::rpc::RpcServer;
pub use self::stats::{BusStats, PublishStats, RpcStats};
pub use self::subscriptions::refusal;
use crate::error::NetError;
pub use crate::monitor::ConnectionStats;
use crate::zap::Zap;

/// What a node needs to serve the bus and the RPC socket.
pub struct BusConfig {
    /// Authenticator of the context; its list says who may subscribe and call.
    pub zap: Zap,
    /// Where subscribers connect, such as `tcp://127.0.0.1:7002`; port `*` for any.
    pub listen: String,
    /// Where callers of the RPC socket connect.
    pub rpc_listen: String,
    /// This node's CURVE secret key, raw.
    pub curve_secret: [u8; 32],
}

/// Answers one request. The first argument is the caller's CURVE public key,
/// proven by the handshake. Called from several threads at once; the reply's
/// id is set by the RPC socket.
pub type Answer = Box<dyn Fn([u8; 32], DoorRequest) -> DoorReply + Send + Sync>;

/// The running bus and RPC socket. Dropping it stops both.
pub struct Bus {
    publisher: Publisher,
    rpc: RpcServer,
}

impl Bus {
    /// Listens on both endpoints and starts the threads.
    ///
    /// # Errors
    /// If an endpoint is malformed or its port is taken.
    pub fn start(config: BusConfig, answer: Answer) -> Result<Self, NetError> {
        let BusConfig {
            zap,
            listen,
            rpc_listen,
            curve_secret,
        } = config;
        let publisher = Publisher::start(zap.clone(), listen, curve_secret)?;
        let rpc = RpcServer::start(zap, &rpc_listen, &curve_secret, answer)?;
        Ok(Self { publisher, rpc })
    }

    /// Where subscribers connect, with the real port.
    #[must_use]
    pub fn endpoint(&self) -> &str {
        self.publisher.endpoint()
    }

    /// Where callers of the RPC socket connect, with the real port.
    #[must_use]
    pub fn rpc_endpoint(&self) -> &str {
        self.rpc.endpoint()
    }

    /// Queues an encoded `BusFrame` under `topic`. Never blocks: if the
    /// queue is full its oldest frame is dropped and counted.
    pub fn publish(&self, topic: &str, frame: Bytes) {
        self.publisher.publish(topic, frame);
    }

    /// Sends subscribers the last final height, so that they notice a loss.
    pub fn tip_hint(&self, final_height: u64, roster: Option<&dctrl_consensus::Roster>) {
        let hint = TipHint {
            final_height,
            roster_number: roster.map_or(0, |it| it.number),
            roster_hash: roster.map(|it| it.hash().0.to_vec()).unwrap_or_default(),
        };
        self.publish(topic::TIP_HINT, hint.encode_to_vec().into());
    }

    /// Counters since the start.
    #[must_use]
    pub fn stats(&self) -> BusStats {
        BusStats {
            publish: self.publisher.stats(),
            rpc: self.rpc.stats(),
        }
    }

    /// Stops all threads and frees both ports. A request that is being
    /// answered is finished first; requests that wait are given up.
    pub fn stop(self) {
        drop(self);
    }
}
