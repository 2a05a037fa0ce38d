//! Read OFX. Version 1 leaves out the end tags of values, so both are read tag by tag.

use std::collections::BTreeMap;

use jiff::civil::Date;

use super::section::{Row, Section, within_limits};
use super::{Transfer, account, money, remittance, returns, status};
use crate::SheetError;
use crate::words::{code, has_digit, is_among, one_line};

const VALUES: &str = "TRNTYPE DTPOSTED TRNAMT FITID NAME EXTDNAME MEMO REFNUM ACCTID CURSYM \
    CURRENCY CORRECTFITID";
const OUTGOING: &str = "DEBIT FEE SRVCHG CHECK";

type Entry = BTreeMap<String, String>;

/// The booked balance, which is often that of the download and not that at the end of the list.
#[derive(Default)]
struct Ledger {
    is_open: bool,
    amount: Option<i64>,
    day: Option<Date>,
    list_end: Option<Date>,
}

impl Ledger {
    fn note(&mut self, tag: &str, value: &str, decimals: u32) {
        match tag {
            "DTEND" => self.list_end = day(value),
            "LEDGERBAL" | "/LEDGERBAL" | "AVAILBAL" => self.is_open = tag == "LEDGERBAL",
            "BALAMT" if self.is_open => self.amount = amount(value, decimals).ok(),
            "DTASOF" if self.is_open => self.day = day(value),
            _ => {}
        }
    }

    fn close(self, section: &mut Section) {
        let last = section.booked().map(|row| row.transfer.booked_on).max();
        if self.day.is_some() && last <= self.day && self.day <= self.list_end.max(last) {
            // The format demands a balance, so a bank that has none to give writes zero.
            section.closing = self.amount.filter(|&amount| amount != 0);
            section.closed_on = self.day.min(section.until).max(last);
        }
    }
}

pub(super) fn is_it(text: &str) -> bool {
    let start = text[..text.floor_char_boundary(1024)].trim_start();
    start.starts_with("OFXHEADER")
        || (start.starts_with('<') && start.to_ascii_uppercase().contains("<OFX>"))
        || (start.starts_with('<') && start.contains("<?OFX"))
}

pub(super) fn read(text: &str, decimals: u32) -> Result<Vec<Section>, SheetError> {
    let text = text.replace("<![CDATA[", "").replace("]]>", "");
    let mut sections: Vec<Section> = Vec::new();
    let (mut open, mut count): (Option<(Entry, bool)>, _) = (None, 0);
    let mut ledger = Ledger::default();
    for (tag, value) in text.split('<').filter_map(|piece| piece.split_once('>')) {
        let (tag, value) = (tag.trim().to_ascii_uppercase(), value.trim());
        let is_entry = is_among(&tag, "STMTTRN STMTTRNP");
        if (is_entry || is_among(&tag, "/STMTTRN /STMTTRNP /BANKTRANLIST"))
            && let (Some((entry, is_pending)), Some(section)) = (open.take(), sections.last_mut())
        {
            match row(&entry, is_pending, count, &section.currency, decimals) {
                Ok(row) => section.rows.push(row),
                Err(fault) => section.fault(count, &fault),
            }
        }
        if is_among(&tag, "STMTRS CCSTMTRS") {
            sections.push(Section {
                incomplete: Some(t!("bank-cut-off")),
                ..Section::default()
            });
        }
        within_limits(sections.len(), count)?;
        let Some(section) = sections.last_mut() else {
            continue;
        };
        ledger.note(&tag, value, decimals);
        match (&*tag, &mut open) {
            _ if is_entry => (open, count) = (Some((Entry::new(), tag == "STMTTRNP")), count + 1),
            (_, Some((entry, _))) if is_among(&tag, VALUES) => {
                entry.entry(tag).or_insert_with(|| unescaped(value));
            }
            ("CURDEF", _) => section.currency = code(value).chars().take(3).collect(),
            ("ACCTID", _) => section.account = account::named(value),
            ("DTSTART", _) => section.since = day(value),
            // The list ends before this moment, so its day counts only if that is nearly over.
            ("DTEND", _) if value.get(8..10) == Some("23") => section.until = day(value),
            ("DTEND", _) => section.until = day(value).and_then(|day| day.yesterday().ok()),
            ("/STMTRS" | "/CCSTMTRS", _) => {
                section.incomplete = None;
                std::mem::take(&mut ledger).close(section);
            }
            _ => {}
        }
    }
    let Some(last) = sections.last_mut() else {
        return Err(SheetError::Format(t!(
            "bank-file-has-no-statement",
            kind = "OFX"
        )));
    };
    if open.is_some() {
        last.fault(count, &t!("bank-cut-off"));
    }
    if !text
        .rsplit('<')
        .take(4)
        .any(|tag| tag.to_ascii_uppercase().starts_with("/OFX>"))
    {
        last.incomplete = Some(t!("bank-cut-off"));
    }
    Ok(sections)
}

fn row(
    entry: &Entry,
    is_pending: bool,
    line: usize,
    currency: &str,
    decimals: u32,
) -> Result<Row, String> {
    let said = |tag| entry.get(tag).map_or("", String::as_str);
    let kind = said("TRNTYPE");
    if is_pending || kind == "HOLD" {
        return Ok(Row::passed_over(line, status::unbooked("pending")));
    }
    let amount = amount(said("TRNAMT"), decimals)?;
    let name = said("NAME");
    // Many banks have no other place than the name for what the payer wrote.
    let texts = [
        said("MEMO"),
        said("EXTDNAME"),
        if has_digit(name) { name } else { "" },
    ];
    let reference = Some(said("REFNUM")).filter(|it| it.starts_with("RF"));
    let text = remittance(texts.into_iter().chain(reference));
    let is_return = returns::in_text(&text, amount) || returns::in_text(name, amount);
    let named = returns::named_in(&text, decimals).filter(|_| is_return);
    let doubt = if entry.contains_key("CORRECTFITID") {
        Some(t!("bank-corrects-another"))
    } else {
        (amount > 0 && is_among(kind, OUTGOING)).then(|| t!("sheet-type-unknown", kind = kind))
    };
    let is_foreign = entry.contains_key("CURRENCY") && entry.contains_key("CURSYM");
    let transfer = Transfer {
        line,
        booked_on: day(said("DTPOSTED")).ok_or_else(|| t!("camt-entry-has-no-valid"))?,
        amount,
        currency: code(if is_foreign { said("CURSYM") } else { currency }),
        name: one_line(name),
        iban: account::iban(said("ACCTID")).unwrap_or_else(|| account::in_text(&text)),
        text,
        is_return,
        doubt,
        original: named.and_then(|named| returns::original(named, amount)),
        ..Transfer::default()
    };
    Ok(Row::new(transfer, said("FITID"), 0))
}

fn amount(written: &str, decimals: u32) -> Result<i64, String> {
    let mark = written.contains('.').then_some('.');
    let read = money::read(written, decimals, mark);
    Ok(read.map_err(|error| error.explain(written))?.0)
}

fn day(value: &str) -> Option<Date> {
    value.get(..8)?.parse().ok()
}

fn unescaped(value: &str) -> String {
    let names = [
        ("&lt;", "<"),
        ("&gt;", ">"),
        ("&quot;", "\""),
        ("&apos;", "'"),
        ("&amp;", "&"),
    ];
    names
        .iter()
        .fold(value.into(), |text, (name, sign)| text.replace(name, sign))
}
