//! Earnings from vanished payments. They are given back once the payer has paid with final money.

use dctrl_proto::v1::Sats;

use super::marks::{self, Mark};
use super::{STEP_MARKS_MAX, continue_later, payer};
use crate::StateRead;
use crate::core::deadlines::Queue;
use crate::core::keys::text;
use crate::core::money::DAY_MS;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::money::books::{self, WITHHELD};
use crate::money::payouts::shares;
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};

/// By the account of the payer's debt and the account that had earned them: the sats.
const EARNINGS: &[u8] = b"withheld/";
const DEADLINES: &[u8] = b"withheld-deadline/";
const DUE: &[u8] = b"withheld-due/";
pub(super) const TABLES: &[&[u8]] = &[EARNINGS, DEADLINES, DUE];

const TEXT: &str = "a vanished payment was made good";

/// The accounts of debts that may have been paid.
pub(super) static QUEUE: Queue = Queue {
    table: DEADLINES,
    times: Some(DUE),
    fire: restore,
};

fn prefix(debt: &str) -> Vec<u8> {
    text(EARNINGS, &format!("{debt}/"))
}

/// Records that a mark's sats were taken from its account.
pub(super) fn note(scope: &mut Scope<'_>, payer: &PrepaidBalance, mark: &Mark) {
    let key = text(&prefix(&payer.debt()), &mark.account);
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

fn has_paid(state: &dyn StateRead, payer: &PrepaidBalance) -> bool {
    prepaid_balance::debt_sats(state, payer) + marks::total(state, &payer.debt()) == Sats::ZERO
}

fn restore(scope: &mut Scope<'_>, debt: &str) {
    let Some(payer) = payer::owner(debt).filter(|payer| has_paid(scope, payer)) else {
        return;
    };
    // A claim's debt may have moved to a tab, whose changes do not lead here.
    if payer::passed_on(scope, &payer)
        .is_some_and(|vend| !has_paid(scope, &PrepaidBalance::of(&vend)))
    {
        return QUEUE.set(scope, debt, Some(scope.time_ms() + DAY_MS));
    }
    let prefix = prefix(debt);
    for (key, value) in scope.scan(&prefix, None, STEP_MARKS_MAX) {
        let account = String::from_utf8_lossy(&key[prefix.len()..]).into_owned();
        let sats = Sats(tables::decode(&key, &value));
        scope.delete(key);
        match payer::owner(&account) {
            Some(owner) => prepaid_balance::give(scope, "", TEXT, WITHHELD, &owner, sats),
            None => books::transfer(scope, "", TEXT, WITHHELD, &account, sats),
        }
        if let Some(id) = account.strip_prefix(books::SHARES) {
            shares::release(scope, std::iter::once(id.into()));
        }
    }
    review(scope, debt);
}
