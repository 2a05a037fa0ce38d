//! Stores how much of which provisional payment is in which account.
//!
//! A mark on an account of debts (`asset:debt:…`) says that the payment has paid off such a debt.

use std::collections::BTreeMap;

use dctrl_proto::v1::Sats;
use prost::Message;

use super::withheld;
use crate::StateRead;
use crate::core::audit::Findings;
use crate::core::index::Total;
use crate::core::keys::text;
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::responsibility;
use crate::money::books;
use crate::money::debts::unbacked;

/// Each [`Mark`] is stored by its account and by its payment.
const BY_ACCOUNT: &[u8] = b"provisional/";
const BY_PAYMENT: &[u8] = b"provisional-by-payment/";
/// By account: the sum of its marks.
pub(crate) const SUMS: &[u8] = b"provisional-sum/";
pub(super) const TABLES: &[&[u8]] = &[BY_ACCOUNT, BY_PAYMENT, SUMS];

/// The marked sats that the federation owes to somebody.
pub(super) static IN_BALANCES: Total = Total {
    name: "provisional",
    table: SUMS,
    amount: |key, value| match key[SUMS.len()..].starts_with(books::DEBTS.as_bytes()) {
        true => 0,
        false => tables::decode(key, value),
    },
};

#[derive(Clone, PartialEq, Message)]
pub(super) struct Mark {
    /// The payment's journal reference.
    #[prost(string, tag = "1")]
    pub(super) payment: String,
    #[prost(string, tag = "2")]
    pub(super) account: String,
    #[prost(uint64, tag = "3")]
    pub(super) sats: u64,
    /// The payer has had something for these sats, so taking them back does not lower their debt.
    #[prost(bool, tag = "4")]
    pub(super) is_earned: bool,
    /// In a budget: the number of the site's entry that has converted them into its currency, or 0.
    #[prost(uint64, tag = "5")]
    pub(super) conversion: u64,
}

impl Mark {
    /// Whether the sats are the price of an unfinished sale, which only that sale can move.
    pub(super) fn is_in_sale(&self) -> bool {
        self.account.starts_with(books::VENDS) || self.account.starts_with(books::HELD)
    }

    fn keys(&self) -> [Vec<u8>; 2] {
        let (payment, account) = (&self.payment, &self.account);
        let kind = format!("{}/{}", u8::from(self.is_earned), self.conversion);
        let order = u8::from(self.is_in_sale());
        [
            text(
                BY_ACCOUNT,
                &format!("{}/{account}/{payment}/{kind}", account.len()),
            ),
            text(BY_PAYMENT, &format!("{payment}/{order}/{account}/{kind}")),
        ]
    }

    fn stored_sats(&self, state: &dyn StateRead) -> u64 {
        tables::read(state, &self.keys()[0]).map_or(0, |stored: Self| stored.sats)
    }
}

pub(super) fn total(state: &dyn StateRead, account: &str) -> Sats {
    Sats(tables::read(state, &text(SUMS, account)).unwrap_or(0))
}

/// How much of an account can have come from bitcoin payments. Among several operators, that
/// excludes what rests on their debts, so that no satoshi is both unbacked and marked.
pub(super) fn capacity(view: &View<'_>, account: &str) -> Sats {
    match responsibility::is_enforced(view) {
        true => unbacked::backed_sats(view.state, account),
        false => (-books::balance_sats(view.state, account)).positive_part(),
    }
}

/// How much of an account's capacity has no mark.
pub(super) fn room(view: &View<'_>, account: &str) -> Sats {
    capacity(view, account).saturating_sub(total(view.state, account))
}

/// The first `count` marks of an account. A location's name may be any text, so its length comes first.
pub(super) fn in_account(state: &dyn StateRead, account: &str, count: usize) -> Vec<Mark> {
    let prefix = text(BY_ACCOUNT, &format!("{}/{account}/", account.len()));
    let rows = state.scan(&prefix, None, count);
    rows.iter()
        .map(|(key, value)| tables::decode(key, value))
        .collect()
}

/// One of a payment's marks. Those in unfinished sales come last.
pub(super) fn first_of(state: &dyn StateRead, payment: &str) -> Option<Mark> {
    let (key, value) = state
        .scan(&text(BY_PAYMENT, &format!("{payment}/")), None, 1)
        .pop()?;
    Some(tables::decode(&key, &value))
}

/// What an account has of a payment without having earned it.
pub(super) fn unspent(state: &dyn StateRead, account: &str, payment: &str) -> Mark {
    let mut mark = Mark {
        payment: payment.to_owned(),
        account: account.to_owned(),
        ..Mark::default()
    };
    mark.sats = mark.stored_sats(state);
    mark
}

pub(super) fn add(scope: &mut Scope<'_>, mark: &Mark) {
    change(scope, mark, |sats| sats + mark.sats);
}

pub(super) fn remove(scope: &mut Scope<'_>, mark: &Mark) {
    change(scope, mark, |sats| sats - mark.sats);
    withheld::review(scope, &mark.account);
}

fn change(scope: &mut Scope<'_>, mark: &Mark, edit: impl Fn(u64) -> u64) {
    if mark.sats == 0 {
        return;
    }
    let now = Mark {
        sats: edit(mark.stored_sats(scope)),
        ..mark.clone()
    };
    for key in mark.keys() {
        match now.sats {
            0 => scope.delete(key),
            _ => scope.put(key, &now),
        }
    }
    match edit(total(scope, &mark.account).0) {
        0 => scope.delete(text(SUMS, &mark.account)),
        sum => scope.put(text(SUMS, &mark.account), &sum),
    }
}

/// Takes the marks off up to `sats` of an account, and returns them.
pub(super) fn draw(scope: &mut Scope<'_>, account: &str, Sats(mut sats): Sats) -> Vec<Mark> {
    let mut drawn = Vec::new();
    while sats > 0
        && let Some(mut mark) = in_account(scope, account, 1).pop()
    {
        mark.sats = mark.sats.min(sats);
        sats -= mark.sats;
        remove(scope, &mark);
        if super::trace(scope, &mark.payment).is_some_and(|trace| trace.is_gone) {
            super::continue_later(scope, &super::QUEUE, &mark.payment);
        }
        drawn.push(mark);
    }
    drawn
}

/// Each mark belongs to a traced payment, and no more of an account is marked than is in it.
pub(super) fn audit(state: &dyn StateRead, found: &mut Findings) {
    let mut sums = BTreeMap::<String, Sats>::new();
    for mark in tables::rows::<Mark>(state, BY_PAYMENT) {
        let is_known =
            super::trace(state, &mark.payment).is_some() && mark.stored_sats(state) == mark.sats;
        found.expect(is_known, || format!("{mark:?} belongs to no payment."));
        *sums.entry(mark.account).or_default() += Sats(mark.sats);
    }
    for (account, sum) in sums {
        let fits = account.starts_with(books::DEBTS)
            || sum.signed() <= -books::balance_sats(state, &account);
        found.expect(fits && sum == total(state, &account), || {
            format!("Account {account} cannot have {sum} provisional sats.")
        });
    }
}
