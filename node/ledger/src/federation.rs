//! What concerns the federation as a whole: joint decisions, partner federations and side chains.

pub(crate) mod bounds;
pub(crate) mod decisions;
pub(crate) mod partners;
pub(crate) mod servers;
pub(crate) mod side_chains;
pub(crate) mod surroundings;
