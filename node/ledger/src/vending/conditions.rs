//! The latest reports from each machine's sensors, readers and drivers.

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Condition, Machine, MachineId, MachineReport, Reading};

use crate::StateRead;
use crate::core::audience::Audience;
use crate::core::feature::Feature;
use crate::core::keys::text;
use crate::core::money::HOUR_MS;
use crate::core::records::{RecordEvent, Source};
use crate::core::scope::Scope;
use crate::core::tables;
use crate::jobs::email;
use crate::vending::incidents::{self, troubles};

pub(crate) const CONDITIONS: &[u8] = b"condition/";
const READINGS_MAX: usize = 128;

pub(crate) static FEATURE: Feature = Feature {
    name: "conditions",
    tables: &[&[CONDITIONS]],
    records: &[Source {
        number: 24,
        topic: "condition.",
        audience: Audience::Machine,
        table: CONDITIONS,
        record: |_, key, value| Some(record(tables::decode(key, value))),
        ..Source::DEFAULT
    }],
    ..Feature::NONE
};

fn record(condition: Condition) -> RecordEvent {
    RecordEvent::new(
        format!("condition.{}", condition.machine_id),
        Event::Condition(condition),
    )
}

pub(crate) fn of(state: &dyn StateRead, machine_id: &MachineId) -> Condition {
    let kept = tables::read(state, &text(CONDITIONS, machine_id));
    Condition {
        machine_id: machine_id.to_owned(),
        ..kept.unwrap_or_default()
    }
}

/// Saves and emits the condition if it has changed.
pub(crate) fn save(scope: &mut Scope<'_>, condition: Condition) {
    let before = of(scope, &condition.machine_id);
    if condition != before {
        for feature in scope.features() {
            (feature.condition_changed)(scope, &before, &condition);
        }
        scope.put(text(CONDITIONS, &condition.machine_id), &condition);
        scope.emit_record(record(condition));
    }
}

/// Clears a machine's readings, because a new agent may have different sensors.
pub(crate) fn forget_readings(scope: &mut Scope<'_>, machine_id: &MachineId) {
    save(
        scope,
        Condition {
            readings: Vec::new(),
            ..of(scope, machine_id)
        },
    );
}

/// Stores a sensor reading from a report. An alarm is emailed at once, but only once an hour. Further
/// ones have to last, like other [`incidents`].
pub(crate) fn read(scope: &mut Scope<'_>, machine: &Machine, report: &MachineReport) {
    let mut condition = of(scope, &machine.id);
    let readings = &mut condition.readings;
    let (at, before) = match readings.binary_search_by(|one| one.sensor.cmp(&report.sensor)) {
        Ok(at) => (at, readings.remove(at)),
        Err(at) if readings.len() < READINGS_MAX => (at, Reading::default()),
        Err(_) => return,
    };
    let mut reading = Reading {
        sensor: report.sensor.clone(),
        value: report.value,
        decimals: report.decimals,
        words: report.words.clone(),
        alarm: report.alarm,
        time_ms: report.observed_at_ms.min(scope.time_ms()),
        mailed_ms: before.mailed_ms,
    };
    let trouble = troubles::of_reading(&machine.id, &reading);
    let is_known = (condition.incidents.iter()).any(|it| it.id == trouble.id && it.ended_ms == 0);
    let is_new = reading.alarm && !before.alarm && !is_known;
    if is_new && scope.time_ms() >= before.mailed_ms + HOUR_MS {
        reading.mailed_ms = scope.time_ms();
        email::officers::alarm(scope, machine, &trouble.text);
        incidents::add(scope, &mut condition, trouble);
    }
    condition.readings.insert(at, reading);
    save(scope, condition);
}
