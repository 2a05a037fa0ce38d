//! Who is who: the genesis file, and this node's position in it.

use std::path::Path;

use dctrl_auth::Identity;
use dctrl_consensus::{ClusterId, Digest, NodeIndex, PublicKey, Roster, RosterError, RosterMember};
use dctrl_host::settings::{GenesisError, read_genesis};
use dctrl_proto::{
    genesis::cluster_id,
    v1::{Genesis, Node},
};
use thiserror::Error;

/// The federation as its genesis says, and which of its nodes this one is.
#[derive(Debug, Clone)]
pub struct Membership {
    /// The contents of the genesis file.
    pub genesis: Genesis,
    /// The federation's identity.
    pub cluster: [u8; 32],
    /// Voters of the first epoch.
    pub roster: Roster,
    /// This node; `None` if it came later than the genesis.
    pub me: Option<NodeIndex>,
}

/// Why the genesis cannot be used.
#[derive(Debug, Error)]
pub enum MembershipError {
    /// The genesis file cannot be read or parsed.
    #[error(transparent)]
    Genesis(#[from] GenesisError),
    /// A node's key is not 32 bytes long.
    #[error("the key of node {name} has {length} bytes, not 32")]
    KeyLength {
        /// The node.
        name: String,
        /// The key's actual length.
        length: usize,
    },
    /// The roster breaks a rule of the consensus core.
    #[error("the nodes of the genesis make no roster: {0}")]
    Roster(#[from] RosterError),
    /// This node's key is not in the genesis.
    #[error(
        "the key file's public key {key} belongs to no node of the genesis; its nodes are {nodes}. \
         A node that joins later says so with gossip.join = true"
    )]
    NotAMember {
        /// This node's public key.
        key: String,
        /// The names of the nodes in the genesis.
        nodes: String,
    },
}

impl Membership {
    /// Reads the genesis and finds the node that `identity` belongs to. One
    /// that `joins` later need not be there.
    ///
    /// # Errors
    /// A file that cannot be read or understood, or without this node.
    pub fn load(path: &Path, identity: &Identity, joins: bool) -> Result<Self, MembershipError> {
        let genesis: Genesis = read_genesis(path)?;
        let roster = roster_of(&genesis)?;
        let me = roster.index_of(&PublicKey(identity.public_key()));
        if me.is_none() && !joins {
            return Err(MembershipError::NotAMember {
                key: hex::encode(identity.public_key()),
                nodes: genesis
                    .nodes
                    .iter()
                    .map(|node| node.name.as_str())
                    .collect::<Vec<_>>()
                    .join(", "),
            });
        }
        Ok(Self {
            cluster: cluster_id(&genesis),
            genesis,
            roster,
            me,
        })
    }

    /// The membership of a program that has no seat in the roster.
    pub fn of_stranger(genesis: Genesis) -> Result<Self, MembershipError> {
        Ok(Self {
            cluster: cluster_id(&genesis),
            roster: roster_of(&genesis)?,
            genesis,
            me: None,
        })
    }

    /// The federation's identity as the consensus core takes it.
    #[must_use]
    pub fn cluster_id(&self) -> ClusterId {
        ClusterId(Digest(self.cluster))
    }
}

/// The roster that the federation starts with.
///
/// # Errors
/// If the nodes of the genesis do not form a roster.
pub fn roster_of(genesis: &Genesis) -> Result<Roster, MembershipError> {
    let mut members = Vec::with_capacity(genesis.nodes.len());
    for node in &genesis.nodes {
        let key =
            <[u8; 32]>::try_from(node.key.as_slice()).map_err(|_| MembershipError::KeyLength {
                name: node.name.clone(),
                length: node.key.len(),
            })?;
        members.push(RosterMember::new(node.name.clone(), PublicKey(key)));
    }
    Ok(Roster::new(0, members)?)
}

/// A node's CURVE key.
pub(crate) fn curve_key(node: &Node) -> Result<[u8; 32], MembershipError> {
    <[u8; 32]>::try_from(node.curve_key.as_slice()).map_err(|_| MembershipError::KeyLength {
        name: node.name.clone(),
        length: node.curve_key.len(),
    })
}
