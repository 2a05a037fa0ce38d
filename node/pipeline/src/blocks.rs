//! Final blocks for a node that was away: read from the disk, and sent as
//! consensus encodes them.

use std::collections::VecDeque;

use bytes::Bytes;
use dctrl_consensus::{
    Certificate, FinalBlock, Message,
    message::{self, Blocks, BlocksGone},
};
use dctrl_proto::v1::BlockPayload;
use prost::Message as _;

use crate::{History, Unusable};

/// Long blocks that stay in memory while peers fetch them.
const LONG_BLOCKS_MAX: usize = 4;

/// Serves blocks like [`serve_blocks`], but reads a block that is longer than an
/// answer only once, not again for each of its parts.
#[derive(Debug, Default)]
pub struct BlockServer {
    /// Encoded, by height; the most recently used is last.
    long: VecDeque<(u64, Bytes)>,
}

impl BlockServer {
    /// The part of the blocks' stream from `index` on that begins at `offset`.
    ///
    /// # Errors
    /// If the disk cannot be read or holds invalid data.
    pub fn answer<H: History>(
        &mut self,
        history: &H,
        index: u64,
        offset: u64,
        room: usize,
    ) -> Result<Bytes, Unusable<H::Error>> {
        let kept = self.long.iter().position(|(height, _)| *height == index);
        let block = match kept.and_then(|at| self.long.remove(at)) {
            Some((_, block)) => block,
            None => final_block(history, index)?.map_or_else(Bytes::new, |it| it.encode().into()),
        };
        let start = usize::try_from(offset).unwrap_or(usize::MAX);
        if block.len() <= room || start >= block.len() {
            return serve_blocks(history, index, offset, room);
        }
        let end = block.len().min(start + room);
        let bytes = block.slice(start..end);
        if end < block.len() {
            self.long.push_back((index, block));
            if self.long.len() > LONG_BLOCKS_MAX {
                self.long.pop_front();
            }
        }
        let part = Blocks {
            index,
            offset,
            bytes,
        };
        Ok(Message::Blocks(part).encode())
    }
}

/// The part of the blocks' stream from `index` on that begins at `offset`.
///
/// # Errors
/// If the disk cannot be read or holds invalid data.
pub fn serve_blocks<H: History>(
    history: &H,
    index: u64,
    offset: u64,
    room: usize,
) -> Result<Bytes, Unusable<H::Error>> {
    // Of very old blocks only the header is kept; and what comes behind the
    // state that was taken over begins with that.
    let first = history.first_block()?;
    if index < first || history.block(index)?.is_none() {
        return Ok(Message::BlocksGone(BlocksGone { index, first }).encode());
    }
    let mut failed = None;
    let blocks = (index..=history.final_height()?).map_while(|height| {
        final_block(history, height).unwrap_or_else(|error| {
            failed = Some(error);
            None
        })
    });
    let answer = message::blocks_answer(index, offset, blocks, room);
    match failed {
        Some(error) => Err(error),
        None => Ok(answer),
    }
}

fn final_block<H: History>(
    history: &H,
    height: u64,
) -> Result<Option<FinalBlock>, Unusable<H::Error>> {
    let damaged = |reason: String| Unusable::Block { height, reason };
    let (certificate, payload) = (history.certificate(height)?, history.block(height)?);
    let Some((certificate, payload)) = certificate.zip(payload) else {
        return Ok(None);
    };
    let certificate = Certificate::decode(&certificate).map_err(|it| damaged(it.to_string()))?;
    let payload = BlockPayload::decode(&payload[..]).map_err(|it| damaged(it.to_string()))?;
    let transactions = payload.transactions.into_iter().map(Bytes::from).collect();
    Ok(Some(FinalBlock {
        certificate,
        transactions,
    }))
}
