//! The Lightning node that is built in: ldk-node, in a second process of the node's program.
//!
//! A kill in the middle of a payment can cost ldk-node its channel. In a process of its own it
//! shuts down cleanly when the node dies, and its own crash does not cost the federation a vote.
//!
//! The node writes the [`Settings`] to its standard input and closes that to stop it. An empty line
//! on its standard output signals a payment, and any other line says why it is waiting or exiting.
//! Everything else goes over a socket in its folder.

pub mod peer;
pub mod socket;
mod source;
mod supervisor;

use std::{net::SocketAddr, path::PathBuf};

use bitcoin::Network;
use serde::{Deserialize, Serialize};

pub use peer::Provider;
pub use socket::Client;
pub use source::{Login, Source};
pub use supervisor::ended;
pub(crate) use supervisor::supervise;

/// The command of the node's program that runs it.
pub const COMMAND: &str = "lightning-process";

/// The settings of the built-in Lightning node.
#[derive(Clone, Serialize, Deserialize)]
pub struct Settings {
    /// The folder for its keys and channels.
    pub folder: PathBuf,
    /// The federation's bitcoin network.
    pub network: Network,
    /// Where other Lightning nodes reach it.
    pub listen: Option<SocketAddr>,
    /// Where it reads the chain.
    pub source: Source,
    /// Who sells it channels.
    pub provider: Option<Provider>,
    /// A server for Rapid Gossip Sync. Without one, the network's map comes from peers.
    pub gossip_url: Option<String>,
}
