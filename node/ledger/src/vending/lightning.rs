//! Payments by Lightning: one node holds them, and the ledger says what becomes of them.
//!
//! ```text
//! AwaitsMachine -> AwaitsNode -> Open -> Held -> Claiming -> Claimed
//!       |              |          |       |         |
//!       +--> Closed <--+          +-> Returning     +-> Returned    too late to claim
//!                                         |
//!                                 Closed | Returned
//! ```
//!
//! A top-up has no machine: it begins at `AwaitsNode`, and is claimed as soon as it is held.
//!
//! Nobody can check what a node says of its channels. So its word makes nothing but a debt of
//! its own operator ([`debt`]), within a limit that the operators have decided ([`takers`]), and
//! within the operator's limit for all debts (`money::debts`).

mod actions {
    pub(super) mod address;
    pub(super) mod dismiss;
    pub(super) mod end;
    pub(super) mod hash;
    pub(super) mod hold;
    pub(super) mod issue;
    pub(super) mod liquidity;
    pub(super) mod prove;
    pub(super) mod receive;
    pub(super) mod settle;
    pub(super) mod top_up;
}
mod audit;
mod bolt11;
mod deadline;
pub(crate) mod debt;
mod invoices;
mod keys;
mod records;
pub(crate) mod sale;
pub(crate) mod takers;
pub(crate) mod top_up;

use crate::core::feature::Feature;

pub(crate) static FEATURE: Feature = Feature {
    name: "lightning",
    tables: &[keys::TABLES],
    actions: actions![
        LightningAddress,
        LightningDismiss,
        LightningEnd,
        LightningHash,
        LightningHold,
        LightningIssue,
        LightningLiquidity,
        LightningProve,
        LightningReceive,
        LightningSettle,
        LightningTopUp
    ],
    records: &[records::NODES, records::INVOICES],
    deadlines: &[&deadline::QUEUE, &deadline::UNPAID_HASHES],
    realign: takers::realign,
    audit: audit::full,
    share_accrued: debt::set_off,
    migrations: &[&takers::DECIDED_LIMITS],
    debt_settled: takers::refresh,
    ..Feature::NONE
};
