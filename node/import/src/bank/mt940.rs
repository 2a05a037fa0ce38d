//! Read SWIFT's MT940, with the subfields that German and Dutch banks put into its text.

use jiff::civil::Date;

use super::section::{self, Row, Section, within_limits};
use super::{Transfer, account, remittance, returns, status};
use crate::words::{code, is_among, one_line, shown};
use crate::{SheetError, numbers};

const TAGS: &str = "20 21 25 25P 28 28C 13D 34F 60F 60M 61 86 62F 62M 64 65 90C 90D NS";
const GERMAN_TAGS: &str = "EREF+ KREF+ MREF+ CRED+ DEBT+ COAM+ OAMT+ SVWZ+ ABWA+ ABWE+ IBAN+ BIC+ \
    PURP+";
const DUTCH_TAGS: &str = "/TRTP/ /IBAN/ /BIC/ /NAME/ /REMI/ /EREF/ /MARF/ /CSID/ /CNTP/ /RTRN/ \
    /ORDP/ /BENM/ /ADDR/ /ISDT/ /PURP/ /ULTD/ /ULTC/ /ULTB/ /PREF/ /CDTRREF/ /CDTRREFTP/ /OCMT/ \
    /CHGS/ /ACCW/ /NRTX/ /SVCL/";

pub(super) fn is_it(text: &str) -> bool {
    let has = |tag| {
        text.lines()
            .take(40)
            .any(|line| tagged(line).is_some_and(|it| it.0 == tag))
    };
    has("20") && (has("25") || has("25P"))
}

/// The tag and the content of a line that begins a field.
fn tagged(line: &str) -> Option<(&str, &str)> {
    let line = line.split_once("{4:").map_or(line, |(_, rest)| rest);
    let (tag, content) = line.strip_prefix(':')?.split_once(':')?;
    is_among(tag, TAGS).then_some((tag, content))
}

/// Line, tag and content of each field.
fn fields(text: &str) -> impl Iterator<Item = (usize, &str, String)> {
    let mut lines = text.lines().zip(1..).peekable();
    let goes_on = |(line, _): &(&str, usize)| {
        tagged(line).is_none() && line.trim_matches([' ', '\x03']) != "-" && !line.starts_with("-}")
    };
    std::iter::from_fn(move || {
        let ((tag, start), number) = lines.find_map(|(line, at)| Some((tagged(line)?, at)))?;
        let mut content = start.to_owned();
        while let Some((line, _)) = lines.next_if(goes_on) {
            content.extend(["\n", line]);
        }
        Some((number, tag, content))
    })
}

pub(super) fn read(text: &str, decimals: u32) -> Result<Vec<Section>, SheetError> {
    let mut sections: Vec<Section> = Vec::new();
    let (mut fields, mut count) = (fields(text).peekable(), 0);
    while let Some((line, tag, content)) = fields.next() {
        let last = sections.last().filter(|_| tag != "20");
        // Some banks begin the next page without saying again whose it is.
        if last.is_none_or(|last| tag.starts_with("60") && last.opening.is_some()) {
            sections.push(Section {
                account: last.map(|last| last.account.clone()).unwrap_or_default(),
                incomplete: Some(t!("bank-cut-off")),
                ..Section::default()
            });
        }
        within_limits(sections.len(), count)?;
        let Some(section) = sections.last_mut() else {
            continue;
        };
        let first_line = content.lines().next().unwrap_or_default().trim();
        match (tag, balance(first_line, decimals)) {
            ("25" | "25P", _) => section.account = account::named(first_line),
            ("60F" | "60M", Some((day, currency, amount))) => {
                section.since = day.and_then(|day| day.tomorrow().ok());
                (section.currency, section.opening) = (currency, Some(amount));
                section.follows = (tag == "60M").then_some(0);
            }
            ("62F" | "62M", Some((day, _, amount))) => {
                (section.until, section.closing, section.incomplete) = (day, Some(amount), None);
                section.awaits = (tag == "62M").then_some(0);
            }
            ("61", _) => {
                count += 1;
                let mut details = String::new();
                while let Some((_, _, more)) = fields.next_if(|next| is_among(next.1, "86 NS")) {
                    details.extend([&more, "\n"]);
                }
                match row(line, &content, &details, section, decimals) {
                    Some(row) => section.rows.push(row),
                    None => section.fault(line, &t!("bank-entry-unread", entry = shown(&content))),
                }
            }
            _ => {}
        }
    }
    if count == 0 && sections.iter().all(|one| one.closing.is_none()) {
        return Err(SheetError::Format(t!(
            "bank-file-has-no-statement",
            kind = "MT940"
        )));
    }
    for section in sections.iter_mut().filter(|one| one.closing.is_none()) {
        if let Some(last) = section.rows.last_mut() {
            last.doubt(|| t!("bank-cut-off"));
        }
    }
    Ok(sections)
}

