//! Earnings from vanished payments. They are given back once the payer has paid with final money.

use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::Sats;

use super::marks::{self, Mark};
use super::{STEP_MARKS_MAX, TRACES, Trace, continue_later, crowds, payer, trace};
use crate::StateRead;
use crate::core::deadlines::Queue;
use crate::core::feature::Feature;
use crate::core::keys::text;
use crate::core::migration::Migration;
use crate::core::money::DAY_MS;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::money::books::{self, TAKEN_BACK, WITHHELD};
use crate::money::debts::{self, unbacked::Parts};
use crate::money::payouts::shares;
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};

/// By the account of the payer's debt, 1 if they were earned on credit or else 0, and the account
/// that had earned them: the sats.
const EARNINGS: &[u8] = b"withheld/";
/// By the account of the payer's debt: the unbacked [`Parts`] with which it was paid. Earnings come
/// back with them, or a vanished payment would turn an operator's false cash into backed sats.
const UNBACKED: &[u8] = b"withheld-unbacked/";
const DEADLINES: &[u8] = b"withheld-deadline/";
const DUE: &[u8] = b"withheld-due/";
pub(super) const TABLES: &[&[u8]] = &[EARNINGS, UNBACKED, DEADLINES, DUE];

/// By the account of a debt, the payer's own such account, and a vanished payment: nothing. The
/// earnings from that payment may need the [`UNBACKED`] parts of the first account.
const LINKS: &[u8] = b"withheld-link/";

pub(crate) static FEATURE: Feature = Feature {
    name: "withheld-links",
    tables: &[&[LINKS]],
    migrations: &[&EXISTING_TRACES, &EXISTING_EARNINGS],
    ..Feature::NONE
};

static EXISTING_TRACES: Migration = Migration {
    name: "link-vanished-payments",
    table: TRACES,
    visit: |scope, key, value| {
        if let Some(payer) = payer::owner(&tables::decode::<Trace>(key, value).charged) {
            link(
                scope,
                &payer,
                &String::from_utf8_lossy(&key[TRACES.len()..]),
            );
        }
    },
};

static EXISTING_EARNINGS: Migration = Migration {
    name: "link-withheld-earnings",
    table: EARNINGS,
    visit: |scope, key, _| {
        let name = String::from_utf8_lossy(&key[EARNINGS.len()..]);
        if let Some(payer) = name.split('/').next().and_then(payer::owner) {
            link(scope, &payer, "");
        }
    },
};

const TEXT: &str = "a vanished payment was made good";

/// The accounts of debts that may have been paid.
pub(super) static QUEUE: Queue = Queue {
    table: DEADLINES,
    times: Some(DUE),
    operator_of: None,
    fire: restore,
};

fn prefix(debt: &str) -> Vec<u8> {
    text(EARNINGS, &format!("{debt}/"))
}

/// Records that a mark's sats were taken from its account.
pub(super) fn note(scope: &mut Scope<'_>, payer: &PrepaidBalance, mark: &Mark) {
    let name = format!("{}{}", u8::from(mark.was_on_credit), mark.account);
    let key = text(&prefix(&payer.debt()), &name);
    let before: u64 = tables::read(scope, &key).unwrap_or(0);
    scope.put(key, &(before + mark.sats));
    review(scope, &payer.debt());
}

/// An account has changed. If earnings wait for it as a debt, the next block looks at them.
pub(super) fn review(scope: &mut Scope<'_>, account: &str) {
    if account.starts_with(books::DEBTS) && !scope.scan(&prefix(account), None, 1).is_empty() {
        continue_later(scope, &QUEUE, account);
    }
}

pub(super) fn change_unbacked(
    scope: &mut Scope<'_>,
    payer: &PrepaidBalance,
    edit: impl FnOnce(&mut Parts),
) {
    let key = text(UNBACKED, &payer.debt());
    let mut parts: Parts = tables::read(scope, &key).unwrap_or_default();
    edit(&mut parts);
    match parts.all.is_empty() {
        true => scope.delete_if_present(key),
        false => scope.put(key, &parts),
    }
}

/// A payer, and the tab to which their debt moves if they are a claim that was passed on.
fn debtors(scope: &Scope<'_>, payer: &PrepaidBalance) -> Vec<PrepaidBalance> {
    let tab = payer::passed_on(scope, payer).map(|vend| PrepaidBalance::of(&vend));
    std::iter::once(payer.clone()).chain(tab).collect()
}

/// Records who may have to make good a vanished payment.
pub(super) fn link(scope: &mut Scope<'_>, payer: &PrepaidBalance, reference: &str) {
    if scope.has(Change::ReversalsKeepApart) {
        for debtor in debtors(scope, payer) {
            let name = format!("{}/{}/{reference}", debtor.debt(), payer.debt());
            scope.put_bytes(text(LINKS, &name), &[]);
        }
    }
}

