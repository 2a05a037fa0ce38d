//! Writes a club's paperwork.

pub mod pdf;
pub mod sepa;
