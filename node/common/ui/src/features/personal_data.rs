//! Lays out everything that is stored about a member, so that they can read it.
//!
//! It is made from the JSON form, so a new field appears without any change here.

use std::fmt;

use dctrl_proto::v1::{BusBody, PersonalData};
use serde_json::{Value, json};

use crate::{
    format::date,
    text::{self, recorded, translated},
};

/// A value of this many hexadecimal digits or more is a key, a hash or a signature.
const KEY_DIGITS: usize = 32;

/// What people look for comes first. The other sections follow, and are more technical.
const FIRST: [&str; 9] = [
    "details",
    "member",
    "membership",
    "message",
    "list",
    "promise",
    "contract",
    "fobs",
    "door_entries",
];
/// Fields that hold a sentence of the ledger or of a node.
const RECORDED: [&str; 11] = [
    "about",
    "cause",
    "detail",
    "dropped",
    "fault",
    "loss",
    "not_shown",
    "paused",
    "trouble",
    "what",
    "words",
];
/// The same for one kind of record only. Elsewhere, people write these fields.
const RECORDED_IN: [(&str, &str); 3] = [
    ("journal", "text"),
    ("release", "reason"),
    ("vend", "reason"),
];
/// Fields that hold one value of a fixed set.
const CHOICES: [&str; 16] = [
    "billing",
    "failure",
    "health",
    "held_reason",
    "kind",
    "origin",
    "outcome",
    "part",
    "roles",
    "shown_to",
    "stage",
    "standing",
    "state",
    "status",
    "verdict",
    "view",
];
/// Fields that hold a name which is the same in every language, such as `liability:tab:alice`.
const CODES: [&str; 21] = [
    "account",
    "account_id",
    "actions",
    "asked_by",
    "awaits",
    "billing_key",
    "card_id",
    "checkout_id",
    "code",
    "customer_id",
    "field",
    "id",
    "language",
    "payment_id",
    "quoted_by",
    "reference",
    "references",
    "rule",
    "subject",
    "zone",
    "zone_rule",
];

/// The value of one field.
#[derive(Debug)]
pub struct Shown {
    /// What the reader sees.
    pub text: String,
    /// Whether this is a technical name, such as an account's, which is not translated.
    pub is_code: bool,
}

