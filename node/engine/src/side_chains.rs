//! The side chains that this node is part of: each an engine with a store and threads of its
//! own, so that the main one waits for none of them.

mod engine;
mod worker;

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use dctrl_api::SideTrouble;
use dctrl_consensus::{PublicKey, SILENCE_MAX, Standing, Summary, Timestamp};
use dctrl_host::clock;
use dctrl_ledger::side;
use dctrl_proto::v1::{ReadingsRecorded, RecordReadings, Refusal, RefusalCode, SideChain};
use dctrl_store::{SideStores, Store};
use prost::Message;
use serde::Deserialize;

use crate::pipeline::PipelineHandle;

pub use engine::Founder;
pub use worker::SideChainWorker;

/// The keys of `[chains]`.
#[derive(Debug, Clone, Deserialize)]
pub struct ChainsConfig {
    /// Whether this node runs the side chains that list it.
    pub run: bool,
}

/// The ways into a chain that runs.
#[derive(Clone)]
struct Entrance {
    chain: SideChain,
    store: Store,
    pipeline: PipelineHandle,
    summary: Arc<Mutex<Summary>>,
    me: PublicKey,
}

impl Entrance {
    fn trouble(&self) -> Option<SideTrouble> {
        let summary = self.summary.lock().unwrap_or_else(PoisonError::into_inner);
        let now = Timestamp(clock::now_ns());
        let nodes = self.chain.nodes.iter().zip(&summary.last_heard);
        let silent = nodes.filter(|(node, heard)| {
            node.key() != self.me.0 && heard.is_none_or(|at| now.since(at) > SILENCE_MAX)
        });
        let names = silent.map(|(node, _)| node.name().to_owned());
        matches!(
            summary.standing(now),
            Standing::NoQuorum | Standing::Stalled
        )
        .then(|| SideTrouble::Stalled(names.collect()))
    }
}

/// The side chains by name, each either running or with the reason why not. Clones share them.
#[derive(Clone)]
pub struct Chains {
    stores: SideStores,
    all: Arc<Mutex<BTreeMap<String, Result<Entrance, String>>>>,
}

impl Chains {
    /// Keeps the side chains in the data folder, so that they are on the disk that the roster
    /// names.
    pub fn new(data: &std::path::Path) -> Self {
        Self {
            stores: SideStores::new(data),
            all: Arc::default(),
        }
    }

    fn all(&self) -> MutexGuard<'_, BTreeMap<String, Result<Entrance, String>>> {
        self.all.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn entrance(&self, name: &str) -> Option<Entrance> {
        self.all().get(name)?.clone().ok()
    }

    /// What is wrong with the side chains, for the status.
    pub fn troubles(&self) -> Vec<(String, SideTrouble)> {
        let trouble = |(name, it): (&String, &Result<Entrance, String>)| match it {
            Ok(entrance) => Some((name.clone(), entrance.trouble()?)),
            Err(why) => Some((name.clone(), SideTrouble::Failed(why.clone()))),
        };
        self.all().iter().filter_map(trouble).collect()
    }

    /// The stores of all terms that this node has run.
    pub fn stores(&self) -> SideStores {
        self.stores.clone()
    }

    /// Submits a machine's signed readings, or confirms that they are already stored.
    pub fn record(&self, asked: RecordReadings) -> Result<ReadingsRecorded, Refusal> {
        let unknown = || {
            Refusal::rule(
                RefusalCode::Notfound,
                "chain",
                "This node runs no such chain.",
            )
        };
        let it = self.entrance(&asked.chain).ok_or_else(unknown)?;
        let (state, signed) = (it.store.snapshot(), asked.signed.unwrap_or_default());
        // What is ordered stays so, and its certificate follows.
        let kept = side::has(&it.chain, &state, clock::now_ms(), &signed)?;
        if !kept {
            it.pipeline.submit(signed.encode_to_vec().into())?;
        }
        Ok(ReadingsRecorded { kept })
    }
}
