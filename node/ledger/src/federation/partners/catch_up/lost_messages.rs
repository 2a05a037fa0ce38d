//! Books what a partner says has happened in the lost time.
//!
//! There is only its word for that. So a member pays no more than their visit would have allowed,
//! and the rest is a *claim*: it is booked against the partner's own account, where it cancels out.

use dctrl_proto::v1::partner_letter::Kind;
use dctrl_proto::v1::{MemberId, Partner, PartnerTransfer, Projection, Sats};
use prost::Message;

use crate::StateRead;
use crate::core::keys::text;
use crate::core::money::SATS_MAX;
use crate::core::scope::Scope;
use crate::core::{ids, tables};
use crate::federation::partners::{guests, messages, money, visits};

/// By partner, and the id of one of our members.
pub(super) const TABLE: &[u8] = b"partner-lost-money/";
/// By partner: how many of its rows there are about ids that have no visit here.
pub(super) const STRANGERS: &[u8] = b"partner-lost-strangers/";

#[derive(Clone, PartialEq, Message)]
struct LostMoney {
    /// What the member has got back, and what has left their tab, in this catching up.
    #[prost(uint64, tag = "1")]
    credited: u64,
    #[prost(uint64, tag = "2")]
    debited: u64,
    /// What they are said to have taken along beyond that, less what has come back of it.
    #[prost(sint64, tag = "3")]
    claimed: i64,
    /// Their daily limit, if they were visiting at the time of the backup.
    #[prost(uint64, tag = "4")]
    day_sats: u64,
}

fn key(partner: &Partner, member_id: &str) -> Vec<u8> {
    text(TABLE, &format!("{}/{member_id}", partner.id))
}

/// Starts the sums again, and notes the limits before anybody can change them.
pub(super) fn begin(scope: &mut Scope<'_>, partner: &Partner) {
    for (key, value) in Vec::from_iter(tables::walk(scope, &key(partner, ""))) {
        let before: LostMoney = tables::decode(&key, &value);
        let lost = LostMoney {
            claimed: before.claimed,
            ..LostMoney::default()
        };
        if lost != before {
            scope.put(key, &lost);
        }
    }
    for visit in visits::all(scope, &partner.id) {
        if visit.told.is_some_and(|it| !it.ended) {
            let key = key(partner, &visit.member_id);
            let mut lost: LostMoney = tables::read(scope, &key).unwrap_or_default();
            lost.day_sats = visit.day_sats.0;
            scope.put(key, &lost);
        }
    }
}

/// The row of a member whom the partner names, which the caller has to save. A visit may have begun
/// in the lost time, but the partner cannot name more unknown members than it has room for guests.
fn row(scope: &mut Scope<'_>, partner: &Partner, member_id: &MemberId) -> Option<LostMoney> {
    ids::id("member_id", member_id).ok()?;
    let found = tables::read(scope, &key(partner, member_id));
    if found.is_none() && visits::find(scope, &partner.id, member_id).is_none() {
        let counter = text(STRANGERS, &partner.id);
        let count: u32 = tables::read(scope, &counter).unwrap_or(0);
        if count >= guests::GUESTS_MAX {
            return None;
        }
        scope.put(counter, &(count + 1));
    }
    Some(found.unwrap_or_default())
}

/// What a partner says that our members have spent there in lost blocks, and nobody has paid.
#[must_use]
pub fn partner_claims(state: &dyn StateRead, partner: &Partner) -> Vec<(String, u64)> {
    let prefix = key(partner, "");
    let claim = |(key, value): (Vec<u8>, Vec<u8>)| {
        let sats = u64::try_from(tables::decode::<LostMoney>(&key, &value).claimed).ok()?;
        (sats > 0).then(|| {
            (
                String::from_utf8_lossy(&key[prefix.len()..]).into_owned(),
                sats,
            )
        })
    };
    tables::walk(state, &prefix).filter_map(claim).collect()
}

