//! Lays out everything that is stored about a member, so that they can read it.
//!
//! It is made from the JSON form, so a new field appears without any change here.

use dctrl_proto::v1::{BusBody, PersonalData};
use serde_json::{Value, json};

use crate::terminal::text::time;

/// A value of this many hexadecimal digits or more is a key, a hash or a signature.
const KEY_DIGITS: usize = 32;

/// What people look for comes first. The other sections follow, and are more technical.
const FIRST: [&str; 9] = [
    "Contact details",
    "Name and keys",
    "Membership",
    "Messages",
    "Task lists",
    "Tasks",
    "Contracts",
    "Fobs",
    "Door entries",
];

/// One kind of data.
#[derive(Debug)]
pub struct Section {
    /// Such as `Door entries`.
    pub title: String,
    /// Each record, as its fields' names and values.
    pub items: Vec<Vec<(String, String)>>,
    /// It is one of those that people look for, and no technical detail.
    pub is_main: bool,
}

/// The sections that are not empty. Keys, hashes and signatures are left out.
#[must_use]
pub fn sections(data: &PersonalData) -> Vec<Section> {
    let mut all: Vec<Section> = Vec::new();
    let mut add = |title: &str, record: &Value| {
        let mut fields = Vec::new();
        flatten("", record, &mut fields);
        if fields.iter().all(|(name, _)| name == "Member") {
            return;
        }
        match all.iter_mut().find(|one| one.title == title) {
            Some(section) => section.items.push(fields),
            None => all.push(Section {
                title: title.to_owned(),
                items: vec![fields],
                is_main: FIRST.contains(&title),
            }),
        }
    };
    add("Contact details", &json!(data.details));
    add("Contact details", &json!({"not_shown": data.withheld}));
    for body in &data.records {
        add(&title(&body.topic), &content(body));
    }
    let history = data
        .membership_history
        .iter()
        .map(|body| json!({"time_ms": body.time_ms, "event": content(body)}));
    for (title, records) in [
        ("Earlier states of the membership", history.collect()),
        ("Entries in the books", json!(data.journal)),
        ("Fobs", json!(data.fobs)),
        ("Door entries", json!(data.access_log)),
        ("Email settings", json!([data.person])),
        ("Emails", json!(data.emails)),
        ("Versions of contracts", json!(data.contract_versions)),
        ("Receipts for signed actions", json!(data.receipts)),
    ] {
        records
            .as_array()
            .into_iter()
            .flatten()
            .for_each(|record| add(title, record));
    }
    all.sort_by_key(|one| {
        FIRST
            .iter()
            .position(|title| *title == one.title)
            .unwrap_or(FIRST.len())
    });
    all
}

/// The fields of an event, without the wrappers around them.
fn content(body: &BusBody) -> Value {
    let mut value = json!(body.event);
    while let Some(fields) = value.as_object().filter(|fields| fields.len() == 1)
        && let Some(inner) = fields.values().find(|inner| inner.is_object())
    {
        value = inner.clone();
    }
    value
}

fn title(topic: &str) -> String {
    match topic.split('.').next().unwrap_or_default() {
        "member" => "Name and keys".to_owned(),
        "tab" => "Prepaid balance".to_owned(),
        "vend" => "Purchases".to_owned(),
        "message" => "Messages".to_owned(),
        "promise" => "Tasks".to_owned(),
        "list" => "Task lists".to_owned(),
        "contract" => "Contracts".to_owned(),
        "dues" => "Invoices".to_owned(),
        other => capitalised(&other.replace(['_', '-'], " ")),
    }
}

fn capitalised(words: &str) -> String {
    let mut letters = words.chars();
    letters
        .next()
        .into_iter()
        .flat_map(char::to_uppercase)
        .chain(letters)
        .collect()
}

/// Adds the values that say something, each under the name of its own field.
fn flatten(name: &str, value: &Value, fields: &mut Vec<(String, String)>) {
    let is_key =
        |text: &str| text.len() >= KEY_DIGITS && text.bytes().all(|byte| byte.is_ascii_hexdigit());
    let shown = match value {
        Value::Object(all) => {
            return all
                .iter()
                .for_each(|(name, value)| flatten(name, value, fields));
        }
        Value::Array(all) => return all.iter().for_each(|value| flatten(name, value, fields)),
        Value::Bool(true) => "yes".to_owned(),
        Value::String(text) if !text.is_empty() && !is_key(text) && text != "Unspecified" => {
            text.clone()
        }
        Value::Number(number) if *value != 0 => match number.as_u64() {
            Some(ms) if name.ends_with("_ms") => time(ms),
            _ => number.to_string(),
        },
        _ => return,
    };
    // The numbers of blocks say nothing to a member.
    if name.ends_with("height") {
        return;
    }
    let name = name
        .trim_end_matches("_ms")
        .trim_end_matches("_ids")
        .trim_end_matches("_id");
    fields.push((capitalised(&name.replace('_', " ")), shown));
}

#[cfg(test)]
mod tests {
    use dctrl_proto::v1::Passage;

    use super::*;

    #[test]
    fn a_record_shows_what_it_says_and_no_keys() {
        let passage = Passage {
            machine_id: "front".into(),
            time_ms: 1_750_000_000_000,
            fob_id: vec![7; 32],
            ..Passage::default()
        };
        let all = sections(&PersonalData {
            access_log: vec![passage],
            ..PersonalData::default()
        });
        let [Section { title, items, .. }] = all.as_slice() else {
            panic!("{all:?}")
        };
        assert_eq!(title, "Door entries");
        let mut fields: Vec<_> = items[0]
            .iter()
            .map(|(name, value)| format!("{name}: {value}"))
            .collect();
        fields.sort();
        assert_eq!(fields, ["Machine: front", "Time: 2025-06-15T15:06:40.000Z"]);
    }
}
