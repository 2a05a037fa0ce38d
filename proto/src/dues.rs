//! What follows from the records of clubs and invoices.

use crate::calendar::{Day, Zone};
use crate::v1::{
    Club, DuesInvoice, DuesPlan, DuesState, MemberId, Membership, MembershipView, Sats, Standing,
};

/// What is left of an IBAN or a creditor reference by the check of ISO 7064: 1 for a right one.
pub(crate) fn remainder(text: &str) -> Option<u32> {
    let (front, rest) = text.split_at_checked(4)?;
    rest.chars().chain(front.chars()).try_fold(0, |left, sign| {
        let value = sign.to_digit(36)?;
        Some((left * if value < 10 { 10 } else { 100 } + value) % 97)
    })
}

impl Club {
    /// The limit on current plus former members, as news and club changes iterate over them all.
    pub const LISTED_MAX: u32 = 10_000;

    /// Its time zone.
    #[must_use]
    pub fn clocks(&self) -> Zone {
        Zone::parse(&self.zone_rule).unwrap_or_default()
    }

    /// The plan with this id.
    #[must_use]
    pub fn plan(&self, id: &str) -> Option<&DuesPlan> {
        self.plans.iter().find(|plan| plan.id == id)
    }
}

impl DuesPlan {
    /// The period that a day lies in.
    #[must_use]
    pub fn period(&self, day: Day) -> std::ops::Range<Day> {
        let months = i64::from(self.months.clamp(1, 12));
        let begins = day.first(-((i64::from(day.0.month()) - 1) % months));
        begins..begins.first(months)
    }
}

impl Standing {
    /// Whether the person has left or was banned, even if they never became a member.
    #[must_use]
    pub fn has_ended(self) -> bool {
        matches!(self, Self::Banned | Self::Left)
    }

    /// Whether they are a member now.
    #[must_use]
    pub fn runs(self) -> bool {
        !self.has_ended() && !matches!(self, Self::Unspecified | Self::Applied)
    }

    /// The status in lower case, such as `pending_payment`.
    #[must_use]
    pub fn word(self) -> String {
        self.as_str_name()
            .trim_start_matches("STANDING_")
            .to_lowercase()
    }
}

impl Membership {
    /// What the member writes on each bank transfer: a creditor reference of ISO 11649.
    #[must_use]
    pub fn reference(&self) -> String {
        Self::creditor_reference(self.number_in_references())
    }

    /// The reference for a transfer that tops up the member's site account.
    #[must_use]
    pub fn top_up_reference(&self) -> String {
        Self::creditor_reference(90_000_000 + self.number_in_references())
    }

    /// The number of which both references are made.
    #[must_use]
    pub fn number_in_references(&self) -> u32 {
        if self.reference_number == 0 {
            self.number
        } else {
            self.reference_number
        }
    }

    fn creditor_reference(number: u32) -> String {
        let number = format!("{number:08}");
        let check = 98 - remainder(&format!("RF00{number}")).unwrap_or_default();
        format!("RF{check:02}{number}")
    }

    /// The dues plan's id. Empty if another member pays.
    #[must_use]
    pub fn plan_id(&self) -> &str {
        self.terms.as_ref().map_or("", |terms| &terms.plan_id)
    }

    /// The member who pays the dues. Empty for members who pay their own.
    #[must_use]
    pub fn payer_id(&self) -> &MemberId {
        self.terms
            .as_ref()
            .map_or(const { &MemberId::NONE }, |terms| &terms.payer_id)
    }

    /// Their groups.
    #[must_use]
    pub fn groups(&self) -> &[String] {
        self.terms.as_ref().map_or(&[], |terms| &terms.groups)
    }
}

impl MembershipView {
    /// Whether lists leave this entry out: a merged duplicate, or what an undone import has left.
    #[must_use]
    pub fn is_blank(&self) -> bool {
        self.membership
            .iter()
            .any(|it| it.standing() == Standing::Left && it.joined_on.is_empty())
            && self.person.iter().any(|it| it.details.is_none())
            && !self.has_key
            || self.membership.iter().any(Membership::is_merged)
    }

    /// The open invoices that a payment would go to, in that order.
    pub fn payable(&self) -> impl Iterator<Item = &DuesInvoice> {
        self.open
            .iter()
            .filter(|one| one.state() != DuesState::Disputed)
    }
}

impl DuesInvoice {
    /// Whether it has a price in sats and an address.
    #[must_use]
    pub fn takes_bitcoin(&self) -> bool {
        self.sats > Sats::ZERO
    }

    /// Whether anything is still to pay.
    #[must_use]
    pub fn is_open(&self) -> bool {
        self.open_amount() > 0
    }

    /// What is still to pay in bitcoin.
    #[must_use]
    pub fn open_sats(&self) -> Sats {
        let settled = [self.paid_sats, self.transferred_sats, self.waived_sats];
        settled.into_iter().fold(self.sats, Sats::saturating_sub)
    }

    /// The open amount in the club's currency. Partial bank payments add up to the cent.
    #[must_use]
    pub fn open_amount(&self) -> u64 {
        if !self.takes_bitcoin() {
            return self
                .amount
                .saturating_sub(self.transferred_amount + self.waived_amount);
        }
        if self.open_sats() == Sats::ZERO {
            return 0;
        }
        let otherwise = u128::from(self.paid_sats.saturating_add(self.waived_sats));
        let otherwise = otherwise * u128::from(self.amount) / u128::from(self.sats);
        let settled = [
            self.transferred_amount,
            u64::try_from(otherwise).unwrap_or(u64::MAX),
        ];
        settled
            .into_iter()
            .fold(self.amount, u64::saturating_sub)
            .max(1)
    }

    /// Its amount without what was waived or taken off. Once it is paid, that is what was received.
    #[must_use]
    pub fn asked_amount(&self) -> u64 {
        if !self.takes_bitcoin() {
            return self.amount.saturating_sub(self.waived_amount);
        }
        let [waived, all] = [self.waived_sats, self.sats].map(u128::from);
        let waived = (waived * u128::from(self.amount) + all / 2) / all;
        self.amount
            .saturating_sub(u64::try_from(waived).unwrap_or(u64::MAX))
    }
}
