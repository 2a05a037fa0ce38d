//! Payments by Lightning: the keys of `[lightning]`.

use std::{net::SocketAddr, path::PathBuf};

use dctrl_host::settings::{Key, Kind};
use dctrl_proto::v1::Sats;
use serde::Deserialize;

/// Which Lightning node this one has: with `folder` the built-in one, with `lnd` an LND.
#[derive(Debug, Clone, Default, Deserialize)]
pub struct Lightning {
    /// Of the built-in one.
    pub folder: Option<PathBuf>,
    /// Where peers reach that.
    pub listen: Option<SocketAddr>,
    /// Who sells it channels, as `KEY@HOST:PORT`.
    pub provider: Option<String>,
    /// A code that the provider has given out.
    pub provider_token: Option<String>,
    /// A server for Rapid Gossip Sync.
    pub gossip_url: Option<String>,
    /// URL of an LND's REST API.
    pub lnd: Option<String>,
    /// Its certificate.
    pub certificate: Option<PathBuf>,
    /// A macaroon of it.
    pub macaroon: Option<PathBuf>,
    /// The operator is notified when less can come in.
    pub low_sats: Sats,
}

/// The keys of `[lightning]`.
pub(super) const KEYS: [Key; 9] = [
    Key::optional(
        "lightning.folder",
        Kind::Path,
        "Switches the built-in Lightning node on: the folder of its keys and channels, outside of data.",
    ),
    Key::optional(
        "lightning.listen",
        Kind::SocketAddress,
        "Where other Lightning nodes reach it, such as 0.0.0.0:9735; without it, it only calls them.",
    ),
    Key::optional(
        "lightning.provider",
        Kind::Text,
        "A Lightning service provider that sells it channels by LSPS1, as KEY@HOST:PORT.",
    ),
    Key::optional(
        "lightning.provider_token",
        Kind::Text,
        "A discount or access code of that provider.",
    ),
    Key::optional(
        "lightning.gossip_url",
        Kind::Text,
        "A server for Rapid Gossip Sync, such as https://rapidsync.lightningdevkit.org/snapshot. With a pruned bitcoind, the node needs one to pay invoices.",
    ),
    Key::optional(
        "lightning.lnd",
        Kind::Text,
        "In its place an LND: the URL of its REST API, such as https://127.0.0.1:8080.",
    ),
    Key::optional("lightning.certificate", Kind::Path, "That LND's tls.cert."),
    Key::optional(
        "lightning.macaroon",
        Kind::Path,
        "A macaroon of it with invoices:read, invoices:write, info:read, offchain:read and onchain:read.",
    ),
    Key::with_default(
        "lightning.low_sats",
        Kind::Integer {
            min: 0,
            max: 1_000_000_000_000,
        },
        "50000",
        "The operator is told when less than this can come in.",
    ),
];
