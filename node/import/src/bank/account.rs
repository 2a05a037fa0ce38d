//! Find accounts in what banks write.

use crate::words::{is_among, key};

/// The length of an IBAN by its country, since text may follow it without a break.
const LENGTHS: &str = "AD24 AT20 BE16 BG22 CH21 CY28 CZ24 DE22 DK18 EE20 ES24 FI18 FR27 GB22 GI23 \
    GR27 HR21 HU28 IE22 IS26 IT27 LI21 LT20 LU20 LV21 MC27 MT31 NL18 NO15 PL28 PT25 RO24 SE24 \
    SI19 SK24 SM27 VA22";
const IBAN_BYTES_MAX: usize = 34;
const LABELS: &str = "konto kontonummer kontonr account accountnumber accountno rekening \
    rekeningnummer numerodecompte";

/// The IBAN with which a text begins.
pub(super) fn iban(text: &str) -> Option<String> {
    let country = text.get(..2)?.to_ascii_uppercase();
    let mut lengths = LENGTHS.split(' ');
    let length: usize = lengths.find_map(|one| one.strip_prefix(&country)?.parse().ok())?;
    let letters = text.bytes().take(2 * length).filter(|&byte| byte != b' ');
    let iban: Vec<_> = letters
        .take_while(u8::is_ascii_alphanumeric)
        .take(length)
        .collect();
    let digits = iban.iter().filter(|byte| byte.is_ascii_digit()).count();
    let is_iban = iban.len() == length && iban[2..4].iter().all(u8::is_ascii_digit) && digits >= 10;
    is_iban.then(|| String::from_utf8_lossy(&iban).to_uppercase())
}

fn first_iban(text: &str) -> Option<String> {
    let starts = text.match_indices(|c: char| !c.is_alphanumeric());
    let mut starts = [0]
        .into_iter()
        .chain(starts.map(|(at, sign)| at + sign.len()));
    starts.find_map(|at| iban(&text[at..]))
}

/// An account as `Statement::accounts` has it, or nothing for a name or a masked number.
pub(super) fn named(text: &str) -> String {
    if let Some(iban) = first_iban(text) {
        return iban;
    }
    if text.len() > 2 * IBAN_BYTES_MAX || ["*", "XX", "xx", ".."].iter().any(|it| text.contains(it))
    {
        return String::new();
    }
    let start = text.as_bytes();
    if matches!(
        start,
        [b'A'..=b'Z', b'A'..=b'Z', b'0'..=b'9', b'0'..=b'9', ..]
    ) {
        return text.replace(' ', "");
    }
    let digits = |text: &str| text.replace(|c: char| !c.is_ascii_digit(), "");
    let (bank, number) = text.split_once('/').unwrap_or(("", text));
    // What follows a slash may also be a name, as in `532013000 / Girokonto`.
    let (bank, number) = if digits(number).is_empty() {
        ("", digits(bank))
    } else {
        (bank.trim(), digits(number))
    };
    let short = number.trim_start_matches('0');
    if number.len() < 5 || short.is_empty() {
        String::new()
    } else if !bank.is_empty() && digits(bank) == bank {
        format!("{bank}/{short}")
    } else {
        short.into()
    }
}

/// The account that the lines above a table name.
pub(super) fn in_title(lines: &[&str]) -> Option<String> {
    let labelled = |line: &&str| {
        let mut cells = line
            .split([';', ',', '\t', ':'])
            .map(|cell| cell.trim_matches(['"', ' ']));
        let is_label = is_among(&key(cells.next()?), LABELS);
        let account = named(cells.find(|cell| !cell.is_empty())?);
        (is_label && !account.is_empty()).then_some(account)
    };
    let iban = lines.iter().find_map(|line| first_iban(line));
    iban.or_else(|| lines.iter().find_map(labelled))
}

/// The other party's IBAN, where a bank puts it into the text after `IBAN:` or `/IBAN/`.
pub(super) fn in_text(text: &str) -> String {
    let after = |label| iban(text.split_once(label)?.1.trim_start());
    after("/IBAN/")
        .or_else(|| after("IBAN:"))
        .unwrap_or_default()
}
