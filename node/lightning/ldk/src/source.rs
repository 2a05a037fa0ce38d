//! Connects ldk-node to the node's bitcoin backend.

use bitcoin::{
    Network,
    base64::prelude::{BASE64_STANDARD, Engine},
};
use dctrl_bitcoin::{
    Backend, BitcoindConfig, ChainAdaptor, Credentials, ElectrumConfig, EsploraConfig,
    electrum_relay,
};
use dctrl_lightning::ldk::Source;
use ldk_node::Builder;
use url::Url;

use dctrl_lightning::{LightningError, refused};

/// The setting that error messages name.
const KEY: &str = "chain";
/// On the main network, ldk-node needs fee estimates for targets as near and as far as these.
const FEE_TARGETS: [u16; 2] = [2, 1008];

fn backend(source: &Source) -> Result<Backend, LightningError> {
    let (key, login) = (KEY.to_owned(), source.login()?);
    let login = login
        .split_once(':')
        .map(|(user, password)| (user.to_owned(), password.to_owned()));
    Ok(match source.clone() {
        Source::Bitcoind(url, _) => {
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
        Source::Electrum(url, certificate) => Backend::Electrum(ElectrumConfig {
            key,
            url,
            certificate,
        }),
        Source::Esplora(url, _) => Backend::Esplora(EsploraConfig { key, url, login }),
    })
}

/// Says why ldk-node cannot start with it now. ldk-node itself blames fee estimates for everything.
pub(super) fn check(source: &Source, network: Network) -> Result<(), LightningError> {
    let chain = ChainAdaptor::new(&backend(source)?.into()).map_err(refused)?;
    let needs_estimates = network == Network::Bitcoin && !matches!(source, Source::Electrum(..));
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
pub(super) fn set(
    source: &Source,
    builder: &mut Builder,
    login: &str,
) -> Result<(), LightningError> {
    match source {
        Source::Bitcoind(url, _) => {
            let (host, port) = host_and_port(url)
                .ok_or_else(|| refused("it needs bitcoind at http://HOST:PORT"))?;
            let (user, password) = login.split_once(':').unwrap_or_default();
            builder.set_chain_source_bitcoind_rpc(host, port, user.to_owned(), password.to_owned());
        }
        Source::Electrum(url, certificate) => {
            let config = ElectrumConfig {
                key: KEY.to_owned(),
                url: url.clone(),
                certificate: certificate.clone(),
            };
            let relay = electrum_relay(config).map_err(refused)?;
            builder.set_chain_source_electrum(format!("tcp://{relay}"), None);
        }
        Source::Esplora(url, has_login) => {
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

fn host_and_port(url: &str) -> Option<(String, u16)> {
    let url = Url::parse(url).ok().filter(|url| url.scheme() == "http")?;
    let host = url.host_str()?.trim_matches(['[', ']']);
    Some((host.to_owned(), url.port_or_known_default()?))
}
