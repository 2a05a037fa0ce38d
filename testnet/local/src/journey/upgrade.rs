//! A federation of the first release is upgraded through each later one to today's programs.
//! Each time, its nodes are replaced one by one while people buy, and then the new protocol
//! version is taken up. Failure case: one operator is late. That node stops taking part and says
//! why, the others go on, and with the new program it comes back.

mod shopper;

use std::{fs, path::PathBuf, time::Duration};

use anyhow::{Context, Result, ensure};
use dctrl_proto::{protocol_version::NEWEST, v1::Status};
use serde_json::{Value, json};

use crate::{
    federation::{Federation, NODE_NAMES, SLOT_SATS},
    process::{Process, STOP_LIMIT},
    programs::Programs,
    story::Story,
    wait::until,
};
use shopper::Shopper;

/// How long a node may take to come up, to stop or to catch up.
const LIMIT: Duration = Duration::from_secs(60);
/// Purchases after each step.
const PURCHASES: usize = 2;
/// The node that stays behind.
const LATE: usize = 3;
/// What a node logs when it does not know the federation's protocol version.
const TOO_OLD: &str = "too old to take part";
/// The first release only notices that it computes another block.
const DIVERGED: &str = "this node's block";

/// Goes through the upgrades. `federation` was made by the first release, and `later` are
/// the folders of the other releases, oldest first.
pub(super) async fn go(
    federation: &mut Federation,
    later: &[PathBuf],
    today: &Programs,
    story: &mut Story,
) -> Result<Value> {
    federation.start().await?;
    let before = federation.client()?.status().await?;
    story.step("People buy while the first release runs everywhere");
    let shopper = Shopper::start(federation)?;
    shopper.buys(PURCHASES).await?;

    let (mut mixed, mut summary, mut steps) = (0, String::new(), Vec::new());
    let later = later.iter().map(Programs::new);
    for programs in later.chain([Ok(today.clone())]) {
        federation.run_from_now_on(programs?);
        mixed = install(federation, &shopper, story).await?;
        let status = status(federation, 0).await?;
        if status.rules_newest > status.rules {
            summary = take_up(federation, status.rules, &shopper, story).await?;
        }
        story.step(format!("{} installs it at last", NODE_NAMES[LATE]));
        replace(federation, LATE).await?;
        shopper.buys(PURCHASES).await?;
        let height = agree(federation).await?;
        let rules = rules(federation, LATE).await?;
        ensure!(rules == status.rules_newest, "it stays at version {rules}");
        steps.push(json!({"rules": rules, "height_mixed": mixed, "height": height}));
    }

    story.step("What the first release could not do works: a price is given up");
    let vend = federation.quote(SLOT_SATS).await?;
    let body = json!({"vend_id": vend.id}).to_string();
    let cancel = ["submit", "vend.cancel", &body];
    federation.cli().json(&cancel).await?;

    let end = agree(federation).await?;
    let sold = shopper.stop().await?;
    let pulses = federation.trace().pulses()?.len();
    ensure!(
        pulses == sold.vends,
        "{pulses} pulses for {} vends",
        sold.vends
    );
    let rules = rules(federation, LATE).await?;
    ensure!(rules == NEWEST, "it ends at protocol version {rules}");
    Ok(json!({
        "from": before.version,
        "vends": sold.vends,
        "slowest_vend_ms": sold.slowest_ms,
        "pulses": pulses,
        "rules": rules,
        "height_mixed": mixed,
        "height": end,
        "told": summary,
        "steps": steps,
    }))
}

/// All but the late node, and the machine, get the next programs. Returns a height at which
/// old and new nodes hold the same state.
async fn install(federation: &mut Federation, shopper: &Shopper, story: &mut Story) -> Result<u64> {
    for node in (0..federation.len()).filter(|node| *node != LATE) {
        story.step(format!(
            "The operator of {} installs the next release",
            NODE_NAMES[node]
        ));
        replace(federation, node).await?;
        shopper.buys(PURCHASES).await?;
    }
    story.step("The machine gets its new agent");
    stop(federation.agent().context("the agent runs")?).await?;
    federation.start_agent(&[])?;
    federation.sells().await?;
    shopper.buys(PURCHASES).await?;
    agree(federation).await
}

