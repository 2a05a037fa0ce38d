//! Payloads as people and scripts write them: JSON.

use prost::Message;
use serde::de::DeserializeSeed;

use crate::json::Value;
use crate::text::{Texts, Visit};

/// Fields that are named in one complaint.
const NAMED_MAX: usize = 5;

/// The encoding of the message that `json` describes; what is wrong, in words.
pub(crate) fn encode<M: Message + Default + Value>(json: &str) -> Result<Vec<u8>, String> {
    let mut message = M::default();
    read(json, &mut message)?;
    Ok(message.encode_to_vec())
}

/// Not generic, or the whole reader would be compiled again for each action.
fn read(json: &str, message: &mut dyn Value) -> Result<(), String> {
    // Files that people saved on Windows begin with it.
    let json = json.trim_start_matches('\u{feff}');
    let mut reader = serde_json::Deserializer::from_str(json);
    let mut unknown = Vec::new();
    let mut note = |path: serde_ignored::Path<'_>| {
        // Its mark for a value that may be missing says nothing to people.
        unknown.push(path.to_string().replace("?.", "").replace(".?", ""));
    };
    let read = message
        .slot()
        .deserialize(serde_ignored::Deserializer::new(&mut reader, &mut note));
    read.map_err(|error| error.to_string())?;
    reader.end().map_err(|error| error.to_string())?;
    if unknown.is_empty() {
        return Ok(());
    }
    unknown.truncate(NAMED_MAX);
    Err(format!("it has no field {}", unknown.join(", nor ")))
}

/// Visits the texts of an encoded `M`, and encodes it again.
pub(crate) fn texts<M: Message + Default + Texts>(
    payload: &[u8],
    visit: &mut Visit<'_>,
) -> Option<Vec<u8>> {
    let mut message = M::decode(payload).ok()?;
    message.texts(visit);
    Some(message.encode_to_vec())
}

/// An encoded payload as JSON, or `null`.
pub(crate) fn decode<P: prost::Message + Default + serde::Serialize>(
    bytes: &[u8],
) -> serde_json::Value {
    serde_json::to_value(P::decode(bytes).ok()).unwrap_or_default()
}
