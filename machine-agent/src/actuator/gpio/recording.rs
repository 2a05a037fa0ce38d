//! A chip that is a list: what was asked of it, in order. It has no interrupts.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard};

use super::line::Purpose;
use crate::actuator::Level;

/// Something that a line saw.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Seen {
    Requested(u32, Purpose),
    Set(u32, Level),
    Released(u32),
}

#[derive(Debug, Default)]
struct State {
    seen: Vec<Seen>,
    levels: BTreeMap<u32, Level>,
}

/// Clones share one list.
#[derive(Debug, Clone, Default)]
pub(crate) struct Recording(Arc<Mutex<State>>);

pub(crate) struct RecordedLine {
    recording: Recording,
    line: u32,
}

impl Recording {
    fn lock(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap()
    }

    /// All that was seen since the last time.
    pub(crate) fn take(&self) -> Vec<Seen> {
        std::mem::take(&mut self.lock().seen)
    }

    /// Puts an input to a level.
    pub(crate) fn put(&self, line: u32, level: Level) {
        self.lock().levels.insert(line, level);
    }

    /// A line's level; low if nobody has put it to any.
    pub(crate) fn level(&self, line: u32) -> Level {
        let levels = &self.lock().levels;
        levels.get(&line).copied().unwrap_or(Level::Low)
    }

    pub(super) fn request(&self, line: u32, purpose: Purpose) -> RecordedLine {
        self.lock().seen.push(Seen::Requested(line, purpose));
        if let Purpose::Output(level) = purpose {
            self.put(line, level);
        }
        RecordedLine {
            recording: self.clone(),
            line,
        }
    }
}

impl RecordedLine {
    #[allow(clippy::unnecessary_wraps, reason = "the shape of the real lines")]
    pub(super) fn set(&self, level: Level) -> Result<(), String> {
        self.recording.put(self.line, level);
        self.recording.lock().seen.push(Seen::Set(self.line, level));
        Ok(())
    }

    pub(super) fn level(&self) -> Level {
        self.recording.level(self.line)
    }
}

impl Drop for RecordedLine {
    fn drop(&mut self) {
        self.recording.lock().seen.push(Seen::Released(self.line));
    }
}
