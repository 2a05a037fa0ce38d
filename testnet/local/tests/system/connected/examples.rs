//! The programs of `proto/examples`, as a reader would start them.

use std::{env, ffi::OsStr, path::PathBuf, process::Stdio};

use anyhow::{Context, Result, ensure};
use dctrl_testnet::within;
use serde_json::Value;
use tokio::{
    io::{AsyncBufReadExt, BufReader},
    process::Command,
};

use super::Testbed;
use crate::{
    in_python::{compile, python, run},
    stage::{STEP_LIMIT, Stage},
};

const EXAMPLES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../proto/examples");
const HERE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/system/connected");
/// The Python that has deno next to it; `cargo xtask setup readers` fetches both.
const READERS: &str = "DCTRL_READERS";

pub(super) struct Examples {
    dir: PathBuf,
    made: PathBuf,
}

impl Examples {
    pub(super) async fn make(testbed: &Testbed) -> Result<Self> {
        Ok(Self {
            dir: testbed.stage.dir().to_owned(),
            made: compile(&testbed.stage).await?,
        })
    }

    fn script(&self, folder: &str, line: &str) -> Result<Command> {
        let (name, arguments) = line.split_once(' ').context("no arguments")?;
        let mut command = python()?;
        command
            .arg(format!("{folder}/{name}"))
            .args(arguments.split(' '))
            .current_dir(&self.dir)
            .env(
                "PYTHONPATH",
                env::join_paths([self.made.as_os_str(), OsStr::new(EXAMPLES)])?,
            )
            .env("PYTHONDONTWRITEBYTECODE", "1");
        Ok(command)
    }

    pub(super) async fn all(&self, testbed: &mut Testbed) -> Result<()> {
        let [.., api] = testbed.stage.node_ports(0);
        let mut quote = self.script(
            EXAMPLES,
            &format!("quote.py 127.0.0.1:{api} keys/alice.key alice m1 A1"),
        )?;
        quote.env(
            "DCTRL_TOKEN",
            testbed.token(&testbed.key("keys/alice.key")?),
        );
        let said = run(quote).await?;
        ensure!(said.starts_with("pay ") && said.contains("bcrt1"), "{said}");
        for (key, is_there) in [("product/club-mate", true), ("product/none", false)] {
            let said = run(self.script(
                EXAMPLES,
                &format!("prove_row.py genesis.json 127.0.0.1:{api} {key}"),
            )?)
            .await?;
            ensure!(
                serde_json::from_str::<Value>(&said)?["value"].is_string() == is_there,
                "{said}"
            );
        }
        self.bus(testbed).await.context("the bus")?;
        run(self.script(HERE, "forged.py genesis.json machine-m1/agent.key")?).await?;
        self.socket(testbed).await.context("the WebSocket")
    }

    /// The first event was before the program began, and the second comes while it runs.
    async fn bus(&self, testbed: &Testbed) -> Result<()> {
        let mut command = self.script(
            EXAMPLES,
            "follow_bus.py genesis.json machine-m1/agent.key --topic vend.m1",
        )?;
        let mut child = command.stdout(Stdio::piped()).kill_on_drop(true).spawn()?;
        let mut lines = BufReader::new(child.stdout.take().context("no output")?).lines();
        let mut next = async || {
            let line = within(STEP_LIMIT, "an event", async {
                lines.next_line().await?.context("it has ended")
            })
            .await?;
            serde_json::from_str::<Value>(&line)?["height"]
                .as_u64()
                .context(line)
        };
        let before = next().await?;
        let later = Stage::height_of(&testbed.stage.quote("A1").await?);
        ensure!(before < later);
        while next().await? < later {}
        Ok(())
    }

    /// Its node is killed between two messages, and it goes on at the next one.
    async fn socket(&self, testbed: &mut Testbed) -> Result<()> {
        let readers = env::var_os(READERS)
            .with_context(|| format!("{READERS} is not set: run `cargo xtask setup readers`"))?;
        let mut command = Command::new(PathBuf::from(readers).with_file_name("deno"));
        command
            .args([
                "run",
                "--allow-net=127.0.0.1",
                "--allow-env=DCTRL_TOKEN",
                &format!("{EXAMPLES}/inbox.js"),
            ])
            .args([3, 2].map(|node| testbed.stage.pages_url(node)))
            .env(
                "DCTRL_TOKEN",
                testbed.token(&testbed.key("keys/alice.key")?),
            )
            .envs([
                ("NO_COLOR", "1"),
                ("DENO_NO_UPDATE_CHECK", "1"),
                ("NO_PROXY", "127.0.0.1"),
            ]);
        let cli = testbed.stage.cli();
        cli.line("sites grant alpha alice --role member").await?;
        cli.line("messages post alpha waited").await?;
        let mut child = command.stdout(Stdio::piped()).kill_on_drop(true).spawn()?;
        let mut lines = BufReader::new(child.stdout.take().context("no output")?).lines();
        let mut all = Vec::new();
        for text in ["waited", "later"] {
            while !all.last().is_some_and(|line: &String| line.contains(text)) {
                all.push(
                    within(STEP_LIMIT, text, async {
                        lines.next_line().await?.context("it has ended")
                    })
                    .await?,
                );
            }
            if text == "waited" {
                testbed.stage.kill_node(3);
                cli.line("messages post alpha later").await?;
            }
        }
        ensure!(
            all.iter().filter(|line| line.contains("waited")).count() == 1,
            "{all:?}"
        );
        testbed.stage.start_node(3)?;
        testbed.stage.nodes_ready().await
    }

    pub(super) async fn verifies(&self, heard: &Value) -> Result<()> {
        std::fs::write(self.dir.join("heard.json"), heard.to_string())?;
        run(self.script(HERE, "verify.py heard.json")?)
            .await
            .map(drop)
    }
}
