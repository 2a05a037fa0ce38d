//! What every command has at hand.

use std::{path::Path, sync::Arc};

use dctrl_auth::{Identity, token};
use dctrl_host::{clock, settings::read_genesis};
use dctrl_proto::{genesis::cluster_id, node_channel::NodeTokens, v1::Genesis};

use crate::{
    config::Config, failure::Failure, nodes::Nodes, options::Global, output::Output,
    verify::Verifier,
};

/// Settings, nodes and output of one run.
#[derive(Debug)]
pub struct Context {
    /// The settings after flags.
    pub config: Config,
    /// The nodes to ask.
    pub nodes: Nodes,
    /// Where results go.
    pub out: Output,
    genesis: Option<Genesis>,
    /// The key was named on the command line, not in the settings.
    key_is_named: bool,
}

impl Context {
    /// Settings from file, environment and flags, in rising order of precedence.
    ///
    /// # Errors
    /// If the configuration is wrong or names no node.
    pub fn new(global: &Global) -> Result<Self, Failure> {
        let config = settings(global)?;
        if config.nodes.is_empty() {
            let location = config.location_of("nodes");
            let message = format!("no node to ask: name one with --node, or {location}");
            return Err(Failure::usage("config.nodes", message));
        }
        let genesis = genesis_of(&config)?;
        let mut nodes = Nodes::new(
            &config.nodes,
            config.tls_authority.as_deref(),
            tokens(&config, genesis.as_ref(), global.key.is_some()).as_ref(),
        );
        if global.node.is_empty() {
            nodes = nodes
                .map(|nodes| nodes.named_in(config.file.as_deref()))
                .map_err(|failure| config.blame(failure));
        }
        Ok(Self {
            config,
            nodes: nodes?,
            out: Output::stdout(global.json).verbose(global.verbose),
            genesis,
            key_is_named: global.key.is_some(),
        })
    }

    /// The genesis of the federation.
    ///
    /// # Errors
    /// If no file is configured: nothing is taken from a node on trust.
    pub fn genesis(&self) -> Result<&Genesis, Failure> {
        self.genesis.as_ref().ok_or_else(|| {
            let location = self.config.location_of("genesis");
            let message = format!("a genesis file is needed to sign and to verify: {location}");
            Failure::usage("config.genesis", message)
        })
    }

    /// The key that signs actions.
    ///
    /// # Errors
    /// If no key is configured, or its file cannot be used.
    pub fn identity(&self) -> Result<Identity, Failure> {
        let file = self.config.key.as_deref().ok_or_else(|| {
            let location = self.config.location_of("key");
            let message = format!("no key to sign with: name one with --key, or {location}");
            Failure::usage("config.key", message)
        })?;
        load_identity(file).map_err(|failure| {
            if self.key_is_named {
                return failure;
            }
            self.config.blame(failure)
        })
    }

    /// Shows who asks, for clients of other services.
    pub(crate) fn tokens(&self) -> Option<NodeTokens> {
        tokens(&self.config, self.genesis.as_ref(), false)
    }

    /// A verifier for this federation.
    ///
    /// # Errors
    /// As [`Context::genesis`].
    pub fn verifier(&self) -> Result<Verifier, Failure> {
        verifier_of(&self.config, self.genesis()?)
    }
}

/// The genesis that the settings name, if they do.
pub(crate) fn genesis_of(config: &Config) -> Result<Option<Genesis>, Failure> {
    let genesis = config.genesis.as_deref().map(read_genesis).transpose();
    genesis.map_err(|error| config.blame(Failure::usage("config.genesis", error.to_string())))
}

/// A verifier with the rosters that were learnt under these settings.
pub(crate) fn verifier_of(config: &Config, genesis: &Genesis) -> Result<Verifier, Failure> {
    let default_path = config
        .genesis
        .as_ref()
        .map(|file| file.with_extension("rosters"));
    Verifier::new(genesis, config.rosters.clone().or(default_path).as_deref())
}

/// The token that identifies the user to nodes, if a key and a federation are configured. Without
/// one, queries are anonymous; a note says why if the key was given on the command line.
fn tokens(config: &Config, genesis: Option<&Genesis>, key_is_named: bool) -> Option<NodeTokens> {
    let file = config.key.as_deref()?;
    let stranger = |why: String| {
        if key_is_named {
            eprintln!("note: the nodes are not told who asks: {why}");
        }
        None
    };
    let identity = match Identity::load(file) {
        Ok(identity) => identity,
        Err(error) => return stranger(format!("{error:#}")),
    };
    let Some(genesis) = genesis else {
        let location = config.location_of("genesis");
        return stranger(format!("that takes a genesis file: {location}"));
    };
    Some(tokens_of(identity, genesis))
}

/// Makes tokens of this key, each for one node.
pub(crate) fn tokens_of(identity: Identity, genesis: &Genesis) -> NodeTokens {
    Arc::new(token::for_each_node(
        identity,
        cluster_id(genesis),
        clock::now,
    ))
}

/// Reads a key file.
///
/// # Errors
/// If it is missing, readable by others or not a key file.
pub fn load_identity(file: &Path) -> Result<Identity, Failure> {
    Identity::load(file).map_err(|error| Failure::usage("config.key", format!("{error:#}")))
}

/// Settings from file, environment and flags.
///
/// # Errors
/// If the configuration is wrong.
pub fn settings(global: &Global) -> Result<Config, Failure> {
    let mut config = Config::load(global.config.as_deref())?;
    if !global.node.is_empty() {
        config.nodes.clone_from(&global.node);
    }
    if let Some(key) = &global.key {
        config.key = Some(key.clone());
    }
    Ok(config)
}
