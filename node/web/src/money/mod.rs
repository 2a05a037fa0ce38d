//! The sections about balances and payouts. They appear on other pages and have no routes.

pub(crate) mod cover;
pub(crate) mod lightning_debts;
pub(crate) mod payouts;
pub(crate) mod tab;
pub(crate) mod top_up;
