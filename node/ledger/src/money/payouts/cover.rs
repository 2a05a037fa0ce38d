//! Checks that the wallet covers the federation's liabilities.
//!
//! With several operators, the wallet must keep enough for all liabilities except those that rest
//! on operators' debts. Only the surplus may pay for expenses, or for balances that never reached
//! the wallet. Money that did reach it can always be refunded, even if the fee leaves a gap. With
//! `cover_liabilities`, the wallet must cover all liabilities, and the fee.
//!
//! Liabilities are the credit balances of all liability accounts, not reduced by overdrawn tabs.
//! Money reserved by other payouts counts as spent. Paying off a liability reduces the total.
//!
//! Income counts only once it is final. A higher fee is checked like the first, except that a
//! payout can always be cancelled.

use dctrl_proto::v1::{
    Account, Cover, MemberId, MemberStatus, Payout, PayoutCover, PayoutFunds, PayoutKind, Refund,
    Refusal, Sats, SignedSats,
};

use super::rules::rules;
use super::source::Source;
use crate::StateRead;
use crate::core::index::Total;
use crate::core::refuse::{ensure, precond};
use crate::core::scope::{Scope, View};
use crate::core::{feature, tables};
use crate::identity::sites::people;
use crate::identity::{members, responsibility};
use crate::money::debts::unbacked::{self, First};
use crate::money::{books, debts, provisional, tabs};

/// The credits in all liability accounts, except those of payouts and partners.
pub(super) static OWED: Total = Total {
    name: "owed",
    table: books::keys::ACCOUNTS,
    amount: |key, value| {
        if books::is_owed_to_people(books::keys::parse_account(key)) {
            credit(&tables::decode(key, value)).0
        } else {
            0
        }
    },
};

fn credit(account: &Account) -> SignedSats {
    (-account.balance_sats).max(SignedSats::ZERO)
}

/// Credits in all liability accounts: owed to people, and reserved for payouts.
fn owed(state: &dyn StateRead) -> (SignedSats, SignedSats) {
    let reserved = books::query::balances(state, books::RESERVED);
    let to_partners: SignedSats = feature::all()
        .map(|it| (it.owed_to_partners_sats)(state))
        .sum();
    let mut sums = (
        to_partners + SignedSats(OWED.sum(state)),
        reserved.iter().map(credit).sum(),
    );
    // Lightning payments that are only held still belong to their payers.
    let held = books::query::balances(state, books::LIGHTNING_HELD);
    sums.0 -= held.iter().map(|one| one.balance_sats).sum::<SignedSats>();
    sums
}

pub(super) fn figures(state: &dyn StateRead) -> Cover {
    let (owed_sats, reserved) = owed(state);
    let wallet_sats = books::balance_sats(state, books::BITCOIN) - reserved;
    let unbacked_sats = debts::query::all_unbacked_sats(state);
    Cover {
        wallet_sats,
        owed_sats,
        unbacked_sats,
        surplus_sats: wallet_sats + unbacked_sats.signed() - owed_sats,
        ..Cover::default()
    }
}

/// How well the wallet covers its liabilities, and what each operator owes.
#[must_use]
pub fn cover(state: &dyn StateRead) -> Cover {
    let scope = Scope::present(state);
    let view = scope.view();
    Cover {
        debts: debts::query::all(&view),
        limited: responsibility::is_enforced(&view),
        upgrading: !debts::are_counted(state),
        ..figures(state)
    }
}

/// Whether the wallet has to keep the backed balances.
pub(crate) fn is_checked(view: &View<'_>) -> bool {
    responsibility::is_enforced(view) && !rules(view.genesis).allow_uncovered
}

/// What may leave the wallet besides backed balances, or `None` if anything may.
pub(super) fn spare_sats(view: &View<'_>) -> Option<Sats> {
    is_checked(view).then(|| {
        let surplus = figures(view.state).surplus_sats.positive_part();
        surplus.saturating_sub(provisional::income_sats(view))
    })
}

