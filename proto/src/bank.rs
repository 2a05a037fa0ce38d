//! Bank accounts, bookings and direct debits.

use crate::calendar::Day;
use crate::dues::remainder;
use crate::v1::{
    BankBooking, Billing, Club, DebitItem, DirectDebit, DuesInvoice, DuesState, Invoicing,
    MemberId, PersonalDetails,
};

/// The maximum number of parts in a booking, and of invoices in a direct debit.
pub const PARTS_MAX: usize = 1_000;
/// The most that a member is charged for a returned debit.
pub const CHARGED_FEE_MAX: u64 = 5_000;
/// How many fees a member is charged between two invoices for dues, waived ones included.
pub const FEES_IN_A_ROW_MAX: usize = 4;
/// How many of a member's newest invoices a returned payment can open again.
pub const REOPENED_MAX: usize = 36;
/// How far ahead the day of a direct debit can be.
pub const DEBIT_AHEAD_DAYS_MAX: i64 = 90;
/// A member with this many open invoices gets no new ones.
pub const OPEN_MAX: usize = 16;

/// Whether an IBAN without spaces has the right form and check digits.
#[must_use]
pub fn is_iban(text: &str) -> bool {
    text.len() >= 15 && remainder(text) == Some(1)
}

/// Whether a SEPA creditor identifier has the right form and check digits.
#[must_use]
pub fn is_creditor_id(text: &str) -> bool {
    let is_plain = |byte: u8| byte.is_ascii_uppercase() || byte.is_ascii_digit();
    // The check digits leave out the three characters of the business code.
    (8..=35).contains(&text.len())
        && text.bytes().all(is_plain)
        && remainder(&[&text[..4], &text[7..]].concat()) == Some(1)
}

/// Whether banks take this as the reference of a mandate.
#[must_use]
pub fn is_mandate_id(text: &str) -> bool {
    let is_allowed = |sign: char| sign.is_ascii_alphanumeric() || "+?/-:().,' ".contains(sign);
    text.len() <= 35 && text.chars().all(is_allowed)
}

impl Club {
    /// Whether it has all that a SEPA direct debit needs.
    #[must_use]
    pub fn can_debit(&self, invoicing: &Invoicing) -> bool {
        self.currency == "EUR"
            && self.decimals == 2
            && self.iban().is_some()
            && !invoicing.creditor_id.is_empty()
    }

    /// The last day that a transfer can have. Before a holiday, banks book on the next working day.
    #[must_use]
    pub fn latest_booking_day(&self, now_ms: u64) -> Day {
        self.clocks().day(now_ms).plus(5)
    }

    /// The IBAN in the free text of its bank account, without spaces.
    #[must_use]
    pub fn iban(&self) -> Option<String> {
        let text = self.bank_account.to_ascii_uppercase();
        let words = text.split(|sign: char| !sign.is_ascii_alphanumeric());
        let words = Vec::from_iter(words.filter(|word| !word.is_empty()));
        let begins_one = |iban: &String| match iban.as_bytes() {
            [a, b, c, d, ..] => {
                [a, b].iter().all(|it| it.is_ascii_alphabetic())
                    && [c, d].iter().all(|it| it.is_ascii_digit())
            }
            _ => false,
        };
        let spans = (0..words.len())
            .flat_map(|from| (from..words.len().min(from + 12)).map(move |to| from..=to));
        spans
            .map(|span| words[span].concat())
            .find(|iban| iban.len() <= 34 && begins_one(iban) && is_iban(iban))
    }
}

impl Invoicing {
    /// The tax that a plan's price includes, in thousandths of a percent.
    #[must_use]
    pub fn tax(&self, plan_id: &str) -> u32 {
        let tax = self.taxes.iter().find(|tax| tax.plan_id == plan_id);
        tax.map_or(0, |tax| tax.basis_points * 10 + tax.tenths)
    }
}

/// The tax that an amount includes, rounded half away from zero. The rate is in thousandths of a
/// percent.
#[must_use]
pub fn included_tax(gross: i64, rate: u32) -> i64 {
    let (rate, whole) = (i128::from(rate), 100_000 + i128::from(rate));
    let tax = (i128::from(gross).abs() * rate + whole / 2) / whole;
    i64::try_from(tax).unwrap_or(i64::MAX) * gross.signum()
}

