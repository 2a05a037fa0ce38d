//! Keeps payouts from paying what a reorganisation has taken away, or could still take.

use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{Payout, Refund, Refusal, Sats};

use crate::StateRead;
use crate::core::refuse::{ensure, precond};
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};
use crate::money::tabs::{self, refunds};
use crate::money::{books, provisional};

/// The tab or claim of whoever gets the money in an account of a refund, a share or a partner.
fn recipient(state: &dyn StateRead, account: &str) -> Option<PrepaidBalance> {
    let (_, id) = account.rsplit_once(':')?;
    if !account.starts_with(books::REFUNDS) {
        return Some(PrepaidBalance::Tab(id.into()));
    }
    let refund: Refund = tables::read(state, &tabs::keys::refund(id))?;
    Some(refunds::source(state, &refund))
}

/// What the recipients of these accounts owe for vanished payments.
fn owed_sats(state: &dyn StateRead, accounts: &[String]) -> Sats {
    let mut all = Vec::from_iter(accounts.iter().filter_map(|it| recipient(state, it)));
    all.sort_by_key(PrepaidBalance::debt);
    all.dedup();
    all.iter()
        .map(|it| prepaid_balance::debt_sats(state, it))
        .sum()
}

/// How many of an account's `sats` may be paid out: the final ones, unless their recipient is in debt.
pub(super) fn payable(view: &View<'_>, account: &str, sats: Sats) -> Sats {
    match require_no_debts(view, &[account.to_owned()]) {
        Ok(()) if view.has(Change::GiftsDelayNothing) => {
            let balance = (-books::balance_sats(view.state, account)).positive_part();
            sats.min(balance.saturating_sub(provisional::sats(view, account)))
        }
        Ok(()) => provisional::final_part(view, account, sats),
        Err(_) => Sats::ZERO,
    }
}

fn require_no_debts(view: &View<'_>, accounts: &[String]) -> Result<(), Refusal> {
    ensure(owed_sats(view.state, accounts) == Sats::ZERO, || {
        precond(reason!("payout.debtor"))
    })
}

/// Refuses to propose a payout from these accounts while its money is in doubt.
pub(super) fn require(view: &View<'_>, accounts: &[String]) -> Result<(), Refusal> {
    if accounts.is_empty() {
        return Ok(());
    }
    require_no_debts(view, accounts)?;
    require_traced(view)
}

/// Refuses to approve or sign a payout whose money has come into doubt since it was proposed.
///
/// A debt for a traced payment is no such doubt, since none of its sats are in the payout.
/// Otherwise one recipient could stop everybody's payout by replacing a tiny payment.
pub(super) fn require_still(view: &View<'_>, payout: &Payout) -> Result<(), Refusal> {
    if super::is_signed(payout) {
        return Ok(());
    }
    if payout.accounts.is_empty() {
        // Only a deep reorganisation counts, since anybody can make the surplus dip for a moment.
        let is_in_doubt = view.has(Change::CoverIsRechecked)
            && payout.reserved_sats > Sats::ZERO
            && (!provisional::is_sure(view.state, payout.proposed_at_ms)
                || provisional::untraced_sats(view) > Sats::ZERO);
        return match is_in_doubt {
            true => super::cover::require_still_covered(view),
            false => Ok(()),
        };
    }
    super::stops::require_none(view, payout)?;
    if !provisional::is_sure(view.state, payout.proposed_at_ms) {
        require_no_debts(view, &payout.accounts)?;
    }
    require_traced(view)
}

fn require_traced(view: &View<'_>) -> Result<(), Refusal> {
    let untraced = provisional::untraced_sats(view);
    ensure(untraced == Sats::ZERO, || {
        provisional::not_final(view, untraced)
    })
}

/// What copayers should know about the money behind an open payout, in any protocol version.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PayoutDoubts {
    /// What its recipients owe for vanished payments.
    pub recipients_owe_sats: Sats,
    /// Other payments that have vanished or are not final, and whose sats it might pay out.
    pub doubtful_sats: Sats,
}

/// The doubts about a payout, as of now.
#[must_use]
pub fn payout_doubts(state: &dyn StateRead, payout: &Payout) -> PayoutDoubts {
    if payout.reserved_sats == Sats::ZERO || super::is_over(payout) {
        return PayoutDoubts::default();
    }
    let scope = Scope::present(state);
    let recipients_owe_sats = owed_sats(state, &payout.accounts);
    let view = scope.view();
    let doubtful_sats = if !payout.accounts.is_empty() {
        provisional::untraced_sats(&view)
    } else if provisional::is_sure(state, payout.proposed_at_ms) {
        // An expense is in doubt as far as the surplus would not cover it without such payments.
        let in_doubt = provisional::income_sats(&view) + missing_sats(state);
        super::cover::lacking_sats(&view).min(in_doubt)
    } else {
        // Vanished dues only reopen their invoice, so no account shows how much is missing.
        super::cover::lacking_sats(&view)
    };
    PayoutDoubts {
        recipients_owe_sats,
        doubtful_sats,
    }
}

/// What was booked for payments that have vanished, or are in no block yet.
fn missing_sats(state: &dyn StateRead) -> Sats {
    let accounts = [books::DEBTS, books::UNCONFIRMED].map(|it| books::query::balances(state, it));
    let accounts = accounts.iter().flatten();
    accounts.map(|it| it.balance_sats.positive_part()).sum()
}
