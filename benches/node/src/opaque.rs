//! The engine without a ledger: it orders bytes that mean nothing to it.
//!
//! This is how consensus is measured: the same core, gossip, signature checks
//! and storage as in a node, driven through one TCP socket by a load process
//! that this program trusts. State is a running hash over the ordered payload,
//! so that nodes that executed the same blocks show the same digest.
//!
//! Deliberately absent: secret keys (all are derived from a public seed), listeners for users, and
//! workers.

mod application;
mod arguments;
mod ingress;
mod keys;
mod meters;
mod report;

use std::{future::Future, net::SocketAddr};

use anyhow::{Context, Result};
use dctrl_consensus::{Config as CoreConfig, Limits, NodeIndex, Pace, Scheme};
use dctrl_engine::{
    admission::Admission,
    engine::{Idle, Keeping, Network},
    signatures::ActionSignatures,
};
use dctrl_host::settings::read_genesis;
use dctrl_net::{
    gossip::Peer,
    zap::{AllowList, Zap},
};
use dctrl_store::{Options, Store};

pub use self::arguments::Arguments;
use self::{
    application::Opaque,
    ingress::{Destination, Ingress},
    meters::{Meters, TimedSigner},
};

/// The distance between two nodes' ports. The first is for gossip, and the next for the load.
const PORTS_PER_NODE: u16 = 10;

/// How many bytes of old blocks are kept. It is small, so that the journal soon reuses its files.
const HISTORY_BYTES: u64 = 64 << 20;

/// Runs the node until `stop` ends.
///
/// # Errors
/// If the node cannot start, or its engine fails.
pub async fn run(config: Arguments, stop: impl Future<Output = ()> + Send) -> Result<()> {
    let (mut engine, ingress) = start(&config)?;
    tracing::info!("ready");
    tokio::select! {
        () = stop => tracing::info!("stopping"),
        () = engine.ended() => tracing::error!("the engine has ended; stopping"),
    }
    ingress.stop();
    Ok(engine.stop()?)
}

fn start(config: &Arguments) -> Result<(dctrl_engine::engine::Engine, Ingress)> {
    let options = Options {
        sync: !config.no_sync,
        history_bytes: HISTORY_BYTES,
        ..Options::default()
    };
    let store = Store::open(&config.data, &options)?;
    let genesis = config.genesis.as_deref().map(read_genesis).transpose()?;
    application::prepare(&store, genesis.as_ref())?;
    let me = NodeIndex(config.index);
    let core = CoreConfig {
        cluster: keys::cluster(config.seed),
        roster: keys::roster(config.seed, config.nodes)?,
        instance: 0,
        coin_seed: keys::coin_seed(config.seed, config.index),
        limits: Limits::default(),
        pace: Pace::default(),
        ordering: config.ordering(),
        scheme: Scheme::Ed25519,
        pinned: Vec::new(),
    };
    let meters = Meters::default();
    let signer = TimedSigner {
        signer: keys::signer(config.seed, config.index),
        meter: meters.sign.clone(),
    };
    let engine = Idle::restore(store.clone(), core, Box::new(signer))?;
    let listen = SocketAddr::from(([127, 0, 0, 1], port(config, config.index) + 1));
    let signatures = ActionSignatures::default();
    let admission = Admission::new(store.clone(), engine.handle(), signatures.clone());
    let ledger = genesis.map(|_| (signatures, admission));
    let destination = match &ledger {
        Some((_, admission)) => Destination::Ledger(admission.clone()),
        None => Destination::Opaque(engine.handle()),
    };
    let (ingress, reports) =
        Ingress::start(listen, destination, meters.clone()).context("the load's socket")?;
    let application = Opaque::new(&store, me, ledger, config.label_at, reports)?;
    let zap = Zap::start(&zmq::Context::new(), AllowList::new())?;
    let network = network(config, me, zap);
    let engine = engine.start(network, application, meters.engine, Keeping::everything())?;
    Ok((engine, ingress))
}

fn network(config: &Arguments, me: NodeIndex, zap: Zap) -> Network {
    let endpoint = |node: u16| format!("tcp://127.0.0.1:{}", port(config, node));
    let peer = |node: u16| Peer {
        is_shut_out: false,
        key: keys::public(config.seed, node),
        endpoint: endpoint(node),
        curve_public: keys::curve_public(config.seed, node),
    };
    Network {
        zap,
        me: keys::public(config.seed, me.0),
        listen: endpoint(me.0),
        curve_secret: keys::curve_secret(config.seed, me.0),
        peers: (0..config.nodes).map(peer).collect(),
        encrypted: !config.no_encrypt,
        // Four nodes share the cores; one thread checks larger batches.
        check_threads: 1,
        label: Vec::new(),
    }
}

fn port(config: &Arguments, node: u16) -> u16 {
    config.base_port + PORTS_PER_NODE * node
}
