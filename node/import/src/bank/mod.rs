//! Read a bank statement, as CAMT or as the bank's own CSV. Only what is booked counts.

mod camt;
mod fields;
pub(crate) mod money;
mod sheet;
mod xml;

use jiff::civil::Date;

use crate::words::{distinct, joined, one_line};
use crate::{Options, SheetError};

/// The transfers in a file.
#[derive(Clone, Default, Debug, PartialEq)]
pub struct Statement {
    /// In the order of the file.
    pub transfers: Vec<Transfer>,
    /// The last day that it covers. In a CSV that is the day of the last booking.
    pub until: Option<Date>,
    /// The rows that could not be read, each with its line.
    pub faults: Vec<String>,
}

/// Money that came in or went out.
#[derive(Clone, Default, Debug, PartialEq)]
pub struct Transfer {
    /// Unique in the file: the line in a CSV, the count of the transfer in XML. From 1.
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
}

/// Reads a statement; `decimals` are those of the club's currency.
///
/// Fails for other formats, damaged XML, and a CSV without columns for day and amount.
pub fn read(bytes: &[u8], decimals: u32, options: &Options) -> Result<Statement, SheetError> {
    let text = crate::text(bytes)?;
    if let Some(kind) = other_format(&text) {
        return Err(SheetError::Format(t!(
            "bank-file-is-download-statement",
            kind = kind
        )));
    }
    let mut statement = if text.trim_start().starts_with('<') {
        camt::read(&text, decimals)?
    } else {
        sheet::read(text, decimals, options)?
    };
    let last = statement
        .transfers
        .iter()
        .map(|transfer| transfer.booked_on)
        .max();
    statement.until = statement.until.max(last);
    Ok(statement)
}

/// The names of the fields that a column can hold.
#[must_use]
pub fn fields() -> Vec<&'static str> {
    crate::names(fields::ALL)
}

/// How [`read`] takes each column of a CSV file.
#[must_use]
pub fn columns(bytes: &[u8], options: &Options) -> crate::Columns {
    crate::readings(bytes, fields::ALL, fields::NEEDED, options)
}

fn other_format(text: &str) -> Option<&'static str> {
    let has = |start| text.lines().take(20).any(|line| line.starts_with(start));
    if has(":20:") && has(":25:") {
        Some("MT940")
    } else if has("OFXHEADER") || has("<OFX>") {
        Some("OFX")
    } else {
        has("!Type:").then_some("QIF")
    }
}

/// Joins the texts of a transfer, without SEPA's word for a missing reference.
fn remittance<'a>(parts: impl Iterator<Item = &'a str>) -> String {
    one_line(&joined(
        distinct(parts).filter(|part| *part != "NOTPROVIDED"),
        " ",
    ))
}
