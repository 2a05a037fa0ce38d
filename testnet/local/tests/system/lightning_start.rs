//! The built-in Lightning node starts with each kind of bitcoin backend, or says why it cannot.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Stdio,
    sync::{
        Arc, Mutex,
        atomic::{AtomicBool, Ordering},
    },
};

use anyhow::{Context, Result, anyhow, ensure};
use axum::{
    Router,
    http::{HeaderMap, Uri},
    routing::post,
};
use dctrl_testnet::{Bitcoind, ElectrumX, Process, Programs, bitcoind, free_ports, until, within};
use serde_json::{Value, json};
use tokio::{
    io::{AsyncBufReadExt, AsyncWriteExt, BufReader, Lines},
    net::{TcpListener, UnixStream},
    process::{Child, ChildStdout, Command},
};

use crate::stage::STEP_LIMIT;

/// The process that a node starts for Lightning.
struct Lightning {
    child: Child,
    news: Lines<BufReader<ChildStdout>>,
    folder: PathBuf,
}

impl Lightning {
    async fn spawn(
        folder: &Path,
        network: &str,
        source: &Value,
        mut settings: Value,
    ) -> Result<Self> {
        (settings["folder"], settings["network"], settings["source"]) =
            (json!(folder), json!(network), source.clone());
        let mut child = Command::new(Programs::find()?.node())
            .arg("lightning-process")
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .kill_on_drop(true)
            .spawn()?;
        child
            .stdin
            .as_mut()
            .context("no input")?
            .write_all(format!("{settings}\n").as_bytes())
            .await?;
        let news = BufReader::new(child.stdout.take().context("no output")?).lines();
        Ok(Self {
            child,
            news,
            folder: folder.to_owned(),
        })
    }

    /// Reads on until it has started, which an empty line says, or gives a reason with these words.
    async fn says(&mut self, words: &str) -> Result<()> {
        within(STEP_LIMIT, format!("Lightning to say {words:?}"), async {
            loop {
                let line = self.news.next_line().await?.context("it has ended")?;
                if line.is_empty() == words.is_empty() && line.contains(words) {
                    return Ok(());
                }
                ensure!(line.contains("keeps trying"), "it says {line:?}");
                eprintln!("{line}");
            }
        })
        .await
    }

    async fn ask(&self, command: Value) -> Result<Value> {
        let mut stream = UnixStream::connect(self.folder.join("socket")).await?;
        stream
            .write_all(format!("{}\n", json!({"manage": command})).as_bytes())
            .await?;
        let line = BufReader::new(stream)
            .lines()
            .next_line()
            .await?
            .context("no answer")?;
        serde_json::from_str::<Result<Value, String>>(&line)?.map_err(|why| anyhow!(why))
    }

    async fn wait_for(&self, is_wanted: impl Fn(&Value) -> bool) -> Result<Value> {
        until(STEP_LIMIT, "the status of Lightning", async || {
            let status = self.ask(json!("status")).await?["status"].take();
            ensure!(is_wanted(&status), "{status}");
            Ok(Some(status))
        })
        .await
    }

    async fn stop(mut self) -> Result<()> {
        drop(self.child.stdin.take());
        within(STEP_LIMIT, "Lightning to stop", async {
            Ok(self.child.wait().await.map(drop)?)
        })
        .await
    }
}

async fn serve(routes: Router) -> Result<String> {
    let listener = TcpListener::bind("127.0.0.1:0").await?;
    let url = format!("http://{}", listener.local_addr()?);
    tokio::spawn(axum::serve(listener, routes).into_future());
    Ok(url)
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "starts processes; run by cargo xtask test"]
async fn lightning_follows_a_channel_through_electrumx_with_a_pinned_certificate() -> Result<()> {
    let (folder, ports) = (tempfile::tempdir()?, free_ports()?);
    let (dir, base) = (folder.path(), ports.base());
    Bitcoind::index_transactions(dir)?;
    let chain = Bitcoind::start(&bitcoind()?, dir, base).await?;
    let miner = chain.run(&["getnewaddress"]).await?;
    let mine = async |blocks| chain.run(&["generatetoaddress", blocks, &miner]).await;
    let source = json!({"Bitcoind": [chain.url(), {"Cookie": chain.cookie()}]});
    let mut peer = Lightning::spawn(
        &dir.join("peer"),
        "regtest",
        &source,
        json!({"listen": format!("127.0.0.1:{base}")}),
    )
    .await?;
    let server = ElectrumX::start(&chain, dir, base + 1).await?;
    let start = async |certificate: Option<&Path>, words| {
        let source = json!({"Electrum": [format!("ssl://127.0.0.1:{}", server.port), certificate]});
        let mut own = Lightning::spawn(&dir.join("own"), "regtest", &source, json!({})).await?;
        own.says(words).await.map(|()| own)
    };
    start(None, "set `certificate`").await?.stop().await?;
    let own = start(Some(&server.certificate), "").await?;
    peer.says("").await?;
    for one in [&own, &peer] {
        let address = one.ask(json!("fund")).await?;
        chain
            .run(&[
                "sendtoaddress",
                address["address"].as_str().context("no address")?,
                "0.01",
            ])
            .await?;
    }
    mine("1").await?;
    let key = peer.wait_for(|it| it["chain_sats"] == 1_000_000).await?["node_id"].take();
    // It asks the server at its start, and then only every minute or so.
    own.stop().await?;
    let own = start(Some(&server.certificate), "").await?;
    own.wait_for(|it| it["chain_sats"] == 1_000_000).await?;
    let address = format!("{}@127.0.0.1:{base}", key.as_str().context("no key")?);
    own.ask(json!({"open": {"peer": address, "sats": 500_000}}))
        .await?;
    until(STEP_LIMIT, "the channel's transaction", async || {
        Ok(chain
            .run(&["getrawmempool"])
            .await?
            .contains('"')
            .then_some(()))
    })
    .await?;
    mine("6").await?;
    own.wait_for(|it| it["synced"] == true && it["channels"][0]["state"] == "usable")
        .await?;
    own.stop().await?;
    peer.stop().await
}

