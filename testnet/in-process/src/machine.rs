//! The vending machine `m1`: the real agent, with a fake motor.

use std::{
    fs,
    path::{Path, PathBuf},
    sync::{
        Arc,
        atomic::{AtomicBool, Ordering},
    },
    thread::{self, JoinHandle},
};

use dctrl_agent::{agent::Agent, config::Config};
use serde_json::Value;

/// A running machine. Dropping it switches it off.
#[derive(Debug)]
#[must_use = "the machine stops when this is dropped"]
pub struct Machine {
    folder: PathBuf,
    stop: Arc<AtomicBool>,
    thread: Option<JoinHandle<Result<(), String>>>,
}

impl Machine {
    pub(crate) fn start(folder: &Path, settings: &[(&str, &str)]) -> Self {
        let variables = settings.iter().map(|(key, value)| {
            let name = key.replace('.', "__").to_uppercase();
            (format!("DCTRL_AGENT__{name}"), (*value).to_owned())
        });
        let config = Config::load(&folder.join("agent.toml"), variables)
            .unwrap_or_else(|error| panic!("the agent's settings are wrong: {error}"));
        let stop = Arc::new(AtomicBool::new(false));
        let agent = Agent::start(&config, Arc::clone(&stop))
            .unwrap_or_else(|error| panic!("the agent does not start: {error}"));
        let thread = thread::spawn(move || agent.run().map_err(|error| error.to_string()));
        Self {
            folder: folder.to_owned(),
            stop,
            thread: Some(thread),
        }
    }

    /// How often a motor has been switched on, including before a restart.
    #[must_use]
    pub fn pulses(&self) -> usize {
        let trace = fs::read_to_string(self.folder.join("actuator.trace")).unwrap_or_default();
        let edges = trace.lines().flat_map(serde_json::from_str::<Value>);
        edges.filter(|edge| edge["level"] == 1).count()
    }
}

impl Drop for Machine {
    fn drop(&mut self) {
        self.stop.store(true, Ordering::Relaxed);
        if let Some(ended) = self.thread.take().map(JoinHandle::join) {
            let is_clean = matches!(ended, Ok(Ok(())));
            assert!(
                is_clean || thread::panicking(),
                "the agent did not stop cleanly: {ended:?}"
            );
        }
    }
}
