//! Reads of rates.

use dctrl_proto::v1::Rate;

use crate::StateRead;
use crate::core::tables;
use crate::money::exchange_rates::keys;

/// The agreed rates, by currency.
#[must_use]
pub fn rates(state: &dyn StateRead) -> Vec<Rate> {
    tables::rows(state, keys::RATES).collect()
}
