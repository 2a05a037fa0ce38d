//! Which keys may subscribe to the bus and call at the RPC socket, and what each may see: nodes see
//! everything, and registered machines and API keys see the topics that concern them.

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
    /// The last change of the API keys that the list reflects.
    api_keys_changed: u64,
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
        let mut machines = Self {
            allowed,
            genesis: nodes.collect::<Result<_, _>>()?,
            own,
            api_keys_changed: 0,
        };
        machines.refresh(state);
        Ok(machines)
    }

    /// Checks again after a block that has changed the nodes or API keys, or whose actions may have
    /// changed a machine.
    pub(crate) fn after_block(
        &mut self,
        new_nodes: bool,
        receipts: &[Receipt],
        state: &dyn StateRead,
    ) {
        let changed = receipts
            .iter()
            .any(|it| has_tag(&it.name, Tag::ChangesPeers));
        // A program may subscribe without ever asking for anything.
        for key in self.allowed.take_connected() {
            query::api_key_on_bus(state, &key, dctrl_host::clock::now_ms());
        }
        if new_nodes || changed || query::api_keys_changed(state) != self.api_keys_changed {
            self.refresh(state);
        }
    }

    /// Checks all of them.
    pub(crate) fn refresh(&mut self, state: &dyn StateRead) {
        self.api_keys_changed = query::api_keys_changed(state);
        let (of_nodes, of_all) = (grants(&Reader::Officer), grants(&Reader::Anybody));
        let nodes = self.genesis.iter();
        let mut keys: BTreeMap<[u8; 32], Grants> =
            nodes.map(|key| (*key, of_all.clone())).collect();
        let roster = query::roster(state);
        let nodes = roster
            .all()
            .filter_map(|one| one.node.as_ref()?.curve_key.as_slice().try_into().ok());
        keys.extend(nodes.chain([self.own]).map(|key| (key, of_nodes.clone())));
        let machines = query::listening_machines(state)
            .map(|it| (it.curve_key, grants(&Reader::Machine(it.id))));
        let programs = query::api_key_subscriptions(state)
            .into_iter()
            .map(|(key, own)| (key, [&own[..], &of_all].concat().into()));
        for (key, granted) in machines.chain(programs) {
            if let Ok(key) = key.try_into() {
                // Nobody loses anything if another machine or program names the same key.
                let before = keys.get(&key).cloned().unwrap_or_default();
                let both: BTreeSet<&String> = before.iter().chain(&*granted).collect();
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
