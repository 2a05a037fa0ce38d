//! What operators ask of a container: its log, and commands.

use std::{collections::VecDeque, pin::pin};

use bollard::{Docker, exec::StartExecResults, models::ExecConfig, query_parameters::LogsOptions};
use futures_util::TryStreamExt;
use tokio::{
    sync::SemaphorePermit,
    time::{sleep, timeout},
};

use super::{
    alive,
    engine::{Engine, Trouble},
    sandbox::USER,
};
use crate::runtimes::{
    Executed, RuntimeError, Sandbox,
    addon::Addon,
    limits::{ENGINE_TIMEOUT, EXEC_BYTES_MAX, EXEC_TIMEOUT, LOG_BYTES_MAX, POLL_INTERVAL_SHORT},
};

impl Engine {
    pub(crate) async fn log(&self, addon: &Addon, lines: usize) -> Result<Vec<u8>, RuntimeError> {
        let _job = self.job()?;
        let options = LogsOptions {
            stdout: true,
            stderr: true,
            tail: lines.to_string(),
            ..LogsOptions::default()
        };
        let reading = async {
            let mut last = VecDeque::new();
            if self.inspect(addon).await?.is_some() {
                let docker = self.docker()?;
                let mut pieces = pin!(docker.logs(&addon.stem, Some(options)));
                while let Some(piece) = pieces.try_next().await? {
                    last.extend(piece.into_bytes());
                    last.drain(..last.len().saturating_sub(LOG_BYTES_MAX));
                }
            }
            Ok(last.into())
        };
        let slow = || RuntimeError::Upstream("The engine is too slow: ask again.".to_owned());
        let read = timeout(ENGINE_TIMEOUT, reading).await;
        read.map_err(|_| slow())?.map_err(blame)
    }

    pub(crate) async fn exec(
        &self,
        addon: &Addon,
        command: Vec<String>,
    ) -> Result<Executed, RuntimeError> {
        let wrong = |words: &str| Err(RuntimeError::Wrong(words.to_owned()));
        if matches!(addon.spec.sandbox, Sandbox::Machine { .. }) {
            return wrong("A micro-VM takes no commands: use its console.");
        }
        if command.is_empty() {
            return wrong("The command is empty: name a program.");
        }
        let _job = self.job()?;
        let container = self.inspect(addon).await.map_err(blame)?;
        let running = container.filter(|it| alive(it.state.as_ref()).is_ok());
        let id = (running.and_then(|it| it.id)).ok_or_else(|| addon.not_running())?;
        let mut executed = Executed {
            code: -1,
            output: Vec::new(),
            cut: false,
        };
        let docker = self.docker().map_err(blame)?;
        match timeout(EXEC_TIMEOUT, execute(&docker, &id, command, &mut executed)).await {
            Ok(outcome) => outcome.map_err(blame)?,
            Err(_) => executed.cut = true,
        }
        Ok(executed)
    }

    fn job(&self) -> Result<SemaphorePermit<'_>, RuntimeError> {
        self.ability().map_err(RuntimeError::Unavailable)?;
        self.jobs.try_acquire().map_err(|_| {
            RuntimeError::Busy("Too many commands and logs are under way: try later.".to_owned())
        })
    }
}

async fn execute(
    docker: &Docker,
    container: &str,
    command: Vec<String>,
    executed: &mut Executed,
) -> Result<(), Trouble> {
    let config = ExecConfig {
        cmd: Some(command),
        user: Some(USER.to_owned()),
        privileged: Some(false),
        attach_stdout: Some(true),
        attach_stderr: Some(true),
        ..ExecConfig::default()
    };
    let id = docker.create_exec(container, config).await?.id;
    if let StartExecResults::Attached { mut output, .. } = docker.start_exec(&id, None).await? {
        while let Some(piece) = output.try_next().await? {
            executed.output.extend(piece.into_bytes());
            if executed.output.len() > EXEC_BYTES_MAX {
                executed.output.truncate(EXEC_BYTES_MAX);
                executed.cut = true;
                return Ok(());
            }
        }
    }
    // Its output may end before it does.
    loop {
        let state = docker.inspect_exec(&id).await?;
        if let Some(code) = state.exit_code.filter(|_| state.running != Some(true)) {
            executed.code = i32::try_from(code).unwrap_or(-1);
            return Ok(());
        }
        sleep(POLL_INTERVAL_SHORT).await;
    }
}

fn blame(trouble: Trouble) -> RuntimeError {
    use bollard::errors::Error::DockerResponseServerError as Answer;
    match trouble {
        Trouble::Engine(Answer { .. }) => RuntimeError::Upstream(trouble.to_string()),
        _ => RuntimeError::Unavailable("The engine does not answer: start it.".to_owned()),
    }
}
