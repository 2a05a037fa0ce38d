//! Keeps the side chains in line with the main chain: starts and stops them, passes on the keys of
//! their machines, and anchors them.

use std::{collections::BTreeMap, sync::Arc, time::Duration};

use dctrl_api::NodeClient;
use dctrl_client::worker::{Context, Error, Next, Worker};
use dctrl_host::clock;
use dctrl_ledger::{
    query::{self, ChainDuty},
    side,
};
use dctrl_proto::{
    action::signing_bytes,
    protocol_version::Change,
    side::{KEPT_MS, MACHINE, body, term_ms, term_name},
    v1::{ChainsAnchor, NodeRoster, RosterNode, SignedAction},
};
use dctrl_store::SideStores;
use prost::Message;
use tokio::task::spawn_blocking;

use super::{Chains, Entrance, Founder};
use crate::engine::Engine;

/// How often running side chains are checked: their blocks do not wake this worker.
const CHECK_EVERY: Duration = Duration::from_secs(1);
/// How long all side chains may take to stop; less than the node waits for a worker.
const STOP_GRACE: Duration = Duration::from_secs(4);
/// Before a chain that has failed is started again, and before what was said is said again.
const AGAIN_MS: u64 = 10_000;

/// One chain, as this worker knows it.
#[derive(Default)]
struct Supervised {
    engine: Option<Engine>,
    /// The term that it was started for, and how its nodes were reached then.
    term: String,
    endpoints: Vec<(String, Vec<u8>)>,
    started_ms: u64,
    said_ms: u64,
    /// Since when a block has waited for its anchor.
    waits_ms: Option<u64>,
}

impl Supervised {
    /// Notes the term, and where the nodes with these names are now. Returns true if that has changed:
    /// the chain must then be stopped, and may start again at once.
    fn note(&mut self, term: String, names: &[&str], present: &NodeRoster) -> bool {
        let nodes = present.nodes.iter().filter_map(|it| it.node.as_ref());
        let own = nodes.filter(|node| names.contains(&node.name.as_str()));
        let endpoints: Vec<_> = own
            .map(|node| (node.gossip_endpoint.clone(), node.curve_key.clone()))
            .collect();
        let has_moved = endpoints != self.endpoints || term != self.term;
        if has_moved {
            (self.term, self.endpoints) = (term, endpoints);
            (self.started_ms, self.said_ms) = (0, 0);
        }
        has_moved
    }
}

/// Deletes the terms that had ended so long before `now_ms` that none of their readings is kept.
fn forget_old_terms(stores: &SideStores, name: &str, now_ms: u64) {
    let mut terms = Vec::from_iter(stores.names().iter().filter_map(|it| term_ms(name, it)));
    terms.sort_unstable();
    for pair in terms.windows(2).filter(|pair| pair[1] + KEPT_MS < now_ms) {
        if let Err(error) = stores.remove(&term_name(name, pair[0])) {
            tracing::warn!(%error, name, "an old term of a side chain cannot be deleted");
        }
    }
}

/// The worker for side chains. New blocks wake it.
pub struct SideChainWorker {
    supervisor: Supervisor,
    all: BTreeMap<String, Supervised>,
}

struct Supervisor {
    chains: Chains,
    founder: Arc<Founder>,
    client: NodeClient,
}

impl SideChainWorker {
    /// A worker that starts side chains with `founder`, and lists them in `chains`.
    #[must_use]
    pub fn new(chains: Chains, founder: Founder, client: NodeClient) -> Self {
        let founder = Arc::new(founder);
        Self {
            supervisor: Supervisor {
                chains,
                founder,
                client,
            },
            all: BTreeMap::new(),
        }
    }
}

impl Worker for SideChainWorker {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        context.block_on(async { Ok(self.supervisor.reconcile(&mut self.all).await) })
    }

    fn finish(&mut self, context: &Context) {
        context.block_on_with_grace(STOP_GRACE, async {
            for (name, one) in &mut self.all {
                self.supervisor.stop(name, one).await;
            }
        });
    }
}

impl Supervisor {
    async fn reconcile(&self, all: &mut BTreeMap<String, Supervised>) -> Next {
        let key = self.client.identity.public_key();
        let read = self.client.read(move |state, _| {
            (
                query::chains_of(state, &key),
                query::roster(state),
                query::meta(state).rules,
            )
        });
        let (mut duties, present, rules) = read.await;
        let follows_nodes = Change::SideChainsFollowNodes.is_in(rules);
        // A node on a new disk waits for the term that names this one.
        let instance = self.founder.disk.instance();
        let is_here = |one: &RosterNode| one.key() == key && Some(one.instance) == instance;
        duties.retain(|duty| {
            !duty.chain.closed && (!follows_nodes || duty.chain.nodes.iter().any(is_here))
        });
        for (name, mut one) in Vec::from_iter(all.extract_if(.., |name, _| {
            duties.iter().all(|duty| duty.chain.name != *name)
        })) {
            self.stop(&name, &mut one).await;
        }
        for duty in &duties {
            let one = all.entry(duty.chain.name.clone()).or_default();
            self.supervise(one, duty, &present).await;
        }
        if duties.is_empty() {
            Next::Idle
        } else {
            Next::Pause(CHECK_EVERY)
        }
    }

    /// Says why it had ended by itself.
    async fn stop(&self, name: &str, one: &mut Supervised) -> Option<String> {
        self.chains.all().remove(name);
        let engine = one.engine.take()?;
        spawn_blocking(move || engine.stop())
            .await
            .ok()?
            .err()
            .map(|error| error.to_string())
    }

