//! Why a driver is restarted, in words for the people who run the machine.

use std::path::PathBuf;

use crate::wire::{FRAME_BYTES_MAX, MAJOR};

#[derive(Debug, thiserror::Error)]
pub(crate) enum Fault {
    #[error("the driver {} cannot be started: {source}", path.display())]
    Start {
        path: PathBuf,
        source: std::io::Error,
    },
    #[error("the driver died")]
    Died,
    #[error("the driver hangs")]
    Hangs,
    #[error("the driver hangs: it did not end a {0} in time")]
    Overdue(&'static str),
    #[error("the driver has interface version {major}.{minor}, and the agent needs {MAJOR}.x")]
    Version { major: u16, minor: u16 },
    #[error("the driver broke the protocol: a frame of {0} bytes, not 1 to {FRAME_BYTES_MAX}")]
    Length(u32),
    #[error("the driver broke the protocol: a malformed frame of kind {0}")]
    Malformed(u8),
    #[error("the driver broke the protocol: {0}")]
    OutOfTurn(&'static str),
    #[error("the driver floods the agent")]
    Floods,
}
