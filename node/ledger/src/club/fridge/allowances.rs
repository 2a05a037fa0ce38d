//! The signed lists by which machines sell to fobs while they are offline.
//!
//! A block only notes at which sites something has changed. A machine gets a new list with its next
//! heartbeat, and the longer its last list took to make, the longer it has to wait for another.

use std::collections::BTreeSet;

use dctrl_proto::door::LISTED_BYTES;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    AccountTerms, FederationPart, Machine, MachineHeartbeat, MachineId, OfflineAllowance, Product,
    SiteAccount, SiteId, Slot,
};

use crate::StateRead;
use crate::club::doors::lists::{changed, changed_fobs, members_in_doubt};
use crate::club::fobs;
use crate::core::deadlines::Queue;
use crate::core::keys::text;
use crate::core::money::HOUR_MS;
use crate::core::scope::{Scope, View};
use crate::core::{decided, keys, tables};
use crate::identity::responsibility::shares;
use crate::identity::{machine_records, sites};
use crate::money::accounts::{self, spending};
use crate::vending::catalogue;

/// By top-level site: when something last changed that its machines' lists depend on. Without a
/// site: when the operators last decided or paused something.
const CHANGED: &[u8] = b"allowance-changed/";
/// By machine: the earliest time for its next list.
const NEXT: &[u8] = b"allowance-next/";
const DEADLINES: &[u8] = b"allowance-deadline/";
const DUE: &[u8] = b"allowance-due/";
pub(super) const TABLES: &[&[u8]] = &[CHANGED, NEXT, DEADLINES, DUE];

/// How many times an online machine's list is renewed within one list's lifetime.
const RENEWALS: u64 = 24;
/// The pause after a list, for each fob or slot that went into it.
const PAUSE_MS: u64 = 20;

pub(super) static QUEUE: Queue = Queue {
    table: DEADLINES,
    times: Some(DUE),
    operator_of: Some(shares::of_machine),
    fire: |scope, id| issue(scope, &id.into()),
};

fn top(state: &dyn StateRead, site_id: &SiteId) -> SiteId {
    sites::lineage(state, site_id)
        .last()
        .map_or_else(|| site_id.clone(), |site| site.id)
}

fn time(state: &dyn StateRead, table: &[u8], id: &str) -> u64 {
    tables::read(state, &text(table, id)).unwrap_or_default()
}

/// A number that changes with each list that a machine gets.
pub(super) fn newest(state: &dyn StateRead, machine_id: &MachineId) -> u64 {
    time(state, NEXT, machine_id)
}

/// Gives a site's machines new lists with their next heartbeats.
pub(super) fn renew(scope: &mut Scope<'_>, site_id: &SiteId) {
    scope.put(text(CHANGED, &top(scope, site_id)), &scope.time_ms());
}

fn life_ms(terms: &AccountTerms) -> u64 {
    u64::from(terms.offline_hours) * HOUR_MS
}

/// Whether an agent's list is missing, outdated or getting old, and no new one is ordered yet.
pub(super) fn needs_list(view: &View<'_>, machine: &Machine, heartbeat: &MachineHeartbeat) -> bool {
    let (state, Some(issued_ms)) = (view.state, heartbeat.allowance_ms) else {
        return false;
    };
    let terms = accounts::terms_at(state, &machine.site);
    if terms.is_none() && issued_ms == 0 {
        return false;
    }
    let changed_ms = time(state, CHANGED, &top(state, &machine.site)).max(time(state, CHANGED, ""));
    let is_old = terms.is_some_and(|it| {
        it.offline_allowance > 0
            && view.time_ms.saturating_sub(issued_ms) >= life_ms(&it) / RENEWALS
    });
    (issued_ms <= changed_ms || is_old) && QUEUE.due_ms(state, &machine.id).is_none()
}

/// Schedules a new list for an agent that needs one.
pub(super) fn heard(scope: &mut Scope<'_>, machine: &Machine, heartbeat: &MachineHeartbeat) {
    if needs_list(&scope.view(), machine, heartbeat) {
        let due_ms = time(scope, NEXT, &machine.id).max(scope.time_ms() + 1);
        QUEUE.set(scope, &machine.id, Some(due_ms));
    }
}

