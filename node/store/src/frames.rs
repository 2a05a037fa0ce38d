//! Certified frames for subscribers, from what is on disk.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};

use dctrl_consensus::{Digest, merkle};
use dctrl_proto::topic::matches_any;
use dctrl_proto::v1::{BusFrame, MerkleProof};
use prost::Message;

use crate::columns::{self, number_key};
use crate::error::{StoreError, damaged};
use crate::limits::{
    FRAMES_BYTES_MAX, FRAMES_HEIGHTS_MAX, FRAMES_MAX, FRAMES_SCAN_BYTES_MAX, OPEN_ROWS_MAX,
};
use crate::snapshot::Snapshot;
use crate::{leaves, outputs};

/// An answer of [`Snapshot::frames`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Frames {
    /// Ascending by height and sub-index.
    pub frames: Vec<BusFrame>,
    /// All matching frames up to and including this height are in this answer
    /// or lie before the position that was asked for.
    pub covered_height: u64,
    /// There may be more. Ask again from the last frame, or where there is
    /// none from the end of `covered_height`.
    pub more: bool,
    /// The first height whose frames are kept.
    pub first_height: u64,
    /// Bytes of outputs that were read from the database for this answer.
    pub read_bytes: usize,
}

/// The row that holds all leaves of a block, and their tree once a frame has needed it.
struct Row {
    height: u64,
    value: Vec<u8>,
    tree: OnceLock<merkle::Tree>,
}

/// Rows in which an answer has ended, most recent last. The next answer goes on
/// without reading and hashing them again.
#[derive(Default)]
pub(crate) struct OpenRows(Mutex<VecDeque<Arc<Row>>>);

impl OpenRows {
    fn find(&self, height: u64) -> Option<Arc<Row>> {
        self.lock().iter().find(|row| row.height == height).cloned()
    }

    fn keep(&self, row: Arc<Row>) {
        self.close(row.height);
        let mut rows = self.lock();
        rows.push_back(row);
        if rows.len() > OPEN_ROWS_MAX {
            rows.pop_front();
        }
    }

    fn close(&self, height: u64) {
        self.lock().retain(|row| row.height != height);
    }

    fn lock(&self) -> MutexGuard<'_, VecDeque<Arc<Row>>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// One answer while it grows.
struct Answer<'q> {
    topics: &'q [String],
    frames_max: usize,
    frames: Vec<BusFrame>,
    bytes: usize,
    read_bytes: usize,
}

/// The block that an answer is reading.
struct Block {
    height: u64,
    /// The first sub-index after the position that was asked for.
    from: u32,
    /// Read with the first frame.
    certificate: Option<Vec<u8>>,
}

