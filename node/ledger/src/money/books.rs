//! Double-entry books in satoshi.
//!
//! An entry's postings sum to 0, so all balances do. A balance is debits less
//! credits: what the federation has is positive, what it owes or has earned
//! negative.

mod audit;
pub(crate) mod keys;
pub(crate) mod query;

use dctrl_proto::v1::{Account, JournalEntry, MemberId, Posting, Sats, SignedSats, SiteId, Vend};

use crate::StateRead;
use crate::core::feature::{Feature, SiteBlocker};
use crate::core::scope::Scope;
use crate::core::tables;
use crate::core::tree::Provable;
use crate::money::{debts, provisional};

pub(crate) static FEATURE: Feature = Feature {
    name: "books",
    tables: &[keys::TABLES],
    check_invariants: Some(audit::check_invariants),
    audit: audit::full,
    watched: &[keys::JOURNAL],
    provable: &[Provable {
        table: keys::ACCOUNTS,
        shown: query::require_account,
    }],
    blocks_site_removal: &[SiteBlocker::any(
        2,
        || reason!("part/site_budget"),
        |state, id| budget_sats(state, id) > Sats::ZERO,
    )],
    ..Feature::NONE
};

/// Counted, and in the chain now.
pub(crate) const BITCOIN: &str = "asset:bitcoin";
/// Counted, and waiting for a block: trusted at once, or reorganised.
pub(crate) const UNCONFIRMED: &str = "asset:unconfirmed";
/// Owed for payments that were counted and have vanished, by whom.
pub(crate) const DEBTS: &str = "asset:debt:";
/// Taken in cash, by who recorded it.
pub(crate) const CASH: &str = "asset:cash:";
/// Taken by Lightning, by the operator who owes it.
pub(crate) const LIGHTNING: &str = "asset:lightning:";
/// Held by Lightning and neither taken nor returned yet, by operator.
pub(crate) const LIGHTNING_HELD: &str = "asset:lightning-held:";
/// Top-ups that are held by Lightning.
pub(crate) const TOP_UPS: &str = "liability:top-ups";
/// What members have, by member; what they owe within their limit if it is
/// a debit.
pub(crate) const TABS: &str = "liability:tab:";
/// What guests have, by vend.
pub(crate) const CLAIMS: &str = "liability:claim:";
/// What is set aside for refunds, by refund.
pub(crate) const REFUNDS: &str = "liability:refund:";
/// Sats of a tab that are set aside until they are final, by member, and the text of that entry.
pub(crate) const WAITING: &str = "liability:waiting:";
pub(crate) const WAITS: &str = "set aside until it is final";
/// Shares of the sales, by member.
pub(crate) const SHARES: &str = "liability:share:";
/// Reserved for payouts and their fees, by payout.
pub(crate) const RESERVED: &str = "liability:payout:";
/// What a site has for rewards, by site.
pub(crate) const BUDGETS: &str = "liability:budget:";
/// The text of an entry that pays for a chore. Its reference is who has done it.
pub(crate) const REWARD: &str = "reward for a chore";
/// The text of an entry that converts sats into a site's currency. Its reference is the site.
pub(crate) const CONVERSION: &str = "into the site account";
/// The text of an entry that takes back what was derived from a vanished payment.
pub(crate) const TAKEN_BACK: &str = "taken back because a payment vanished";
/// Earnings that were taken back, until the payer of the vanished payment makes it good.
pub(crate) const WITHHELD: &str = "income:withheld";
/// The prices of unfinished sales, and of those with an unknown outcome, by vend.
pub(crate) const VENDS: &str = "liability:vend:";
pub(crate) const HELD: &str = "liability:held:";
/// All that is owed begins so.
pub(crate) const LIABILITIES: &str = "liability:";
/// The common prefix of all liabilities to partner federations.
pub(crate) const PARTNER_LIABILITIES: &str = "liability:partner";
/// Earned by dispensing.
pub(crate) const SALES: &str = "income:sales";
/// Billed as dues, less what was waived.
pub(crate) const DUES: &str = "income:dues";
/// Open dues, by member.
pub(crate) const DUES_OWED: &str = "asset:dues:";
/// Given for dues and not needed yet, by member.
pub(crate) const DUES_CREDIT: &str = "liability:dues:";
/// Dues that were paid to a club itself.
pub(crate) const DUES_KEPT: &str = "expense:dues-kept";

