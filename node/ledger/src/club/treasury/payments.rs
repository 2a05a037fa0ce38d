//! `books.move_payment`: corrects a member's payment that is no line of the books.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::account::books;
use dctrl_proto::action::Payload;
use dctrl_proto::v1::{
    BankBooking, BankPart, BookLine, BooksMovePayment, Club, EntryKind, MemberId, Refusal,
    SiteEntry, SiteId,
};

use super::{MOVED, key, lines};
use crate::StateRead;
use crate::club::bank::{bookings, corrections, for_treasurer};
use crate::club::dues;
use crate::core::caller::Caller;
use crate::core::index::Index;
use crate::core::refuse::{ensure, not_found};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::jobs::email;
use crate::money::accounts::{journal, keys};

/// Under `SITE/MEMBER`.
pub(super) static BY_MEMBER: Index = Index {
    name: "payments-by-member",
    table: keys::ENTRIES,
    groups: |key, value| {
        let it: SiteEntry = tables::decode(key, value);
        Vec::from_iter(is_payment(&it).then(|| format!("{}/{}", it.site_id, it.member_id)))
    },
};

fn is_payment(it: &SiteEntry) -> bool {
    matches!(it.kind(), EntryKind::Cash | EntryKind::Bank) && it.paid_in() != 0 && !it.is_of_line()
}

fn moved(site_id: &SiteId, number: u64) -> Vec<u8> {
    key(MOVED, site_id, &number.to_string())
}

/// A member's payments that still stand, the oldest first.
pub(super) fn of(state: &dyn StateRead, site_id: &SiteId, member_id: &MemberId) -> Vec<SiteEntry> {
    let mut all: Vec<SiteEntry> = BY_MEMBER.rows(state, &format!("{site_id}/{member_id}"));
    all.retain(|it| state.get(&moved(site_id, it.number)).is_none());
    // `bank.undo` books the opposite under the same id.
    let (mut last, mut undone) = (BTreeMap::new(), BTreeSet::new());
    for it in all.iter().filter(|it| !it.reference.is_empty()) {
        let purpose = (&it.reference, it.change() != 0);
        match last.remove(&purpose) {
            Some((number, sign)) if sign != it.paid_in().signum() => {
                undone.extend([number, it.number])
            }
            _ => drop(last.insert(purpose, (it.number, it.paid_in().signum()))),
        }
    }
    all.retain(|it| !undone.contains(&it.number));
    all
}

/// Whether a statement has taken a payment of this member back, on this day or later.
pub(in crate::club) fn has_return(
    state: &dyn StateRead,
    site_id: &SiteId,
    member_id: &MemberId,
    day: &str,
) -> bool {
    let lines: Vec<BookLine> = lines::GROUPS.rows(state, &format!("{site_id}/{member_id}"));
    let mut bookings = lines.iter().flat_map(|it| &it.booking);
    bookings.any(|it| it.returned && *it.booked_on >= *day)
        || (of(state, site_id, member_id).iter())
            .any(|it| it.paid_in() < 0 && *it.booked_on >= *day)
}

fn part(entry: &SiteEntry, member_id: &MemberId) -> BankPart {
    BankPart {
        member_id: member_id.clone(),
        amount: entry.paid_in().unsigned_abs(),
        to_balance: entry.change() != 0,
        invoice_id: String::new(),
    }
}

impl Action for BooksMovePayment {
    type Plan = Box<(Club, SiteEntry)>;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ids::id_or_none("to_member_id", &self.to_member_id)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Self::Plan, Refusal> {
        let (state, site_id) = (view.state, &self.site_id);
        let club = for_treasurer(view, caller, Self::ACTION, site_id)?;
        let entry: SiteEntry =
            tables::read(state, &keys::entry(site_id, self.entry)).unwrap_or_default();
        let stands = is_payment(&entry)
            && entry.paid_in() > 0
            && entry.currency == club.currency
            && of(state, site_id, &entry.member_id).contains(&entry)
            && (entry.reference.is_empty()
                || dues::recorded_transfer(state, site_id, &entry.reference).is_some());
        ensure(stands, || not_found(reason!("books.payment")))?;
        bookings::require_part(view, &club, &part(&entry, &entry.member_id), true)?;
        if !self.to_member_id.is_empty() {
            bookings::require_part(view, &club, &part(&entry, &self.to_member_id), false)?;
        }
        Ok(Box::new((club, entry)))
    }

    fn execute(self, plan: Self::Plan, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let ((club, entry), by_id) = (*plan, &caller.signing_member().id);
        let account = match entry.kind() {
            EntryKind::Cash => books::CASH,
            _ => books::BANK,
        };
        let booked_on = match entry.booked_on.as_str() {
            "" => club.clocks().day(entry.time_ms).to_string(),
            day => day.to_owned(),
        };
        let booking = |member_id| BankBooking {
            id: entry.reference.clone(),
            booked_on: booked_on.clone(),
            parts: vec![part(&entry, member_id)],
            ..BankBooking::default()
        };
        let (site_id, last) = (&club.site_id, journal::last(scope, &club.site_id));
        email::quietly(scope, self.is_quiet, |scope| {
            bookings::post(
                scope,
                &club,
                (&booking(&entry.member_id), account),
                by_id,
                true,
            );
            let reversal = journal::entries_after(scope, site_id, last, |_| true).find(is_payment);
            for number in reversal.iter().chain([&entry]).map(|it| it.number) {
                scope.put(moved(site_id, number), &true);
            }
            if !self.to_member_id.is_empty() {
                let booking = booking(&self.to_member_id);
                bookings::post(scope, &club, (&booking, account), by_id, false);
            }
        });
        corrections::move_part(scope, &club, &entry, &self.to_member_id);
        entry.member_id.into()
    }
}
