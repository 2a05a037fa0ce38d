//! Keys that are wired to lines, and a file of key presses for drivers of other hardware.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use dctrl_client::worker::Running;

use super::ScreenError;
use super::screen_state::ScreenState;
use crate::config::Config;
use crate::sensor::{self, Deliver, Source};

/// A key of the machine.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Key {
    /// The key of one slot.
    Slot(String),
    /// Of a keypad.
    Digit(u8),
    Next,
    Previous,
    /// What is marked, or the next one's turn.
    Choose,
    Back,
}

impl Key {
    /// A key by its name in the settings; what is no word is a slot.
    pub(crate) fn named(does: &str) -> Key {
        match does.to_lowercase().as_str() {
            "next" => Key::Next,
            "previous" => Key::Previous,
            "choose" => Key::Choose,
            "back" => Key::Back,
            _ => Key::Slot(does.to_owned()),
        }
    }

    /// For a PIN. Buttons of slots that are named by a digit do as well.
    pub(super) fn digit(&self) -> Option<char> {
        match self {
            Self::Digit(digit) => char::from_digit((*digit).into(), 10),
            Self::Slot(name) => name.parse().ok().filter(char::is_ascii_digit),
            _ => None,
        }
    }
}

/// Listens to all keys until `stop` is set.
pub(super) fn start(
    running: &mut Running,
    config: &Config,
    screen_state: &Arc<ScreenState>,
) -> Result<(), ScreenError> {
    let stop = running.stop_flag();
    let ended = Arc::new(AtomicBool::new(false));
    let ends = Arc::clone(&ended);
    stop.wakes(move || ends.store(true, Ordering::Relaxed));
    if let Some(path) = &config.button_lines {
        let screen_state = Arc::clone(screen_state);
        let press: Deliver = Box::new(move |report| {
            // Letting go does nothing.
            if report.value == 1 {
                screen_state.press(&Key::named(&report.sensor));
            }
            true
        });
        sensor::start(&Source::Lines(path.clone()), 0, Arc::clone(&ended), press)?;
    }
    if config.button.is_empty() {
        return Ok(());
    }
    // Two buttons may do the same, so each is named by its line.
    let lines = config
        .button
        .iter()
        .map(|row| (row.line.to_string(), row.line));
    let source = Source::Gpio {
        chip: config.chip(),
        lines: lines.collect(),
    };
    let (screen_state, rows) = (Arc::clone(screen_state), config.button.clone());
    let press: Deliver = Box::new(move |report| {
        let row = rows
            .iter()
            .find(|row| report.sensor.parse() == Ok(row.line));
        if let Some(row) = row.filter(|row| (report.value == 1) != row.active_low) {
            screen_state.press(&Key::named(&row.does));
        }
        true
    });
    sensor::start(&source, config.debounce_ms, ended, press)?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_is_a_slot_or_a_word() {
        assert_eq!(Key::named("A1"), Key::Slot("A1".to_owned()));
        assert_eq!(
            (Key::named("Next"), Key::named("back")),
            (Key::Next, Key::Back)
        );
    }
}
