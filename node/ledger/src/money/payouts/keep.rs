//! Finds, saves and emits payouts, and derives a payout's state from its other fields.

use dctrl_proto::v1::{
    PaymentView, Payout, PayoutKind, PayoutState, PayoutStep, PayoutVersion, Refusal, Sats,
};

use super::{
    STEPS_MAX, awaits, coins, current, expiry, is_over, money, rules, source, standing, version_of,
};
use crate::StateRead;
use crate::core::refuse::not_found;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::jobs::email;
use crate::money::payouts::{keys, records};

/// The payout with this id.
///
/// # Errors
/// NOTFOUND.
pub(crate) fn find(state: &dyn StateRead, id: &str) -> Result<Payout, Refusal> {
    // A payout can be far larger than a declared cost covers.
    tables::read_listed(state, &keys::payout(id))
        .ok_or_else(|| not_found(reason!("payout.id/unknown", id)))
}

/// Saves a payout in the state that follows from it, and emits it if more
/// than the votes changed. A detail makes a step of its history in any case.
pub(crate) fn save(scope: &mut Scope<'_>, mut payout: Payout, detail: &str) {
    let before: Option<Payout> = tables::read(scope, &keys::payout(&payout.id));
    let state = derived(&payout);
    let entered = before.as_ref().map(Payout::state) != Some(state);
    payout.set_state(state);
    if entered || !detail.is_empty() {
        step(scope, &mut payout, detail);
    }
    let rules = rules::rules(scope.view().genesis);
    payout.wallets.clone_from(&scope.view().decided.wallets);
    awaits::write(&rules, &mut payout);
    payout.rules.clone_from(&scope.view().decided.payouts);
    standing::write(scope, &mut payout);
    scope.put(keys::payout(&payout.id), &payout);
    let open = keys::payout_open(&payout.id);
    if is_over(&payout) {
        scope.delete(open);
    } else {
        scope.put_bytes(open, &[]);
    }
    expiry::schedule(scope, &payout);
    source::follow(scope, &payout);
    if payout.settled {
        super::stops::withdraw_left_out(scope, &payout);
    }
    email::officers::payout_changed(scope, before.as_ref(), &payout);
    let silent = |payout: &Payout| Payout {
        votes: Vec::new(),
        ..payout.clone()
    };
    if before.as_ref().map(silent) != Some(silent(&payout)) {
        scope.emit_record(records::payout(payout));
    }
}

/// Tells the open payouts which wallet they spend from, after that was replaced.
pub(crate) fn wallet_changed(scope: &mut Scope<'_>) {
    let history = scope.view().wallet_history();
    scope.put(dctrl_proto::wallet::HISTORY_KEY.into(), &history);
    for (key, _) in scope.scan(keys::PAYOUTS_OPEN, None, super::OPEN_MAX) {
        let payout = tables::must(find(
            scope,
            &String::from_utf8_lossy(&key[keys::PAYOUTS_OPEN.len()..]),
        ));
        save(scope, payout, "");
    }
}

fn step(scope: &Scope<'_>, payout: &mut Payout, detail: &str) {
    payout.history.push(PayoutStep {
        state: payout.state,
        height: scope.height(),
        time_ms: scope.time_ms(),
        detail: detail.to_owned(),
    });
    let surplus = payout.history.len().saturating_sub(STEPS_MAX);
    payout.history.drain(..surplus);
}

/// The state, of approvals, signatures and what the chain shows.
fn derived(payout: &Payout) -> PayoutState {
    if is_over(payout) {
        return payout.state();
    }
    if let Some(seen) = &payout.seen {
        let own = version_of(payout, &seen.txid).is_some();
        match (seen.view(), own) {
            (PaymentView::InBlock, true) => return PayoutState::Confirmed,
            (PaymentView::InBlock, false) => return PayoutState::Invalidated,
            (PaymentView::InMempool, true) => return PayoutState::Broadcast,
            _ => {}
        }
    }
    let version = current(payout);
    if !version.transaction.is_empty() {
        PayoutState::Ready
    } else if !version.signers.is_empty() {
        PayoutState::Signing
    } else if payout.sign_from_ms > 0 {
        PayoutState::Approved
    } else {
        PayoutState::Proposed
    }
}

/// Ends a payout that nobody can have signed: its coins come free.
pub(crate) fn close(scope: &mut Scope<'_>, mut payout: Payout, state: PayoutState, detail: &str) {
    coins::unlock(scope, &payout);
    money::reserve(scope, &mut payout, Sats::ZERO, Sats::ZERO, detail);
    rules::give_back_day(scope, &payout);
    payout.set_state(state);
    save(scope, payout, detail);
}

/// Adds a transaction that takes the place of the one before.
pub(crate) fn new_version(
    scope: &mut Scope<'_>,
    mut payout: Payout,
    version: PayoutVersion,
    detail: &str,
) {
    let paid = match version.kind() {
        PayoutKind::Cancel => Sats::ZERO,
        _ => payout.amount_sats,
    };
    if version.change_index != super::current(&payout).change_index {
        super::rules::take_change_index(scope);
    }
    coins::lock(scope, &mut payout, &version);
    money::reserve(scope, &mut payout, paid, version.fee_sats, detail);
    if payout.sign_from_ms == 0 {
        // Nobody can have signed the one before.
        payout.versions.clear();
        payout.versions_dropped += 1;
    }
    payout.versions.push(version);
    save(scope, payout, detail);
}