impl Snapshot<'_> {
    /// Frames after the position `after` (height, sub-index) whose topic
    /// matches one of `topics` (see [`dctrl_proto::topic`]; none means all),
    /// at most `frames_max` and [`FRAMES_MAX`]. Only final heights have
    /// frames. The position (0, 0) is before all of them.
    ///
    /// Each answer reads a bounded part of the disk; see [`Frames::more`]. Of a large
    /// block it reads only the pieces that hold one of the topics.
    ///
    /// # Errors
    /// If frames after the position are not kept any more, or if the disk cannot be read or holds
    /// invalid data.
    pub fn frames(
        &self,
        after: (u64, u32),
        topics: &[String],
        frames_max: usize,
    ) -> Result<Frames, StoreError> {
        let final_height = self.final_height()?;
        let kept = self.first_block()?;
        if after.0.saturating_add(1) < kept {
            return Err(StoreError::Pruned { first: kept });
        }
        let (next, from) = match after.1.checked_add(1) {
            Some(from) => (after.0, from),
            None => (after.0.saturating_add(1), 0),
        };
        let first = next.max(kept);
        if first > final_height {
            return Ok(Frames {
                covered_height: final_height,
                first_height: kept,
                ..Frames::default()
            });
        }
        let last = final_height.min(first.saturating_add(FRAMES_HEIGHTS_MAX - 1));
        let mut answer = Answer {
            topics,
            frames_max: frames_max.clamp(1, FRAMES_MAX),
            frames: Vec::new(),
            bytes: 0,
            read_bytes: 0,
        };
        let mut covered = first - 1;
        while covered < last && answer.read_bytes <= FRAMES_SCAN_BYTES_MAX {
            let height = covered + 1;
            let mut block = Block {
                height,
                from: if height == next { from } else { 0 },
                certificate: None,
            };
            if !self.add_block(&mut answer, &mut block)? {
                break;
            }
            covered = height;
        }
        Ok(Frames {
            frames: answer.frames,
            covered_height: covered,
            more: covered < final_height,
            first_height: kept,
            read_bytes: answer.read_bytes,
        })
    }

    /// Adds the matching frames of a block; false if the answer was full before its end.
    fn add_block(&self, answer: &mut Answer<'_>, block: &mut Block) -> Result<bool, StoreError> {
        let (height, open) = (block.height, self.store().open_rows());
        let row = match open.find(height) {
            Some(row) => row,
            None => {
                let value = self.read(columns::OUTPUTS, &number_key(height))?;
                let value = value.ok_or_else(|| block.damaged())?;
                answer.read_bytes += value.len();
                if let Some(count) = outputs::count_in_pieces(&value) {
                    return self.add_pieces(answer, block, count);
                }
                let tree = OnceLock::new();
                Arc::new(Row {
                    height,
                    value,
                    tree,
                })
            }
        };
        let whole = self.add_row(answer, block, &row)?;
        if whole {
            open.close(height);
        } else {
            open.keep(row);
        }
        Ok(whole)
    }

    fn add_row(
        &self,
        answer: &mut Answer<'_>,
        block: &mut Block,
        row: &Row,
    ) -> Result<bool, StoreError> {
        let all = leaves::decode(&row.value).ok_or_else(|| block.damaged())?;
        let count = u32::try_from(all.len()).map_err(|_| block.damaged())?;
        for (index, leaf) in all.iter().enumerate().skip(block.from as usize) {
            let tree = || row.tree.get_or_init(|| merkle::Tree::new(&all));
            if !self.add_leaf(answer, block, leaf, count, || tree().proof(index))? {
                return Ok(false);
            }
        }
        Ok(true)
    }

    fn add_pieces(
        &self,
        answer: &mut Answer<'_>,
        block: &mut Block,
        count: u32,
    ) -> Result<bool, StoreError> {
        let mut next = block.from;
        for listed in self.pieces(block.height, block.from) {
            let (last, topics) = listed?;
            answer.read_bytes += topics.len();
            let topics = leaves::decode(&topics).ok_or_else(|| block.damaged())?;
            let wanted = |topic: &&[u8]| answer.wants(&String::from_utf8_lossy(topic));
            if topics.iter().any(wanted) {
                if !answer.has_room(0) {
                    return Ok(false);
                }
                let piece = self.piece(block.height, last)?;
                answer.read_bytes += piece.len();
                let proven = outputs::decode(&piece).ok_or_else(|| block.damaged())?;
                let passed = proven.len().checked_sub((last - next) as usize + 1);
                let passed = passed.ok_or_else(|| block.damaged())?;
                for (leaf, path) in proven.into_iter().skip(passed) {
                    if !self.add_leaf(answer, block, leaf, count, || path)? {
                        return Ok(false);
                    }
                }
            }
            next = last.saturating_add(1);
        }
        if next < count {
            return Err(block.damaged());
        }
        Ok(true)
    }

    /// Adds the frame of a leaf if its topic matches; false if there is no room for it.
    fn add_leaf(
        &self,
        answer: &mut Answer<'_>,
        block: &mut Block,
        leaf: &[u8],
        leaf_count: u32,
        path: impl FnOnce() -> Vec<Digest>,
    ) -> Result<bool, StoreError> {
        if !answer.wants(&outputs::topic(leaf).ok_or_else(|| block.damaged())?) {
            return Ok(true);
        }
        if !answer.has_room(leaf.len()) {
            return Ok(false);
        }
        if block.certificate.is_none() {
            block.certificate = self.certificate(block.height)?;
        }
        let missing = || damaged(columns::CERTIFICATES, block.height);
        let frame = BusFrame {
            body: leaf.to_vec(),
            proof: Some(MerkleProof {
                leaf_count,
                path: path().iter().map(|digest| digest.0.to_vec()).collect(),
            }),
            certificate: block.certificate.clone().ok_or_else(missing)?,
        };
        answer.bytes += frame.encoded_len();
        answer.frames.push(frame);
        Ok(true)
    }
}

impl Answer<'_> {
    fn wants(&self, topic: &str) -> bool {
        matches_any(self.topics, topic)
    }

    /// The first frame always has room, however long its leaf is.
    fn has_room(&self, leaf_bytes: usize) -> bool {
        self.frames.is_empty()
            || self.frames.len() < self.frames_max && self.bytes + leaf_bytes <= FRAMES_BYTES_MAX
    }
}

impl Block {
    fn damaged(&self) -> StoreError {
        damaged(columns::OUTPUTS, self.height)
    }
}
