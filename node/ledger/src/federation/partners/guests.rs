//! Guests are a partner federation's members who visit this one. Each gets a local member record, a
//! tab as their prepaid balance and, while they are welcome, a role at the sites open to that
//! partner. Doors, fobs and prices therefore need no special handling for partners.

use dctrl_consensus::BlockHeader;
use dctrl_proto::action::{Description, Restricted};
use dctrl_proto::partner::guest_id;
use dctrl_proto::site::is_admin_role;
use dctrl_proto::v1::{
    Guest, Invitation, Member, MemberId, MemberStatus, Partner, PartnerCall, Projection, Refusal,
    Sats,
};

use super::{calls, catch_up, change, keys, messages, money, records};
use crate::StateRead;
use crate::core::caller::{Principal, drop_key};
use crate::core::deadlines::Queue;
use crate::core::money::{DAY_MS, HOUR_MS, SATS_MAX};
use crate::core::refuse::{denied, ensure};
use crate::core::scope::Scope;
use crate::core::{former_keys, ids, public_key, tables};
use crate::identity::invitations::{self, issue};
use crate::identity::responsibility::shares;
use crate::identity::sites::{self, people};
use crate::identity::{foreign_members, members};
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};

/// The maximum number of guests per partner, including former ones.
pub(super) const GUESTS_MAX: u32 = 2_000;
/// How long to wait before repeating an unanswered request for money.
const AGAIN_MS: u64 = 10_000;

/// By a guest's member id: when their home federation may next be asked for money.
pub(super) static RESTS: Queue = Queue {
    table: keys::RESTS,
    times: Some(keys::REST_TIMES),
    operator_of: Some(shares::of_member),
    fire: |scope, member_id| {
        let guest = foreign_members::guest(scope, &member_id.into()).expect("a guest stays");
        change(scope, &guest.partner_id.clone(), |scope, partner| {
            review(scope, partner, guest)
        });
    },
};

pub(super) fn find(state: &dyn StateRead, partner_id: &str, home_id: &MemberId) -> Option<Guest> {
    tables::read(state, &keys::guest(partner_id, home_id))
}

pub(super) fn all(state: &dyn StateRead, partner_id: &str) -> Vec<Guest> {
    tables::rows(state, &keys::guest(partner_id, &MemberId::NONE)).collect()
}

/// Limits guests to actions open to them. The member that represents a partner may sign nothing.
pub(crate) fn require_allowed(
    state: &dyn StateRead,
    member_id: &MemberId,
    action: &Description,
) -> Result<(), Refusal> {
    let may = state
        .get(&foreign_members::key(member_id))
        .is_none_or(|guest| !guest.is_empty() && action.is_open_to(Restricted::PartnerGuest));
    ensure(may, || denied(reason!("guest.action")))
}

/// The partner's latest report about a guest.
fn projection(guest: &Guest) -> &Projection {
    let projection = guest.projection.as_ref();
    projection.expect("a guest is made from a projection")
}

fn save(scope: &mut Scope<'_>, guest: Guest) {
    let key = keys::guest(&guest.partner_id, &projection(&guest).member_id);
    if tables::read(scope, &key).as_ref() != Some(&guest) {
        scope.put(key, &guest);
        scope.emit_record(records::guest(guest));
    }
}

pub(super) fn is_fit(reported: &Projection) -> bool {
    let is_key = |key: &Vec<u8>| key.is_empty() || public_key::check("key", key).is_ok();
    ids::id("member_id", &reported.member_id).is_ok()
        && ids::name("name", &reported.name).is_ok()
        && is_key(&reported.key)
        && is_key(&reported.invitation_key)
        && reported.purse_sats <= SATS_MAX
}

