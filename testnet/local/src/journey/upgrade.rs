//! A federation of the last release is upgraded to today's programs. Its nodes are replaced one by
//! one while people buy, and it then switches to the new protocol version by itself. The agent and
//! the command line of the release go on working. Failure case: one operator is late, so the others
//! wait and say for whom.

mod shopper;

use std::time::Duration;

use anyhow::{Context, Result, ensure};
use dctrl_proto::protocol_version::{NEWEST, OLDEST};
use serde_json::{Value, json};

use crate::{
    cli::Cli,
    federation::{Federation, MACHINE, NODE_NAMES},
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
/// The node that is upgraded last.
const LATE: usize = 3;

/// Goes through the upgrade. `federation` was made by the last release.
pub(super) async fn go(
    federation: &mut Federation,
    today: &Programs,
    story: &mut Story,
) -> Result<Value> {
    federation.start().await?;
    let (released, released_cli) = (federation.programs().clone(), federation.cli());
    let before = federation.client()?.status().await?;
    story.step("People buy while the last release runs everywhere");
    let shopper = Shopper::start(federation)?;
    shopper.buys(PURCHASES).await?;

    federation.run_from_now_on(today.clone());
    for (node, name) in NODE_NAMES.iter().enumerate().take(LATE) {
        story.step(format!("The operator of {name} installs the new release"));
        replace(federation, node).await?;
        shopper.buys(PURCHASES).await?;
    }
    let told = waits_for_the_late_node(federation).await?;
    story.say(&told);
    let mixed = agree(federation, OLDEST).await?;

    story.step("The last operator installs it, and the federation switches by itself");
    replace(federation, LATE).await?;
    agree(federation, NEWEST).await?;
    story.step("The old agent and the old command line go on working");
    shopper.buys(PURCHASES).await?;
    still_works(&released_cli).await?;
    for (programs, step) in [
        (released, "The old agent is restarted"),
        (today.clone(), "The machine gets its new agent"),
    ] {
        story.step(step);
        federation.run_from_now_on(programs);
        stop(federation.agent().context("the agent runs")?).await?;
        federation.start_agent(&[])?;
        federation.sells().await?;
        shopper.buys(PURCHASES).await?;
    }

    let sold = shopper.stop().await?;
    let end = agree(federation, NEWEST).await?;
    federation.cli().line("audit").await?;
    let pulses = federation.trace().pulses()?.len();
    ensure!(
        pulses == sold.vends,
        "{pulses} pulses for {} sales",
        sold.vends
    );
    Ok(json!({
        "from": before.version,
        "vends": sold.vends,
        "slowest_vend_ms": sold.slowest_ms,
        "pulses": pulses,
        "rules": NEWEST,
        "height_mixed": mixed,
        "height": end,
        "told": told,
    }))
}

/// Returns the alert that names the late node alone, and the day of the switch without it.
async fn waits_for_the_late_node(federation: &Federation) -> Result<String> {
    let words = format!("runs on {}, or else on", NODE_NAMES[LATE]);
    until(LIMIT, "the status to name the late node", async || {
        let alerts = federation.client()?.status().await?.alerts;
        Ok(alerts.into_iter().find(|alert| alert.contains(&words)))
    })
    .await
}

/// The release's command line reads, checks a proof, acts, and explains a refusal.
async fn still_works(cli: &Cli) -> Result<()> {
    for line in [
        "status",
        "sales list",
        "prove tab alice",
        "sites set annex --name Annex",
    ] {
        cli.line(line).await?;
    }
    let restock = [
        "slots",
        "restock",
        "--machine",
        MACHINE,
        "--slot",
        "Z9",
        "--added",
        "1",
    ];
    let refused = cli.run(&[&restock[..], &["--json"]].concat()).await?;
    let error = &serde_json::from_str::<Value>(&refused.out)?["error"];
    let is_explained = error["message"]
        .as_str()
        .is_some_and(|it| it.contains("Z9"));
    ensure!(refused.code != 0 && is_explained, "{refused:?}");
    Ok(())
}

async fn stop(process: &mut Process) -> Result<()> {
    process.ask_to_stop();
    let stopped = process.stopped(STOP_LIMIT).await;
    stopped.map(drop).context("it did not stop in time")
}

/// Stops a node as its operator does, and starts the new program in its place.
async fn replace(federation: &mut Federation, node: usize) -> Result<()> {
    stop(federation.node(node).context("the node runs")?).await?;
    federation.start_node(node)?;
    federation.nodes_ready().await
}

/// Waits until all nodes run this protocol version, and hold the same state at one height. Returns
/// that height.
async fn agree(federation: &Federation, version: u32) -> Result<u64> {
    until(LIMIT, "all nodes to hold the same", async || {
        for (node, status) in federation.statuses().await {
            let name = NODE_NAMES[node];
            ensure!(status.rules == version, "{name}: {:?}", status.alerts);
        }
        let (height, digests) = federation.digests().await?;
        let mut all = digests.values();
        let first = all.next().context("no node runs")?;
        ensure!(
            all.all(|one| one == first),
            "the nodes differ at height {height}"
        );
        Ok(Some(height))
    })
    .await
}
