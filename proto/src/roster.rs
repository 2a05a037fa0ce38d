//! Finds nodes in a roster, whether they vote or not.

use crate::v1::{Node, NodeRoster, Recovery, RosterNode};

/// Fewer voters than this cannot tolerate a failure.
pub const VOTERS_MIN: usize = 4;

impl RosterNode {
    /// The node's name.
    #[must_use]
    pub fn name(&self) -> &str {
        self.node.as_ref().map_or("", |node| &node.name)
    }

    /// The node's key.
    #[must_use]
    pub fn key(&self) -> &[u8] {
        self.node.as_ref().map_or(&[], |node| &node.key)
    }
}

impl NodeRoster {
    /// The voters, and then the standbys.
    pub fn all(&self) -> impl Iterator<Item = &RosterNode> {
        self.nodes.iter().chain(&self.standbys)
    }

    /// The voter or standby with this key.
    #[must_use]
    pub fn with_key(&self, key: &[u8]) -> Option<&RosterNode> {
        self.all().find(|one| one.key() == key)
    }

    /// The nodes that a machine connects to. Standbys are among them if one may take over.
    pub fn followed(&self) -> impl Iterator<Item = &Node> {
        let count = if self.nodes.len() == 1 {
            usize::MAX
        } else {
            self.nodes.len()
        };
        self.all().take(count).filter_map(|one| one.node.as_ref())
    }

    /// The recovery that has made this roster, if one has.
    #[must_use]
    pub fn recovery(&self) -> Option<&Recovery> {
        self.changes
            .iter()
            .find_map(|change| change.recovery.as_ref())
    }
}
