//! Moves the marks with each journal entry, so that no feature can forget them.
//!
//! Final sats leave an account first. Somebody who gets a payment or a gift that they never asked
//! for therefore still has it when it is taken back, unless they have spent more than their own.

use dctrl_proto::v1::{JournalEntry, Sats, SignedSats};
use prost::Message;

use super::marks::{self, Mark};
use super::{crowds, overdrafts, payer, withheld};
use crate::core::scope::Scope;
use crate::core::tables;
use crate::money::accounts::journal;
use crate::money::books;
use crate::money::debts::unbacked::Parts;
use crate::money::tabs::prepaid_balance::PrepaidBalance;

/// The [`Flow`] that the next entry goes on with.
pub(super) const CARRIED: &[u8] = b"provisional-carried";

/// The sats that an entry moves, with their marks.
#[derive(Clone, PartialEq, Message)]
struct Flow {
    #[prost(uint64, tag = "1")]
    sats: u64,
    #[prost(message, repeated, tag = "2")]
    marks: Vec<Mark>,
    /// If it is the income from a sale or an invoice, their id. Only their shares go on with it.
    #[prost(string, tag = "3")]
    income_of: String,
}

impl Flow {
    /// Gives an account `sats` of the flow, with their proportion of each mark, rounded up.
    fn pour(
        &mut self,
        scope: &mut Scope<'_>,
        account: &str,
        sats: Sats,
        label: impl Fn(&mut Mark),
    ) {
        let mut room = match account.starts_with(books::DEBTS) {
            true => sats.0,
            false => sats.min(marks::room(&scope.view(), account)).0,
        };
        for mark in &mut self.marks {
            let part = (u128::from(mark.sats) * u128::from(sats)).div_ceil(self.sats.max(1).into());
            let mut moved = Mark {
                account: account.to_owned(),
                sats: u64::try_from(part)
                    .unwrap_or(u64::MAX)
                    .min(mark.sats)
                    .min(room),
                is_earned: mark.is_earned || mark.conversion > 0,
                conversion: 0,
                was_on_credit: mark.was_on_credit,
                payment: mark.payment.clone(),
            };
            label(&mut moved);
            marks::add(scope, &moved);
            mark.sats -= moved.sats;
            room -= moved.sats;
        }
        self.sats = self.sats.saturating_sub(sats.0);
        crowds::review(scope, account);
    }
}

/// Makes the next entry move this mark.
pub(super) fn carry(scope: &mut Scope<'_>, mark: Mark) {
    let flow = Flow {
        marks: vec![mark],
        ..Flow::default()
    };
    scope.put(CARRIED.to_vec(), &flow);
}

/// An entry has just been booked. `before` has the balance that each posting found. If it has paid
/// off an overdrawn tab, `backed` has the accounts that had received what was spent on credit.
pub(crate) fn booked(
    scope: &mut Scope<'_>,
    entry: &JournalEntry,
    before: &[SignedSats],
    backed: &[(String, Sats)],
) {
    let mut flow = gather(scope, entry);
    if flow.marks.is_empty() {
        return;
    }
    let mut is_income = false;
    for (posting, before) in entry.postings.iter().zip(before) {
        let (account, sats) = (&posting.account, (-posting.amount_sats).positive_part());
        if sats == Sats::ZERO {
            continue;
        }
        if account.starts_with(books::DEBTS) {
            flow.pour(scope, account, sats, |_| {});
        } else if books::is_owed_to_people(account) {
            // The site's own entry is booked right after this one.
            let conversion = (entry.text == books::CONVERSION)
                .then(|| journal::last(scope, &entry.reference.as_str().into()) + 1);
            let earns = account.starts_with(books::SHARES) || account.starts_with(books::BUDGETS);
            let kept = sats.saturating_sub(before.positive_part());
            flow.pour(scope, account, kept, |mark| match conversion {
                Some(number) if !mark.is_earned => mark.conversion = number,
                _ => mark.is_earned |= earns,
            });
            overdrafts::note(scope, account, &flow.marks, sats - kept);
        }
        is_income |= account == books::SALES || account.starts_with(books::DUES_OWED);
    }
    for (account, sats) in backed {
        flow.pour(scope, account, *sats, |mark| {
            (mark.is_earned, mark.was_on_credit) = (true, true);
        });
    }
    if is_income {
        flow.income_of.clone_from(&entry.reference);
        scope.put(CARRIED.to_vec(), &flow);
    } else if let Some(payer) = charged(scope, entry) {
        // Other provisional payments have made up for the one that is gone.
        overdrafts::inherit(scope, &entry.reference, &payer.credit(), &flow.marks);
        flow.pour(scope, &payer.debt(), Sats(flow.sats), |_| {});
    }
}

/// An entry has moved these unbacked parts into no balance. They may have paid for a vanished payment.
pub(crate) fn used_up(scope: &mut Scope<'_>, entry: &JournalEntry, parts: &Parts) {
    if parts.all.is_empty() {
        return;
    }
    let paid = entry
        .postings
        .iter()
        .find(|it| it.amount_sats.0 < 0 && it.account.starts_with(books::DEBTS));
    let payer = paid.and_then(|it| payer::owner(&it.account));
    if let Some(payer) = payer.or_else(|| charged(scope, entry)) {
        withheld::change_unbacked(scope, &payer, |all| all.extend(parts.clone()));
    }
}

/// The tab or claim that an entry charges for a vanished payment, if it does.
fn charged(scope: &Scope<'_>, entry: &JournalEntry) -> Option<PrepaidBalance> {
    let trace = super::trace(scope, &entry.reference).filter(|it| it.is_gone)?;
    let debits = entry.postings.iter().filter(|it| it.amount_sats.0 > 0);
    let mut accounts = debits.map(|it| &it.account).chain([&trace.charged]);
    accounts.find_map(|account| payer::owner(account))
}

/// Takes the marks off the sats that an entry draws from its accounts.
fn gather(scope: &mut Scope<'_>, entry: &JournalEntry) -> Flow {
    let has = |account: &str| entry.postings.iter().any(|it| it.account == account);
    let carried = tables::read::<Flow>(scope, CARRIED);
    let mut flow = carried
        .inspect(|_| scope.delete(CARRIED.to_vec()))
        .filter(|it| {
            it.income_of.is_empty() || (has(books::SHARED) && it.income_of == entry.reference)
        })
        .unwrap_or_default();
    let mut debits = Sats::ZERO;
    for posting in &entry.postings {
        let (account, sats) = (&posting.account, posting.amount_sats.positive_part());
        debits += sats;
        withheld::review(scope, account);
        if sats == Sats::ZERO
            || !books::is_owed_to_people(account)
            || marks::total(scope, account) == Sats::ZERO
        {
            continue;
        }
        // An entry that takes a payment out of the wallet takes that payment's own sats first.
        if has(books::BITCOIN) || has(books::UNCONFIRMED) {
            let own = marks::unspent(scope, account, &entry.reference);
            marks::remove(
                scope,
                &Mark {
                    sats: own.sats.min(sats.0),
                    ..own
                },
            );
        }
        let excess =
            marks::total(scope, account).saturating_sub(marks::capacity(&scope.view(), account));
        flow.marks
            .extend(marks::draw(scope, account, excess.min(sats)));
    }
    flow.sats = flow.sats.max(debits.0);
    flow
}
