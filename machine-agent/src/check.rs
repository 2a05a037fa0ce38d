//! `dctrl-agent --check`: describes how the settings affect the goods, and checks that the hardware
//! is ready.
//!
//! No line of a GPIO chip is driven here, because people check before they trust
//! their settings: a level that is set the wrong way round would switch motors on.

use std::collections::BTreeMap;

use dctrl_auth::Identity;
use dctrl_client::follow::Federation;

use crate::actuator::{GpioActuator, Level, other_use};
use crate::agent::AgentError;
use crate::config::{Config, ConfigError};
use crate::door::memory;
use crate::machine::{SlotLine, can_be_ordered};
use crate::sensor::gauge;
use crate::{reader, screen};

/// The lines of a Raspberry Pi that are fit for relays.
const RESTING_HIGH: &str = "5 to 8, which rest high";
const RESTING_LOW: &str = "9 to 13 and 16 to 27, which rest low";

/// Checks the settings and what they name; hands each sentence to `say`.
///
/// # Errors
/// The first thing that would keep the agent from starting, or the machine from
/// being ready.
pub fn check(config: &Config, say: &mut dyn FnMut(&str)) -> Result<(), AgentError> {
    let is_paired = !config.machine.is_empty();
    let genesis = if is_paired {
        let genesis = config.read_genesis()?;
        config.node_positions(&Federation::from_genesis(&genesis)?)?;
        genesis
    } else {
        say("the machine is not paired yet, so only its wiring is checked");
        dctrl_proto::v1::Genesis::default()
    };
    let slots = config.slots(&genesis)?;
    for sentence in descriptions(config, &slots)? {
        say(&sentence);
    }
    for doubt in doubts(config, &slots)? {
        say(&format!("warning: {doubt}"));
    }
    if is_paired {
        Identity::load(&config.key)?;
    }
    if let Some(sentence) = screen::check(config, &genesis)? {
        say(&sentence);
    }
    parts(config, say)?;
    let count = match slots.len() {
        _ if config.is_door() => "a door".to_owned(),
        _ if config.workshop => "a workshop".to_owned(),
        1 => "1 slot".to_owned(),
        count => format!("{count} slots"),
    };
    if config.is_gpio() {
        let chip = &config.actuator.chip;
        if !chip.exists() && GpioActuator::chips().is_empty() {
            say(&format!(
                "{count}; the settings are in order, but this computer has no GPIO chip to try"
            ));
            return Ok(());
        }
        let lines = config.lines(&slots)?;
        GpioActuator::check_lines(&config.chip(), &lines, config.drop_sensor())?;
    } else if config.vending_driver().is_none() {
        let mut actuator = config.open_actuator(&slots)?;
        actuator.make_safe()?;
        actuator.self_test().map_err(AgentError::NotReady)?;
    }
    say(&format!("{count}, ready"));
    Ok(())
}

/// No driver is started: another one may be at work on its board.
fn parts(config: &Config, say: &mut dyn FnMut(&str)) -> Result<(), AgentError> {
    if let Some(file) = &config.fob_key {
        let key = dctrl_proto::fob::short(&Identity::load(file)?.public_key());
        say(&format!(
            "the fob key is {key}: all readers of the site need the same"
        ));
    }
    if let Some(file) = &config.pin_key {
        let key = dctrl_proto::fob::short(&Identity::load(file)?.public_key());
        say(&format!(
            "the PIN key is {key}: a PIN works at all machines that have it"
        ));
    }
    for row in &config.reader {
        if let Err(why) = reader::check(config, row)? {
            say(&format!("warning: a reader is not ready: {why}"));
        }
    }
    for row in &config.sensor {
        match row.file.as_deref().map(gauge::read) {
            Some(Ok(value)) => say(&format!("{} shows {value}", row.name)),
            Some(Err(why)) => say(&format!("warning: {} cannot be read: {why}", row.name)),
            None => {}
        }
    }
    match config.driver.iter().find(|row| !row.program.is_file()) {
        Some(row) => Err(ConfigError::Misfits(format!(
            "there is no driver {}",
            row.program.display()
        ))
        .into()),
        None => Ok(()),
    }
}

/// What a vend does, for each slot.
///
/// # Errors
/// Lines that contradict each other.
pub(crate) fn descriptions(
    config: &Config,
    slots: &BTreeMap<String, SlotLine>,
) -> Result<Vec<String>, ConfigError> {
    if !config.is_gpio() {
        return Ok(Vec::new());
    }
    let lines = config.lines(slots)?;
    let chip = config.actuator.chip.display();
    let description = |(name, slot): (&String, &SlotLine)| {
        let (line, pulse_ms) = (slot.line, slot.pulse_ms);
        let on = lines[&line];
        let rest = on.other();
        format!("{name}: line {line} of {chip} rests {rest}; {on} for {pulse_ms} ms is a vend")
    };
    let lock = config.door.lock_line.map(|line| {
        let (on, open_ms) = (lines[&line], config.door.open_ms);
        format!(
            "the lock: line {line} of {chip} rests {}; {on} for {open_ms} ms opens",
            on.other()
        )
    });
    let circuits = config.circuit.iter().map(|it| {
        let (name, on, off) = (&it.name, it.on_line, it.off_line);
        format!(
            "{name}: a {} pulse on line {on} of {chip} switches it on, and on line {off} off",
            lines[&on]
        )
    });
    Ok(slots
        .iter()
        .map(description)
        .chain(lock)
        .chain(circuits)
        .collect())
}

