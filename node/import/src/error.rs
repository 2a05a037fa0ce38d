//! Why a whole file, or a typed day, cannot be read.

use std::fmt;

use dctrl_ui::terminal::safe::{printable, shortened};

use crate::BYTES_MAX;
use crate::records::{COLUMNS_MAX, ROWS_MAX};

/// The parser of XML repeats names from the file.
const XML_CHARS_MAX: usize = 200;

/// Why a whole file, or a typed day, cannot be read. Its `Display` is meant for people.
#[derive(Debug, thiserror::Error)]
#[expect(missing_docs, reason = "each message describes its variant")]
pub enum SheetError {
    TooLarge,
    TooManyCells {
        line: usize,
    },
    Empty,
    /// Says what the file is instead, and what to do.
    Format(String),
    Encoding {
        line: usize,
    },
    UnclosedQuote {
        line: usize,
    },
    MissingColumn {
        field: &'static str,
        line: usize,
        headers: String,
    },
    UnknownField {
        field: String,
        fields: String,
    },
    UnknownHeader {
        header: String,
        line: usize,
        headers: String,
    },
    NoDay {
        typed: String,
    },
    AmbiguousDay {
        typed: String,
    },
    /// A day such as `26-12-25`, which may begin or end with its year.
    AmbiguousYear {
        /// As it was written.
        typed: String,
    },
    Xml(#[from] roxmltree::Error),
}

impl fmt::Display for SheetError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&match self {
            Self::TooLarge => t!("error-file-is-larger-than", size = BYTES_MAX >> 20),
            Self::TooManyCells { line } => t!(
                "error-line-table-has-at",
                line = line,
                rows = ROWS_MAX,
                columns = COLUMNS_MAX
            ),
            Self::Empty => t!("error-file-is-empty"),
            Self::Format(message) => message.clone(),
            Self::Encoding { line } => t!("error-line-text-is-damaged", line = line),
            Self::UnclosedQuote { line } => t!("error-line-quote-is-opened", line = line),
            // These two are about options of the command line.
            Self::MissingColumn {
                field,
                line,
                headers,
            } => format!(
                "found no column for `{field}`; line {line} has {headers}. \
                 Name it with `--column {field}=HEADER`, or add a row of headers if there is none"
            ),
            Self::UnknownField { field, fields } => {
                format!("`--column` knows no field {field}; the fields are {fields}")
            }
            Self::UnknownHeader {
                header,
                line,
                headers,
            } => t!(
                "error-no-column-is-headed",
                header = header,
                line = line,
                headers = headers
            ),
            Self::NoDay { typed } => t!("error-is-not-day-write", typed = typed),
            Self::AmbiguousDay { typed } => t!(
                "error-may-begin-with-day",
                typed = typed,
                option = "--dates dmy|mdy"
            ),
            Self::AmbiguousYear { typed } => t!(
                "error-may-begin-with-year",
                typed = typed,
                option = "--dates dmy|mdy|ymd"
            ),
            Self::Xml(error) => t!(
                "error-xml-is-damaged-download",
                error = printable(&shortened(&error.to_string(), XML_CHARS_MAX))
            ),
        })
    }
}
