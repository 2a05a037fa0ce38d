//! Years of history in minutes: the engine and the ledger of a federation of
//! one, in one process, without listeners, effects, or a wait for the disk.
//!
//! What is in the folder afterwards is what the node itself would have written:
//! signed actions, ordered by the core, applied by the ledger, in blocks that
//! are certified. Only the checks of signatures are left out, because this
//! process has just made them, and states are not kept for peers.

use std::path::PathBuf;
use std::sync::Arc;

use anyhow::{Result, anyhow, bail};
use bytes::Bytes;
use dctrl_auth::{Identity, fresh_request_id};
use dctrl_consensus::{Block, Ed25519Signer, PublicKey};
use dctrl_engine::{
    boot::{self, BootError},
    disk::Disk,
    engine::{Engine, Idle, Keeping, Network},
    membership::Membership,
    pipeline::{self, PipelineError, PipelineHandle, applied},
};
use dctrl_host::clock;
use dctrl_ledger::{Claim, Signatures, StateRead};
use dctrl_net::{
    gossip::Peer,
    zap::{AllowList, Zap},
};
use dctrl_pipeline::{Application, Execution};
use dctrl_proto::v1::{Receipt, RefusalCode, SignedAction};
use dctrl_store::{Options, Store};
use prost::Message;
use tokio::{runtime::Handle, sync::watch};

use super::{Fill, LIFE_MS};

/// Bytes of old blocks that are kept: the journal of ten million actions would
/// fill the disk of whoever measures, and nothing reads it at a start.
const HISTORY_BYTES: u64 = 512 << 20;

/// Changes in memory before they are written, bytes: larger files, so that less
/// of the time goes into merging them.
const WRITE_BUFFER_BYTES: usize = 128 << 20;

/// The settings of the node that is filled.
#[derive(Debug, Clone)]
pub struct NodeFiles {
    /// Its key file.
    pub key: PathBuf,
    /// Its genesis file.
    pub genesis: PathBuf,
    /// Its data folder.
    pub data: PathBuf,
    /// Its gossip endpoint, on which nobody will call.
    pub listen: String,
    /// Whether it joined after the genesis.
    pub join: bool,
}

/// Fills the folder of a node that is the only one of its federation. Call it on a thread that
/// may block, inside the runtime.
///
/// # Errors
/// If the folder cannot be used, or the node is not alone.
pub fn fill_bulk(node: &NodeFiles, order: &Fill) -> Result<u64> {
    let mut filling = Filling::open(node)?;
    let filled = filling.fill(order);
    filling.stop()?;
    filled
}

/// An engine at work, and what it is fed with.
pub struct Filling {
    engine: Engine,
    /// What it has written so far.
    pub store: Store,
    handed_in: u64,
    handle: PipelineHandle,
    done: watch::Receiver<Done>,
}

impl Filling {
    /// Starts the engine of a node that is the only one of its federation.
    ///
    /// # Errors
    /// As [`fill_bulk`].
    pub fn open(config: &NodeFiles) -> Result<Self> {
        let identity = Arc::new(Identity::load(&config.key)?);
        let membership = Membership::load(&config.genesis, &identity, config.join)?;
        if membership.genesis.nodes.len() != 1 {
            let problem = "only the single node of a federation can be filled in bulk";
            bail!(problem);
        }
        let instance = Disk::new(&config.data, &config.key).recognise()?;
        let options = Options {
            sync: false,
            history_bytes: HISTORY_BYTES,
            write_buffer_bytes: WRITE_BUFFER_BYTES,
            ..Options::default()
        };
        let store = Store::open(&config.data, &options).map_err(BootError::from)?;
        boot::prepare_store(&store, &membership)?;
        let core = boot::core_config(&membership, &identity, instance);
        let signer = Box::new(Ed25519Signer::from_seed(&identity.seed()));
        let idle = Idle::restore(store.clone(), core, signer)?;
        let handle = idle.handle();
        let network = Network {
            zap: Zap::start(&zmq::Context::new(), AllowList::new())?,
            me: PublicKey(identity.public_key()),
            listen: config.listen.clone(),
            curve_secret: identity.curve_secret(),
            peers: Vec::new(),
            encrypted: true,
            check_threads: 1,
            label: Vec::new(),
        };
        let (sender, done) = watch::channel(Done::default());
        let application = Alone {
            store: store.clone(),
            done: sender,
        };
        let meters = pipeline::Meters::default();
        let engine = idle.start(network, application, meters, Keeping::everything())?;
        Ok(Self {
            engine,
            store,
            handed_in: 0,
            handle,
            done,
        })
    }

