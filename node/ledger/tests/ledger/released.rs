//! Blocks that a release has carried out give the same state and the same events as long as
//! their protocol version is executed.
//!
//! `tests/released/` holds histories of small federations, recorded by the program of the
//! release. `docs/contributors/releases.md` describes the format and how to record the next one.

mod coverage;
mod explore;
pub(crate) mod format;
pub(crate) mod growth;
mod lists;
mod mutate;
mod novelty;
mod player;
mod recorder;
mod refusals;
mod replay;
mod side_chain;
mod sources;
pub(crate) mod states;
mod wire;
