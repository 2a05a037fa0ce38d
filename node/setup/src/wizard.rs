//! Serves the set-up pages until there are settings, whoever has written them.

use std::{
    fs,
    future::Future,
    net::SocketAddr,
    path::{Path, PathBuf},
    sync::{Arc, Mutex, PoisonError},
    time::Duration,
};

use dctrl_host::process::{self, Watchdog};
use dctrl_http::Endpoint;
use dctrl_settings::{home, host_and_port};
use dctrl_vault::Secret;
use dctrl_web::server::{
    Address,
    wizard::{self, Answers, Installed, Installer},
};
use tokio::sync::watch;

use super::Ports;

const POLL: Duration = Duration::from_millis(200);

struct Wizard {
    file: PathBuf,
    ports: Ports,
    code: Secret,
    /// One attempt at a time.
    turn: Mutex<()>,
}

fn links_file(settings: &Path) -> PathBuf {
    settings.with_file_name("setup-link")
}

/// The links that a server waiting for its set-up has printed, if any.
pub(super) fn links(settings: &Path) -> Option<String> {
    fs::read_to_string(links_file(settings)).ok()
}

/// The port on which the pages of a waiting server listen.
pub(super) fn https_port(settings: &Path) -> Option<u16> {
    let (_, port) = host_and_port(
        links(settings)?
            .lines()
            .find(|line| line.contains("https://"))?,
    )
    .ok()?;
    Some(port.unwrap_or(443))
}

/// The zone that this computer is set to.
pub(super) fn own_zone() -> String {
    let link = fs::read_link("/etc/localtime").unwrap_or_default();
    let zone = link
        .to_str()
        .and_then(|path| path.split_once("zoneinfo/"))
        .map(|(_, zone)| zone);
    zone.filter(|zone| dctrl_ui::parse::zones().any(|known| known == *zone))
        .unwrap_or("UTC")
        .to_owned()
}

impl Installer for Wizard {
    fn code(&self) -> Option<Secret> {
        (!self.file.exists()).then(|| self.code.clone())
    }

    fn suggestions(&self, host: &str) -> Answers {
        // A visitor on the local port may use a tunnel, so that address is of no use to others.
        let host = if host == self.ports.pages().to_string() {
            self.ports.own_address().to_string()
        } else {
            host.to_owned()
        };
        Answers {
            currency: "EUR".to_owned(),
            zone: own_zone(),
            address: Address {
                host,
                has_certificate: false,
            },
            ..Answers::default()
        }
    }

    fn install(&self, answers: &Answers) -> Result<Installed, String> {
        let _turn = self.turn.lock().unwrap_or_else(PoisonError::into_inner);
        super::install(&self.file, self.ports, answers).map_err(|error| format!("{error:#}"))
    }
}

fn instructions(ports: Ports, code: &str) -> String {
    let outside = SocketAddr::new(ports.own_address(), ports.https().port()).to_string();
    let (outside, local, path) = (
        outside.trim_end_matches(":443"),
        ports.pages(),
        wizard::PATH,
    );
    format!(
        "Open this link in your browser to set up this server. Keep it to yourself; it works once.\n\n    \
         https://{outside}{path}{code}\n\n\
         The browser will warn you, because the server has no public certificate yet. On the server itself,\n\
         or through an SSH tunnel, this link needs none:\n\n    http://{local}{path}{code}\n"
    )
}

/// Prints the one-time link and serves the wizard. Returns `true` once there are settings, or
/// `false` if `stop` ends first.
///
/// # Errors
/// A port is taken, or the folder cannot be written.
pub async fn serve(
    settings: &home::SettingsArg,
    ports: Ports,
    stop: impl Future<Output = ()>,
) -> anyhow::Result<bool> {
    let file = &settings.path();
    let ports = Ports {
        https_port: Some(ports.https().port()),
        ..ports
    };
    // The link stays the same if the service is restarted meanwhile.
    let printed =
        links(file).and_then(|text| Some(text.trim_end().rsplit_once(wizard::PATH)?.1.to_owned()));
    let code = printed
        .filter(|code| code.len() == 32)
        .unwrap_or_else(|| hex::encode(dctrl_auth::random::<16>()));
    let text = instructions(ports, &code);
    let installer = Arc::new(Wizard {
        file: file.to_owned(),
        ports,
        code: code.into(),
        turn: Mutex::default(),
    });
    let routes = wizard::router(installer, dctrl_manual::router());
    let (end, ended) = watch::channel(());
    let over = || {
        let mut ended = ended.clone();
        async move { drop(ended.changed().await) }
    };
    let certificates = dctrl_certificates::load(&dctrl_certificates::folder(file), None)?;
    let listeners = [
        dctrl_http::serve(
            Endpoint {
                listen: ports.pages(),
                tls: None,
            },
            routes.clone(),
            over(),
        )
        .await?,
        dctrl_http::serve_https(ports.https(), certificates, routes, over())?,
    ];
    home::write(&links_file(file), &text)?;
    println!("{text}");
    process::ready();
    let wait = async {
        let mut watchdog = Watchdog::default();
        while settings.is_missing() {
            watchdog.turn();
            tokio::time::sleep(POLL).await;
        }
    };
    let is_set_up = tokio::select! { () = wait => true, () = stop => false };
    drop(end);
    for listener in listeners {
        listener.join().await?;
    }
    if is_set_up {
        home::remove(&links_file(file))?;
    }
    Ok(is_set_up)
}