/// Passes calls on to a bitcoind, but has fee estimates once the flag is set.
fn with_estimates(url: String, has_estimates: Arc<AtomicBool>) -> Router {
    Router::new().route("/", post(async move |headers: HeaderMap, body: String| {
        let call: Value = serde_json::from_str(&body).unwrap_or_default();
        if call["method"] == "estimatesmartfee" && has_estimates.load(Ordering::SeqCst) {
            return json!({"id": call["id"], "error": null, "result": {"feerate": 0.0001, "blocks": 2}}).to_string();
        }
        let request = ureq::post(&url).header("authorization", &headers["authorization"]);
        let answer = tokio::task::block_in_place(|| request.send(body)?.body_mut().read_to_string());
        answer.unwrap_or_default()
    }))
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "starts processes; run by cargo xtask test"]
async fn on_mainnet_lightning_says_that_a_new_bitcoind_has_no_fee_estimates_and_starts_later()
-> Result<()> {
    let (folder, ports) = (tempfile::tempdir()?, free_ports()?);
    let (data, url) = (
        folder.path().join("bitcoind"),
        format!("http://127.0.0.1:{}", ports.base()),
    );
    fs::create_dir(&data)?;
    let mut command = std::process::Command::new(bitcoind()?.join("bitcoind"));
    // It has no network, and stays at block 0.
    command.args("-networkactive=0 -connect=0 -listen=0 -dnsseed=0 -fixedseeds=0 -disablewallet -rpcuser=u -rpcpassword=p".split(' '));
    command.args([
        format!("-datadir={}", data.display()),
        format!("-rpcport={}", ports.base()),
    ]);
    let _bitcoind = Process::start("bitcoind", &command, &folder.path().join("bitcoind.log"))?;
    let start = async |url: &str, login| {
        let source = json!({"Bitcoind": [url, {"Password": login}]});
        Lightning::spawn(&folder.path().join("own"), "bitcoin", &source, json!({})).await
    };
    let mut own = start(&url, "u:wrong").await?;
    own.says("refuses the credentials").await?;
    own.stop().await?;
    let has_estimates = Arc::new(AtomicBool::new(false));
    let mut own = start(
        &serve(with_estimates(url, has_estimates.clone())).await?,
        "u:p",
    )
    .await?;
    own.says("no fee estimates yet").await?;
    has_estimates.store(true, Ordering::SeqCst);
    own.says("").await?;
    let address = own.ask(json!("fund")).await?;
    ensure!(
        address["address"]
            .as_str()
            .is_some_and(|it| it.starts_with("bc1")),
        "{address}"
    );
    own.stop().await
}

/// No Esplora server can be installed here, so this one answers only what a start needs.
#[tokio::test(flavor = "multi_thread")]
#[ignore = "starts processes; run by cargo xtask test"]
async fn lightning_starts_with_esplora_and_asks_its_gossip_server() -> Result<()> {
    let (folder, asked) = (tempfile::tempdir()?, Arc::new(Mutex::new(Vec::new())));
    let (estimates, heard) = (Arc::new(Mutex::new("{}")), asked.clone());
    let answer = estimates.clone();
    let url = serve(Router::new().fallback(async move |uri: Uri| {
        heard.lock().unwrap().push(uri.path().to_owned());
        *answer.lock().unwrap()
    }))
    .await?;
    let settings = json!({"gossip_url": format!("{url}/snapshot/")});
    let mut own = Lightning::spawn(
        folder.path(),
        "bitcoin",
        &json!({"Esplora": [url, null]}),
        settings,
    )
    .await?;
    own.says("no fee estimates yet").await?;
    *estimates.lock().unwrap() = r#"{"1": 12.5, "144": 1.0}"#;
    own.says("").await?;
    until(STEP_LIMIT, "a request for gossip", async || {
        Ok(asked
            .lock()
            .unwrap()
            .iter()
            .any(|path| path == "/snapshot/0")
            .then_some(()))
    })
    .await?;
    own.stop().await
}
