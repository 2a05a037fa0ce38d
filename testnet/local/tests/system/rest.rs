//! REST as a stranger tests it: schemathesis reads the OpenAPI description of a running
//! node and asks thousands of right and wrong questions.

use std::{env, process::Stdio, time::Duration};

use anyhow::{Context, Result, ensure};
use dctrl_testnet::{Options, within};
use tokio::process::Command;

use crate::stage::Stage;

/// A Python with schemathesis; `cargo xtask setup schemathesis` fetches it.
const PROGRAM: &str = "DCTRL_SCHEMATHESIS";
/// Only for a run that hangs. Beside the other checks it gets a small share of one core.
const RUN_LIMIT: Duration = Duration::from_mins(18);

/// By default, Python would spend much of its time looking for garbage among the schemas.
const START: &str = "import gc; gc.set_threshold(500_000, 50, 50); \
                     from schemathesis.cli import schemathesis; schemathesis()";

#[tokio::test]
#[ignore = "starts processes; run by cargo xtask test"]
async fn schemathesis_finds_no_fault_and_no_undocumented_answer_at_the_boundaries() -> Result<()> {
    run_phases("examples,coverage").await
}

#[tokio::test]
#[ignore = "starts processes; run by cargo xtask test"]
async fn schemathesis_finds_no_fault_and_no_undocumented_answer_by_chance() -> Result<()> {
    run_phases("fuzzing,stateful").await
}

/// Making up the requests keeps one core busy, and all phases together take too long for one test.
async fn run_phases(phases: &str) -> Result<()> {
    let stage = Stage::start(Options {
        nodes: 1,
        ..Options::default()
    })
    .await?;
    let token = stage.cli().run(&["key", "token"]).await?.ok()?;
    let missing = || format!("{PROGRAM} names no program: run `cargo xtask setup schemathesis`");
    let mut program = Command::new(env::var_os(PROGRAM).with_context(missing)?);
    program
        .args(["-c", START, "run"])
        .arg(format!("{}api/v1/openapi.json", stage.pages_url(0)))
        .args([
            "--header",
            &format!("Authorization: Bearer {}", token.trim()),
        ])
        // A stream does not end, and what the ledger refuses may be right as JSON.
        .args(["--exclude-path", "/events", "--exclude-path", "/inbox"])
        .args(["--exclude-checks", "positive_data_acceptance"])
        .args([
            "--max-examples",
            "10",
            "--seed",
            "1",
            "--request-timeout",
            "15",
        ])
        .args(["--phases", phases, "--continue-on-failure", "--no-color"])
        .current_dir(stage.dir())
        .stdin(Stdio::null())
        .kill_on_drop(true);
    let said = within(RUN_LIMIT, "schemathesis to end", async {
        Ok(program.output().await?)
    });
    let said = said.await?;
    let text = String::from_utf8_lossy(&said.stdout).into_owned();
    ensure!(said.status.success(), "{text}");
    println!("{text}");
    stage.end().await
}
