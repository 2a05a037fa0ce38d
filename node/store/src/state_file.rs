//! A whole state in one file, for a node or an auditor that cannot reach it by executing blocks.
//!
//! The file begins with the header of the block that led to the state. The rows follow in the form
//! of [`crate::manifest`]. A file gets its name only after they have given the header's digest.

use std::fs::{self, File, OpenOptions};
use std::io::{self, BufRead, BufReader, BufWriter, Read, Seek, SeekFrom, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};

use dctrl_consensus::BlockHeader;
use dctrl_consensus::certificate::HEADER_BYTES;
use dctrl_ledger::StateDigest;

use crate::error::{StoreError, damaged};
use crate::export::at;
use crate::limits::{STATE_CHUNK_BYTES, STATE_CHUNKS_MAX, STATE_KEY_BYTES_MAX};
use crate::manifest::write_entry;
use crate::snapshot::Snapshot;

/// A key and its value.
pub type Row = (Vec<u8>, Vec<u8>);

/// A saved state. It stays readable if its file is replaced or removed.
pub struct StateFile {
    file: File,
    path: PathBuf,
    header: BlockHeader,
}

impl StateFile {
    /// Opens the file, if there is one that begins with a header.
    #[must_use]
    pub fn open(path: &Path) -> Option<Self> {
        let (mut file, mut header) = (File::open(path).ok()?, [0; HEADER_BYTES]);
        file.read_exact(&mut header).ok()?;
        Some(Self {
            file,
            path: path.to_owned(),
            header: BlockHeader::decode(&header).ok()?,
        })
    }

    /// The block that led to this state.
    #[must_use]
    pub fn header(&self) -> &BlockHeader {
        &self.header
    }

    fn reader(&mut self, offset: u64) -> io::Result<BufReader<&File>> {
        let start = offset.saturating_add(HEADER_BYTES as u64);
        self.file.seek(SeekFrom::Start(start))?;
        Ok(BufReader::new(&self.file))
    }

    /// Up to `length` bytes of the rows, for [`StateDraft::append`].
    ///
    /// # Errors
    /// If the file cannot be read.
    pub fn part(&mut self, offset: u64, length: usize) -> Result<Vec<u8>, StoreError> {
        let (failed, mut bytes) = (at(&self.path), Vec::new());
        let read = |it: BufReader<&File>| it.take(length as u64).read_to_end(&mut bytes);
        self.reader(offset).and_then(read).map_err(failed)?;
        Ok(bytes)
    }

    /// The rows, in the order of their keys.
    ///
    /// # Errors
    /// If the file cannot be read.
    pub fn rows(&mut self) -> Result<impl Iterator<Item = Result<Row, StoreError>>, StoreError> {
        let (failed, height) = (at(&self.path), self.header.index);
        let mut reader = self.reader(0).map_err(&failed)?;
        Ok(std::iter::from_fn(move || {
            let row = read_row(&mut reader).map_err(|error| match error.kind() {
                io::ErrorKind::UnexpectedEof => damaged("saved state", height),
                _ => failed(error),
            });
            row.transpose()
        }))
    }

    /// Reads all rows, and checks that they are the state which the header names.
    ///
    /// # Errors
    /// If they are not, or the file cannot be read.
    pub fn check(&mut self) -> Result<(), StoreError> {
        let wrong = damaged("saved state", self.header.index);
        let (mut digest, mut last) = (StateDigest::default(), None);
        for row in self.rows()? {
            let (key, value) = row?;
            if key.len() > STATE_KEY_BYTES_MAX || last.as_ref().is_some_and(|last| *last >= key) {
                return Err(wrong);
            }
            digest.entry(&key, &value);
            last = Some(key);
        }
        let is_right = digest.finish() == Some(self.header.state_digest.0);
        is_right.then_some(()).ok_or(wrong)
    }
}

fn read_row(reader: &mut impl BufRead) -> io::Result<Option<Row>> {
    if reader.fill_buf()?.is_empty() {
        return Ok(None);
    }
    let mut part = || {
        let (mut length, mut bytes) = ([0; 4], Vec::new());
        reader.read_exact(&mut length)?;
        // A wrong length must not reserve memory that the file cannot fill.
        let length = u64::from(u32::from_be_bytes(length));
        let read = reader.by_ref().take(length).read_to_end(&mut bytes)?;
        (read as u64 == length)
            .then_some(bytes)
            .ok_or(io::Error::from(io::ErrorKind::UnexpectedEof))
    };
    Ok(Some((part()?, part()?)))
}

