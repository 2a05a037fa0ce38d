//! A gRPC client in another language than ours, as anybody would have it: what
//! protoc makes of the repository's `.proto` files.

use std::{env, path::PathBuf, process::Stdio, time::Duration};

use anyhow::{Context, Result, ensure};
use dctrl_testnet::{Programs, Simulated, within};
use tokio::process::Command;

use crate::stage::Stage;

/// Where Python is that can import `grpc` and `grpc_tools`; `cargo xtask setup grpc`
/// fetches both.
const PYTHON: &str = "DCTRL_GRPC";
const CLIENT: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/tests/system/in_python/client.py"
);
const PACKAGE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../proto");
/// Longest run of protoc or of the client.
const RUN_LIMIT: Duration = Duration::from_secs(60);

/// Has the client use every call of every service. The first node of the
/// federation must have been paid too much by the operator, and have paid out.
pub(crate) async fn uses_every_call(stage: &Stage) -> Result<()> {
    let made = compile(stage).await?;

    // The nodes' own chain is bitcoind's; this one is there to be asked.
    let chain = Simulated::start(&Programs::find()?, stage.dir(), stage.base_port()).await?;
    let [.., node] = stage.node_ports(0);
    let mut client = python()?;
    client
        .arg(CLIENT)
        .arg(format!("127.0.0.1:{node}"))
        .arg(chain.address())
        .arg(stage.dir().join("keys/operator.key"))
        .env("PYTHONPATH", &made)
        .env("PYTHONDONTWRITEBYTECODE", "1");
    run(client).await.map(drop).context("the client in Python")
}

/// Installs our package, with the modules that protoc makes, and says where it is.
pub(crate) async fn compile(stage: &Stage) -> Result<PathBuf> {
    let (made, mut pip) = (stage.dir().join("in-python"), python()?);
    pip.args(["-m", "pip", "install", PACKAGE, "--no-index", "--no-deps"])
        .args(["--no-build-isolation", "--no-compile", "--target"])
        .arg(&made)
        .env("PYTHONDONTWRITEBYTECODE", "1");
    run(pip).await.context("the package cannot be installed")?;
    Ok(made)
}

pub(crate) fn python() -> Result<Command> {
    let missing = || format!("{PYTHON} names no Python: run `cargo xtask setup grpc`");
    Ok(Command::new(env::var_os(PYTHON).with_context(missing)?))
}

/// What it prints.
pub(crate) async fn run(mut command: Command) -> Result<String> {
    command.stdin(Stdio::null()).kill_on_drop(true);
    let said = within(RUN_LIMIT, "it to end", async {
        Ok(command.output().await?)
    })
    .await?;
    let words = [said.stdout, said.stderr].concat();
    ensure!(said.status.success(), "{}", String::from_utf8_lossy(&words));
    Ok(String::from_utf8_lossy(&words).into_owned())
}
