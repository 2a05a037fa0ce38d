//! Where the built-in node reads the chain: where its node does.

use std::{fs, path::PathBuf};

use bitcoin::{
    Network,
    base64::prelude::{BASE64_STANDARD, Engine},
};
use dctrl_bitcoin::{
    Backend, BitcoindConfig, ChainAdaptor, Credentials, ElectrumConfig, EsploraConfig,
    electrum_relay,
};
use ldk_node::Builder;
use reqwest::Url;
use serde::{Deserialize, Serialize};

use crate::{LightningError, backend::refused};

/// The setting that error messages name.
const KEY: &str = "chain";
/// On the main network, ldk-node needs fee estimates for targets as near and as far as these.
const FEE_TARGETS: [u16; 2] = [2, 1008];

/// A server of the chain, by its URL.
#[derive(Clone, Serialize, Deserialize)]
pub enum Source {
    /// Its RPC.
    Bitcoind(String, Login),
    /// An Electrum server, and the only certificate that it may show.
    Electrum(String, Option<PathBuf>),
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

    fn backend(&self) -> Result<Backend, LightningError> {
        let (key, login) = (KEY.to_owned(), self.login()?);
        let login = login
            .split_once(':')
            .map(|(user, password)| (user.to_owned(), password.to_owned()));
        Ok(match self.clone() {
            Self::Bitcoind(url, _) => {
                let (user, password) = login.unwrap_or_default();
                Backend::Bitcoind(BitcoindConfig {
                    key,
                    url,
                    credentials: Credentials::Password { user, password },
                    zmq_rawtx: None,
                    zmq_hashblock: None,
                    zmq_sequence: None,
                })
            }
            Self::Electrum(url, certificate) => Backend::Electrum(ElectrumConfig {
                key,
                url,
                certificate,
            }),
            Self::Esplora(url, _) => Backend::Esplora(EsploraConfig { key, url, login }),
        })
    }

    /// Says why ldk-node cannot start with it now. ldk-node itself blames fee estimates for everything.
    pub(super) fn check(&self, network: Network) -> Result<(), LightningError> {
        let chain = ChainAdaptor::new(&self.backend()?.into()).map_err(refused)?;
        let needs_estimates = network == Network::Bitcoin && !matches!(self, Self::Electrum(..));
        for blocks in FEE_TARGETS {
            if chain.fee_rate(blocks).map_err(refused)?.is_none() && needs_estimates {
                return Err(refused(
                    "the bitcoin backend has no fee estimates yet. After its first start, or after 60 hours \
                     offline, bitcoind has to watch some blocks first. It never has any with `blocksonly`.",
                ));
            }
        }
        Ok(())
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
            Self::Electrum(url, certificate) => {
                let config = ElectrumConfig {
                    key: KEY.to_owned(),
                    url: url.clone(),
                    certificate: certificate.clone(),
                };
                let relay = electrum_relay(config).map_err(refused)?;
                builder.set_chain_source_electrum(format!("tcp://{relay}"), None);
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
