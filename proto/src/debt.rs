//! Sums over an operator's debt.

use crate::v1::{OperatorDebt, Sats};

impl OperatorDebt {
    /// Everything that counts against the limit.
    #[must_use]
    pub fn total_sats(&self) -> Sats {
        let parts = [self.lightning_sats, self.held_sats, self.credit_sats];
        parts.into_iter().fold(self.cash_sats, Sats::saturating_add)
    }

    /// What `debt.settle` can pay off.
    #[must_use]
    pub fn due_sats(&self) -> Sats {
        self.cash_sats.saturating_add(self.lightning_sats)
    }

    /// How much more the operator may come to owe.
    #[must_use]
    pub fn room_sats(&self) -> Sats {
        let limit = self.limit_sats.unwrap_or_default();
        limit.saturating_sub(self.total_sats())
    }
}
