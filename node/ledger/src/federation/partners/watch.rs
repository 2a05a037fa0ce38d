//! The end of each block: whatever it has changed of members, tabs, nodes or the contract is
//! followed up here, so that no action can forget a partner.

use std::collections::BTreeSet;

use dctrl_proto::v1::partner_letter::Kind;
use dctrl_proto::v1::{MemberId, Partner, PartnerOffer, Sats};

use super::{all, calls, guests, keys, messages, money, rounds, save, visits};
use crate::core::deadlines::Queue;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::{club_records, foreign_members, members};
use crate::money::{books, provisional, tabs};

/// A partner is asked to vouch so often within the silence that is borne.
const PROBES: u64 = 3;

/// Calls for a block when a partner is to be asked, or has been silent for too long.
pub(super) static CHECKS: Queue = Queue {
    table: keys::CHECKS,
    times: Some(keys::CHECK_TIMES),
    operator_of: None,
    fire: |_, _| {},
};

/// The members of whom the block has changed the record, the membership or the tab.
fn touched(scope: &Scope<'_>) -> BTreeSet<MemberId> {
    let balances = books::keys::account(books::TABS);
    let not_final = [provisional::SUMS, books::TABS.as_bytes()].concat();
    let tables = [
        members::keys::MEMBERS,
        club_records::MEMBERSHIPS,
        tabs::keys::TABS,
        &balances,
        &not_final,
    ];
    let ids = |table: &[u8]| {
        let keys = scope.changed(table).into_iter();
        keys.map(|key| {
            String::from_utf8_lossy(&key[table.len()..])
                .into_owned()
                .into()
        })
        .collect::<Vec<_>>()
    };
    tables.into_iter().flat_map(ids).collect()
}

/// The partner as it was before this block.
fn earlier(scope: &Scope<'_>, partner: &Partner) -> Partner {
    tables::read(scope.overlay().base(), &keys::partner(&partner.id)).unwrap_or_default()
}

pub(super) fn conclude(scope: &mut Scope<'_>) {
    let mut needs_round = false;
    for mut partner in all(scope) {
        let before = earlier(scope, &partner);
        money::square(scope, &mut partner);
        offer(scope, &mut partner);
        for id in touched(scope) {
            if let Some(visit) = visits::find(scope, &partner.id, &id) {
                visits::review(scope, &mut partner, visit);
            } else if let Some(guest) =
                foreign_members::guest(scope, &id).filter(|it| it.partner_id == partner.id)
            {
                guests::review(scope, &mut partner, guest);
            }
        }
        probe(scope, &mut partner);
        needs_round |= rounds::request(scope, &before, &partner);
        finish(scope, &before, partner);
    }
    // This has to come before the doors conclude the block, since their lists follow the roles.
    if needs_round {
        rounds::QUEUE.fire_due(scope);
        for partner in all(scope) {
            finish(scope, &earlier(scope, &partner), partner);
        }
    }
}

/// Saves the partner, and shows it the block's messages.
fn finish(scope: &mut Scope<'_>, before: &Partner, mut partner: Partner) {
    // What went back home is no longer owed by the partner.
    money::square(scope, &mut partner);
    if (before.written, before.acknowledged, before.read)
        != (partner.written, partner.acknowledged, partner.read)
    {
        messages::dispatch(scope, &partner);
    }
    save(scope, &partner);
}

/// Says this side's half anew if it has changed. An address is paid to once.
fn offer(scope: &mut Scope<'_>, partner: &mut Partner) {
    let tab = tabs::tab(scope, &partner.member_id());
    if tab.address.is_empty() || tab.address_used {
        tabs::issue(scope, &partner.member_id());
    }
    let offer = PartnerOffer {
        ended: !partner.ended_by.is_empty(),
        credit_sats_max: partner.terms().credit_sats_max,
        address: tabs::tab(scope, &partner.member_id()).address,
        roster_number: scope.roster_number(),
    };
    if partner.ours.as_ref() != Some(&offer) {
        messages::write(scope, partner, Kind::Offer(offer.clone()));
        partner.ours = Some(offer);
    }
}

/// Guests are welcome while their federation vouches for them. So a contract that it ends, or a
/// member that it locks, counts here in time even if no partner message gets through.
fn probe(scope: &mut Scope<'_>, partner: &mut Partner) {
    let (now_ms, has_guests) = (scope.time_ms(), partner.guests > 0 && partner.is_in_force());
    let pause_ms = partner.terms().silence_ms() / PROBES;
    if has_guests && partner.probe <= partner.acknowledged && partner.probed_ms + pause_ms <= now_ms
    {
        (partner.probe, partner.probed_ms) = (
            calls::ask(scope, partner, &MemberId::NONE, Sats::ZERO),
            now_ms,
        );
    }
    partner.welcomes = has_guests && now_ms < partner.vouched_until_ms;
    let times = [partner.probed_ms + pause_ms, partner.vouched_until_ms].into_iter();
    CHECKS.set(
        scope,
        &partner.id,
        times.filter(|at_ms| has_guests && *at_ms > now_ms).min(),
    );
}
