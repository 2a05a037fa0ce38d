//! Whom a payout pays, and what they were owed: typed by whoever proposes, or
//! taken from the ledger's own rows.
//!
//! A refund's address was signed for by its payer, and a share's by more than half
//! of the operators, so that neither needs to be on the allow-list.

use dctrl_proto::v1::{
    Payout, PayoutPropose, PayoutRecipient, PayoutState, Refund, RefundState, Refusal, Sats,
};

use super::{RECIPIENTS_MAX, fees, rules, version_of};
use crate::core::refuse::{ensure, invalid, precond};
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::money::debts::{self, unbacked};
use crate::money::payouts::{cover, shares};
use crate::money::tabs::{self, refunds, requests};
use crate::money::{books, provisional};

/// Less is dust for some kind of address, satoshi.
const SHARE_SATS_MIN: Sats = Sats(546);

/// Open refunds that a payout considers, those that have waited longest.
const REFUNDS_SCANNED_MAX: usize = 20_000;
/// What a recipient adds to a transaction, virtual bytes: an output, and an input
/// of 2 of 3 keys for it.
const RECIPIENT_VSIZE: u128 = 43 + 105;

/// Whom a payout pays.
pub(crate) struct Source {
    pub(crate) recipients: Vec<PayoutRecipient>,
    /// What is paid off, by recipient; empty if it is an expense.
    pub(crate) accounts: Vec<String>,
}

impl Source {
    /// Whether somebody has typed the recipients.
    pub(super) fn is_typed(&self) -> bool {
        self.accounts.is_empty()
    }
}

/// Whom a proposal would pay.
///
/// # Errors
/// It says more than one thing, or nobody is owed anything.
pub(crate) fn of(view: &View<'_>, propose: &PayoutPropose) -> Result<Source, Refusal> {
    let typed = !propose.recipients.is_empty();
    let ways = [
        typed,
        propose.refunds,
        propose.split,
        propose.consolidate || propose.sweep,
    ];
    ensure(ways.iter().filter(|way| **way).count() <= 1, || {
        invalid("recipients", reason!("payout.source/choice"))
    })?;
    let owed = propose.refunds || propose.split;
    ensure(owed || propose.sats_max == Sats::ZERO, || {
        invalid("sats_max", reason!("payout.source/partial"))
    })?;
    let mut spare = Spare::default();
    let owed = if propose.refunds {
        due_refunds(view, most(view, propose), spare.of(view)?)
    } else if propose.split {
        due_shares(view, most(view, propose), spare.of(view)?)
    } else {
        return Ok(Source {
            recipients: propose.recipients.clone(),
            accounts: Vec::new(),
        });
    };
    ensure(!owed.is_empty() || spare.held_back == Sats::ZERO, || {
        precond(reason!("payout.cover/debts", held_back = spare.held_back))
    })?;
    ensure(!owed.is_empty() || spare.not_final == Sats::ZERO, || {
        precond(reason!("payout.not_final", not_final = spare.not_final))
    })?;
    ensure(!owed.is_empty(), || precond(reason!("payout.nothing/owed")))?;
    let mut source = Source {
        recipients: Vec::with_capacity(owed.len()),
        accounts: Vec::with_capacity(owed.len()),
    };
    for (account, address, amount_sats) in owed {
        source.accounts.push(account);
        source.recipients.push(PayoutRecipient {
            address,
            amount_sats,
        });
    }
    Ok(source)
}

/// What is owed: the account, the address, and the satoshi.
type Owed = (String, String, Sats);

/// The surplus from which unbacked balances are paid.
#[derive(Default)]
struct Spare {
    /// `None` if cover is not checked.
    left: Option<Sats>,
    /// What each such recipient adds to the fee, generously.
    fee: Sats,
    held_back: Sats,
    /// What waits for a payment to become final, or for a vanished one to be made good.
    not_final: Sats,
}

impl Spare {
    fn of(&mut self, view: &View<'_>) -> Result<&mut Self, Refusal> {
        debts::require_known(view)?;
        self.left = cover::spare_sats(view);
        self.fee = u64::try_from(2 * recipient_fee(view)).map_or(Sats::MAX, Sats);
        Ok(self)
    }

    /// How much of `sats` from an account is final and covered. With `whole`, it is all or nothing.
    fn take(&mut self, view: &View<'_>, account: &str, sats: Sats, whole: bool) -> Sats {
        let waiting = sats - super::finality::payable(view, account, sats);
        self.not_final += waiting;
        if whole && waiting > Sats::ZERO {
            return Sats::ZERO;
        }
        let sats = sats - waiting;
        let Some(left) = self.left else {
            return sats;
        };
        let backed = unbacked::backed_sats(view.state, account)
            .saturating_sub(provisional::left_behind(view, account));
        let wanted = sats.saturating_sub(backed);
        let granted = wanted.min(left.saturating_sub(self.fee));
        self.held_back += wanted - granted;
        if whole && granted < wanted {
            return Sats::ZERO;
        }
        if granted > Sats::ZERO {
            self.left = Some(left - granted - self.fee);
        }
        sats - wanted + granted
    }
}

