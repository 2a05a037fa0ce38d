//! The side chains that this node is part of: each an engine with a store and threads of its
//! own, so that the main one waits for none of them.

mod engine;
mod worker;

use std::{
    collections::BTreeMap,
    path::PathBuf,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use dctrl_api::SideStores;
use dctrl_host::clock;
use dctrl_ledger::side;
use dctrl_proto::v1::{ReadingsRecorded, RecordReadings, Refusal, RefusalCode, SideChain};
use dctrl_store::{Options, Store};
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
}

/// The side chains by name, each either running or with the reason why not. Clones share them.
#[derive(Clone)]
pub struct Chains {
    folder: PathBuf,
    all: Arc<Mutex<BTreeMap<String, Result<Entrance, String>>>>,
}

impl Chains {
    /// Keeps the side chains in the data folder, so that they are on the disk that the roster
    /// names.
    pub fn new(data: &std::path::Path) -> Self {
        Self {
            folder: data.join("chains"),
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
    pub fn troubles(&self) -> Vec<String> {
        let sentence = |(name, it): (_, &Result<_, String>)| {
            it.as_ref()
                .err()
                .map(|why| format!("chain {name} does not run here: {why}"))
        };
        self.all().iter().filter_map(sentence).collect()
    }

    /// Looks up a side chain's store by name. A stopped chain's store is opened for each query.
    pub fn stores(&self) -> SideStores {
        let chains = self.clone();
        Arc::new(move |name| {
            let folder = chains.folder.join(name);
            let closed = || {
                folder
                    .exists()
                    .then(|| Store::open(&folder, &Options::default()).ok())
                    .flatten()
            };
            chains.entrance(name).map(|it| it.store).or_else(closed)
        })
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