    /// Signs and hands in all of them, and waits until they are final.
    fn fill(&mut self, order: &Fill) -> Result<u64> {
        let member = Identity::load(&order.key)?;
        let state = self.store.snapshot();
        let (cluster, payload) = (super::cluster(&state)?, super::payload(&state)?);
        drop(state);
        for _ in 0..order.actions {
            let expires_at_ms = clock::now_ms() + LIFE_MS;
            let action = member.sign_action(&cluster, fresh_request_id(), expires_at_ms, &payload);
            self.hand_in(&action)?;
        }
        self.wait()
    }

    /// Waits until all that was handed in is final, and returns the height.
    ///
    /// # Errors
    /// If an action was refused.
    pub fn wait(&mut self) -> Result<u64> {
        let all = |done: &Done| done.actions >= self.handed_in && done.is_final();
        let done = Handle::current()
            .block_on(self.done.wait_for(all))
            .map_err(ended)?;
        match &done.refused {
            Some(refused) => bail!("{refused}"),
            None => Ok(done.final_height),
        }
    }

    /// Stops the engine.
    ///
    /// # Errors
    /// If it has failed.
    pub fn stop(self) -> Result<()> {
        Ok(self.engine.stop()?)
    }

    /// Hands in an action, and waits for room if there is none.
    ///
    /// # Errors
    /// If the engine has ended.
    pub fn hand_in(&mut self, action: &SignedAction) -> Result<()> {
        let action = Bytes::from(action.encode_to_vec());
        self.handed_in += 1;
        loop {
            self.done.borrow_and_update();
            match self.handle.submit(action.clone()) {
                Ok(()) => return Ok(()),
                // Room comes with the next block.
                Err(refusal) if refusal.code() == RefusalCode::Exhausted => {
                    let changed = Handle::current().block_on(self.done.changed());
                    changed.map_err(ended)?;
                }
                Err(refusal) => bail!("{refusal}"),
            }
        }
    }
}

fn ended(_: watch::error::RecvError) -> anyhow::Error {
    anyhow!("the pipeline has ended")
}

/// How far the filling is.
#[derive(Debug, Default)]
struct Done {
    /// The first action that was refused, and why.
    refused: Option<String>,
    /// Actions in durable blocks.
    actions: u64,
    applied_height: u64,
    final_height: u64,
}

impl Done {
    fn is_final(&self) -> bool {
        self.final_height >= self.applied_height
    }
}

/// The ledger when nobody listens.
struct Alone {
    store: Store,
    done: watch::Sender<Done>,
}

impl Application for Alone {
    type Notice = Vec<Receipt>;
    type Peer = Peer;
    type Error = PipelineError;

    fn execute(&mut self, block: &Block, state: &dyn StateRead) -> Execution<Vec<Receipt>> {
        let execution = applied(block, state, &OwnWork);
        Execution {
            changes: execution.changes,
            outputs: execution.outputs,
            state_digest: execution.state_digest,
            next_roster: execution.next_roster,
            deferred: execution.deferred,
            notice: execution.notice.receipts,
        }
    }

    fn durable(&mut self, height: u64, receipts: Vec<Receipt>) {
        let refused = |one: &Receipt| Some(format!("{}: {}", one.name, one.refusal.as_ref()?));
        self.done.send_modify(|done| {
            done.refused = done.refused.take().or(receipts.iter().find_map(refused));
            done.actions += receipts.len() as u64;
            done.applied_height = height;
        });
    }

    fn taken_over(&mut self, _height: u64, _state: &dyn StateRead) {}

    fn certified(&mut self, _height: u64) -> Result<(), PipelineError> {
        let final_height = self.store.snapshot().final_height()?;
        self.done
            .send_modify(|done| done.final_height = final_height);
        Ok(())
    }
}

/// Holds every signature for good: this process has made them all.
struct OwnWork;

impl Signatures for OwnWork {
    fn hold(&self, claims: &[Claim<'_>]) -> Vec<bool> {
        vec![true; claims.len()]
    }
}