/// Such as `C270201EUR100,00`.
fn balance(content: &str, decimals: u32) -> Option<(Option<Date>, String, i64)> {
    let sign = super::money::direction(content.get(..1)?)?;
    let written = content.get(10..).filter(|written| written.contains(','))?;
    let amount = numbers::units(written, decimals, Some(',')).ok()?;
    let day = day(year(content.get(1..3)?)?, content.get(3..7)?);
    Some((day, code(content.get(7..10)?), sign * amount))
}

fn year(digits: &str) -> Option<i16> {
    let year = i16::from(digits.parse::<u8>().ok()?);
    Some(year + if year < 80 { 2000 } else { 1900 })
}

fn day(year: i16, digits: &str) -> Option<Date> {
    let (month, day) = digits.split_at_checked(2)?;
    Date::new(year, month.parse().ok()?, day.parse().ok()?).ok()
}

/// The day of booking, and the rest. It has no year, and may lie in another than the value date.
fn booking_day(content: &str) -> Option<(Date, &str)> {
    let (year, valued) = (year(content.get(..2)?)?, content.get(2..6)?);
    let digits = content
        .get(6..10)
        .filter(|it| it.bytes().all(|byte| byte.is_ascii_digit()));
    let Some(booked) = digits else {
        return Some((day(year, valued)?, content[6..].trim_start()));
    };
    let months = booked[..2].parse::<i16>().ok()? - valued.get(..2)?.parse::<i16>().ok()?;
    Some((day(year - months / 7, booked)?, &content[10..]))
}

fn row(line: usize, content: &str, details: &str, of: &Section, decimals: u32) -> Option<Row> {
    let (booked_on, rest) = booking_day(content)?;
    let marks = [
        ("RC", -1),
        ("RD", 1),
        ("EC", 0),
        ("ED", 0),
        ("C", 1),
        ("D", -1),
    ];
    let (mark, sign) = marks.into_iter().find(|(mark, _)| rest.starts_with(mark))?;
    if sign == 0 {
        return Some(Row::passed_over(line, status::unbooked(mark)));
    }
    let rest = rest[mark.len()..].trim_start_matches(|c: char| c.is_ascii_uppercase());
    let (written, rest) = rest.split_at(rest.find(|c: char| c.is_ascii_uppercase())?);
    let amount = sign * numbers::units(written.trim(), decimals, Some(',')).ok()?;
    let (reference, extra) = rest.split_once('\n').unwrap_or((rest, ""));
    let joined = details.replace('\n', "");
    let is_german = joined.get(3..4) == Some("?");
    let (mut transfer, whole) = if is_german {
        german(&joined)
    } else if joined.starts_with('/') {
        (dutch(&joined), joined)
    } else {
        let mut plain = Transfer::default();
        (plain.text, plain.iban) = (one_line(details), account::in_text(&joined));
        (plain, joined)
    };
    if transfer.iban.is_empty() {
        transfer.iban = account::iban(extra).unwrap_or_default();
    }
    transfer.id = section::id(reference.split_once("//").map_or("", |it| it.1.trim()));
    // Swiss and British banks put the payer's reference here.
    let reference = reference.get(4..).and_then(|rest| rest.split("//").next());
    let reference = reference.filter(|it| it.starts_with("RF") && !transfer.text.contains(it));
    transfer.text = remittance([&*transfer.text].into_iter().chain(reference));
    transfer.is_return |= mark.starts_with('R')
        || rest.get(1..4) == Some("RTI")
        || returns::in_text(&transfer.text, amount);
    if transfer.is_return {
        let whole = format!("{whole} {extra}");
        let fee = |label| returns::after(&whole, label, decimals);
        let net = || Some(amount.abs() - fee("COAM+").or_else(|| fee("/CHGS/"))?);
        let named = returns::named_in(&whole, decimals).or_else(net);
        transfer.original = named.and_then(|named| returns::original(named, amount));
    }
    (transfer.line, transfer.booked_on, transfer.amount) = (line, booked_on, amount);
    transfer.currency.clone_from(&of.currency);
    // An MT942 has no balances, and lists what is only expected too.
    transfer.doubt = of.opening.is_none().then(|| t!("bank-interim-report"));
    Some(Row::new(transfer, "", 0))
}

