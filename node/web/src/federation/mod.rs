//! Pages for operators' decisions, partner federations and the block explorer.

mod custody;
pub(crate) mod decisions;
pub(crate) mod explorer;
mod overview;
mod partners;
pub(crate) mod servers;
pub(crate) mod visits;
