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
        "Address of the pages and of REST, for browsers; without it there are none. Without TLS only \
         loopback, such as behind a proxy.",
    ),
    Key::optional(
        "web.tls_certificate",
        Kind::Path,
        "PEM certificate chain; that of the API where it is not named.",
    ),
    Key::optional("web.tls_key", Kind::Path, "PEM private key."),
    Key::optional(
        "web.url",
        Kind::Text,
        "Where people find the pages, such as https://mate.example.org, for links in invitations and mails.",
    ),
    Key::optional(
        "web.others",
        Kind::TextList,
        "URLs of other nodes' pages, where a purchase goes on if this node is gone.",
    ),
    Key::optional(
        "web.accent",
        Kind::Text,
        "The site's colour, such as #0b5d4b.",
    ),
    Key::optional(
        "web.pictures",
        Kind::Path,
        "Folder of pictures named by product, such as club-mate.webp; read at the start.",
    ),
    Key::optional(
        "web.origins",
        Kind::TextList,
        "Further sites whose scripts may open the WebSocket, such as https://app.example.org.",
    ),
    Key::optional(
        "frames.listen",
        Kind::SocketAddress,
        "Address for TLS frames; without it there are none. Without a certificate only loopback.",
    ),
    Key::optional(
        "frames.tls_certificate",
        Kind::Path,
        "PEM certificate chain; that of the API where it is not named.",
    ),
    Key::optional("frames.tls_key", Kind::Path, "PEM private key."),
    Key::with_default(
        "webhooks.send",
        Kind::Bool,
        "true",
        "Whether this node sends the webhooks that name it.",
    ),
    Key::optional(
        "webhooks.private",
        Kind::TextList,
        "HOST:PORT of receivers that may be in the own network, and without TLS.",
    ),
];
