//! Read access to the blocks that a node has stored.

use dctrl_consensus::RestoreError;

/// Blocks on a disk, as they were at one moment.
pub trait History {
    /// Why the disk cannot be read.
    type Error;

    /// The last block that was executed; 0 for none.
    ///
    /// # Errors
    /// If the disk cannot be read.
    fn height(&self) -> Result<u64, Self::Error>;

    /// The first height whose block is kept; more than [`History::height`]
    /// if the state was just taken over from peers.
    ///
    /// # Errors
    /// See [`History::height`].
    fn first_block(&self) -> Result<u64, Self::Error>;

    /// The last height with a certificate; 0 for none.
    ///
    /// # Errors
    /// See [`History::height`].
    fn final_height(&self) -> Result<u64, Self::Error>;

    /// The encoded header of a block.
    ///
    /// # Errors
    /// See [`History::height`].
    fn header(&self, height: u64) -> Result<Option<Vec<u8>>, Self::Error>;

    /// The encoded `BlockPayload` of a block.
    ///
    /// # Errors
    /// See [`History::height`].
    fn block(&self, height: u64) -> Result<Option<Vec<u8>>, Self::Error>;

    /// The encoded certificate of a block.
    ///
    /// # Errors
    /// See [`History::height`].
    fn certificate(&self, height: u64) -> Result<Option<Vec<u8>>, Self::Error>;
}

/// Why the stored data cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum Unusable<E> {
    /// The disk cannot be read.
    #[error(transparent)]
    Disk(#[from] E),
    /// The stored block is invalid.
    #[error("block {height} is damaged: {reason}")]
    Block {
        /// Its height.
        height: u64,
        /// What is wrong.
        reason: String,
    },
    /// The core cannot be restored from its log.
    #[error("the consensus log cannot be replayed: {0}")]
    Log(RestoreError),
}
