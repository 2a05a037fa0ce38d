//! Follow the federation's bus: subscribe, verify, replay, submit.
//!
//! The client side of a node's bus and RPC socket, for effects and machine agents.
//! [`Follower`] hands out each certified frame once, in order per topic;
//! [`RpcClient`] hands in signed actions. Both speak CurveZMQ with pinned server
//! keys and move to the next node when one does not answer.
//!
//! Invariants
//! - Every delivered frame is covered by a certificate of the roster and a Merkle path
//!   ([`verify`]). A dishonest node can only withhold frames.
//! - The roster of today is reached from that of the genesis step by step, each
//!   signed by a quorum of the one before ([`Rosters`]).
//! - If one node withholds a frame, another replays it. Each frame names the previous frame of its
//!   topic, so the follower detects a gap and requests it.
//! - The follower does not wait for pruned frames. If a quorum of the followed nodes has pruned the
//!   next one, [`Follower::forgotten`] reports where it could resume. The caller may then call
//!   [`Follower::skip_to`], after reading the records ([`RpcClient::facts`]) or without.
//! - An event of any length is delivered. One that is too long for the bus is
//!   replayed in several message parts, and verified like any other.
//! - Every buffer is bounded. A frame that does not fit is dropped and counted, and comes back by
//!   replay.
//!
//! Deliberately absent: threads (the caller's thread drives [`Follower::next`]),
//! storage of positions, and knowledge of any event's meaning.

mod bell;
mod counters;
mod crash;
pub mod discovery;
mod federation;
mod follower;
mod hints;
mod node_endpoints;
mod position;
mod replay;
mod rosters;
mod rpc;
pub mod sequence;
mod socket;
#[cfg(any(test, feature = "testing"))]
pub mod testing;
#[cfg(test)]
mod tests;
pub mod verify;

pub use bell::{Bell, Waker};
pub use counters::Counters;
pub use crash::CRASH_POINTS;
pub use federation::{Federation, FederationError, NodeEndpoint};
pub use follower::{FollowError, Follower, FollowerConfig};
pub use hints::Hints;
pub use node_endpoints::NodeEndpoints;
pub use position::{Position, Verified};
pub use replay::Forgotten;
pub use rosters::{Rosters, RostersError, StepError};
pub use rpc::{RpcClient, RpcError};
