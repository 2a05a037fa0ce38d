//! Sensors' readings for a side chain. The main one still hears of each alarm and its end at
//! once, and of the last value now and then.
//!
//! Readings wait in memory only, and one node's word that it has them is enough: nothing is sold or
//! opened because of them.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::thread;
use std::time::{Duration, Instant};

use dctrl_auth::Identity;
use dctrl_client::follow::RpcClient;
use dctrl_proto::action::signing_bytes;
use dctrl_proto::side::{self, READINGS, READINGS_MAX};
use dctrl_proto::v1::{MachineId, Readings, RecordReadings, SideReading, SignedAction};

use crate::machine::{Report, as_id, shortened};
use crate::{link, screen};

const WAITING_MAX: usize = 10_000;
/// How often the main chain hears of a value that moves without an alarm.
const MAIN_EVERY_MS: u64 = 15 * 60 * 1000;
const TIMEOUT: Duration = Duration::from_secs(2);
/// After the first time that readings are not kept. It doubles with each, up to 16 s.
const PAUSE: Duration = Duration::from_millis(250);
const DOUBLED_MAX: u32 = 6;

/// What the main chain knows of a sensor.
struct Reported {
    alarm: bool,
    at_ms: u64,
    /// Newer than that.
    unreported: Option<Report>,
}

pub(crate) struct Telemetry {
    sender: SyncSender<(SideReading, Instant)>,
    reported: BTreeMap<String, Reported>,
    last_ms: u64,
}

impl Telemetry {
    /// If the settings name a chain. Its thread ends with this, and keeps no stop waiting.
    pub(crate) fn start(
        screen_context: &screen::ScreenContext<'_>,
        stop: &Arc<AtomicBool>,
    ) -> Option<Self> {
        let chain = screen_context.config.chain.as_ref()?.trim().to_lowercase();
        let (sender, readings) = sync_channel(WAITING_MAX);
        let recorder = Recorder {
            rpc: link::rpc_client(screen_context),
            identity: Arc::clone(&screen_context.identity),
            id: side::id(&screen_context.federation.cluster, &chain),
            chain,
            machine_id: screen_context.config.machine.clone(),
            stop: Arc::clone(stop),
        };
        thread::spawn(move || recorder.run(&readings));
        Some(Self::new(sender))
    }

    fn new(sender: SyncSender<(SideReading, Instant)>) -> Self {
        Self {
            sender,
            reported: BTreeMap::new(),
            last_ms: 0,
        }
    }

    /// Records a report that has its time, and gives it back if the main chain must hear it.
    pub(crate) fn take(&mut self, boot_ms: u64, report: Report) -> Option<Report> {
        // The chain knows a reading by its time.
        self.last_ms = if report.observed_at_ms.abs_diff(self.last_ms) < 1_000 {
            report.observed_at_ms.max(self.last_ms + 1)
        } else {
            report.observed_at_ms
        };
        let reading = SideReading {
            sensor: as_id(&report.sensor),
            value: report.value,
            words: shortened(&report.words),
            time_ms: self.last_ms,
        };
        if self.sender.try_send((reading, Instant::now())).is_err() {
            tracing::debug!(report.sensor, "too many readings wait: one is dropped");
        }
        if report.words.is_empty() {
            return None;
        }
        match self.reported.get_mut(&report.sensor) {
            Some(reported) if reported.alarm == report.alarm => {
                reported.unreported = Some(report);
                None
            }
            _ => {
                let reported = Reported {
                    alarm: report.alarm,
                    at_ms: boot_ms,
                    unreported: None,
                };
                self.reported.insert(report.sensor.clone(), reported);
                Some(report)
            }
        }
    }

    /// The main chain has heard of this part by another way.
    pub(crate) fn forget(&mut self, sensor: &str) {
        self.reported.remove(sensor);
    }

