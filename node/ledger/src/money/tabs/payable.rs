//! Limits the cash payouts that somebody may record against another member's tab: the amount that
//! the member requested from them, or that they credited by mistake, each within a day.
//!
//! The limit applies once the federation has sites or several operators. Until then, anyone who
//! records cash is trusted.

use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{MemberId, Refusal, Sats};
use prost::Message;

use crate::core::money::DAY_MS;
use crate::core::refuse::{denied, ensure};
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::{responsibility, sites};
use crate::money::debts::settle;
use crate::money::tabs::{keys, requests};

#[derive(Clone, Copy, Message)]
struct Payable {
    #[prost(uint64, tag = "1")]
    sats: u64,
    #[prost(uint64, tag = "2")]
    until_ms: u64,
    /// The part of `sats` that the member has asked for.
    #[prost(uint64, tag = "3")]
    asked: u64,
    /// When that request ends. It is 0 in protocol version 3, where it ends at `until_ms`.
    #[prost(uint64, tag = "4")]
    asked_until_ms: u64,
}

impl Payable {
    fn set_asked(&mut self, asked: u64) {
        self.sats = (self.sats - self.asked).saturating_add(asked);
        self.asked = asked;
    }
}

fn counts(view: &View<'_>) -> bool {
    sites::exist(view.state) || responsibility::is_enforced(view)
}

fn present(view: &View<'_>, member_id: &MemberId, by: &MemberId) -> Payable {
    let row = tables::read::<Payable>(view.state, &keys::payable(member_id, by));
    let none = Payable {
        until_ms: view.time_ms + DAY_MS,
        ..Payable::default()
    };
    let mut now = row
        .filter(|row| view.time_ms < row.until_ms)
        .unwrap_or(none);
    if let Some(row) = row.filter(|_| view.has(Change::FreezeReachesPayouts)) {
        // A request ends apart from the entries: after its own day, or with a freeze.
        now.asked_until_ms = match row.asked_until_ms {
            0 if row.asked > 0 => row.until_ms,
            until_ms => until_ms,
        };
        let ended_ms = (requests::frozen_ms(view, member_id) + DAY_MS).max(view.time_ms);
        now.set_asked(row.asked * u64::from(ended_ms < now.asked_until_ms));
    }
    now
}

/// Refuses more than `by` may pay out of a member's tab for an operator. Among several operators, an
/// entry is taken back only as far as it is unspent, so that it never costs the member backed sats.
pub(super) fn require(
    view: &View<'_>,
    member_id: &MemberId,
    [by, operator_id]: [&MemberId; 2],
    sats: Sats,
) -> Result<(), Refusal> {
    let most = || {
        let row = present(view, member_id, by);
        match responsibility::is_enforced(view) {
            true => row
                .sats
                .min(row.asked + settle::owed_by(view, member_id, operator_id).0),
            false => row.sats,
        }
    };
    ensure(!counts(view) || sats.0 <= most(), || {
        denied(reason!("tab.unasked", member_id))
    })
}

/// Records a member's request for cash, replacing their previous one.
pub(super) fn request(scope: &mut Scope<'_>, member_id: &MemberId, by: &MemberId, sats: Sats) {
    let until_ms = scope.time_ms() + DAY_MS;
    let mut row = match scope.has(Change::FreezeReachesPayouts) {
        true => Payable {
            asked_until_ms: until_ms,
            ..present(&scope.view(), member_id, by)
        },
        false => Payable {
            until_ms,
            ..Payable::default()
        },
    };
    row.set_asked(sats.0);
    scope.put(keys::payable(member_id, by), &row);
}

/// Adjusts the payable amount for a cash entry, without extending its one-day window.
pub(super) fn count(
    scope: &mut Scope<'_>,
    member_id: &MemberId,
    by: &MemberId,
    sats: Sats,
    paid_out: bool,
) {
    if counts(&scope.view()) {
        let mut row = present(&scope.view(), member_id, by);
        row.sats = if paid_out {
            row.asked = row.asked.saturating_sub(sats.0);
            row.sats - sats.0
        } else {
            row.sats.saturating_add(sats.0)
        };
        scope.put(keys::payable(member_id, by), &row);
    }
}
