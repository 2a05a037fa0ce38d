//! The reference pages of actions and protocol versions, in Markdown.

use std::collections::{BTreeMap, BTreeSet};

use super::{Field, Message, messages};
use crate::action::{ACTIONS, Description, Retention};
use crate::protocol_version::{CHANGES, NEWEST};

const HEAD: &str = "\
# Actions

Every change to the ledger is an action that somebody signs. `dctrl submit NAME BODY` signs and submits one,
and [your own program](../developers/api.md) can do the same. In the JSON body, bytes are hexadecimal and enums
are given by name. A field that you leave out is 0, empty or absent.

This page is [generated](../contributors/documentation.md) from the `.proto` files.

";

/// The page `docs/reference/actions.md`.
#[must_use]
pub fn actions() -> String {
    let messages = messages();
    let mut page = HEAD.to_owned();
    page += "| Action | Signed by | What it does |\n| --- | --- | --- |\n";
    for action in ACTIONS {
        let anchor = action.name.replace('.', "");
        let (name, signers, summary) = (action.name, action.signed_by(), action.summary);
        page += &format!("| [`{name}`](#{anchor}) | {signers} | {summary} |\n");
    }
    for action in ACTIONS {
        page += &section(action, &messages);
    }
    page += "\n# Records that actions contain\n";
    for name in records(&messages) {
        page += &format!("\n## {name}\n\n");
        page += &body(&messages[&name], &messages);
    }
    page
}

/// The page `docs/reference/protocol-versions.md`.
#[must_use]
pub fn protocol_versions() -> String {
    let mut page = "# Protocol versions\n\n\
        A protocol version defines what each action does. Its changes apply once the federation has\n\
        [switched to it](../operators/upgrade.md). Here is what the newest one changes.\n\n\
        This page is [generated](../contributors/documentation.md) from the source code.\n"
        .to_owned();
    page += &format!("\n## Version {NEWEST}\n\n");
    for (_, sentence) in CHANGES.iter().filter(|(since, _)| *since == NEWEST) {
        page += &format!("- {sentence}\n");
    }
    let added = ACTIONS.iter().filter(|one| one.since_rules == NEWEST);
    let names = Vec::from_iter(added.map(|one| format!("`{}`", one.name)));
    if !names.is_empty() {
        page += &format!("- New [actions](actions.md): {}.\n", names.join(", "));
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
        Retention::Passing => " Its receipt is kept for an hour after it expires.",
    };
    let wait = match action.wait_ms / 1000 {
        0 => String::new(),
        seconds => format!(" A person [waits](../concepts/waiting.md) {seconds} seconds for it."),
    };
    let body = body(&messages[action.payload], messages);
    format!(
        "\n## {name}\n\n{summary}{kept}{wait}\n\n{body}\n```sh\ndctrl submit {name} '{example}'\n```\n"
    )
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
    text += "| Field | Type | Meaning |\n| --- | --- | --- |\n";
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
