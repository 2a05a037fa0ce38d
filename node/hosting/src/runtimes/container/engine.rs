//! The container engine: whether it is there, and how it fails.

use std::path::PathBuf;

use axum::http::StatusCode;
use bollard::{API_DEFAULT_VERSION, ClientVersion, Docker, errors::Error};
use thiserror::Error;
use tokio::{
    sync::{Mutex, Semaphore, watch},
    time::{Instant, sleep, timeout},
};

use crate::runtimes::{
    Health,
    addon::Addon,
    limits::{ENGINE_TIMEOUT, JOBS_MAX, POLL_INTERVAL, POLL_INTERVAL_SHORT},
};

const UNSET: &str = "No container engine is set: name Docker's socket in the setting `engine`.";

/// What ended a run, or kept it from beginning.
#[derive(Debug, Error)]
pub(crate) enum Trouble {
    #[error("{UNSET}")]
    Unset,
    #[error("The engine says: {}", said(.0))]
    Engine(#[from] Error),
    #[error("Its image is not here and cannot be pulled: {0}")]
    Pull(String),
    #[error("Its container or network was removed by somebody else.")]
    Gone,
    #[error("It ended with code {0}: see its log.")]
    Died(i64),
    #[error("It ran out of memory: give it more.")]
    Memory,
    #[error("Its health check gets no answer: see its log.")]
    Deaf,
    #[error("Its health check gives {0}: see its log.")]
    Sick(StatusCode),
}

/// How the engine that has answered last wants to be spoken to.
#[derive(Clone, Copy)]
pub(super) struct Dialect {
    /// The newest version of the API that both the engine and our client know.
    version: ClientVersion,
    /// Podman offers Docker's API, but has some options of its own.
    pub(super) is_podman: bool,
}

pub(crate) struct Engine {
    socket: Option<PathBuf>,
    pub(super) owner: String,
    /// Held while something is made or removed, so that sweep and supervisors do not cross.
    pub(super) changing: Mutex<()>,
    pub(super) jobs: Semaphore,
    dialect: watch::Sender<Dialect>,
    /// `None` before the first probe.
    ability: watch::Sender<Option<Result<String, String>>>,
}

impl Engine {
    pub(crate) fn new(socket: Option<PathBuf>, owner: String) -> Self {
        Self {
            ability: watch::Sender::new(socket.is_none().then(|| Err(UNSET.to_owned()))),
            dialect: watch::Sender::new(Dialect {
                version: *API_DEFAULT_VERSION,
                is_podman: false,
            }),
            socket,
            owner,
            changing: Mutex::new(()),
            jobs: Semaphore::new(JOBS_MAX),
        }
    }

    pub(crate) fn ability(&self) -> Result<String, String> {
        let known = self.ability.borrow().clone();
        known.unwrap_or_else(|| Err("The engine has not answered yet: ask again.".to_owned()))
    }

    /// Keeps the ability fresh.
    pub(crate) async fn watch(self: std::sync::Arc<Self>) {
        let mut was_there = None;
        while self.socket.is_some() {
            // The whole look makes the engine start programs, so it is not for every round.
            let is_there = (was_there == Some(true) && self.pings().await) || self.probe().await;
            if was_there.replace(is_there) != Some(is_there) {
                let (Ok(words) | Err(words)) = self.ability();
                tracing::info!("{words}");
            }
            sleep(POLL_INTERVAL).await;
        }
    }

    async fn pings(&self) -> bool {
        let ping = async { Ok::<_, Trouble>(self.docker()?.ping().await?) };
        self.ability().is_ok() && matches!(timeout(ENGINE_TIMEOUT, ping).await, Ok(Ok(_)))
    }

    /// Whether it is there just now, and fit.
    pub(super) async fn probe(&self) -> bool {
        let found = self.describe().await;
        let is_there = found.is_ok();
        self.ability.send_replace(Some(found));
        is_there
    }

