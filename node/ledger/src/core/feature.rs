//! What a feature gives to the core: one row, in which it says only what it has.

use dctrl_proto::v1::Genesis;

use crate::StateRead;
use crate::core::audit::{Change, Findings, Sums};
use crate::core::deadlines::Queue;
use crate::core::facts::Source;
use crate::core::genesis::Problems;
use crate::core::index::Derived;
use crate::core::registry::ActionKind;
use crate::core::scope::Scope;
use crate::core::tree::Provable;

/// One feature.
pub(crate) struct Feature {
    /// Names its work at the start and end of a block, should that have to be voided.
    pub(crate) name: &'static str,
    /// Beginnings of its rows' keys, which no other feature has: a list, or several, so
    /// that an action can bring its own.
    pub(crate) tables: &'static [&'static [&'static [u8]]],
    /// The indexes and totals over its tables.
    pub(crate) derived: &'static [Derived],
    /// What people, machines and nodes can do.
    pub(crate) actions: &'static [ActionKind],
    /// What is told of its rows.
    pub(crate) facts: &'static [Source],
    /// Of which rows the state's digest proves that they are there, or not.
    pub(crate) provable: &'static [Provable],
    /// What consensus time alone brings about.
    pub(crate) deadlines: &'static [&'static Queue],
    /// Says what is wrong with its part of a genesis.
    pub(crate) check: fn(&Genesis, &mut Problems),
    /// Makes its rows of a genesis.
    pub(crate) found: fn(&mut Scope<'_>, &Genesis),
    /// The nodes are others now: their votes are counted anew.
    pub(crate) realign: fn(&mut Scope<'_>),
    /// An action of the node in this seat was carried out.
    pub(crate) heard: fn(&mut Scope<'_>, u32),
    /// Concludes a block, behind its last action.
    pub(crate) conclude: fn(&mut Scope<'_>),
    /// Looks at a row that a block has changed, and stops the process where it is
    /// wrong: the block is not kept then.
    pub(crate) look: fn(&Change<'_>, &mut Sums),
    /// Says what is wrong with all of its rows.
    pub(crate) audit: fn(&dyn StateRead, &mut Findings),
}

impl Feature {
    /// One that has nothing, for what a feature does not say.
    pub(crate) const NONE: Self = Self {
        name: "",
        tables: &[],
        derived: &[],
        actions: &[],
        facts: &[],
        provable: &[],
        deadlines: &[],
        check: |_, _| {},
        found: |_, _| {},
        realign: |_| {},
        heard: |_, _| {},
        conclude: |_| {},
        look: |_, _| {},
        audit: |_, _| {},
    };
}