    /// The last values that the main chain should hear of now.
    pub(crate) fn due(&mut self, boot_ms: u64) -> Vec<Report> {
        let due = self.reported.values_mut().filter(|reported| {
            reported.unreported.is_some() && reported.at_ms + MAIN_EVERY_MS <= boot_ms
        });
        let take = |reported: &mut Reported| {
            reported.at_ms = boot_ms;
            reported.unreported.take()
        };
        due.filter_map(take).collect()
    }
}

struct Recorder {
    rpc: RpcClient,
    identity: Arc<Identity>,
    chain: String,
    id: [u8; 32],
    machine_id: MachineId,
    stop: Arc<AtomicBool>,
}

impl Recorder {
    fn run(self, waiting: &Receiver<(SideReading, Instant)>) {
        while let Ok((first, since)) = waiting.recv() {
            // A reading has the federation's time, which this computer's clock may not.
            let first_ms = first.time_ms;
            let now_ms =
                || first_ms + u64::try_from(since.elapsed().as_millis()).unwrap_or_default();
            let readings = Readings {
                machine_id: self.machine_id.clone(),
                readings: [first]
                    .into_iter()
                    .chain(waiting.try_iter().map(|(one, _)| one))
                    .take(READINGS_MAX)
                    .collect(),
            };
            let mut tries = 0_u32;
            while !self.stop.load(Ordering::Relaxed) && !self.is_kept(&readings, now_ms(), tries) {
                thread::sleep(PAUSE * (1 << tries.min(DOUBLED_MAX)));
                tries = tries.saturating_add(1);
            }
        }
    }

    fn is_kept(&self, readings: &Readings, now_ms: u64, tries: u32) -> bool {
        let body = side::body(&self.id, READINGS, now_ms, readings);
        let signed = Some(SignedAction {
            key: self.identity.public_key().to_vec(),
            signature: self.identity.sign(&signing_bytes(&body)).to_vec(),
            body,
            received_at_ms: 0,
        });
        let (chain, mut last) = (&self.chain, None);
        // Only some of the nodes may be in the chain.
        for _ in 0..self.rpc.nodes() {
            let record = RecordReadings {
                chain: chain.clone(),
                signed: signed.clone(),
            };
            match self.rpc.record(record, TIMEOUT) {
                Ok(kept) if kept || tries < 2 => return kept,
                Ok(_) => last = Some("the chain orders nothing".to_owned()),
                Err(dctrl_client::follow::RpcError::Refused(refusal))
                    if ["chain.time", "action.expired"].contains(&refusal.rule.as_str())
                        && tries > DOUBLED_MAX =>
                {
                    tracing::warn!(chain, %refusal, "readings are dropped");
                    return true;
                }
                Err(error) => last = Some(error.to_string()),
            }
            self.rpc.prefer_next();
        }
        if tries > DOUBLED_MAX && tries.is_power_of_two() {
            tracing::warn!(chain, why = last, "readings are not taken");
        }
        false
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_main_chain_hears_of_alarms_at_once_and_of_values_now_and_then() {
        let (sender, recorded) = sync_channel(16);
        let mut telemetry = Telemetry::new(sender);
        let mut take = |value, words: &str, alarm| {
            let report = Report {
                sensor: "Fridge 1".into(),
                value,
                words: words.into(),
                alarm,
                observed_at_ms: 5_000,
                ..Report::default()
            };
            telemetry.take(0, report).is_some()
        };
        let heard = [
            take(4, "4", false),
            take(5, "5", false),
            take(9, "9", true),
            take(4, "4", false),
            take(3, "3", false),
            take(1, "", false),
        ];
        assert_eq!(heard, [true, false, true, true, false, false]);
        assert!(telemetry.due(MAIN_EVERY_MS - 1).is_empty());
        assert_eq!(telemetry.due(MAIN_EVERY_MS)[0].value, 3);
        assert!(telemetry.due(3 * MAIN_EVERY_MS).is_empty());
        let all: Vec<_> = recorded
            .try_iter()
            .map(|(one, _)| (one.sensor, one.time_ms))
            .collect();
        assert_eq!(
            all,
            Vec::from_iter((5_000..5_006).map(|time_ms| ("fridge-1".to_owned(), time_ms)))
        );
    }
}
