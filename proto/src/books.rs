//! Calculations on the lines of a club's books.

use crate::account::books;
use crate::calendar::{Day, Zone};
use crate::v1::{BookCategory, BookLine, BookPart, BookPurpose, BookSettings, MemberId, SiteEntry};

/// The id of the bank account that members pay into.
pub const MAIN: &str = "main";
/// The id of the cash box.
pub const CASH: &str = "cash";
/// The id of the account with the provider of card payments.
pub const STRIPE: &str = "stripe";
/// The most references of one line.
pub const REFERENCES_MAX: usize = 4;
/// The most lines in one action.
pub const LINES_MAX: usize = 100;
/// The most parts of one line, besides its dues and top-ups.
pub const PARTS_MAX: usize = 20;
/// The most balances in one action.
pub const DAYS_MAX: usize = 400;
/// The longest text of a line.
pub const TEXT_BYTES_MAX: usize = 600;
/// The largest receipt.
pub const ATTACHMENT_BYTES_MAX: u64 = 8 << 20;
/// The largest logo on invoices.
pub const LOGO_BYTES_MAX: usize = 40 << 10;

/// What one of the club's accounts is called in its journal.
#[must_use]
pub fn asset(account_id: &str) -> String {
    match account_id {
        CASH => books::CASH.to_owned(),
        id => format!("{}:{id}", books::BANK),
    }
}

/// Whether a text can be one of a payment provider's ids.
#[must_use]
pub fn is_reference(text: &str) -> bool {
    (1..=255).contains(&text.len())
        && (text.bytes()).all(|byte| byte.is_ascii_alphanumeric() || byte == b'_')
}

impl BookSettings {
    /// These settings, with the usual categories if they have none. The ledger checks against those,
    /// so changing them takes a new protocol version.
    #[must_use]
    pub fn with_categories(mut self) -> Self {
        const INCOME: &str = "courses grants cash-sales interest other-income";
        const EXPENSES: &str = "rent utilities internet insurance tools supplies goods events \
            administration bank-fees other-expenses";
        if self.categories.is_empty() {
            for (ids, is_income) in [(INCOME, true), (EXPENSES, false)] {
                let category = |id: &str| BookCategory {
                    id: id.to_owned(),
                    is_income,
                    ..BookCategory::default()
                };
                self.categories.extend(ids.split(' ').map(category));
            }
        }
        self
    }
}

impl BookPart {
    /// A part without a category, donor or claim.
    #[must_use]
    pub fn of(purpose: BookPurpose, amount: i64) -> Self {
        Self {
            purpose: purpose.into(),
            amount,
            ..Self::default()
        }
    }
}

impl BookLine {
    /// What its key and its address end with.
    #[must_use]
    pub fn path(&self) -> String {
        format!("{}/{}", self.booked_on, self.id)
    }

    /// The sum of its parts with this purpose.
    #[must_use]
    pub fn sum_of(&self, purpose: BookPurpose) -> i64 {
        let parts = self.parts.iter().filter(|it| it.purpose() == purpose);
        parts.map(|it| it.amount).sum()
    }

    /// Whether it only repeats another line.
    #[must_use]
    pub fn is_repeat(&self) -> bool {
        matches!(&self.parts[..], [only] if only.purpose() == BookPurpose::Repeat)
    }

    /// Whether a node has read it from the provider of card payments.
    #[must_use]
    pub fn is_fetched(&self) -> bool {
        self.import_ms == 0 && !self.references.is_empty()
    }

    /// Whether it belongs to a refund or a dispute of this payment.
    #[must_use]
    pub fn reverses(&self, payment: &Self) -> bool {
        let mut own = payment.references.iter().take(2);
        own.any(|id| self.references.iter().skip(2).any(|it| it == id))
    }

    /// Whether it is a guest's card payment or its refund, which only the ledger assigns.
    #[must_use]
    pub fn is_sale(&self) -> bool {
        (self.parts.iter()).any(|it| it.purpose() == BookPurpose::Sale)
    }

    /// What it adds to its account.
    #[must_use]
    pub fn change(&self) -> i64 {
        match self.is_repeat() {
            true => 0,
            false => self.amount - self.fee.cast_signed(),
        }
    }

    /// What nobody has assigned yet.
    #[must_use]
    pub fn unassigned(&self) -> i64 {
        let booked = (self.booking.iter()).map(|it| it.total() - it.fee.cast_signed());
        let parts = self.parts.iter().map(|it| it.amount);
        self.amount - booked.chain(parts).sum::<i64>()
    }

    /// Whether it is an open question.
    #[must_use]
    pub fn is_open(&self) -> bool {
        self.unassigned() != 0 || (self.parts.is_empty() && self.booking.is_none())
    }

    /// The members whose dues, top-ups or donations it holds. One may come twice.
    pub fn member_ids(&self) -> impl Iterator<Item = &MemberId> {
        let payers = self.booking.iter().flat_map(|it| &it.parts);
        let donors = self.parts.iter().map(|it| &it.member_id);
        (payers.map(|it| &it.member_id).chain(donors)).filter(|id| !id.is_empty())
    }

    /// What this member has donated with it. An empty id stands for somebody who is no member.
    #[must_use]
    pub fn donated_by(&self, member_id: &MemberId) -> i64 {
        let gifts = (self.parts.iter())
            .filter(|it| it.purpose() == BookPurpose::Donation && it.member_id == member_id);
        gifts.map(|it| it.amount).sum()
    }
}

/// Of one donor's lines, those for the receipt of `line_id`, or of all if that is empty. A donation comes
/// with its refunds and disputes. There are none if nothing is left of it.
#[must_use]
pub fn for_receipt(mut lines: Vec<BookLine>, member_id: &MemberId, line_id: &str) -> Vec<BookLine> {
    if !line_id.is_empty() {
        let gift = lines.iter().find(|it| it.id == line_id).cloned();
        lines.retain(|it| it.id == line_id || gift.iter().any(|gift| it.reverses(gift)));
    }
    if lines.iter().map(|it| it.donated_by(member_id)).sum::<i64>() <= 0 {
        lines.clear();
    }
    lines
}

impl SiteEntry {
    /// The day on which it counts: the bank's, if that was before it was booked here.
    #[must_use]
    pub fn day(&self, zone: &Zone) -> Day {
        let booked = zone.day(self.time_ms);
        Day::parse(&self.booked_on).map_or(booked, |day| day.min(booked))
    }

    /// Whether its money comes from an open question, as the dues of a line do.
    #[must_use]
    pub fn is_of_line(&self) -> bool {
        (self.postings.iter()).any(|it| it.account == books::UNASSIGNED)
    }

    /// What its member has paid in for dues or for their balance, if it is a payment.
    #[must_use]
    pub fn paid_in(&self) -> i64 {
        self.change() - self.debit(books::DUES_CREDIT)
    }
}
