//! What an operator looks for in the log.

use std::{ops::Range, time::UNIX_EPOCH};

use thiserror::Error;

use crate::{BadLevel, Level, Line};

const CHARS_MAX: usize = 1024;
const TERMS_MAX: usize = 32;

/// Terms that all have to hold. The default lets all lines pass.
#[derive(Clone, Debug, Default)]
pub struct Filter {
    /// Each with whether it is wanted, or ruled out.
    terms: Vec<(bool, Term)>,
    since_ms: u64,
    until_ms: Option<u64>,
}

#[derive(Clone, Debug)]
enum Term {
    /// In small letters.
    Text(String),
    Level(Level),
    Source(String),
    Field(String, String),
}

/// What is wrong with a filter, and where.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("column {column} of the filter: {message}")]
pub struct BadFilter {
    /// In characters, from 1.
    pub column: usize,
    /// Cause and remedy.
    pub message: String,
}

fn bad<T>(index: usize, message: impl Into<String>) -> Result<T, BadFilter> {
    Err(BadFilter {
        column: index + 1,
        message: message.into(),
    })
}

impl Filter {
    /// Reads words, `"phrases"`, `-word`, `level:warn`, `source:PREFIX`, `since:2h`,
    /// `until:2026-12-01` and `FIELD=VALUE`.
    ///
    /// # Errors
    /// The first invalid term.
    pub fn parse(text: &str, now_ms: u64) -> Result<Self, BadFilter> {
        let letters: Vec<char> = text.chars().take(CHARS_MAX + 1).collect();
        if letters.len() > CHARS_MAX {
            return bad(CHARS_MAX, format!("write at most {CHARS_MAX} characters"));
        }
        let (mut filter, mut at) = (Self::default(), 0);
        while at < letters.len() {
            if letters[at].is_whitespace() {
                at += 1;
            } else if filter.terms.len() == TERMS_MAX {
                return bad(at, format!("write at most {TERMS_MAX} terms"));
            } else {
                at = filter.read_term(&letters, at, now_ms)?;
            }
        }
        Ok(filter)
    }

    /// Gives where it ends.
    fn read_term(&mut self, letters: &[char], at: usize, now_ms: u64) -> Result<usize, BadFilter> {
        let is_wanted = letters[at] != '-';
        let start = at + usize::from(!is_wanted);
        let is_name = |letter: &&char| letter.is_alphanumeric() || "_.-".contains(**letter);
        let name: String = letters[start..].iter().take_while(is_name).collect();
        let joint = start + name.chars().count();
        let keyword = name.to_lowercase();
        let is_keyword = matches!(&*keyword, "level" | "source" | "since" | "until");
        let sign = letters.get(joint).copied();
        let sign = sign.filter(|sign| *sign == '=' || (*sign == ':' && is_keyword));
        let from = if sign.is_some() { joint + 1 } else { start };
        let (value, end) = read_value(letters, from)?;
        let term = match (sign, &*keyword) {
            _ if end == from => {
                return bad(from, "something is missing here: write it without a space");
            }
            (None, _) => Term::Text(value.to_lowercase()),
            (Some('='), "") => return bad(start, "write the name of a field before ="),
            (Some('='), _) => Term::Field(name, value),
            (_, "source") => Term::Source(value),
            (_, "level") => Term::Level(
                value
                    .parse()
                    .or_else(|it: BadLevel| bad(from, it.to_string()))?,
            ),
            _ if !is_wanted => return bad(at, "a time cannot be ruled out: use since: and until:"),
            (_, bound) => {
                let Some(time_ms) = time_ms(&value, now_ms) else {
                    return bad(
                        from,
                        "this is no time: write 2h, 3d, 2026-12-01 or 2026-12-01T14:30",
                    );
                };
                if bound == "since" {
                    self.since_ms = self.since_ms.max(time_ms);
                } else {
                    self.until_ms = Some(self.times().end.min(time_ms));
                }
                return Ok(end);
            }
        };
        self.terms.push((is_wanted, term));
        Ok(end)
    }

    /// Whether the line passes.
    #[must_use]
    pub fn matches(&self, line: &Line) -> bool {
        let holds = |term: &Term| match term {
            Term::Text(text) => {
                let mut parts = [&line.message, &line.source]
                    .into_iter()
                    .chain(line.fields.values());
                parts.any(|part| part.to_lowercase().contains(text))
            }
            Term::Level(level) => line.level >= *level,
            Term::Source(prefix) => line.source.starts_with(prefix),
            Term::Field(name, value) => line.fields.get(name) == Some(value),
        };
        self.times().contains(&line.time_ms)
            && self
                .terms
                .iter()
                .all(|(is_wanted, term)| holds(term) == *is_wanted)
    }

    /// Whether this JSON may hold a line that passes; far cheaper than to parse it.
    pub(crate) fn may_match(&self, json: &str) -> bool {
        let is_escaped = |letter: char| letter < ' ' || letter == '"' || letter == '\\';
        self.terms.iter().all(|term| match term {
            (true, Term::Source(text) | Term::Field(_, text)) => {
                text.contains(is_escaped) || json.contains(text)
            }
            _ => true,
        })
    }

    /// In milliseconds.
    pub(crate) fn times(&self) -> Range<u64> {
        self.since_ms..self.until_ms.unwrap_or(u64::MAX)
    }
}

/// Up to the next space outside of quotes, within which `\"` is a quote and `\\` a backslash.
fn read_value(letters: &[char], mut at: usize) -> Result<(String, usize), BadFilter> {
    let (mut value, mut opened) = (String::new(), None);
    while let Some(&letter) = letters.get(at) {
        match (letter, opened, letters.get(at + 1)) {
            ('"', None, _) => opened = Some(at),
            ('"', Some(_), _) => opened = None,
            ('\\', Some(_), Some(next @ ('"' | '\\'))) => {
                value.push(*next);
                at += 1;
            }
            (_, None, _) if letter.is_whitespace() => break,
            _ => value.push(letter),
        }
        at += 1;
    }
    match opened {
        Some(quote) => bad(
            quote,
            "this quote is never closed: add one where the phrase ends",
        ),
        None => Ok((value, at)),
    }
}

/// A time ago, or a date in UTC with as much of the time of day as is written.
fn time_ms(text: &str, now_ms: u64) -> Option<u64> {
    const MIDNIGHT: &str = "0000-00-00T00:00:00";
    if let Ok(ago) = humantime::parse_duration(text) {
        return Some(now_ms.saturating_sub(ago.as_millis().try_into().unwrap_or(u64::MAX)));
    }
    let text = text.trim_end_matches('Z');
    let rest = match text.len() {
        written @ (10 | 16) => &MIDNIGHT[written..],
        _ => "",
    };
    let time = humantime::parse_rfc3339_weak(&format!("{text}{rest}")).ok()?;
    time.duration_since(UNIX_EPOCH)
        .ok()?
        .as_millis()
        .try_into()
        .ok()
}
