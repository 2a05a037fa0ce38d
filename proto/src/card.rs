//! Questions about card payments that the ledger, the pages and the workers share.

use crate::v1::{
    Billing, CardAccount, CardCharge, CardHandle, DuesInvoice, DuesState, MembershipView,
    SavedCard, SiteEntry, Vend, VendState,
};

/// A transaction can appear at the provider up to this long after newer ones.
pub const LATE_MS: u64 = 3 * 24 * 60 * 60 * 1000;

/// What the id of a line from `card.book` begins with.
pub const LINE_PREFIX: &str = "card-";
/// What the board's email about a disputed payment is about.
pub const DISPUTED: &str = "card-disputed";

impl SiteEntry {
    /// Whether it comes from a transaction at the payment provider.
    #[must_use]
    pub fn is_by_card(&self) -> bool {
        self.reference.starts_with(LINE_PREFIX)
    }
}

impl CardAccount {
    /// All transactions before this time are booked, or are older than the account's books.
    #[must_use]
    pub fn read_from_ms(&self) -> u64 {
        (self.booked_until_ms.saturating_sub(LATE_MS)).max(self.since_ms)
    }

    /// Whether a lockout waits for `card.checked`.
    #[must_use]
    pub fn wants_check(&self) -> bool {
        self.check_wanted_ms > self.checked_ms
    }
}

impl SavedCard {
    /// The card, unless it is removed or was saved with another account.
    #[must_use]
    pub fn card_at(&self, account: &CardAccount) -> Option<&CardHandle> {
        (self.card.as_ref()).filter(|_| self.account_id == account.account_id)
    }
}

impl CardCharge {
    /// Whether the card will be charged, now or on a later day.
    #[must_use]
    pub fn goes_on(&self) -> bool {
        let is_left = self.failures == 0 || !self.retry_on.is_empty();
        !self.card_id.is_empty() && !self.is_stopped && is_left
    }
}

impl DuesInvoice {
    /// Whether a saved card will be charged for it, now or on a later day.
    #[must_use]
    pub fn awaits_card(&self) -> bool {
        self.card.as_ref().is_some_and(CardCharge::goes_on)
            && self.is_open()
            && self.state() != DuesState::Disputed
            && self.debit_number == 0
    }

    /// Whether a saved card is to be charged for it now.
    #[must_use]
    pub fn is_card_due(&self) -> bool {
        self.awaits_card() && self.card.as_ref().is_some_and(|it| it.is_due)
    }
}

impl MembershipView {
    /// The open invoices that neither a bank nor a biller is collecting, the oldest first.
    pub fn payable_by_card(&self) -> impl Iterator<Item = &DuesInvoice> {
        (self.payable()).filter(|it| it.debit_number == 0 && it.billing() != Billing::Asked)
    }
}

impl Vend {
    /// Whether a guest has paid for it by card.
    #[must_use]
    pub fn is_paid_by_card(&self) -> bool {
        (self.charge.as_ref()).is_some_and(|it| !it.payment_id.is_empty())
    }

    /// Whether it is a guest's, and waits for all of its price.
    #[must_use]
    pub fn can_take_card(&self) -> bool {
        self.state() == VendState::Reserved
            && self.member_id.is_empty()
            && self.redeemed_by.is_empty()
            && self.received_sats == crate::v1::Sats::ZERO
    }
}
