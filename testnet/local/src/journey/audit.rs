//! A stranger checks log, books, a tab and the coins from a read-only node, and a machine's reading
//! from a side chain. Failure cases: one byte was changed; a coin is gone; a node is down.

mod readings;

use std::{collections::BTreeMap, fs, path::PathBuf, process::Command, time::SystemTime};

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::Stage;
use super::browser::{Browser, PHONE};
use super::fittings::{LIMIT, prints, run};
use crate::federation::{Federation, SLOT_SATS};
use crate::process::{Process, STOP_LIMIT};
use crate::trace::now_ms;
use crate::wait::until;
use crate::web;

const PAID_SATS: u64 = 40_000;
const JSON: [(&str, &str); 1] = [("accept", "application/json")];

/// A read-only node, on ports that a fifth node would have.
struct Reader {
    process: Process,
    api: String,
    pages: String,
}

impl Reader {
    async fn start(federation: &Federation, line: &str) -> Result<Self> {
        let [.., api] = federation.node_ports(4);
        let (api, pages) = (format!("127.0.0.1:{api}"), format!("127.0.0.1:{}", api + 1));
        let mut command = Command::new(std::path::absolute(federation.programs().node())?);
        command.args(
            line.split(' ')
                .map(|word| word.replace('@', &federation.dir().to_string_lossy())),
        );
        command.args(["--listen", &api, "--pages", &pages]);
        let mut it = Self {
            process: Process::start(
                "read-only node",
                &command,
                &federation.dir().join("read-only.log"),
            )?,
            api: format!("http://{api}"),
            pages: format!("http://{pages}/chain"),
        };
        let height =
            federation.client()?.status().await?.final_height * u64::from(line.contains("--from"));
        until(LIMIT, "the read-only node", async || {
            it.process.must_live()?;
            Ok((it.get("/health", 200)?["final_height"].as_u64() >= Some(height)).then_some(()))
        })
        .await?;
        Ok(it)
    }

    fn get(&self, path: &str, status: u16) -> Result<Value> {
        let answer = web::ask("GET", &format!("{}{path}", self.pages), &JSON, "")?;
        ensure!(answer.status == status, "{path}: {answer:?}");
        Ok(answer.body)
    }

    async fn stop(mut self) -> Result<()> {
        self.process.ask_to_stop();
        let ended = self.process.stopped(STOP_LIMIT).await;
        ensure!(
            ended.is_some_and(|it| it.success()),
            "it ends with {ended:?}"
        );
        Ok(())
    }
}

pub(super) async fn go(stage: Stage<'_>) -> Result<Value> {
    let Stage {
        federation,
        studio,
        story,
    } = stage;
    story.step("People buy, and the operators name an auditor");
    let follow = prepare(federation).await?;
    story.step("A side chain takes a machine's readings, and the main one anchors it");
    let reading = readings::go(federation).await?;

    story.step("She runs a read-only node, and checks everything against the genesis");
    let reader = Reader::start(federation, &follow).await?;
    let report = audit(federation, &reader).await?;
    let browser = studio.browser(PHONE).await?;
    blocks(&reader, &browser).await?;

    story.step("One byte of the log is changed");
    let changed = change_a_byte(federation).await?;

    story.step(
        "A node is stopped. The side chain stands, the machine sells, and the folder has pages",
    );
    federation.kill_node(3);
    federation.earn(PAID_SATS).await?;
    reader.stop().await?;
    let before = files(federation)?;
    let stopped = Reader::start(federation, "inspect @/node-4/data").await?;
    graph(&stopped, &browser).await?;
    stopped.stop().await?;
    ensure!(
        files(federation)? == before,
        "the stopped node's folder was changed"
    );
    peers(federation).await?;

    story.step("Her node goes on where it was; then the chain loses a coin");
    let reader = Reader::start(federation, &follow).await?;
    federation.kill_nodes(&[0, 1, 2]);
    run(federation, &["chain reorg 6 --drop"]).await?;
    let lost = federation
        .cli()
        .run(&["audit", "--node", &reader.api])
        .await?;
    ensure!(
        lost.code == 1 && lost.out.matches("is spent, or not in the chain").count() == 1,
        "{lost:?}"
    );
    reader.stop().await?;
    browser.close().await?;
    Ok(
        json!({"log": report["log"], "tab_sats": report["tab"]["balance_sats"], "coins": report["coins"], "proven_reading": reading, "changed_byte": changed}),
    )
}

/// Of the stopped node, each with its last change.
fn files(federation: &Federation) -> Result<BTreeMap<PathBuf, SystemTime>> {
    let data = federation.dir().join("node-4/data");
    let all = fs::read_dir(data.join("journal"))?.chain(fs::read_dir(data)?);
    all.map(|one| {
        one.and_then(|one| Ok((one.path(), one.metadata()?.modified()?)))
            .map_err(Into::into)
    })
    .collect()
}

