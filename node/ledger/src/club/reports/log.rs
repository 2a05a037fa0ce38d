//! Logs what reports need beyond the journal: members' statuses, time zones, stock, cash, machine
//! locations and a daily timestamp. Each row is a `BusBody` cut down to those fields.

mod outline;
mod summary;

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    BusBody, CashBox, Club, Condition, Machine, MachineChanged, Membership, Slot, SlotChanged,
};
use prost::Message;

use super::period::last_time_ms;
use crate::StateRead;
use crate::club::clubs::{self, personal};
use crate::core::migration::Migration;
use crate::core::money::DAY_MS;
use crate::core::personal::{ErasedAt, PersonalTable, VisitText};
use crate::core::protocol_version;
use crate::core::scope::{Change, Scope};
use crate::core::tables;
use crate::identity::{machine_places, machine_records};
use crate::vending::catalogue;

pub(super) use outline::{Outline, outline, prepare_outline};
pub(super) use summary::{Places, Summary};

pub(crate) const LOG: &[u8] = b"report-log/";
/// The number of the last row.
const LAST: &[u8] = b"report-last";
/// The last day since the Unix epoch that has a row.
const DAY: &[u8] = b"report-day";

pub(super) const TABLES: &[&[u8]] = &[LOG, LAST, DAY];

pub(super) const PERSONAL: PersonalTable = PersonalTable {
    table: LOG,
    texts,
    erase,
};

/// Finds the machines' earlier moves. It also reaches the rows that are added while it runs.
pub(crate) static PLACES: Migration = Migration {
    name: "machine-places",
    table: LOG,
    visit: |scope, key, value| note_place(scope, &tables::decode(key, value)),
};

fn note_place(scope: &mut Scope<'_>, row: &BusBody) {
    if let Some(Event::Machine(MachineChanged { machine: Some(it) })) = &row.event {
        machine_places::note(scope, it, row.time_ms);
    }
}

fn texts(_: &dyn StateRead, key: &[u8], value: &[u8], visit: &mut VisitText<'_>) -> Vec<u8> {
    let mut row: BusBody = tables::decode(key, value);
    if let Some(Event::Membership(membership)) = &mut row.event {
        personal::visit_groups(membership, visit);
    }
    row.encode_to_vec()
}

fn erase(scope: &mut Scope<'_>, key: &[u8], value: &[u8], erased_at: ErasedAt) {
    let mut row: BusBody = tables::decode(key, value);
    if let Some(Event::Membership(one)) = &mut row.event
        && erased_at(scope, &one.member_id, &one.site_id).is_some_and(|at_ms| row.time_ms <= at_ms)
    {
        *one = personal::erased(scope, one.clone());
        scope.put(key.to_vec(), &row);
    }
}

pub(super) fn has_begun(state: &dyn StateRead) -> bool {
    state.get(DAY).is_some()
}

fn key(number: u64) -> Vec<u8> {
    [LOG, &number.to_be_bytes()].concat()
}

/// The time of the last row up to a height.
pub(super) fn time_ms(state: &dyn StateRead, height: u64) -> u64 {
    last_time_ms(tables::read(state, LAST).unwrap_or(0), height, |number| {
        tables::read(state, &key(number)).map(|row: BusBody| (row.height, row.time_ms))
    })
}

/// The day of joining for a row of a membership. Rows from before protocol version 2 lack it. It never
/// changes, so reports as of a later height take it from the membership, and earlier ones stay as
/// they were.
pub(super) fn joined_on(state: &dyn StateRead, row: &Membership, height: u64) -> Option<Day> {
    Day::parse(&row.joined_on).or_else(|| {
        if !protocol_version::JOINING_DAYS.was_at(state, height) {
            return None;
        }
        Day::parse(&clubs::present_or_former(state, &row.member_id, &row.site_id)?.joined_on)
    })
}

fn add(scope: &mut Scope<'_>, event: Option<Event>) {
    let number = tables::read(scope, LAST).unwrap_or(0_u64) + 1;
    let row = BusBody {
        height: scope.height(),
        time_ms: scope.time_ms(),
        event,
        ..BusBody::default()
    };
    scope.put(LAST.to_vec(), &number);
    scope.put(key(number), &row);
    let is_place = matches!(row.event, Some(Event::Machine(_)));
    if is_place && scope.has(Change::PastStaysAtSite) && PLACES.is_done(scope) {
        note_place(scope, &row);
    }
}

fn add_change<T>(scope: &mut Scope<'_>, before: Option<&T>, now: &T, kept: impl Fn(&T) -> Event) {
    if before.map(&kept) != Some(kept(now)) {
        add(scope, Some(kept(now)));
    }
}

pub(super) fn time(scope: &mut Scope<'_>) {
    add(scope, None);
}

pub(crate) fn membership(scope: &mut Scope<'_>, before: &Membership, now: &Membership) {
    add_change(scope, Some(before), now, |one| {
        let one = one.clone();
        Event::Membership(Membership {
            member_id: one.member_id,
            site_id: one.site_id,
            terms: one.terms,
            standing: one.standing,
            joined_on: one.joined_on,
            ..Membership::default()
        })
    });
}

pub(super) fn club(scope: &mut Scope<'_>, before: &Club, now: &Club) {
    add_change(scope, Some(before), now, |one| {
        let Club {
            site_id,
            zone,
            zone_rule,
            currency,
            decimals,
            ..
        } = one.clone();
        Event::Club(Club {
            site_id,
            zone,
            zone_rule,
            currency,
            decimals,
            ..Club::default()
        })
    });
}

pub(crate) fn cash(scope: &mut Scope<'_>, before: &Condition, now: &Condition) {
    add_change(scope, Some(before), now, |one| {
        let cash = one
            .cash
            .iter()
            .map(|it| CashBox {
                inside: 0,
                owed: 0,
                ..it.clone()
            })
            .collect();
        Event::Condition(Condition {
            machine_id: one.machine_id.clone(),
            cash,
            ..Condition::default()
        })
    });
}

/// Logs the block's changes to a table, or the whole table when the log is first started.
fn follow<T: Message + Default>(
    scope: &mut Scope<'_>,
    table: &[u8],
    begins: bool,
    kept: fn(&T) -> Event,
) {
    let keys: Vec<Vec<u8>> = if begins {
        tables::walk(scope, table).map(|(key, _)| key).collect()
    } else {
        scope.changed(table)
    };
    for key in keys {
        let before = tables::read(scope.overlay().base(), &key).filter(|_| !begins);
        if let Some(now) = tables::read(scope, &key) {
            add_change(scope, before.as_ref(), &now, kept);
        }
    }
}

pub(super) fn conclude(scope: &mut Scope<'_>) {
    let (last, today) = (tables::read::<u64>(scope, DAY), scope.time_ms() / DAY_MS);
    if last != Some(today) {
        scope.put(DAY.to_vec(), &today);
        time(scope);
    }
    follow(
        scope,
        machine_records::MACHINES,
        last.is_none(),
        |one: &Machine| {
            let machine = Machine {
                id: one.id.clone(),
                site: one.site.clone(),
                ..Machine::default()
            };
            Event::Machine(MachineChanged {
                machine: Some(machine),
            })
        },
    );
    follow(
        scope,
        catalogue::keys::SLOTS,
        last.is_none(),
        |one: &Slot| {
            Event::Slot(SlotChanged {
                slot: Some(Slot {
                    stock: one.stock + one.held,
                    held: 0,
                    ..one.clone()
                }),
            })
        },
    );
}
