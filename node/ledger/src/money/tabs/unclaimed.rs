//! Keeps the addresses that lost blocks may have given out from being given to anybody else.
//!
//! After a recovery they all belong to an account that nobody has a key to. So they are watched, and
//! whatever is paid to them is in the books until the operators have found out whose it is.

use dctrl_proto::v1::{Member, MemberId, MemberStatus, Recovery, Sats};

use crate::StateRead;
use crate::core::scope::Scope;
use crate::core::{recovery, tables};
use crate::identity::{club_records, members};
use crate::money::tabs::{self, keys, records};

/// Addresses that are skipped in any case, for each day of lost time, and for all days together.
/// One more is added for each membership, since all invoices of a month are issued on one day.
const ALWAYS: u64 = 500;
const PER_DAY: u64 = 500;
const FOR_DAYS_MAX: u64 = 10_000;

const DAY_MS: u64 = 24 * 60 * 60 * 1000;

/// Opens the account of this recovery, such as `unclaimed-1`. Anybody can have registered that id in
/// order to collect the money, so it is `unclaimed-1-2` then, and so on.
fn open_account(scope: &mut Scope<'_>) -> MemberId {
    let number = recovery::count(scope);
    let (mut id, mut attempt) = (MemberId::from(format!("unclaimed-{number}")), 1_u64);
    while members::find(scope, &id).is_some() {
        attempt += 1;
        id = format!("unclaimed-{number}-{attempt}").into();
    }
    // Without the role `member`, no invitation can give it a key.
    let member = Member {
        id: id.clone(),
        name: id.to_string(),
        status: MemberStatus::Active.into(),
        ..Member::default()
    };
    members::save(scope, member);
    let key = [keys::UNCLAIMED, &number.to_be_bytes()].concat();
    scope.put(key, &id.to_string());
    id
}

pub(super) fn recovered(scope: &mut Scope<'_>, recovery: &Recovery) {
    if !scope.view().genesis.has_wallet() {
        return;
    }
    let id = open_account(scope);
    let days = (scope.time_ms() - recovery.kept_until_ms).div_ceil(DAY_MS);
    let memberships = tables::walk(scope, club_records::MEMBERSHIPS).count() as u64;
    for _ in 0..ALWAYS + (days * PER_DAY).min(FOR_DAYS_MAX) + memberships {
        let top_up = tabs::address(scope, &id, false);
        scope.emit_record(records::top_up(top_up));
    }
}

/// The accounts created by recoveries that hold unclaimed money, each with its balance.
#[must_use]
pub fn unclaimed(state: &dyn StateRead) -> Vec<(MemberId, Sats)> {
    let accounts = tables::rows::<String>(state, keys::UNCLAIMED).map(MemberId::from);
    let is_keyless = |id: &MemberId| members::find(state, id).is_some_and(|it| it.key.is_empty());
    let balances = accounts.filter(is_keyless).map(|id| {
        let sats = tabs::view(state, &id).balance_sats.positive_part();
        (id, sats)
    });
    balances.filter(|(_, sats)| *sats > Sats::ZERO).collect()
}