/// Refuses a payout that takes what is owed to others. Returns what it does to the cover, if the
/// protocol version knows that. Refunds and shares were already picked to fit.
pub(crate) fn require_cover(
    view: &View<'_>,
    source: &Source,
    fee_sats: Sats,
) -> Result<Option<PayoutCover>, Refusal> {
    let pays: Sats = source.recipients.iter().map(|one| one.amount_sats).sum();
    let expense = if source.is_typed() { pays } else { Sats::ZERO };
    require_liabilities(view, pays, expense, fee_sats)?;
    super::finality::require(view, &source.accounts)?;
    debts::require_known(view)?;
    if !source.accounts.is_empty() {
        super::late::require_swept(view)?;
    }
    require_spare(view, expense > Sats::ZERO, expense + fee_sats)?;
    let owed = source.accounts.iter().zip(&source.recipients);
    let funds: Vec<PayoutFunds> = owed
        .map(|(account, to)| funds(view, account, to.amount_sats))
        .collect();
    let unbacked: Sats = (funds.iter().flat_map(|one| &one.unbacked))
        .map(|part| part.sats)
        .sum();
    let before_sats = figures(view.state).surplus_sats;
    Ok(Some(PayoutCover {
        before_sats,
        after_sats: before_sats - (expense + unbacked + fee_sats).signed(),
        funds,
    }))
}

/// Refuses to add `more` to a payout's fee if its proposal could not have had that fee.
pub(super) fn require_higher_fee(
    view: &View<'_>,
    payout: &Payout,
    more: Sats,
) -> Result<(), Refusal> {
    let is_cancelled = super::current(payout).kind() == PayoutKind::Cancel;
    if is_cancelled {
        return Ok(());
    }
    require_liabilities(view, Sats::ZERO, Sats::ZERO, more)?;
    let lifted = payout
        .parent
        .as_ref()
        .and_then(|it| super::find(view.state, &it.payout_id).ok());
    let paying = lifted.as_ref().unwrap_or(payout);
    require_spare(
        view,
        paying.accounts.is_empty() && paying.reserved_sats > Sats::ZERO,
        more,
    )
}

/// What the wallet lacks for its liabilities and its open payouts, counting only final income.
pub(super) fn lacking_sats(view: &View<'_>) -> Sats {
    (provisional::income_sats(view).signed() - figures(view.state).surplus_sats).positive_part()
}

/// Refuses to go on with an expense if the wallet could not spare it now.
pub(super) fn require_still_covered(view: &View<'_>) -> Result<(), Refusal> {
    require_liabilities(view, Sats::ZERO, Sats::ZERO, Sats::ZERO)?;
    let lacks = lacking_sats(view);
    ensure(lacks == Sats::ZERO || !is_checked(view), || {
        precond(reason!("payout.cover/lost", lacks))
    })
}

/// Enforces `cover_liabilities`. `expense` is the part of `pays` that nobody was owed.
fn require_liabilities(
    view: &View<'_>,
    pays: Sats,
    expense: Sats,
    fee_sats: Sats,
) -> Result<(), Refusal> {
    if !rules(view.genesis).cover_liabilities {
        return Ok(());
    }
    let now = figures(view.state);
    let left =
        now.wallet_sats - pays.signed() - (fee_sats + provisional::income_sats(view)).signed();
    let needed = now.owed_sats - (pays - expense).signed();
    ensure(left >= needed, || {
        precond(reason!("payout.liabilities", left, needed))
    })
}

/// Refuses an expense that takes more than the surplus.
fn require_spare(view: &View<'_>, is_expense: bool, sats: Sats) -> Result<(), Refusal> {
    let Some(spare) = spare_sats(view).filter(|_| is_expense) else {
        return Ok(());
    };
    ensure(sats <= spare, || {
        precond(reason!("payout.cover/spare", spare, sats))
    })
}

/// Whose money a recipient gets from an account, and where it came from.
pub(super) fn funds(view: &View<'_>, account: &str, sats: Sats) -> PayoutFunds {
    let state = view.state;
    // Counting the sats that stay behind as paid leaves exactly the unbacked ones that are.
    let sats = sats + provisional::left_behind(view, account);
    let member_id = match account.strip_prefix(books::REFUNDS) {
        Some(id) => tables::read(state, &tabs::keys::refund(id)).map(|it: Refund| it.member_id),
        None => account.strip_prefix(books::SHARES).map(MemberId::from),
    };
    let member_id = member_id.unwrap_or_default();
    PayoutFunds {
        home_site_id: people::home(state, &member_id),
        inactive: members::find(state, &member_id)
            .is_some_and(|one| one.status() != MemberStatus::Active),
        unbacked: unbacked::within(state, account, sats, First::Backed).all,
        member_id,
    }
}