/// How much of what comes home for a member is the partner's, because their tab never paid it.
pub(crate) fn set_off(
    scope: &mut Scope<'_>,
    partner: &Partner,
    member_id: &MemberId,
    sats: Sats,
) -> Sats {
    let key = key(partner, member_id);
    let Some(mut lost) = tables::read::<LostMoney>(scope, &key) else {
        return Sats::ZERO;
    };
    let part = match visits::find(scope, &partner.id, member_id) {
        Some(_) => sats.min(Sats(lost.claimed.try_into().unwrap_or(0))),
        None => sats,
    };
    lost.claimed -= part.signed().0;
    scope.put(key, &lost);
    part
}

/// From now on, what comes home is the member's own money.
pub(crate) fn forget_claim(scope: &mut Scope<'_>, partner: &Partner, member_id: &MemberId) {
    let key = key(partner, member_id);
    if let Some(lost) = tables::read::<LostMoney>(scope, &key) {
        scope.put(key, &LostMoney { claimed: 0, ..lost });
    }
}

/// A transfer that this side had read. Returns whether it made sense.
pub(super) fn received(
    scope: &mut Scope<'_>,
    partner: &mut Partner,
    transfer: &PartnerTransfer,
) -> bool {
    let id = &transfer.member_id;
    if transfer.homeward
        && transfer.sats <= SATS_MAX - partner.received_sats
        && let Some(mut lost) = row(scope, partner, id)
    {
        if visits::find(scope, &partner.id, id).is_some() {
            lost.credited += transfer
                .sats
                .0
                .saturating_sub(lost.claimed.try_into().unwrap_or(0));
        }
        scope.put(key(partner, id), &lost);
    }
    money::receive(scope, partner, transfer)
}

/// A transfer that this side had written. Returns whether it made sense.
pub(super) fn sent(
    scope: &mut Scope<'_>,
    partner: &mut Partner,
    transfer: &PartnerTransfer,
    lost_days: u64,
) -> bool {
    let (id, sats) = (&transfer.member_id, transfer.sats);
    if sats > SATS_MAX.saturating_sub(partner.sent_sats) || ids::id("member_id", id).is_err() {
        return false;
    }
    if transfer.homeward {
        let guest = guests::find(scope, &partner.id, id);
        money::sent_before(
            scope,
            partner,
            sats,
            guest.as_ref().map(|it| (&it.member_id, sats)),
        );
        return true;
    }
    let Some(mut lost) = row(scope, partner, id) else {
        return false;
    };
    let visit = visits::find(scope, &partner.id, id);
    let allowed = visit.as_ref().map(|_| {
        let all = lost
            .day_sats
            .saturating_mul(lost_days)
            .saturating_add(lost.credited);
        (id, Sats(all.saturating_sub(lost.debited)))
    });
    let paid = money::sent_before(scope, partner, sats, allowed);
    lost.debited += paid.0;
    lost.claimed += (sats - paid).signed().0;
    scope.put(key(partner, id), &lost);
    if let Some(mut visit) = visit {
        visit.taken_sats += paid;
        visits::save(scope, visit);
    }
    true
}

/// What this side had said about a member. The visit goes on only if both sides know it, with the
/// same keys.
pub(super) fn reported(scope: &mut Scope<'_>, partner: &mut Partner, lost: &Projection) -> bool {
    if !guests::is_fit(lost) || messages::require_room(partner).is_err() {
        return false;
    }
    let visit = visits::find(scope, &partner.id, &lost.member_id);
    match visit.and_then(|visit| Some((visit.told.clone()?, visit))) {
        Some((mut told, visit)) => {
            told.ended |=
                lost.ended || !(lost.key.is_empty() || visit.signed_by.contains(&lost.key));
            visits::project(scope, partner, visit, told);
        }
        None if !lost.ended => {
            let ended = Projection {
                ended: true,
                ..lost.clone()
            };
            messages::write(scope, partner, Kind::Member(ended));
        }
        None => {}
    }
    true
}
