//! Alert rules. Each is one more sensor of a machine, which is there while it has an alarm.

use dctrl_programs::{Entry, Number};
use dctrl_proto::v1::{Machine, MachineReport};

use super::rule::{self, Rule, having, on_hand};
use crate::core::scope::Scope;
use crate::{catalogue, conditions};

/// Followed by the program's id.
pub(super) const SENSOR: &str = "program.";

pub(super) fn run(scope: &mut Scope<'_>, machine: &Machine) {
    let mut alarms: Vec<(String, String)> = Vec::new();
    for program in having(scope, &machine.site, Entry::Alert).collect::<Vec<_>>() {
        let rule = Rule::new(scope, program, Entry::Alert, scope.time_ms()).at(scope, machine);
        let (slots, mut world) = (
            catalogue::query::slots(scope, &machine.id),
            rule.world.clone(),
        );
        world.numbers.extend([
            (Number::Stock, slots.iter().map(on_hand).sum()),
            (
                Number::Capacity,
                slots.iter().map(|one| i64::from(one.capacity)).sum(),
            ),
            (
                Number::EmptySlots,
                slots.iter().map(|one| i64::from(on_hand(one) == 0)).sum(),
            ),
        ]);
        match rule.run(world) {
            Ok(outcome) if outcome.answer == 0 => {}
            Ok(outcome) => {
                let id = &rule.program.id;
                let words = if outcome.words.is_empty() {
                    format!("The program {id} raises an alarm.")
                } else {
                    outcome.words
                };
                alarms.push((format!("{SENSOR}{id}"), words));
            }
            Err(fault) => rule::note(scope, &rule.program, &fault),
        }
    }
    let readings = conditions::of(scope, &machine.id).readings;
    let observed_at_ms = scope.time_ms();
    let mut tell = |sensor: &str, words: &str, alarm: bool| {
        let report = MachineReport {
            sensor: sensor.to_owned(),
            words: words.to_owned(),
            value: alarm.into(),
            alarm,
            observed_at_ms,
            ..MachineReport::default()
        };
        conditions::read(scope, machine, &report);
    };
    let raised: Vec<_> = readings
        .iter()
        .filter(|one| one.alarm && one.sensor.starts_with(SENSOR))
        .collect();
    for over in raised
        .iter()
        .filter(|one| alarms.iter().all(|(sensor, _)| *sensor != one.sensor))
    {
        tell(&over.sensor, "Its alarm is over.", false);
    }
    for (sensor, words) in &alarms {
        if !raised
            .iter()
            .any(|one| one.sensor == *sensor && one.words == *words)
        {
            tell(sensor, words, true);
        }
    }
}
