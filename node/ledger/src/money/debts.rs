//! What each operator owes the federation, and the limit on that.
//!
//! Some sats reach a balance on one operator's word: recorded cash, Lightning payments, and credit.
//! Together they are one debt of that operator. [`unbacked`] tracks which balances rest on it, so
//! that they cannot be paid out of what other members have put into the wallet.

pub(crate) mod cash_boxes;
pub(crate) mod credit;
pub(crate) mod follow;
pub(crate) mod query;
pub(crate) mod settle;
pub(crate) mod unbacked;
mod upgrade;

use dctrl_proto::refusal::Reason;
use dctrl_proto::v1::{DebtLimit, MemberId, OperatorDebt, Refusal, Sats};

use crate::StateRead;
use crate::core::feature::Feature;
use crate::core::keys::text;
use crate::core::money::{self, SATS_MAX};
use crate::core::receipts::OLD_TRACES;
use crate::core::refuse::{ensure, exhausted, invalid, unavailable};
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::identity::{members, responsibility};
use crate::money::books;

/// By operator. A row has no `held_sats`, and a limit only if one was set for this operator.
const DEBTS: &[u8] = b"debt/";

pub(crate) static FEATURE: Feature = Feature {
    name: "debts",
    tables: &[
        &[DEBTS, credit::GRANTS, follow::CARRIED, upgrade::BALANCES],
        cash_boxes::TABLES,
        unbacked::TABLES,
    ],
    migrations: upgrade::MIGRATIONS,
    actions: actions![DebtSettle],
    audit: query::audit,
    member_left_home: credit::end,
    share_accrued: settle::set_off,
    ..Feature::NONE
};

fn stored(state: &dyn StateRead, operator_id: &MemberId) -> OperatorDebt {
    tables::read(state, &text(DEBTS, operator_id)).unwrap_or_else(|| OperatorDebt {
        operator_id: operator_id.clone(),
        ..OperatorDebt::default()
    })
}

fn change(scope: &mut Scope<'_>, operator_id: &MemberId, edit: impl FnOnce(&mut OperatorDebt)) {
    let mut debt = stored(scope, operator_id);
    edit(&mut debt);
    scope.put(text(DEBTS, operator_id), &debt);
}

/// An operator's debt, with the limit that holds for it.
pub(crate) fn of(view: &View<'_>, operator_id: &MemberId) -> OperatorDebt {
    let debt = stored(view.state, operator_id);
    let held = format!("{}{operator_id}", books::LIGHTNING_HELD);
    OperatorDebt {
        held_sats: books::balance_sats(view.state, &held).positive_part(),
        limit_sats: debt
            .limit_sats
            .or(Some(money::debt_sats_max(view.policy()))),
        ..debt
    }
}

/// The debtor's name for use in messages.
pub(crate) fn name(operator_id: &MemberId) -> Reason {
    match operator_id.as_str() {
        "" => reason!("part/debtor_staff"),
        id => reason!("part/debtor_operator", id),
    }
}

/// Whether migrations are still working out the debts. They count as unknown up to that of old traces.
pub(crate) fn are_being_counted(view: &View<'_>) -> bool {
    OLD_TRACES.is_pending(view.state)
}

/// Whether the debts are known. They are not in an old state that waits for its switch block.
pub(crate) fn are_counted(state: &dyn StateRead) -> bool {
    OLD_TRACES.is_done(state)
}

/// Whether limits apply, but the debts are not known yet.
pub(crate) fn are_unknown(view: &View<'_>) -> bool {
    responsibility::is_enforced(view) && are_being_counted(view)
}

/// Refuses what depends on the debts while they are not known.
pub(crate) fn require_known(view: &View<'_>) -> Result<(), Refusal> {
    ensure(!are_unknown(view), || unavailable(reason!("debt.upgrade")))
}

/// How much more an operator may come to owe.
pub(crate) fn room_sats(view: &View<'_>, operator_id: &MemberId) -> Sats {
    match responsibility::is_enforced(view) && !are_being_counted(view) {
        true => of(view, operator_id).room_sats(),
        false => Sats::MAX,
    }
}

/// Checks that owing `sats` more keeps an operator within their limit.
pub(crate) fn require_room(
    view: &View<'_>,
    operator_id: &MemberId,
    sats: Sats,
) -> Result<(), Refusal> {
    require_known(view)?;
    ensure(sats <= room_sats(view, operator_id), || {
        let debt = of(view, operator_id);
        let (who, total) = (name(operator_id), debt.total_sats());
        let limit = debt.limit_sats.unwrap_or_default();
        exhausted(reason!("debt.limit", who, total, limit))
    })
}

/// Validates a proposed debt limit.
pub(crate) fn check_limit(state: &dyn StateRead, limit: &DebtLimit) -> Result<(), Refusal> {
    let field = "decision.kind.debt_limit";
    ids::id_or_none(field, &limit.operator_id)?;
    if !limit.operator_id.is_empty() {
        members::require(state, &limit.operator_id)?;
    }
    ensure(limit.sats_max <= SATS_MAX, || {
        invalid(field, reason!("debt.sats"))
    })
}

pub(crate) fn set_limit(scope: &mut Scope<'_>, operator_id: &MemberId, sats: Sats) {
    change(scope, operator_id, |debt| debt.limit_sats = Some(sats));
}

/// Makes an operator's limit at least this high.
pub(crate) fn raise_limit(scope: &mut Scope<'_>, operator_id: &MemberId, sats: Sats) {
    let view = scope.view();
    if of(&view, operator_id).limit_sats < Some(sats) {
        set_limit(scope, operator_id, sats);
    }
}
