//! Follows each journal entry: how it changes operators' debts, and where it takes unbacked sats.
//!
//! It needs nothing but the entry and the balances before it. So no feature can forget it, and an
//! upgrade can run it over the journal of an older version.

use dctrl_proto::v1::{JournalEntry, MemberId, Posting, Sats, SignedSats, UnbackedPart};
use prost::Message;

use crate::core::keys::text;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::money::debts::unbacked::{self, First, IN_PAYOUTS, Parts, Source};
use crate::money::debts::{self, cash_boxes, credit, settle, upgrade};
use crate::money::{books, provisional};

/// The last [`Flow`] that another entry may go on with.
pub(super) const CARRIED: &[u8] = b"unbacked-carried";

/// The sats that an entry moves, with their unbacked parts.
///
/// A sale and its shares are two entries, as are a Lightning payment and what it pays for. The
/// second one then goes on with the flow of the first.
#[derive(Clone, PartialEq, Message)]
struct Flow {
    #[prost(uint64, tag = "1")]
    sats: u64,
    #[prost(message, required, tag = "2")]
    parts: Parts,
    /// The number and the reference of the entry that may go on with it. 0 is whichever comes next.
    #[prost(uint64, tag = "3")]
    next_entry: u64,
    #[prost(string, tag = "4")]
    reference: String,
    /// Whether that entry can only be one that books shares.
    #[prost(bool, tag = "5")]
    is_income: bool,
}

impl Flow {
    /// Takes out `sats` with their proportion of each part, rounded up.
    fn take(&mut self, sats: Sats) -> Parts {
        let whole = u128::from(self.sats.max(1));
        self.sats = self.sats.saturating_sub(sats.0);
        self.parts.split(sats, |part| {
            let share = (u128::from(part.sats) * u128::from(sats)).div_ceil(whole);
            u64::try_from(share).map_or(part.sats, Sats)
        })
    }
}

/// One account of an entry, with its balance before and after.
struct Move<'e> {
    account: &'e str,
    before: SignedSats,
    after: SignedSats,
    /// Whose debt whatever the account is above zero is.
    debt: Option<Source>,
}

impl<'e> Move<'e> {
    fn new(scope: &Scope<'_>, posting: &'e Posting, before: SignedSats) -> Self {
        let (account, after) = (posting.account.as_str(), before + posting.amount_sats);
        let debtor = if account.starts_with(books::CASH) {
            Some(cash_boxes::owner(scope, account).unwrap_or_default())
        } else if let Some(id) = account.strip_prefix(books::TABS) {
            let granted_by = || credit::grant_of(scope, id).unwrap_or_default().operator_id;
            (before.max(after) > SignedSats::ZERO).then(granted_by)
        } else {
            account.strip_prefix(books::LIGHTNING).map(MemberId::from)
        };
        Self {
            account,
            before,
            after,
            debt: debtor.map(|operator_id| Source {
                operator_id,
                credit: account.starts_with(books::TABS),
            }),
        }
    }

    /// What the federation owes the account's owner, before and after.
    fn credit(&self) -> (Sats, Sats) {
        match books::is_owed_to_people(self.account) {
            true => (
                (-self.before).positive_part(),
                (-self.after).positive_part(),
            ),
            false => (Sats::ZERO, Sats::ZERO),
        }
    }

    /// The debt that rises, and by how much.
    fn borrowed(&self) -> Option<(&Source, Sats)> {
        self.debt_between(self.before, self.after)
    }

    /// The debt that falls, and by how much.
    fn repaid(&self) -> Option<(&Source, Sats)> {
        self.debt_between(self.after, self.before)
    }

    fn debt_between(&self, low: SignedSats, high: SignedSats) -> Option<(&Source, Sats)> {
        let sats = high.positive_part().saturating_sub(low.positive_part());
        Some((self.debt.as_ref()?, sats)).filter(|_| sats > Sats::ZERO)
    }

    fn is_credit_to(&self, prefixes: &[&str]) -> bool {
        self.after < self.before && prefixes.iter().any(|one| self.account.starts_with(one))
    }

