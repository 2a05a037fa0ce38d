//! Formats values and tables for the command line.
//!
//! Numbers are written in ASCII here, so that they can be copied into another command.

pub mod table;
pub mod text;
