//! Stores a node's consensus records, blocks and state on disk.
//!
//! A journal holds the consensus records and the blocks; one RocksDB holds
//! headers, outputs and certificates, the ledger's state, and the cursors of
//! followers, and knows where in the journal the blocks are. A [`Batch`]
//! collects all that changes together and [`Store::commit`] writes it to the
//! journal as one synced write, so after a crash either all of it is there or
//! nothing; RocksDB needs no log of its own. A [`Snapshot`] reads all of it
//! at one height.
//!
//! Invariants. Record numbers, executed heights and certificates have no gaps: a batch that would
//! make one is refused whole. What `commit` returned `Ok` for survives a power cut. After a failed
//! write nothing is accepted until the folder is reopened. A torn last write is normal after a
//! power cut and is dropped; earlier damage prevents the store from opening.
//!
//! Integrity of single values rests on RocksDB: every block of a file and every
//! entry of the write-ahead log has a checksum, which is verified on each
//! read. Whether a whole value is the right one is shown by hash chains above
//! this crate: headers name each other, certificates sign them, and the state
//! digest covers the state.
//!
//! [`Store::checkpoint`] keeps the state at the end of an epoch for peers to fetch, and
//! [`Store::install`] installs a state fetched from a peer. Blocks of a retired protocol version
//! cannot be executed, so a [`Transfer`] copies them together with a [`StateFile`].
//!
//! An open store can be paused for a backup ([`Store::hold`]).
//!
//! A closed store can be checked as a whole ([`check`]), and set aside if it is damaged
//! ([`set_aside`]). An open one is checked incrementally ([`Scrub`]).
//!
//! The store does not interpret the bytes, except for an output's topic and, in [`check`] and
//! a transfer, a block's proof. It does not decide what may be pruned, and repairs nothing: a node with a damaged
//! disk is rebuilt from its peers.

mod aside;
mod base;
mod batch;
pub mod check;
mod columns;
mod crash;
mod error;
mod export;
mod frames;
mod held;
mod history;
mod install;
mod journal;
mod leaves;
pub mod limits;
mod log;
mod manifest;
mod migrate;
mod open;
mod options;
mod outputs;
mod queue_heads;
mod records;
mod scrub;
mod side_stores;
mod snapshot;
mod state_file;
mod store;
mod transfer;

pub use aside::{Extent, aside_folder, set_aside};
pub use batch::{Batch, Part};
pub use columns::INDEX_FOLDER;
pub use crash::CRASH_POINTS;
pub use dctrl_consensus::snapshot::StateManifest;
pub use error::{Blame, StoreError};
pub use export::StateExport;
pub use frames::Frames;
pub use held::Held;
pub use install::{CheckedState, InstallError, Seal, StateInstall};
pub use log::Records;
pub use options::Options;
pub use scrub::{Scrub, Scrubbed};
pub use side_stores::SideStores;
pub use snapshot::{RosterSteps, Snapshot, when_unreadable};
pub use state_file::{Row, StateDraft, StateFile};
pub use store::{Retention, Store};
pub use transfer::{Transfer, TransferError};