/// Returns the command of her node.
async fn prepare(federation: &Federation) -> Result<String> {
    let key = federation.cli().line("key new ida.key").await?;
    let member = json!({"member_id": "ida", "key": key["public_key"], "roles": ["auditor"]});
    let decision =
        json!({"decision": {"expires_at_ms": now_ms() + 600_000, "kind": {"member": member}}});
    let lines = [
        &*format!("submit decision.propose {decision}"),
        "tab cash alice --sats 7000 --reason audited",
        &format!(
            "--key keys/alice.key submit vend.quote {}",
            json!({"machine_id": "m1", "slot": SLOT_SATS, "member_id": "alice", "from_tab": true})
        ),
        "decisions propose-site alpha --operator operator",
    ];
    run(federation, &lines).await?;
    federation.earn(PAID_SATS).await?;
    let nodes = [0, 3].map(|node| format!("--from {}", federation.api_url(node)));
    Ok(format!(
        "read-only @/audit --genesis @/genesis.json --key @/ida.key {}",
        nodes.join(" ")
    ))
}

async fn audit(federation: &Federation, reader: &Reader) -> Result<Value> {
    let (cli, node) = (federation.cli(), &reader.api);
    let report = cli
        .line(&format!(
            "audit --node {node} --key ida.key --tab Alice --keep audit.log.bin"
        ))
        .await?;
    let is_right = report["ok"] == true
        && report["log"]["replayed"] == true
        && report["coins"]["found_sats"] == PAID_SATS;
    ensure!(
        is_right && report["tab"]["balance_sats"] == 5_500,
        "{report}"
    );
    prints(
        federation,
        &format!("prove tab alice --node {node}"),
        "the tab has 5,500 sats",
    )
    .await?;
    prints(
        federation,
        "prove member mallory",
        "there is no member/mallory",
    )
    .await?;
    for (line, why) in [
        (
            format!("tab cash alice --sats 1 --reason no --node {node}"),
            "only shows",
        ),
        ("audit --key keys/alice.key".to_owned(), "reader.role"),
    ] {
        let refused = cli
            .line(&line)
            .await
            .err()
            .with_context(|| format!("`{line}` is not refused"))?;
        ensure!(format!("{refused:#}").contains(why), "{refused:#}");
    }
    Ok(report)
}

/// What is said of it.
async fn change_a_byte(federation: &Federation) -> Result<String> {
    let file = federation.dir().join("audit.log.bin");
    federation.cli().line("audit --from audit.log.bin").await?;
    let mut bytes = fs::read(&file)?;
    let at = bytes
        .windows(8)
        .position(|it| it == b"tab.cash")
        .context("the log lacks the cash")?;
    bytes[at] ^= 1;
    fs::write(&file, bytes)?;
    let said = federation
        .cli()
        .run(&["audit", "--from", &file.to_string_lossy()])
        .await?;
    ensure!(
        said.code == 1
            && said
                .err
                .contains("its actions are not those that were signed"),
        "{said:?}"
    );
    Ok(said.err.trim().to_owned())
}

async fn blocks(reader: &Reader, browser: &Browser<'_>) -> Result<()> {
    for (path, status) in [
        ("/block/999999999", 404),
        ("/block/-1", 400),
        ("/blocks?count=many", 400),
        ("/action/zz", 400),
        ("/graph", 503),
    ] {
        reader.get(path, status)?;
    }
    let many = reader.get("/blocks?from=1&count=1000000000", 200)?;
    ensure!(
        many["blocks"]
            .as_array()
            .is_some_and(|all| (1..=100).contains(&all.len())),
        "{many}"
    );
    browser.open(&reader.pages).await?;
    browser.check_page("audit-read-only").await?;
    browser.fill("q", " 2 ").await?;
    browser.touch("#find").await?;
    browser.read(".action").await?;
    browser.check_page("audit-block").await?;
    browser.touch(".action").await?;
    browser.shows("block 2").await?;
    for page in ["blocks", "rosters", "forks"] {
        browser.open(&format!("{}/{page}", reader.pages)).await?;
        browser.check_page(&format!("audit-{page}")).await?;
    }
    Ok(())
}

async fn graph(stopped: &Reader, browser: &Browser<'_>) -> Result<()> {
    let events = stopped.get("/graph?count=5", 200)?;
    let id = events["events"][4]["id"]
        .as_str()
        .context("the folder has no graph")?;
    browser.open(&stopped.pages).await?;
    browser.read("#events").await?;
    browser.check_page("audit-stopped").await?;
    browser.fill("q", &id.to_lowercase()).await?;
    browser.touch("#find").await?;
    browser.shows(&format!("Event {id}")).await
}

/// A running node says how far the stopped one is behind.
async fn peers(federation: &Federation) -> Result<()> {
    let url = format!("{}chain/peers", federation.pages_url(0));
    let said = web::ask("GET", &url, &JSON, "")?.body;
    let lag = |peer: usize| said["peers"][peer]["lag_blocks"].as_u64();
    ensure!(lag(0).is_some() && lag(2) > lag(0), "{said}");
    let graph = web::ask(
        "GET",
        &format!("{}chain/graph", federation.pages_url(0)),
        &JSON,
        "",
    )?;
    ensure!(
        graph.status == 401,
        "a stranger is shown the graph: {graph:?}"
    );
    Ok(())
}
