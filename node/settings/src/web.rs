//! The settings of the web pages, the TLS frames API and webhooks.

use std::{net::SocketAddr, path::PathBuf};

use dctrl_host::settings::{Key, Kind};
use dctrl_http::Endpoint;
use dctrl_ui::components::{accent::Accent, pictures::Pictures};
use serde::Deserialize;

use crate::{Config, InvalidSetting};

/// Where browsers reach this node.
#[derive(Debug, Clone, Default, Deserialize)]
pub struct Web {
    /// Address and port; without it there are no pages.
    pub listen: Option<SocketAddr>,
    /// The PEM certificate chain. Defaults to the API's.
    pub tls_certificate: Option<PathBuf>,
    /// PEM private key.
    pub tls_key: Option<PathBuf>,
    /// The public URL of the pages.
    pub url: Option<String>,
    /// URLs of other nodes' pages.
    #[serde(default)]
    pub others: Vec<String>,
    /// Other websites whose scripts may open the WebSocket.
    #[serde(default)]
    pub origins: Vec<String>,
    /// The site's colour.
    pub accent: Option<String>,
    /// Folder with pictures of products.
    pub pictures: Option<PathBuf>,
}

/// The keys of `[frames]`.
#[derive(Debug, Clone, Default, Deserialize)]
pub struct Frames {
    /// Address and port; without it there is no such listener.
    pub listen: Option<SocketAddr>,
    /// The PEM certificate chain. Defaults to the API's.
    pub tls_certificate: Option<PathBuf>,
    /// PEM private key.
    pub tls_key: Option<PathBuf>,
}

/// The settings of the web pages, parsed and validated.
pub struct Pages {
    /// The main listener.
    pub endpoint: Endpoint,
    /// The second listener, whose certificate the node manages.
    pub https: Option<SocketAddr>,
    /// The club's accent colour.
    pub accent: Option<Accent>,
    /// The product pictures.
    pub pictures: Pictures,
    /// The public origin, such as `https://mate.example.org`.
    pub url: Option<String>,
    /// Whether this node can send email.
    pub has_mail: bool,
    /// The origins of other nodes' pages.
    pub others: Vec<String>,
    /// The origins of other websites that may open the WebSocket.
    pub origins: Vec<String>,
    /// The URL of the simulated bitcoin chain, if that is the backend.
    pub chain_url: Option<String>,
}

impl Config {
    /// The address of this node's pages, for links in emails.
    pub fn pages_url(&self) -> String {
        let url = self.web.url.as_deref().unwrap_or_default();
        url.trim().trim_end_matches('/').to_owned()
    }

    /// The same, or without one the address that the pages listen at.
    #[must_use]
    pub fn rest_url(&self) -> String {
        match (&self.web.url, self.web.listen) {
            (None, Some(at)) if at.ip().is_loopback() && self.web.tls_key.is_none() => {
                format!("http://{at}")
            }
            (None, Some(at)) => format!("https://{at}"),
            _ => self.pages_url(),
        }
    }

    /// Parses `[web]` and reads the pictures. Returns `None` if the pages are switched off.
    pub fn pages(&self) -> Result<Option<Pages>, InvalidSetting> {
        let Web {
            listen: Some(listen),
            tls_certificate,
            tls_key,
            url,
            others,
            origins,
            accent,
            pictures,
        } = self.web.clone()
        else {
            return Ok(None);
        };
        if tls_certificate.is_some() != tls_key.is_some() {
            return Err(InvalidSetting::HalfTls("web"));
        }
        let own = tls_certificate.zip(tls_key);
        // A proxy on this computer has the certificate.
        let tls = own.or_else(|| self.api.tls().filter(|_| !listen.ip().is_loopback()));
        let others = others.iter().map(|other| origin(other, "web.others"));
        Ok(Some(Pages {
            endpoint: Endpoint { listen, tls },
            https: self.https.listen,
            accent: accent.map(|text| text.parse()).transpose()?,
            pictures: pictures
                .map(|folder| Pictures::read(&folder))
                .transpose()?
                .unwrap_or_default(),
            url: url.map(|url| origin(&url, "web.url")).transpose()?,
            has_mail: !self.mail.host.is_empty(),
            others: others.collect::<Result<_, _>>()?,
            origins: origins
                .iter()
                .map(|one| origin(one, "web.origins"))
                .collect::<Result<_, _>>()?,
            chain_url: self.chain.simulated().map(str::to_owned),
        }))
    }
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
        "The TLS certificate chain, as a PEM file. Defaults to `api.tls_certificate`, but to plain \
         HTTP for a proxy if `web.listen` is a loopback address.",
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

/// The part of a URL that all pages of a node begin with.
fn origin(url: &str, setting: &'static str) -> Result<String, InvalidSetting> {
    let trimmed = url.trim().trim_end_matches('/');
    let host = ["http://", "https://"]
        .iter()
        .find_map(|scheme| trimmed.strip_prefix(scheme));
    let plain = |c: char| c.is_ascii_alphanumeric() || matches!(c, '.' | '-' | ':' | '[' | ']');
    match host {
        Some(host) if !host.is_empty() && host.chars().all(plain) => Ok(trimmed.to_owned()),
        _ => Err(InvalidSetting::Url(url.to_owned(), setting)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn another_nodes_pages_are_named_by_scheme_and_host() {
        for (url, is) in [
            ("https://mate.example.org/", "https://mate.example.org"),
            (" http://[::1]:8080", "http://[::1]:8080"),
        ] {
            assert_eq!(origin(url, "web.url").unwrap(), is);
        }
        for wrong in [
            "mate.example.org",
            "https://",
            "https://a/b",
            "https://a; script-src *",
        ] {
            assert!(origin(wrong, "web.url").is_err(), "{wrong}");
        }
    }
}
