//! Reads member lists and bank statements, and works out what importing them would change.
//!
//! - [`members`] and [`bank`] read the files. A messy file gives the same result as a clean one, or
//!   an error that names the cause. A problem with the whole file is a [`SheetError`]. A problem
//!   with one row is reported with that row, and the other rows are still read.
//! - [`matching`] compares the rows with a club's records, and returns the actions to submit.
//!
//! Nothing here opens a file, reads a clock, uses the network or prints.

pub mod bank;
mod columns;
mod dates;
mod encoding;
mod error;
pub mod matching;
pub mod members;
mod numbers;
mod records;
mod table;
mod words;

pub use dates::{DateOrder, day};
pub use encoding::text;
pub use error::SheetError;
pub use words::folded;

/// The largest file that is read: many years of a large club's statements.
pub const BYTES_MAX: usize = 32 << 20;

/// What a file cannot say by itself.
#[derive(Clone, Debug)]
pub struct Options {
    /// Decides the century of a year with two digits.
    pub today: jiff::civil::Date,
    /// How to read 01/02/2027. Without it, the other dates of the file decide.
    pub dates: Option<DateOrder>,
    /// Pairs of field and header, which go before guessing. An empty header leaves the field out.
    pub columns: Vec<(String, String)>,
}
