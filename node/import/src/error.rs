//! Why a whole file, or a typed day, cannot be read.

use crate::BYTES_MAX;
use crate::records::{COLUMNS_MAX, ROWS_MAX};

/// Why a whole file, or a typed day, cannot be read. Its `Display` is meant for people.
#[derive(Debug, thiserror::Error)]
#[expect(missing_docs, reason = "each message describes its variant")]
pub enum SheetError {
    #[error("the file is larger than {} MiB: split it", BYTES_MAX >> 20)]
    TooLarge,
    #[error("line {line}: a table has at most {ROWS_MAX} rows and {COLUMNS_MAX} columns: split it")]
    TooManyCells { line: usize },
    #[error("the file is empty")]
    Empty,
    #[error("the file is {kind}: {remedy}")]
    Format {
        kind: &'static str,
        remedy: &'static str,
    },
    #[error("line {line}: the text is damaged or mixes encodings: save the file again as UTF-8")]
    Encoding { line: usize },
    #[error("line {line}: a quote (\") is opened and not closed: close it or take it out")]
    UnclosedQuote { line: usize },
    #[error(
        "found no column for `{field}`; line {line} has {headers}. \
         Name it with `--column {field}=HEADER`, or add a row of headers if there is none"
    )]
    MissingColumn {
        field: &'static str,
        line: usize,
        headers: String,
    },
    #[error("`--column` knows no field {field}; the fields are {fields}")]
    UnknownField { field: String, fields: String },
    #[error("no column is headed {header}; line {line} has {headers}")]
    UnknownHeader {
        header: String,
        line: usize,
        headers: String,
    },
    #[error("{typed} is not a day: write it like 2027-01-31")]
    NoDay { typed: String },
    #[error(
        "{typed} may begin with the day or with the month: \
         say which with `--dates dmy|mdy`, or write it like 2027-01-31"
    )]
    AmbiguousDay { typed: String },
    #[error("the XML is damaged ({0}): download the statement again")]
    Xml(#[from] roxmltree::Error),
}
