//! Opens a follower's connections.

use dctrl_proto::topic;
use zmq::{Context, Socket, SocketType};

use super::{FollowError, Follower, Link};
use crate::follow::federation::NodeEndpoint;
use crate::follow::socket::{LOST_AFTER, Useless, connect};

impl Follower {
    /// The nodes that have been silent for so long that they will soon be dialled again.
    #[must_use]
    pub fn silent_nodes(&self) -> Vec<NodeEndpoint> {
        let silent = self
            .links
            .iter()
            .filter(|link| link.silent.has_lasted(LOST_AFTER / 2));
        silent.map(|link| link.endpoint.clone()).collect()
    }
}

/// What sockets are opened with.
pub(super) struct Dial {
    pub(super) context: Context,
    pub(super) curve_secret: [u8; 32],
}

impl Dial {
    pub(super) fn open(
        &self,
        endpoint: NodeEndpoint,
        topics: &[String],
    ) -> Result<Link, FollowError> {
        let bus = self.connect(SocketType::SUB, &endpoint, &endpoint.bus)?;
        for topic in topics {
            bus.set_subscribe(&topic::wire_subscription(topic))?;
        }
        if topics.is_empty() {
            bus.set_subscribe(b"")?;
        }
        let own = topic::own(&dctrl_auth::curve_public_of(&self.curve_secret));
        for topic in [topic::TIP_HINT, &own] {
            bus.set_subscribe(&topic::wire(topic))?;
        }
        let rpc = self.rpc(&endpoint)?;
        Ok(Link {
            endpoint,
            bus,
            rpc,
            silent: Useless::default(),
            shut: Useless::default(),
        })
    }

    pub(super) fn rpc(&self, endpoint: &NodeEndpoint) -> zmq::Result<Socket> {
        self.connect(SocketType::DEALER, endpoint, &endpoint.rpc)
    }

    fn connect(
        &self,
        kind: SocketType,
        endpoint: &NodeEndpoint,
        address: &str,
    ) -> zmq::Result<Socket> {
        connect(
            &self.context,
            kind,
            address,
            &endpoint.curve_public,
            &self.curve_secret,
        )
    }
}
