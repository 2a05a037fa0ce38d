//! Serves the set-up pages until there are settings, whoever has written them. A server that is
//! empty or damaged serves only the one that restores a backup.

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
use dctrl_recovery::{
    Step,
    backup::{self, find::Source},
};
use dctrl_settings::{Config, home, host_and_port};
use dctrl_vault::Secret;
use dctrl_web::server::{
    Address,
    restore::{BackupSource, Restored, Situation},
    wizard::{self, Answers, Installed, Installer},
};
use tokio::sync::watch;

use super::Ports;

const POLL: Duration = Duration::from_millis(200);

struct Wizard {
    file: PathBuf,
    ports: Ports,
    code: Secret,
    situation: Situation,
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
        (self.situation != Situation::New || !self.file.exists()).then(|| self.code.clone())
    }

    fn situation(&self) -> Situation {
        self.situation
    }

    fn is_recovery_key(&self, typed: &Secret) -> bool {
        dctrl_settings::load(&self.file)
            .is_ok_and(|config| backup::key::confirm(&config, typed).unwrap_or(true))
    }

    fn own_backups(&self) -> (Option<String>, dctrl_web::server::StorageSettings) {
        let Ok(config) = dctrl_settings::load(&self.file) else {
            return Default::default();
        };
        let newest = backup::archives(&config)
            .pop()
            .map(|it| dctrl_workers::incidents::utc(it.time_ms));
        (newest, crate::forms::storage(&config))
    }

    fn scratch_folder(&self) -> std::io::Result<tempfile::TempDir> {
        backup::scratch_folder(&self.file)
    }

    fn restore(&self, source: BackupSource, key: Secret) -> Result<Restored, String> {
        let _turn = self.turn.lock().unwrap_or_else(PoisonError::into_inner);
        let load = || dctrl_settings::load(&self.file).map_err(|error| error.to_string());
        let may_be_older = matches!(source, BackupSource::Own | BackupSource::Storage(_, true));
        let source = match source {
            BackupSource::Own => Source::folder(&load()?.backup_folder()),
            BackupSource::File(file) => Source::Files(vec![file]),
            BackupSource::Storage(typed, _) => Source::Storage(crate::forms::read_storage(typed)),
        };
        let stored = load()
            .ok()
            .filter(|_| key.expose().is_empty())
            .and_then(|config| backup::key::stored(&config));
        let notes = crate::restore::newest(
            &source,
            stored.as_ref().unwrap_or(&key),
            &self.file,
            if self.situation == Situation::Damaged {
                backup::Mode::Replace
            } else {
                backup::Mode::Repair
            },
            may_be_older,
        );
        let notes = notes.map_err(|error| format!("{error:#}"))?;
        if !may_be_older {
            self.is_recovery_key(&key);
        }
        Ok(Restored {
            notes,
            sign_in: crate::sign_in::operators_path(&load()?),
        })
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

fn instructions(ports: Ports, code: &str, situation: Situation) -> String {
    let purpose = if situation == Situation::New {
        "set up this server"
    } else {
        "restore a backup"
    };
    let outside = SocketAddr::new(ports.own_address(), ports.https().port()).to_string();
    let (outside, local, path) = (
        outside.trim_end_matches(":443"),
        ports.pages(),
        wizard::PATH,
    );
    format!(
        "Open this link in your browser to {purpose}. Keep it to yourself; it works once.\n\n    \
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
    let certificates = dctrl_certificates::load(&dctrl_certificates::folder(file), None)?;
    wait(
        file,
        ports,
        Situation::New,
        certificates,
        || !settings.is_missing(),
        stop,
    )
    .await
}

/// The listeners of a server that the set-up has made.
fn ports_of(config: &Config) -> Option<Ports> {
    let (https, local) = (config.https.listen?, config.web.listen?);
    Some(Ports {
        bind: https.ip(),
        port: local.port().checked_sub(4)?,
        https_port: Some(https.port()),
    })
}

/// Offers to restore a server whose data is damaged. Returns `true` once a backup is ready.
///
/// # Errors
/// As [`serve`].
pub async fn rescue(config: &Config, stop: impl Future<Output = ()>) -> anyhow::Result<bool> {
    let ports = anyhow::Context::context(ports_of(config), "https.listen is not set")?;
    let certificates = dctrl_certificates::load(
        &dctrl_certificates::folder(&config.key),
        config.https.domain.as_deref(),
    )?;
    let before = Step::read(config);
    wait(
        &config.file,
        ports,
        Situation::Damaged,
        certificates,
        || Step::read(config) != before,
        stop,
    )
    .await
}

/// The pages of a running node that has lost all its data, in the place of its usual ones.
pub fn rescue_pages(config: &Config, is_empty: bool) -> Option<axum::Router> {
    let Some(ports) = ports_of(config).filter(|_| is_empty) else {
        // This fails only if the settings' folder cannot be written, and then there is no link.
        drop(home::remove(&links_file(&config.file)));
        return None;
    };
    let (routes, text) = pages(&config.file, ports, Situation::Empty);
    announce(&config.file, &text);
    Some(routes)
}

fn announce(file: &Path, text: &str) {
    if let Err(error) = home::write(&links_file(file), text) {
        tracing::warn!(%error, "`dctrl-node sign-in` cannot repeat this link");
    }
    println!("{text}");
}

/// The routes, and the text with their link.
fn pages(file: &Path, ports: Ports, situation: Situation) -> (axum::Router, String) {
    // The link stays the same if the service is restarted meanwhile.
    let printed =
        links(file).and_then(|text| Some(text.trim_end().rsplit_once(wizard::PATH)?.1.to_owned()));
    let code = printed
        .filter(|code| code.len() == 32)
        .unwrap_or_else(|| hex::encode(dctrl_auth::random::<16>()));
    let text = instructions(ports, &code, situation);
    let installer = Arc::new(Wizard {
        file: file.to_owned(),
        ports,
        code: code.into(),
        situation,
        turn: Mutex::default(),
    });
    let routes = wizard::router(installer, dctrl_manual::router());
    (routes, text)
}

async fn wait(
    file: &Path,
    ports: Ports,
    situation: Situation,
    certificates: Arc<dctrl_http::Certificates>,
    is_done: impl Fn() -> bool,
    stop: impl Future<Output = ()>,
) -> anyhow::Result<bool> {
    let (routes, text) = pages(file, ports, situation);
    let (end, ended) = watch::channel(());
    let over = || {
        let mut ended = ended.clone();
        async move { drop(ended.changed().await) }
    };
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
    announce(file, &text);
    process::ready();
    let wait = async {
        let mut watchdog = Watchdog::default();
        while !is_done() {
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
