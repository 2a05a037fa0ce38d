//! `debt.settle`, and the other ways in which an operator's debt is paid.

use dctrl_proto::action::Role;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{DebtSettle, MemberId, Refusal, Sats};

use crate::core::caller::Caller;
use crate::core::refuse::{ensure, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::identity::sites::rights;
use crate::identity::{members, responsibility};
use crate::money::debts::unbacked::{self, First};
use crate::money::debts::{self, cash_boxes};
use crate::money::tabs::prepaid_balance::PrepaidBalance;
use crate::money::{books, provisional, tabs};

/// The journal's text for `lightning.settle`.
pub(crate) const LIGHTNING_TEXT: &str = "Lightning settled";
const TEXT: &str = "debt settled";
/// The entries with these texts take backed sats.
pub(super) const TEXTS: [&str; 4] = [LIGHTNING_TEXT, TEXT, books::TAKEN_BACK, books::WAITS];

/// The most cash boxes paid off by one action, and by one share.
const CASH_BOXES_MAX: usize = 1_000;
const SET_OFF_CASH_BOXES_MAX: usize = 8;

/// Refuses to take `sats` from a tab if some of them would rest on an operator's debt. With
/// [`First::Own`], those of that operator are fine.
pub(crate) fn require_backed(
    view: &View<'_>,
    member_id: &MemberId,
    sats: Sats,
    first: First<'_>,
) -> Result<(), Refusal> {
    debts::require_known(view)?;
    let account = PrepaidBalance::tab(member_id).credit();
    let mut parts = unbacked::within(view.state, &account, sats, first);
    if let First::Own(operator_id) = first {
        parts.split_of(operator_id, sats);
    }
    let Some(part) = parts
        .all
        .first()
        .filter(|_| responsibility::is_enforced(view))
    else {
        return require_final(view, member_id, sats, first);
    };
    let (usable, who) = (sats - parts.sum(), debts::name(&part.operator_id));
    Err(precond(reason!("debt.unbacked", usable, who)))
}

/// Refuses to pay out cash, or to settle a debt to other operators, with sats that can still vanish.
fn require_final(
    view: &View<'_>,
    member_id: &MemberId,
    sats: Sats,
    first: First<'_>,
) -> Result<(), Refusal> {
    let account = PrepaidBalance::tab(member_id).credit();
    if provisional::sats(view, &account) == Sats::ZERO {
        return Ok(());
    }
    let from_wallet = match (first, responsibility::is_enforced(view)) {
        (First::Own(operator_id), true) => {
            sats.saturating_sub(owed_by(view, member_id, operator_id))
        }
        (First::Backed, false) => Sats::ZERO,
        _ => sats,
    };
    provisional::require_final(view, &account, from_wallet)
}

/// How much of a tab rests on one operator's debt.
pub(crate) fn owed_by(view: &View<'_>, member_id: &MemberId, operator_id: &MemberId) -> Sats {
    let mut parts = unbacked::of(view.state, &PrepaidBalance::tab(member_id).credit());
    parts.split_of(operator_id, Sats::MAX).sum()
}

/// Pays up to `sats` from an account into an operator's first `count` cash boxes.
fn pay_cash_boxes(
    scope: &mut Scope<'_>,
    [reference, text, from]: [&str; 3],
    operator_id: &MemberId,
    mut sats: Sats,
    count: usize,
) -> Sats {
    for cash_box in cash_boxes::filled(scope, operator_id, count) {
        let paid = books::balance_sats(scope, &cash_box)
            .positive_part()
            .min(sats);
        books::transfer(scope, reference, text, from, &cash_box, paid);
        sats -= paid;
    }
    sats
}

/// How much of a member's shares may be set off against their own debt.
pub(crate) fn shares_to_set_off(view: &View<'_>, member_id: &MemberId, sats: Sats) -> Sats {
    if !responsibility::is_enforced(view) {
        return sats;
    }
    if debts::are_being_counted(view) {
        return Sats::ZERO;
    }
    let account = books::share(member_id);
    let own = unbacked::of(view.state, &account).split_of(member_id, sats);
    let backed = unbacked::backed_sats(view.state, &account);
    sats.min(provisional::final_part(view, &account, backed) + own.sum())
}

/// Pays off a member's cash boxes from a new share, after their Lightning debt has been set off.
pub(super) fn set_off(scope: &mut Scope<'_>, reference: &str, member_id: &MemberId, sats: Sats) {
    let owes_cash = debts::stored(scope, member_id).cash_sats > Sats::ZERO;
    if owes_cash && responsibility::is_enforced(&scope.view()) {
        let sats = shares_to_set_off(&scope.view(), member_id, sats);
        let entry = [
            reference,
            "share set off against cash",
            &books::share(member_id),
        ];
        pay_cash_boxes(scope, entry, member_id, sats, SET_OFF_CASH_BOXES_MAX);
    }
}

/// The operator whose debt the signer pays. A former operator may still be paying their own.
fn debtor(view: &View<'_>, caller: &Caller) -> MemberId {
    let own = &caller.signing_member().id;
    let records_cash =
        caller.has(Role::Staff) || rights::has_somewhere(view.state, own, Permission::Cash);
    match records_cash && debts::stored(view.state, own).due_sats() == Sats::ZERO {
        true => cash_boxes::debtor(view.state, own, own),
        false => own.clone(),
    }
}

impl Action for DebtSettle {
    /// Whose debt it is.
    type Plan = MemberId;

    fn check(&self) -> Result<(), Refusal> {
        tabs::amount(self.sats)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<MemberId, Refusal> {
        let (id, operator_id) = (caller.member_id()?, debtor(view, caller));
        debts::require_known(view)?;
        crate::money::payouts::late::require_swept(view)?;
        let due = debts::stored(view.state, &operator_id).due_sats();
        ensure(self.sats <= due, || {
            let who = debts::name(&operator_id);
            precond(reason!("debt.due", due, who))
        })?;
        members::limits::require(view, caller, self.sats)?;
        tabs::owns(view.state, &PrepaidBalance::tab(id), self.sats)?;
        require_backed(view, id, self.sats, First::Backed)?;
        Ok(operator_id)
    }

    fn execute(self, operator_id: MemberId, scope: &mut Scope<'_>, caller: &Caller) -> String {
        let tab = PrepaidBalance::tab(&caller.signing_member().id);
        let (from, lightning) = (tab.credit(), format!("{}{operator_id}", books::LIGHTNING));
        let first = books::balance_sats(scope, &lightning)
            .positive_part()
            .min(self.sats);
        books::transfer(scope, &operator_id, TEXT, &from, &lightning, first);
        let entry = [operator_id.as_str(), TEXT, &from];
        let unpaid = pay_cash_boxes(
            scope,
            entry,
            &operator_id,
            self.sats - first,
            CASH_BOXES_MAX,
        );
        members::limits::count(scope, caller, self.sats - unpaid);
        tabs::emit_record(scope, &tab);
        for feature in scope.features() {
            (feature.debt_settled)(scope, &operator_id);
        }
        operator_id.into()
    }
}
