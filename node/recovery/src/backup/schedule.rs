//! Scheduled backups.

use std::time::{Duration, Instant};

use dctrl_client::worker::{Context, Error, Health, Next, Worker};
use dctrl_host::clock;
use dctrl_ledger::query;
use dctrl_settings::Config;
use dctrl_store::Store;
use dctrl_ui::t;

/// The wait before a first backup, so that it has the first members, and after a failure.
const WAIT: Duration = Duration::from_secs(10 * 60);

/// Also the wait after a start, until the node answers on its control socket.
const POLL: Duration = Duration::from_secs(10);

/// The worker that writes a backup every `backup.every_h` hours, and after the roster changes.
pub struct Schedule {
    config: Config,
    store: Store,
    incidents: Health,
    /// When the node started, or a backup failed.
    since: Instant,
    /// The time of the backup before that failure.
    failed_after_ms: Option<u64>,
}

impl Schedule {
    /// Creates the worker, which reports failures to `incidents`.
    pub fn new(config: Config, store: Store, incidents: Health) -> Self {
        Self {
            config,
            store,
            incidents,
            since: Instant::now(),
            failed_after_ms: None,
        }
    }
}

/// A new roster makes a backup due, because a restored node has to find the current nodes.
fn is_due(last_ms: u64, roster_since_ms: u64, every_h: u64, now_ms: u64) -> bool {
    now_ms >= last_ms + every_h * 3_600_000 || (last_ms..now_ms).contains(&roster_since_ms)
}

impl Worker for Schedule {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        let last_ms = super::archives(&self.config)
            .pop()
            .map_or(0, |last| last.time_ms);
        if self
            .failed_after_ms
            .take_if(|before_ms| *before_ms != last_ms)
            .is_some()
        {
            self.incidents.clear("backup");
        }
        let roster = query::roster(&self.store.snapshot());
        let (roster_since_ms, is_new) =
            (roster.since_ms, last_ms == 0 && roster.recovery().is_none());
        let has_waited = self.since.elapsed()
            >= if is_new || self.failed_after_ms.is_some() {
                WAIT
            } else {
                POLL
            };
        if has_waited
            && is_due(
                last_ms,
                roster_since_ms,
                self.config.backup.every_h,
                clock::now_ms(),
            )
            && let Err(why) = super::archive(&self.config, &|| context.keep_going())
        {
            self.incidents
                .raise("backup", t!("recorded-incident-backup", why = why));
            (self.since, self.failed_after_ms) = (Instant::now(), Some(last_ms));
        }
        Ok(Next::Pause(POLL))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_backup_is_due_after_its_interval_and_after_a_change_of_the_nodes() {
        const HOUR: u64 = 3_600_000;
        assert!(!is_due(10 * HOUR, 0, 24, 33 * HOUR));
        assert!(is_due(10 * HOUR, 0, 24, 34 * HOUR));
        assert!(is_due(10 * HOUR, 11 * HOUR, 24, 12 * HOUR));
        assert!(
            !is_due(10 * HOUR, 99 * HOUR, 24, 12 * HOUR),
            "a roster from a wrong clock"
        );
    }
}
