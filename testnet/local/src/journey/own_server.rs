//! What the journeys share in which people install their own servers.

use std::{fs, path::Path, process::Command};

use anyhow::{Context, Result, ensure};

use super::{
    admin::devices,
    browser::{Browser, LAPTOP, Studio},
    door::front::READER,
    fittings::{LIMIT, Wire},
};
use crate::{
    ports::Ports, process::Process, programs::Programs, server::Server, story::Story, trace::Trace,
    wait::until,
};

const FOB: &str = "0012345678";

/// What such a journey works with.
pub(super) struct Testbed<'a> {
    pub(super) programs: &'a Programs,
    pub(super) studio: &'a Studio,
    pub(super) dir: &'a Path,
    pub(super) ports: Ports,
}

impl<'a> Testbed<'a> {
    /// The server with this number, from 0.
    pub(super) fn server(&self, name: &str, number: u16) -> Server {
        Server::new(
            self.programs,
            self.dir.join(name),
            self.ports.base() + 10 * number,
        )
    }

    /// A new browser in which the server's operator is signed in.
    pub(super) async fn sign_in(&self, server: &Server) -> Result<Browser<'a>> {
        let browser = self.studio.browser(LAPTOP).await?;
        browser.open(&server.link().await?).await?;
        browser.press("Sign in").await?;
        browser.shows("Needs you").await?;
        Ok(browser)
    }
}

/// Runs a journey in a folder of its own, which is kept if it fails.
pub(super) async fn go(
    programs: &Programs,
    studio: &Studio,
    story: &mut Story,
    name: super::Name,
) -> Result<serde_json::Value> {
    let folder = tempfile::Builder::new()
        .prefix("dctrl-journey-")
        .tempdir()?;
    let testbed = Testbed {
        programs,
        studio,
        dir: folder.path(),
        ports: crate::ports::free_ports()?,
    };
    let gone = match name {
        super::Name::Grow => super::grow::go(&testbed, story).await,
        super::Name::BadDay => super::bad_day::go(&testbed, story).await,
        _ => super::setup::go(&testbed, story).await,
    };
    if gone.is_err() {
        story.say(format!(
            "The whole folder is kept: {}",
            folder.keep().display()
        ));
    }
    gone
}

pub(super) async fn add_plan(board: &Browser<'_>, name: &str) -> Result<()> {
    board.press("Dues").await?;
    board
        .dialog(
            "Add plan",
            &[("Name", name), ("Price for one period", "20")],
            "Save",
        )
        .await?;
    board.shows(&format!("Saved the plan {name}.")).await
}

pub(super) async fn add_member(board: &Browser<'_>, name: &str) -> Result<()> {
    board.press("Members").await?;
    board
        .dialog(
            "Add member",
            &[("Full name", name), ("Email", "member@example.org")],
            "Add",
        )
        .await?;
    board.read("[role=status]").await.map(drop)
}

/// Goes through a step on the page "This server" after which the server restarts.
pub(super) async fn wait_for_restart(board: &Browser<'_>) -> Result<()> {
    board.shows("The server is restarting").await?;
    board.shows("Backups").await
}

/// A door with its agent.
pub(super) struct Door {
    reader: Wire,
    trace: Trace,
    _agent: Process,
}

impl Door {
    /// Starts an agent that knows only `pair_with`, and pairs it.
    pub(super) async fn pair(
        testbed: &Testbed<'_>,
        board: &Browser<'_>,
        name: &str,
        pair_with: &str,
    ) -> Result<Self> {
        let dir = testbed.dir.join(name);
        fs::create_dir(&dir)?;
        let (reader, trace) = (
            Wire::lay(&dir.join("reader"))?,
            Trace::new(dir.join("actuator.trace")),
        );
        let settings = format!("[door]\nlock_line = 5\nopen_ms = 500\n{READER}");
        let (agent, code) = devices::start(testbed.programs, pair_with, dir, &settings).await?;
        board.press("Doors").await?;
        board.press("Pair a door").await?;
        devices::pair(board, &code, name).await?;
        board.reload_until("Online").await?;
        Ok(Self {
            reader,
            trace,
            _agent: agent,
        })
    }

