//! Turns vCards (2.1, 3.0 and 4.0) into a table, so that they are read like any other list.

use std::collections::BTreeMap;

use encoding_rs::{Encoding, UTF_8, WINDOWS_1252};
use unicode_normalization::UnicodeNormalization;

use crate::words::joined;
use crate::{SheetError, workbook::quoted};

/// Properties that are not read follow under their own names.
const HEADERS: [&str; 7] = [
    "Name", "Email", "Phone", "Address", "Birthday", "Notes", "Status",
];
/// Bounds the width of the table.
const PROPERTIES_MAX: usize = 200;
/// Of a property that is not read, such as a photo.
const UNREAD_CHARS_MAX: usize = 254;

pub(super) fn is_vcard(text: &str) -> bool {
    let start = text.trim_start().get(..11);
    start.is_some_and(|start| start.eq_ignore_ascii_case("BEGIN:VCARD"))
}

/// CSV with a header and a line for each card, and the lines on which the cards begin.
pub(super) fn table(text: &str) -> Result<(String, Vec<usize>), SheetError> {
    let mut headers = Vec::from(HEADERS.map(String::from));
    let (mut rows, mut lines, mut card) = (String::new(), Vec::new(), None::<Card>);
    let damaged = |line: usize| SheetError::Format(t!("vcard-is-damaged", line = line));
    for (line, content) in unfolded(text) {
        let mut is_quoted = false;
        let parts = content.split_once(|sign| {
            is_quoted ^= sign == '"';
            sign == ':' && !is_quoted
        });
        let (head, value) = parts.ok_or_else(|| damaged(line))?;
        let head = head.to_uppercase();
        let (name, parameters) = head.split_once(';').unwrap_or((&head, ""));
        // Apple groups properties: `item1.EMAIL`.
        match (name.rsplit('.').next().unwrap_or(name), &mut card) {
            ("BEGIN", None) => {
                card = Some(Card::default());
                lines.push(line);
            }
            ("BEGIN", _) | (_, None) => return Err(damaged(line)),
            ("END", Some(whole)) => {
                rows.extend([&whole.row(&mut headers), "\n"]);
                card = None;
            }
            (name, Some(card)) => card.add(name, parameters, &decoded(parameters, value)),
        }
        if headers.len() > PROPERTIES_MAX {
            return Err(damaged(line));
        }
    }
    if card.is_some() {
        return Err(damaged(lines.pop().unwrap_or(1)));
    }
    let headers = Vec::from_iter(headers.iter().map(|header| quoted(header)));
    Ok((format!("{}\n{rows}", headers.join(";")), lines))
}

fn unfolded(text: &str) -> Vec<(usize, String)> {
    let (mut all, mut is_encoded) = (Vec::<(usize, String)>::new(), false);
    let mut is_base64 = false;
    for (content, line) in text.lines().zip(1..) {
        match all.last_mut() {
            Some((_, last)) if is_encoded && last.ends_with('=') => {
                last.pop();
                last.push_str(content);
            }
            Some((_, last)) if content.starts_with([' ', '\t']) => last.push_str(&content[1..]),
            _ if content.trim().is_empty() || (is_base64 && !content.contains(':')) => {}
            _ => {
                let head = content.split(':').next().unwrap_or_default().to_uppercase();
                (is_encoded, is_base64) =
                    (head.contains("QUOTED-PRINTABLE"), head.contains("BASE64"));
                all.push((line, content.trim_start().to_owned()));
            }
        }
    }
    all
}

