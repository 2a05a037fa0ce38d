//! Works out the debts of a federation that was founded before protocol version 2.
//!
//! It reads the whole journal, so that sats which never reached the wallet are known as such, even
//! if they have changed hands since.

use dctrl_proto::v1::{JournalEntry, MemberId, OperatorDebt, Sats, SignedSats, Tab};

use crate::core::keys::text;
use crate::core::migration::Migration;
use crate::core::money::{self, SATS_MAX};
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::responsibility;
use crate::money::debts::{self, cash_boxes, credit, follow};
use crate::money::{books, tabs};

/// By account: its balance at the entry that is read next.
pub(super) const BALANCES: &[u8] = b"debt-upgrade-balance/";

pub(super) const MIGRATIONS: &[&Migration] = &[&CREDIT, &JOURNAL, &CLEAN_UP, &LIMITS];

/// A credit limit counts for the operator of the member's home.
static CREDIT: Migration = Migration {
    name: "debts-credit",
    table: tabs::keys::TABS,
    visit: |scope, key, value| {
        let tab: Tab = tables::decode(key, value);
        if credit::grant_of(scope, &tab.member_id).is_none() {
            let operator_id = responsibility::for_member(scope, &tab.member_id);
            credit::grant(scope, &tab.member_id, &operator_id, tab.credit_limit_sats);
        }
    },
};

static JOURNAL: Migration = Migration {
    name: "debts-journal",
    table: books::keys::JOURNAL,
    visit: |scope, key, value| read(scope, &tables::decode(key, value)),
};

static CLEAN_UP: Migration = Migration {
    name: "debts-clean-up",
    table: BALANCES,
    visit: |scope, key, _| scope.delete(key.to_vec()),
};

/// Everybody gets the standard limit on top of what they owe, so that honest use goes on.
static LIMITS: Migration = Migration {
    name: "debts-limits",
    table: debts::DEBTS,
    visit: |scope, key, value| {
        let debt: OperatorDebt = tables::decode(key, value);
        if debt.total_sats() > Sats::ZERO {
            let limit = debt
                .total_sats()
                .saturating_add(money::debt_sats_max(scope.policy()));
            debts::raise_limit(scope, &debt.operator_id, limit.min(SATS_MAX));
        }
    },
};

/// Whether new entries are followed as they are booked.
pub(super) fn has_read_journal(scope: &Scope<'_>) -> bool {
    JOURNAL.is_done(scope)
}

/// Migrates two journal entries for each new one, so that nobody can keep it from finishing.
pub(super) fn keep_up(scope: &mut Scope<'_>) {
    if CREDIT.is_done(scope) {
        JOURNAL.visit_next(scope, 2, u64::MAX);
    }
}

fn read(scope: &mut Scope<'_>, entry: &JournalEntry) {
    let mut balances = Vec::new();
    for posting in &entry.postings {
        if let Some(by) = posting.account.strip_prefix(books::CASH) {
            let member_id = MemberId::from(entry.reference.as_str());
            let operator_id = cash_boxes::debtor(scope, &by.into(), &member_id);
            cash_boxes::open(scope, &posting.account, &operator_id);
        }
        let key = text(BALANCES, &posting.account);
        let before = SignedSats(tables::read(scope, &key).unwrap_or(0));
        match before + posting.amount_sats {
            SignedSats::ZERO => scope.delete(key),
            after => scope.put(key, &after.0),
        }
        balances.push(before);
    }
    follow::follow(scope, entry, &balances);
}