/// The text before the first tag, and then each tag with the text up to the next.
fn split<'a>(text: &'a str, tags: &'static str) -> Vec<(&'static str, &'a str)> {
    let mut starts: Vec<_> = tags
        .split(' ')
        .flat_map(|tag| text.match_indices(tag).map(move |(at, _)| (at, tag)))
        .collect();
    starts.sort_unstable();
    let (mut parts, mut open, mut from) = (Vec::new(), "", 0);
    for (at, tag) in starts.into_iter().chain([(text.len(), "")]) {
        parts.push((open, text.get(from..at).unwrap_or_default()));
        (open, from) = (tag, at + tag.len());
    }
    parts
}

fn value<'a>(parts: &[(&str, &'a str)], tag: &str) -> &'a str {
    let found = parts.iter().find(|part| part.0 == tag);
    found.map_or("", |part| part.1)
}

/// Reads `166?00GUTSCHRIFT?20SVWZ+Dues?31DE02…?32Ann`, and also gives the text with its tags.
fn german(details: &str) -> (Transfer, String) {
    let [mut kind, mut purpose, mut iban, mut name, mut other] = [const { String::new() }; 5];
    let mut open = &mut other;
    for part in details.split('?').skip(1) {
        let number = part
            .get(..2)
            .filter(|it| it.bytes().all(|byte| byte.is_ascii_digit()));
        let Some(number) = number else {
            open.extend(["?", part]);
            continue;
        };
        open = match number.as_bytes() {
            b"00" => &mut kind,
            [b'2' | b'6', _] => &mut purpose,
            b"31" => &mut iban,
            b"32" | b"33" => &mut name,
            _ => &mut other,
        };
        open.push_str(&part[2..]);
    }
    let parts = split(&purpose, GERMAN_TAGS);
    let said = |tags: &[&str]| remittance(tags.iter().map(|tag| value(&parts, tag)));
    let text = [
        said(&["", "SVWZ+", "EREF+"]),
        said(&["KREF+"]),
        one_line(&kind),
    ];
    let transfer = Transfer {
        name: one_line(&name),
        iban: code(if iban.is_empty() {
            value(&parts, "IBAN+")
        } else {
            &iban
        }),
        text: text
            .into_iter()
            .find(|text| !text.is_empty())
            .unwrap_or_default(),
        is_return: is_among(details.get(..3).unwrap_or_default(), returns::GERMAN_CODES)
            || returns::in_kind(&kind),
        ..Transfer::default()
    };
    (transfer, purpose)
}

/// Reads `/IBAN/NL91…/NAME/Ann/REMI/Dues`, or ING's `/CNTP/NL91…/BIC/Ann//REMI/USTD//Dues/`.
fn dutch(details: &str) -> Transfer {
    let parts = split(details, DUTCH_TAGS);
    let said = |tag| value(&parts, tag).trim_matches(['/', ' ']);
    let party = |at| {
        value(&parts, "/CNTP/")
            .split('/')
            .nth(at)
            .unwrap_or_default()
    };
    let or = |tag, at| {
        Some(said(tag))
            .filter(|it| !it.is_empty())
            .unwrap_or(party(at))
    };
    let starts = ["USTD//", "STRD/CUR/", "STRD/ISO/"];
    let text = starts
        .iter()
        .fold(said("/REMI/"), |text, start| text.trim_start_matches(start));
    Transfer {
        name: one_line(or("/NAME/", 2)),
        iban: code(or("/IBAN/", 0)),
        text: remittance([said(""), text, said("/CDTRREF/"), said("/EREF/")].into_iter()),
        is_return: !said("/RTRN/").is_empty() || returns::in_kind(said("/TRTP/")),
        ..Transfer::default()
    }
}
