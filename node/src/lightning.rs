//! Selects the Lightning node from the settings, and implements the two hidden Lightning commands.

use std::path::Path;

use anyhow::Context;
use dctrl_bitcoin::{Backend, Credentials};
use dctrl_lightning::{
    invoice_worker::Kind,
    ldk::{self, Login, Provider, Source},
    lnd::{self, Lnd},
    manage::{self, Done},
};
use dctrl_proto::v1::Genesis;
use dctrl_settings::Config;
use thiserror::Error;

/// Settings of Lightning that do not fit together.
#[derive(Debug, Error)]
#[error("lightning.{0}")]
pub struct Unfit(&'static str);

/// The Lightning node of a federation on this network, if there is to be one.
pub(crate) fn kind(config: &Config, network: &str) -> Result<Option<Kind>, Unfit> {
    let it = config.lightning.clone();
    let provider = it.provider.map(|address| Provider {
        address,
        token: it.provider_token,
    });
    if provider.iter().any(|it| it.check().is_err()) {
        return Err(Unfit(
            "provider is written KEY@HOST:PORT, with a key of 66 hexadecimal digits and no Tor address",
        ));
    }
    if it
        .gossip_url
        .iter()
        .any(|url| !url.trim().starts_with("http"))
    {
        return Err(Unfit("gossip_url is a URL that begins with https://"));
    }
    match (it.folder, it.lnd, it.certificate, it.macaroon) {
        (None, ..) if it.listen.is_some() => Err(Unfit(
            "listen is for the built-in node: set lightning.folder",
        )),
        (None, ..) if provider.is_some() || it.gossip_url.is_some() => Err(Unfit(
            "provider and gossip_url are for the built-in node: set lightning.folder",
        )),
        (None, None, None, None) => Ok(None),
        (Some(folder), None, None, None) => {
            // A repair sets those aside, and a backup would bring back old channels.
            if folder.starts_with(&config.data) || folder.starts_with(&config.log.dir) {
                return Err(Unfit("folder must be outside of data and log.dir"));
            }
            let both = network.parse().ok().zip(source(config));
            let (network, source) = both.ok_or(Unfit(
                "folder needs bitcoind, Electrum or Esplora as the first chain.backend",
            ))?;
            Ok(Some(Kind::Ldk(ldk::Settings {
                folder,
                network,
                listen: it.listen,
                source,
                provider,
                gossip_url: it.gossip_url,
            })))
        }
        (Some(_), ..) => Err(Unfit(
            "folder is for the built-in node: set it or the keys of LND, not both",
        )),
        (None, Some(url), Some(certificate), Some(macaroon)) => {
            if !url.trim().to_lowercase().starts_with("https://") {
                return Err(Unfit("lnd is a URL such as https://127.0.0.1:8080"));
            }
            Ok(Some(Kind::Lnd(Lnd::new(lnd::Settings {
                url,
                certificate,
                macaroon,
            }))))
        }
        (None, ..) => Err(Unfit(
            "lnd, certificate and macaroon belong together: set all three",
        )),
    }
}

fn source(config: &Config) -> Option<Source> {
    let both = |(user, password)| Login::Password(format!("{user}:{password}"));
    let (_, preferred) = config.chain.list().ok()?.into_iter().next()?;
    Some(match preferred {
        Backend::Bitcoind(it) => match it.credentials {
            Credentials::Cookie(file) => Source::Bitcoind(it.url, Login::Cookie(file)),
            Credentials::Password { user, password } => {
                Source::Bitcoind(it.url, both((user, password)))
            }
        },
        Backend::Electrum(it) => Source::Electrum(it.url, it.certificate),
        Backend::Esplora(it) => Source::Esplora(it.url, it.login.map(both)),
        Backend::Simulated { .. } => return None,
    })
}

/// Runs a JSON command from `dctrl lightning`. The result has `done` and `words`, or `error`.
#[must_use]
pub fn manage(settings: &Path, command: &str) -> serde_json::Value {
    let run = || -> anyhow::Result<Done> {
        let config = dctrl_settings::load(settings)?;
        let kind = kind(
            &config,
            &dctrl_host::settings::read_genesis::<Genesis>(&config.genesis)?.network,
        )?;
        let kind = kind.with_context(|| {
            format!(
                "{} sets neither lightning.folder nor lightning.lnd",
                settings.display()
            )
        })?;
        Ok(manage::run(&kind, serde_json::from_str(command)?)?)
    };
    match run() {
        Ok(done) => serde_json::json!({"words": done.to_string(), "done": done}),
        Err(error) => serde_json::json!({"error": error.to_string()}),
    }
}

/// Runs the built-in Lightning node until the parent process ends or a signal arrives.
///
/// # Errors
/// Why it cannot start or go on.
#[cfg(feature = "ldk")]
pub fn process() -> anyhow::Result<()> {
    let signals = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()?;
    Ok(dctrl_ldk::run(move || signals.block_on(crate::shutdown()))?)
}

/// Tells the node, which raises an alert, that this program has no built-in Lightning node.
///
/// # Errors
/// Always.
#[cfg(not(feature = "ldk"))]
pub fn process() -> anyhow::Result<()> {
    let why = "Lightning is left out of the demo's dctrl-node. Use `cargo xtask demo lightning`.";
    println!("{why}");
    anyhow::bail!(why)
}
