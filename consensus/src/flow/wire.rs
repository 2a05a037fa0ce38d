//! The messages that carry an answer in pieces, and their encoding.

use bytes::Bytes;

use crate::codec::{DecodeError, Reader, Writer};
use crate::id::Timestamp;
use crate::limits::Limits;

/// What a question is about. Each peer has one answer on each topic under way at most.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Topic {
    /// Events by position.
    Events = 1,
    /// Events by id.
    Parents = 2,
    /// Final blocks.
    Blocks = 3,
    /// The state of a seal.
    State = 4,
}

/// How the sender of a question wants it answered.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Wish {
    /// The sender's time, which the answer repeats.
    pub asked_at: Timestamp,
    /// Bytes to send without being asked for them.
    pub first: u32,
    /// Bytes of events or blocks to put into the whole answer.
    pub room: u32,
}

/// One step in the transfer of an answer. Its sender numbers the answers.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Transfer {
    /// Goes ahead of a question. Without it, the answer is sent in one message.
    Wish(Wish),
    /// The beginning of an answer.
    Opening {
        /// Repeated from the wish.
        asked_at: Timestamp,
        /// The answer's number.
        answer: u32,
        /// The length of the whole answer, which is an encoded message.
        length: u32,
        /// Its first bytes.
        bytes: Bytes,
    },
    /// A request for a piece.
    Pull {
        /// The answer's number.
        answer: u32,
        /// Where the piece begins.
        offset: u32,
        /// The piece's length.
        length: u32,
    },
    /// A piece, which is empty if the answer is no longer kept.
    Piece {
        /// The answer's number.
        answer: u32,
        /// Where the piece begins.
        offset: u32,
        /// The piece.
        bytes: Bytes,
    },
}

impl Topic {
    pub(crate) fn read(input: &mut Reader) -> Result<Self, DecodeError> {
        let kind = input.u8()?;
        let all = [Self::Events, Self::Parents, Self::Blocks, Self::State];
        let found = all.into_iter().find(|topic| *topic as u8 == kind);
        found.ok_or(DecodeError::Kind(kind))
    }
}

impl Transfer {
    pub(crate) fn write(&self, out: &mut Writer) {
        match self {
            Self::Wish(wish) => {
                out.u8(1);
                out.u64(wish.asked_at.0);
                out.u32(wish.first);
                out.u32(wish.room);
            }
            Self::Opening {
                asked_at,
                answer,
                length,
                bytes,
            } => {
                out.u8(2);
                out.u64(asked_at.0);
                out.u32(*answer);
                out.u32(*length);
                out.blob(bytes);
            }
            Self::Pull {
                answer,
                offset,
                length,
            } => {
                out.u8(3);
                out.u32(*answer);
                out.u32(*offset);
                out.u32(*length);
            }
            Self::Piece {
                answer,
                offset,
                bytes,
            } => {
                out.u8(4);
                out.u32(*answer);
                out.u32(*offset);
                out.blob(bytes);
            }
        }
    }

    pub(crate) fn read(input: &mut Reader, limits: &Limits) -> Result<Self, DecodeError> {
        let bytes_max = limits.message_bytes_max;
        Ok(match input.u8()? {
            1 => Self::Wish(Wish {
                asked_at: input.timestamp()?,
                first: input.u32()?,
                room: input.u32()?,
            }),
            2 => Self::Opening {
                asked_at: input.timestamp()?,
                answer: input.u32()?,
                length: input.u32()?,
                bytes: input.blob("message_bytes_max", bytes_max)?,
            },
            3 => Self::Pull {
                answer: input.u32()?,
                offset: input.u32()?,
                length: input.u32()?,
            },
            4 => Self::Piece {
                answer: input.u32()?,
                offset: input.u32()?,
                bytes: input.blob("message_bytes_max", bytes_max)?,
            },
            kind => return Err(DecodeError::Kind(kind)),
        })
    }
}

/// A length or an offset within a message.
pub(super) fn narrow(bytes: impl TryInto<u32>) -> u32 {
    bytes.try_into().unwrap_or(u32::MAX)
}
