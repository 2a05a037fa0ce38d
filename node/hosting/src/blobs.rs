//! Stores files by their digest, and detects their type.
//!
//! Each upload passes [`examine`], which detects its type from its bytes and strips a picture of
//! metadata about where and by whom it was made. A [`Shelf`] keeps bytes under their SHA-256, and
//! [`respond`] hands them to a browser, whole, in part or as a thumbnail. The shelf is also filled
//! by other nodes, so nothing that reads from it assumes that the bytes were examined.
//!
//! Deliberately absent: names, quotas and rights, which the ledger has, and the network
//! between nodes.

mod disposition;
mod examine;
mod kind;
mod picture;
mod serve;
mod shelf;
mod thumbnail;
mod unfit;

pub use examine::{Accepted, examine};
pub(crate) use kind::Kind;
pub use picture::{JPEG_PIXELS_MAX, PIXELS_MAX};
pub use serve::{ServeError, respond};
pub use shelf::{CRASH_POINTS, Kept, Shelf};
pub(crate) use thumbnail::shrink;
pub use thumbnail::{THUMBNAIL_SIDES, THUMBNAILS_WAITING_MAX};
pub use unfit::Unfit;

use std::io::{self, Read};

use dctrl_auth::file_key::FileKey;
use ring::digest::{self, SHA256};

/// The longest file. One is held in memory while it is examined or put.
pub const BYTES_MAX: usize = 64 << 20;

/// What is read from the disk at once.
const READ_BYTES: usize = 64 << 10;

/// The SHA-256 of a file, as `sha256sum` prints it.
pub type Digest = [u8; 32];

/// A file on the shelf, with its key if it is encrypted.
#[derive(Clone, Copy)]
pub struct Blob {
    /// Of the bytes as they are stored.
    pub digest: Digest,
    /// What decrypts them.
    pub key: Option<FileKey>,
}

impl Blob {
    /// Like [`Shelf::piece`], but decrypted.
    ///
    /// # Errors
    /// The same.
    pub fn piece(&self, shelf: &Shelf, offset: u64, bytes_max: usize) -> io::Result<Vec<u8>> {
        let mut bytes = shelf.piece(&self.digest, offset, bytes_max)?;
        apply(self.key, offset, &mut bytes);
        Ok(bytes)
    }
}

impl From<Digest> for Blob {
    fn from(digest: Digest) -> Self {
        Self { digest, key: None }
    }
}

fn apply(key: Option<FileKey>, offset: u64, bytes: &mut [u8]) {
    if let Some(key) = key {
        key.apply(offset, bytes);
    }
}

/// The digest under which `bytes` are kept.
#[must_use]
pub fn digest_of(bytes: &[u8]) -> Digest {
    sized(&digest::digest(&SHA256, bytes))
}

fn digest_of_stream(mut stream: impl Read) -> io::Result<Digest> {
    let mut context = digest::Context::new(&SHA256);
    let mut buffer = vec![0; READ_BYTES];
    loop {
        match stream.read(&mut buffer) {
            Ok(0) => return Ok(sized(&context.finish())),
            Ok(count) => context.update(&buffer[..count]),
            Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
            Err(error) => return Err(error),
        }
    }
}

fn sized(digest: &digest::Digest) -> Digest {
    digest.as_ref().try_into().expect("SHA-256 has 32 bytes")
}
