//! Checks that entries and accounts balance, and that no account has an impossible balance.

use std::collections::BTreeMap;

use dctrl_proto::v1::{Account, JournalEntry, SignedSats};

use crate::StateRead;
use crate::core::audit::{ChangedRow, Findings, Sums};
use crate::core::tables;
use crate::money::books::{self, keys};
use crate::money::tabs;

/// Checks an entry or an account that a block has changed.
///
/// # Panics
/// If an account has an impossible balance.
pub(super) fn check_invariants(change: &ChangedRow<'_>, sums: &mut Sums) {
    if change.is_of(keys::ACCOUNTS) {
        let balance =
            |account: Option<Account>| account.map_or(SignedSats::ZERO, |one| one.balance_sats);
        let (now, name) = (balance(change.now()), keys::parse_account(change.key));
        let moved = now - balance(change.before());
        sums.add("all balances", moved);
        on_the_chain(name, moved, sums);
        if let Some(problem) = problem(change.state(), name, now) {
            panic!("{problem}");
        }
    } else if change.is_of(keys::JOURNAL)
        && let Some(entry) = change.now()
    {
        sums.add("all entries", entry_sum(&entry));
    }
}

/// The books' bitcoin must equal payments minus payouts. Those features add to the same sums.
fn on_the_chain(name: &str, sats: SignedSats, sums: &mut Sums) {
    for account in [books::BITCOIN, books::UNCONFIRMED] {
        if account == name {
            sums.add(account, -sats);
        }
    }
}

fn entry_sum(entry: &JournalEntry) -> SignedSats {
    let amounts = entry.postings.iter().map(|posting| posting.amount_sats);
    amounts.sum()
}

/// What is wrong with an account's balance, if anything.
fn problem(state: &dyn StateRead, name: &str, balance_sats: SignedSats) -> Option<String> {
    let holds = if let Some(member_id) = name.strip_prefix(books::TABS) {
        let limit = tabs::tab(state, &member_id.into()).credit_limit_sats;
        balance_sats <= limit.signed()
    } else if name.starts_with("liability:") || name.starts_with("income:") {
        balance_sats <= SignedSats::ZERO
    } else {
        balance_sats >= SignedSats::ZERO || !name.starts_with("asset:")
    };
    (!holds).then(|| format!("Account {name} cannot be at {balance_sats} sats."))
}

/// Audits the journal, and the accounts that follow from it.
pub(super) fn full(state: &dyn StateRead, found: &mut Findings) {
    for (name, balance) in accounts_follow_from_the_journal(state, found) {
        on_the_chain(&name, balance, &mut found.sums);
        if let Some(problem) = problem(state, &name, balance) {
            found.expect(false, || problem);
        }
    }
}

fn accounts_follow_from_the_journal(
    state: &dyn StateRead,
    found: &mut Findings,
) -> BTreeMap<String, SignedSats> {
    let mut balances = BTreeMap::<String, SignedSats>::new();
    for (number, entry) in (1..).zip(tables::rows::<JournalEntry>(state, keys::JOURNAL)) {
        found.expect(entry.number == number, || {
            format!("Entry {number} is missing.")
        });
        found.expect(entry_sum(&entry) == SignedSats::ZERO, || {
            format!("Entry {number} does not balance.")
        });
        for posting in entry.postings {
            *balances.entry(posting.account).or_default() += posting.amount_sats;
        }
    }
    balances.retain(|_, balance| *balance != SignedSats::ZERO);
    let kept: BTreeMap<String, SignedSats> = tables::rows::<Account>(state, keys::ACCOUNTS)
        .map(|account| (account.name, account.balance_sats))
        .collect();
    found.expect(kept == balances, || {
        format!("The accounts {kept:?} do not follow from the journal {balances:?}.")
    });
    found.expect(
        balances.values().sum::<SignedSats>() == SignedSats::ZERO,
        || "The trial balance is not 0.".to_owned(),
    );
    balances
}