/// A [`StateFile`] that is being written. Dropping it removes what there is.
pub struct StateDraft {
    file: BufWriter<File>,
    bytes: u64,
    draft: PathBuf,
    path: PathBuf,
}

impl StateDraft {
    /// Begins the file that is to have this path, with the state after the block of `header`.
    ///
    /// # Errors
    /// If the file cannot be written.
    pub fn create(path: &Path, header: &BlockHeader) -> Result<Self, StoreError> {
        let draft = path.with_extension("draft");
        let mut options = OpenOptions::new();
        options.write(true).create(true).truncate(true).mode(0o600);
        let file = fs::create_dir_all(path.with_file_name("")).and_then(|()| options.open(&draft));
        let mut new = Self {
            file: BufWriter::new(file.map_err(at(path))?),
            bytes: 0,
            draft,
            path: path.to_owned(),
        };
        new.append(&header.encode())?;
        Ok(new)
    }

    /// Adds what [`StateFile::part`] has read from another file.
    ///
    /// # Errors
    /// If the file cannot be written, or would be larger than a state that consensus can transfer.
    pub fn append(&mut self, bytes: &[u8]) -> Result<(), StoreError> {
        self.bytes += bytes.len() as u64;
        if self.bytes > STATE_CHUNKS_MAX as u64 * STATE_CHUNK_BYTES as u64 {
            return Err(at(&self.path)(io::ErrorKind::FileTooLarge.into()));
        }
        self.file.write_all(bytes).map_err(at(&self.path))
    }

    /// Adds the next row.
    ///
    /// # Errors
    /// If the file cannot be written.
    pub fn row(&mut self, key: &[u8], value: &[u8]) -> Result<(), StoreError> {
        let mut bytes = Vec::new();
        write_entry(&mut bytes, key, value);
        self.append(&bytes)
    }

    /// Checks the state against its header, and puts the file in place.
    ///
    /// # Errors
    /// If it is another state, or the disk fails.
    pub fn finish(mut self) -> Result<StateFile, StoreError> {
        let failed = at(&self.path);
        self.file.flush().map_err(&failed)?;
        let mut file = StateFile::open(&self.draft).ok_or_else(|| damaged("saved state", 0))?;
        file.check()?;
        self.file.get_ref().sync_all().map_err(&failed)?;
        fs::rename(&self.draft, &self.path).map_err(&failed)?;
        let folder = File::open(self.path.with_file_name(""));
        folder.and_then(|it| it.sync_all()).map_err(&failed)?;
        file.path.clone_from(&self.path);
        Ok(file)
    }
}

impl Drop for StateDraft {
    fn drop(&mut self) {
        // A finished one has another name by now.
        drop(fs::remove_file(&self.draft));
    }
}

impl Snapshot<'_> {
    /// The rows of the state, in the order of their keys.
    pub fn rows(&self) -> impl Iterator<Item = Result<Row, StoreError>> {
        let entries = self.entries(self.state_name(), &[], None);
        entries.map(|entry| entry.map(|(key, value)| (key.into(), value.into())))
    }

    /// Saves the state in a file. Before the first block there is nothing to save.
    ///
    /// # Errors
    /// If the state is damaged, or the disk fails.
    pub fn save_state(&self, path: &Path) -> Result<(), StoreError> {
        let Some(header) = self.decoded_header(self.height()?)? else {
            return Ok(());
        };
        let mut draft = StateDraft::create(path, &header)?;
        for row in self.rows() {
            let (key, value) = row?;
            draft.row(&key, &value)?;
        }
        draft.finish().map(drop)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_draft_grows_no_larger_than_a_state_that_consensus_can_transfer() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("state");
        let mut draft = StateDraft {
            file: BufWriter::new(File::create(&path).unwrap()),
            bytes: STATE_CHUNKS_MAX as u64 * STATE_CHUNK_BYTES as u64 - 1,
            draft: path.clone(),
            path,
        };
        draft.append(&[0]).unwrap();
        assert!(draft.append(&[0]).is_err());
    }
}
