//! The gossip sockets, owned by the thread that polls them.
//!
//! One call of the kernel waits for all of them. Of a ZeroMQ socket it watches the file that
//! signals news. That file is silent once anything was done with the socket, so a socket that was
//! used is asked until it has nothing more to say.

use std::io;
use std::os::fd::BorrowedFd;
use std::sync::Arc;
use std::time::{Duration, Instant};

use nix::errno::Errno;
use nix::poll::{PollFd, PollFlags, ppoll};
use nix::sys::time::TimeSpec;
use zmq::Socket;

use super::Shared;
use super::acceptor::Acceptor;
use super::callers::{Callers, Deliver};
use super::dialled::Dialled;
use super::peers::{Link, Table};
use super::tls_link::TlsLink;
use crate::error::NetError;
use crate::limits;
use crate::socket::Listener;
use crate::wake::WakeEnd;

pub(super) struct Pump {
    callers: Callers,
    /// None if nothing is encrypted.
    acceptor: Option<Acceptor>,
    /// The table that `dialled` and `callers` were made from.
    table: Table,
    dialled: Vec<Dialled>,
    /// The listener may hold messages that its file does not signal.
    unread: bool,
    /// What TLS links are read into.
    buffer: Vec<u8>,
    wake_end: WakeEnd,
    shared: Arc<Shared>,
}

impl Pump {
    pub(super) fn new(
        listener: Listener,
        acceptor: Option<Acceptor>,
        wake_end: WakeEnd,
        shared: Arc<Shared>,
    ) -> Self {
        Self {
            callers: Callers::new(listener, Arc::clone(&shared)),
            acceptor,
            table: Table::default(),
            dialled: Vec::new(),
            unread: true,
            buffer: vec![0; limits::TLS_LINK_READ_BYTES],
            wake_end,
            shared,
        }
    }

    /// Where it listens, with the real port.
    pub(super) fn endpoint(&self) -> &str {
        let acceptor = self.acceptor.as_ref();
        acceptor.map_or(&self.callers.listener.endpoint, |it| &it.endpoint)
    }

    /// Takes over the sockets of new peers, and closes those of peers that
    /// are gone.
    fn follow_table(&mut self, now: Instant) {
        self.shared.peers.expire(now);
        let table = self.shared.peers.table();
        if Arc::ptr_eq(&table, &self.table) {
            return;
        }
        let is_there = |link: &Arc<Link>| table.iter().any(|entry| Arc::ptr_eq(&entry.link, link));
        self.dialled.retain(|dialled| is_there(&dialled.link));
        for entry in table.iter() {
            if let Some(socket) = entry.link.dealer.take() {
                let (link, shared) = (Arc::clone(&entry.link), Arc::clone(&self.shared));
                self.dialled.push(Dialled::new(link, socket, shared));
            }
        }
        self.callers.follow(&table);
        self.table = table;
    }

    /// Sleeps until there is work, at most so long, and does a bounded amount
    /// of it.
    pub(super) fn turn(&mut self, timeout: Duration, deliver: Deliver<'_>) -> Result<(), NetError> {
        self.flush();
        self.callers.welcome();
        let now = Instant::now();
        let outgoing = self.dialled.iter().filter_map(|it| it.tls_link.as_ref());
        let mut tls_links = self
            .callers
            .tls_links
            .iter()
            .map(|it| &it.1)
            .chain(outgoing);
        let mut busy = self.unread || tls_links.any(TlsLink::has_more);
        for dialled in self.dialled.iter_mut().filter(|dialled| dialled.unasked) {
            busy |= dialled.ask(self.acceptor.as_ref(), deliver)?;
        }
        let timeout = if busy { Duration::ZERO } else { timeout };
        let mut ready = self.sleep(self.timeout(timeout))?.into_iter();
        let mut is_ready = || ready.next() == Some(true);
        let (woken, counted, readable) = (is_ready(), is_ready(), is_ready());
        if woken {
            self.wake_end.clear();
        }
        if counted || self.unread {
            let connections = &self.shared.counters.connections;
            self.callers.listener.monitor.count(connections);
        }
        for dialled in &mut self.dialled {
            dialled.unasked |= is_ready();
            if let Some(tls_link) = &dialled.tls_link
                && (is_ready() || tls_link.has_more())
            {
                dialled.hear(&mut self.buffer);
            }
            // Behind the answers, which may have waited while this thread was held up.
            dialled.give_up_silent(now);
        }
        self.callers
            .read_tls_links(is_ready, &mut self.buffer, deliver);
        if readable || self.unread {
            self.unread = self.callers.read_socket(self.acceptor.as_ref(), deliver)?;
        }
        if woken {
            self.flush();
        }
        Ok(())
    }

