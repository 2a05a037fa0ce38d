//! Formats amounts, numbers and dates for pages and emails.

pub mod date;
pub mod money;
pub mod number;
