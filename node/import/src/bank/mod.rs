//! Read a bank statement, as CAMT, MT940, OFX or a table, or an archive of them.
//!
//! Every row ends as a transfer, as a fault, or among those that are passed over.

mod account;
mod amounts;
mod balances;
mod camt;
mod fields;
mod grid;
mod guesses;
mod headers;
pub(crate) mod money;
mod mt940;
mod ofx;
mod repeats;
mod returns;
mod section;
mod sheet;
mod status;
mod xml;

use std::fmt::Display;

use jiff::civil::Date;

use self::section::{Row, Section, Source};
use crate::words::{distinct, is_among, joined, one_line, shown};
use crate::{BYTES_MAX, Options, SheetError};

/// The transfers in a file.
#[derive(Clone, Default, Debug, PartialEq)]
pub struct Statement {
    /// In the order of the file.
    pub transfers: Vec<Transfer>,
    /// The last day that it covers. In a CSV that is the day of the last booking.
    pub until: Option<Date>,
    /// The rows that could not be read, each with its line.
    pub faults: Vec<String>,
    /// Line and reason of each row that is neither a transfer nor a fault.
    pub passed_over: Vec<(usize, String)>,
    /// The headers of the columns that were not read.
    pub ignored: Vec<String>,
    /// Its own accounts, if it names them: an IBAN, `37040044/532013000` or `532013000`.
    pub accounts: Vec<String>,
    /// Whether it was recognised as a credit card's.
    pub is_of_card: bool,
    /// Why it cannot show that all transfers up to `until` are in.
    pub incomplete: Option<String>,
    /// The first day that it covers, if it says so.
    pub since: Option<Date>,
    /// Hex digits that are the same for all tables with these columns; empty for other formats.
    pub layout: String,
    /// What the bank says was in each account, sorted by account and day. There is one for each
    /// day with transfers and for the closing day, as far as the file gives balances.
    pub balances: Vec<DayBalance>,
}

/// The balance of one account around the file's transfers of one day, in smallest units.
///
/// A transfer moves the balance by its amount less its fee. If the day's transfers do not lead from
/// `opening` to `closing`, or a day does not open as the one before closed, the file lacks some.
#[derive(Clone, Debug, PartialEq)]
pub struct DayBalance {
    /// As in [`Transfer::account`].
    pub account: String,
    /// The day of booking.
    pub day: Date,
    /// Before the first transfer of that day.
    pub opening: i64,
    /// After the last one.
    pub closing: i64,
}

/// Money that came in or went out.
#[derive(Clone, Default, Debug, PartialEq)]
pub struct Transfer {
    /// Unique in the file: the line in a CSV or MT940, the count in CAMT or OFX. From 1.
    pub line: usize,
    /// The day on which the bank booked it.
    pub booked_on: Date,
    /// In smallest units; negative if it went out.
    pub amount: i64,
    /// A code such as `EUR`; empty if the file does not say.
    pub currency: String,
    /// The name of the other party.
    pub name: String,
    /// The account of the other party, without spaces, in upper case.
    pub iban: String,
    /// Remittance text, structured reference and end-to-end id, in one line.
    pub text: String,
    /// Whether it is a returned debit or a reversal.
    pub is_return: bool,
    /// Why a person must decide, although the row was read.
    pub doubt: Option<String>,
    /// What the provider kept or charged on top. It is not included in `amount`.
    pub fee: u64,
    /// The amount of the debit that was returned, if the file names it.
    pub original: Option<u64>,
    /// It went through a payment service such as PayPal, and not through the bank account.
    pub is_by_provider: bool,
    /// The bank's own id of the booking, with `/2` for the second part of a batch; or empty.
    pub id: String,
    /// The other party's email address in lower case, if a column has it.
    pub email: String,
    /// The club's own account, as in [`Statement::accounts`]; empty if the file does not say.
    pub account: String,
}

