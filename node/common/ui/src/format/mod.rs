//! Formats amounts, numbers, dates and addresses for pages and emails.

pub mod address;
pub mod date;
pub mod money;
pub mod number;
