//! Reads protobuf messages the way a given protocol version knows them.
//!
//! The refusal of a damaged payload is stored in a receipt, so it is part of the state's digest.
//! This module therefore decides what is damaged and how that is worded, and prost only decodes
//! bytes that have passed. Fields that came with a later version are dropped first, so adding a
//! field to a payload does not change old blocks.
//!
//! Versions 0 and 1 were released with the verdicts and the wording of prost 0.14.4, which are
//! reproduced here. An intact payload costs one pass over its bytes and no allocation.

mod reader;
mod schema;

use std::fmt;

use dctrl_proto::protocol_version::Change;
use prost::Message;

use reader::{DEPTH_MAX, Fault, Reader, WireType};
use schema::{Field, Kind, Layout, SCHEMA};

/// Why some bytes are not the expected message, in the words of one protocol version.
#[derive(Debug)]
pub struct Malformed {
    /// Missing if the version does not give details.
    detail: Option<Detail>,
}

#[derive(Debug)]
struct Detail {
    fault: Fault,
    /// The message and field names around the fault, innermost first.
    path: Vec<(&'static str, &'static str)>,
}

impl From<Fault> for Detail {
    fn from(fault: Fault) -> Self {
        let path = Vec::new();
        Self { fault, path }
    }
}

impl fmt::Display for Malformed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Some(Detail { fault, path }) = &self.detail else {
            return f.write_str("the bytes are damaged or belong to another kind of message");
        };
        f.write_str("failed to decode Protobuf message: ")?;
        for (message, field) in path {
            write!(f, "{message}.{field}: ")?;
        }
        fault.fmt(f)
    }
}

impl std::error::Error for Malformed {}

/// Decodes `M`, whose name in the `.proto` files is `name`, as `protocol_version` knows it.
///
/// # Errors
/// The bytes are not such a message.
pub fn decode<M: Message + Default>(
    name: &str,
    bytes: &[u8],
    protocol_version: u32,
) -> Result<M, Malformed> {
    let stripped = known_fields(name, bytes, protocol_version).map_err(|detail| Malformed {
        detail: (!Change::PlainDecodingErrors.is_in(protocol_version)).then_some(detail),
    })?;
    M::decode(stripped.as_deref().unwrap_or(bytes)).map_err(|_| Malformed { detail: None })
}

/// Checks the bytes. If they have fields that the version does not know, returns a copy without.
fn known_fields(
    name: &str,
    bytes: &[u8],
    protocol_version: u32,
) -> Result<Option<Vec<u8>>, Detail> {
    let layout = SCHEMA.named(name);
    let mut check = Check {
        reader: Reader(bytes),
        protocol_version,
        has_unknown: false,
    };
    check.fields(layout, 0, DEPTH_MAX)?;
    let stripped = check
        .has_unknown
        .then(|| strip(layout, bytes, protocol_version));
    Ok(stripped.transpose()?)
}

/// One pass over a message. A nested field may run past the end of its message, which is noticed
/// only after it has been read: the order of the faults is part of the released wording.
struct Check<'a> {
    reader: Reader<'a>,
    protocol_version: u32,
    has_unknown: bool,
}

impl Check<'_> {
    /// Reads fields until only `left` bytes remain. `depth` more levels may be nested in them.
    fn fields(&mut self, layout: &Layout, left: usize, depth: u32) -> Result<(), Detail> {
        while self.reader.is_before(left)? {
            let (number, wire_type) = self.reader.key()?;
            let Some(field) = layout.field(number, self.protocol_version) else {
                self.has_unknown = true;
                self.reader.skip(number, wire_type, depth)?;
                continue;
            };
            self.value(field, wire_type, depth).map_err(|mut detail| {
                detail.path.push((layout.name, field.name));
                detail
            })?;
        }
        Ok(())
    }

    fn value(&mut self, field: &Field, wire_type: WireType, depth: u32) -> Result<(), Detail> {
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
                str::from_utf8(self.reader.delimited()?).map_err(|_| Fault::NotUtf8)?;
            }
            Kind::Message(inner) => {
                wire_type.require(WireType::Delimited)?;
                let depth = depth.checked_sub(1).ok_or(Fault::TooDeep)?;
                let left = self.reader.left_after_delimited()?;
                self.fields(SCHEMA.at(inner), left, depth)?;
            }
        }
        Ok(())
    }
}

/// Copies a checked message without the fields that the version does not know.
fn strip(layout: &Layout, bytes: &[u8], protocol_version: u32) -> Result<Vec<u8>, Fault> {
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
