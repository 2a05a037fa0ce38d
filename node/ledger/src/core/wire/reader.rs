//! The protobuf wire format, and the released wording for each way to break it.

use std::fmt;

/// How many levels of messages and groups may be nested.
pub(super) const DEPTH_MAX: u32 = 100;
/// The longest varint, bytes. The last one holds only the 64th bit.
const VARINT_BYTES_MAX: usize = 10;

/// What is wrong with the bytes. Receipts of protocol versions 0 and 1 contain this text.
#[derive(Debug, thiserror::Error)]
pub(super) enum Fault {
    #[error("invalid varint")]
    Varint,
    #[error("invalid key value: {0}")]
    Key(u64),
    #[error("invalid wire type value: {0}")]
    NoWireType(u32),
    #[error("invalid tag value: 0")]
    FieldZero,
    #[error("invalid wire type: {found} (expected {expected})")]
    OtherWireType { found: WireType, expected: WireType },
    #[error("buffer underflow")]
    CutOff,
    #[error("delimited length exceeded")]
    Overrun,
    #[error("unexpected end group tag")]
    GroupEnd,
    #[error("invalid string value: data is not UTF-8 encoded")]
    NotUtf8,
    #[error("recursion limit reached")]
    TooDeep,
}

/// How a field's value is encoded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum WireType {
    Varint,
    Fixed64,
    Delimited,
    GroupStart,
    GroupEnd,
    Fixed32,
}

impl WireType {
    pub(super) fn require(self, expected: Self) -> Result<(), Fault> {
        if self == expected {
            return Ok(());
        }
        let found = self;
        Err(Fault::OtherWireType { found, expected })
    }
}

impl fmt::Display for WireType {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Varint => "Varint",
            Self::Fixed64 => "SixtyFourBit",
            Self::Delimited => "LengthDelimited",
            Self::GroupStart => "StartGroup",
            Self::GroupEnd => "EndGroup",
            Self::Fixed32 => "ThirtyTwoBit",
        })
    }
}

/// The bytes that have not been read yet.
pub(super) struct Reader<'a>(pub(super) &'a [u8]);

impl<'a> Reader<'a> {
    pub(super) fn varint(&mut self) -> Result<u64, Fault> {
        let mut value = 0;
        for (at, byte) in self.0.iter().take(VARINT_BYTES_MAX).enumerate() {
            if at + 1 == VARINT_BYTES_MAX && *byte > 1 {
                break;
            }
            value |= u64::from(byte & 0x7f) << (7 * at);
            if byte & 0x80 == 0 {
                self.0 = &self.0[at + 1..];
                return Ok(value);
            }
        }
        Err(Fault::Varint)
    }

    /// The number and the wire type of the next field.
    pub(super) fn key(&mut self) -> Result<(u32, WireType), Fault> {
        let key = self.varint()?;
        let key = u32::try_from(key).map_err(|_| Fault::Key(key))?;
        let wire_type = match key & 7 {
            0 => WireType::Varint,
            1 => WireType::Fixed64,
            2 => WireType::Delimited,
            3 => WireType::GroupStart,
            4 => WireType::GroupEnd,
            5 => WireType::Fixed32,
            other => return Err(Fault::NoWireType(other)),
        };
        match key >> 3 {
            0 => Err(Fault::FieldZero),
            number => Ok((number, wire_type)),
        }
    }

    /// Reads a length and that many bytes.
    pub(super) fn delimited(&mut self) -> Result<&'a [u8], Fault> {
        let length = self.length()?;
        self.take(length)
    }

    /// Reads only a length, and returns how many bytes follow the value that it belongs to.
    pub(super) fn left_after_delimited(&mut self) -> Result<usize, Fault> {
        let length = self.length()?;
        self.0.len().checked_sub(length).ok_or(Fault::CutOff)
    }

    /// Whether there is more to read of a value that is followed by `left` bytes.
    pub(super) fn is_before(&self, left: usize) -> Result<bool, Fault> {
        let inside = self.0.len().checked_sub(left).ok_or(Fault::Overrun)?;
        Ok(inside > 0)
    }

    /// Passes over the value of a field. `depth` more levels may be nested.
    pub(super) fn skip(
        &mut self,
        number: u32,
        wire_type: WireType,
        depth: u32,
    ) -> Result<(), Fault> {
        let depth = depth.checked_sub(1).ok_or(Fault::TooDeep)?;
        match wire_type {
            WireType::Varint => self.varint().map(drop),
            WireType::Fixed64 => self.take(8).map(drop),
            WireType::Fixed32 => self.take(4).map(drop),
            WireType::Delimited => self.delimited().map(drop),
            WireType::GroupEnd => Err(Fault::GroupEnd),
            WireType::GroupStart => loop {
                match self.key()? {
                    (end, WireType::GroupEnd) if end == number => return Ok(()),
                    (_, WireType::GroupEnd) => return Err(Fault::GroupEnd),
                    (inner, wire_type) => self.skip(inner, wire_type, depth)?,
                }
            },
        }
    }

    fn length(&mut self) -> Result<usize, Fault> {
        usize::try_from(self.varint()?).map_err(|_| Fault::CutOff)
    }

    fn take(&mut self, length: usize) -> Result<&'a [u8], Fault> {
        let (taken, rest) = self.0.split_at_checked(length).ok_or(Fault::CutOff)?;
        self.0 = rest;
        Ok(taken)
    }
}
