//! Parts of refusals that a library could word for us, but must not.
//!
//! A receipt stores the arguments of a refusal, so they have to outlast any update of Rust or of a crate.
//! Use [`quoted`] for text from a payload: `{:?}` follows the compiler's Unicode tables.

mod escaped;

use dctrl_proto::action::{ACTIONS, Role};

/// The text in double quotes, with backslash escapes for what cannot be seen.
pub(crate) fn quoted(text: &str) -> String {
    let mut quoted = String::from('"');
    for letter in text.chars() {
        match letter {
            '\0' => quoted += "\\0",
            '\t' => quoted += "\\t",
            '\n' => quoted += "\\n",
            '\r' => quoted += "\\r",
            '"' | '\\' => quoted.extend(['\\', letter]),
            ' '..='~' => quoted.push(letter),
            _ if letter.is_ascii() || escaped::contains(letter) => {
                quoted += &format!("\\u{{{:x}}}", u32::from(letter));
            }
            _ => quoted.push(letter),
        }
    }
    quoted + "\""
}

/// Formats a list of roles, such as `[Operator, Staff]`.
pub(crate) fn roles(roles: &[Role]) -> String {
    let name = |role: &Role| match role {
        Role::Unspecified => "Unspecified",
        Role::Node => "Node",
        Role::Machine => "Machine",
        Role::Operator => "Operator",
        Role::Copayer => "Copayer",
        Role::Staff => "Staff",
        Role::Member => "Member",
        Role::Auditor => "Auditor",
        Role::Invited => "Invited",
    };
    let names: Vec<&str> = roles.iter().map(name).collect();
    format!("[{}]", names.join(", "))
}

/// The action of this protocol version whose name is most like `name`. Of several that are
/// equally close, it is the first in the alphabet.
pub(crate) fn nearest_action(name: &str, protocol_version: u32) -> &'static str {
    let known = ACTIONS
        .iter()
        .filter(|action| action.is_in(protocol_version));
    let ranked = known.map(|action| (edits(name, action.name), action.name));
    ranked.min().map_or("", |(_, nearest)| nearest)
}

/// The Levenshtein distance, counted in characters.
fn edits(from: &str, to: &str) -> usize {
    // `row[n]` is the distance from what has been read of `from` to the first `n` of `to`.
    let mut row: Vec<usize> = (0..=to.chars().count()).collect();
    for letter in from.chars() {
        let mut diagonal = row[0];
        row[0] += 1;
        for (at, other) in to.chars().enumerate() {
            let replaced = diagonal + usize::from(letter != other);
            diagonal = row[at + 1];
            row[at + 1] = replaced.min(diagonal + 1).min(row[at] + 1);
        }
    }
    row[row.len() - 1]
}
