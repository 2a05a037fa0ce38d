//! Lightning for a federation on a real bitcoind. The first node takes the payments; the
//! Lightning node of the last one is the buyers' wallet, and has no terms in the ledger.

#[cfg(feature = "scenarios")]
pub mod campaign;

use std::{fs, os::fd::AsRawFd, path::PathBuf, time::Duration};

use anyhow::{Context, Result, bail};
use dctrl_proto::v1::{LightningInvoice, Vend};
use serde_json::{Value, json};
use tokio::{
    io::{AsyncBufReadExt, AsyncWriteExt, BufReader},
    net::UnixStream,
};

use crate::{
    cli::Cli,
    federation::{Federation, NODE_NAMES},
    wait::{until, within},
};

/// The node that takes the payments.
pub(crate) const SITE: usize = 0;
/// Longest wait for anything.
pub(crate) const LIMIT: Duration = Duration::from_secs(90);
/// Among the first node's ports, where the wallet listens.
const WALLET_PORT: u16 = 5;
/// And where the site does.
const SITE_PORT: u16 = 6;
const CHANNEL_SATS: u64 = 10_000_000;
/// After so many a channel is open.
const BLOCKS: u32 = 6;

/// One node's Lightning node.
#[derive(Clone, Debug)]
pub(crate) struct Peer {
    cli: Cli,
    folder: PathBuf,
    port: u16,
}

/// Both ends of the channel.
#[derive(Clone, Debug)]
pub(crate) struct Lightning {
    pub(crate) site: Peer,
    pub(crate) wallet: Peer,
}

impl Peer {
    fn prepare(federation: &Federation, node: usize, port: u16) -> Result<Self> {
        let (folder, port) = (federation.node_dir(node), federation.base_port() + port);
        let peer = Self {
            cli: federation.cli(),
            folder,
            port,
        };
        let more =
            format!("\n[lightning]\nfolder = \"lightning\"\nlisten = \"127.0.0.1:{port}\"\n");
        fs::write(
            peer.settings(),
            fs::read_to_string(peer.settings())? + &more,
        )?;
        Ok(peer)
    }

    pub(crate) fn settings(&self) -> String {
        self.folder.join("node.toml").display().to_string()
    }

    /// `dctrl lightning …` as its operator.
    pub(crate) async fn run(&self, words: &[&str]) -> Result<Value> {
        self.cli
            .json(&[&["lightning"], words, &["--node-config", &self.settings()]].concat())
            .await
    }

    /// The same without starting programs, for what is timed or asked often.
    async fn ask(&self, command: Value) -> Result<Value> {
        within(LIMIT, "a Lightning node", async {
            let folder = fs::File::open(self.folder.join("lightning"))?;
            let mut stream =
                UnixStream::connect(format!("/proc/self/fd/{}/socket", folder.as_raw_fd())).await?;
            stream
                .write_all(format!("{}\n", json!({"manage": command})).as_bytes())
                .await?;
            let mut line = String::new();
            BufReader::new(stream).read_line(&mut line).await?;
            match serde_json::from_str::<Result<Value, String>>(&line)? {
                Ok(done) => Ok(done),
                Err(why) => bail!(why),
            }
        })
        .await
    }

    pub(crate) async fn status(&self) -> Result<Value> {
        Ok(self.ask(json!("status")).await?["status"].take())
    }

    /// Sends a payment, and does not wait for its end.
    pub(crate) async fn send(&self, invoice: &str) -> Result<()> {
        self.ask(json!({"pay": {"invoice": invoice, "wait": false}}))
            .await
            .map(drop)
    }

    /// Whether the money is gone; nothing while that is open.
    pub(crate) async fn has_paid(&self, invoice: &str) -> Result<Option<bool>> {
        let answer = self.ask(json!({"payment": {"invoice": invoice}})).await?;
        let state = &answer["payment"]["state"];
        Ok((state != "pending").then(|| state == "paid"))
    }

