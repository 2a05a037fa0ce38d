//! Read Exim's queue, where a mail is whole before its sender hears that it was accepted.

use std::{collections::BTreeMap, fs, path::Path};

use anyhow::{Context, Result};
use mail_parser::{MessageParser, MessagePart};

use super::Email;

/// The emails that have been read so far, by Exim's id.
pub(super) type Known = BTreeMap<String, Vec<Email>>;

/// In the order of the log.
pub(super) fn read(folder: &Path, known: &mut Known) -> Result<Vec<Email>> {
    let mut all = Vec::new();
    for line in fs::read_to_string(folder.join("mainlog"))?.lines() {
        let words: Vec<_> = line.split(' ').collect();
        if let [_day, _time, id, "<=", ..] = words[..] {
            let file = |kind| fs::read_to_string(folder.join(format!("spool/input/{id}-{kind}")));
            if !known.contains_key(id) {
                let found = emails(&file('H')?, &file('D')?);
                let found = found.with_context(|| format!("cannot read the email {id}"))?;
                known.insert(id.to_owned(), found);
            }
            all.extend_from_slice(&known[id]);
        }
    }
    Ok(all)
}

/// One for each recipient. The envelope ends with their count, and then a line for each.
fn emails(head: &str, data: &str) -> Option<Vec<Email>> {
    let (envelope, counted) = head.split_once("\n\n")?;
    let (_name, body) = data.split_once('\n')?;
    let raw = format!("{}\n{body}", headers(counted)?);
    let message = MessageParser::default().parse(&raw)?;
    // The parser offers either kind of body in place of the other.
    let text = message.text_bodies().find(|part| !part.is_text_html());
    let html = message.html_bodies().find(|part| part.is_text_html());
    let [text, html] = [text, html].map(|part| part.and_then(MessagePart::text_contents));
    let own = |text: Option<&str>| text.unwrap_or_default().replace("\r\n", "\n");
    let lines: Vec<_> = envelope.lines().collect();
    let recipients = lines.rsplit(|line| line.parse::<u32>().is_ok()).next()?;
    let email = |to: &&str| Email {
        to: (*to).to_owned(),
        message_id: own(message.message_id()),
        subject: own(message.subject()),
        text: own(text),
        html: own(html),
        raw: raw.clone(),
    };
    Some(recipients.iter().map(email).collect())
}

/// Before each header stand its length in bytes, a mark and a space.
fn headers(mut counted: &str) -> Option<String> {
    let mut all = String::new();
    while let Some(digits) = counted.find(|one: char| !one.is_ascii_digit()) {
        let (length, rest) = counted.split_at(digits);
        let (header, rest) = rest.get(2..)?.split_at_checked(length.parse().ok()?)?;
        all += header;
        counted = rest;
    }
    Some(all)
}
