//! Alert rules. Each is one more sensor of a machine.

use dctrl_proto::v1::{Machine, MachineReport};
use dctrl_wasm::{Entry, Number};

use super::rule::{self, Rule, having, on_hand};
use crate::core::scope::Scope;
use crate::vending::{catalogue, conditions};

/// Followed by the program's id.
pub(super) const SENSOR: &str = "program.";

/// How many there are.
pub(super) fn run(scope: &mut Scope<'_>, machine: &Machine) -> usize {
    let programs: Vec<_> = having(scope, &machine.site, Entry::Alert).collect();
    let sensors: Vec<String> = programs
        .iter()
        .map(|one| format!("{SENSOR}{}", one.id))
        .collect();
    let mut before = conditions::of(scope, &machine.id);
    before
        .readings
        .retain(|one| !one.sensor.starts_with(SENSOR) || sensors.contains(&one.sensor));
    conditions::save(scope, before.clone());
    for (at, program) in programs.into_iter().enumerate() {
        // Of two with one name, the nearer counts.
        if sensors[..at].contains(&sensors[at]) {
            continue;
        }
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
        let raised = before
            .readings
            .iter()
            .find(|one| one.alarm && one.sensor == sensors[at]);
        let (alarm, words) = match rule.run(world) {
            Ok(outcome) if outcome.answer == 0 => (false, "Its alarm is over.".to_owned()),
            Ok(outcome) if outcome.words.is_empty() => (
                true,
                format!("The program {} raises an alarm.", rule.program.id),
            ),
            Ok(outcome) => (true, outcome.words),
            // That ends no alarm.
            Err(fault) => {
                rule::note(scope, &rule.program, &fault);
                continue;
            }
        };
        if raised.map_or(alarm, |one| !alarm || one.words != words) {
            let report = MachineReport {
                sensor: sensors[at].clone(),
                words,
                value: alarm.into(),
                alarm,
                observed_at_ms: scope.time_ms(),
                ..MachineReport::default()
            };
            conditions::read(scope, machine, &report);
        }
    }
    sensors.len()
}
