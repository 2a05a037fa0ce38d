//! How the outputs of a block are laid out on disk.
//!
//! Most blocks emit little, and all their leaves are one row under the height. A
//! large block is cut into pieces, so that reading a few of its events never costs
//! the whole block:
//!
//! | key | value |
//! | --- | --- |
//! | height | [`IN_PIECES`], then the number of leaves |
//! | height, [`TOPICS`], last sub-index of a piece | the topics that occur in the piece |
//! | height, [`PIECE`], last sub-index of a piece | its leaves, each followed by its Merkle path |
//!
//! Neighbouring leaves share most of their path, so a path is stored as one byte that
//! counts the digests at its end that it shares with the path before, and the other
//! digests. The first path of a piece shares nothing.
//!
//! Earlier releases stored every block as one row, so such a row can be large, too.

use std::collections::BTreeSet;

use dctrl_consensus::{Digest, merkle};
use dctrl_proto::{topic::matches_any, v1::BusBody};
use prost::Message;

use crate::columns::{self, number_key};
use crate::error::{StoreError, damaged};
use crate::leaves;
use crate::limits::{OUTPUTS_PIECE_BYTES, OUTPUTS_ROW_BYTES_MAX};
use crate::snapshot::Snapshot;

/// Marks a block that is stored in pieces. No row of leaves begins with this count.
const IN_PIECES: [u8; 4] = [u8::MAX; 4];
/// Pieces sort first, so that listing topics never runs into a long piece of the same block.
const PIECE: u8 = 1;
const TOPICS: u8 = 2;

/// The one field of a `BusBody` that decides who gets it.
#[derive(Clone, PartialEq, Message)]
struct Topic {
    #[prost(string, tag = "1")]
    topic: String,
}

/// The topic of a leaf; `None` if the leaf is not a `BusBody`.
pub(crate) fn topic(leaf: &[u8]) -> Option<String> {
    Topic::decode(leaf).ok().map(|body| body.topic)
}

/// Calls `put` with the key and value of each row that holds these leaves.
pub(crate) fn write(height: u64, all: &[Vec<u8>], mut put: impl FnMut(&[u8], &[u8])) {
    if all.iter().map(Vec::len).sum::<usize>() <= OUTPUTS_ROW_BYTES_MAX {
        return put(&number_key(height), &leaves::encode(all));
    }
    let count = leaves::length(all.len());
    put(&number_key(height), &[IN_PIECES, count].concat());
    let tree = merkle::Tree::new(all);
    let mut first = 0;
    while first < all.len() {
        let piece = next_piece(&all[first..]);
        let last = u32::from_be_bytes(leaves::length(first + piece.len() - 1));
        let topics: BTreeSet<String> = piece.iter().filter_map(|leaf| topic(leaf)).collect();
        let topics: Vec<String> = topics.into_iter().collect();
        put(&key(height, TOPICS, last), &leaves::encode(&topics));
        put(&key(height, PIECE, last), &encode(piece, first, &tree));
        first += piece.len();
    }
}

/// As many leaves as fit into a piece, and at least one.
fn next_piece(rest: &[Vec<u8>]) -> &[Vec<u8>] {
    let mut bytes = 0;
    let fitting = rest.iter().take_while(|leaf| {
        bytes += leaf.len();
        bytes <= OUTPUTS_PIECE_BYTES
    });
    &rest[..fitting.count().max(1)]
}

fn encode(piece: &[Vec<u8>], first: usize, tree: &merkle::Tree) -> Vec<u8> {
    let (mut paths, mut before) = (Vec::new(), Vec::new());
    for index in first..first + piece.len() {
        let path = tree.proof(index);
        let pairs = path.iter().rev().zip(before.iter().rev());
        let shared = pairs.take_while(|(one, other)| one == other).count();
        // A path has at most 32 digests.
        let mut stored = vec![u8::try_from(shared).unwrap_or(u8::MAX)];
        stored.extend(path[..path.len() - shared].iter().flat_map(|it| it.0));
        paths.push(stored);
        before = path;
    }
    let parts = piece.iter().zip(&paths).flat_map(<[_; 2]>::from);
    leaves::encode(&parts.collect::<Vec<_>>())
}

/// A leaf with its Merkle path.
pub(crate) type Proven<'p> = (&'p [u8], Vec<Digest>);