fn decoded(parameters: &str, value: &str) -> String {
    if !parameters.contains("QUOTED-PRINTABLE") {
        return value.to_owned();
    }
    let mut parts = value.split('=');
    let mut bytes = Vec::from(parts.next().unwrap_or_default());
    for part in parts {
        match part.get(..2).and_then(|code| hex::decode(code).ok()) {
            Some(byte) => bytes.extend(byte.into_iter().chain(part[2..].bytes())),
            None => bytes.extend("=".bytes().chain(part.bytes())),
        }
    }
    let named = parameters
        .split(';')
        .find_map(|it| it.strip_prefix("CHARSET="));
    let guessed = str::from_utf8(&bytes).map_or(WINDOWS_1252, |_| UTF_8);
    let encoding = named.and_then(|name| Encoding::for_label(name.as_bytes()));
    encoding.unwrap_or(guessed).decode(&bytes).0.nfc().collect()
}

/// The parts between semicolons, without their escapes.
fn components(value: &str) -> Vec<String> {
    let (mut all, mut part, mut signs) = (Vec::new(), String::new(), value.chars());
    while let Some(sign) = signs.next() {
        match sign {
            ';' => all.push(std::mem::take(&mut part)),
            '\\' => part.extend(
                signs
                    .next()
                    .map(|it| if "nN".contains(it) { '\n' } else { it }),
            ),
            _ => part.push(sign),
        }
    }
    all.push(part);
    all
}

/// The values by header, each with whether it is the preferred one.
#[derive(Default)]
struct Card(BTreeMap<String, Vec<(bool, String)>>);

impl Card {
    fn add(&mut self, name: &str, parameters: &str, value: &str) {
        let parts = components(value);
        let part = |at: usize| parts.get(at).map_or("", |part| part.trim());
        let whole = parts.join(";");
        let (header, value) = match name {
            "VERSION" | "PRODID" => return,
            "FN" => ("FN", whole),
            "N" => ("N", joined([1, 2, 0].map(part), " ")),
            "EMAIL" => ("Email", whole),
            "TEL" => ("Phone", whole.trim_start_matches("tel:").to_owned()),
            "ADR" => {
                let town = joined([part(5), part(3)], " ");
                let lines = [part(0), part(1), part(2), &town, part(4), part(6)];
                let is_first = !self.0.contains_key("Address");
                (
                    if is_first { "Address" } else { "ADR" },
                    joined(lines, ", "),
                )
            }
            "BDAY" => (
                "Birthday",
                whole.split('T').next().unwrap_or_default().to_owned(),
            ),
            "NOTE" => ("Notes", whole),
            // A group or a company is in many address books, and is not known to be a member.
            "KIND" | "X-ADDRESSBOOKSERVER-KIND" | "X-ABSHOWAS" => {
                if ["individual", "person"].contains(&&*whole.trim().to_lowercase()) {
                    return;
                }
                ("Status", whole)
            }
            _ => (name, whole.chars().take(UNREAD_CHARS_MAX).collect()),
        };
        if !value.trim().is_empty() {
            let mut parameters = parameters.split([';', ',', '"']);
            let is_preferred = parameters.any(|it| ["PREF", "TYPE=PREF", "PREF=1"].contains(&it));
            self.0
                .entry(header.to_owned())
                .or_default()
                .push((is_preferred, value));
        }
    }

    /// Adds the headers that are new.
    fn row(&mut self, headers: &mut Vec<String>) -> String {
        let [whole, parts] = ["FN", "N"].map(|name| self.0.remove(name));
        // A card without a name still has to show up as a row.
        let name = whole.or(parts).and_then(|names| names.into_iter().next());
        self.0
            .insert("Name".into(), vec![name.unwrap_or((false, "n/a".into()))]);
        for name in self.0.keys() {
            if headers.len() <= PROPERTIES_MAX && !headers.contains(name) {
                headers.push(name.clone());
            }
        }
        let cell = |header: &String| {
            let mut values = self.0.remove(header)?;
            values.sort_by_key(|(is_preferred, _)| !is_preferred);
            Some(quoted(&joined(
                values.iter().map(|(_, value)| value.trim()),
                ", ",
            )))
        };
        let cells = Vec::from_iter(headers.iter().map(cell).map(Option::unwrap_or_default));
        cells.join(";").trim_end_matches(';').to_owned()
    }
}
