//! The certified lists from which agents decide about fobs.

use std::collections::BTreeSet;

use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    AccountTerms, Booking, Club, ListedBooking, ListedTool, ListedUser, Machine, MachineId,
    MemberId, SiteId, Tool, ToolAgent, ToolList, ToolTestResult, Training,
};
use prost::Message;

use super::passes::{self, Pass};
use super::records::{self, Record};
use super::{billing, bookings, settling};
use crate::StateRead;
use crate::club::doors::lists::changed;
use crate::club::doors::sealed_log;
use crate::core::deadlines::Queue;
use crate::core::keys::text;
use crate::core::money::HOUR_MS;
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::responsibility::shares;
use crate::identity::{club_records, machine_records};
use crate::money::accounts;

/// By machine: an [`Issue`].
const ISSUES: &[u8] = b"tool-list/";
pub(super) const TABLES: &[&[u8]] = &[ISSUES, b"tool-list-due/", b"tool-list-due-at/"];

/// How many times an online agent's list is renewed within one list's lifetime.
const RENEWALS: u64 = 24;
/// The room for users and for bookings in a list, which has to fit into a frame.
const USER_BYTES_MAX: usize = 400 << 10;
const PASSES_MAX: usize = 20_000;
const FREE_COUNTS_MAX: usize = 2_000;
/// The pause after a list, for each user or booking that went into it.
const PAUSE_MS: u64 = 2;

pub(super) static QUEUE: Queue = Queue {
    table: TABLES[1],
    times: Some(TABLES[2]),
    operator_of: Some(shares::of_machine),
    fire: |scope, id| issue(scope, &id.into()),
};

#[derive(Clone, PartialEq, Message)]
struct Issue {
    /// The earliest time for the next list.
    #[prost(uint64, tag = "1")]
    next_ms: u64,
    /// When the last list becomes old, or 0 if it has no tools.
    #[prost(uint64, tag = "2")]
    old_ms: u64,
    /// When the last list was issued that replaced one with tools.
    #[prost(uint64, tag = "3")]
    had_tools_ms: u64,
}

/// Whether the board has given a machine tools, or had done so for a day that may still be reported.
pub(super) fn may_bill(view: &View<'_>, machine_id: &MachineId) -> bool {
    let it = last(view.state, machine_id);
    it.old_ms > 0 || (it.had_tools_ms > 0 && view.time_ms < it.had_tools_ms + 48 * HOUR_MS)
}

fn last(state: &dyn StateRead, machine_id: &MachineId) -> Issue {
    tables::read(state, &text(ISSUES, machine_id)).unwrap_or_default()
}

pub(super) fn is_old(view: &View<'_>, machine_id: &MachineId) -> bool {
    (1..=view.time_ms).contains(&last(view.state, machine_id).old_ms)
        && (QUEUE.due_ms(view.state, machine_id)).is_none_or(|due_ms| due_ms < view.time_ms)
}

/// Has an agent sent a new list, at the end of this block unless it has just had one.
pub(super) fn renew(scope: &mut Scope<'_>, machine_id: &MachineId) {
    if QUEUE.due_ms(scope, machine_id).is_none() {
        let due_ms = last(scope, machine_id).next_ms.max(scope.time_ms());
        QUEUE.set(scope, machine_id, Some(due_ms));
    } else if QUEUE.due_ms(scope, machine_id) < Some(scope.time_ms()) {
        // It may have been suspended.
        QUEUE.enqueue(scope, machine_id);
    }
}