/// The leaves of a piece; `None` if the row is not a piece.
pub(crate) fn decode(piece: &[u8]) -> Option<Vec<Proven<'_>>> {
    let parts = leaves::decode(piece)?;
    let (pairs, []) = parts.as_chunks::<2>() else {
        return None;
    };
    let mut found: Vec<Proven<'_>> = Vec::with_capacity(pairs.len());
    for [leaf, stored] in pairs {
        let (shared, own) = stored.split_first()?;
        let (own, []) = own.as_chunks::<32>() else {
            return None;
        };
        let before = found.last().map_or(&[][..], |(_, path)| path);
        let shared = &before[before.len().checked_sub(usize::from(*shared))?..];
        let path = own
            .iter()
            .copied()
            .map(Digest)
            .chain(shared.iter().copied());
        found.push((*leaf, path.collect()));
    }
    Some(found)
}

/// The number of leaves, if this row says that its block is stored in pieces.
pub(crate) fn count_in_pieces(row: &[u8]) -> Option<u32> {
    let count = row.strip_prefix(&IN_PIECES)?;
    Some(u32::from_be_bytes(count.try_into().ok()?))
}

fn key(height: u64, kind: u8, last: u32) -> Vec<u8> {
    [&number_key(height)[..], &[kind], &last.to_be_bytes()].concat()
}

impl Snapshot<'_> {
    /// Everything that a block emitted, in order.
    ///
    /// # Errors
    /// If the disk cannot be read or holds invalid data.
    pub fn outputs(&self, height: u64) -> Result<Option<Vec<Vec<u8>>>, StoreError> {
        let broken = || damaged(columns::OUTPUTS, height);
        let Some(row) = self.read(columns::OUTPUTS, &number_key(height))? else {
            return Ok(None);
        };
        let Some(count) = count_in_pieces(&row) else {
            let all = leaves::decode(&row).ok_or_else(broken)?;
            return Ok(Some(all.into_iter().map(<[u8]>::to_vec).collect()));
        };
        let mut all = Vec::new();
        for listed in self.pieces(height, 0) {
            let piece = self.piece(height, listed?.0)?;
            let proven = decode(&piece).ok_or_else(broken)?;
            all.extend(proven.into_iter().map(|(leaf, _)| leaf.to_vec()));
        }
        if all.len() != count as usize {
            return Err(broken());
        }
        Ok(Some(all))
    }

    /// The events of a block whose topic matches one of `topics`, whether or not it is final yet.
    ///
    /// # Errors
    /// If the block is not kept any more, the disk cannot be read, or it holds invalid data.
    pub fn events(&self, height: u64, topics: &[String]) -> Result<Vec<BusBody>, StoreError> {
        let Some(all) = self.outputs(height)? else {
            let first = self.first_block()?;
            return Err(StoreError::Pruned { first });
        };
        let is_wanted = |leaf: &&Vec<u8>| topic(leaf).is_some_and(|it| matches_any(topics, &it));
        let decode = |leaf: &Vec<u8>| BusBody::decode(leaf.as_slice());
        let events: Result<_, _> = all.iter().filter(is_wanted).map(decode).collect();
        events.map_err(|_| damaged(columns::OUTPUTS, height))
    }

    /// Lists the pieces of a block, beginning with the one that holds the leaf `from`:
    /// the last sub-index and the encoded topics of each.
    pub(crate) fn pieces(
        &self,
        height: u64,
        from: u32,
    ) -> impl Iterator<Item = Result<(u32, Box<[u8]>), StoreError>> {
        let end = Some(key(height, TOPICS + 1, 0));
        let rows = self.entries(columns::OUTPUTS, &key(height, TOPICS, from), end);
        rows.map(move |row| {
            let (key, topics) = row?;
            let last = key.last_chunk().copied().map(u32::from_be_bytes);
            let last = last.ok_or_else(|| damaged(columns::OUTPUTS, height))?;
            Ok((last, topics))
        })
    }

    /// The piece that ends with the leaf `last`.
    pub(crate) fn piece(&self, height: u64, last: u32) -> Result<Vec<u8>, StoreError> {
        let piece = self.read(columns::OUTPUTS, &key(height, PIECE, last))?;
        piece.ok_or_else(|| damaged(columns::OUTPUTS, height))
    }
}
