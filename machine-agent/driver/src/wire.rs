//! Frames: four bytes of length, a byte of kind, a body. Numbers are big-endian.
//!
//! `include/dctrl_driver.c` is the other end, and `docs/developers/drivers.md` has the table.

use std::time::Duration;

use crate::fault::Fault;
use crate::{Event, Vended};

pub(crate) const MAJOR: u16 = 1;
pub(crate) const MINOR: u16 = 1;
/// Kind and body. It is below `PIPE_BUF`, so a frame is written whole or not at all.
pub(crate) const FRAME_BYTES_MAX: u32 = 256;
const MAGIC: &[u8] = b"DCTRL";
const WORD_BYTES_MAX: usize = 16;
const SENSOR_BYTES_MAX: usize = 32;
const UID_BYTES: std::ops::RangeInclusive<usize> = 3..=10;

/// From the agent to the driver.
pub(crate) enum Order<'a> {
    Hello,
    Ping,
    Accept { due_minor: u32 },
    PayOut { minor: u32 },
    Vend { timeout_ms: u32, slot: &'a str },
    Decline,
}

/// From the driver to the agent.
pub(crate) enum Report {
    Hello {
        major: u16,
        minor: u16,
    },
    Pong,
    Vended(Vended),
    Event(Event),
    /// The buyer has chosen this slot.
    Chosen(String),
    /// The running vend may take so long from now.
    MoreTime(Duration),
    /// Of a kind that this version does not have.
    Other,
}

impl Report {
    /// The first minor version that has this kind of frame.
    pub(crate) fn since_minor(&self) -> u16 {
        match self {
            Self::Other => MINOR + 1,
            Self::MoreTime(_)
            | Self::Chosen(_)
            | Self::Event(
                Event::ChoiceCancelled | Event::AwaitsChoice(_) | Event::SoldForCash { .. },
            ) => 1,
            _ => 0,
        }
    }
}

impl Order<'_> {
    pub(crate) fn frame(&self) -> Vec<u8> {
        let (kind, body) = match self {
            Self::Hello => (
                1,
                [&MAJOR.to_be_bytes(), &MINOR.to_be_bytes(), MAGIC].concat(),
            ),
            Self::Ping => (2, Vec::new()),
            Self::Accept { due_minor } => (3, due_minor.to_be_bytes().to_vec()),
            Self::PayOut { minor } => (4, minor.to_be_bytes().to_vec()),
            Self::Vend { timeout_ms, slot } => {
                (5, [&timeout_ms.to_be_bytes(), slot.as_bytes()].concat())
            }
            Self::Decline => (6, Vec::new()),
        };
        let length = body.len() as u32 + 1;
        assert!(length <= FRAME_BYTES_MAX);
        [&length.to_be_bytes()[..], &[kind], &body].concat()
    }
}

/// Takes the first frame out of `bytes` if it is whole. A length is judged
/// before any of its body is waited for. A bad frame stays, and bars the rest.
pub(crate) fn take(bytes: &mut Vec<u8>) -> Result<Option<Report>, Fault> {
    let Some((head, rest)) = bytes.split_first_chunk() else {
        return Ok(None);
    };
    let length = u32::from_be_bytes(*head);
    if !(1..=FRAME_BYTES_MAX).contains(&length) {
        return Err(Fault::Length(length));
    }
    let Some([kind, body @ ..]) = rest.get(..length as usize) else {
        return Ok(None);
    };
    let report = parse(*kind, body).ok_or(Fault::Malformed(*kind))?;
    bytes.drain(..head.len() + length as usize);
    Ok(Some(report))
}

fn parse(kind: u8, body: &[u8]) -> Option<Report> {
    let amount = || body.try_into().ok().map(u32::from_be_bytes);
    let word = || Some(text(body)).filter(|word| is_word(word));
    Some(match (kind, body) {
        (1, [a, b, c, d, magic @ ..]) if magic == MAGIC => Report::Hello {
            major: u16::from_be_bytes([*a, *b]),
            minor: u16::from_be_bytes([*c, *d]),
        },
        (2, []) => Report::Pong,
        (3, []) => Report::Event(Event::Health(Ok(()))),
        (3, fault) => Report::Event(Event::Health(Err(text(fault)))),
        (4, _) => Report::Event(Event::CashOut { minor: amount()? }),
        (5, [0, ..]) => Report::Vended(Vended::Dispensed),
        (5, [3, reason @ ..]) => Report::Vended(Vended::Jammed(text(reason))),
        (5, [1, reason @ ..]) => Report::Vended(Vended::Failed(text(reason))),
        (5, [2, reason @ ..]) => Report::Vended(Vended::Unknown(text(reason))),
        (6, _) => Report::Event(Event::CashIn {
            minor: amount().filter(|minor| *minor > 0)?,
        }),
        (7, []) => Report::Event(Event::ReturnLever),
        (8, _) => {
            let (value, name) = body.split_first_chunk()?;
            Report::Event(Event::Sensor {
                name: Some(text(name)).filter(|name| is_sensor(name))?,
                value: i64::from_be_bytes(*value),
            })
        }
        (9, uid) if UID_BYTES.contains(&uid.len()) => Report::Event(Event::Fob(uid.to_vec())),
        (10, _) => Report::Event(Event::Key(word()?)),
        (11, _) => Report::Chosen(word()?),
        (12, []) => Report::Event(Event::ChoiceCancelled),
        (13, []) => Report::Event(Event::AwaitsChoice(None)),
        (13, _) => Report::Event(Event::AwaitsChoice(Some(word()?))),
        (14, _) => Report::Event(Event::SoldForCash { slot: word()? }),
        (15, _) => Report::MoreTime(Duration::from_millis(amount()?.into())),
        (0..=15, _) => return None,
        _ => Report::Other,
    })
}

/// A driver's words, harmless in a log or on a terminal, and no longer than they were.
pub(crate) fn text(bytes: &[u8]) -> String {
    let unfit =
        |character: char| character.is_control() || character == char::REPLACEMENT_CHARACTER;
    String::from_utf8_lossy(bytes).replace(unfit, "?")
}

pub(crate) fn is_word(word: &str) -> bool {
    (1..=WORD_BYTES_MAX).contains(&word.len())
        && word
            .bytes()
            .all(|byte| byte.is_ascii_alphanumeric() || byte == b'-')
}

fn is_sensor(name: &str) -> bool {
    name.len() <= SENSOR_BYTES_MAX
        && name.starts_with(|first: char| first.is_ascii_lowercase())
        && name
            .bytes()
            .all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'))
}
