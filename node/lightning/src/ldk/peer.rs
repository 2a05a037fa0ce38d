//! The addresses of other Lightning nodes, as people paste them.

use std::net::SocketAddr;

use bitcoin::secp256k1::PublicKey;
use serde::{Deserialize, Serialize};

use crate::{LightningError, backend::refused};

/// A Lightning service provider.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Provider {
    /// `KEY@HOST:PORT`
    pub address: String,
    /// Some providers give out discount or access codes.
    pub token: Option<String>,
}

impl Provider {
    /// Validates the address without connecting.
    ///
    /// # Errors
    /// What is wrong with it.
    pub fn check(&self) -> Result<(), LightningError> {
        peer_of(&self.address).map(drop)
    }
}

/// Where a Lightning node listens unless it says otherwise.
const PORT: u16 = 9735;

/// Converts to lower case, and removes the scheme, whitespace and invisible characters.
#[must_use]
pub fn plain(typed: &str) -> String {
    let unseen =
        |one: char| one.is_whitespace() || matches!(one, '\u{feff}' | '\u{200b}'..='\u{200f}');
    let text = typed.replace(unseen, "").to_lowercase();
    text.trim_start_matches("lightning:")
        .trim_start_matches('/')
        .to_owned()
}

/// Reads `KEY@HOST`, with a port or without, and returns the key and `HOST:PORT`.
///
/// # Errors
/// What is wrong with it.
pub fn peer_of(typed: &str) -> Result<(PublicKey, String), LightningError> {
    let text = plain(typed);
    let (key, endpoint) = text
        .split_once('@')
        .ok_or_else(|| refused("a peer is written KEY@HOST:PORT"))?;
    let key = key
        .parse()
        .map_err(|_| refused(format!("{key:?} is no node's key of 66 hexadecimal digits")))?;
    if endpoint.contains(".onion") {
        return Err(refused(
            "the built-in node does not reach peers by Tor: take another address of it",
        ));
    }
    let forms = [endpoint.to_owned(), format!("{endpoint}:{PORT}")];
    let found = forms.into_iter().find(|it| is_host_and_port(it));
    Ok((
        key,
        found.ok_or_else(|| refused(format!("{endpoint:?} is no HOST:PORT")))?,
    ))
}

fn is_host_and_port(text: &str) -> bool {
    let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || b".-_".contains(&byte);
    let is_name = |(host, port): (&str, &str)| {
        (1..=255).contains(&host.len())
            && host.bytes().all(is_allowed)
            && port.parse::<u16>().is_ok()
    };
    text.parse::<SocketAddr>().is_ok() || text.rsplit_once(':').is_some_and(is_name)
}