/// Of sales, what operators share.
pub(crate) const SHARED: &str = "expense:shares";
/// Paid out.
pub(crate) const PAYOUTS: &str = "expense:payouts";
/// Paid to miners.
pub(crate) const FEES: &str = "expense:network-fees";
/// Spent from the wallet by a transaction that nobody ordered.
pub(crate) const UNEXPLAINED: &str = "expense:unexplained";

/// Whether an account holds what the federation owes a member, a guest or a site.
pub(crate) fn is_owed_to_people(name: &str) -> bool {
    name.starts_with(LIABILITIES)
        && !name.starts_with(RESERVED)
        && !name.starts_with(PARTNER_LIABILITIES)
}

/// Reserved for a payout and its fee.
pub(crate) fn payout(id: &str) -> String {
    format!("{RESERVED}{id}")
}

/// Received for a vend whose end is open.
pub(crate) fn vend(vend: &Vend) -> String {
    format!("{VENDS}{}", vend.id)
}

/// Held while nobody knows whether the vend dispensed.
pub(crate) fn held(vend: &Vend) -> String {
    format!("{HELD}{}", vend.id)
}

/// Set aside to be paid back on the chain.
pub(crate) fn refund(id: &str) -> String {
    format!("{REFUNDS}{id}")
}

/// A member's share of the sales, which no payout has paid yet.
pub(crate) fn share(member_id: &MemberId) -> String {
    format!("{SHARES}{member_id}")
}

/// What a site has for rewards.
pub(crate) fn budget(site_id: &SiteId) -> String {
    format!("{BUDGETS}{site_id}")
}

pub(crate) fn budget_sats(state: &dyn StateRead, site_id: &SiteId) -> Sats {
    balance_sats(state, &budget(site_id)).unsigned_abs()
}

/// The account with this name; one that nobody has touched is empty.
pub(crate) fn account(state: &dyn StateRead, name: &str) -> Account {
    tables::read(state, &keys::account(name)).unwrap_or_else(|| Account {
        name: name.to_owned(),
        balance_sats: SignedSats::ZERO,
    })
}

/// The balance of an account.
pub(crate) fn balance_sats(state: &dyn StateRead, name: &str) -> SignedSats {
    account(state, name).balance_sats
}

/// Debits one account and credits another. Nothing is booked for 0.
pub(crate) fn transfer(
    scope: &mut Scope<'_>,
    reference: &str,
    text: &str,
    debit: &str,
    credit: &str,
    sats: Sats,
) {
    let postings = [(debit, sats.signed()), (credit, -sats.signed())];
    post(scope, reference, text, &postings);
}

/// Books an entry; postings of 0 are left out.
///
/// # Panics
/// When the postings do not sum to 0.
pub(crate) fn post(
    scope: &mut Scope<'_>,
    reference: &str,
    text: &str,
    postings: &[(&str, SignedSats)],
) {
    let sum: SignedSats = postings.iter().map(|(_, amount)| amount).sum();
    assert_eq!(
        sum,
        SignedSats::ZERO,
        "entry {text:?} for {reference} does not balance"
    );
    let postings: Vec<Posting> = postings
        .iter()
        .filter(|(_, amount)| *amount != SignedSats::ZERO)
        .map(|(account, amount)| Posting {
            account: (*account).to_owned(),
            amount_sats: *amount,
        })
        .collect();
    if postings.is_empty() {
        return;
    }
    let mut before = Vec::with_capacity(postings.len());
    for posting in &postings {
        let mut account = account(scope, &posting.account);
        before.push(account.balance_sats);
        account.balance_sats += posting.amount_sats;
        let key = keys::account(&posting.account);
        if account.balance_sats == SignedSats::ZERO {
            scope.delete(key);
        } else {
            scope.put(key, &account);
        }
    }
    let number = scope.take_journal_number();
    let entry = JournalEntry {
        number,
        height: scope.height(),
        time_ms: scope.time_ms(),
        reference: reference.to_owned(),
        text: text.to_owned(),
        postings,
    };
    scope.put(keys::journal(number), &entry);
    let backed = debts::follow::booked(scope, &entry, &before);
    provisional::follow::booked(scope, &entry, &before, &backed);
}
