//! What follows from a membership's dated changes, and from the documents that a member accepts.

use std::ops::Range;

use crate::calendar::Day;
use crate::v1::{
    Acceptance, Club, ClubDocument, Days, DuesInvoice, DuesPlan, MemberEvent, MemberId, Membership,
    MembershipTerms, PlanChange,
};

/// For how many days a member can leave because of a change, and how early they hear of a new price.
pub const NOTICE_DAYS: u32 = 14;

impl Days {
    /// Whether a day is one of these.
    #[must_use]
    pub fn contains(&self, day: Day) -> bool {
        (&self.from_on..=&self.to_on).contains(&&day.to_string())
    }
}

impl DuesPlan {
    /// The price of a period that is billed from this day, and that of a further household member.
    #[must_use]
    pub fn prices_on(&self, day: Day) -> (u64, u64) {
        match &self.next_price {
            Some(next) if next.from_on <= day.to_string() => (next.amount, next.family_amount),
            _ => (self.amount, self.family_amount),
        }
    }

    /// What a member with these terms pays instead of the plan's `price`, before their reduction.
    #[must_use]
    pub fn price_for(&self, terms: &MembershipTerms, price: u64) -> u64 {
        match self.is_minimum {
            true => price.max(terms.chosen_amount),
            false => price,
        }
    }

    /// What they pay for a period that is billed from this day, after their reduction.
    #[must_use]
    pub fn reduced_price(&self, terms: &MembershipTerms, day: Day) -> u64 {
        let percent = 100_u64.saturating_sub(terms.reduction_percent.into());
        self.price_for(terms, self.prices_on(day).0)
            .saturating_mul(percent)
            .saturating_add(50)
            / 100
    }

    /// The member's period that a day lies in.
    #[must_use]
    pub fn period_of(&self, member: &Membership, day: Day) -> Range<Day> {
        let renews = member
            .terms
            .as_ref()
            .and_then(|it| Day::parse(&it.renews_on));
        let anchor = || renews.or_else(|| Day::parse(&member.joined_on));
        let Some(anchor) = self.from_anniversary.then(anchor).flatten() else {
            return self.period(day);
        };
        // Counting from the anchor keeps the 31st from drifting to the 28th.
        let months = i64::from(self.months.clamp(1, 12));
        let index = |day: Day| i64::from(day.0.year()) * 12 + i64::from(day.0.month());
        let mut offset = (index(day) - index(anchor)).div_euclid(months) * months;
        if anchor.plus_months(offset) > day {
            offset -= months;
        }
        anchor.plus_months(offset)..anchor.plus_months(offset + months)
    }
}

impl MembershipTerms {
    /// These terms after a change.
    #[must_use]
    pub fn changed(self, change: &PlanChange) -> Self {
        Self {
            plan_id: change.plan_id.clone(),
            payer_id: change.payer_id.clone(),
            reduction_percent: change.reduction_percent,
            chosen_amount: change.chosen_amount,
            ..self
        }
    }

    /// The part of these terms that decides the dues, as a change without a day.
    #[must_use]
    pub fn as_change(&self) -> PlanChange {
        PlanChange {
            from_on: String::new(),
            plan_id: self.plan_id.clone(),
            payer_id: self.payer_id.clone(),
            reduction_percent: self.reduction_percent,
            chosen_amount: self.chosen_amount,
        }
    }
}

impl Membership {
    /// The terms on a day from today on.
    #[must_use]
    pub fn terms_on(&self, day: Day) -> MembershipTerms {
        let terms = self.terms.clone().unwrap_or_default();
        match &self.next_change {
            Some(change) if change.from_on <= day.to_string() => terms.changed(change),
            _ => terms,
        }
    }

    /// Whether this entry is a duplicate that was merged into another.
    #[must_use]
    pub fn is_merged(&self) -> bool {
        !self.into_member_id.is_empty()
    }

    /// The newest version of a document that they have accepted.
    #[must_use]
    pub fn acceptance(&self, document_id: &str) -> Option<&Acceptance> {
        self.accepted.iter().rfind(|it| it.id == document_id)
    }

    /// Whether the club waits for them to accept a document.
    #[must_use]
    pub fn is_asked_for(&self, document: &ClubDocument) -> bool {
        self.acceptance(&document.id).map_or(0, |it| it.version) < document.asked_version
    }
}

impl DuesInvoice {
    /// The days that it still stands for, which may be none.
    #[must_use]
    pub fn covered(&self) -> Range<Day> {
        let day = |text| Day::parse(text).unwrap_or_default();
        day(&self.from_on)..Day::parse(&self.cut_on).unwrap_or_else(|| day(&self.to_on).plus(1))
    }
}

impl ClubDocument {
    /// The ids of the legal notice and the privacy notice, which nobody has to accept.
    pub const NOTICES: [&str; 2] = ["legal-notice", "privacy"];

    /// Whether it is one of those.
    #[must_use]
    pub fn is_notice(&self) -> bool {
        Self::NOTICES.contains(&self.id.as_str())
    }

    /// What somebody signs to accept this version.
    #[must_use]
    pub fn acceptance(&self) -> Acceptance {
        Acceptance {
            id: self.id.clone(),
            version: self.version,
            ..Acceptance::default()
        }
    }
}

impl Club {
    /// The plans that people can apply for.
    pub fn offered_plans(&self) -> impl Iterator<Item = &DuesPlan> {
        self.plans.iter().filter(|plan| !plan.is_hidden)
    }

    /// The documents that members accept.
    pub fn agreements(&self) -> impl Iterator<Item = &ClubDocument> {
        self.documents.iter().filter(|it| !it.is_notice())
    }

    /// The first day for which a new price can be announced. No invoice is out for it yet.
    #[must_use]
    pub fn earliest_price_day(&self, today: Day) -> Day {
        today.plus(NOTICE_DAYS.max(self.notice_days + 1))
    }
}

impl MemberEvent {
    /// An entry for the history at the member's own club.
    #[must_use]
    pub fn new(kind: &str, member_id: &MemberId, by_id: &MemberId) -> Self {
        Self {
            kind: kind.to_owned(),
            member_id: member_id.clone(),
            by_id: by_id.clone(),
            ..Self::default()
        }
    }
}