/// Leaves protocol version `old` without the late node. Returns what that node says.
async fn take_up(
    federation: &mut Federation,
    old: u32,
    shopper: &Shopper,
    story: &mut Story,
) -> Result<String> {
    story.step("A quorum of operators approves the new protocol version; one has not upgraded");
    let mut approved = Value::Null;
    for node in (0..federation.len()).filter(|node| *node != LATE) {
        ensure!(rules(federation, 0).await? == old, "taken up too early");
        approved = approve(federation, node).await?;
        story.say(&approved);
    }
    ensure!(
        approved["taken_up"] == true,
        "a quorum was not enough: {approved}"
    );
    let summary = if old == 0 {
        diverged(federation).await?
    } else {
        until(LIMIT, "the old program to notice", async || {
            Ok(logged(federation, TOO_OLD))
        })
        .await?
    };
    story.say(&summary);
    shopper.buys(PURCHASES).await?;
    Ok(summary)
}

async fn stop(process: &mut Process) -> Result<()> {
    process.ask_to_stop();
    let stopped = process.stopped(STOP_LIMIT).await;
    stopped.map(drop).context("it did not stop in time")
}

/// Stops a node as its operator does, and starts the new program in its place.
async fn replace(federation: &mut Federation, node: usize) -> Result<()> {
    if let Some(process) = federation.node(node) {
        stop(process).await?;
    }
    federation.start_node(node)?;
    federation.nodes_ready().await
}

async fn status(federation: &Federation, node: usize) -> Result<Status> {
    federation.client_of(node).status().await
}

async fn rules(federation: &Federation, node: usize) -> Result<u32> {
    Ok(status(federation, node).await?.rules)
}

/// `dctrl nodes upgrade` with the node's own key, at the node itself.
async fn approve(federation: &Federation, node: usize) -> Result<Value> {
    let key = federation.node_dir(node).join("node.key");
    let key = key.to_str().context("a path that is no text")?;
    let url = federation.api_url(u16::try_from(node)?);
    let arguments = ["nodes", "upgrade", "--key", key, "--node", &url];
    federation.cli().json(&arguments).await
}

/// What the first release says when it stops. Its data is of no use then, and is moved away.
async fn diverged(federation: &mut Federation) -> Result<String> {
    let process = federation.node(LATE).context("it ran")?;
    until(LIMIT, "the old program to notice", async || process.ended()).await?;
    federation.kill_node(LATE);
    let data = federation.node_dir(LATE).join("data");
    fs::rename(&data, data.with_extension("old"))?;
    logged(federation, DIVERGED).context("it did not say why it stopped")
}

/// The last line of the late node's log that has these words, from them on.
fn logged(federation: &Federation, words: &str) -> Option<String> {
    let log = fs::read_to_string(federation.node_log(LATE)).ok()?;
    log[log.rfind(words)?..].lines().next().map(str::to_owned)
}

/// Waits until all running nodes hold the same state at one height, which it gives.
async fn agree(federation: &Federation) -> Result<u64> {
    until(LIMIT, "all nodes to hold the same", async || {
        let (height, digests) = federation.digests().await?;
        let mut all = digests.values();
        let first = all.next().context("no node runs")?;
        ensure!(
            all.all(|one| one == first),
            "the nodes differ at height {height}"
        );
        let rules = federation.statuses().await;
        let newest = rules.values().map(|status| status.rules).max();
        let level = rules.values().all(|status| Some(status.rules) == newest);
        Ok((level && newest <= Some(NEWEST)).then_some(height))
    })
    .await
}
