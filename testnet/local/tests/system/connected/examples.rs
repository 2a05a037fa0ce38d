//! The programs of `proto/examples`, as a reader would start them.

use std::{env, path::PathBuf, process::Stdio};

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
    stage::STEP_LIMIT,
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
            .env("PYTHONPATH", &self.made)
            .env("no_proxy", "127.0.0.1")
            .env("PYTHONDONTWRITEBYTECODE", "1");
        Ok(command)
    }

    pub(super) async fn all(&self, testbed: &mut Testbed) -> Result<()> {
        let (cli, file) = (testbed.stage.cli(), self.dir.join("shop.json"));
        let rights = "--topic vend.,membership --field mail";
        cli.line(&format!(
            "api-keys create alpha shop {rights} --out {}",
            file.display()
        ))
        .await?;
        let said =
            run(self.script(EXAMPLES, "quote.py shop.json keys/alice.key alice m1 A1")?).await?;
        ensure!(said.starts_with("pay ") && said.contains("bcrt1"), "{said}");
        for line in [
            "sites set annex --name Annex --parent alpha",
            "sites set other --name Other",
            "club set other --currency EUR --custodians alpha",
            "club plan other free --price 0",
            "members enrol other otto --plan free --email otto@example.org",
            "club set annex --currency EUR --custodians alpha",
            "club plan annex free --price 0",
            "members enrol annex ida --plan free --email ida@example.org",
        ] {
            cli.line(line).await?;
        }
        let said = run(self.script(EXAMPLES, "mailing_list.py shop.json annex")?).await?;
        ensure!(said == "ida@example.org\n", "{said}");
        run(self.script(HERE, "forged.py shop.json")?).await?;
        run(self.script(HERE, "package.py shop.json")?).await?;
        self.sales(testbed).await.context("the bus")?;
        self.socket(testbed).await.context("the WebSocket")
    }

    /// One sale is from before the program began, and one from after its node was killed.
    async fn sales(&self, testbed: &mut Testbed) -> Result<()> {
        let mut sold = testbed.stage.vend("A1").await?;
        let mut command = self.script(EXAMPLES, "sales.py shop.json")?;
        command.stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = command.kill_on_drop(true).spawn()?;
        let mut lines = BufReader::new(child.stdout.take().context("no output")?).lines();
        for is_first in [true, false] {
            let line = within(STEP_LIMIT, "a sale", async { Ok(lines.next_line().await?) }).await?;
            ensure!(line == Some(format!("m1 {}", sold.id)), "{line:?}");
            if is_first {
                testbed.stage.kill_node(0);
                sold = testbed.stage.vend("A1").await?;
            }
        }
        testbed.stage.start_node(0)?;
        testbed.stage.nodes_ready().await?;
        testbed
            .stage
            .cli()
            .line("api-keys revoke alpha shop")
            .await?;
        let ended = within(STEP_LIMIT, "its end", async {
            Ok(child.wait_with_output().await?)
        });
        let said = String::from_utf8(ended.await?.stderr)?;
        ensure!(
            said.contains("was revoked") && lines.next_line().await?.is_none(),
            "{said}"
        );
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
