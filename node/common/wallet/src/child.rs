//! A child that pays for its parent (CPFP): it spends the change of an unconfirmed transaction,
//! back to the wallet, with a fee that lifts both.

use crate::size::{Sizes, fee_sats, virtual_size};
use crate::{Coin, Plan, PlanError, Terms, Wallet, plan_over};

/// A transaction of ours that waits in the mempools.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Parent {
    /// Its output that comes back to us.
    pub change: Coin,
    /// The fee that it pays.
    pub fee_sats: u64,
    /// Its planned size, which is an upper bound.
    pub virtual_size: u64,
}

/// Plans a child that brings the fee rate of both to `terms.fee_rate`, or `None` if the parent
/// already pays that. Recipients are ignored: everything goes to `change_index`. The child itself
/// never pays less than that rate, or miners would have no reason to include it.
///
/// # Errors
/// The change is too little for the fee, or the fee is out of bounds.
pub fn child(wallet: &Wallet, parent: &Parent, terms: &Terms) -> Result<Option<Plan>, PlanError> {
    let rate = terms.fee_rate;
    if parent.fee_sats >= fee_sats(parent.virtual_size, rate) {
        return Ok(None);
    }
    let own = virtual_size(Sizes::of(wallet).weight(1, std::iter::empty(), true));
    let both = fee_sats(own.saturating_add(parent.virtual_size), rate);
    let lifting = both.saturating_sub(parent.fee_sats);
    let terms = Terms {
        recipients: Vec::new(),
        fee_sats_min: terms.fee_sats_min.max(lifting),
        ..terms.clone()
    };
    plan_over(wallet, &[parent.change], &[], &terms).map(Some)
}
