//! Words of nine bits on a pseudo-terminal, in the escaped encoding.

use std::io::{self, ErrorKind, Read, Write};
use std::os::fd::{AsFd, OwnedFd};
use std::time::Duration;

use nix::fcntl::{OFlag, open};
use nix::poll::{PollFd, PollFlags, PollTimeout, poll};
use nix::pty::{PtyMaster, grantpt, posix_openpt, ptsname_r, unlockpt};
use nix::sys::stat::Mode;
use nix::sys::termios::{SetArg, cfmakeraw, tcgetattr, tcsetattr};

use super::TIMEOUT;

pub(super) const ACK: u8 = 0x00;
pub(super) const RET: u8 = 0xAA;
pub(super) const NAK: u8 = 0xFF;

#[derive(Debug, Clone, Copy)]
pub(super) enum Word {
    Plain(u8),
    /// With the ninth bit.
    Marked(u8),
    /// An adapter says that nobody has answered.
    Silence,
}

pub(super) struct Line {
    pub(super) path: String,
    master: PtyMaster,
    /// Keeps the line up between two drivers.
    _device: OwnedFd,
}

impl Line {
    pub(super) fn open() -> io::Result<Self> {
        let flags = OFlag::O_RDWR | OFlag::O_NOCTTY | OFlag::O_CLOEXEC | OFlag::O_NONBLOCK;
        let master = posix_openpt(flags)?;
        grantpt(&master)?;
        unlockpt(&master)?;
        let path = ptsname_r(&master)?;
        let device = open(path.as_str(), flags, Mode::empty())?;
        let mut modes = tcgetattr(&device)?;
        cfmakeraw(&mut modes);
        tcsetattr(&device, SetArg::TCSANOW, &modes)?;
        Ok(Self {
            path,
            master,
            _device: device,
        })
    }

    /// Fails with `WouldBlock` if nothing comes within `wait`.
    pub(super) fn read(&mut self, wait: Duration) -> io::Result<Word> {
        match self.byte(wait)? {
            0xFF => match self.byte(TIMEOUT)? {
                0xFF => Ok(Word::Plain(0xFF)),
                0x00 => self.byte(TIMEOUT).map(Word::Marked),
                _ => Err(io::Error::new(ErrorKind::InvalidData, "a wrong escape")),
            },
            byte => Ok(Word::Plain(byte)),
        }
    }

    pub(super) fn write(&mut self, words: &[Word]) -> io::Result<()> {
        let bytes = words.iter().flat_map(|word| match *word {
            Word::Plain(0xFF) => vec![0xFF, 0xFF],
            Word::Plain(byte) => vec![byte],
            Word::Marked(byte) => vec![0xFF, 0x00, byte],
            Word::Silence => vec![0xFF, 0x01],
        });
        self.write_bytes(&bytes.collect::<Vec<_>>())
    }

    pub(super) fn write_bytes(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.master.write_all(bytes)
    }

    pub(super) fn byte(&mut self, wait: Duration) -> io::Result<u8> {
        let mut awaited = [PollFd::new(self.master.as_fd(), PollFlags::POLLIN)];
        let wait = PollTimeout::try_from(wait).unwrap_or(PollTimeout::MAX);
        while poll(&mut awaited, wait) == Err(nix::Error::EINTR) {}
        let mut byte = [0];
        self.master.read_exact(&mut byte)?;
        Ok(byte[0])
    }
}

pub(super) fn checksum(bytes: &[u8]) -> u8 {
    bytes.iter().fold(0, |sum, byte| sum.wrapping_add(*byte))
}
