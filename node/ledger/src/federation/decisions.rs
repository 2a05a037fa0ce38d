//! What the operators decide together: the policy, who is an operator or copayer, with which
//! key somebody signs, and whether what one has paused goes on.
//!
//! More than half of the operators who may act must approve, so that no one of them is the
//! master of all, and one who has lost their key holds up nothing. What is approved takes
//! effect at the end of the block, for the next one, and stays in front of the genesis from
//! then on (`core::decided`). Operators are members here, and not nodes: the votes of nodes
//! are for what machines can find out, and for the nodes themselves (`nodes`).
//!
//! Deliberately absent: the federation's wallet, whose keys are in the genesis for good, and
//! how the nodes find their order.

mod actions {
    pub(super) mod approve;
    pub(super) mod pause;
    pub(super) mod propose;
    pub(super) mod request_recovery;
    pub(super) mod withdraw;
}
pub(crate) mod authority;
mod effect;
mod handover;
pub(crate) mod keys;
mod open;
pub(crate) mod operators;
pub(crate) mod query;
mod records;
pub(super) mod recount;
pub(super) mod release;
mod settle;
mod wallet;

use crate::core::decided;
use crate::core::feature::{Feature, Proposer};

pub(crate) static FEATURE: Feature = Feature {
    name: "decisions",
    tables: &[keys::TABLES],
    actions: actions![
        DecisionApprove,
        DecisionPropose,
        DecisionWithdraw,
        FederationPause,
        RecoveryRequest
    ],
    records: &[records::DECISIONS, decided::RULES],
    deadlines: &[&keys::DUE],
    conclude: settle::settle,
    audit: open::audit,
    proposer: Some(Proposer {
        guard: actions::propose::prepare,
        execute: actions::propose::open,
    }),
    waits_after_leap: true,
    ..Feature::NONE
};
