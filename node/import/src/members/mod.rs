//! Reads a list of members. The caller checks for duplicates and validates email addresses and
//! IBANs.

mod export;
mod fields;
mod row;

use jiff::civil::Date;

use crate::{Options, SheetError, dates::Calendar, table::Table};
pub use export::export;

/// The members in a file.
#[derive(Clone, Default, Debug, PartialEq)]
pub struct List {
    /// In the order of the file, with those that have faults.
    pub rows: Vec<Row>,
    /// The headers of the columns that were not read.
    pub ignored: Vec<String>,
}

/// One member. What the file does not say is empty.
#[derive(Clone, Default, Debug, PartialEq)]
pub struct Row {
    /// The line on which the row begins, from 1.
    pub line: usize,
    /// Only from a column `member_id`; `ID` and `Nr.` are the number.
    pub id: String,
    /// The number that the club gave.
    pub number: String,
    /// The whole name, also from a first and a last name.
    pub name: String,
    /// The email address.
    pub mail: String,
    /// Phone numbers, with a comma between those of several columns.
    pub phone: String,
    /// One line, also from street, postcode, town and country.
    pub address: String,
    /// Without spaces, in upper case.
    pub iban: String,
    /// The numbers of fobs, as the file has them.
    pub fob: String,
    /// What the member has on a site account, as it is written.
    pub balance: String,
    /// Free text, which may have several lines.
    pub notes: String,
    /// The plan, as the file names it.
    pub plan: String,
    /// Who pays for this member, as the file names them.
    pub payer: String,
    /// Each group once.
    pub groups: Vec<String>,
    /// From 0 to 100.
    pub reduction_percent: Option<u32>,
    /// The day of birth.
    pub born_on: Option<Date>,
    /// The day of joining.
    pub joined_on: Option<Date>,
    /// The day of leaving, which may lie ahead.
    pub left_on: Option<Date>,
    /// Whether a status says so. A day in `left_on` does not set it.
    pub has_left: bool,
    /// All that is wrong with this row, without its line.
    pub faults: Vec<String>,
}

/// Reads a CSV file. Fails unless a column has names, numbers, ids or email addresses.
pub fn read(bytes: &[u8], options: &Options) -> Result<List, SheetError> {
    use fields::*;

    let table = Table::read(crate::text(bytes)?, ALL, &[WHO], options)?;
    let calendar = Calendar::of(table.every(&[BORN_ON, JOINED_ON, LEFT_ON]), options);
    let rows = table
        .rows
        .iter()
        .map(|record| row::read(&table, record, &calendar, options.today));
    Ok(List {
        rows: rows.collect(),
        ignored: table.ignored(),
    })
}

/// The names of the fields that a column can hold.
#[must_use]
pub fn fields() -> Vec<&'static str> {
    crate::names(fields::ALL)
}

/// How [`read`] takes each column.
#[must_use]
pub fn columns(bytes: &[u8], options: &Options) -> crate::Columns {
    crate::readings(bytes, fields::ALL, &[fields::WHO], options)
}
