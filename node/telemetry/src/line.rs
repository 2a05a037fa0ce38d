//! A line of the log, and how large it may be.

use std::{collections::BTreeMap, fmt, str::FromStr};

use serde::{Deserialize, Serialize};
use thiserror::Error;

use crate::redact::{redact, redact_field};

const MESSAGE_BYTES_MAX: usize = 4096;
const VALUE_BYTES_MAX: usize = 1024;
/// Of a source, and of the name of a field.
const NAME_BYTES_MAX: usize = 128;
const FIELDS_MAX: usize = 32;
/// What traces are found by. They stay if a line has too many fields.
const TRACE_FIELDS: [&str; 3] = ["request_id", "action_id", "action"];
/// What a line or a field takes in memory beyond its text, roughly.
const OVERHEAD_BYTES: usize = 64;

/// A line of the log.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Line {
    /// The line's number. It keeps increasing across restarts, and may have gaps.
    pub number: u64,
    /// Since 1970, by the node's clock.
    pub time_ms: u64,
    /// The severity.
    pub level: Level,
    /// The target in `tracing`, or who handed it in.
    pub source: String,
    /// What happened.
    pub message: String,
    /// The fields of the event and of its spans.
    pub fields: BTreeMap<String, String>,
}

impl Line {
    /// Without secrets and within the limits. Number and time are the journal's to give.
    pub(crate) fn clean(
        level: Level,
        source: String,
        message: &str,
        fields: &BTreeMap<String, String>,
    ) -> Self {
        let is_traced = |name: &str| TRACE_FIELDS.contains(&name);
        let traced = fields.iter().filter(|(name, _)| is_traced(name));
        let others = fields.iter().filter(|(name, _)| !is_traced(name));
        let field = |(name, value): (&String, &String)| {
            let value = shown(&redact_field(name, value), VALUE_BYTES_MAX);
            (clean_name(name), value)
        };
        Self {
            number: 0,
            time_ms: 0,
            level,
            source,
            message: shown(&redact(message), MESSAGE_BYTES_MAX),
            fields: traced.chain(others).take(FIELDS_MAX).map(field).collect(),
        }
    }

    pub(crate) fn bytes(&self) -> usize {
        let field = |(name, value): (&String, &String)| OVERHEAD_BYTES + name.len() + value.len();
        let fields: usize = self.fields.iter().map(field).sum();
        OVERHEAD_BYTES + self.source.len() + self.message.len() + fields
    }
}

/// Of a source or a field.
pub(crate) fn clean_name(name: &str) -> String {
    shown(&redact(name), NAME_BYTES_MAX).replace(['\n', '\t'], " ")
}

/// Cut to size, and with a picture such as `␀` for what would command a terminal or upset a
/// database.
pub(crate) fn shown(text: &str, bytes_max: usize) -> String {
    let mut shown = String::with_capacity(text.len().min(bytes_max));
    for letter in text.chars() {
        shown.push(match letter {
            '\n' | '\t' => letter,
            '\0'..' ' => char::from_u32(u32::from('␀') + u32::from(letter)).unwrap_or('�'),
            '\x7f'..='\u{9f}' => '�',
            _ => letter,
        });
        if shown.len() > bytes_max {
            shown.truncate(shown.floor_char_boundary(bytes_max - '…'.len_utf8()));
            shown.push('…');
            break;
        }
    }
    shown
}

/// The severity of a line, in ascending order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Level {
    /// For developers. What `tracing` calls a trace is this, too.
    Debug,
    /// Normal operation.
    Info,
    /// Somebody should look.
    Warn,
    /// Something failed.
    Error,
}

impl Level {
    /// The name in lower case.
    #[must_use]
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Debug => "debug",
            Self::Info => "info",
            Self::Warn => "warn",
            Self::Error => "error",
        }
    }
}

impl fmt::Display for Level {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.as_str())
    }
}

/// A word that names no level.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("this is no level: write debug, info, warn or error")]
pub struct BadLevel;

impl FromStr for Level {
    type Err = BadLevel;

    fn from_str(text: &str) -> Result<Self, BadLevel> {
        match text.to_ascii_lowercase().as_str() {
            "debug" => Ok(Self::Debug),
            "info" => Ok(Self::Info),
            "warn" | "warning" => Ok(Self::Warn),
            "error" => Ok(Self::Error),
            _ => Err(BadLevel),
        }
    }
}
