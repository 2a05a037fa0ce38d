//! The pages for people: the keys of `[web]`.

use std::{net::SocketAddr, path::PathBuf};

use dctrl_host::settings::{Key, Kind};
use serde::Deserialize;

/// Where browsers reach this node.
#[derive(Debug, Clone, Default, Deserialize)]
pub struct Web {
    /// Address and port; without it there are no pages.
    pub listen: Option<SocketAddr>,
    /// PEM certificate chain; that of the API if it is not named.
    pub tls_certificate: Option<PathBuf>,
    /// PEM private key.
    pub tls_key: Option<PathBuf>,
    /// Where people find the pages.
    pub url: Option<String>,
    /// URLs of other nodes' pages.
    #[serde(default)]
    pub others: Vec<String>,
    /// Of further pages whose scripts may open a WebSocket.
    #[serde(default)]
    pub origins: Vec<String>,
    /// The site's colour.
    pub accent: Option<String>,
    /// Folder with pictures of products.
    pub pictures: Option<PathBuf>,
}

/// The keys of `[web]`, `[frames]` and `[webhooks]`.
pub(super) const KEYS: [Key; 13] = [
    Key::optional(
        "web.listen",
        Kind::SocketAddress,
        "The address of the web pages and the REST API, which are off if unset. Without TLS, it \
         must be a loopback address, for example behind a proxy.",
    ),
    Key::optional(
        "web.tls_certificate",
        Kind::Path,
        "The TLS certificate chain, as a PEM file. Defaults to `api.tls_certificate`.",
    ),
    Key::optional(
        "web.tls_key",
        Kind::Path,
        "The TLS private key, as a PEM file.",
    ),
    Key::optional(
        "web.url",
        Kind::Text,
        "The public URL for links in invitations and emails, such as https://mate.example.org.",
    ),
    Key::optional(
        "web.others",
        Kind::TextList,
        "The URLs of other nodes, where buyers can continue a purchase if this node fails.",
    ),
    Key::optional(
        "web.accent",
        Kind::Text,
        "The club's accent colour, such as #0b5d4b.",
    ),
    Key::optional(
        "web.pictures",
        Kind::Path,
        "A folder of pictures named by product id, such as club-mate.webp. It is read at start-up.",
    ),
    Key::optional(
        "web.origins",
        Kind::TextList,
        "Other websites whose scripts may open the WebSocket, such as https://app.example.org.",
    ),
    Key::optional(
        "frames.listen",
        Kind::SocketAddress,
        "The address of the TLS frames API, which is off if unset. Without a certificate, it must \
         be a loopback address.",
    ),
    Key::optional(
        "frames.tls_certificate",
        Kind::Path,
        "The TLS certificate chain, as a PEM file. Defaults to `api.tls_certificate`.",
    ),
    Key::optional(
        "frames.tls_key",
        Kind::Path,
        "The TLS private key, as a PEM file.",
    ),
    Key::with_default(
        "webhooks.send",
        Kind::Bool,
        "true",
        "Whether this node sends the webhooks assigned to it.",
    ),
    Key::optional(
        "webhooks.private",
        Kind::TextList,
        "Receivers that may be on a private network and need no TLS, each as HOST:PORT.",
    ),
];
