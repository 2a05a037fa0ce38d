//! Order opaque payloads among equal nodes.
//!
//! A pure engine: [`Core::step`] takes the time and one [`Input`] and returns
//! [`Output`]s for a driver to perform. There is no thread, socket, clock, disk
//! or random source in here, so a whole federation runs in one deterministic
//! simulation.
//!
//! The rules are those of the hashgraph (Baird 2016, Swirlds TR-2016-01): nodes
//! gossip signed events that name several parents; each node derives from its
//! copy of the graph, without any further message, which events came first.
//!
//! Two terms differ from the paper's:
//! - A *layer* takes the place of the paper's *round*: each has one election. A layer lasts one
//!   message delay and a round two. [`Profile::Classic`] uses the paper's rounds, and code that
//!   serves both profiles says "round" for either.
//! - A *judge* is the paper's (unique) *famous witness*: a *candidate* (the paper's *witness*, a
//!   node's first event in a layer) that was elected. The judges decide the order.
//!
//! Data flow: bytes → [`message`] (decode), [`Verifier`] → `orphans` (`repair` fetches missing
//! parents) → `dag` (insert, ancestry, forks) → `election` (layers, candidates, judges) → `order`
//! (received rounds, times, blocks) → driver executes → `finality` (header signatures) →
//! [`Certificate`]. `emit` decides when this node makes an event of its own.
//!
//! Invariants
//! - A node sends its own event or block signature only after the record is synced, so a restarted
//!   node never contradicts itself. After a start it makes no event before a quorum has confirmed
//!   that its log is not older than that.
//! - Validity, layers, judges and order are functions of an event's ancestry
//!   only, never of arrival order or local time.
//! - Nothing recurses over the graph, and everything that peers can grow has a named limit.
//!
//! - A graph lives for one epoch: a block that changes the members seals it, and so does the first
//!   one past a limit on layers or bytes. So memory is bounded by the epoch (payload included), and
//!   no quorum spans two rosters.
//!
//! - A node that was away catches up in one of three ways: from events of the same epoch, final
//!   blocks with their certificates, or the state of a seal that a quorum has signed
//!   ([`snapshot`]). All three share one [`flow`] control.
//!
//! - A sole voter may have standbys, one of which can take over ([`recovery`]).
//!
//! Deliberately absent: leaders, and membership changes within an epoch.

mod block;
mod catch_up;
pub mod certificate;
mod codec;
mod core;
pub mod crypto;
mod dag;
mod early;
mod election;
mod emit;
mod engine;
pub mod event;
pub mod explain;
mod final_block;
mod finality;
pub mod flow;
mod fork;
mod id;
mod install;
mod interface;
mod limits;
pub mod merkle;
pub mod message;
mod node_set;
mod order;
mod ordering;
mod orphans;
mod pool;
mod record;
pub mod recovery;
mod repair;
mod roster;
pub mod snapshot;
mod standing;
mod take_over;
mod tally;
mod verify;
mod weights;

pub use block::{Block, Origin, Piece, Transaction};
pub use certificate::{
    BlockHeader, Certificate, CertificateError, RosterChain, RosterChainError, RosterStep,
};
pub use codec::DecodeError;
pub use core::Core;
pub use crypto::{Ed25519Signer, NullSigner, Scheme, Signer};
pub use engine::{Engine, Progress};
pub use event::{Event, ForkProof};
pub use final_block::{BlockProblem, FinalBlock};
pub use id::{ClusterId, Digest, NodeIndex, PublicKey, Signature, Timestamp};
pub use install::{Finish, Install, InstallProgress};
pub use interface::{
    Config, Contact, EpochStart, Executed, Input, Outcome, Output, Recipient, Record,
    RecordProblem, RefusalReason, RestoreError, Summary,
};
pub use limits::{ENTRUSTED_BYTES_MAX, Limits, Pace};
pub use message::{Message, VerifiedMessage};
pub use ordering::{OrderRule, Ordering, Profile};
pub use roster::{MEMBER_NAME_BYTES_MAX, ROSTER_MEMBERS_MAX, Roster, RosterError, RosterMember};
pub use standing::{Behind, Pulse, SILENCE_MAX, Standing};
pub use verify::Verifier;

#[cfg(test)]
mod tests;
