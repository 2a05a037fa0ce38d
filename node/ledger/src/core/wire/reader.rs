//! The protobuf wire format.

use super::Malformed;

/// How many levels of messages and groups may be nested.
pub(super) const DEPTH_MAX: u32 = 100;
/// The longest varint, bytes. The last one holds only the 64th bit.
const VARINT_BYTES_MAX: usize = 10;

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
    pub(super) fn require(self, expected: Self) -> Result<(), Malformed> {
        (self == expected).then_some(()).ok_or(Malformed)
    }
}

/// The bytes that have not been read yet.
pub(super) struct Reader<'a>(pub(super) &'a [u8]);

impl<'a> Reader<'a> {
    pub(super) fn varint(&mut self) -> Result<u64, Malformed> {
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
        Err(Malformed)
    }

    /// The number and the wire type of the next field.
    pub(super) fn key(&mut self) -> Result<(u32, WireType), Malformed> {
        let key = self.varint()?;
        let key = u32::try_from(key).map_err(|_| Malformed)?;
        let wire_type = match key & 7 {
            0 => WireType::Varint,
            1 => WireType::Fixed64,
            2 => WireType::Delimited,
            3 => WireType::GroupStart,
            4 => WireType::GroupEnd,
            5 => WireType::Fixed32,
            _ => return Err(Malformed),
        };
        match key >> 3 {
            0 => Err(Malformed),
            number => Ok((number, wire_type)),
        }
    }

    /// Reads a length and that many bytes.
    pub(super) fn delimited(&mut self) -> Result<&'a [u8], Malformed> {
        let length = self.length()?;
        self.take(length)
    }

    /// Reads only a length, and returns how many bytes follow the value that it belongs to.
    pub(super) fn left_after_delimited(&mut self) -> Result<usize, Malformed> {
        let length = self.length()?;
        self.0.len().checked_sub(length).ok_or(Malformed)
    }

    /// Whether there is more to read of a value that is followed by `left` bytes.
    pub(super) fn is_before(&self, left: usize) -> Result<bool, Malformed> {
        let inside = self.0.len().checked_sub(left).ok_or(Malformed)?;
        Ok(inside > 0)
    }

    /// Passes over the value of a field. `depth` more levels may be nested.
    pub(super) fn skip(
        &mut self,
        number: u32,
        wire_type: WireType,
        depth: u32,
    ) -> Result<(), Malformed> {
        let depth = depth.checked_sub(1).ok_or(Malformed)?;
        match wire_type {
            WireType::Varint => self.varint().map(drop),
            WireType::Fixed64 => self.take(8).map(drop),
            WireType::Fixed32 => self.take(4).map(drop),
            WireType::Delimited => self.delimited().map(drop),
            WireType::GroupEnd => Err(Malformed),
            WireType::GroupStart => loop {
                match self.key()? {
                    (end, WireType::GroupEnd) if end == number => return Ok(()),
                    (_, WireType::GroupEnd) => return Err(Malformed),
                    (inner, wire_type) => self.skip(inner, wire_type, depth)?,
                }
            },
        }
    }

    fn length(&mut self) -> Result<usize, Malformed> {
        usize::try_from(self.varint()?).map_err(|_| Malformed)
    }

    fn take(&mut self, length: usize) -> Result<&'a [u8], Malformed> {
        let (taken, rest) = self.0.split_at_checked(length).ok_or(Malformed)?;
        self.0 = rest;
        Ok(taken)
    }
}
