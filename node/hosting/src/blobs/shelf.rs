//! Keep bytes in a folder under their digest.
//!
//! A file's name is its digest in hexadecimal; its thumbnails are next to it as `DIGEST.SIDE`. A
//! file with such a name is always complete. One process opens a folder once, and clones the
//! [`Shelf`].

use std::fs::{self, File};
use std::io::{self, ErrorKind, Read, Seek, SeekFrom};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use dctrl_host::files::Replacement;

use crate::blobs::thumbnail::Queue;
use crate::blobs::{BYTES_MAX, Digest, THUMBNAIL_SIDES, digest_of, digest_of_stream};

/// Where a test may stop the writing of a file or a thumbnail.
pub const CRASH_POINTS: &[&str] = &REPLACEMENT.points;

const REPLACEMENT: Replacement = Replacement {
    // Who may read a file is for the ledger to say, not for the host's other accounts.
    mode: 0o600,
    ..Replacement::new([
        "blob.half_written",
        "blob.written",
        "blob.synced",
        "blob.named",
    ])
};
/// How [`Replacement`] ends the name of what is not in place yet.
const DRAFT: &str = "draft";
/// Changes of different files seldom wait for each other.
const LOCKS: usize = 32;

/// The files that this node has. All methods but [`Self::path`] block.
#[derive(Clone, Debug)]
pub struct Shelf(Arc<Shared>);

#[derive(Debug)]
struct Shared {
    folder: PathBuf,
    locks: [Mutex<()>; LOCKS],
    queue: Queue,
}

/// A file on the shelf.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Kept {
    /// What it is kept under.
    pub digest: Digest,
    /// Its length, without thumbnails.
    pub bytes: u64,
    /// The time since it was last put, or zero if the clock has been set back further than that.
    pub age: Duration,
}

impl Shelf {
    /// Creates `folder` if need be, and removes what a crash left half written.
    ///
    /// # Errors
    /// Any I/O error.
    pub fn open(folder: &Path) -> io::Result<Self> {
        fs::create_dir_all(folder)?;
        // The files' names survive a loss of power only if the folder's does.
        File::open(folder.join(".."))?.sync_all()?;
        for entry in fs::read_dir(folder)? {
            let path = entry?.path();
            if path.extension().is_some_and(|ending| ending == DRAFT) {
                fs::remove_file(path)?;
            }
        }
        Ok(Self(Arc::new(Shared {
            folder: folder.to_owned(),
            locks: Default::default(),
            queue: Queue::new(),
        })))
    }

    /// Stores `bytes` durably. Putting a file again repairs it and resets its age.
    ///
    /// # Errors
    /// `InvalidData` if the bytes do not match `digest` or exceed [`BYTES_MAX`], or any I/O error.
    pub fn put(&self, digest: &Digest, bytes: &[u8]) -> io::Result<()> {
        let invalid = |problem| Err(io::Error::new(ErrorKind::InvalidData, problem));
        if bytes.len() > BYTES_MAX {
            return invalid("the file is longer than any that is kept");
        }
        if digest_of(bytes) != *digest {
            return invalid("the bytes do not match their digest: fetch them again");
        }
        let _alone = self.lock(digest);
        write(&self.path(digest), bytes)
    }

    /// The length of the file, if it is here.
    #[must_use]
    pub fn size(&self, digest: &Digest) -> Option<u64> {
        fs::metadata(self.path(digest)).ok().map(|file| file.len())
    }

    /// Where the file is, or would be.
    #[must_use]
    pub fn path(&self, digest: &Digest) -> PathBuf {
        self.0.folder.join(hex::encode(digest))
    }

    /// Reads `bytes_max` bytes from `offset`. Returns fewer only at the end of the file.
    ///
    /// # Errors
    /// `NotFound` if the file is not here, or any I/O error.
    pub fn piece(&self, digest: &Digest, offset: u64, bytes_max: usize) -> io::Result<Vec<u8>> {
        let mut file = File::open(self.path(digest))?;
        let left = file.metadata()?.len().saturating_sub(offset);
        let count = left.min(bytes_max.min(BYTES_MAX) as u64);
        let mut piece = Vec::with_capacity(count as usize);
        if count > 0 {
            file.seek(SeekFrom::Start(offset))?;
            file.take(count).read_to_end(&mut piece)?;
        }
        Ok(piece)
    }

    /// Whether the file is here and intact. A damaged one is removed, to be fetched again.
    ///
    /// # Errors
    /// Any I/O error.
    pub fn verify(&self, digest: &Digest) -> io::Result<bool> {
        let _alone = self.lock(digest);
        let Some(file) = if_there(File::open(self.path(digest)))? else {
            return Ok(false);
        };
        let is_intact = digest_of_stream(file)? == *digest;
        if !is_intact {
            self.unlink(digest)?;
        }
        Ok(is_intact)
    }

    /// All files, in the order of their digests.
    ///
    /// # Errors
    /// Any I/O error.
    pub fn list(&self) -> io::Result<Vec<Kept>> {
        let mut all = Vec::new();
        for entry in fs::read_dir(&self.0.folder)? {
            let (entry, mut digest) = (entry?, Digest::default());
            if hex::decode_to_slice(entry.file_name().as_encoded_bytes(), &mut digest).is_ok()
                && let Some(file) = if_there(entry.metadata())?
            {
                let (bytes, age) = (file.len(), file.modified()?.elapsed().unwrap_or_default());
                all.push(Kept { digest, bytes, age });
            }
        }
        all.sort_unstable_by_key(|kept| kept.digest);
        Ok(all)
    }

    /// Removes the file with its thumbnails, if it is here.
    ///
    /// # Errors
    /// Any I/O error.
    pub fn remove(&self, digest: &Digest) -> io::Result<()> {
        let _alone = self.lock(digest);
        self.unlink(digest)
    }

    pub(crate) fn queue(&self) -> &Queue {
        &self.0.queue
    }

    pub(crate) fn thumbnail_path(&self, digest: &Digest, side: u32) -> PathBuf {
        self.path(digest).with_extension(side.to_string())
    }

    /// Keeps a thumbnail and opens it; `NotFound` if its picture has been removed meanwhile.
    pub(crate) fn put_thumbnail(
        &self,
        digest: &Digest,
        side: u32,
        bytes: &[u8],
    ) -> io::Result<File> {
        let _alone = self.lock(digest);
        fs::metadata(self.path(digest))?;
        let path = self.thumbnail_path(digest, side);
        write(&path, bytes)?;
        File::open(path)
    }

    /// The file goes last, so that a crash leaves no thumbnail that no list leads to.
    fn unlink(&self, digest: &Digest) -> io::Result<()> {
        for side in THUMBNAIL_SIDES {
            if_there(fs::remove_file(self.thumbnail_path(digest, side)))?;
        }
        if_there(fs::remove_file(self.path(digest))).map(drop)
    }

    fn lock(&self, digest: &Digest) -> MutexGuard<'_, ()> {
        let lock = &self.0.locks[usize::from(digest[0]) % LOCKS];
        lock.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn write(path: &Path, bytes: &[u8]) -> io::Result<()> {
    REPLACEMENT.write(path, bytes).inspect_err(|_| {
        // On a full disk the draft would keep the space that the ledger needs.
        let _ = fs::remove_file(path.with_added_extension(DRAFT));
    })
}

pub(crate) fn if_there<T>(result: io::Result<T>) -> io::Result<Option<T>> {
    match result {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        other => other.map(Some),
    }
}
