//! Sleep until a device has something to say.

use std::fs::{File, OpenOptions};
use std::io;
use std::os::fd::BorrowedFd;
use std::os::unix::fs::{FileTypeExt, OpenOptionsExt};
use std::path::Path;
use std::time::Duration;

use nix::errno::Errno;
use nix::fcntl::OFlag;
use nix::poll::{PollFd, PollFlags, ppoll};

/// A thread that hears nothing checks this often whether it is to stop.
pub(crate) const STOP_POLL: Duration = Duration::from_millis(500);

/// Waits for `patience` at most; whether one of `files` has data or an error to give.
pub(crate) fn readable<'a>(
    files: impl IntoIterator<Item = BorrowedFd<'a>>,
    timeout: Duration,
) -> io::Result<bool> {
    let asked = |file| PollFd::new(file, PollFlags::POLLIN);
    let mut files: Vec<PollFd> = files.into_iter().map(asked).collect();
    match ppoll(&mut files, Some(timeout.into()), None) {
        Ok(ready) => Ok(ready > 0),
        Err(Errno::EINTR) => Ok(false),
        Err(error) => Err(error.into()),
    }
}

/// Opens a file, FIFO or terminal so that no read blocks.
pub(crate) fn open(path: &Path) -> io::Result<File> {
    // A FIFO that this process can write to never ends when a writer leaves.
    let is_fifo = std::fs::metadata(path)?.file_type().is_fifo();
    let flags = OFlag::O_NONBLOCK | OFlag::O_NOCTTY;
    OpenOptions::new()
        .read(true)
        .write(is_fifo)
        .custom_flags(flags.bits())
        .open(path)
}
