//! A driver's process and its three pipes, none of which can block the agent.

use std::io::{self, ErrorKind, PipeReader, PipeWriter, Read, Write};
use std::os::fd::AsFd;
use std::os::unix::process::CommandExt;
use std::process::{Child, Command, ExitStatus};

use nix::fcntl::{FcntlArg, OFlag, fcntl};
use nix::poll::{PollFd, PollFlags, poll};
use nix::sys::signal::{Signal, killpg};
use nix::unistd::Pid;

use crate::fault::Fault;
use crate::log::Log;
use crate::wire::Order;
use crate::{POLL_INTERVAL, Program};

/// What a pipe holds, and so what is read in one poll.
pub(crate) const PIPE_BYTES: usize = 64 * 1024;

pub(crate) struct Process<'a> {
    child: Child,
    /// `None` once the agent has hung up.
    orders: Option<PipeWriter>,
    reports: PipeReader,
    prints: PipeReader,
    buffer: Vec<u8>,
    log: &'a mut Log,
}

impl<'a> Process<'a> {
    pub(crate) fn start(program: &Program, log: &'a mut Log) -> io::Result<Self> {
        let (stdin, orders) = io::pipe()?;
        let (reports, stdout) = io::pipe()?;
        let (prints, stderr) = io::pipe()?;
        for ours in [orders.as_fd(), reports.as_fd(), prints.as_fd()] {
            fcntl(ours, FcntlArg::F_SETFL(OFlag::O_NONBLOCK))?;
        }
        let child = Command::new(&program.path)
            .args(&program.arguments)
            .env_clear()
            .stdin(stdin)
            .stdout(stdout)
            .stderr(stderr)
            // Its children end with it, and Ctrl-C reaches the agent alone.
            .process_group(0)
            .spawn()?;
        Ok(Self {
            child,
            orders: Some(orders),
            reports,
            prints,
            buffer: vec![0; PIPE_BYTES],
            log,
        })
    }

    /// After an error the driver has got nothing of the order.
    pub(crate) fn send(&mut self, order: &Order) -> Result<(), Fault> {
        let orders = self.orders.as_mut().ok_or(Fault::Died)?;
        orders
            .write_all(&order.frame())
            .map_err(|error| match error.kind() {
                ErrorKind::WouldBlock => Fault::Hangs,
                _ => Fault::Died,
            })
    }

    /// Waits for one poll interval at most, and returns what the driver has written.
    pub(crate) fn receive(&mut self) -> Result<&[u8], Fault> {
        // Prints do not end the wait, so a driver that prints without end only slows itself.
        let mut awaited = [PollFd::new(self.reports.as_fd(), PollFlags::POLLIN)];
        let _ = poll(&mut awaited, POLL_INTERVAL.as_millis() as u16);
        self.copy_prints();
        match self.reports.read(&mut self.buffer) {
            Err(error) if error.kind() == ErrorKind::WouldBlock => Ok(&[]),
            Ok(0) | Err(_) => Err(Fault::Died),
            Ok(bytes) => Ok(&self.buffer[..bytes]),
        }
    }

    /// Asks the driver to end.
    pub(crate) fn hang_up(&mut self) {
        self.orders = None;
    }

    pub(crate) fn kill(&mut self) {
        // It is not reaped yet, so the number is still its own. It may have left its group.
        let _ = killpg(
            Pid::from_raw(self.child.id().cast_signed()),
            Signal::SIGKILL,
        );
        let _ = self.child.kill();
    }

    pub(crate) fn reap(mut self) -> Option<ExitStatus> {
        let status = self.child.wait().ok();
        self.copy_prints();
        self.log.end_line();
        status
    }

    fn copy_prints(&mut self) {
        if let Ok(bytes) = self.prints.read(&mut self.buffer) {
            self.log.write(&self.buffer[..bytes]);
        }
    }
}
