//! The books, exchange rates, bitcoin payments and payouts, and members' tabs.

pub(crate) mod books;
pub(crate) mod debts;
pub(crate) mod exchange_rates;
pub(crate) mod payments;
pub(crate) mod payouts;
pub(crate) mod tabs;
pub(crate) mod vend_records;
