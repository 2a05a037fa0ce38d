//! The encryption of a backup: libsodium's secret stream, in pieces of one length.
//!
//! A file is [`MAGIC`], the stream's header, and the pieces. Only the last one is shorter, and it is
//! marked as the last, so a file that is cut off anywhere is noticed.

use std::io::{self, Read, Write};

use dctrl_auth::key_code;
use dryoc::dryocstream::{DryocStream, Pull, Push, Tag};
use ring::digest::{SHA256, digest};

const MAGIC: &[u8] = b"dctrl backup 1\n";
const PIECE_BYTES: usize = 64 << 10;
const OVERHEAD_BYTES: usize = 17;

/// A recovery key has 128 random bits, so it needs no slow hash. It may be typed with any gaps or case.
fn key(recovery_key: &str) -> [u8; 32] {
    let hashed = digest(
        &SHA256,
        &[MAGIC, key_code::typed(recovery_key).as_bytes()].concat(),
    );
    hashed.as_ref().try_into().unwrap_or_default()
}

fn invalid(message: &str) -> io::Error {
    io::Error::new(io::ErrorKind::InvalidData, message)
}

pub(super) struct Encryptor<W> {
    out: W,
    stream: DryocStream<Push>,
    piece: Vec<u8>,
}

impl<W: Write> Encryptor<W> {
    pub(super) fn new(mut out: W, recovery_key: &str) -> io::Result<Self> {
        let (stream, header): (_, [u8; 24]) = DryocStream::init_push(&key(recovery_key));
        out.write_all(&[MAGIC, &header].concat())?;
        Ok(Self {
            out,
            stream,
            piece: Vec::new(),
        })
    }

    fn push(&mut self, tag: Tag) -> io::Result<()> {
        let encrypted = self
            .stream
            .push_to_vec(&self.piece, None, tag)
            .map_err(|error| invalid(&error.to_string()))?;
        self.piece.clear();
        self.out.write_all(&encrypted)
    }

    pub(super) fn finish(mut self) -> io::Result<W> {
        self.push(Tag::Final).map(|()| self.out)
    }
}

impl<W: Write> Write for Encryptor<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let taken = bytes.len().min(PIECE_BYTES - self.piece.len());
        self.piece.extend_from_slice(&bytes[..taken]);
        if self.piece.len() == PIECE_BYTES {
            self.push(Tag::Message)?;
        }
        Ok(taken)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.out.flush()
    }
}

pub(super) struct Decryptor<R> {
    input: R,
    stream: DryocStream<Pull>,
    piece: io::Cursor<Vec<u8>>,
    has_ended: bool,
}

impl<R: Read> Decryptor<R> {
    pub(super) fn new(mut input: R, recovery_key: &str) -> io::Result<Self> {
        let (mut magic, mut header) = ([0; MAGIC.len()], [0; 24]);
        if input
            .read_exact(&mut magic)
            .and_then(|()| input.read_exact(&mut header))
            .is_err()
            || magic != MAGIC
        {
            return Err(invalid("this is not a backup of a node"));
        }
        let mut it = Self {
            input,
            stream: DryocStream::init_pull(&key(recovery_key), &header),
            piece: io::Cursor::default(),
            has_ended: false,
        };
        it.pull("the recovery key is not that of this backup, or the file is damaged")
            .map(|()| it)
    }

    fn pull(&mut self, otherwise: &str) -> io::Result<()> {
        let mut encrypted = Vec::new();
        self.input
            .by_ref()
            .take((PIECE_BYTES + OVERHEAD_BYTES) as u64)
            .read_to_end(&mut encrypted)?;
        let (piece, tag) = self
            .stream
            .pull_to_vec(&encrypted, None)
            .map_err(|_| invalid(otherwise))?;
        (self.piece, self.has_ended) = (io::Cursor::new(piece), tag == Tag::Final);
        Ok(())
    }
}

impl<R: Read> Read for Decryptor<R> {
    fn read(&mut self, bytes: &mut [u8]) -> io::Result<usize> {
        match self.piece.read(bytes)? {
            0 if !self.has_ended && !bytes.is_empty() => self
                .pull("the backup is damaged, or was not copied to its end")
                .and_then(|()| self.read(bytes)),
            read => Ok(read),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn decrypted(file: &[u8], key: &str) -> Result<Vec<u8>, String> {
        let mut all = Vec::new();
        Decryptor::new(file, key)
            .and_then(|mut it| it.read_to_end(&mut all))
            .map(|_| all)
            .map_err(|error| error.to_string())
    }

    #[test]
    fn only_a_whole_file_opens_and_only_with_its_key_however_it_is_typed() {
        for length in [0, 1, PIECE_BYTES, 2 * PIECE_BYTES + 5] {
            let mut out = Encryptor::new(Vec::new(), "10AB-CD01").unwrap();
            out.write_all(&vec![7; length]).unwrap();
            let file = out.finish().unwrap();
            assert_eq!(decrypted(&file, " lOab cd01\r\n"), Ok(vec![7; length]));
            assert!(
                decrypted(&file, "10AB-CD02")
                    .unwrap_err()
                    .contains("recovery key")
            );
            for cut in [1, OVERHEAD_BYTES + length % PIECE_BYTES] {
                assert!(
                    decrypted(&file[..file.len() - cut], "10AB-CD01").is_err(),
                    "{length} less {cut}"
                );
            }
        }
        assert!(
            decrypted(b"something else entirely, and long enough for a header", "")
                .unwrap_err()
                .contains("not a backup")
        );
    }
}
