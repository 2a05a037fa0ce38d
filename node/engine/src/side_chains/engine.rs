//! Starts the engine of one side chain.

use std::sync::Arc;

use anyhow::Context as _;
use dctrl_auth::Identity;
use dctrl_consensus::{
    Block, Config as CoreConfig, Digest, Ed25519Signer, PublicKey, event::PayloadDigest,
};
use dctrl_host::settings::Detours;
use dctrl_ledger::{BlockInput, StateRead, replay, side};
use dctrl_net::{
    gossip::Peer,
    zap::{AllowList, Zap},
};
use dctrl_pipeline::{Application, Execution};
use dctrl_proto::v1::{NodeRoster, SideChain};
use dctrl_store::SideStores;

use super::Entrance;
use crate::{
    disk::Disk,
    disk_space::Space,
    engine::{Engine, Idle, Keeping, Network},
    peers::PeerList,
    pipeline::{Meters, PipelineError, Worth},
};

/// The settings that each side chain inherits from the main chain.
pub struct Founder {
    /// The gossip endpoint, from which each side chain derives its own.
    pub listen: String,
    /// Other ways to reach some peers.
    pub detours: Detours,
    /// Which blocks are kept.
    pub keep_blocks: dctrl_store::Retention,
    /// How often a state is kept for peers to take over.
    pub state_every_s: u64,
    /// The main chain's consensus settings.
    pub core: CoreConfig,
    /// The node's key.
    pub identity: Arc<Identity>,
    /// Identifies the node's disk, whose number may change while it runs.
    pub disk: Disk,
    /// Whether the disk has space left.
    pub space: Space,
}

struct Ledger(SideChain);

impl Application for Ledger {
    type Notice = ();
    type Peer = Peer;
    type Error = PipelineError;

    // A side chain has no protocol versions, so it keeps the digests that it began with.
    const DIGEST_KIND: PayloadDigest = PayloadDigest::OfBytes;

    fn execute(&mut self, block: &Block, state: &dyn StateRead) -> Execution<()> {
        let transactions: Vec<&[u8]> = block
            .transactions
            .iter()
            .map(|one| one.bytes.as_ref())
            .collect();
        let input = BlockInput {
            height: block.index,
            time_ms: block.time.as_millis(),
            transactions: &transactions,
        };
        let applied = side::apply(&self.0, state, &input);
        Execution {
            changes: applied.changes,
            outputs: applied.outputs,
            state_digest: Digest(applied.state_digest),
            next_roster: None,
            deferred: Vec::new(),
            notice: (),
        }
    }

    fn durable(&mut self, _: u64, (): ()) {}

    fn taken_over(&mut self, _: u64, _: &dyn StateRead) {}

    fn certified(&mut self, _: u64) -> Result<(), PipelineError> {
        Ok(())
    }
}

impl Founder {
    /// Its nodes are reached where the main chain has them now.
    fn network(&self, chain: &SideChain, present: &NodeRoster) -> anyhow::Result<Network> {
        let mut nodes = chain.nodes.clone();
        for node in nodes.iter_mut().filter_map(|one| one.node.as_mut()) {
            let mut now = present.nodes.iter().filter_map(|one| one.node.as_ref());
            if let Some(now) = now.find(|now| now.key == node.key) {
                node.clone_from(now);
            }
            node.gossip_endpoint = chain
                .endpoint(&node.gossip_endpoint)
                .context("a node has no port for it")?;
        }
        Ok(Network {
            zap: Zap::start(&zmq::Context::new(), AllowList::new())?,
            me: PublicKey(self.identity.public_key()),
            listen: chain
                .endpoint(&self.listen)
                .context("gossip.listen leaves no port for it")?,
            curve_secret: self.identity.curve_secret(),
            peers: PeerList {
                detours: self.detours.clone(),
                invited_to: None,
            }
            .of(&NodeRoster {
                nodes,
                ..NodeRoster::default()
            }),
            encrypted: true,
            check_threads: 1,
            // The nodes begin a term one after the other, and must not take the last one's messages for it.
            label: Vec::from_iter(
                chain
                    .term_ms
                    .to_be_bytes()
                    .into_iter()
                    .filter(|_| chain.term_ms > 0),
            ),
        })
    }

    pub(super) fn start(
        &self,
        stores: &SideStores,
        chain: &SideChain,
        present: &NodeRoster,
    ) -> anyhow::Result<(Engine, Entrance)> {
        let store = stores.get(&chain.term())?;
        if store.snapshot().executed()?.is_none() {
            let mut batch = store.begin();
            batch.executed(0);
            store.commit(batch)?;
        }
        let core = CoreConfig {
            cluster: replay::cluster(&dctrl_proto::side::id(
                &self.core.cluster.0.0,
                &chain.term(),
            )),
            instance: self.disk.instance().unwrap_or(self.core.instance),
            roster: replay::roster(0, &chain.nodes).context("its nodes are no roster")?,
            ..self.core.clone()
        };
        let idle = Idle::restore(
            store.clone(),
            core,
            Box::new(Ed25519Signer::from_seed(&self.identity.seed())),
        )?;
        let (pipeline, summary) = (idle.handle(), idle.summary());
        pipeline.refuse_where_full(self.space.clone());
        let keeping = Keeping {
            blocks: self.keep_blocks,
            worth: Some(Worth::since(
                &store,
                self.state_every_s.saturating_mul(1000),
            )?),
        };
        let engine = idle.start(
            self.network(chain, present)?,
            Ledger(chain.clone()),
            Meters::default(),
            keeping,
        )?;
        let chain = chain.clone();
        Ok((
            engine,
            Entrance {
                chain,
                store,
                pipeline,
                summary,
                me: PublicKey(self.identity.public_key()),
            },
        ))
    }
}
