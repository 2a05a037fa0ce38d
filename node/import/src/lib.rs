//! Reads member lists and bank statements, and works out what importing them would change.
//!
//! - [`members`] and [`bank`] read the files. A messy file gives the same result as a clean one, or
//!   an error that names the cause. A problem with the whole file is a [`SheetError`]. A problem
//!   with one row is reported with that row, and the other rows are still read.
//! - [`psbt`] reads what a bitcoin signer gives back, in any of its forms.
//! - [`matching`] compares the rows with a club's records, and returns the actions to submit.
//!
//! Nothing here opens a file, reads a clock, uses the network or prints.

#[macro_use]
extern crate dctrl_ui;

pub mod archive;
pub mod bank;
mod columns;
mod dates;
mod encoding;
mod error;
pub mod matching;
pub mod members;
mod numbers;
pub mod products;
mod programs;
pub mod psbt;
mod records;
mod table;
pub mod trainings;
mod words;
mod workbook;

pub use dates::{DateOrder, day};
pub use encoding::text;
pub use error::SheetError;
pub use words::folded;

/// The largest file that is read: many years of a large club's statements.
pub const BYTES_MAX: usize = 32 << 20;

/// Information for reading a file that the file itself does not contain.
#[derive(Clone, Debug)]
pub struct Options {
    /// Decides the century of a year with two digits.
    pub today: jiff::civil::Date,
    /// How to read 01/02/2027. Without it, the other dates of the file decide.
    pub dates: Option<DateOrder>,
    /// Pairs of field and header, which override the guesses. An empty header leaves the field out.
    pub columns: Vec<(String, String)>,
}

/// How one column of a file was read.
#[derive(Clone, Debug, PartialEq)]
pub struct Reading {
    /// The header as written in the file, shortened if it is very long.
    pub header: String,
    /// The field that it holds, as [`Options::columns`] names it. `None` if it was not read.
    pub field: Option<&'static str>,
    /// Its first value.
    pub example: String,
}

/// How each column of a CSV file is read, and the names of all fields that a column could hold.
/// This also works for a file that lacks a needed column, so that somebody can choose it.
fn readings(
    bytes: &[u8],
    fields: &[columns::Field],
    needed: &[&[columns::Field]],
    options: &Options,
) -> Columns {
    let read = |needed| table::Table::read(text(bytes)?, fields, needed, options);
    let table = read(needed).or_else(|_| read(&[]));
    Columns {
        readings: table.map(|table| table.readings()).unwrap_or_default(),
        fields: names(fields),
    }
}

/// The columns of a file. There are none if it is not a table.
#[derive(Clone, Debug, PartialEq)]
pub struct Columns {
    /// In the order of the file.
    pub readings: Vec<Reading>,
    /// The names of all fields that a column could hold.
    pub fields: Vec<&'static str>,
}

fn names(fields: &[columns::Field]) -> Vec<&'static str> {
    fields.iter().map(|field| field.name).collect()
}
