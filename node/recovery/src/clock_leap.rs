//! Confirms a sole voter's time to the ledger for as long as the node can explain it.
//!
//! The ledger holds billing back by itself when that confirmation is days old, so nothing depends on
//! this worker noticing a leap before the next block does.

use std::{
    fs,
    process::Command,
    time::{Duration, Instant},
};

use dctrl_api::{Gateway, NodeClient};
use dctrl_client::worker::{Context, Error, Health, Next, Worker};
use dctrl_host::clock::now_ms;
use dctrl_ledger::query;
use dctrl_proto::{server::LEAP_MS, v1::ClockConfirm};
use dctrl_settings::{Config, home};
use dctrl_ui::t;
use dctrl_workers::incidents::utc;

const POLL: Duration = Duration::from_secs(2);
/// How often the system is asked whether its clock is synchronised, while billing waits.
const ASK_EVERY: Duration = Duration::from_secs(20);
/// The wall clock may gain this much on the time that has passed.
const DRIFT_MS: u64 = 60 * 60 * 1000;

/// The last confirmed time, if billing is waiting.
pub fn since_ms(gateway: &Gateway) -> Option<u64> {
    query::confirmed_time_ms(&gateway.store.snapshot()).filter(|ms| now_ms() > ms + LEAP_MS)
}

/// What confirming the time would do, if billing is waiting.
pub fn plan(gateway: &Gateway) -> Option<Vec<String>> {
    let days = (now_ms() - since_ms(gateway)?) / 86_400_000;
    Some(vec![
        t!("plan-do-this-only-if", time = utc(now_ms())),
        t!("clock-confirm-effect", days = days),
    ])
}

fn is_synchronised() -> bool {
    let asked = Command::new("timedatectl")
        .args(["show", "--property=NTPSynchronized", "--value"])
        .output();
    asked.is_ok_and(|it| it.stdout.starts_with(b"yes"))
}

/// The clocks at one moment.
#[derive(Clone, Copy)]
struct Reading {
    wall_ms: u64,
    at: Instant,
    is_synchronised: bool,
}

impl Reading {
    /// Whether this time can be right, if `good` is the last one of this run that was. A clock that
    /// was synchronised before it leapt has been wrong at least once.
    fn is_explained(self, good: Option<Self>) -> bool {
        let has_passed = |good: Self| {
            Duration::from_millis(self.wall_ms.saturating_sub(good.wall_ms + DRIFT_MS))
                <= self.at - good.at
        };
        good.is_some_and(has_passed)
            || (self.is_synchronised && good.is_none_or(|it| !it.is_synchronised))
    }
}

/// The worker.
pub struct ClockWatch {
    config: Config,
    client: NodeClient,
    incidents: Health,
    good: Option<Reading>,
    asked: Option<Instant>,
}

impl ClockWatch {
    /// Creates the worker, which asks the operator through `incidents`.
    pub fn new(config: Config, client: NodeClient, incidents: Health) -> Self {
        Self {
            config,
            client,
            incidents,
            good: None,
            asked: None,
        }
    }

    fn read(&self) -> Reading {
        let is_synchronised = self.config.operator.clock_leaps == "check" && is_synchronised();
        Reading {
            wall_ms: now_ms(),
            at: Instant::now(),
            is_synchronised,
        }
    }

    /// The time to confirm now, if any.
    fn due_ms(&mut self, confirmed_ms: Option<u64>) -> Option<u64> {
        let time_ms = now_ms();
        let Some(since_ms) = confirmed_ms.filter(|ms| time_ms > ms + LEAP_MS) else {
            self.incidents.clear("clock-leap");
            if self.asked.take().is_some()
                || self.good.is_none_or(|it| it.at.elapsed() > 30 * ASK_EVERY)
            {
                // It is no reading of a good clock if the leap has come just now.
                self.good = Some(self.read()).filter(|it| it.wall_ms < time_ms + DRIFT_MS);
            }
            return confirmed_ms
                .is_none_or(|ms| time_ms > ms + LEAP_MS / 4)
                .then_some(time_ms);
        };
        if self.asked.is_some_and(|at| at.elapsed() < ASK_EVERY) {
            return None;
        }
        let now = self.read();
        // A restart must not make a time server believable that was seen to leap.
        let (doubt, leap) = (
            self.config.log.dir.join("doubted-leap"),
            since_ms.to_string(),
        );
        let is_doubted = fs::read_to_string(&doubt).is_ok_and(|it| it == leap);
        if self.config.operator.clock_leaps == "accept"
            || (!is_doubted && now.is_explained(self.good))
        {
            return Some(now.wall_ms);
        }
        if !is_doubted && self.good.is_some_and(|it| it.is_synchronised) {
            drop(home::write(&doubt, leap));
        }
        self.asked = Some(now.at);
        let days = (time_ms - since_ms) / 86_400_000;
        let text = [
            t!(
                "recorded-incident-clock-leap",
                days = days,
                time = utc(since_ms)
            ),
            t!("recorded-incident-clock-leap-advice"),
        ];
        self.incidents.raise("clock-leap", text.join(" "));
        None
    }
}

impl Worker for ClockWatch {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        let gateway = self.client.service.gateway().clone();
        let state = gateway.store.snapshot();
        let (meta, roster) = (query::meta(&state), query::roster(&state));
        let is_sole_voter =
            matches!(&roster.nodes[..], [only] if only.key() == gateway.identity.key);
        // This is only a hint for later advice, and a full disk has its own incident.
        drop(crate::db::note_voters(&self.config.data, is_sole_voter));
        let confirmed_ms = query::confirmed_time_ms(&state);
        drop(state);
        if !is_sole_voter || meta.height == 0 {
            self.incidents.clear("clock-leap");
        } else if let Some(time_ms) = self.due_ms(confirmed_ms) {
            context.block_on(async {
                Ok(self
                    .client
                    .act(&ClockConfirm { time_ms })
                    .await
                    .map(|()| Next::Idle)?)
            })?;
        }
        Ok(Next::Pause(POLL))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_leap_is_explained_by_time_that_has_passed_or_by_a_first_synchronisation() {
        let start = Instant::now();
        let reading = |wall_days: u64, real_days: u64, is_synchronised| Reading {
            wall_ms: wall_days * 86_400_000,
            at: start + Duration::from_secs(real_days * 86_400),
            is_synchronised,
        };
        let (unset, set) = (Some(reading(0, 0, false)), Some(reading(0, 0, true)));
        assert!(reading(90, 90, false).is_explained(unset));
        assert!(reading(90, 0, true).is_explained(None));
        assert!(reading(90, 0, true).is_explained(unset));
        assert!(!reading(90, 0, true).is_explained(set));
        assert!(!reading(90, 0, false).is_explained(None));
        assert!(!reading(90, 1, false).is_explained(unset));
    }
}
