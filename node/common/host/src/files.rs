//! Replace a file so that a crash at any moment leaves the old one or the new one.
//!
//! The new content is written next to the file, synced, and renamed; then the folder is synced, so
//! that the name survives as well.

use std::fs::{self, File, OpenOptions};
use std::io::{self, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};

/// How a file is replaced.
#[derive(Clone, Copy, Debug)]
pub struct Replacement {
    /// Crash points, in order: half written, whole, synced, in place.
    pub points: [&'static str; 4],
    /// The new file's permissions, before the umask is applied.
    pub mode: u32,
    /// Whether several processes may replace it at once: the last one wins.
    pub shared: bool,
}

impl Replacement {
    /// A replacement for a world-readable file with a single writer.
    #[must_use]
    pub const fn new(points: [&'static str; 4]) -> Self {
        Self {
            points,
            mode: 0o644,
            shared: false,
        }
    }

    /// Replaces `path` by `bytes`.
    ///
    /// # Errors
    /// Any I/O error. The old file is then still in place, unless the last step failed.
    pub fn write(&self, path: &Path, bytes: &[u8]) -> io::Result<()> {
        self.write_with(path, |_| Ok(bytes.to_vec())).map(drop)
    }

    /// Like [`Self::write`], but `bytes` computes the content from the new file. Returns that file,
    /// still open for appending.
    ///
    /// # Errors
    /// As [`Self::write`].
    pub fn write_with(
        &self,
        path: &Path,
        bytes: impl FnOnce(&File) -> io::Result<Vec<u8>>,
    ) -> io::Result<File> {
        let [half_written, written, synced, named] = self.points;
        let draft = self.draft(path);
        match fs::remove_file(&draft) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => return Err(error),
            _ => {}
        }
        let mut options = OpenOptions::new();
        let mut file = options
            .append(true)
            .create_new(true)
            .mode(self.mode)
            .open(&draft)?;
        let bytes = bytes(&file)?;
        crate::crash::torn(half_written, || {
            let _ = file.write_all(&bytes[..bytes.len() / 2]);
        });
        file.write_all(&bytes)?;
        crate::crash::fallible(written)?;
        file.sync_all()?;
        crate::crash::point(synced);
        fs::rename(&draft, path)?;
        crate::crash::point(named);
        let folder = match path.parent() {
            Some(folder) if folder != Path::new("") => folder,
            _ => Path::new("."),
        };
        File::open(folder)?.sync_all()?;
        Ok(file)
    }

    fn draft(&self, path: &Path) -> PathBuf {
        let mut name = path.as_os_str().to_owned();
        if self.shared {
            name.push(format!(".{}", std::process::id()));
        }
        name.push(".draft");
        name.into()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PLAIN: Replacement = Replacement::new(["t.half", "t.written", "t.synced", "t.named"]);

    #[test]
    fn a_file_is_replaced_whole_and_what_a_crash_left_is_in_nobodys_way() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("file.json");
        fs::write(folder.path().join("file.json.draft"), "half of what once").unwrap();
        PLAIN.write(&path, b"old, and longer").unwrap();
        let mut file = PLAIN.write_with(&path, |_| Ok(b"new".to_vec())).unwrap();
        file.write_all(b"er").unwrap();
        assert_eq!(fs::read(&path).unwrap(), b"newer");
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 1);
    }

    #[test]
    fn where_the_new_one_cannot_be_made_the_old_one_stays() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("file");
        PLAIN.write(&path, b"old").unwrap();
        let failed = PLAIN.write_with(&path, |_| Err(io::Error::other("no")));
        assert!(failed.is_err());
        assert_eq!(fs::read(&path).unwrap(), b"old");
    }
}