/// Creates the local member record for a new guest.
fn newcomer(scope: &mut Scope<'_>, partner: &mut Partner, reported: &Projection) -> Option<Guest> {
    let salted = |round: u32| {
        guest_id(
            &partner.id,
            &format!("{}/{}/{round:032}", reported.member_id, scope.height()),
        )
    };
    let mut ids =
        std::iter::once(guest_id(&partner.id, &reported.member_id)).chain((0..8).map(salted));
    let id = ids
        .find(|id| members::find(scope, id).is_none())
        .filter(|_| partner.guests_ever < GUESTS_MAX)?;
    partner.guests_ever += 1;
    scope.put_bytes(
        foreign_members::key(&id),
        &keys::guest(&partner.id, &reported.member_id),
    );
    let member = Member {
        id: id.clone(),
        name: reported.name.clone(),
        roles: vec!["member".to_owned()],
        status: MemberStatus::Active.into(),
        ..Member::default()
    };
    members::save(scope, member);
    Some(Guest {
        partner_id: partner.id.clone(),
        member_id: id,
        ..Guest::default()
    })
}

/// Applies the partner's report about a member. Returns whether the report made sense.
pub(super) fn update(
    scope: &mut Scope<'_>,
    partner: &mut Partner,
    mut reported: Projection,
    source: &BlockHeader,
) -> bool {
    reported.ended |= !partner.is_in_force();
    if !is_fit(&reported) {
        return false;
    }
    let known = find(scope, &partner.id, &reported.member_id);
    if known.is_none() && reported.ended {
        return true;
    }
    let Some(mut guest) = known.or_else(|| newcomer(scope, partner, &reported)) else {
        return false;
    };
    let was_there = guest.projection.as_ref().is_some_and(|it| !it.ended);
    partner.guests = partner.guests + u32::from(!reported.ended) - u32::from(was_there);
    if reported.ended {
        take_keys(scope, &mut guest);
    } else {
        let_in(scope, &mut guest, &reported);
    }
    reported.invitation_key.clear();
    (guest.projection, guest.rest_until_ms) = (Some(reported), 0);
    (guest.source_height, guest.source_time_ms) = (source.index, source.time.as_millis());
    review(scope, partner, guest);
    true
}

/// Gives a guest their reported key and invitation, unless somebody here already owns that key.
fn let_in(scope: &mut Scope<'_>, guest: &mut Guest, reported: &Projection) {
    let member_id = &guest.member_id;
    if !reported.key.is_empty()
        && Principal::find(scope, &reported.key).is_none()
        && former_keys::owner(&scope.view(), &reported.key)
            .is_none_or(|owner| owner.member_id() == Some(member_id))
    {
        let member = tables::must(members::require(scope, member_id));
        members::save(
            scope,
            foreign_members::with_key(member, &reported.key, scope.time_ms()),
        );
    }
    let invitation = Invitation {
        key: reported.invitation_key.clone(),
        uses: 1,
        expires_at_ms: scope.time_ms() + DAY_MS,
        member_id: member_id.to_owned(),
        ..Invitation::default()
    };
    if !invitation.key.is_empty() && issue::require_new(&scope.view(), &invitation).is_ok() {
        invitations::forget(
            scope,
            &std::mem::replace(&mut guest.invitation_key, invitation.key.clone()),
        );
        issue::carry_out(scope, invitation, member_id);
    }
}

/// Revokes a guest's keys and invitation, so that a key lost at home stops working here too.
fn take_keys(scope: &mut Scope<'_>, guest: &mut Guest) {
    invitations::forget(scope, &std::mem::take(&mut guest.invitation_key));
    let mut member = tables::must(members::require(scope, &guest.member_id));
    if !member.key.is_empty() {
        drop_key(scope, &std::mem::take(&mut member.key));
        member.keys.clear();
        members::save(scope, member);
    }
}

/// Ends a guest's visit because the contract has ended.
pub(super) fn end(scope: &mut Scope<'_>, partner: &mut Partner, mut guest: Guest) {
    if let Some(reported) = guest.projection.as_mut().filter(|reported| !reported.ended) {
        reported.ended = true;
        partner.guests = partner.guests.saturating_sub(1);
        take_keys(scope, &mut guest);
        review(scope, partner, guest);
    }
}