    /// Which are ready: waker, monitor, listener, each peer's socket and TLS link, the callers' TLS
    /// links.
    fn sleep(&self, timeout: Duration) -> Result<Vec<bool>, NetError> {
        let listener = &self.callers.listener;
        let readable = |file| PollFd::new(file, PollFlags::POLLIN);
        let mut files = Vec::with_capacity(3 + 3 * self.dialled.len());
        files.push(readable(self.wake_end.file()));
        files.push(readable(file(listener.monitor.socket())?));
        files.push(readable(file(&listener.socket)?));
        for dialled in &self.dialled {
            files.push(readable(file(&dialled.socket)?));
            if let Some(tls_link) = &dialled.tls_link {
                let mut wanted = PollFlags::POLLIN;
                let waits = tls_link.is_full() || !dialled.link.outbox.is_empty();
                wanted.set(PollFlags::POLLOUT, waits);
                files.push(PollFd::new(tls_link.file(), wanted));
            }
        }
        let tls_links = self.callers.tls_links.iter();
        files.extend(tls_links.map(|(_, tls_link)| readable(tls_link.file())));
        match ppoll(&mut files, Some(TimeSpec::from_duration(timeout)), None) {
            Ok(_) | Err(Errno::EINTR) => {}
            Err(error) => return Err(io::Error::from(error).into()),
        }
        Ok(files.iter().map(|it| it.any() != Some(false)).collect())
    }

    /// No longer than until a peer is to be refused.
    fn timeout(&self, timeout: Duration) -> Duration {
        let leaves = self.table.iter().filter_map(|entry| entry.leaves_at).min();
        let leaves = leaves.map(|at| at.saturating_duration_since(Instant::now()));
        leaves.map_or(timeout, |leaves| timeout.min(leaves))
    }

    pub(super) fn renew_keys(&mut self) {
        super::stats::count(&self.shared.counters.key_renewals);
        let tls_links = self
            .dialled
            .iter_mut()
            .filter_map(|it| it.tls_link.as_mut());
        tls_links.for_each(TlsLink::renew_keys);
    }

    /// Closes all connections and frees the port.
    pub(super) fn close(&mut self) {
        self.acceptor = None;
        self.dialled.clear();
        self.callers.tls_links.clear();
        self.callers.listener.close();
    }

    /// Hands each peer as much as its connection takes now.
    pub(super) fn flush(&mut self) {
        let now = Instant::now();
        self.follow_table(now);
        for dialled in &mut self.dialled {
            dialled.flush(now);
            if dialled.needs_way_back(now) {
                self.unread |= self.callers.send_back(&dialled.link);
            }
        }
    }
}

#[allow(
    unsafe_code,
    reason = "the crate zmq gives a socket's file as a number"
)]
fn file(socket: &Socket) -> zmq::Result<BorrowedFd<'_>> {
    let number = socket.get_fd()?;
    // SAFETY: libzmq keeps it open as long as the socket, which is borrowed.
    Ok(unsafe { BorrowedFd::borrow_raw(number) })
}