/// Reads a statement; `decimals` are those of the club's currency.
///
/// Fails for other formats, damaged XML, and a CSV without columns for day and amount.
pub fn read(bytes: &[u8], decimals: u32, options: &Options) -> Result<Statement, SheetError> {
    let sections = match crate::archive::files(bytes) {
        Some(files) => unpacked(files?, decimals, options)?,
        None => sections(crate::text(bytes)?, decimals, options)?,
    };
    Ok(section::merged(sections))
}

/// The names of the fields that a column can hold.
#[must_use]
pub fn fields() -> Vec<&'static str> {
    crate::names(fields::ALL)
}

/// How [`read`] takes each column of a table.
#[must_use]
pub fn columns(bytes: &[u8], options: &Options) -> crate::Columns {
    let text = crate::text(bytes).ok();
    let text = text.filter(|text| !mt940::is_it(text) && !ofx::is_it(text));
    let table = headers::completed(text.unwrap_or_default(), options);
    crate::readings(
        table.text.as_bytes(),
        fields::ALL,
        fields::NEEDED,
        &table.options,
    )
}

fn sections(text: String, decimals: u32, options: &Options) -> Result<Vec<Section>, SheetError> {
    if ofx::is_it(&text) {
        ofx::read(&text, decimals)
    } else if text.trim_start().starts_with('<') {
        camt::read(&text, decimals)
    } else if mt940::is_it(&text) {
        mt940::read(&text, decimals)
    } else if text.lines().take(20).any(|line| line.starts_with("!Type:")) {
        let message = t!("bank-file-is-download-statement", kind = "QIF");
        Err(SheetError::Format(message))
    } else {
        Ok(vec![sheet::read(text, decimals, options)?])
    }
}

/// Reads the files of an archive. Their lines are counted on, as if they were one file.
fn unpacked(
    mut files: Vec<(String, Vec<u8>)>,
    decimals: u32,
    options: &Options,
) -> Result<Vec<Section>, SheetError> {
    files.sort_by(|one, other| one.0.cmp(&other.0));
    let (mut all, mut lines, mut size) = (Vec::new(), 0, 0);
    let (mut is_read, mut refusal) = (false, None);
    for (name, bytes) in files {
        let about = |fault: &dyn Display| t!("bank-in-file", file = shown(&name), fault = fault);
        let text = crate::text(&bytes);
        // A workbook in an archive unpacks once more.
        size += match &text {
            Ok(text) => text.len(),
            Err(_) if bytes.starts_with(b"PK") => BYTES_MAX / 8,
            Err(_) => 0,
        };
        let read = text.and_then(|text| sections(text, decimals, options));
        is_read |= read.is_ok();
        let mut read = read.unwrap_or_else(|error| {
            let reason = about(&error);
            let ending = name.rsplit('.').next().unwrap_or_default().to_lowercase();
            let is_enclosure = is_among(&ending, "pdf txt htm html xsl xsd png jpg");
            refusal.get_or_insert_with(|| reason.clone());
            vec![Section {
                source: Source::Unread,
                incomplete: (!is_enclosure).then(|| t!("bank-file-unread", file = shown(&name))),
                rows: vec![Row::passed_over(1, reason)],
                ..Section::default()
            }]
        });
        let before = lines;
        for section in &mut read {
            for row in &mut section.rows {
                row.transfer.line += before;
                lines = lines.max(row.transfer.line);
            }
            for fault in &mut section.faults {
                *fault = about(fault);
            }
        }
        all.append(&mut read);
        if size > 4 * BYTES_MAX {
            return Err(SheetError::TooLarge);
        }
        section::within_limits(all.len(), lines)?;
    }
    if is_read {
        return Ok(all);
    }
    Err(refusal.map_or(SheetError::Empty, |fault| {
        SheetError::Format(t!("bank-archive-has-no-statement", fault = fault))
    }))
}

/// Joins the texts of a transfer, without SEPA's word for a missing reference.
fn remittance<'a>(parts: impl Iterator<Item = &'a str>) -> String {
    one_line(&joined(
        distinct(parts).filter(|part| *part != "NOTPROVIDED"),
        " ",
    ))
}
