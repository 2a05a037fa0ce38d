//! Reads of decisions.

use dctrl_proto::v1::{FederationPart, Genesis, Refusal};

use crate::StateRead;
use crate::core::decided;
use crate::core::founded::Founded;
use crate::core::scope::Scope;

/// The genesis, updated with the operators' later decisions. It contains the policy in force.
#[must_use]
pub fn decided_genesis(state: &dyn StateRead) -> Genesis {
    Founded::of(state).genesis.clone()
}

/// The heights at which the current policy and payout rules took effect. 0 means the genesis.
#[must_use]
pub fn policy_since(state: &dyn StateRead) -> (u64, u64) {
    let decided = decided::present(state);
    (decided.policy_since_height, decided.payouts_since_height)
}

/// Checks that a part of the federation is not paused.
///
/// # Errors
/// A refusal that says who paused it and why.
pub fn running(state: &dyn StateRead, part: FederationPart) -> Result<(), Refusal> {
    decided::require_running(&Scope::present(state).view(), part)
}

/// All wallets that the federation has had.
#[must_use]
pub fn wallets(state: &dyn StateRead) -> dctrl_proto::v1::WalletHistory {
    let founded = Founded::of(state);
    founded.genesis.wallets(founded.decided.wallets.as_ref())
}

/// The decision with this id, while it is open.
#[must_use]
pub fn open_decision(state: &dyn StateRead, id: &str) -> Option<dctrl_proto::v1::OpenDecision> {
    super::open::find(state, id).ok()
}
