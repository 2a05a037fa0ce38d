//! Reads and audits the debts of all operators.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::v1::{MemberId, OperatorDebt, Sats, Tab};

use crate::StateRead;
use crate::core::audit::Findings;
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::members;
use crate::money::debts::unbacked::{self, Parts};
use crate::money::debts::{self, DEBTS, cash_boxes, credit, upgrade};
use crate::money::payouts::cover;
use crate::money::tabs::prepaid_balance::PrepaidBalance;
use crate::money::{books, tabs};

/// How much of a member's balance operators still owe the wallet, if that can delay a refund.
#[must_use]
pub fn unbacked_sats(state: &dyn StateRead, member_id: &MemberId) -> Sats {
    match cover::is_checked(&Scope::present(state).view()) {
        true => unbacked::of(state, &PrepaidBalance::tab(member_id).credit()).sum(),
        false => Sats::ZERO,
    }
}

/// How much of all balances rests on operators' debts.
pub(crate) fn all_unbacked_sats(state: &dyn StateRead) -> Sats {
    let all = tables::rows::<OperatorDebt>(state, DEBTS);
    all.map(|debt| debt.unbacked_sats.min(debt.total_sats()))
        .sum()
}

/// Those of all operators, and of whoever else owes anything.
pub(crate) fn all(view: &View<'_>) -> Vec<OperatorDebt> {
    let owing = tables::rows::<OperatorDebt>(view.state, DEBTS);
    let owing = owing.filter(|debt| debt.total_sats() > Sats::ZERO);
    let operators = members::operators(view.state).into_iter().map(|one| one.id);
    let ids: BTreeSet<MemberId> = operators
        .chain(owing.map(|debt| debt.operator_id))
        .collect();
    ids.iter().map(|id| debts::of(view, id)).collect()
}

/// Each debt is the sum of its cash boxes, credit limits and Lightning payments, and no more of an
/// account is unbacked than is in it.
pub(super) fn audit(state: &dyn StateRead, found: &mut Findings) {
    if !upgrade::has_read_journal(&Scope::present(state)) {
        return;
    }
    let mut right = BTreeMap::<MemberId, [Sats; 4]>::new();
    let mut add = |operator_id: MemberId, column: usize, sats: Sats| {
        right.entry(operator_id).or_default()[column] += sats;
    };
    for cash_box in books::query::balances(state, books::CASH) {
        let operator_id = cash_boxes::owner(state, &cash_box.name).unwrap_or_default();
        add(operator_id, 0, cash_box.balance_sats.positive_part());
    }
    for one in books::query::balances(state, books::LIGHTNING) {
        add(
            one.name[books::LIGHTNING.len()..].into(),
            1,
            one.balance_sats.positive_part(),
        );
    }
    for tab in tables::rows::<Tab>(state, tabs::keys::TABS) {
        let grant = credit::grant_of(state, &tab.member_id).unwrap_or_default();
        add(grant.operator_id, 2, tab.credit_limit_sats);
    }
    for (key, value) in tables::walk(state, unbacked::ACCOUNTS) {
        let account = String::from_utf8_lossy(&key[unbacked::ACCOUNTS.len()..]);
        let parts: Parts = tables::decode(&key, &value);
        found.expect(
            parts.sum().signed() <= -books::balance_sats(state, &account),
            || format!("More of account {account} is unbacked than is in it."),
        );
        parts
            .all
            .into_iter()
            .for_each(|part| add(part.operator_id, 3, part.sats));
    }
    let mut kept: BTreeMap<MemberId, [Sats; 4]> = tables::rows::<OperatorDebt>(state, DEBTS)
        .map(|it| {
            let sums = [
                it.cash_sats,
                it.lightning_sats,
                it.credit_sats,
                it.unbacked_sats,
            ];
            (it.operator_id, sums)
        })
        .collect();
    for sums in [&mut kept, &mut right] {
        sums.retain(|_, sums| *sums != [Sats::ZERO; 4]);
    }
    found.expect(kept == right, || {
        format!("The operators' debts are {kept:?}, and should be {right:?}.")
    });
}