    /// Brings the operator's record in line. A tab counts with its whole limit instead.
    fn count(&self, scope: &mut Scope<'_>) {
        let (before, after) = (self.before.positive_part(), self.after.positive_part());
        match self.debt.as_ref().map(|debt| &debt.operator_id) {
            Some(id) if self.account.starts_with(books::CASH) => {
                debts::change(scope, id, |debt| {
                    debt.cash_sats = debt.cash_sats + after - before
                });
                cash_boxes::set_filled(scope, self.account, id, after > Sats::ZERO);
            }
            Some(id) if self.account.starts_with(books::LIGHTNING) => {
                debts::change(scope, id, |debt| debt.lightning_sats = after);
            }
            _ => {}
        }
    }
}

/// An entry has just been booked. `before` has the balance that each posting found. Returns the
/// sats that had been spent on credit and are backed now.
pub(crate) fn booked(
    scope: &mut Scope<'_>,
    entry: &JournalEntry,
    before: &[SignedSats],
) -> unbacked::Replaced {
    if upgrade::has_read_journal(scope) {
        return follow(scope, entry, before);
    }
    upgrade::keep_up(scope);
    Vec::new()
}

pub(super) fn follow(
    scope: &mut Scope<'_>,
    entry: &JournalEntry,
    before: &[SignedSats],
) -> unbacked::Replaced {
    let postings = entry.postings.iter().zip(before);
    let moves: Vec<Move<'_>> = postings
        .map(|(posting, before)| Move::new(scope, posting, *before))
        .collect();
    if let Some(payout) = moves
        .iter()
        .find(|one| one.account.starts_with(books::RESERVED))
    {
        follow_payout(scope, payout.account, &moves);
        return Vec::new();
    }
    moves.iter().for_each(|one| one.count(scope));
    let mut flow = gather(scope, entry, &moves);
    let mut paid_in = Vec::new();
    for (debt, sats) in moves.iter().filter_map(Move::repaid) {
        // What rests on the same debt cancels out. What rests on another pays nothing in.
        let rest = sats - flow.parts.split_from(debt, sats).sum();
        flow.sats = flow.sats.saturating_sub((sats - rest).0);
        paid_in.push((debt, rest, flow.take(rest)));
    }
    for one in &moves {
        let (before, after) = one.credit();
        if after > before && !flow.parts.all.is_empty() {
            let parts = flow.take(after - before);
            unbacked::change(scope, one.account, |own| own.extend(parts));
        }
    }
    let mut backed = Vec::new();
    for (debt, sats, parts) in paid_in {
        let replaced = repay(scope, debt, sats, &parts);
        backed.extend(replaced.into_iter().filter(|_| debt.credit));
    }
    provisional::follow::used_up(scope, entry, &flow.parts);
    let credits = |prefixes: &[&str]| moves.iter().any(|one| one.is_credit_to(prefixes));
    flow.is_income = credits(&[books::SALES, books::DUES_OWED]);
    if !flow.parts.all.is_empty() && (flow.is_income || credits(&[books::LIGHTNING_HELD])) {
        (flow.next_entry, flow.reference) = (entry.number + 1, entry.reference.clone());
        scope.put(CARRIED.to_vec(), &flow);
    }
    backed
}

/// Calls `book`, whose first entry moves these unbacked parts, as far as their operators still owe.
pub(crate) fn with_parts(scope: &mut Scope<'_>, parts: Parts, book: impl FnOnce(&mut Scope<'_>)) {
    let flow = Flow {
        parts,
        ..Flow::default()
    };
    if !flow.parts.all.is_empty() {
        scope.put(CARRIED.to_vec(), &flow);
    }
    book(scope);
    for part in &flow.parts.all {
        unbacked::trim(scope, &part.operator_id);
    }
}

/// A debt has fallen by `sats`, of which `parts` were unbacked themselves.
fn repay(scope: &mut Scope<'_>, debt: &Source, sats: Sats, parts: &Parts) -> unbacked::Replaced {
    let backed = unbacked::replace(scope, debt, sats - parts.sum(), None);
    // What was spent on credit now rests on what has paid for it. Otherwise false cash would come out
    // as another operator's credit. Nobody's cash is handed over to somebody else's debt.
    for part in parts
        .all
        .iter()
        .filter(|part| debt.credit || part.operator_id == debt.operator_id)
    {
        unbacked::replace(scope, debt, part.sats, Some(part));
    }
    unbacked::trim(scope, &debt.operator_id);
    backed
}

