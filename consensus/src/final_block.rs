//! A final block with its certificate, as it travels between nodes.

use bytes::Bytes;

use crate::block::{Block, Transaction};
use crate::certificate::Certificate;
use crate::codec::{DecodeError, Reader, Writer};
use crate::id::Digest;
use crate::limits::Limits;
use crate::merkle;
use crate::message::{Blocks, Message};

/// A block with the proof that it is final.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FinalBlock {
    /// The header and a quorum's signatures.
    pub certificate: Certificate,
    /// The transactions, whose root the header names.
    pub transactions: Vec<Bytes>,
}

/// Why a peer's block is rejected.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, thiserror::Error)]
pub enum BlockProblem {
    /// Its bytes do not decode as a block.
    #[error("its bytes are no block")]
    Malformed,
    /// It is unusually long, and too few peers have said so yet.
    #[error("it is longer than a block may be")]
    TooLarge,
    /// It is not the one that was asked for.
    #[error("it is not the one that was asked for")]
    OtherBlock,
    /// Its certificate proves nothing under the roster of the epoch.
    #[error("its certificate does not hold")]
    Certificate,
    /// The transactions are not those that were certified.
    #[error("its transactions are not the certified ones")]
    Payload,
}

impl FinalBlock {
    /// The canonical encoding: length, certificate, transactions.
    #[must_use]
    pub fn encode(&self) -> Vec<u8> {
        let payload: usize = self.transactions.iter().map(|each| each.len() + 4).sum();
        let mut out = Writer::with_capacity(payload + 1024);
        out.blob(&self.certificate.encode());
        out.count(self.transactions.len());
        for transaction in &self.transactions {
            out.blob(transaction);
        }
        let body = out.finish();
        let mut framed = Writer::with_capacity(body.len() + 4);
        framed.blob(&body);
        framed.finish()
    }

    /// Reads a body, without its length.
    pub(crate) fn decode(body: Bytes, limits: &Limits) -> Result<Self, DecodeError> {
        let transactions_max = body.len() / 4;
        let mut input = Reader::new(body);
        let certificate = Certificate::decode(&input.blob("a certificate", 1 << 16)?)?;
        let count = input.count("block transactions", transactions_max)?;
        let mut transactions = Vec::new();
        for _ in 0..count {
            transactions.push(input.blob("transaction_bytes_max", limits.transaction_bytes_max)?);
        }
        input.end()?;
        Ok(Self {
            certificate,
            transactions,
        })
    }

    /// The block as execution takes it, if its payload is the certified one.
    pub(crate) fn into_block(self) -> Result<Block, BlockProblem> {
        let header = self.certificate.header;
        if merkle::root(&self.transactions) != header.payload_root {
            return Err(BlockProblem::Payload);
        }
        let transaction = |bytes| Transaction {
            bytes,
            origin: None,
        };
        Ok(Block {
            epoch: header.epoch,
            index: header.index,
            round: header.round,
            time: header.time,
            transactions: self.transactions.into_iter().map(transaction).collect(),
            pieces: Vec::new(),
            payload_root: header.payload_root,
            seals: header.next_roster != Digest::ZERO,
        })
    }
}

/// The answer to [`Output::ServeBlocks`](crate::Output::ServeBlocks), as one encoded message: the
/// part of the block stream from `offset` on. `blocks` are the final ones from `index` on,
/// ascending without gaps; as many are taken from the iterator as fill `room` bytes.
#[must_use]
pub fn blocks_answer(
    index: u64,
    offset: u64,
    blocks: impl IntoIterator<Item = FinalBlock>,
    room: usize,
) -> Bytes {
    let mut skip = usize::try_from(offset).unwrap_or(usize::MAX);
    let mut bytes = Vec::new();
    for block in blocks {
        let encoded = block.encode();
        let part = encoded.get(skip..).unwrap_or_default();
        skip = skip.saturating_sub(encoded.len());
        bytes.extend_from_slice(&part[..part.len().min(room - bytes.len())]);
        if bytes.len() == room {
            break;
        }
    }
    let bytes = Bytes::from(bytes);
    Message::Blocks(Blocks {
        index,
        offset,
        bytes,
    })
    .encode()
}
