//! A node's vault and sign-in links, as its operator uses them.

use std::{process::Stdio, time::Duration};

use anyhow::{Context, Result, ensure};
use tokio::{io::AsyncWriteExt, process::Command};

use super::Federation;
use crate::wait::within;

impl Federation {
    /// What `dctrl-node vault` prints at the first node for these words, with `input` typed.
    ///
    /// # Errors
    /// What it says if it fails.
    pub async fn vault(&self, words: &str, input: &str) -> Result<String> {
        self.vault_of(0, words, input).await
    }

    /// The link that `dctrl-node sign-in` prints for the holder of `keys/ID.key`.
    pub(crate) async fn sign_in_link(&self, node: usize, member_id: &str) -> Result<String> {
        let mut command = Command::new(self.programs().node());
        command
            .args([
                "sign-in", "--hours", "23", "--member", member_id, "--config",
            ])
            .arg(self.node_dir(node).join("node.toml"));
        let said = command
            .arg("--key")
            .arg(self.dir().join(format!("keys/{member_id}.key")))
            .output()
            .await?;
        let link = str::from_utf8(&said.stdout)?
            .lines()
            .find(|line| line.starts_with("http"));
        link.map(str::to_owned)
            .with_context(|| format!("no sign-in link: {}", String::from_utf8_lossy(&said.stderr)))
    }

    /// [`Self::vault`] at any node.
    pub(crate) async fn vault_of(&self, node: usize, words: &str, input: &str) -> Result<String> {
        self.operate(node, &format!("vault {words}"), input).await
    }

    /// What `dctrl-node` prints for these words with a node's settings, with `input` typed.
    ///
    /// # Errors
    /// What it says if it fails.
    pub async fn operate(&self, node: usize, words: &str, input: &str) -> Result<String> {
        let mut command = Command::new(self.programs().node());
        command
            .args(words.split(' '))
            .arg("--config")
            .arg(self.node_dir(node).join("node.toml"));
        command
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped());
        let mut child = command.kill_on_drop(true).spawn()?;
        child
            .stdin
            .take()
            .context("no input")?
            .write_all(input.as_bytes())
            .await?;
        let said = within(Duration::from_secs(30), words, async {
            Ok(child.wait_with_output().await?)
        })
        .await?;
        ensure!(
            said.status.success(),
            "{words}: {}",
            String::from_utf8_lossy(&said.stderr)
        );
        Ok(String::from_utf8(said.stdout)?)
    }
}
