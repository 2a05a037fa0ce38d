//! The notifications that node and agent send to the service manager that has started them.

use std::{io::ErrorKind, os::unix::net::UnixDatagram, path::Path, time::Duration};

use anyhow::{Context, Result, ensure};
use dctrl_testnet::{Options, Process, until};

use crate::stage::{STEP_LIMIT, Stage};

/// The manager wants a sign of life in this time, microseconds.
const LIMIT_US: &str = "300000";

/// A service manager's end of the protocol.
struct Manager {
    socket: UnixDatagram,
    address: String,
}

impl Manager {
    fn new(path: &Path) -> Result<Self> {
        let socket = UnixDatagram::bind(path)?;
        socket.set_nonblocking(true)?;
        let address = path.to_str().context("a path in UTF-8")?.to_owned();
        Ok(Self { socket, address })
    }

    fn environment(&self) -> [(&str, &str); 2] {
        [
            ("NOTIFY_SOCKET", &self.address),
            ("WATCHDOG_USEC", LIMIT_US),
        ]
    }

    /// Waits for a word; others that come before it are heard and forgotten.
    async fn hears(&self, word: &str) -> Result<()> {
        let mut email = [0; 256];
        until(
            STEP_LIMIT,
            format!("the manager to hear {word}"),
            async || match self.socket.recv(&mut email) {
                Ok(length) => Ok((email[..length].trim_ascii() == word.as_bytes()).then_some(())),
                Err(error) if error.kind() == ErrorKind::WouldBlock => Ok(None),
                Err(error) => Err(error.into()),
            },
        )
        .await
    }

    async fn hears_it_stop(&self, process: Option<&mut Process>) -> Result<()> {
        let process = process.context("it runs")?;
        process.ask_to_stop();
        self.hears("STOPPING=1").await?;
        let status = process.stopped(Duration::from_secs(20)).await;
        ensure!(
            status.is_some_and(|status| status.success()),
            "it ended with {status:?}"
        );
        Ok(())
    }
}

#[tokio::test]
#[ignore = "starts processes"]
async fn node_and_agent_report_when_they_are_ready_alive_and_stopping() -> Result<()> {
    let mut stage = Stage::init(Options {
        nodes: 1,
        ..Options::default()
    })
    .await?;
    stage.start_chain().await?;
    let manager = Manager::new(&stage.dir().join("node.notify"))?;
    stage.start_node_with(0, &manager.environment())?;
    manager.hears("READY=1").await?;
    manager.hears("WATCHDOG=1").await?;

    let agents = Manager::new(&stage.dir().join("agent.notify"))?;
    stage.start_agent(&agents.environment())?;
    agents.hears("READY=1").await?;
    agents.hears("WATCHDOG=1").await?;
    agents.hears_it_stop(stage.agent()).await?;
    manager.hears_it_stop(stage.node(0)).await?;
    stage.end().await
}
