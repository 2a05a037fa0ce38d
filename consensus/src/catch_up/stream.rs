//! What one peer has sent of its stream of blocks.

use bytes::{Buf, Bytes, BytesMut};

use crate::id::Timestamp;
use crate::limits::SECOND;
use crate::message::{BlockRequest, Blocks};

/// For how long a peer is the last choice after a block that did not hold.
const DISTRUST: u64 = 600 * SECOND;

#[derive(Debug, Default)]
pub(super) struct Stream {
    /// The block that the buffer begins with.
    index: u64,
    buffer: BytesMut,
    is_asked: bool,
    distrusted_until: Timestamp,
    /// The last block that it was asked for early, because it offered it.
    pub(super) offered: u64,
}

impl Stream {
    pub(super) fn index(&self) -> u64 {
        self.index
    }

    /// The question for the block `next`, which goes on where the stream has ended if it can.
    pub(super) fn ask(&mut self, next: u64) -> BlockRequest {
        if self.index != next {
            (self.index, self.buffer) = (next, BytesMut::new());
        }
        self.is_asked = true;
        BlockRequest {
            index: next,
            offset: self.buffer.len() as u64,
        }
    }

    /// Whether the part is the one asked for. There is one answer for each question, so nobody fills
    /// the buffer unasked.
    pub(super) fn take(&mut self, part: &Blocks) -> bool {
        let fits = self.is_asked
            && part.index == self.index
            && part.offset == self.buffer.len() as u64
            && !part.bytes.is_empty();
        if fits {
            self.buffer.extend_from_slice(&part.bytes);
            self.is_asked = false;
        }
        fits
    }

    /// Whether the peer was asked for the block that it says is gone.
    pub(super) fn gone(&mut self, index: u64) -> bool {
        self.index == index && std::mem::take(&mut self.is_asked)
    }

    pub(super) fn distrust(&mut self, now: Timestamp) {
        (self.buffer, self.is_asked) = (BytesMut::new(), false);
        self.distrusted_until = now.after(DISTRUST);
    }

    /// How many more answers of this size the peer says the block `next` takes; 0 if it has not said.
    pub(super) fn answers_left(&self, next: u64, room: usize, now: Timestamp) -> usize {
        if now < self.distrusted_until {
            return usize::MAX;
        }
        let length = self.length().filter(|_| self.index == next);
        length.map_or(0, |it| it.saturating_sub(self.buffer.len()) / room.max(1))
    }

    /// The length of the first block.
    pub(super) fn length(&self) -> Option<usize> {
        usize::try_from(u32::from_be_bytes(*self.buffer.first_chunk()?)).ok()
    }

    pub(super) fn holds_block(&self) -> bool {
        self.length().is_some_and(|it| self.buffer.len() - 4 >= it)
    }

    /// Takes the first block out, if it is whole.
    pub(super) fn next_block(&mut self) -> Option<Bytes> {
        let length = self.length().filter(|_| self.holds_block())?;
        self.buffer.advance(4);
        self.index += 1;
        Some(self.buffer.split_to(length).freeze())
    }
}
