//! Reads protobuf messages the way a given protocol version knows them.
//!
//! The refusal of a damaged payload is stored in a receipt, so it is part of the state's digest.
//! This module therefore decides what is damaged, and prost only decodes
//! bytes that have passed. Fields that came with a later version are dropped first, so adding a
//! field to a payload does not change old blocks.
//!
//! An intact payload costs one pass over its bytes and no allocation.

mod reader;
mod schema;

use dctrl_proto::protocol_version::NEWEST;
use prost::Message;

use reader::{DEPTH_MAX, Reader, WireType};
use schema::{Field, Kind, Layout, SCHEMA};

/// The bytes are not the expected message.
#[derive(Debug, thiserror::Error)]
#[error("the bytes are damaged or belong to another kind of message")]
pub struct Malformed;

/// Decodes `M`, whose name in the `.proto` files is `name`, as `protocol_version` knows it.
///
/// # Errors
/// The bytes are not such a message.
pub fn decode<M: Message + Default>(
    name: &str,
    bytes: &[u8],
    protocol_version: u32,
) -> Result<M, Malformed> {
    let stripped = known_fields(name, bytes, protocol_version)?;
    M::decode(stripped.as_deref().unwrap_or(bytes)).map_err(|_| Malformed)
}

/// Whether `protocol_version` would drop a field that the newest version needs.
pub(crate) fn has_later_fields(name: &str, bytes: &[u8], protocol_version: u32) -> bool {
    check(SCHEMA.named(name), bytes, protocol_version).is_ok_and(|it| it.has_later)
}

fn check<'a>(
    layout: &Layout,
    bytes: &'a [u8],
    protocol_version: u32,
) -> Result<Check<'a>, Malformed> {
    let mut check = Check {
        reader: Reader(bytes),
        protocol_version,
        has_unknown: false,
        has_later: false,
    };
    check.fields(layout, 0, DEPTH_MAX)?;
    Ok(check)
}

/// Checks the bytes. If they have fields that the version does not know, returns a copy without.
fn known_fields(
    name: &str,
    bytes: &[u8],
    protocol_version: u32,
) -> Result<Option<Vec<u8>>, Malformed> {
    let layout = SCHEMA.named(name);
    let has_unknown = check(layout, bytes, protocol_version)?.has_unknown;
    let stripped = has_unknown.then(|| strip(layout, bytes, protocol_version));
    stripped.transpose()
}

/// One pass over a message. A nested field may run past the end of its message, which is noticed
/// only after it has been read.
struct Check<'a> {
    reader: Reader<'a>,
    protocol_version: u32,
    has_unknown: bool,
    has_later: bool,
}

impl Check<'_> {
    /// Reads fields until only `left` bytes remain. `depth` more levels may be nested in them.
    fn fields(&mut self, layout: &Layout, left: usize, depth: u32) -> Result<(), Malformed> {
        while self.reader.is_before(left)? {
            let (number, wire_type) = self.reader.key()?;
            let Some(field) = layout.field(number, self.protocol_version) else {
                self.has_unknown = true;
                self.has_later |= layout
                    .field(number, NEWEST)
                    .is_some_and(|it| !it.is_optional);
                self.reader.skip(number, wire_type, depth)?;
                continue;
            };
            self.value(field, wire_type, depth)?;
        }
        Ok(())
    }

    fn value(&mut self, field: &Field, wire_type: WireType, depth: u32) -> Result<(), Malformed> {
        match field.kind {
            Kind::Varints if wire_type == WireType::Delimited => {
                let left = self.reader.left_after_delimited()?;
                while self.reader.is_before(left)? {
                    self.reader.varint()?;
                }
            }
            Kind::Varint | Kind::Varints => {
                wire_type.require(WireType::Varint)?;
                self.reader.varint()?;
            }
            Kind::Bytes => {
                wire_type.require(WireType::Delimited)?;
                self.reader.delimited()?;
            }
            Kind::Text => {
                wire_type.require(WireType::Delimited)?;
                str::from_utf8(self.reader.delimited()?).map_err(|_| Malformed)?;
            }
            Kind::Message(inner) => {
                wire_type.require(WireType::Delimited)?;
                let depth = depth.checked_sub(1).ok_or(Malformed)?;
                let left = self.reader.left_after_delimited()?;
                self.fields(SCHEMA.at(inner), left, depth)?;
            }
        }
        Ok(())
    }
}

/// Copies a checked message without the fields that the version does not know.
fn strip(layout: &Layout, bytes: &[u8], protocol_version: u32) -> Result<Vec<u8>, Malformed> {
    let mut kept = Vec::with_capacity(bytes.len());
    let mut reader = Reader(bytes);
    while !reader.0.is_empty() {
        let start = reader.0;
        let read_so_far = |reader: &Reader<'_>| &start[..start.len() - reader.0.len()];
        let (number, wire_type) = reader.key()?;
        let kind = layout
            .field(number, protocol_version)
            .map(|field| field.kind);
        if let Some(Kind::Message(inner)) = kind {
            kept.extend_from_slice(read_so_far(&reader));
            let inner = strip(SCHEMA.at(inner), reader.delimited()?, protocol_version)?;
            prost::encode_length_delimiter(inner.len(), &mut kept).expect("a vector can grow");
            kept.extend(inner);
        } else {
            reader.skip(number, wire_type, DEPTH_MAX)?;
            if kind.is_some() {
                kept.extend_from_slice(read_so_far(&reader));
            }
        }
    }
    Ok(kept)
}
