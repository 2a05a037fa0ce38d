//! A site's double-entry books. Members' accounts are copies of their balances in them.

use std::collections::BTreeSet;

use dctrl_proto::account::{books, named};
use dctrl_proto::v1::{
    AccountTerms, EntryKind, MailKind, MemberId, SiteAccount, SiteEntry, SiteId, SitePosting,
};

use super::{keys, records};
use crate::StateRead;
use crate::core::money::DAY_MS;
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::jobs::email;
use crate::money::accounts;
use crate::money::payouts::shares;

/// The kinds of account that a [`SiteAccount`] shows.
pub(super) const PERSONAL: [&str; 3] = [books::MEMBERS, books::DEPOSITS, books::SHARES];

/// Debits less credits.
pub(crate) fn balance(state: &dyn StateRead, site_id: &SiteId, currency: &str, name: &str) -> i64 {
    tables::read(state, &keys::balance(site_id, currency, name)).unwrap_or_default()
}

pub(crate) fn entry(state: &dyn StateRead, site_id: &SiteId, number: u64) -> SiteEntry {
    tables::read(state, &keys::entry(site_id, number)).expect("an entry is never removed")
}

/// The sites that have entries.
pub(crate) fn sites(state: &dyn StateRead) -> impl Iterator<Item = SiteId> {
    let id = |key: &[u8]| String::from_utf8_lossy(&key[keys::LAST.len()..]).into_owned();
    tables::walk(state, keys::LAST).map(move |(key, _)| id(&key).into())
}

/// The number of a site's last entry.
pub(crate) fn last(state: &dyn StateRead, site_id: &SiteId) -> u64 {
    tables::read(state, &keys::last(site_id)).unwrap_or(0)
}

/// The last year of a site's books that is closed, or 0.
pub(crate) fn closed_year(state: &dyn StateRead, site_id: &SiteId) -> u32 {
    tables::read(state, &keys::closed_year(site_id)).unwrap_or(0)
}

/// The first day for which a site's books can still change.
pub(crate) fn first_open_day(state: &dyn StateRead, site_id: &SiteId) -> String {
    format!("{:04}-01-01", closed_year(state, site_id) + 1)
}

/// A site's entries after the one with this number, as far as their encoding `is_wanted`.
pub(crate) fn entries_after<'s, F: Fn(&[u8]) -> bool>(
    state: &'s dyn StateRead,
    site_id: &SiteId,
    number: u64,
    is_wanted: F,
) -> impl Iterator<Item = SiteEntry> + use<'s, F> {
    let after = Some(keys::entry(site_id, number));
    tables::walk_after(state, keys::entries(site_id), after)
        .filter(move |(_, value)| is_wanted(value))
        .map(|(key, value)| tables::decode(&key, &value))
}

/// An entry about a member's account, still without postings.
pub(crate) fn draft(terms: &AccountTerms, member_id: &MemberId, kind: EntryKind) -> SiteEntry {
    SiteEntry {
        site_id: terms.site_id.clone(),
        currency: terms.currency.clone(),
        member_id: member_id.clone(),
        kind: kind.into(),
        ..SiteEntry::default()
    }
}

/// The kind of an entry for a payment into this account.
pub(crate) fn kind_of(account: &str) -> EntryKind {
    match account {
        books::CASH => EntryKind::Cash,
        _ => EntryKind::Bank,
    }
}

/// The postings that debit one account and credit another.
pub(crate) fn transfer(debit: &str, credit: &str, amount: i64) -> Vec<SitePosting> {
    let posting = |account: &str, amount| SitePosting {
        account: account.to_owned(),
        amount,
    };
    vec![posting(debit, amount), posting(credit, -amount)]
}

/// The postings of a sale at a site: the price is earned, and contracts give others their shares.
pub(crate) fn earnings(
    view: &View<'_>,
    site_id: &SiteId,
    from: &str,
    amount: i64,
) -> Vec<SitePosting> {
    let shares = shares::of_amount(view, site_id, amount.unsigned_abs()).into_iter();
    let shares = shares.flat_map(|(member_id, part)| {
        transfer(
            books::SHARED,
            &named(books::SHARES, &member_id),
            part.cast_signed(),
        )
    });
    transfer(from, books::SALES, amount)
        .into_iter()
        .chain(shares)
        .collect()
}

