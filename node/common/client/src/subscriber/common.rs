//! What a subscriber needs to take part in the federation.

use std::sync::Arc;

use crate::follow::{Federation, Follower, FollowerConfig, Position, Rosters, RpcClient};
use dctrl_auth::Identity;
use dctrl_consensus::PublicKey;

use crate::subscriber::frames::Feed;
use crate::worker::{Health, StartError, Stop};

/// The present time, milliseconds since the Unix epoch.
pub type Clock = Arc<dyn Fn() -> u64 + Send + Sync>;

/// Returns the ledger's seat for this identity, if it is a node. A seat may be assigned while the
/// workers run.
pub type Seat = Arc<dyn Fn() -> Option<u32> + Send + Sync>;

/// What every subscriber needs to take part in the federation.
#[derive(Clone)]
pub struct Common {
    /// The process's ZeroMQ context.
    pub context: zmq::Context,
    /// The federation, with its nodes where they were at the start.
    pub federation: Federation,
    /// The rosters whose certificates count.
    pub rosters: Rosters,
    /// Positions in `federation` of the nodes to follow and to submit to: usually just this node.
    pub nodes: Vec<usize>,
    /// Signs the actions; the node's own key for observations.
    pub identity: Arc<Identity>,
    /// The seat of the identity that signs.
    pub seat: Seat,
    /// The node's clock.
    pub clock: Clock,
}

impl Common {
    /// The node's current records of `topics`, and what happens since then.
    ///
    /// # Errors
    /// The bus cannot be joined.
    pub fn feed(
        &self,
        topics: &[&str],
        health: &Health,
        stop: &Arc<Stop>,
    ) -> Result<Feed, StartError> {
        // It is sent to where the records end before it is asked for anything.
        let follower = self.follow(topics, Position::default())?;
        stop.wakes_follower(&follower);
        let topics = topics.iter().map(|topic| (*topic).to_owned()).collect();
        Ok(Feed::new(
            topics,
            self.rpc(),
            follower,
            health.clone(),
            stop.clone(),
        ))
    }

    /// Follows `topics` from after a position.
    ///
    /// # Errors
    /// The bus cannot be joined.
    pub fn follow(&self, topics: &[&str], after: Position) -> Result<Follower, StartError> {
        Ok(Follower::start(FollowerConfig {
            context: self.context.clone(),
            federation: self.federation.clone(),
            rosters: self.rosters.clone(),
            nodes: self.nodes.clone(),
            curve_secret: self.identity.curve_secret(),
            topics: topics.iter().map(|topic| (*topic).to_owned()).collect(),
            after,
        })?)
    }

    /// The RPC socket of the nodes to submit to.
    #[must_use]
    pub fn rpc(&self) -> RpcClient {
        RpcClient::connect(
            self.context.clone(),
            &self.federation,
            &self.nodes,
            self.identity.curve_secret(),
        )
        .among(self.rosters.clone())
    }

    /// The present roster position of the identity that signs, if it is a
    /// node's. Votes are by seat instead.
    #[must_use]
    pub fn own_index(&self) -> Option<u32> {
        let key = PublicKey(self.identity.public_key());
        let index = self.rosters.index_of(&key)?;
        Some(u32::from(index.0))
    }
}
