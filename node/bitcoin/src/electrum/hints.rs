//! A server's notices as hints.

use std::{os::fd::AsRawFd, sync::Arc, time::Duration};

use dctrl_client::follow::Bell;

use super::{
    super::{ChainError, Hint},
    link::{Link, Tended},
};

/// How long to wait before a lost connection is made again.
const REOPEN_DELAY: Duration = Duration::from_secs(2);
/// While others work with the server they hear what it says; then it is listened to.
const BUSY_DELAY: Duration = Duration::from_millis(100);
/// A server that slows down is checked this often.
const SLOW_DELAY: Duration = Duration::from_secs(1);
/// Silence after which the server is asked for a sign of life.
const LISTEN_MAX: Duration = Duration::from_secs(60);

/// A subscription to an Electrum server's notifications.
#[derive(Debug)]
pub struct ElectrumHints {
    link: Arc<Link>,
    reader: usize,
    bell: Bell,
}

impl ElectrumHints {
    pub(super) fn new(link: Arc<Link>, reader: usize) -> Result<Self, ChainError> {
        let bell = Bell::new()
            .map_err(|error| ChainError::Unreachable(format!("too many open files: {error}")))?;
        link.news.wake(reader, bell.waker());
        Ok(Self { link, reader, bell })
    }

    pub(crate) fn waker(&self) -> Box<dyn Fn() + Send> {
        let waker = self.bell.waker();
        Box::new(move || waker.wake())
    }

    pub(crate) fn next(&mut self, timeout: Duration) -> Option<Hint> {
        if let Some(hint) = self.link.news.take_hint(self.reader) {
            return Some(hint);
        }
        let (wait, listens) = match self.link.tend() {
            Ok(Tended::Done) => (LISTEN_MAX, true),
            Ok(Tended::More) => (Duration::ZERO, false),
            Ok(Tended::Slow) => (SLOW_DELAY, true),
            Ok(Tended::Busy) => (BUSY_DELAY, false),
            Err(error) => {
                let url = self.link.url();
                tracing::debug!(url, %error, "no notices");
                (REOPEN_DELAY, false)
            }
        };
        self.wait(wait.min(timeout), listens);
        self.link.news.take_hint(self.reader)
    }

    /// Until somebody wakes this, or the server says something.
    fn wait(&self, wait: Duration, listens: bool) {
        let stream = self.link.news.stream().filter(|_| listens);
        let stream = stream.as_ref().map(|one| {
            let descriptor = one.as_raw_fd();
            zmq::PollItem::from_fd(descriptor, zmq::POLLIN)
        });
        let mut items: Vec<zmq::PollItem<'_>> = stream.into_iter().collect();
        items.push(self.bell.poll_item());
        let millis = i64::try_from(wait.as_millis()).unwrap_or(i64::MAX);
        // A signal during the wait is no notice.
        let _ = zmq::poll(&mut items, millis);
        self.bell.take();
    }
}