/// Notes the sites at which the block has changed who may buy, or what is sold.
pub(super) fn conclude(scope: &mut Scope<'_>) {
    if !accounts::exist(scope) {
        return;
    }
    let mut at = BTreeSet::new();
    at.extend(
        changed(scope, accounts::keys::TERMS, AccountTerms::clone)
            .into_iter()
            .map(|it| it.site_id),
    );
    at.extend(
        changed(scope, sites::keys::SITES, |it: &dctrl_proto::v1::Site| {
            it.clone()
        })
        .into_iter()
        .map(|it| it.id),
    );
    let theirs = members_in_doubt(scope)
        .into_iter()
        .flat_map(|id| fobs::of(scope, &id));
    at.extend(theirs.chain(changed_fobs(scope)).map(|fob| fob.site_id));
    for key in scope.changed(accounts::keys::ACCOUNTS) {
        let now: SiteAccount = tables::read(scope, &key).unwrap_or_default();
        let before = tables::read(scope.overlay().base(), &key).unwrap_or_default();
        let terms = accounts::terms_at(scope, &now.site_id).unwrap_or_default();
        let has_funds =
            |it: &SiteAccount| (it.balance > 0, it.balance > -it.limit(&terms).cast_signed());
        at.extend((has_funds(&before) != has_funds(&now)).then_some(now.site_id));
    }
    let products = changed(scope, catalogue::keys::PRODUCTS, Product::clone).into_iter();
    let slots = products.flat_map(|it| catalogue::SLOTS_BY_PRODUCT.rows::<Slot>(scope, &it.id));
    let slots = slots.chain(changed(scope, catalogue::keys::SLOTS, |it: &Slot| {
        (it.product_id.clone(), it.price.clone(), it.trouble(None))
    }));
    let machines = slots.filter_map(|slot| machine_records::find(scope, &slot.machine_id).ok());
    let moved = changed(scope, machine_records::MACHINES, |it: &Machine| {
        (it.site.clone(), it.enabled, it.quarantined)
    });
    at.extend(machines.chain(moved).map(|machine| machine.site));
    let mut tops: BTreeSet<SiteId> = at
        .iter()
        .filter(|id| !id.is_empty())
        .map(|id| top(scope, id))
        .collect();
    tops.extend((!scope.changed(keys::DECIDED).is_empty()).then_some(SiteId::NONE));
    for site_id in tops {
        scope.put(text(CHANGED, &site_id), &scope.time_ms());
    }
}

/// The fobs that can pay at a machine and have something to spend, and how many were examined.
fn listed(view: &View<'_>, terms: &AccountTerms, machine: &Machine) -> (BTreeSet<Vec<u8>>, usize) {
    let sells = terms.offline_allowance > 0
        && machine.enabled
        && !machine.quarantined
        && decided::require_running(view, FederationPart::Sales).is_ok();
    let given = sites::lineage(view.state, &machine.site)
        .filter(|_| sells)
        .flat_map(|site| fobs::given_by(view.state, &site.id));
    let given: Vec<_> = given.take(fobs::FOBS_MAX as usize).collect();
    let can_pay = given.iter().filter(|fob| {
        !fob.revoked
            && fobs::pays_from_account(view.state, fob, terms, machine)
            && spending::available(view, terms, &machine.site, &fob.member_id)
                .is_ok_and(|amount| amount > 0)
    });
    (
        can_pay.map(|fob| fob.id[..LISTED_BYTES].to_vec()).collect(),
        given.len(),
    )
}

fn issue(scope: &mut Scope<'_>, machine_id: &MachineId) {
    let machine = tables::must(machine_records::find(scope, machine_id));
    let terms = accounts::terms_at(scope, &machine.site).unwrap_or_default();
    let (fobs, examined) = listed(&scope.view(), &terms, &machine);
    let slots: Vec<Slot> = tables::rows(scope, &catalogue::keys::slots_of(machine_id)).collect();
    let pause_ms = 1_000 + PAUSE_MS * (examined + slots.len()) as u64;
    let allowance = OfflineAllowance {
        ends_ms: scope.time_ms() + life_ms(&terms),
        amount: terms.offline_allowance,
        currency: terms.currency,
        fobs: fobs.into_iter().flatten().collect(),
        products: slots
            .iter()
            .map(|slot| catalogue::product_in(scope, slot))
            .collect(),
        slots,
    };
    scope.put(text(NEXT, machine_id), &(scope.time_ms() + pause_ms));
    scope.emit(
        &format!("machine.{machine_id}.allowance"),
        Event::Allowance(allowance),
    );
}
