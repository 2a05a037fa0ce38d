//! Payments by Lightning: the keys of `[lightning]`.

use std::{net::SocketAddr, path::PathBuf};

use dctrl_host::settings::{Key, Kind};
use dctrl_proto::v1::Sats;
use serde::Deserialize;

/// The Lightning node. `folder` selects the built-in one, and `lnd` selects LND.
#[derive(Debug, Clone, Default, Deserialize)]
pub struct Lightning {
    /// The folder of the built-in node.
    pub folder: Option<PathBuf>,
    /// The address on which the built-in node accepts peers.
    pub listen: Option<SocketAddr>,
    /// The provider to buy channels from, as `KEY@HOST:PORT`.
    pub provider: Option<String>,
    /// A code that the provider has given out.
    pub provider_token: Option<String>,
    /// A server for Rapid Gossip Sync.
    pub gossip_url: Option<String>,
    /// URL of an LND's REST API.
    pub lnd: Option<String>,
    /// LND's TLS certificate.
    pub certificate: Option<PathBuf>,
    /// The macaroon that grants access to LND.
    pub macaroon: Option<PathBuf>,
    /// The operator is warned when the node can receive less than this.
    pub low_sats: Sats,
}

/// The keys of `[lightning]`.
pub(super) const KEYS: [Key; 9] = [
    Key::optional(
        "lightning.folder",
        Kind::Path,
        "The folder for the built-in Lightning node's keys and channels, outside the data folder. \
         Setting it switches that node on.",
    ),
    Key::optional(
        "lightning.listen",
        Kind::SocketAddress,
        "The address that other Lightning nodes connect to, such as 0.0.0.0:9735. If unset, there \
         are only outgoing connections.",
    ),
    Key::optional(
        "lightning.provider",
        Kind::Text,
        "A Lightning service provider (LSPS1) to buy channels from, as KEY@HOST:PORT.",
    ),
    Key::optional(
        "lightning.provider_token",
        Kind::Text,
        "A discount or access code for that provider.",
    ),
    Key::optional(
        "lightning.gossip_url",
        Kind::Text,
        "A server for Rapid Gossip Sync, such as https://rapidsync.lightningdevkit.org/snapshot. With a pruned bitcoind, the node needs one to pay invoices.",
    ),
    Key::optional(
        "lightning.lnd",
        Kind::Text,
        "To use LND instead of the built-in node, the URL of its REST API, such as \
         https://127.0.0.1:8080.",
    ),
    Key::optional("lightning.certificate", Kind::Path, "LND's tls.cert file."),
    Key::optional(
        "lightning.macaroon",
        Kind::Path,
        "An LND macaroon with invoices:read, invoices:write, info:read, offchain:read and \
         onchain:read.",
    ),
    Key::with_default(
        "lightning.low_sats",
        Kind::Integer {
            min: 0,
            max: 1_000_000_000_000,
        },
        "50000",
        "The node warns you when it can receive fewer sats than this.",
    ),
];
