//! Which nodes gossip connects to, and where.

use dctrl_consensus::PublicKey;
use dctrl_host::settings::Detours;
use dctrl_ledger::{StateRead, query};
use dctrl_net::gossip::Peer;
use dctrl_proto::v1::{Node, NodeRoster};

/// What this node knows of its peers besides the ledger.
#[derive(Clone, Debug, Default)]
pub struct PeerList {
    /// Other ways to reach some of them.
    pub detours: Detours,
    /// The roster as it was when this node was invited. Until the node has caught up with it, its
    /// nodes are peers, too, since those of the genesis may all be gone.
    pub invited_to: Option<NodeRoster>,
}

impl PeerList {
    /// The peers while the roster with this number lasts, or the present one if that is not known.
    #[must_use]
    pub fn at(&self, state: &dyn StateRead, number: u64) -> Vec<Peer> {
        let after = number
            .checked_sub(1)
            .map(|before| before.to_string())
            .unwrap_or_default();
        let page = query::rosters(state, 1, &after)
            .map(|page| page.rows)
            .unwrap_or_default();
        let found = page.into_iter().find(|roster| roster.number == number);
        self.of(&found.unwrap_or_else(|| query::roster(state)))
    }

    /// The peers while this roster lasts.
    #[must_use]
    pub fn of(&self, roster: &NodeRoster) -> Vec<Peer> {
        let later = self
            .invited_to
            .iter()
            .filter(|later| later.number > roster.number);
        let heard = later
            .chain([roster])
            .flat_map(NodeRoster::all)
            .filter_map(|one| one.node.as_ref());
        let shut_out = roster.shut_out.iter().map(|node| (node, true));
        let mut peers: Vec<Peer> = Vec::new();
        for peer in heard
            .map(|node| (node, false))
            .chain(shut_out)
            .filter_map(|(node, is_shut_out)| self.peer(node, is_shut_out))
        {
            if !peers
                .iter()
                .any(|known| known.key == peer.key || known.curve_public == peer.curve_public)
            {
                peers.push(peer);
            }
        }
        peers
    }

    fn peer(&self, node: &Node, is_shut_out: bool) -> Option<Peer> {
        Some(Peer {
            key: PublicKey(node.key.as_slice().try_into().ok()?),
            endpoint: self.detours.lead(&node.gossip_endpoint).to_owned(),
            curve_public: node.curve_key.as_slice().try_into().ok()?,
            is_shut_out,
        })
    }
}