pub(super) fn conclude(scope: &mut Scope<'_>) {
    if scope.scan(ToolAgent::TABLE, None, 1).is_empty() {
        return;
    }
    let listed = |it: &Tool| {
        let state = (it.test, it.is_locked, it.booked.clone());
        (it.rules.clone(), it.wiring.clone(), state)
    };
    let mut ids = BTreeSet::new();
    for tool in changed(scope, Tool::TABLE, listed) {
        let before = Tool::find(scope.overlay().base(), &tool.id).and_then(|it| it.wiring);
        ids.extend(
            before
                .into_iter()
                .chain(tool.wiring)
                .map(|it| it.machine_id),
        );
    }
    let placement = |it: &Machine| (it.site.clone(), it.enabled, it.quarantined, it.incarnation);
    for machine in changed(scope, machine_records::MACHINES, placement) {
        if let Some(mut agent) = ToolAgent::find(scope, &machine.id) {
            if scope.has(Change::UseStaysPrivate) {
                settling::note_interruption(scope, &machine);
            }
            agent.site_id = machine.site;
            agent.save(scope);
            ids.insert(machine.id);
        }
    }
    if scope.has(Change::UseStaysPrivate) {
        ids.extend(rebilled(scope));
    }
    for id in ids {
        renew(scope, &id);
    }
    QUEUE.fire_due(scope);
}

/// The agents for which this block has changed how they encrypt or bill.
fn rebilled(scope: &Scope<'_>) -> Vec<MachineId> {
    let priced = changed(scope, Tool::TABLE, |it: &Tool| {
        (it.prices, it.free_hours.clone(), it.training_ids.clone())
    });
    let terms = changed(scope, accounts::keys::TERMS, |it: &AccountTerms| {
        (it.currency.clone(), it.key_limit())
    });
    let trainings = changed(scope, Training::TABLE, |it: &Training| it.unused_days > 0);
    let zones = changed(scope, club_records::CLUBS, |it: &Club| it.zone_rule.clone());
    let mut sites = sealed_log::rekeyed_clubs(scope);
    sites.extend(priced.into_iter().map(|it| it.site_id));
    sites.extend(terms.into_iter().map(|it| it.site_id));
    sites.extend(trainings.into_iter().map(|it| it.site_id));
    sites.extend(zones.into_iter().map(|it| it.site_id));
    if sites.is_empty() {
        return Vec::new();
    }
    let mut ids = sealed_log::loggers_of_clubs(scope, &sites);
    ids.retain(|id| ToolAgent::find(scope, id).is_some());
    ids
}

/// Adds what an agent needs to keep its sessions from the ledger.
fn add_billing(scope: &Scope<'_>, site_id: &SiteId, tools: &[Tool], list: &mut ToolList) {
    list.log_key = sealed_log::log_key(scope, site_id);
    list.site_id = site_id.clone();
    list.zone_rule = club_records::nearest(scope, site_id)
        .unwrap_or_default()
        .zone_rule;
    let terms = accounts::terms_at(scope, site_id);
    if let Some(terms) = &terms {
        (list.currency, list.key_limit) = (terms.currency.clone(), terms.key_limit());
    }
    let mut room = FREE_COUNTS_MAX;
    for (tool, listed) in tools.iter().zip(&mut list.tools) {
        let mut trainings = tool
            .training_ids
            .iter()
            .filter_map(|id| Training::find(scope, id));
        listed.counts_use = trainings.any(|it| it.site_id == site_id && it.unused_days > 0);
        listed.by_phone = tool.rules().by_phone;
        listed.prices = tool.prices.filter(|_| terms.is_some());
        listed.free_hours.clone_from(&tool.free_hours);
        listed.free_minutes_used = billing::free_minutes_used(scope, tool, room);
        room -= listed.free_minutes_used.len();
        for it in &mut listed.bookings {
            let due_ms = bookings::DEADLINES.due_ms(scope, &format!("{}/{}", tool.id, it.from_ms));
            it.release_ms = due_ms.filter(|ms| *ms < it.until_ms).unwrap_or(0);
        }
    }
}