/// What is allowed, but may not be meant.
///
/// # Errors
/// Lines that contradict each other.
pub(crate) fn doubts(
    config: &Config,
    slots: &BTreeMap<String, SlotLine>,
) -> Result<Vec<String>, ConfigError> {
    let names = slots.keys().filter(|name| !can_be_ordered(name));
    let mut doubts: Vec<String> = names
        .map(|name| {
            format!(
                "nothing is ever sold from slot {name:?}: the federation names slots by 1 to 16 \
                 letters, digits and '-'"
            )
        })
        .collect();
    if config.is_gpio() {
        let lines = config.lines(slots)?;
        let chip = GpioActuator::name_of(&config.actuator.chip);
        let unheld = lines.iter().filter_map(|(line, on)| {
            let pulled = Level::unheld(chip.as_deref(), *line)?;
            (pulled == *on).then(|| unsafe_at_rest(*line, pulled))
        });
        doubts.extend(unheld);
        doubts.extend(lines.keys().filter_map(|line| {
            let why = other_use(chip.as_deref(), *line)?;
            Some(format!("GPIO {line} may switch by itself, because a Raspberry Pi {why}. Take one of GPIO {RESTING_HIGH}, or of {RESTING_LOW}"))
        }));
    }
    // Pairing brings the key along.
    if config.reads_fobs() && config.fob_key.is_none() && !config.machine.is_empty() {
        doubts.push("there is a reader, but no `fob_key`: no fob counts".to_owned());
    }
    if (config.is_door() || config.workshop)
        && memory::clocks(&config.door.clock).battery_ms.is_none()
    {
        doubts.push(
            "there is no battery clock: after a power cut no fob works until the network is back"
                .to_owned(),
        );
    }
    Ok(doubts)
}

/// A line that the chip itself switches on.
fn unsafe_at_rest(line: u32, pulled: Level) -> String {
    let (others, pull) = match pulled {
        Level::Low => (RESTING_HIGH, "pu"),
        Level::High => (RESTING_LOW, "pd"),
    };
    format!(
        "a Raspberry Pi pulls GPIO {line} {pulled} while no program holds it, from power-on until \
         the agent runs and perhaps after its end, and {pulled} is a vend: take one of GPIO \
         {others}, or a pull resistor, or set gpio={line}={pull} in its config.txt"
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use dctrl_proto::v1::Genesis;

    fn checked(actuator: &str) -> (Vec<String>, Vec<String>) {
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("agent.toml");
        let first = "genesis = \"g\"\nkey = \"k\"\nmachine = \"m1\"\njournal = \"j\"\n";
        std::fs::write(&file, format!("{first}[actuator]\n{actuator}")).unwrap();
        let config = Config::load(&file, std::iter::empty()).unwrap();
        let slots = config.slots(&Genesis::default()).unwrap();
        let doubts = doubts(&config, &slots).unwrap();
        (descriptions(&config, &slots).unwrap(), doubts)
    }

    #[test]
    fn the_level_at_rest_is_reported_and_whether_the_chip_itself_would_vend() {
        let wired = |active_low: bool, line: u32| {
            checked(&format!(
                "kind = \"gpio\"\nchip = \"/dev/gpiochip-none\"\nactive_low = {active_low}\n\
                 [[slot]]\nname = \"B7\"\nline = {line}\npulse_ms = 90\n"
            ))
        };
        let (descriptions, doubts) = wired(true, 5);
        let expected = "B7: line 5 of /dev/gpiochip-none rests high; low for 90 ms is a vend";
        assert_eq!(descriptions, [expected]);
        assert!(doubts.is_empty(), "{doubts:?}");
        assert!(wired(false, 21).1.is_empty());
        for (line, why) in [(0, "each boot"), (3, "battery clock"), (4, "1-Wire")] {
            let (_, doubts) = wired(true, line);
            assert!(
                doubts[0].contains(why) && doubts[0].contains("5 to 8"),
                "{doubts:?}"
            );
        }
        for (active_low, line, pull) in [(true, 21, "gpio=21=pu"), (false, 4, "gpio=4=pd")] {
            let (_, doubts) = wired(active_low, line);
            assert!(doubts[0].contains(pull), "{doubts:?}");
        }
    }

    #[test]
    fn a_slot_that_cannot_be_ordered_is_named() {
        let text = "kind = \"script\"\n[[slot]]\nname = \"left drawer\"\n";
        let (_, doubts) = checked(text);
        assert!(doubts[0].contains("\"left drawer\""), "{doubts:?}");
    }
}