/// Another payment has vanished. If all earlier ones are made good and their earnings are back, the
/// unbacked parts that are left over have nothing to do with this one.
pub(super) fn forget_settled(scope: &mut Scope<'_>, payer: &PrepaidBalance) {
    if !scope.has(Change::ReversalsKeepApart) || !EXISTING_EARNINGS.is_done(scope) {
        return;
    }
    for debtor in debtors(scope, payer) {
        if !has_paid(scope, &debtor) {
            continue;
        }
        let links = text(LINKS, &format!("{}/", debtor.debt()));
        for (key, _) in scope.scan(&links, None, STEP_MARKS_MAX) {
            let name = String::from_utf8_lossy(&key[links.len()..]).into_owned();
            let (debt, reference) = name.split_once('/').unwrap_or_default();
            let is_open = trace(scope, reference).is_some_and(|it| it.is_gone)
                || !scope.scan(&prefix(debt), None, 1).is_empty();
            if !is_open {
                scope.delete(key);
            }
        }
        if scope.scan(&links, None, 1).is_empty() {
            scope.delete_if_present(text(UNBACKED, &debtor.debt()));
        }
    }
}

fn has_paid(state: &dyn StateRead, payer: &PrepaidBalance) -> bool {
    prepaid_balance::debt_sats(state, payer) + marks::total(state, &payer.debt()) == Sats::ZERO
}

fn restore(scope: &mut Scope<'_>, debt: &str) {
    let Some(payer) = payer::owner(debt).filter(|payer| has_paid(scope, payer)) else {
        return;
    };
    // A claim's debt may have moved to a tab, whose changes do not lead here.
    let tab = payer::passed_on(scope, &payer).map(|vend| PrepaidBalance::of(&vend));
    if tab.as_ref().is_some_and(|tab| !has_paid(scope, tab)) {
        return QUEUE.set(scope, debt, Some(scope.time_ms() + DAY_MS));
    }
    let prefix = prefix(debt);
    for (key, value) in scope.scan(&prefix, None, STEP_MARKS_MAX) {
        let account = String::from_utf8_lossy(&key[prefix.len() + 1..]).into_owned();
        let sats = Sats(tables::decode(&key, &value));
        scope.delete(key);
        let mut parts = Parts::default();
        for one in std::iter::once(&payer).chain(&tab) {
            let most = sats - parts.sum();
            change_unbacked(scope, one, |all| {
                parts.extend(all.split(most, |it| it.sats))
            });
        }
        debts::follow::with_parts(scope, parts, |scope| {
            give_back(scope, "", TEXT, WITHHELD, &account, sats);
        });
    }
    review(scope, debt);
}

fn give_back(
    scope: &mut Scope<'_>,
    reference: &str,
    text: &str,
    from: &str,
    account: &str,
    sats: Sats,
) {
    match payer::owner(account).or_else(|| crowds::tab_of(account)) {
        Some(owner) => prepaid_balance::give(scope, reference, text, from, &owner, sats),
        None => books::transfer(scope, reference, text, from, account, sats),
    }
    if let Some(id) = account.strip_prefix(books::SHARES) {
        shares::release(scope, std::iter::once(id.into()));
    }
}

/// Gives back up to `most` of what was earned on credit and waits for `payer`. It comes from `tab`,
/// so that it rests on credit again, and `debtor` owes that much less. Returns what is left of
/// `most`, or nothing if more earnings may be waiting than one step gives back.
pub(super) fn put_on_credit(
    scope: &mut Scope<'_>,
    reference: &str,
    payer: &PrepaidBalance,
    debtor: &PrepaidBalance,
    tab: &PrepaidBalance,
    mut most: Sats,
) -> Sats {
    let prefix = text(&prefix(&payer.debt()), "1");
    for _ in 0..STEP_MARKS_MAX {
        most = most.min(prepaid_balance::debt_sats(scope, debtor));
        let Some((key, value)) = scope
            .scan(&prefix, None, 1)
            .pop()
            .filter(|_| most > Sats::ZERO)
        else {
            return most;
        };
        let account = String::from_utf8_lossy(&key[prefix.len()..]).into_owned();
        let all = Sats(tables::decode(&key, &value));
        let sats = all.min(most);
        match all - sats {
            Sats::ZERO => scope.delete(key),
            rest => scope.put(key, &rest.0),
        }
        books::transfer(scope, reference, TAKEN_BACK, WITHHELD, &debtor.debt(), sats);
        give_back(scope, reference, TAKEN_BACK, &tab.credit(), &account, sats);
        most -= sats;
    }
    Sats::ZERO
}
