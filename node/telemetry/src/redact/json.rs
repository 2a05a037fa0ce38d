//! JSON is redacted string by string, so it stays JSON and keeps its order.

use std::borrow::Cow;

use serde::de::{DeserializeOwned, IgnoredAny};

use super::{QUOTED_MARK, end_of, names, redact_text, replaced};

pub(super) fn is_json(text: &str) -> bool {
    text.starts_with(['{', '[']) && serde_json::from_str::<IgnoredAny>(text).is_ok()
}

pub(super) fn redact(json: &str) -> Cow<'_, str> {
    let skip_space = |at| end_of(json.as_bytes(), at, |byte| byte.is_ascii_whitespace());
    let (mut cuts, mut at) = (Vec::new(), 0);
    while let Some(start) = json[at..].find('"').map(|bytes| at + bytes) {
        // Half a surrogate pair passes for JSON, but is no string.
        let Some((string, end)) = value::<String>(json, start) else {
            return redact_text(json);
        };
        if let Cow::Owned(clean) = redact_text(&string) {
            cuts.push((start..end, serde_json::Value::from(clean).to_string()));
        }
        at = skip_space(end);
        if json[at..].starts_with(':') {
            let start = skip_space(at + 1);
            if let Some(end) = secret_end(json, &string, start) {
                cuts.push((start..end, QUOTED_MARK.to_owned()));
                at = end;
            }
        }
    }
    replaced(json, &cuts)
}

/// Where the value at `start` ends, if it is secret under this name.
fn secret_end(json: &str, name: &str, start: usize) -> Option<usize> {
    let name = names::of(name.as_bytes())?;
    // Decided before it is read, since what is not secret is read again.
    if json[start..].starts_with(['{', '[']) && !name.hides(b"{}") {
        return None;
    }
    let (IgnoredAny, end) = value(json, start)?;
    let bare = json[start..end].trim_matches('"');
    name.hides(bare.as_bytes()).then_some(end)
}

/// The value that begins at `start`, and where it ends.
fn value<T: DeserializeOwned>(json: &str, start: usize) -> Option<(T, usize)> {
    let mut values = serde_json::Deserializer::from_str(&json[start..]).into_iter();
    let value = values.next()?.ok()?;
    Some((value, start + values.byte_offset()))
}
