//! The reference page of actions, in Markdown.

use std::collections::{BTreeMap, BTreeSet};

use super::{Field, Message, messages};
use crate::action::{ACTIONS, Description, Retention};

const HEAD: &str = "\
# Actions

Everything that changes the state is an action that somebody signs. `dctrl submit NAME BODY`
signs and hands one in, with a body as below; [another program](README.md) does the same.
In JSON bytes are hexadecimal, enums go by name, and what is left out is 0, empty or missing.

This page is made from the `.proto` files: `DCTRL_BLESS=1 cargo test --workspace --test proto reference`.

";

/// The page `ACTIONS.md`.
#[must_use]
pub fn actions() -> String {
    let messages = messages();
    let mut page = HEAD.to_owned();
    page += "| action | signed by | what it does |\n| --- | --- | --- |\n";
    for action in ACTIONS {
        let anchor = action.name.replace('.', "");
        let (name, signers, summary) = (action.name, action.signed_by(), action.summary);
        page += &format!("| [`{name}`](#{anchor}) | {signers} | {summary} |\n");
    }
    for action in ACTIONS {
        page += &section(action, &messages);
    }
    page += "\n# Records in them\n";
    for name in records(&messages) {
        page += &format!("\n## {name}\n\n");
        page += &body(&messages[&name], &messages);
    }
    page
}

fn section(action: &Description, messages: &BTreeMap<String, Message>) -> String {
    let Description {
        name,
        summary,
        example,
        ..
    } = action;
    let kept = match action.retention {
        Retention::ForEver => "",
        Retention::Passing => " Its answer is kept for an hour behind its expiry.",
    };
    let body = body(&messages[action.payload], messages);
    format!("\n## {name}\n\n{summary}{kept}\n\n{body}\n```\ndctrl submit {name} '{example}'\n```\n")
}

/// What the files say of a message, and a row for each field.
fn body(message: &Message, messages: &BTreeMap<String, Message>) -> String {
    let mut text = String::new();
    if !message.doc.is_empty() {
        text += &format!("{}\n\n", message.doc);
    }
    if message.fields.is_empty() {
        return text + "It has no fields.\n";
    }
    text += "| field | type | |\n| --- | --- | --- |\n";
    for field in &message.fields {
        let kind = match record(field).filter(|name| messages.contains_key(*name)) {
            Some(name) => {
                let link = format!("[{name}](#{})", name.to_lowercase());
                field.kind.replace(name, &link)
            }
            None => field.kind.clone(),
        };
        let doc = field.doc.replace('|', "\\|");
        text += &format!("| `{}` | {kind} | {doc} |\n", field.name);
    }
    text
}

/// The type of one in a field.
fn record(field: &Field) -> Option<&str> {
    field.kind.rsplit(' ').next()
}

/// The messages that payloads have in them, and those in these.
fn records(messages: &BTreeMap<String, Message>) -> BTreeSet<String> {
    let mut found = BTreeSet::new();
    let mut left: Vec<&str> = ACTIONS.iter().map(|action| action.payload).collect();
    while let Some(message) = left.pop().and_then(|name| messages.get(name)) {
        for name in message.fields.iter().filter_map(record) {
            if messages.contains_key(name) && found.insert(name.to_owned()) {
                left.push(name);
            }
        }
    }
    found
}