/// Takes the unbacked parts out of the accounts that an entry draws on, and adds its new debts.
fn gather(scope: &mut Scope<'_>, entry: &JournalEntry, moves: &[Move<'_>]) -> Flow {
    let books_shares = moves.iter().any(|one| one.account == books::SHARED);
    let carried = tables::read::<Flow>(scope, CARRIED).filter(|flow| {
        if flow.next_entry == 0 {
            scope.delete(CARRIED.to_vec());
            return true;
        }
        (flow.next_entry, &flow.reference) == (entry.number, &entry.reference)
            && (books_shares || !flow.is_income)
    });
    let mut flow = carried.unwrap_or_default();
    let debits = moves
        .iter()
        .map(|one| (one.after - one.before).positive_part());
    flow.sats = flow.sats.max(debits.sum::<Sats>().0);

    let wallet = [
        books::REFUNDS,
        books::BITCOIN,
        books::UNCONFIRMED,
        books::PARTNER_LIABILITIES,
    ];
    let needs_backing = settle::TEXTS.contains(&entry.text.as_str())
        || moves.iter().any(|one| one.is_credit_to(&wallet));
    let first = match moves.iter().find_map(Move::repaid) {
        _ if needs_backing => First::Backed,
        Some((debt, _)) => First::Own(&debt.operator_id),
        None => First::Unbacked,
    };
    let is_refund = moves.iter().any(|one| one.is_credit_to(&[books::REFUNDS]));
    for one in moves {
        let (before, after) = one.credit();
        if after < before {
            let usable = match is_refund {
                true => refundable(scope, one.account, before, before - after),
                false => before,
            };
            let draw = |own: &mut Parts| own.draw(usable, before - after, first);
            flow.parts
                .extend(unbacked::change(scope, one.account, draw));
        }
        if let Some((debt, sats)) = one.borrowed() {
            flow.parts.add(UnbackedPart {
                operator_id: debt.operator_id.clone(),
                credit: debt.credit,
                sats,
                since_entry: entry.number,
            });
        }
    }
    flow
}

/// How much of a balance a refund of `sats` draws on. It takes sats that are not final, and waits for
/// them, only if they make up at least half of what the final ones leave open.
fn refundable(scope: &Scope<'_>, account: &str, balance: Sats, sats: Sats) -> Sats {
    let not_final = provisional::left_behind(&scope.view(), account);
    if not_final == Sats::ZERO {
        return balance;
    }
    let others = balance.saturating_sub(not_final);
    let open = sats.saturating_sub(others.saturating_sub(unbacked::of(scope, account).sum()));
    match not_final + not_final < open {
        true => others,
        false => balance,
    }
}

/// A payout mixes what it pays. It keeps each account's parts aside, or proposing and cancelling
/// one would trade unbacked sats for backed ones.
fn follow_payout(scope: &mut Scope<'_>, payout: &str, moves: &[Move<'_>]) {
    let key = |account: &str| text(IN_PAYOUTS, &format!("{payout}/{account}"));
    for one in moves {
        let (before, after) = one.credit();
        if after < before {
            let usable =
                before.saturating_sub(provisional::left_behind(&scope.view(), one.account));
            let draw = |own: &mut Parts| own.draw(usable, before - after, First::Backed);
            let parts = unbacked::change(scope, one.account, draw);
            if !parts.all.is_empty() {
                scope.put(key(one.account), &parts);
            }
        } else if let Some(mut parts) = tables::read::<Parts>(scope, &key(one.account)) {
            scope.delete(key(one.account));
            let parts = parts.split(after - before, |part| part.sats);
            unbacked::change(scope, one.account, |own| own.extend(parts.clone()));
            for part in parts.all {
                unbacked::trim(scope, &part.operator_id);
            }
        } else if one.account == books::BITCOIN {
            for (key, _) in tables::walk(scope, &key("")).collect::<Vec<_>>() {
                scope.delete(key);
            }
        }
    }
}