impl PersonalDetails {
    /// Whether the member's dues can be collected by direct debit.
    #[must_use]
    pub fn has_mandate(&self) -> bool {
        !self.iban.is_empty() && !self.mandate_signed_on.is_empty()
    }
}

impl DuesInvoice {
    /// Stands in the place of a plan in an invoice for the fee of a returned debit. No plan can
    /// have this id.
    pub const FEE_PLAN: &str = "FEE";

    /// Whether it is for the fee of a returned debit.
    #[must_use]
    pub fn is_fee(&self) -> bool {
        self.plan_id == Self::FEE_PLAN
    }

    /// The number to display. Invoices from before protocol version 2 have only their id.
    #[must_use]
    pub fn number_or_id(&self) -> &str {
        if self.number.is_empty() {
            &self.id
        } else {
            &self.number
        }
    }

    /// Whether a new direct debit can collect it.
    #[must_use]
    pub fn is_collectable(&self) -> bool {
        self.is_open()
            && self.state() != DuesState::Disputed
            && self.debit_number == 0
            && self.billing() != Billing::Asked
    }

    /// An amount that the bank booked on this day pays the lowest rank first, and within it the oldest
    /// invoice. A debit pays what it has collected, if the amount is enough for that, and a fee never
    /// takes money that dues need.
    #[must_use]
    pub fn payment_rank(&self, booked_on: &str, is_enough: bool) -> u8 {
        if self.was_debited_by(booked_on) && is_enough {
            0
        } else {
            1 + u8::from(self.is_fee())
        }
    }

    /// Whether a direct debit of it can have come back by this day. Banks may reject one early.
    #[must_use]
    pub fn was_debited_by(&self, day: &str) -> bool {
        Day::parse(&self.debit_on)
            .zip(Day::parse(day))
            .is_some_and(|(debited, day)| debited <= day.plus(1))
    }

    /// Extracts the member's id from an invoice id.
    #[must_use]
    pub fn member_in(id: &str) -> MemberId {
        id.split('.').next().unwrap_or_default().into()
    }
}

impl BankBooking {
    /// The sum of its parts, which is negative if the money went back.
    #[must_use]
    pub fn total(&self) -> i64 {
        let sum = self
            .parts
            .iter()
            .fold(0, |sum: i64, part| sum.saturating_add_unsigned(part.amount));
        if self.returned { -sum } else { sum }
    }
}

impl DirectDebit {
    /// The id by which the bank identifies one item of this debit in its statement.
    #[must_use]
    pub fn end_to_end_id(&self, membership: &crate::v1::Membership, item: &DebitItem) -> String {
        let count = item.invoice_id.rsplit('.').next().unwrap_or_default();
        format!("{}-{count}-{}", membership.reference(), self.number)
    }

    /// The total amount to collect.
    #[must_use]
    pub fn total(&self) -> u64 {
        self.items.iter().map(|item| item.amount).sum()
    }
}

impl DebitItem {
    /// The member whose account is debited.
    #[must_use]
    pub fn member_id(&self) -> MemberId {
        DuesInvoice::member_in(&self.invoice_id)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_iban_is_found_however_the_account_is_written() {
        let iban = |text: &str| {
            Club {
                bank_account: text.into(),
                ..Club::default()
            }
            .iban()
        };
        for text in [
            "DE89370400440532013000",
            "Müller & Söhne e.V., IBAN: de89 3704 0044 0532 0130 00, BIC COBADEFFXXX",
            "DE89\u{a0}3704\u{a0}0044\u{a0}0532\u{a0}0130\u{a0}00 (Fablab 42)",
        ] {
            assert_eq!(
                iban(text).as_deref(),
                Some("DE89370400440532013000"),
                "{text}"
            );
        }
        assert_eq!(iban("Sort code 12-34-56, account 12345678"), None);
        assert_eq!(iban("DE89370400440532013001"), None);
    }

    #[test]
    fn a_creditor_id_is_checked_without_its_business_code() {
        assert!(is_creditor_id("DE98ZZZ09999999999") && is_creditor_id("DE98ABC09999999999"));
        assert!(!is_creditor_id("DE98ZZZ09999999998") && !is_creditor_id("DEäöüß00"));
    }

    #[test]
    fn tax_is_rounded_once_and_a_credit_mirrors_it() {
        assert_eq!(
            [2000, -2000, 1].map(|gross| included_tax(gross, 19_000)),
            [319, -319, 0]
        );
        assert_eq!(included_tax(4000, 14_975), 521);
    }
}
