//! Every bound of this crate, with its unit and reason.

use dctrl_consensus::snapshot::STATE_CHUNK_BYTES_MAX;
pub use dctrl_consensus::snapshot::STATE_CHUNKS_MAX;

/// Memory that an empty batch reserves at most, bytes, however large the last one was.
pub(crate) const BATCH_RESERVED_BYTES_MAX: usize = 16 << 20;

/// Outputs of a block that are stored as one row, bytes. More are cut into pieces.
pub const OUTPUTS_ROW_BYTES_MAX: usize = 1 << 20;

/// Outputs in one piece, bytes; a longer event is a piece of its own. A reader that
/// stops inside a piece reads it again, so it is much shorter than an answer.
pub const OUTPUTS_PIECE_BYTES: usize = 64 << 10;

/// Rows of outputs that stay in memory while readers are in the middle of them.
pub(crate) const OPEN_ROWS_MAX: usize = 4;

/// Frames in one answer of [`Snapshot::frames`](crate::Snapshot::frames).
pub const FRAMES_MAX: usize = 512;

/// Bytes of all frames in one answer, not counting the proof of the last. An answer
/// should fit into one message of the network, 1 MiB. A longer frame is an answer of its own.
pub const FRAMES_BYTES_MAX: usize = 512 * 1024;

/// The most heights that one answer scans. Skipping 20,000 blocks without a match takes five
/// answers, none of which keeps other readers waiting.
pub const FRAMES_HEIGHTS_MAX: u64 = 4_096;

/// Bytes of outputs after which an answer begins no further block.
pub const FRAMES_SCAN_BYTES_MAX: usize = 16 * 1024 * 1024;

/// Changes of membership in one answer.
pub const ROSTER_STEPS_MAX: usize = 256;

/// Bytes of changes of membership in one answer; the last may exceed this by
/// less than 32 KiB.
pub const ROSTER_STEPS_BYTES_MAX: usize = 512 * 1024;

/// Length of every chunk of a state but the last, bytes: one fits into a message between nodes,
/// including its framing.
pub const STATE_CHUNK_BYTES: usize = STATE_CHUNK_BYTES_MAX;

/// Longest key of a state that is taken over, bytes.
pub const STATE_KEY_BYTES_MAX: usize = 4096;

/// Bytes of entries that are written at once while a state is taken over.
pub(crate) const INSTALL_BATCH_BYTES: usize = 1024 * 1024;

/// Bytes of final blocks that a transfer writes at once.
pub(crate) const TRANSFER_BATCH_BYTES: usize = 16 << 20;

/// Bytes of blocks that a transfer holds in memory because they are not final. An epoch orders 48 MiB.
pub(crate) const TRANSFER_TAIL_BYTES_MAX: usize = 256 << 20;

/// States of seals that are kept for peers: the newest, and the one before,
/// which some peer may just be fetching.
pub const EXPORTS_KEPT: usize = 2;

const _: () = assert!(STATE_CHUNK_BYTES > STATE_KEY_BYTES_MAX);
const _: () = assert!(4 * OUTPUTS_PIECE_BYTES <= FRAMES_BYTES_MAX);

/// Segments of the journal that are filled before RocksDB writes its files:
/// what is read again after a crash, and what a flush is worth.
pub(crate) const UNFLUSHED_SEGMENTS_MAX: usize = 8;

/// The default for how many bytes of old blocks are kept. That is years of vending, or minutes
/// under a flood.
pub const HISTORY_BYTES: u64 = 8 << 30;

/// The default length of a journal segment, in bytes.
pub const SEGMENT_BYTES: usize = 32 << 20;

/// Length of a piece of a filter or an index, bytes: as long as a block.
pub(crate) const METADATA_BLOCK_BYTES: usize = 4096;

/// Files that RocksDB keeps open.
pub(crate) const OPEN_FILES_MAX: i32 = 256;

/// RocksDB's own text log: size of a file in bytes, and how many are kept.
pub(crate) const INFO_LOG_BYTES_MAX: usize = 4 * 1024 * 1024;
pub(crate) const INFO_LOG_FILES_MAX: usize = 4;

/// Longest cursor name, bytes.
pub const CURSOR_NAME_BYTES_MAX: usize = 64;
