//! Saves and emits refunds, and tracks which of them still wait.

use dctrl_proto::v1::{Refund, RefundState, Sats};

use crate::StateRead;
use crate::core::audit::Findings;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};
use crate::money::tabs::{keys, records};
use crate::money::{books, payouts, vend_records};

/// Saves and emits a refund.
pub(crate) fn save(scope: &mut Scope<'_>, refund: Refund) {
    let open = keys::refund_open(refund.height, &refund.id);
    if refund.state() == RefundState::RefundOpen {
        scope.put_bytes(open, refund.id.as_bytes());
    } else {
        scope.delete(open);
    }
    scope.put(keys::refund(&refund.id), &refund);
    scope.emit_record(records::refund(refund));
}

/// The tab or claim that a refund belongs to. A claim may have been redeemed onto a tab since.
pub(crate) fn source(state: &dyn StateRead, refund: &Refund) -> PrepaidBalance {
    match vend_records::find(state, &refund.vend_id) {
        Ok(vend) => PrepaidBalance::of(&vend),
        Err(_) => PrepaidBalance::tab(&refund.member_id),
    }
}

/// Ends an open refund, and gives back what was set aside for it.
pub(crate) fn withdraw(scope: &mut Scope<'_>, mut refund: Refund) {
    let (from, to) = (books::refund(&refund.id), source(scope, &refund));
    prepaid_balance::give(
        scope,
        &refund.id,
        "refund withdrawn",
        &from,
        &to,
        refund.sats,
    );
    refund.set_state(RefundState::RefundWithdrawn);
    save(scope, refund);
}

/// The refunds that wait for a payout, those that have waited longest first.
pub(crate) fn open(state: &dyn StateRead, limit: usize) -> impl Iterator<Item = Refund> {
    let ids = state.scan(keys::REFUNDS_OPEN, None, limit);
    ids.into_iter().map(move |(_, id)| {
        let key = keys::refund(&String::from_utf8_lossy(&id));
        tables::read(state, &key).expect("an indexed refund is there")
    })
}

/// Whether what each refund sets aside is in the books.
pub(super) fn audit(state: &dyn StateRead, found: &mut Findings) {
    for refund in tables::rows::<Refund>(state, keys::REFUNDS) {
        let set_aside = match refund.state() {
            RefundState::RefundOpen => true,
            RefundState::RefundInPayout => {
                payouts::audit::reserves_nothing(state, &refund.payout_id)
                    || payouts::stops::is_left_out(state, &refund)
            }
            _ => false,
        };
        let sats = if set_aside { refund.sats } else { Sats::ZERO };
        let kept = -books::balance_sats(state, &books::refund(&refund.id));
        found.expect(kept == sats.signed(), || {
            format!(
                "{kept} sats are set aside for refund {}, not {sats}.",
                refund.id
            )
        });
    }
}
