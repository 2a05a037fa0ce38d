//! A real ElectrumX over a bitcoind on regtest.

use std::{
    env, fs,
    path::{Path, PathBuf},
    process::Command,
    time::Duration,
};

use anyhow::{Context, Result};
use tokio::net::TcpStream;

use crate::{Bitcoind, Process, until};

const START_LIMIT: Duration = Duration::from_secs(90);

/// An ElectrumX process that serves TLS with its own certificate. It is killed on drop.
pub struct ElectrumX {
    _process: Process,
    /// Its port on loopback.
    pub port: u16,
    /// The PEM file of its certificate.
    pub certificate: PathBuf,
}

impl ElectrumX {
    /// Starts it in a new folder below `dir`, and waits until it listens.
    ///
    /// # Errors
    /// If it is not installed, or does not start.
    pub async fn start(bitcoind: &Bitcoind, dir: &Path, port: u16) -> Result<Self> {
        let program = env::var_os("DCTRL_ELECTRUMX")
            .context("DCTRL_ELECTRUMX is not set: run this by `cargo xtask`")?;
        let data = dir.join("electrumx");
        fs::create_dir(&data)?;
        let (certificate, key) = (data.join("server.crt"), data.join("server.key"));
        let own = rcgen::generate_simple_self_signed(["localhost".to_owned()])?;
        fs::write(&certificate, own.cert.pem())?;
        fs::write(&key, own.signing_key.serialize_pem())?;
        let login = format!("://{}@", fs::read_to_string(bitcoind.cookie())?.trim());
        let mut command = Command::new(program);
        command
            .envs([
                ("COIN", "Bitcoin"),
                ("NET", "regtest"),
                ("DB_ENGINE", "leveldb"),
                ("PEER_DISCOVERY", ""),
                ("ALLOW_ROOT", "1"),
            ])
            .envs(
                [
                    "DAEMON_POLL_INTERVAL_BLOCKS",
                    "DAEMON_POLL_INTERVAL_MEMPOOL",
                ]
                .map(|name| (name, "200")),
            )
            .envs([
                ("DB_DIRECTORY", &data),
                ("SSL_CERTFILE", &certificate),
                ("SSL_KEYFILE", &key),
            ])
            .env("DAEMON_URL", bitcoind.url().replace("://", &login))
            .env("SERVICES", format!("ssl://127.0.0.1:{port}"));
        let process = Process::start("ElectrumX", &command, &dir.join("electrumx.log"))?;
        until(START_LIMIT, "ElectrumX to listen", async || {
            Ok(TcpStream::connect(("127.0.0.1", port)).await.ok())
        })
        .await?;
        Ok(Self {
            _process: process,
            port,
            certificate,
        })
    }
}
