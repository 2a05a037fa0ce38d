//! The command line of `dctrl-node opaque`.

use std::path::PathBuf;

use clap::Args;
use dctrl_consensus::{OrderRule, Ordering, Profile};

use super::OpaqueConfig;

/// The arguments of `dctrl-node opaque`.
#[derive(Debug, Args)]
pub struct Arguments {
    /// This node's place, from 0.
    #[arg(long)]
    index: u16,
    /// How many nodes there are.
    #[arg(long)]
    nodes: u16,
    /// Port of node 0; the others follow, ten apart.
    #[arg(long)]
    base_port: u16,
    /// The data folder.
    #[arg(long)]
    data: PathBuf,
    /// From which all keys are derived.
    #[arg(long, default_value_t = 0)]
    seed: u64,
    /// Do not wait for the disk.
    #[arg(long)]
    no_sync: bool,
    /// Execute signed actions by the ledger of this genesis.
    #[arg(long)]
    genesis: Option<PathBuf>,
    /// Where in a transaction its label is.
    #[arg(long, default_value_t = 0)]
    label_at: usize,
    /// Do not encrypt gossip.
    #[arg(long)]
    no_encrypt: bool,
    /// Order by rounds, as published, instead of layers.
    #[arg(long)]
    classic: bool,
    /// Order as soon as one judge knows an event.
    #[arg(long)]
    direct: bool,
    /// Decide only by counted votes, also where enough first votes agree.
    #[arg(long)]
    no_unanimity: bool,
}

impl Arguments {
    /// The node that they describe.
    #[must_use]
    pub fn config(self) -> OpaqueConfig {
        OpaqueConfig {
            ordering: self.ordering(),
            index: self.index,
            nodes: self.nodes,
            base_port: self.base_port,
            data: self.data,
            genesis: self.genesis,
            label_at: self.label_at,
            seed: self.seed,
            sync: !self.no_sync,
            encrypted: !self.no_encrypt,
        }
    }

    fn ordering(&self) -> Ordering {
        Ordering {
            profile: if self.classic {
                Profile::Classic
            } else {
                Profile::Layered
            },
            order: if self.direct {
                OrderRule::Direct
            } else {
                OrderRule::Received
            },
            unanimity: !self.no_unanimity && !self.classic,
            ..Ordering::default()
        }
    }
}
