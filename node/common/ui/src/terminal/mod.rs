//! Formats values for the command line.
//!
//! Numbers are written in ASCII here, so that they can be copied into another command.

pub mod safe;
pub mod text;