/// The users of these tools, each with their member id. If the room runs out, those with a fob have
/// priority, and then members.
fn users(state: &Scope<'_>, site_id: &SiteId, tools: &[Tool]) -> Vec<(String, ListedUser)> {
    let mask = |ids: &[String]| {
        let bits = tools.iter().rev().map(|tool| ids.contains(&tool.id));
        bits.fold(0, |mask, bit| mask << 1 | u64::from(bit))
    };
    let prefix = passes::key(site_id, &MemberId::NONE);
    let mut all: Vec<Pass> = tables::rows(state, &prefix).take(PASSES_MAX).collect();
    all.sort_by_key(|pass| (pass.fobs.is_empty(), pass.is_visitor));
    let user = |pass: Pass| {
        let mut user = ListedUser {
            uses: mask(&pass.uses),
            maintains: mask(&pass.maintains),
            trains: mask(&pass.trains),
            appointed: mask(&pass.appointed),
            fobs: pass.fobs,
            phones: pass.phones,
            plan_id: pass.plan_id,
            ..ListedUser::default()
        };
        if state.has(Change::UseStaysPrivate) {
            (user.member_id, user.is_visitor) = (pass.member_id.as_str().into(), pass.is_visitor);
        }
        (pass.member_id, user)
    };
    let mut bytes = 0;
    let fits = |(_, user): &(String, ListedUser)| {
        bytes += user.encoded_len() + 3;
        bytes <= USER_BYTES_MAX
    };
    let users = all
        .into_iter()
        .map(user)
        .filter(|(_, it)| it.uses | it.maintains != 0);
    users.take_while(fits).collect()
}

fn issue(scope: &mut Scope<'_>, machine_id: &MachineId) {
    let (machine, now_ms) = (
        tables::must(machine_records::find(scope, machine_id)),
        scope.time_ms(),
    );
    let mut tools = super::tools_at(scope, &machine.site);
    tools.retain(|tool| tool.wiring.iter().any(|it| it.machine_id == machine_id));
    // An agent that is switched off keeps its tools, so that it still switches idle ones off.
    let users = match machine.enabled && !machine.quarantined && !tools.is_empty() {
        true => users(scope, &machine.site, &tools),
        false => Vec::new(),
    };
    let numbers = (users.iter().map(|(id, _)| id.as_str())).zip(1..);
    let numbers = std::collections::BTreeMap::from_iter(numbers);
    let life_ms = |tool: &Tool| u64::from(tool.rules().offline_hours) * HOUR_MS;
    let listed = |tool: &Tool| {
        let ends_ms = now_ms + life_ms(tool);
        let bookings = records::below::<Booking>(scope, &tool.id).into_iter();
        let bookings = bookings
            .filter(|it| it.from_ms < ends_ms)
            .map(|it| ListedBooking {
                from_ms: it.from_ms,
                until_ms: it.until_ms,
                user: numbers.get(it.member_id.as_str()).copied().unwrap_or(0),
                release_ms: 0,
            });
        ListedTool {
            id: tool.id.clone(),
            name: tool.name().to_owned(),
            wiring: tool.wiring.clone(),
            is_tested: tool.test() == ToolTestResult::Passed,
            is_locked: tool.is_locked,
            ends_ms,
            bookings: bookings.collect(),
            ..ListedTool::default()
        }
    };
    let mut list = ToolList {
        issued_ms: now_ms,
        tools: tools.iter().map(listed).collect(),
        users: users.into_iter().map(|(_, user)| user).collect(),
        ..ToolList::default()
    };
    if scope.has(Change::UseStaysPrivate) {
        add_billing(scope, &machine.site, &tools, &mut list);
    }
    let rows = list.users.len() + list.tools.iter().map(|it| it.bookings.len()).sum::<usize>();
    let before = scope
        .has(Change::UseStaysPrivate)
        .then(|| last(scope, machine_id));
    let issue = Issue {
        had_tools_ms: before.map_or(0, |it| {
            if it.old_ms > 0 {
                now_ms
            } else {
                it.had_tools_ms
            }
        }),
        next_ms: now_ms + PAUSE_MS * rows as u64,
        old_ms: (tools.iter().map(life_ms).min()).map_or(0, |life_ms| now_ms + life_ms / RENEWALS),
    };
    scope.put(text(ISSUES, machine_id), &issue);
    scope.emit(
        &format!("machine.{machine_id}.tools"),
        Event::ToolList(list),
    );
}