    async fn address(&self) -> Result<String> {
        Ok(format!(
            "{}@127.0.0.1:{}",
            text(&self.status().await?["node_id"])?,
            self.port
        ))
    }
}

pub(crate) fn text(value: &Value) -> Result<&str> {
    value
        .as_str()
        .with_context(|| format!("{value} is no text"))
}

/// Waits until the vend's node has done with its invoice.
pub(crate) async fn ended(federation: &Federation, vend_id: &str) -> Result<Vend> {
    let client = federation.client()?;
    until(LIMIT, "the invoice to end", async || {
        let vend = client.vend(vend_id).await?;
        Ok(vend
            .lightning
            .iter()
            .any(LightningInvoice::has_ended)
            .then_some(vend))
    })
    .await
}

impl Lightning {
    /// Writes the settings, before the nodes start.
    pub(crate) fn prepare(federation: &Federation) -> Result<Self> {
        Ok(Self {
            site: Peer::prepare(federation, SITE, SITE_PORT)?,
            wallet: Peer::prepare(federation, federation.len() - 1, WALLET_PORT)?,
        })
    }

    /// The operators decide how much may be owed.
    pub(crate) async fn allow(federation: &Federation, sats: u64) -> Result<()> {
        let name = NODE_NAMES[SITE];
        let line = format!(
            "decisions propose-lightning {name} --operator operator --site {name} --limit {sats}"
        );
        federation.cli().line(&line).await.map(drop)
    }

    /// Funds both, has the wallet open a channel, and waits until the ledger knows of it.
    pub(crate) async fn open(&self, federation: &Federation) -> Result<()> {
        let chain = federation.chain()?;
        self.mine(federation, 0).await?;
        for (peer, sats) in [
            (&self.site, 100_000),
            (&self.wallet, CHANNEL_SATS + 100_000),
        ] {
            chain
                .pay(text(&peer.run(&["fund"]).await?["address"])?, sats)
                .await?;
        }
        self.mine(federation, 1).await?;
        self.site
            .run(&["connect", &self.wallet.address().await?])
            .await?;
        let open = [
            "open",
            &self.site.address().await?,
            "--sats",
            &CHANNEL_SATS.to_string(),
        ];
        let opening = self.wallet.run(&open).await?;
        // A channel's id is its transaction's, backwards, but for the number of the output.
        let mut txid = hex::decode(text(&opening["opening"])?)?;
        txid.reverse();
        until(LIMIT, "the channel's transaction", async || {
            let waiting = chain.bitcoind()?.run(&["getrawmempool"]).await?;
            Ok(waiting.contains(&hex::encode(&txid[2..])).then_some(()))
        })
        .await?;
        self.mine(federation, BLOCKS).await?;
        until(LIMIT, "the channel to work", async || {
            Ok(self.works(federation).await?.then_some(()))
        })
        .await
    }

    /// Whether both ends and the ledger say so.
    pub(crate) async fn works(&self, federation: &Federation) -> Result<bool> {
        for peer in [&self.site, &self.wallet] {
            let status = peer.status().await?;
            let mut channels = status["channels"].as_array().into_iter().flatten();
            if status["synced"] != true || !channels.any(|one| one["state"] == "usable") {
                return Ok(false);
            }
        }
        let known = federation.cli().line("lightning list").await?;
        Ok(known["nodes"][0]["inbound_sats"].as_u64() > Some(0))
    }

    /// Mines, and waits until both have the blocks.
    pub(crate) async fn mine(&self, federation: &Federation, blocks: u32) -> Result<()> {
        let height = federation.chain()?.mine(blocks).await?;
        for peer in [&self.site, &self.wallet] {
            until(LIMIT, "Lightning to follow the chain", async || {
                Ok((peer.status().await?["height"] == height).then_some(()))
            })
            .await?;
        }
        Ok(())
    }
}
