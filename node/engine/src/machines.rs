//! Which keys may subscribe to the bus and call at the RPC socket, and what each may see: nodes see
//! everything, and registered machines see the topics that concern them.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_ledger::{
    StateRead,
    audience::{self, Reader},
    query,
};
use dctrl_net::zap::{AllowList, Domain};
use dctrl_proto::{
    action::{Tag, has_tag},
    topic::{self, Grants},
    v1::Receipt,
};

use crate::membership::{Membership, MembershipError, curve_key};

/// Keeps the allow-list of the bus equal to the ledger.
pub struct Machines {
    allowed: AllowList,
    /// Nodes of the genesis: those that have left may still follow what everybody may.
    genesis: BTreeSet<[u8; 32]>,
    /// This node's own: its effects follow it, also while it has no seat.
    own: [u8; 32],
}

impl Machines {
    /// The nodes of the genesis, and the nodes and machines in `state`.
    pub fn new(
        allowed: AllowList,
        membership: &Membership,
        own: [u8; 32],
        state: &dyn StateRead,
    ) -> Result<Self, MembershipError> {
        let nodes = membership.genesis.nodes.iter().map(curve_key);
        let machines = Self {
            allowed,
            genesis: nodes.collect::<Result<_, _>>()?,
            own,
        };
        machines.refresh(state);
        Ok(machines)
    }

    /// Checks again after a block that has changed the nodes, or whose actions may have
    /// changed a machine.
    pub(crate) fn after_block(&self, new_nodes: bool, receipts: &[Receipt], state: &dyn StateRead) {
        let changed = receipts
            .iter()
            .any(|it| has_tag(&it.name, Tag::ChangesPeers));
        if new_nodes || changed {
            self.refresh(state);
        }
    }

    /// Checks all of them.
    pub(crate) fn refresh(&self, state: &dyn StateRead) {
        let (of_nodes, of_all) = (grants(&Reader::Officer), grants(&Reader::Anybody));
        let nodes = self.genesis.iter();
        let mut keys: BTreeMap<[u8; 32], Grants> =
            nodes.map(|key| (*key, of_all.clone())).collect();
        let roster = query::roster(state);
        let nodes = roster
            .all()
            .filter_map(|one| one.node.as_ref()?.curve_key.as_slice().try_into().ok());
        keys.extend(nodes.chain([self.own]).map(|key| (key, of_nodes.clone())));
        for machine in query::listening_machines(state) {
            if let Ok(key) = machine.curve_key.try_into() {
                let of_machine = grants(&Reader::Machine(machine.id));
                // Nobody loses anything if another machine names the same key.
                let before = keys.get(&key).cloned().unwrap_or_default();
                let both: BTreeSet<&String> = before.iter().chain(&*of_machine).collect();
                keys.insert(key, both.into_iter().cloned().collect());
            }
        }
        if let Err(error) = self.allowed.replace(Domain::Bus, keys) {
            tracing::error!(%error, "the keys that may use the bus could not be changed");
        }
    }
}

/// What a reader may follow, with the hint that every follower needs.
fn grants(reader: &Reader) -> Grants {
    let topics = audience::topics(reader).into_iter();
    topics.chain([topic::TIP_HINT.to_owned()]).collect()
}
