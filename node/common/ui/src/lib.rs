//! Formats and parses what people read and type: on pages, on a machine's screen and in a terminal.
//!
//! - [`format`](mod@format): amounts, numbers and dates for pages and emails.
//! - [`text`]: the translation files.
//! - [`table`]: tables for terminals, pages and CSV.
//! - [`todo`](mod@todo): what needs somebody's attention.
//! - [`terminal`]: values for the command line.
//! - [`parse`]: amounts, prices, bitcoin addresses and fob numbers as people type them.
//! - [`components`]: shared HTML, such as the page layout, forms and the checkout.
//! - [`features`]: the records of each feature in words, such as the state of an invoice.
//!
//! `maud` escapes all markup, so what people have typed stays text. This crate knows nothing about
//! nodes or agents, and its pages load nothing from other sites.

// First, so that its macro applies to all other modules.
#[macro_use]
pub mod text;

pub mod club_reader;
pub mod components;
pub mod csv;
pub mod features;
pub mod format;
pub mod parse;
pub mod table;
pub mod terminal;
pub mod todo;
