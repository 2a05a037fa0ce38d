//! Remembers the last opening by phone that the door has dealt with, so that it can tell one that it
//! has missed from one that it hears again after a restart. It goes by certified times only.

use std::path::{Path, PathBuf};
use std::{fs, io};

use dctrl_client::subscriber::sealed;
use serde::{Deserialize, Serialize};

use super::memory::KEPT;

/// An opening by phone.
#[derive(Clone, Copy, PartialEq, PartialOrd, Serialize, Deserialize)]
pub(crate) struct Opening {
    /// The time of its block.
    pub(crate) time_ms: u64,
    /// The number of its entry in the access log.
    pub(crate) number: u64,
}

pub(crate) struct Openings {
    file: PathBuf,
    /// `None` if the file is missing or damaged.
    last: Option<Opening>,
}

impl Openings {
    pub(crate) fn open(folder: &Path) -> Self {
        let file = folder.join("last-opening");
        let last = sealed::open(&fs::read(&file).unwrap_or_default());
        Self { file, last }
    }

    /// Starts the record at this time if there is none. Earlier openings may have been carried out.
    pub(crate) fn begin(&mut self, certified_ms: Option<u64>) -> io::Result<()> {
        match (self.last, certified_ms) {
            (None, Some(time_ms)) => self.note(Opening { time_ms, number: 0 }),
            _ => Ok(()),
        }
    }

    /// Whether the door has certainly not dealt with this opening, in this run or an earlier one.
    pub(crate) fn is_new(&self, opening: Opening) -> bool {
        self.last.is_some_and(|last| last < opening)
    }

    pub(crate) fn note(&mut self, opening: Opening) -> io::Result<()> {
        self.last = Some(opening);
        KEPT.write(&self.file, &sealed::seal(&opening)?)
    }
}
