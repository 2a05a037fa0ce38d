//! What those who ask about one server have not heard of it yet. It is kept apart
//! from the connection, so that nobody waits for who works with that.

use std::{
    net::TcpStream,
    sync::{Arc, Mutex, MutexGuard, PoisonError},
};

use dctrl_client::follow::Waker;

use super::super::Hint;

#[derive(Debug, Default)]
pub(super) struct News(Mutex<Inner>);

#[derive(Debug, Default)]
struct Inner {
    readers: Vec<Reader>,
    /// The present connection, to be waited for.
    stream: Option<Arc<TcpStream>>,
}

#[derive(Debug, Default)]
struct Reader {
    /// The lowest block that may have been shown without what is known of it now.
    missed: Option<u32>,
    hint: Option<Hint>,
    waker: Option<Waker>,
}

impl News {
    /// One more asks about the server; its number.
    pub(super) fn register(&self) -> usize {
        let mut inner = self.lock();
        inner.readers.push(Reader {
            // What happened before is unknown.
            hint: Some(Hint::Gap { topic: "start" }),
            ..Reader::default()
        });
        inner.readers.len() - 1
    }

    /// It wants to be woken when there is a hint.
    pub(super) fn wake(&self, reader: usize, waker: Waker) {
        if let Some(reader) = self.lock().readers.get_mut(reader) {
            reader.waker = Some(waker);
        }
    }

    pub(super) fn take_hint(&self, reader: usize) -> Option<Hint> {
        self.lock().readers.get_mut(reader)?.hint.take()
    }

    pub(super) fn take_missed(&self, reader: usize) -> Option<u32> {
        self.lock().readers.get_mut(reader)?.missed.take()
    }

    pub(super) fn stream(&self) -> Option<Arc<TcpStream>> {
        self.lock().stream.clone()
    }

    /// There is another connection, or none.
    pub(super) fn connected(&self, stream: Option<TcpStream>) {
        let is_open = stream.is_some();
        self.lock().stream = stream.map(Arc::new);
        if is_open {
            // What happened before is unknown.
            self.notify(&Hint::Gap { topic: "server" }, None);
        }
    }

    /// Notifies all. One hint is for all that has happened, since whoever polls sees
    /// everything; a gap weighs more than a block.
    pub(super) fn notify(&self, hint: &Hint, missed: Option<u32>) {
        for reader in &mut self.lock().readers {
            reader.missed = reader.missed.into_iter().chain(missed).min();
            if !matches!(reader.hint, Some(Hint::Gap { .. })) {
                reader.hint = Some(hint.clone());
            }
            if let Some(waker) = &reader.waker {
                waker.wake();
            }
        }
    }

    fn lock(&self) -> MutexGuard<'_, Inner> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
