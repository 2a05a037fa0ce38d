//! What the database cannot say: what was passed over or counted as lost behind its last rows.
//!
//! Without this file nothing is missed or doubled; a loss may be counted twice, or not at all.

use std::{
    fs, io,
    path::{Path, PathBuf},
};

use serde::{Deserialize, Serialize};

/// Of a row: height and index of an event, or the number of a line and 0.
pub(super) type Position = (u64, u32);

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Cursor {
    /// The last row that the database has.
    pub(super) stored: Position,
    /// All up to here is dealt with.
    pub(super) through: Position,
}

impl Cursor {
    /// Goes by the database, unless that is as it was left.
    pub(super) fn meet(&mut self, stored: Position) {
        if stored != self.stored {
            (self.stored, self.through) = (stored, stored);
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Cursors {
    pub(super) lines: Cursor,
    pub(super) events: Cursor,
    /// The position in the journal of the last line that is dealt with.
    pub(super) line_place: Option<u64>,
    #[serde(skip)]
    path: PathBuf,
}

impl Cursors {
    /// The lines that the journal has `forgotten` before the first start are no loss.
    pub(super) fn open(folder: &Path, forgotten: Option<u64>) -> io::Result<Self> {
        fs::create_dir_all(folder)?;
        let path = folder.join("cursors.json");
        let saved = fs::read(&path)
            .ok()
            .and_then(|json| serde_json::from_slice(&json).ok());
        let saved: Self = saved.unwrap_or_default();
        let line_place = saved.line_place.or(forgotten);
        let cursors = Self {
            line_place,
            path,
            ..saved
        };
        cursors.save();
        Ok(cursors)
    }

    /// As far as the disk takes it: a full one is a reason more to write to the database.
    pub(super) fn save(&self) {
        let draft = self.path.with_extension("new");
        let json = serde_json::to_vec(self).unwrap_or_default();
        let _ = fs::write(&draft, json).and_then(|()| fs::rename(&draft, &self.path));
    }
}
