//! The options of every command.

use std::path::PathBuf;

use clap::Args;

/// Options of every command.
#[derive(Args, Clone, Debug, Default)]
pub struct Global {
    /// Settings file [default: the first of ./dctrl.toml, ./testnet-data/dctrl.toml,
    /// /etc/dctrl/dctrl.toml and /var/lib/dctrl/dctrl.toml]
    #[arg(long, global = true, value_name = "FILE", env = "DCTRL_CONFIG")]
    pub config: Option<PathBuf>,
    /// Node to ask instead of the configured ones; may be repeated
    #[arg(long, global = true, value_name = "URL")]
    pub node: Vec<String>,
    /// Key file to sign with, instead of the configured one
    #[arg(long, global = true, value_name = "FILE")]
    pub key: Option<PathBuf>,
    /// Print each result as a JSON object, one per line for streams
    #[arg(long, global = true)]
    pub json: bool,
    /// Also print block heights, signatures, action ids and the node that answered
    #[arg(long, global = true)]
    pub verbose: bool,
}
