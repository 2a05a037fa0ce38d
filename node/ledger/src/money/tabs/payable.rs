//! What somebody may take from another's tab as cash paid out: what its member has asked of them,
//! or what they have put there themselves by mistake, both within a day.
//!
//! It counts once the federation has sites. Until then whoever records cash is believed.

use dctrl_proto::v1::{MemberId, Refusal, Sats};
use prost::Message;

use crate::core::money::DAY_MS;
use crate::core::refuse::{denied, ensure};
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::sites;
use crate::money::tabs::keys;

#[derive(Clone, Copy, Message)]
struct Payable {
    #[prost(uint64, tag = "1")]
    sats: u64,
    #[prost(uint64, tag = "2")]
    until_ms: u64,
}

fn present(view: &View<'_>, member_id: &MemberId, by: &MemberId) -> Payable {
    let row = tables::read::<Payable>(view.state, &keys::payable(member_id, by));
    let none = Payable {
        sats: 0,
        until_ms: view.time_ms + DAY_MS,
    };
    row.filter(|row| view.time_ms < row.until_ms)
        .unwrap_or(none)
}

/// Refuses more than `by` may pay out of a member's tab.
pub(super) fn require(
    view: &View<'_>,
    member_id: &MemberId,
    by: &MemberId,
    sats: Sats,
) -> Result<(), Refusal> {
    ensure(
        !sites::exist(view.state) || sats.0 <= present(view, member_id, by).sats,
        || {
            let message =
                format!("{member_id} has to ask you for this cash first, with tab.request_cash.");
            denied("tab.unasked", message)
        },
    )
}

/// The member asks for so much, in the place of what was payable.
pub(super) fn request(scope: &mut Scope<'_>, member_id: &MemberId, by: &MemberId, sats: Sats) {
    let until_ms = scope.time_ms() + DAY_MS;
    scope.put(
        keys::payable(member_id, by),
        &Payable {
            sats: sats.0,
            until_ms,
        },
    );
}

/// Counts an entry. It does not make the day longer.
pub(super) fn count(
    scope: &mut Scope<'_>,
    member_id: &MemberId,
    by: &MemberId,
    sats: Sats,
    paid_out: bool,
) {
    if sites::exist(scope) {
        let mut row = present(&scope.view(), member_id, by);
        row.sats = if paid_out {
            row.sats - sats.0
        } else {
            row.sats.saturating_add(sats.0)
        };
        scope.put(keys::payable(member_id, by), &row);
    }
}
