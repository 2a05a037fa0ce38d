//! The worker that follows the machines and keeps their alerts.

use std::{path::PathBuf, time::Duration};

use dctrl_client::subscriber::{Clock, Common, frames::Update};
use dctrl_client::worker::{Context, Error, Health, Next, Running, Worker};

use super::{
    alerts::{AlertFile, Alerts},
    view::View,
};
use crate::StartError;

/// How often it checks for machines that have fallen silent.
const CHECK_EVERY: Duration = Duration::from_secs(5);

/// How the notifier works.
#[derive(Clone, Debug)]
pub struct MachineNotifierConfig {
    /// The file of alerts, JSON lines.
    pub file: PathBuf,
    /// The policy's `heartbeat_ms_max`.
    pub heartbeat_ms_max: u64,
}

/// Starts the notifier.
///
/// # Errors
/// The file cannot be opened, or the bus cannot be followed.
pub fn start(
    common: Common,
    config: MachineNotifierConfig,
) -> Result<(Running, Alerts), StartError> {
    let file = AlertFile::open(&config.file).map_err(|source| StartError::File {
        path: config.file.clone(),
        source,
    })?;
    let alerts = Alerts::default();
    let notifier = Notifier {
        clock: common.clock.clone(),
        config,
        // A sensor's last report is in no state, but the alert that it raised is in the file.
        view: View::with_sensors(file.open_alerts()),
        file,
        alerts: alerts.clone(),
    };
    let mut running = Running::new("machine-notifier", Health::default()).unhurried();
    running.start_on_bus(&common, &["machine.", "condition.", "vend."], notifier)?;
    Ok((running, alerts))
}

struct Notifier {
    clock: Clock,
    config: MachineNotifierConfig,
    view: View,
    file: AlertFile,
    alerts: Alerts,
}

impl Worker for Notifier {
    fn update(&mut self, update: Update) {
        self.view.take(update.body());
    }

    fn step(&mut self, _: &Context) -> Result<Next, Error> {
        let now_ms = (self.clock)();
        let alerts = self.view.alerts(now_ms, self.config.heartbeat_ms_max);
        let written = self.file.update(&alerts, now_ms);
        self.alerts.set(alerts);
        written
            .map_err(|error| Error::Alert(format!("{}: {error}", self.config.file.display())))?;
        Ok(Next::After(CHECK_EVERY))
    }
}
