//! Bad settings are refused at the start, all faults at once.

use std::{fs, process::Command};

use anyhow::{Context, Result, ensure};
use dctrl_testnet::{Options, within};

use crate::stage::{STEP_LIMIT, Stage};

#[tokio::test]
#[ignore = "starts processes; run by cargo xtask test"]
async fn a_node_refuses_a_bad_file_and_names_every_fault() -> Result<()> {
    let mut stage = Stage::init(Options::default()).await?;
    let file = stage.node_dir(0).join("node.toml");
    let good = fs::read_to_string(&file)?;
    let bad = good
        .replace("key = \"node.key\"\n", "kye = \"node.key\"\n")
        .replace("backend = \"simulated\"", "backend = \"litecoin\"");
    ensure!(
        bad != good,
        "the file has no such settings any more: {good}"
    );
    let bad = format!("{bad}\n[gossip.extra]\nspeed = 9\n");
    fs::write(&file, bad)?;

    stage.start_node(0)?;
    let node = stage.node(0).context("the node was started")?;
    let status = within(STEP_LIMIT, "the refusal", async {
        node.stopped(STEP_LIMIT)
            .await
            .context("the node runs with a bad file")
    })
    .await?;
    ensure!(status.code() == Some(1), "it ended with {status}");
    let log = fs::read_to_string(node.log())?;
    for fault in ["kye", "`key`", "litecoin", "gossip.extra"] {
        ensure!(log.contains(fault), "{fault} is not named in: {log}");
    }
    stage.end().await
}

#[tokio::test]
#[ignore = "starts processes; run by cargo xtask test"]
async fn settings_of_lightning_that_do_not_fit_together_are_named() -> Result<()> {
    let stage = Stage::init(Options::default()).await?;
    let file = stage.node_dir(0).join("node.toml");
    let good = fs::read_to_string(&file)?;
    for (keys, cause) in [
        ("folder = 'ln'", "needs bitcoind"),
        ("folder = 'data/ln'", "outside of data"),
        ("folder = 'ln'\nlnd = 'https://127.0.0.1:1'", "not both"),
        ("macaroon = 'm'", "all three"),
        ("folder = 'ln'\nprovider = 'example.org'", "KEY@HOST:PORT"),
        ("gossip_url = 'https://example.org'", "set lightning.folder"),
        (
            "lnd = '127.0.0.1:1'\nmacaroon = 'm'\ncertificate = 'c'",
            "https://",
        ),
    ] {
        fs::write(&file, format!("{good}\n[lightning]\n{keys}\n"))?;
        let said = Command::new(stage.programs().node())
            .args(["check", "--config"])
            .arg(&file)
            .output()?;
        let log = String::from_utf8_lossy(&said.stderr);
        ensure!(
            !said.status.success() && log.contains(cause),
            "{keys}: {log}"
        );
    }
    stage.end().await
}
