//! Electrum as a Lightning wallet, and the reverse proxy with TLS that its LNURL client insists on.

use std::{env, fs, path::Path, process::Command, sync::Arc};

use anyhow::{Context, Result, anyhow};
use serde_json::{Value, json};
use tokio::{
    io::{AsyncReadExt, AsyncWriteExt},
    net::{TcpListener, TcpStream},
    task::JoinSet,
};
use tokio_rustls::{
    TlsAcceptor,
    rustls::{ServerConfig, crypto::ring, pki_types::PrivateKeyDer},
};

use crate::{
    ElectrumX, Process,
    lightning::{LIMIT, text},
    wait::{until, within},
};

const SCRIPT: &str = include_str!("../../electrum_wallet.py");
/// The proxy's certificate, in the federation's folder.
const CERTIFICATE: &str = "proxy.crt";

/// One wallet. It ends when this is dropped.
pub(super) struct Electrum {
    _process: Process,
    port: u16,
}

impl Electrum {
    /// It takes this port and the next one.
    pub(super) fn start(name: &str, dir: &Path, server: &ElectrumX, port: u16) -> Result<Self> {
        let python = env::var_os("DCTRL_ELECTRUM_WALLET")
            .context("DCTRL_ELECTRUM_WALLET is not set: run this by `cargo xtask journey`")?;
        let mut command = Command::new(python);
        command.args(["-c", SCRIPT]).arg(dir.join(name));
        command
            .args([server.port, port, port + 1].map(|port| port.to_string()))
            .arg(dir.join(CERTIFICATE));
        let process = Process::start(name, &command, &dir.join(format!("{name}.log")))?;
        Ok(Self {
            _process: process,
            port,
        })
    }

    /// Runs a command: its name, and then its arguments.
    pub(super) async fn ask(&self, command: Value) -> Result<Value> {
        within(LIMIT, "Electrum", async {
            let mut stream = TcpStream::connect(("127.0.0.1", self.port)).await?;
            stream.write_all(format!("{command}\n").as_bytes()).await?;
            let mut answer = String::new();
            stream.read_to_string(&mut answer).await?;
            serde_json::from_str::<Result<Value, String>>(&answer)?.map_err(|why| anyhow!(why))
        })
        .await
    }

    /// Repeats a command until its answer is as wanted.
    pub(super) async fn wait_for(
        &self,
        command: &str,
        is_wanted: impl Fn(&Value) -> bool,
    ) -> Result<Value> {
        until(LIMIT, format!("Electrum's {command}"), async || {
            let answer = self.ask(json!([command])).await?;
            anyhow::ensure!(is_wanted(&answer), "{answer}");
            Ok(Some(answer))
        })
        .await
    }

    /// `KEY@HOST:PORT`
    pub(super) async fn address(&self) -> Result<String> {
        Ok(text(&self.wait_for("nodeid", Value::is_string).await?)?.to_owned())
    }

    /// Pays an invoice or a link with one. Returns whether the money was taken.
    pub(super) async fn pay(&self, link: &str) -> Result<bool> {
        let invoice = link.trim_start_matches("lightning:").to_lowercase();
        Ok(self.ask(json!(["lnpay", invoice])).await?["success"] == true)
    }

    /// What is its own in its one channel.
    pub(super) async fn sats(&self) -> Result<u64> {
        let channels = self.ask(json!(["list_channels"])).await?;
        channels[0]["local_balance"].as_u64().context("no channel")
    }
}

/// Serves the pages of the port `pages` over TLS at `port`, until the result is dropped.
pub(super) async fn proxy(dir: &Path, port: u16, pages: u16) -> Result<JoinSet<()>> {
    let own = rcgen::generate_simple_self_signed(["localhost".to_owned()])?;
    fs::write(dir.join(CERTIFICATE), own.cert.pem())?;
    let config = ServerConfig::builder_with_provider(Arc::new(ring::default_provider()))
        .with_safe_default_protocol_versions()?
        .with_no_client_auth()
        .with_single_cert(
            vec![own.cert.der().clone()],
            PrivateKeyDer::Pkcs8(own.signing_key.serialize_der().into()),
        )?;
    let (acceptor, listener) = (
        TlsAcceptor::from(Arc::new(config)),
        TcpListener::bind(("127.0.0.1", port)).await?,
    );
    let mut running = JoinSet::new();
    running.spawn(async move {
        while let Ok((stream, _)) = listener.accept().await {
            let accepted = acceptor.accept(stream);
            tokio::spawn(async move {
                let mut node = TcpStream::connect(("127.0.0.1", pages)).await?;
                tokio::io::copy_bidirectional(&mut accepted.await?, &mut node).await
            });
        }
    });
    Ok(running)
}