/// Books an entry, and returns it with its number and its member's new balance.
///
/// # Panics
/// If the postings do not sum to 0.
pub(crate) fn post(scope: &mut Scope<'_>, mut entry: SiteEntry) -> SiteEntry {
    entry.postings.retain(|one| one.amount != 0);
    assert_eq!(
        entry.debit(""),
        0,
        "an entry in the books of {} does not balance",
        entry.site_id
    );
    let (site_id, currency) = (&entry.site_id.clone(), &entry.currency.clone());
    if !entry.booked_on.is_empty() {
        entry.booked_on = first_open_day(scope, site_id).max(entry.booked_on);
    }
    let mut holders = BTreeSet::new();
    for SitePosting { account, amount } in &entry.postings {
        // Only a site that books nonsense for years can get here, and it must not stop the others.
        let after = balance(scope, site_id, currency, account).saturating_add(*amount);
        scope.put(
            keys::balance(site_id, currency, account),
            &after.max(-i64::MAX),
        );
        holders.extend(
            PERSONAL
                .iter()
                .find_map(|kind| account.strip_prefix(kind))
                .map(MemberId::from),
        );
    }
    entry.number = tables::read(scope, &keys::last(site_id)).unwrap_or(0) + 1;
    (entry.height, entry.time_ms) = (scope.height(), scope.time_ms());
    entry.balance = -balance(
        scope,
        site_id,
        currency,
        &named(books::MEMBERS, &entry.member_id),
    );
    scope.put(keys::last(site_id), &entry.number);
    scope.put(keys::entry(site_id, entry.number), &entry);
    if holders.contains(&entry.member_id)
        && entry
            .postings
            .iter()
            .any(|it| it.account.starts_with(books::MEMBERS))
    {
        scope.put(
            keys::statement_line(site_id, &entry.member_id, entry.number),
            &entry.number,
        );
    }
    for member_id in holders {
        follow(scope, &entry, &member_id);
    }
    scope.emit_record(records::entry(entry.clone()));
    entry
}

/// Brings a member's account in line with the books.
fn follow(scope: &mut Scope<'_>, entry: &SiteEntry, member_id: &MemberId) {
    let terms = tables::must(accounts::require_terms(scope, &entry.site_id));
    let before = accounts::account(scope, &terms, member_id);
    let [balance, deposits, shares] = PERSONAL.map(|kind| {
        -self::balance(
            scope,
            &terms.site_id,
            &terms.currency,
            &named(kind, member_id),
        )
    });
    let mut account = SiteAccount {
        balance,
        deposits,
        shares,
        ..before
    };
    if entry.member_id == member_id {
        account.has_opening_balance |= entry.kind() == EntryKind::Opening;
        if matches!(entry.kind(), EntryKind::Purchase | EntryKind::Refund) {
            account.spent =
                spent_today(&account, scope.time_ms()).saturating_add_signed(-entry.change());
            account.spent_day = scope.time_ms() / DAY_MS;
        }
        warn(scope, &terms, entry, &mut account);
    }
    accounts::save(scope, account);
}

pub(super) fn spent_today(account: &SiteAccount, now_ms: u64) -> u64 {
    if account.spent_day == now_ms / DAY_MS {
        account.spent
    } else {
        0
    }
}

/// Orders an email when spending takes the balance below the site's mark, once a day at most.
fn warn(scope: &mut Scope<'_>, terms: &AccountTerms, entry: &SiteEntry, account: &mut SiteAccount) {
    let mark = terms.low_balance.cast_signed();
    if account.balance >= mark {
        if email::waits(scope, account.mail_id) {
            account.warned_ms = 0;
        }
        return email::withdraw(scope, std::mem::take(&mut account.mail_id));
    }
    let was_spent = matches!(
        entry.kind(),
        EntryKind::Purchase | EntryKind::Dues | EntryKind::Tool
    ) && entry.change() < 0;
    if was_spent && account.mail_id == 0 && scope.time_ms() >= account.warned_ms + DAY_MS {
        account.warned_ms = scope.time_ms();
        account.mail_id = email::enqueue(
            scope,
            &account.member_id,
            &terms.site_id,
            MailKind::LowBalance,
            "",
        );
    }
}
