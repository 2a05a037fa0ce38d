//! Where the built-in node reads the chain: where its node does.

use std::{fs, path::PathBuf};

use bitcoin::base64::prelude::{BASE64_STANDARD, Engine};
use ldk_node::Builder;
use reqwest::Url;
use serde::{Deserialize, Serialize};

use crate::{LightningError, backend::refused};

/// A server of the chain, by its URL.
#[derive(Clone, Serialize, Deserialize)]
pub enum Source {
    /// Its RPC.
    Bitcoind(String, Login),
    /// An Electrum server.
    Electrum(String),
    /// An Esplora server.
    Esplora(String, Option<Login>),
}

/// Who asks.
#[derive(Clone, Serialize, Deserialize)]
pub enum Login {
    /// The file that bitcoind writes anew at each start.
    Cookie(PathBuf),
    /// `USER:PASSWORD`
    Password(String),
}

impl Source {
    /// `USER:PASSWORD` as it is now; empty if there is none.
    pub(super) fn login(&self) -> Result<String, LightningError> {
        let (Self::Bitcoind(_, login) | Self::Esplora(_, Some(login))) = self else {
            return Ok(String::new());
        };
        match login {
            Login::Password(both) => Ok(both.clone()),
            Login::Cookie(file) => fs::read_to_string(file)
                .map(|both| both.trim().to_owned())
                .map_err(|error| refused(format!("{}: {error}", file.display()))),
        }
    }

    /// Without this, ldk-node would ask a public server.
    pub(super) fn set(&self, builder: &mut Builder, login: &str) -> Result<(), LightningError> {
        match self {
            Self::Bitcoind(url, _) => {
                let (host, port) = host_and_port(url)
                    .ok_or_else(|| refused("it needs bitcoind at http://HOST:PORT"))?;
                let (user, password) = login.split_once(':').unwrap_or_default();
                builder.set_chain_source_bitcoind_rpc(
                    host,
                    port,
                    user.to_owned(),
                    password.to_owned(),
                );
            }
            Self::Electrum(url) => {
                builder.set_chain_source_electrum(url.clone(), None);
            }
            Self::Esplora(url, has_login) => {
                let header = || {
                    (
                        "authorization".to_owned(),
                        format!("Basic {}", BASE64_STANDARD.encode(login)),
                    )
                };
                let headers = has_login.iter().map(|_| header()).collect();
                builder.set_chain_source_esplora_with_headers(
                    url.trim_end_matches('/').to_owned(),
                    headers,
                    None,
                );
            }
        }
        Ok(())
    }
}

fn host_and_port(url: &str) -> Option<(String, u16)> {
    let url = Url::parse(url).ok().filter(|url| url.scheme() == "http")?;
    let host = url.host_str()?.trim_matches(['[', ']']);
    Some((host.to_owned(), url.port_or_known_default()?))
}