/// What one more recipient adds to the fee at the present rate.
fn recipient_fee(view: &View<'_>) -> u128 {
    u128::from(fees::rate(view).0) * RECIPIENT_VSIZE / 1_000
}

/// What a payout of what is owed may pay together.
fn most(view: &View<'_>, propose: &PayoutPropose) -> Sats {
    let allowed = rules::left(view);
    match propose.sats_max {
        Sats::ZERO => allowed,
        wanted => wanted.min(allowed),
    }
}

/// The refunds that fit, those that have waited longest first. One that is too
/// large, not covered, or not worth its fee at the present rate, keeps no other one back.
fn due_refunds(view: &View<'_>, most: Sats, spare: &mut Spare) -> Vec<Owed> {
    let bps = u128::from(rules::rules(view.genesis).fee_bps_max);
    let fee = recipient_fee(view);
    let mut left = most;
    let mut due = Vec::new();
    for one in refunds::open(view.state, REFUNDS_SCANNED_MAX) {
        let worth_it = fee * 10_000 <= u128::from(one.sats) * bps;
        let account = books::refund(&one.id);
        let is_due = worth_it && !requests::is_stopped(view, &one);
        if is_due && one.sats <= left && spare.take(view, &account, one.sats, true) == one.sats {
            left -= one.sats;
            due.push((account, one.address, one.sats));
        }
        if due.len() == RECIPIENTS_MAX {
            break;
        }
    }
    due
}

/// The shares, or the same part of each if all are too much.
fn due_shares(view: &View<'_>, most: Sats, spare: &mut Spare) -> Vec<Owed> {
    let mut due = shares::accrued(view);
    // A contract from before the federation had a wallet names no address.
    due.retain(|(_, address, _)| !address.is_empty());
    for (account, _, sats) in &mut due {
        *sats = spare.take(view, account, *sats, false);
    }
    let all: u128 = due.iter().map(|(_, _, sats)| u128::from(*sats)).sum();
    if all > u128::from(most) {
        for (_, _, sats) in &mut due {
            let part = u128::from(*sats) * u128::from(most) / all;
            *sats = u64::try_from(part)
                .map(Sats)
                .expect("a part is at most the whole");
        }
    }
    due.retain(|(_, _, sats)| *sats >= SHARE_SATS_MIN);
    due.truncate(RECIPIENTS_MAX);
    due
}

/// Brings the refunds that a payout carries out in line with it. A refund that
/// another payout has taken up since is that one's.
pub(super) fn follow(scope: &mut Scope<'_>, payout: &Payout) {
    let (state, txid) = refund_state(payout);
    for account in &payout.accounts {
        let Some(id) = account.strip_prefix(books::REFUNDS) else {
            continue;
        };
        let refund: Refund =
            tables::read(scope, &tabs::keys::refund(id)).expect("a payout's refund is there");
        let taken =
            refund.state() == RefundState::RefundOpen && state == RefundState::RefundInPayout;
        let own = refund.payout_id == payout.id || (taken && is_fresh(payout));
        let now = Refund {
            state: state.into(),
            payout_id: match state {
                RefundState::RefundOpen => String::new(),
                _ => payout.id.clone(),
            },
            txid: txid.clone(),
            ..refund.clone()
        };
        if own && now != refund {
            match state {
                RefundState::RefundOpen => requests::let_go(scope, now),
                _ => refunds::save(scope, now),
            }
        }
    }
}

/// A payout takes its refunds up when it is proposed, and never later.
fn is_fresh(payout: &Payout) -> bool {
    payout.history.len() <= 1
}

fn refund_state(payout: &Payout) -> (RefundState, Vec<u8>) {
    let open = (RefundState::RefundOpen, Vec::new());
    let taken = (RefundState::RefundInPayout, Vec::new());
    match payout.state() {
        PayoutState::Rejected | PayoutState::Expired => open,
        PayoutState::Cancelled if !payout.frozen => open,
        PayoutState::Invalidated if payout.settled && !payout.frozen => open,
        PayoutState::Confirmed if payout.settled && !payout.frozen => {
            development_assert!(version_of(payout, &payout.settled_txid).is_some());
            (RefundState::RefundPaid, payout.settled_txid.clone())
        }
        _ => taken,
    }
}
