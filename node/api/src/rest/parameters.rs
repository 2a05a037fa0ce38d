//! Parameters of a path and a query as the message that a method of the service takes.

use std::{collections::BTreeMap, sync::LazyLock};

use dctrl_proto::{
    reference::{self, Field, Message},
    v1::Refusal,
};
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};

use crate::refusal::wrong_field;

/// Longest query, bytes.
const QUERY_BYTES_MAX: usize = 8 * 1024;

static MESSAGES: LazyLock<BTreeMap<String, Message>> = LazyLock::new(reference::messages);

/// The fields of a request, which are its parameters.
pub(crate) fn of(message: &str) -> &'static [Field] {
    MESSAGES.get(message).map_or(&[], |found| &found.fields)
}

/// The message that the parameters make.
///
/// # Errors
/// INVALID at the parameter that is unknown, there twice, or of another type.
pub(super) fn message<T: DeserializeOwned>(
    name: &str,
    path: Vec<(String, String)>,
    query: Option<&str>,
) -> Result<T, Refusal> {
    serde_json::from_value(object(name, path, query)?)
        .map_err(|error| wrong_field("http.parameter", "", format!("{error}.")))
}

/// The same as JSON.
fn object(name: &str, path: Vec<(String, String)>, query: Option<&str>) -> Result<Value, Refusal> {
    let query = query.unwrap_or_default();
    if query.len() > QUERY_BYTES_MAX {
        let message = format!("The query has more than {QUERY_BYTES_MAX} bytes.");
        return Err(wrong_field("http.query", "", message));
    }
    let query = form_urlencoded::parse(query.as_bytes()).into_owned();
    let mut read = Map::new();
    for (parameter, text) in path.into_iter().chain(query) {
        let field = of(name).iter().find(|field| field.name == parameter);
        let field = field.ok_or_else(|| {
            let all: Vec<&str> = of(name).iter().map(|field| field.name.as_str()).collect();
            let message = format!(
                "There is no such parameter here; there are: {}.",
                all.join(", ")
            );
            wrong_field("http.parameter", &parameter, message)
        })?;
        let (kind, many) = match field.kind.strip_prefix("list of ") {
            Some(kind) => (kind, true),
            None => (field.kind.as_str(), false),
        };
        let value = value(kind, &text).ok_or_else(|| {
            let message = format!("{text:?} is no {kind}.");
            wrong_field("http.parameter", &parameter, message)
        })?;
        match read.get_mut(&parameter) {
            Some(Value::Array(all)) if many => all.push(value),
            None if many => {
                read.insert(parameter, Value::Array(vec![value]));
            }
            None => {
                read.insert(parameter, value);
            }
            Some(_) => {
                let message = "It is there twice.";
                return Err(wrong_field("http.parameter", &parameter, message));
            }
        }
    }
    Ok(Value::Object(read))
}

/// Text as JSON has it; enums stay names, and bytes hexadecimal digits.
fn value(kind: &str, text: &str) -> Option<Value> {
    Some(match kind {
        "uint32" => text.parse::<u32>().ok()?.into(),
        "uint64" => text.parse::<u64>().ok()?.into(),
        "sint64" | "int64" => text.parse::<i64>().ok()?.into(),
        "bool" => match text {
            "" | "1" | "true" => true.into(),
            "0" | "false" => false.into(),
            _ => return None,
        },
        "bytes" => {
            hex::decode(text).ok()?;
            text.into()
        }
        _ => text.into(),
    })
}

#[cfg(test)]
mod tests {
    use dctrl_proto::v1::{GetBlockRequest, GetFacts, ListRequest};

    use super::*;

    fn list(query: &str) -> Result<ListRequest, Refusal> {
        message("ListRequest", Vec::new(), Some(query))
    }

    #[test]
    fn parameters_make_the_message_or_are_named() {
        let read = list("limit=5&after=a%2Fb").unwrap();
        assert_eq!((read.limit, read.after.as_str()), (5, "a/b"));
        assert_eq!(list("").unwrap(), ListRequest::default());
        for (query, field) in [
            ("limit=-1", "limit"),
            ("limit=4294967296", "limit"),
            ("limit=1&limit=2", "limit"),
            ("limits=1", "limits"),
        ] {
            assert_eq!(list(query).unwrap_err().field, field, "{query}");
        }
    }

    #[test]
    fn lists_bytes_and_what_stands_in_the_path_are_read_too() {
        let request: GetFacts = message(
            "GetFacts",
            Vec::new(),
            Some("topics=tab&topics=vend.&cursor=00ff"),
        )
        .unwrap();
        assert_eq!(request.topics, ["tab", "vend."]);
        assert_eq!(request.cursor, [0, 255]);
        let path = vec![("height".to_owned(), "7".to_owned())];
        let block: GetBlockRequest = message("GetBlockRequest", path, None).unwrap();
        assert_eq!(block.height, 7);
        let path = vec![("height".to_owned(), "seven".to_owned())];
        assert!(message::<GetBlockRequest>("GetBlockRequest", path, None).is_err());
    }
}