/// Grants or revokes a guest's role at the sites that are open to the partner.
pub(super) fn seat(scope: &mut Scope<'_>, partner: &Partner, guest: &Guest) {
    let is_welcome = partner.welcomes
        && guest
            .projection
            .as_ref()
            .is_some_and(|it| it.in_good_standing && !it.ended);
    let open = if is_welcome {
        partner.site_ids.as_slice()
    } else {
        &[]
    };
    for mut row in people::of(scope, &guest.member_id) {
        if !open.contains(&row.site_id) && !row.roles.iter().all(|role| is_admin_role(role)) {
            row.roles.retain(|role| is_admin_role(role));
            people::save(scope, row);
        }
    }
    let role = ["member".to_owned()];
    for site_id in open {
        let has = people::of(scope, &guest.member_id)
            .iter()
            .any(|row| row.site_id == *site_id && row.roles.contains(&role[0]));
        if !has && sites::find(scope, site_id).is_some() {
            people::save(scope, people::with(scope, site_id, &guest.member_id, &role));
        }
    }
}

/// Updates a guest's role and prepaid balance to match the latest report, and saves the guest.
pub(super) fn review(scope: &mut Scope<'_>, partner: &mut Partner, mut guest: Guest) {
    seat(scope, partner, &guest);
    if catch_up::is_running(scope, partner) {
        // The partner may never answer, so nothing is tried again before `review_all_soon`.
        RESTS.set(scope, &guest.member_id, None);
        return save(scope, guest);
    }
    let reported = projection(&guest).clone();
    let own = prepaid_balance::own_sats(scope, &PrepaidBalance::tab(&guest.member_id));
    let lacks = reported
        .purse_sats
        .saturating_sub(own + money::held_sats(scope, partner, &guest.member_id));
    let now_ms = scope.time_ms();
    if reported.ended {
        money::send_back(scope, partner, &guest.member_id, &reported.member_id);
    }
    let leaving = match reported.ended {
        true => own.min(super::visits::portable_sats(scope, &guest.member_id)),
        false => own,
    };
    if reported.ended && leaving > Sats::ZERO {
        money::send(
            scope,
            partner,
            &guest.member_id,
            &reported.member_id,
            leaving,
        );
    } else if !reported.ended
        && reported.in_good_standing
        && lacks > Sats::ZERO
        && guest.call == 0
        && guest.rest_until_ms <= now_ms
    {
        // Don't pile up requests for a partner that is not answering.
        if messages::waiting(partner) > 0
            && partner.waiting_since_ms + partner.terms().deadline_ms() <= now_ms
        {
            guest.rest_until_ms = now_ms + partner.terms().deadline_ms().max(AGAIN_MS);
        } else {
            guest.call = calls::ask(scope, partner, &reported.member_id, lacks);
        }
    }
    let rest_ms =
        Some(guest.rest_until_ms).filter(|until_ms| *until_ms > now_ms && !reported.ended);
    // Money that is not final or not backed yet goes home later.
    let retry_ms = (leaving < own).then_some(now_ms + HOUR_MS);
    RESTS.set(scope, &guest.member_id, rest_ms.or(retry_ms));
    save(scope, guest);
}

/// Has the next blocks review every guest of a partner.
pub(super) fn review_all_soon(scope: &mut Scope<'_>, partner: &Partner) {
    for guest in all(scope, &partner.id) {
        RESTS.set(scope, &guest.member_id, Some(scope.time_ms() + 1));
    }
}

/// Handles a finished request for money. A shortfall is retried in an hour, or on the next report.
pub(super) fn called_back(scope: &mut Scope<'_>, partner: &mut Partner, call: &PartnerCall) {
    let question = call.question.clone().unwrap_or_default();
    let Some(mut guest) =
        find(scope, &partner.id, &question.member_id).filter(|one| one.call == call.number)
    else {
        return;
    };
    let rest_ms = match call.answer {
        None => AGAIN_MS,
        Some(answer) if answer.granted_sats < question.sats => HOUR_MS,
        Some(_) => 0,
    };
    (guest.call, guest.rest_until_ms) = (0, scope.time_ms() + rest_ms);
    review(scope, partner, guest);
}
