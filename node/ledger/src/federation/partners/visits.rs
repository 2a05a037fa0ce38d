//! Our members at a partner: what we report about them, and what leaves their tabs for it.

use dctrl_proto::v1::partner_letter::Kind;
use dctrl_proto::v1::{
    MemberId, MemberStatus, Partner, PartnerVisit, Projection, Refusal, Sats, SiteId,
};

use super::{keys, messages, money, records};
use crate::StateRead;
use crate::core::refuse::{ensure, precond};
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::members::{self, limits};
use crate::identity::{club_records, responsibility};
use crate::money::debts::{self, unbacked};
use crate::money::tabs::prepaid_balance::PrepaidBalance;
use crate::money::{provisional, tabs};

pub(super) fn find(
    state: &dyn StateRead,
    partner_id: &str,
    member_id: &MemberId,
) -> Option<PartnerVisit> {
    tables::read(state, &keys::visit(partner_id, member_id))
}

pub(super) fn all(state: &dyn StateRead, partner_id: &str) -> Vec<PartnerVisit> {
    tables::rows(state, &keys::visit(partner_id, &MemberId::NONE)).collect()
}

pub(super) fn save(scope: &mut Scope<'_>, visit: PartnerVisit) {
    scope.put(keys::visit(&visit.partner_id, &visit.member_id), &visit);
    scope.emit_record(records::visit(visit));
}

pub(super) fn is_in_good_standing(state: &dyn StateRead, member_id: &MemberId) -> bool {
    members::find(state, member_id).is_some_and(|one| one.status() == MemberStatus::Active)
        && club_records::require_unlocked(state, member_id, &SiteId::NONE).is_ok()
}

/// What a member can take along. The wallet has to pay the partner for it, so it has to be final.
/// Among several operators, it also has to have reached the wallet.
pub(super) fn portable_sats(scope: &Scope<'_>, member_id: &MemberId) -> Sats {
    let available = tabs::view(scope, member_id).available_sats;
    let account = PrepaidBalance::tab(member_id).credit();
    let available = provisional::final_part(&scope.view(), &account, available);
    if debts::are_unknown(&scope.view()) {
        Sats::ZERO
    } else if responsibility::is_enforced(&scope.view()) {
        available.min(unbacked::backed_sats(scope, &account))
    } else {
        available
    }
}

/// Sends the member's data to the partner. An invitation is sent once.
pub(super) fn project(
    scope: &mut Scope<'_>,
    partner: &mut Partner,
    mut visit: PartnerVisit,
    mut reported: Projection,
) {
    messages::write(scope, partner, Kind::Member(reported.clone()));
    reported.invitation_key.clear();
    reported.key.clear();
    (visit.told, visit.short) = (Some(reported), false);
    save(scope, visit);
}

/// Sends the partner what has changed about a member.
pub(super) fn review(scope: &mut Scope<'_>, partner: &mut Partner, visit: PartnerVisit) {
    let Some(before) = visit.told.clone().filter(|reported| !reported.ended) else {
        return;
    };
    let member = tables::must(members::require(scope, &visit.member_id));
    let has_key = visit
        .signed_by
        .iter()
        .all(|one| members::all_keys(&member).any(|key| key == one));
    let now = Projection {
        in_good_standing: is_in_good_standing(scope, &member.id),
        ended: !has_key || !partner.is_in_force() || member.status() == MemberStatus::Left,
        ..before.clone()
    };
    if now != before || (visit.short && portable_sats(scope, &member.id) > Sats::ZERO) {
        project(scope, partner, visit, now);
    }
}

/// Sends what can be sent of what the partner asks for a member's prepaid balance, and says how
/// much.
pub(super) fn grant(
    scope: &mut Scope<'_>,
    partner: &mut Partner,
    member_id: &MemberId,
    asked: Sats,
) -> Sats {
    let Some(mut visit) = find(scope, &partner.id, member_id) else {
        return Sats::ZERO;
    };
    let reported = visit.told.clone().unwrap_or_default();
    // What this block has changed about the member is sent only at its end.
    let may = partner.is_in_force()
        && !reported.ended
        && is_in_good_standing(scope, member_id)
        && limits::freeze(&scope.view(), member_id).is_none()
        && limits::require_undisputed(&scope.view(), member_id).is_ok();
    if !may {
        return Sats::ZERO;
    }
    let (cap, spent) = (
        limits::cap(visit.day_sats),
        keys::spent(&partner.id, member_id),
    );
    let wanted = asked
        .min(reported.purse_sats)
        .min(cap.left(scope, &spent, scope.time_ms()))
        .min(money::credit_left(scope, partner));
    let sats = wanted.min(portable_sats(scope, member_id));
    visit.short = sats < wanted;
    if sats > Sats::ZERO {
        cap.add(scope, spent, sats);
        money::send(scope, partner, member_id, member_id, sats);
        visit.taken_sats += sats;
    }
    save(scope, visit);
    sats
}

/// Refuses while a prepaid balance of the member is abroad, which could not come back to who has
/// left.
pub(crate) fn require_home(state: &dyn StateRead, member_id: &MemberId) -> Result<(), Refusal> {
    super::all(state).iter().try_for_each(|partner| {
        let reported = find(state, &partner.id, member_id).and_then(|visit| visit.told);
        ensure(reported.is_none_or(|reported| reported.ended), || {
            precond(reason!("member.visit", partner_id = partner.id))
        })
    })
}
