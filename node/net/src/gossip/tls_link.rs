//! One TLS connection that carries frames, polled by the gossip thread itself.
//!
//! A frame is its length as u32, big-endian, and its bytes. An empty one is an answer
//! (`hearing`). Nothing here blocks, and one frame at most waits in each direction.

use std::io::{self, BufRead, ErrorKind, IoSlice, Read, Write};
use std::net::TcpStream;
use std::os::fd::{AsFd, BorrowedFd};
use std::time::{Duration, Instant};

use tokio_rustls::rustls::Connection;

const LENGTH_BYTES: usize = 4;

/// Frames that are taken at once, and for how long at most: then others have their turn, whatever a
/// peer has put into its bytes.
const TURN_FRAMES_MAX: usize = 16;
const TURN_MAX: Duration = Duration::from_millis(2);

/// A connection whose two ends have proven who they are.
pub(super) struct TlsLink {
    stream: TcpStream,
    tls: Connection,
    arriving: Arriving,
    /// What was read and not opened, if a turn has ended early.
    unread: Option<Vec<u8>>,
    /// The next frame is sealed with new keys.
    renews: bool,
}

/// Cuts a stream into frames.
#[derive(Default)]
struct Arriving {
    length: Option<usize>,
    /// Of the length, until that is whole; then of the frame.
    bytes: Vec<u8>,
}

impl TlsLink {
    /// `stream` does not block, and the handshake is over.
    pub(super) fn new(stream: TcpStream, mut tls: Connection) -> Self {
        tls.set_buffer_limit(None);
        Self {
            stream,
            tls,
            arriving: Arriving::default(),
            unread: None,
            renews: false,
        }
    }

    pub(super) fn file(&self) -> BorrowedFd<'_> {
        self.stream.as_fd()
    }

    /// Whether a part of the last frame waits for the kernel to take it.
    pub(super) fn is_full(&self) -> bool {
        self.tls.wants_write()
    }

    /// Whether there is more to receive that the kernel does not signal.
    pub(super) fn has_more(&self) -> bool {
        self.unread.is_some()
    }

    pub(super) fn renew_keys(&mut self) {
        self.renews = true;
    }

    /// Sends a frame, or begins to. Call it only if the TLS link is not full.
    pub(super) fn send(&mut self, frame: &[u8]) -> io::Result<()> {
        if std::mem::take(&mut self.renews) {
            self.tls.refresh_traffic_keys().map_err(io::Error::other)?;
        }
        let length = u32::try_from(frame.len()).map_err(io::Error::other)?;
        let length = length.to_be_bytes();
        let parts = [IoSlice::new(&length), IoSlice::new(frame)];
        if self.tls.writer().write_vectored(&parts)? < LENGTH_BYTES + frame.len() {
            return Err(ErrorKind::WriteZero.into());
        }
        self.flush()
    }

    /// Hands the kernel as much as it takes now.
    pub(super) fn flush(&mut self) -> io::Result<()> {
        while self.tls.wants_write() {
            match self.tls.write_tls(&mut self.stream) {
                Ok(0) => return Err(ErrorKind::WriteZero.into()),
                Err(error) if is_for_later(&error) => break,
                written => drop(written?),
            }
        }
        Ok(())
    }

    /// Reads once, at most so much as `buffer` holds, and hands on a bounded number of frames.
    ///
    /// # Errors
    /// If the connection has ended, was tampered with, or a frame is longer than `bytes_max`
    /// ([`ErrorKind::FileTooLarge`]).
    pub(super) fn receive(
        &mut self,
        buffer: &mut [u8],
        bytes_max: usize,
        take: &mut dyn FnMut(Vec<u8>),
    ) -> io::Result<()> {
        let unread = self.unread.take();
        let mut sealed = match &unread {
            Some(unread) => &unread[..],
            None => match self.stream.read(buffer) {
                Ok(0) => return Err(ErrorKind::UnexpectedEof.into()),
                Err(error) if is_for_later(&error) => return Ok(()),
                count => &buffer[..count?],
            },
        };
        let (begun, mut frames) = (Instant::now(), 0);
        while frames < TURN_FRAMES_MAX && begun.elapsed() < TURN_MAX {
            let mut reader = self.tls.reader();
            match reader.fill_buf() {
                Ok([]) => return Err(ErrorKind::UnexpectedEof.into()),
                Ok(mut open) => {
                    let before = open.len();
                    let frame = self.arriving.next(&mut open, bytes_max)?;
                    let count = before - open.len();
                    reader.consume(count);
                    if let Some(frame) = frame {
                        frames += 1;
                        take(frame);
                    }
                }
                Err(error) if !is_for_later(&error) => return Err(error),
                Err(_) if sealed.is_empty() => return Ok(()),
                Err(_) => {
                    self.tls.read_tls(&mut sealed)?;
                    self.tls.process_new_packets().map_err(io::Error::other)?;
                }
            }
        }
        self.unread = Some(sealed.to_vec());
        Ok(())
    }
}

fn is_for_later(error: &io::Error) -> bool {
    matches!(error.kind(), ErrorKind::WouldBlock | ErrorKind::Interrupted)
}

impl Arriving {
    /// Takes bytes until a frame is whole, or all.
    fn next(&mut self, bytes: &mut &[u8], bytes_max: usize) -> io::Result<Option<Vec<u8>>> {
        loop {
            let lacking = self.length.unwrap_or(LENGTH_BYTES) - self.bytes.len();
            let (own, rest) = bytes.split_at(lacking.min(bytes.len()));
            self.bytes.extend_from_slice(own);
            *bytes = rest;
            if own.len() < lacking {
                return Ok(None);
            }
            let whole = std::mem::take(&mut self.bytes);
            if self.length.take().is_some() {
                return Ok(Some(whole));
            }
            let length = whole.iter().fold(0, |sum, it| sum << 8 | usize::from(*it));
            if length > bytes_max {
                return Err(ErrorKind::FileTooLarge.into());
            }
            self.length = Some(length);
            self.bytes.reserve_exact(length);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn frames_come_whole_wherever_the_stream_is_cut() {
        let frames = [vec![1; 300], vec![], vec![2], vec![]];
        let framed = |frame: &Vec<u8>| [&(frame.len() as u32).to_be_bytes()[..], frame].concat();
        let stream: Vec<u8> = frames.iter().flat_map(framed).collect();
        for piece in 1..=stream.len() {
            let (mut arriving, mut came) = (Arriving::default(), Vec::new());
            for mut bytes in stream.chunks(piece) {
                while !bytes.is_empty() {
                    came.extend(arriving.next(&mut bytes, 300).unwrap());
                }
            }
            assert_eq!(came, frames, "in pieces of {piece}");
        }
    }

    #[test]
    fn a_length_over_the_limit_is_refused_before_room_is_made_for_it() {
        let mut arriving = Arriving::default();
        let refused = arriving.next(&mut &[0, 0, 1, 45][..], 300);
        assert_eq!(refused.unwrap_err().kind(), ErrorKind::FileTooLarge);
        assert_eq!(arriving.bytes.capacity(), 0);
    }
}