    async fn describe(&self) -> Result<String, String> {
        let socket = self.socket.as_ref().ok_or(UNSET)?.display();
        let away =
            || format!("No engine answers: start Docker, and let the node's user open {socket}.");
        // The engine may have been replaced by a newer one since the last look.
        let docker = self.client(API_DEFAULT_VERSION).map_err(|_| away())?;
        let asking = async {
            let docker = docker.negotiate_version().await?;
            Ok::<_, Error>((
                docker.client_version(),
                docker.version().await?,
                docker.info().await?,
            ))
        };
        let answers = timeout(ENGINE_TIMEOUT, asking).await;
        let (version, about, info) = answers.ok().and_then(Result::ok).ok_or_else(away)?;
        let is_podman = about
            .components
            .iter()
            .flatten()
            .any(|it| it.name.starts_with("Podman"));
        self.dialect.send_replace(Dialect { version, is_podman });
        // An engine drops the limits that its kernel lacks, with no more than a warning.
        if [info.memory_limit, info.cpu_cfs_quota, info.pids_limit].contains(&Some(false)) {
            let words = "The engine cannot limit containers: \
                         turn on the kernel's cgroups for memory, cpu and pids.";
            return Err(words.to_owned());
        }
        let version = info.server_version.unwrap_or_default();
        Ok(format!(
            "Containers run in the engine {version} at {socket}."
        ))
    }

    /// Waits until the engine is there, and meanwhile sets the add-on's health to say why it is
    /// not.
    pub(super) async fn reached(&self, addon: &Addon) {
        let mut ability = self.ability.subscribe();
        loop {
            match &*ability.borrow_and_update() {
                Some(Ok(_)) => return,
                Some(Err(why)) => addon.set_health(Health::Unavailable, why),
                None => {}
            }
            // We hold the sender.
            let _ = ability.changed().await;
        }
    }

    pub(super) fn dialect(&self) -> Dialect {
        *self.dialect.borrow()
    }

    pub(super) fn docker(&self) -> Result<Docker, Trouble> {
        self.client(&self.dialect().version)
    }

    fn client(&self, version: &ClientVersion) -> Result<Docker, Trouble> {
        let socket = self.socket.as_ref().ok_or(Trouble::Unset)?;
        let (socket, timeout) = (socket.to_string_lossy(), ENGINE_TIMEOUT.as_secs());
        Ok(Docker::connect_with_unix(&socket, timeout, version)?)
    }
}

/// Asks until the answer can be read. For a moment after a container's end, Podman reports a state
/// that Docker's API does not have.
pub(super) async fn settled<T, Answer>(ask: impl Fn() -> Answer) -> Result<T, Error>
where
    Answer: Future<Output = Result<T, Error>>,
{
    let began = Instant::now();
    loop {
        match ask().await {
            Err(Error::JsonDataError { .. }) if began.elapsed() < ENGINE_TIMEOUT => {
                sleep(POLL_INTERVAL_SHORT).await
            }
            answer => return answer,
        }
    }
}

/// Takes "no such thing" for an answer.
pub(super) fn found<T>(answer: Result<T, Error>) -> Result<Option<T>, Trouble> {
    match answer {
        Ok(thing) => Ok(Some(thing)),
        Err(Error::DockerResponseServerError {
            status_code: 404, ..
        }) => Ok(None),
        Err(error) => Err(error.into()),
    }
}

pub(super) fn said(error: &Error) -> String {
    match error {
        Error::DockerResponseServerError { message, .. } => message.clone(),
        Error::DockerStreamError { error } => error.clone(),
        other => other.to_string(),
    }
}

#[cfg(test)]
mod tests {
    use axum::{Json, Router};
    use serde_json::json;

    use super::*;

    #[tokio::test]
    async fn an_older_engine_is_spoken_to_in_its_own_version() {
        let folder = tempfile::tempdir().unwrap();
        let socket = folder.path().join("engine");
        let listener = tokio::net::UnixListener::bind(&socket).unwrap();
        let older = Router::new().fallback(async || Json(json!({"ApiVersion": "1.41"})));
        tokio::spawn(axum::serve(listener, older).into_future());
        let engine = Engine::new(Some(socket), "owner".to_owned());
        assert!(engine.probe().await, "{:?}", engine.ability());
        assert_eq!(
            engine.docker().unwrap().client_version().to_string(),
            "1.41"
        );
    }
}
