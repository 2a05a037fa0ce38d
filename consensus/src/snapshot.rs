//! Transfers the state at the end of an epoch (a seal) between nodes.
//!
//! A node that was away for longer than its peers keep blocks takes over the state after a block
//! that sealed an epoch. Everything transferred can be verified: the certificate of that block
//! holds the state's digest, roster steps lead from a roster that the receiver trusts to the one
//! that signed, a manifest names the digest of every chunk, and at least f+1 peers must name the
//! same manifest. So each bad chunk exposes its sender.
//!
//! The sequence is: [`StateQuestion::Offers`] → the seals that a peer keeps →
//! [`StateQuestion::Steps`] until the certificate can be checked → [`StateQuestion::Manifest`] →
//! [`StateQuestion::Chunk`] in parallel from all peers that offered the manifest. Each
//! [`StateQuestion`] gets one answer. `take_over` makes the decisions, and the driver does the
//! reading and writing: it answers [`Output::ServeState`](crate::Output::ServeState) with a
//! [`StateAnswer`] made by one of the functions here, and performs
//! [`Output::Install`](crate::Output::Install).
//!
//! Every driver, even a simulated one, must keep the state after a sealing block with its
//! certificate when [`Output::Final`](crate::Output::Final) names it; keep a
//! [`RosterStep`](crate::RosterStep) for each change of membership; answer questions about what it
//! keeps, and [`BlocksGone`](crate::message::BlocksGone) if a block is asked for that it has
//! dropped; perform [`Install`](crate::Install) and report the result.
//! `consensus/tests/consensus/take_over.rs` tests twelve kinds of dishonest peer.
//!
//! Units: bytes. Deliberately absent: what a state consists of. A driver cuts
//! it into chunks of one length, so that all nodes come to the same manifest.

mod manifest;
mod wire;

pub use manifest::chunk_digest;
pub use manifest::{MANIFEST_BYTES_MAX, STATE_CHUNK_BYTES_MAX, STATE_CHUNKS_MAX, StateManifest};
pub use wire::{
    SEALS_OFFERED_MAX, STEPS_ANSWERED_MAX, SealOffer, StateAnswer, StateQuestion, manifest_answer,
    steps_answer,
};
pub(crate) use wire::{part_bytes, read_answer, read_question, write_answer, write_question};

/// Why a peer's answer is rejected. That peer is not asked again during this transfer.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, thiserror::Error)]
pub enum StateProblem {
    /// The certificate of the seal that it offered does not hold.
    #[error("the certificate of the seal does not hold")]
    Certificate,
    /// Its roster steps do not lead to the roster that signed the seal.
    #[error("the roster steps do not lead to the seal")]
    Steps,
    /// The manifest is not the one that it had named.
    #[error("the manifest is not the one that was offered")]
    Manifest,
    /// A chunk is not the one that the manifest names.
    #[error("a chunk is not the one that the manifest names")]
    Chunk,
    /// The chunks that the manifest names are not the certified state.
    #[error("the chunks do not make the certified state")]
    State,
}
