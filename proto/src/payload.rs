//! Payloads as people and scripts write them: JSON.

use prost::Message;
use serde::de::DeserializeOwned;

use crate::text::{Texts, Visit};

/// Fields that are named in one complaint.
const NAMED_MAX: usize = 5;

/// The encoding of the message that `json` describes; what is wrong, in words.
pub(crate) fn encode<M: Message + DeserializeOwned>(json: &str) -> Result<Vec<u8>, String> {
    // Files that people saved on Windows begin with it.
    let json = json.trim_start_matches('\u{feff}');
    let mut reader = serde_json::Deserializer::from_str(json);
    let mut unknown = Vec::new();
    let read = serde_ignored::deserialize(&mut reader, |path| {
        // Its mark for a value that may be missing says nothing to people.
        unknown.push(path.to_string().replace("?.", "").replace(".?", ""));
    });
    let message: M = read.map_err(|error| error.to_string())?;
    reader.end().map_err(|error| error.to_string())?;
    if unknown.is_empty() {
        return Ok(message.encode_to_vec());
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
