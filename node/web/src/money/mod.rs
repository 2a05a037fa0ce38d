//! Members' balances, and the admin pages for the shared wallet and its payouts.

pub(crate) mod accounts;
mod bitcoin;
mod claim;
pub(crate) mod cover;
pub(crate) mod my_balance;
mod payout;
mod psbt;
pub(crate) mod receipt;
mod statement;
pub(crate) mod tab;
mod tab_statement;
pub(crate) mod top_up;
mod wallet;
