//! Keeps the further chains in line with the main one: starts and stops them, tells them the
//! machines, and anchors them.

use std::{collections::BTreeMap, sync::Arc, time::Duration};

use dctrl_api::NodeClient;
use dctrl_ledger::{
    query::{self, ChainDuty},
    side,
};
use dctrl_proto::{
    action::signing_bytes,
    side::{MACHINE, body},
    v1::{ChainsAnchor, NodeRoster, SignedAction},
};
use prost::Message;
use tokio::{
    sync::oneshot,
    task::{JoinHandle, spawn_blocking},
    time::{sleep, timeout},
};

use super::{Chains, Entrance, Founder};
use crate::{admission::wall_clock_ms, engine::Engine};

const PAUSE: Duration = Duration::from_secs(1);
/// Before a chain that has failed is started again, and before what was said is said again.
const AGAIN_MS: u64 = 10_000;

/// One chain, as this task knows it.
#[derive(Default)]
struct Tended {
    engine: Option<Engine>,
    /// Where its nodes were reached when it started.
    endpoints: Vec<String>,
    started_ms: u64,
    said_ms: u64,
    /// Since when a block has waited for its anchor.
    waits_ms: Option<u64>,
}

/// The task.
pub struct Tending {
    stop: oneshot::Sender<()>,
    task: JoinHandle<()>,
}

struct Tender {
    chains: Chains,
    founder: Arc<Founder>,
    client: NodeClient,
}

impl Tending {
    /// Starts and stops side chains as the ledger says.
    pub fn start(chains: Chains, founder: Founder, client: NodeClient) -> Self {
        let (stop, stopped) = oneshot::channel();
        let founder = Arc::new(founder);
        let tender = Tender {
            chains,
            founder,
            client,
        };
        let task = tokio::spawn(async move {
            let mut all = BTreeMap::new();
            tokio::select! {
                () = tender.run(&mut all) => {}
                _ = stopped => {}
            }
            for (name, mut one) in all {
                tender.stop(&name, &mut one).await;
            }
        });
        Self { stop, task }
    }

    /// Stops all side chains.
    pub async fn stop(self) {
        drop(self.stop);
        let _ = timeout(crate::stopping::ACTOR, self.task).await;
    }
}

impl Tender {
    async fn run(&self, all: &mut BTreeMap<String, Tended>) {
        let (mut progress, key) = (
            self.client.service.gateway().progress.clone(),
            self.client.identity.public_key(),
        );
        loop {
            progress.mark_unchanged();
            let read = self
                .client
                .read(move |state, _| (query::chains_of(state, &key), query::roster(state)));
            let (mut duties, present) = read.await;
            duties.retain(|duty| !duty.chain.closed);
            for (name, mut one) in Vec::from_iter(all.extract_if(.., |name, _| {
                duties.iter().all(|duty| duty.chain.name != *name)
            })) {
                self.stop(&name, &mut one).await;
            }
            for duty in &duties {
                self.tend(
                    all.entry(duty.chain.name.clone()).or_default(),
                    duty,
                    &present,
                )
                .await;
            }
            if duties.is_empty() && progress.changed().await.is_err() {
                return;
            }
            sleep(PAUSE).await;
        }
    }

    /// Says why it had ended by itself.
    async fn stop(&self, name: &str, one: &mut Tended) -> Option<String> {
        self.chains.all().remove(name);
        let engine = one.engine.take()?;
        spawn_blocking(move || engine.stop())
            .await
            .ok()?
            .err()
            .map(|error| error.to_string())
    }

    async fn tend(&self, one: &mut Tended, duty: &ChainDuty, present: &NodeRoster) {
        let (name, now_ms) = (&duty.chain.name, wall_clock_ms());
        if one.engine.as_ref().is_some_and(Engine::has_ended) {
            let why = self.stop(name, one).await.unwrap_or_default();
            tracing::error!(chain = name, why, "a further chain has ended");
            self.chains.all().insert(name.clone(), Err(why));
        }
        let (names, nodes) = (
            duty.chain.names(),
            present.nodes.iter().filter_map(|it| it.node.as_ref()),
        );
        let own = nodes.filter(|node| names.contains(&node.name.as_str()));
        let endpoints: Vec<_> = own.map(|node| node.gossip_endpoint.clone()).collect();
        if endpoints != one.endpoints {
            self.stop(name, one).await;
            (one.endpoints, one.started_ms) = (endpoints, 0);
        }
        if one.engine.is_none() && one.started_ms + AGAIN_MS <= now_ms {
            one.started_ms = now_ms;
            let (founder, folder) = (Arc::clone(&self.founder), self.chains.folder.join(name));
            let (chain, present) = (duty.chain.clone(), present.clone());
            let started = spawn_blocking(move || founder.start(&folder, &chain, &present)).await;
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
            self.tell(one, duty, &entrance);
            self.anchor(one, duty, &entrance).await;
        }
    }

    fn tell(&self, one: &mut Tended, duty: &ChainDuty, entrance: &Entrance) {
        let (identity, now_ms) = (&self.client.identity, wall_clock_ms());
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
            };
            if let Err(refusal) = entrance.pipeline.submit(signed.encode_to_vec().into()) {
                tracing::debug!(%refusal, "a further chain does not take a machine's key now");
            }
        }
    }

    async fn anchor(&self, one: &mut Tended, duty: &ChainDuty, entrance: &Entrance) {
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
        let (Some(certificate), now_ms) = (newest(), wall_clock_ms()) else {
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