impl fmt::Display for Shown {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

/// One kind of data.
#[derive(Debug)]
pub struct Section {
    /// The heading, such as `Door entries`.
    pub title: String,
    /// Each record, as its fields' names and values.
    pub items: Vec<Vec<(String, Shown)>>,
    /// Whether people usually look for this section, as opposed to technical details.
    pub is_main: bool,
}

/// The sections that are not empty. Keys, hashes and signatures are left out.
#[must_use]
pub fn sections(data: &PersonalData) -> Vec<Section> {
    let mut all: Vec<(String, Section)> = Vec::new();
    let mut add = |kind: &str, record: &Value| {
        let mut fields = Vec::new();
        flatten(kind, "", record, &mut fields);
        if fields.iter().all(|(name, _)| name == "member") {
            return;
        }
        let labelled = |(name, value): (String, Shown)| (words("data-field", &name), value);
        let fields = fields.into_iter().map(labelled).collect();
        match all.iter_mut().find(|(known, _)| known.as_str() == kind) {
            Some((_, section)) => section.items.push(fields),
            None => {
                let section = Section {
                    title: words("data-section", kind),
                    items: vec![fields],
                    is_main: FIRST.contains(&kind),
                };
                all.push((kind.to_owned(), section));
            }
        }
    };
    add("details", &json!(data.details));
    add("details", &json!({"not_shown": data.withheld}));
    for body in &data.records {
        let kind = body.topic.split('.').next().unwrap_or_default();
        add(kind, &content(body));
    }
    let history = data
        .membership_history
        .iter()
        .map(|body| json!({"time_ms": body.time_ms, "event": content(body)}));
    let mut receipts = data.receipts.clone();
    for refusal in receipts.iter_mut().filter_map(|one| one.refusal.as_mut()) {
        refusal.message = text::refusal(refusal);
        (refusal.reason, refusal.arguments) = Default::default();
    }
    for (kind, records) in [
        ("membership_history", history.collect()),
        ("invoice_addressees", json!(data.addressees)),
        ("journal", json!(data.journal)),
        ("book_lines", json!(data.book_lines)),
        ("expense_claims", json!(data.expense_claims)),
        ("changes", json!(data.changes)),
        ("fobs", json!(data.fobs)),
        ("door_entries", json!(data.access_log)),
        ("email_settings", json!([data.person])),
        ("emails", json!(data.emails)),
        ("contract_versions", json!(data.contract_versions)),
        ("receipts", json!(receipts)),
    ] {
        records
            .as_array()
            .into_iter()
            .flatten()
            .for_each(|record| add(kind, record));
    }
    all.sort_by_key(|(kind, _)| {
        let position = FIRST.iter().position(|first| *first == kind.as_str());
        position.unwrap_or(FIRST.len())
    });
    all.into_iter().map(|(_, section)| section).collect()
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

/// A name from the JSON form as words. Other languages have it under `set` and the name.
fn words(set: &str, name: &str) -> String {
    let id = format!("{set}-{}", name.to_lowercase().replace('_', "-"));
    translated(&id, &super::names::from_id(name))
}

fn shown_text(kind: &str, name: &str, text: &str) -> String {
    if RECORDED.contains(&name) || RECORDED_IN.contains(&(kind, name)) {
        recorded(text)
    } else if CHOICES.contains(&name) {
        translated(&format!("data-value-{}", text.to_lowercase()), text)
    } else {
        text.to_owned()
    }
}

/// Adds the values that say something, each under the name of its own field.
fn flatten(kind: &str, name: &str, value: &Value, fields: &mut Vec<(String, Shown)>) {
    let is_key =
        |text: &str| text.len() >= KEY_DIGITS && text.bytes().all(|byte| byte.is_ascii_hexdigit());
    let text = match value {
        Value::Object(all) => {
            return all
                .iter()
                .for_each(|(name, value)| flatten(kind, name, value, fields));
        }
        Value::Array(all) => {
            return all
                .iter()
                .for_each(|value| flatten(kind, name, value, fields));
        }
        Value::Bool(true) => t!("blocks-yes"),
        Value::String(text) if !text.is_empty() && !is_key(text) && text != "Unspecified" => {
            shown_text(kind, name, text)
        }
        Value::Number(number) if *value != 0 => match number.as_u64() {
            Some(ms) if name.ends_with("_ms") => date::here(ms),
            _ => number.to_string(),
        },
        _ => return,
    };
    // The numbers of blocks say nothing to a member.
    if name.ends_with("height") {
        return;
    }
    // A receipt has the name of its action.
    let is_code = CODES.contains(&name) || (kind, name) == ("receipts", "name");
    let name = name
        .trim_end_matches("_ms")
        .trim_end_matches("_ids")
        .trim_end_matches("_id");
    fields.push((name.to_owned(), Shown { text, is_code }));
}

#[cfg(test)]
mod tests {
    use dctrl_proto::v1::{JournalEntry, Passage, Posting, Receipt};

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
        assert_eq!(fields, ["Machine: front", "Time: 15 Jun 2025, 15:06 UTC"]);
    }

    #[test]
    fn names_of_accounts_and_actions_are_marked_as_code() {
        let all = sections(&PersonalData {
            journal: vec![JournalEntry {
                text: "A gift".into(),
                postings: vec![Posting {
                    account: "liability:tab:alice".into(),
                    ..Posting::default()
                }],
                ..JournalEntry::default()
            }],
            receipts: vec![Receipt {
                name: "message.post".into(),
                ..Receipt::default()
            }],
            ..PersonalData::default()
        });
        let fields = all.iter().flat_map(|section| &section.items).flatten();
        let codes: Vec<&str> = fields
            .filter(|(_, value)| value.is_code)
            .map(|(_, value)| value.text.as_str())
            .collect();
        assert_eq!(codes, ["liability:tab:alice", "message.post"]);
    }
}
