//! Fails a run in which an action or deadline reads more than its declared cost covers.

use dctrl_ledger::{Applied, BlockInput, Signatures, StateRead};

/// The ledger's `apply_with`, with that check.
pub(crate) fn apply_with(
    state: &dyn StateRead,
    block: &BlockInput<'_>,
    signatures: &dyn Signatures,
) -> Applied {
    checked(dctrl_ledger::apply_with(state, block, signatures))
}

pub(crate) fn checked(applied: Applied) -> Applied {
    assert_eq!(applied.underdeclared, [], "a declared cost is too low");
    applied
}