    /// Gives a new fob to a member.
    pub(super) async fn give_fob(&self, board: &Browser<'_>, member: &str) -> Result<()> {
        self.reader.tap(FOB).await?;
        board.press("Fobs").await?;
        board.shows("Hold the new fob to a reader").await?;
        board.reload_until("Give it to a member").await?;
        board
            .dialog("Give it to a member", &[("Member", member)], "Give")
            .await?;
        board.shows("Gave the fob").await
    }

    /// Holds that fob to the reader until the door opens.
    pub(super) async fn opens(&self) -> Result<()> {
        let before = self.trace.pulses()?.len();
        until(LIMIT, "the door to open", async || {
            self.reader.tap(FOB).await?;
            Ok((self.trace.pulses()?.len() > before).then_some(()))
        })
        .await
    }

    /// Shows that the door and this board's server hear each other: a strange fob turns up in its log.
    pub(super) async fn reports_to(&self, board: &Browser<'_>) -> Result<()> {
        board.press("Doors").await?;
        board.shows("Access log").await?;
        let refusals = async || anyhow::Ok(board.text().await?.matches("An unknown fob").count());
        let before = refusals().await?;
        until(LIMIT, "the door to report", async || {
            self.reader.tap("0000000001").await?;
            board.reload().await?;
            Ok((refusals().await? > before).then_some(()))
        })
        .await
    }
}

/// Debian's test authority for ACME, which checks domains at `port`.
pub(super) struct Pebble {
    _process: Process,
    port: u16,
}

impl Pebble {
    /// Starts it, and makes the server ask it for certificates.
    pub(super) fn start(testbed: &Testbed<'_>, server: &mut Server) -> Result<Self> {
        let (file, settings, port) = (
            testbed.dir.join("pebble.pem"),
            testbed.dir.join("pebble.json"),
            testbed.ports.base() + 90,
        );
        let own = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()])?;
        fs::write(&file, own.cert.pem() + &own.signing_key.serialize_pem())?;
        let pebble = serde_json::json!({
            "listenAddress": format!("127.0.0.1:{port}"), "managementListenAddress": format!("127.0.0.1:{}", port + 1),
            "certificate": file, "privateKey": file, "tlsPort": server.https_port(), "httpPort": port + 2,
        });
        fs::write(&settings, serde_json::json!({"pebble": pebble}).to_string())?;
        let mut command = Command::new("pebble");
        command
            .arg("-config")
            .arg(&settings)
            .env("PEBBLE_VA_NOSLEEP", "1")
            .env("PEBBLE_WFE_NONCEREJECT", "0");
        let process = Process::start("pebble", &command, &testbed.dir.join("pebble.log"))
            .context("Debian's package pebble is needed")?;
        server.set(
            "DCTRL_NODE__HTTPS__ACME_DIRECTORY",
            format!("https://127.0.0.1:{port}/dir"),
        );
        server.set("DCTRL_NODE__HTTPS__ACME_AUTHORITY", file);
        Ok(Self {
            _process: process,
            port,
        })
    }

    /// Waits until a client that trusts only this authority can open `url`.
    pub(super) async fn vouches_for(&self, url: &str) -> Result<()> {
        use ureq::tls::{Certificate, RootCerts, TlsConfig};
        let get = |url: &str, tls: TlsConfig| {
            let agent: ureq::Agent = ureq::Agent::config_builder()
                .proxy(None)
                .timeout_global(Some(LIMIT / 9))
                .tls_config(tls)
                .build()
                .into();
            anyhow::Ok(agent.get(url).call()?.body_mut().read_to_string()?)
        };
        let root = get(
            &format!("https://127.0.0.1:{}/roots/0", self.port + 1),
            TlsConfig::builder().disable_verification(true).build(),
        )?;
        let roots = RootCerts::new_with_certs(&[Certificate::from_pem(root.as_bytes())?]);
        let page = until(LIMIT, "the certificate", async || {
            get(url, TlsConfig::builder().root_certs(roots.clone()).build()).map(Some)
        })
        .await?;
        ensure!(page.contains("<html"), "{page}");
        Ok(())
    }
}
