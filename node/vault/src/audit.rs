//! Who asked the vault for what: lines of JSON, each bound to the one before by an HMAC.
//!
//! Each line names the generation of the vault's file, and the file names a line. So an old copy
//! of the one shows by the other. No secret stands here.

use std::fs::{self, File, OpenOptions};
use std::io::{self, BufRead, BufReader};
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};

use ring::hmac;
use serde::{Deserialize, Serialize};

use crate::cipher::Key;
use crate::unsealed::PRIVATE;

/// A log that has grown beyond this is set aside: unsealing reads all of the present one.
const FILE_BYTES_MAX: u64 = if cfg!(test) { 2000 } else { 32 << 20 };
/// What the first line of each file says.
const BEGUN: &str = "log begun";

#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Line {
    pub(crate) number: u64,
    time: u64,
    who: String,
    what: String,
    pub(crate) generation: u64,
    before: String,
    mac: String,
}

/// A log that is sound.
pub(crate) struct Audit {
    path: PathBuf,
    key: hmac::Key,
    /// Of all whole lines.
    bytes: u64,
    pub(crate) last: Line,
}

impl Audit {
    fn empty(path: &Path, own: &Key) -> Self {
        let derived = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, &**own), b"audit");
        Self {
            path: path.to_owned(),
            key: hmac::Key::new(hmac::HMAC_SHA256, derived.as_ref()),
            bytes: 0,
            last: Line::default(),
        }
    }

    /// Begins a log behind the line with this number. What is there is set aside.
    pub(crate) fn begin(
        path: &Path,
        own: &Key,
        number: u64,
        generation: u64,
        now: u64,
    ) -> io::Result<Self> {
        let mut audit = Self::empty(path, own);
        audit.last.number = number;
        audit.turn(generation, now)?;
        Ok(audit)
    }

    /// Checks all of a log. A last line without its end was never answered, and is passed over.
    pub(crate) fn open(path: &Path, own: &Key) -> io::Result<Self> {
        let mut audit = Self::empty(path, own);
        let (mut file, mut text) = (BufReader::new(File::open(path)?), Vec::new());
        for line_number in 1_u64.. {
            text.clear();
            file.read_until(b'\n', &mut text)?;
            if !text.ends_with(b"\n") {
                break;
            }
            let line = serde_json::from_slice(&text).ok().filter(|line: &Line| {
                let follows = if line_number == 1 {
                    line.what == BEGUN
                } else {
                    line.before == audit.last.mac
                };
                follows && line.mac == audit.mac(line)
            });
            let changed = || {
                io::Error::other(format!(
                    "line {line_number} was changed, or one before it removed"
                ))
            };
            audit.last = line.ok_or_else(changed)?;
            audit.bytes += text.len() as u64;
        }
        Ok(audit)
    }

    /// Adds a line, and waits for the disk.
    pub(crate) fn note(
        &mut self,
        who: &str,
        what: &str,
        generation: u64,
        now: u64,
    ) -> io::Result<()> {
        if self.bytes > FILE_BYTES_MAX {
            self.turn(generation, now)?;
        }
        let (line, text) = self.next(who, what, generation, now)?;
        // Opened each time: nothing is written to a log that somebody has removed.
        let file = OpenOptions::new().write(true).open(&self.path)?;
        if file.metadata()?.len() < self.bytes {
            return Err(io::Error::other("somebody has shortened it"));
        }
        file.set_len(self.bytes)?;
        file.write_all_at(&text, self.bytes)?;
        file.sync_data()?;
        self.bytes += text.len() as u64;
        self.last = line;
        Ok(())
    }

    /// Goes on in a new file. At no moment there is none.
    fn turn(&mut self, generation: u64, now: u64) -> io::Result<()> {
        let mut names =
            (1_u64..).map(|count| self.path.with_added_extension(format!("{now}-{count}")));
        if let Some(aside) = names
            .find(|name| !name.exists())
            .filter(|_| self.path.exists())
        {
            fs::hard_link(&self.path, aside)?;
        }
        let (line, text) = self.next("node", BEGUN, generation, now)?;
        PRIVATE.write(&self.path, &text)?;
        (self.bytes, self.last) = (text.len() as u64, line);
        Ok(())
    }

    fn next(
        &self,
        who: &str,
        what: &str,
        generation: u64,
        time: u64,
    ) -> io::Result<(Line, Vec<u8>)> {
        let mut line = Line {
            number: self.last.number + 1,
            time,
            who: who.to_owned(),
            what: what.to_owned(),
            generation,
            before: self.last.mac.clone(),
            mac: String::new(),
        };
        line.mac = self.mac(&line);
        let mut text = serde_json::to_vec(&line)?;
        text.push(b'\n');
        Ok((line, text))
    }

    fn mac(&self, line: &Line) -> String {
        let said = serde_json::json!([
            line.number,
            line.time,
            line.who,
            line.what,
            line.generation,
            line.before
        ]);
        hex::encode(&hmac::sign(&self.key, said.to_string().as_bytes()).as_ref()[..16])
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_log_goes_on_in_a_new_file_and_each_can_be_checked() {
        let folder = tempfile::tempdir().unwrap();
        let (path, key) = (folder.path().join("audit"), Key::default());
        let mut audit = Audit::begin(&path, &key, 0, 1, 5).unwrap();
        for _ in 0..40 {
            audit.note("operator", "read a", 1, 5).unwrap();
        }
        let files: Vec<PathBuf> = fs::read_dir(&folder)
            .unwrap()
            .map(|one| one.unwrap().path())
            .collect();
        assert!(files.len() > 2 && files.iter().all(|file| Audit::open(file, &key).is_ok()));
        assert_eq!(
            Audit::open(&path, &key).unwrap().last.number,
            40 + files.len() as u64
        );
    }
}
