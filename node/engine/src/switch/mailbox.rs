//! Hands the messages of a switch to other threads, so that no peer can crowd out another.

use std::{
    collections::BTreeMap,
    sync::{Arc, Condvar, Mutex, PoisonError},
    thread::{self, JoinHandle},
    time::Duration,
};

use dctrl_consensus::PublicKey;
use dctrl_net::gossip::{Outlet, To};
use dctrl_store::Store;

use super::{serve, wire::Body};

/// Holds each peer's latest message of each kind. All are repeated if they get lost.
#[derive(Clone, Default)]
pub(super) struct Mailbox(Arc<(Mutex<Contents>, Condvar)>);

#[derive(Default)]
struct Contents {
    messages: BTreeMap<(PublicKey, u8), Vec<u8>>,
    is_closed: bool,
}

impl Mailbox {
    fn change(&self, change: impl FnOnce(&mut Contents)) {
        change(&mut self.0.0.lock().unwrap_or_else(PoisonError::into_inner));
        self.0.1.notify_one();
    }

    pub(super) fn put(&self, from: PublicKey, frame: Vec<u8>) {
        if let Some(kind) = Body::kind(&frame) {
            self.change(|it| drop(it.messages.insert((from, kind), frame)));
        }
    }

    pub(super) fn close(&self) {
        self.change(|it| it.is_closed = true);
    }

    /// Waits up to `timeout` for messages. `None` once it is closed.
    pub(super) fn take(&self, timeout: Duration) -> Option<Vec<(PublicKey, Body)>> {
        let contents = self.0.0.lock().unwrap_or_else(PoisonError::into_inner);
        let is_idle = |it: &mut Contents| it.messages.is_empty() && !it.is_closed;
        let waited = self.0.1.wait_timeout_while(contents, timeout, is_idle);
        let mut contents = waited.unwrap_or_else(PoisonError::into_inner).0;
        let frames = std::mem::take(&mut contents.messages).into_iter();
        let is_open = !contents.is_closed;
        drop(contents);
        let read = |((from, _), frame): (_, Vec<u8>)| Some((from, Body::read(&frame)?));
        is_open.then(|| frames.filter_map(read).collect())
    }
}

/// Answers waiting nodes on a thread of its own, which starts with the first message.
pub(crate) struct Server {
    store: Store,
    outlet: Outlet,
    mailbox: Mailbox,
    thread: Option<JoinHandle<()>>,
}

impl Server {
    pub(crate) fn new(store: Store, outlet: Outlet) -> Self {
        Self {
            store,
            outlet,
            mailbox: Mailbox::default(),
            thread: None,
        }
    }

    pub(crate) fn put(&mut self, from: PublicKey, frame: Vec<u8>) {
        self.mailbox.put(from, frame);
        if self.thread.is_none() {
            let (store, outlet) = (self.store.clone(), self.outlet.clone());
            let (mailbox, thread) = (self.mailbox.clone(), thread::Builder::new());
            let thread = thread.name("switch-server".to_owned());
            // If there is no thread to be had, the next message tries again.
            self.thread = thread.spawn(move || run(&store, &outlet, &mailbox)).ok();
        }
    }
}

fn run(store: &Store, outlet: &Outlet, mailbox: &Mailbox) {
    while let Some(messages) = mailbox.take(Duration::from_secs(3600)) {
        for (from, message) in messages {
            match serve::answer(store, message) {
                Ok(Some(answer)) => outlet.send(To::One(from), &answer.frame()),
                Ok(None) => {}
                Err(error) => tracing::error!(%error, "a waiting node cannot be answered"),
            }
        }
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        self.mailbox.close();
        drop(self.thread.take().map(JoinHandle::join));
    }
}
