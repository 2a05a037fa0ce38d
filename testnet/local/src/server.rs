//! A node as a club installs it: one folder, and no settings to begin with.

use std::{
    ffi::OsString,
    fs,
    path::{Path, PathBuf},
    process::{Command, Stdio},
    time::Duration,
};

use anyhow::{Context, Result};
use tokio::io::AsyncWriteExt;

use crate::{
    cli::{Cli, Said},
    process::Process,
    programs::Programs,
    wait::until,
};

const LIMIT: Duration = Duration::from_secs(45);

/// One server. It takes six ports, on loopback only.
pub struct Server {
    programs: Programs,
    home: PathBuf,
    port: u16,
    /// The environment variables for all its commands.
    pub variables: Vec<(OsString, OsString)>,
    process: Option<Process>,
}

impl Server {
    /// Nothing is written or started yet.
    #[must_use]
    pub fn new(programs: &Programs, home: PathBuf, port: u16) -> Self {
        let mut server = Self {
            programs: programs.clone(),
            home: home.clone(),
            port,
            variables: Vec::new(),
            process: None,
        };
        server.set("DCTRL_NODE_HOME", home);
        server.set("DCTRL_NODE_BIND", "127.0.0.1");
        server.set("DCTRL_NODE_PORT", port.to_string());
        server.set("DCTRL_NODE_HTTPS_PORT", server.https_port().to_string());
        server
    }

    /// Sets a variable of its environment.
    pub fn set(&mut self, name: &str, value: impl Into<OsString>) {
        self.variables.push((name.into(), value.into()));
    }

    /// Its folder.
    #[must_use]
    pub fn home(&self) -> &Path {
        &self.home
    }

    /// The port of its pages with TLS.
    #[must_use]
    pub fn https_port(&self) -> u16 {
        self.port + 5
    }

    /// The address of a page without TLS.
    #[must_use]
    pub fn url(&self, path: &str) -> String {
        format!("http://127.0.0.1:{}{path}", self.port + 4)
    }

    /// `dctrl` as its operator.
    #[must_use]
    pub fn cli(&self) -> Cli {
        Cli::new(self.programs.cli()).with_config(self.home.join("dctrl.toml"))
    }

    fn command(&self) -> Command {
        let mut command = Command::new(self.programs.node());
        command
            .envs(self.variables.iter().cloned())
            .env("NO_COLOR", "1");
        command
    }

    /// Runs `dctrl-node` with these arguments and this input, in the folder above its own.
    ///
    /// # Errors
    /// If it cannot be started.
    pub async fn run(&self, arguments: &[&str], input: &str) -> Result<Said> {
        let mut command = tokio::process::Command::from(self.command());
        command
            .args(arguments)
            .current_dir(self.home.parent().context("a folder above")?)
            .kill_on_drop(true);
        let mut child = command
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()?;
        // A command that reads nothing may have ended already.
        drop(
            child
                .stdin
                .take()
                .context("its input")?
                .write_all(input.as_bytes())
                .await,
        );
        let output = tokio::time::timeout(LIMIT, child.wait_with_output())
            .await
            .context("the command does not end")??;
        let text = |bytes| String::from_utf8_lossy(bytes).into_owned();
        Ok(Said {
            code: output.status.code().unwrap_or(-1),
            out: text(&output.stdout),
            err: text(&output.stderr),
        })
    }

    /// Runs `dctrl-node setup`, and returns what it prints.
    ///
    /// # Errors
    /// If that fails.
    pub async fn set_up(&self, club: &str, admin: &str, more: &[&str]) -> Result<String> {
        self.run(
            &[&["setup", "--club", club, "--admin", admin], more].concat(),
            "",
        )
        .await?
        .ok()
    }

    /// Starts `dctrl-node run`, and waits until its pages answer.
    ///
    /// # Errors
    /// If they do not.
    pub async fn start(&mut self) -> Result<()> {
        let mut process = Process::start(
            "the server",
            self.command().arg("run"),
            &self.home.with_extension("log"),
        )?;
        until(LIMIT, "the server's pages", async || {
            process.must_live()?;
            Ok(tokio::net::TcpStream::connect(("127.0.0.1", self.port + 4))
                .await
                .ok()
                .map(drop))
        })
        .await?;
        self.process = Some(process);
        Ok(())
    }

    /// Cuts its power.
    pub fn kill(&mut self) {
        self.process = None;
    }

    /// All that it has printed.
    ///
    /// # Errors
    /// If it has never run.
    pub fn log(&self) -> Result<String> {
        Ok(fs::read_to_string(self.home.with_extension("log"))?)
    }

    /// The link that `dctrl-node sign-in` prints for the pages without TLS.
    ///
    /// # Errors
    /// If there is none.
    pub async fn link(&self) -> Result<String> {
        let printed = self.run(&["sign-in"], "").await?.ok()?;
        let link = printed
            .split_whitespace()
            .rfind(|word| word.starts_with("http"))
            .context("no link")?;
        Ok(self.url(&format!(
            "/{}",
            link.splitn(4, '/').last().unwrap_or_default()
        )))
    }

    /// Waits until a command of `dctrl` prints these words, and returns all that it prints.
    ///
    /// # Errors
    /// If it does not.
    pub async fn prints(&self, line: &str, words: &str) -> Result<String> {
        until(
            LIMIT,
            format!("`dctrl {line}` to print {words:?}"),
            async || {
                let said = self.cli().run(&Vec::from_iter(line.split(' '))).await?;
                let text = said.out + &said.err;
                anyhow::ensure!(text.contains(words), "{text}");
                Ok(Some(text))
            },
        )
        .await
    }
}
