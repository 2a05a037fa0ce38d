//! The console of a micro-VM: the last of its output, which each reader follows at its own pace.

use std::{collections::VecDeque, sync::Arc};

use bytes::Bytes;
use tokio::{
    runtime::Handle,
    sync::{Mutex, Semaphore, mpsc, watch},
};

use crate::runtimes::{
    Console, RuntimeError, Sandbox,
    addon::Addon,
    limits::{CONSOLES_MAX, LOG_BYTES_MAX, PIECE_BYTES, PIECES_MAX},
};

/// What a new reader gets of the past.
const RECENT_BYTES: u64 = 32 << 10;

pub(crate) struct Tape {
    reel: watch::Sender<Reel>,
    keyboard: mpsc::Sender<Bytes>,
    pub(super) typed: Mutex<mpsc::Receiver<Bytes>>,
    readers: Arc<Semaphore>,
}

#[derive(Default)]
struct Reel {
    last: VecDeque<u8>,
    /// Bytes that were ever written.
    end: u64,
    closed: bool,
}

impl Reel {
    fn start(&self) -> u64 {
        self.end - self.last.len() as u64
    }

    fn since(&self, position: u64) -> impl Iterator<Item = u8> {
        let skipped = position.saturating_sub(self.start()) as usize;
        self.last.range(skipped..).copied()
    }

    /// What a reader at `position` gets next, which it moves on.
    fn next(&self, position: &mut u64) -> Option<Bytes> {
        if *position < self.start() {
            let lost = self.start() - std::mem::replace(position, self.start());
            return Some(note(&format!("{lost} bytes were lost: read faster.")).into());
        }
        let piece: Vec<u8> = self.since(*position).take(PIECE_BYTES).collect();
        *position += piece.len() as u64;
        (!piece.is_empty()).then(|| piece.into())
    }
}

impl Tape {
    pub(crate) fn new() -> Self {
        let (keyboard, typed) = mpsc::channel(PIECES_MAX);
        Self {
            reel: watch::Sender::default(),
            keyboard,
            typed: Mutex::new(typed),
            readers: Arc::new(Semaphore::new(CONSOLES_MAX)),
        }
    }

    pub(super) fn write(&self, bytes: &[u8]) {
        self.reel.send_modify(|reel| {
            reel.last.extend(bytes);
            reel.end += bytes.len() as u64;
            let excess = reel.last.len().saturating_sub(LOG_BYTES_MAX);
            reel.last.drain(..excess);
        });
    }

    /// Adds a line of our own.
    pub(super) fn note(&self, words: &str) {
        self.write(note(words).as_bytes());
    }

    /// No more is written or typed.
    pub(super) fn close(&self) {
        self.reel.send_modify(|reel| reel.closed = true);
        if let Ok(mut typed) = self.typed.try_lock() {
            typed.close();
        }
    }

    pub(crate) fn all(&self) -> Vec<u8> {
        self.reel.borrow().since(0).collect()
    }

    pub(super) fn end(&self) -> u64 {
        self.reel.borrow().end
    }

    pub(super) fn has_since(&self, position: u64, sought: &[u8]) -> bool {
        let written: Vec<u8> = self.reel.borrow().since(position).collect();
        written.windows(sought.len()).any(|it| it == sought)
    }

    async fn play(&self, mut position: u64, reader: &mpsc::Sender<Bytes>) {
        let mut reel = self.reel.subscribe();
        while let Ok(permit) = reader.reserve().await {
            let piece = match reel.wait_for(|it| it.end > position || it.closed).await {
                Ok(reel) => reel.next(&mut position),
                Err(_) => None,
            };
            let Some(piece) = piece else { return };
            permit.send(piece);
        }
    }
}

fn note(words: &str) -> String {
    format!("\r\n[dctrl] {words}\r\n")
}

pub(crate) fn console(addon: Arc<Addon>, runtime: &Handle) -> Result<Console, RuntimeError> {
    if !matches!(addon.spec.sandbox, Sandbox::Machine { .. }) {
        let words = "A container has no console: read its log, or run a command in it.";
        return Err(RuntimeError::Wrong(words.to_owned()));
    }
    let seat = addon
        .tape
        .readers
        .clone()
        .try_acquire_owned()
        .map_err(|_| {
            RuntimeError::Busy(format!(
                "{CONSOLES_MAX} consoles of it are open: close one."
            ))
        })?;
    let (reader, output) = mpsc::channel(PIECES_MAX);
    let input = addon.tape.keyboard.clone();
    let position = addon.tape.end().saturating_sub(RECENT_BYTES);
    runtime.spawn(async move {
        tokio::select! {
            biased;
            () = addon.tape.play(position, &reader) => {}
            () = reader.closed() => {}
            _ = addon.dismissed() => {}
        }
        drop(seat);
    });
    Ok(Console { output, input })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_slow_reader_holds_nothing_up_and_is_told_what_it_lost() {
        let (tape, (reader, mut output)) = (Tape::new(), mpsc::channel(100));
        tape.write(&[b'a'; 1000]);
        tape.write(&vec![b'b'; LOG_BYTES_MAX]);
        tape.close();
        tape.play(0, &reader).await;
        drop(reader);
        let told = output.recv().await.unwrap();
        assert_eq!(told, note("1000 bytes were lost: read faster."));
        let mut rest = Vec::new();
        while let Some(piece) = output.recv().await {
            rest.extend(piece);
        }
        assert!(rest == vec![b'b'; LOG_BYTES_MAX]);
    }
}