    async fn supervise(&self, one: &mut Supervised, duty: &ChainDuty, present: &NodeRoster) {
        let (name, now_ms) = (&duty.chain.name, clock::now_ms());
        if one.engine.as_ref().is_some_and(Engine::has_ended) {
            let why = self.stop(name, one).await.unwrap_or_default();
            tracing::error!(chain = name, why, "a side chain has ended");
            self.chains.stores.close(&one.term);
            self.chains.all().insert(name.clone(), Err(why));
        }
        if one.note(duty.chain.term(), &duty.chain.names(), present) {
            self.stop(name, one).await;
        }
        if one.engine.is_none() && one.started_ms + AGAIN_MS <= now_ms {
            one.started_ms = now_ms;
            let (founder, stores) = (Arc::clone(&self.founder), self.chains.stores());
            let main_ms = present
                .since_ms
                .max(duty.chain.anchor.as_ref().map_or(0, |it| it.time_ms));
            let (chain, present) = (duty.chain.clone(), present.clone());
            let started = spawn_blocking(move || {
                forget_old_terms(&stores, &chain.name, main_ms);
                founder.start(&stores, &chain, &present)
            })
            .await;
            let started =
                started
                    .unwrap_or_else(|error| Err(error.into()))
                    .map(|(engine, entrance)| {
                        one.engine = Some(engine);
                        entrance
                    });
            self.chains
                .all()
                .insert(name.clone(), started.map_err(|error| format!("{error:#}")));
        }
        if let Some(entrance) = self.chains.entrance(name) {
            self.announce_machines(one, duty, &entrance);
            self.anchor(one, duty, &entrance).await;
        }
    }

    fn announce_machines(&self, one: &mut Supervised, duty: &ChainDuty, entrance: &Entrance) {
        let (identity, now_ms) = (&self.client.identity, clock::now_ms());
        if now_ms < one.said_ms + AGAIN_MS {
            return;
        }
        for vote in side::unsaid(
            &entrance.store.snapshot(),
            &identity.public_key(),
            &duty.machines,
        ) {
            one.said_ms = now_ms;
            let body = body(&duty.chain.id, MACHINE, now_ms, &vote);
            let signed = SignedAction {
                key: identity.public_key().to_vec(),
                signature: identity.sign(&signing_bytes(&body)).to_vec(),
                body,
                received_at_ms: 0,
            };
            if let Err(refusal) = entrance.pipeline.submit(signed.encode_to_vec().into()) {
                tracing::debug!(%refusal, "a side chain does not take a machine's key now");
            }
        }
    }

    async fn anchor(&self, one: &mut Supervised, duty: &ChainDuty, entrance: &Entrance) {
        let anchored = duty.chain.anchor.as_ref().map_or(0, |it| it.height);
        let newest = || {
            let state = entrance.store.snapshot();
            state
                .certificate(
                    state
                        .final_height()
                        .ok()
                        .filter(|height| *height > anchored)?,
                )
                .ok()?
        };
        let (Some(certificate), now_ms) = (newest(), clock::now_ms()) else {
            one.waits_ms = None;
            return;
        };
        if duty
            .anchor_ms
            .max(*one.waits_ms.get_or_insert(now_ms) + duty.wait_ms)
            <= now_ms
        {
            let name = duty.chain.name.clone();
            if let Err(refusal) = self.client.act(&ChainsAnchor { name, certificate }).await {
                tracing::debug!(%refusal, "an anchor was not taken");
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use dctrl_proto::v1::{Node, RosterNode};

    use super::*;

    fn roster(ports: [u16; 2]) -> NodeRoster {
        let node = |(name, port): (&str, u16)| RosterNode {
            node: Some(Node {
                name: name.to_owned(),
                gossip_endpoint: format!("tcp://192.0.2.1:{port}"),
                ..Node::default()
            }),
            ..RosterNode::default()
        };
        NodeRoster {
            nodes: ["alpha", "bravo"]
                .into_iter()
                .zip(ports)
                .map(node)
                .collect(),
            ..NodeRoster::default()
        }
    }

    #[test]
    fn a_side_chain_restarts_at_once_when_one_of_its_own_nodes_has_a_new_address_or_a_term_begins()
    {
        let mut chain = Supervised::default();
        chain.note("hall".into(), &["alpha"], &roster([7000, 7010]));
        chain.started_ms = 5_000;
        assert!(!chain.note("hall".into(), &["alpha"], &roster([7000, 8010])));
        assert_eq!(chain.started_ms, 5_000);
        assert!(chain.note("hall".into(), &["alpha"], &roster([8000, 8010])));
        assert_eq!(chain.started_ms, 0);
        assert!(!chain.note("hall".into(), &["alpha"], &roster([8000, 8010])));
        assert!(chain.note("hall.7".into(), &["alpha"], &roster([8000, 8010])));
    }

    #[test]
    fn a_term_is_deleted_once_all_its_readings_have_expired() {
        let data = tempfile::tempdir().unwrap();
        let stores = SideStores::new(data.path());
        for name in ["hall", "hall.5", "hall.9", "hall-2"] {
            std::fs::create_dir_all(data.path().join("chains").join(name)).unwrap();
        }
        forget_old_terms(&stores, "hall", KEPT_MS + 7);
        let mut left = stores.names();
        left.sort();
        assert_eq!(left, ["hall-2", "hall.5", "hall.9"]);
    }
}
