//! The command line of `dctrl-bench-node opaque`.

use std::path::PathBuf;

use clap::Args;
use dctrl_consensus::{OrderRule, Ordering, Profile};

/// The arguments of `dctrl-bench-node opaque`.
#[derive(Debug, Args)]
pub struct Arguments {
    /// This node's index, counted from 0.
    #[arg(long)]
    pub(super) index: u16,
    /// How many nodes there are.
    #[arg(long)]
    pub(super) nodes: u16,
    /// Port of node 0; the others follow, ten apart.
    #[arg(long)]
    pub(super) base_port: u16,
    /// The data folder.
    #[arg(long)]
    pub(super) data: PathBuf,
    /// The seed from which all keys are derived.
    #[arg(long, default_value_t = 0)]
    pub(super) seed: u64,
    /// Do not wait for the disk.
    #[arg(long)]
    pub(super) no_sync: bool,
    /// Execute signed actions by the ledger of this genesis.
    #[arg(long)]
    pub(super) genesis: Option<PathBuf>,
    /// The offset in a transaction of the eight bytes that are reported back to the load generator.
    #[arg(long, default_value_t = 0)]
    pub(super) label_at: usize,
    /// Do not encrypt gossip.
    #[arg(long)]
    pub(super) no_encrypt: bool,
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
    pub(super) fn ordering(&self) -> Ordering {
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
