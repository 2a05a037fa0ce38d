//! Read lists of members and bank statements as people have them.
//!
//! A file gives the same result as its clean twin, or a message that names the cause. What spoils
//! the whole file is a [`SheetError`]; what spoils one row is a fault beside the other rows.
//! Nothing here opens a file, reads a clock or knows the rules of a club.

pub mod bank;
mod columns;
mod dates;
mod encoding;
mod error;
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
