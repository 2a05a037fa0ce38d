//! The queue of machines whose scripts have to run. Actions only add to it, and each block ends by
//! running a limited number, so that nobody can slow a block down.

use std::collections::BTreeSet;

use dctrl_proto::v1::{Machine, MachineId, Site, SiteId, Slot};
use prost::Message;

use super::rule::{Rule, on_hand};
use super::{alerts, exist};
use crate::core::deadlines::Queue;
use crate::core::scope::Scope;
use crate::core::{budget, tables};
use crate::identity::responsibility::shares;
use crate::identity::{machine_records, sites};
use crate::vending::{catalogue, conditions, prices};

/// By machine: the height since which it waits. Only old states have rows here.
const DUE: &[u8] = b"program-due/";
const MORE: &[u8] = b"program-more/";
const WAITING: &[u8] = b"machine-prices/";
const WAITING_TIMES: &[u8] = b"machine-prices-at/";
const MORE_TIMES: &[u8] = b"program-more-at/";
pub(super) const TABLES: &[&[u8]] = &[DUE, MORE, MORE_TIMES, WAITING, WAITING_TIMES];

/// The script runs per block. The machine that reaches the limit still finishes its runs.
const RUNS_MAX: usize = 256;
/// The cost of compiling a module, counted in runs.
const MODULE_RUNS: usize = 16;

/// The work of one run, so that a queue has room for [`RUNS_MAX`] of them.
const RUN_WORK: u64 = budget::QUEUE_WORK / RUNS_MAX as u64;

/// By machine: its prices have to be posted, and its scripts have to run.
pub(super) static MACHINES: Queue = Queue {
    table: WAITING,
    times: Some(WAITING_TIMES),
    operator_of: Some(shares::of_machine),
    fire: |scope, machine_id| {
        let runs = run(scope, &machine_id.into());
        scope.charge(RUN_WORK * runs as u64);
    },
};

/// Calls for another block while machines wait.
pub(super) static NEXT_BLOCK: Queue = Queue {
    table: MORE,
    times: Some(MORE_TIMES),
    operator_of: None,
    fire: |_, _| {},
};

pub(crate) fn mark(scope: &mut Scope<'_>, machine_id: &MachineId) {
    MACHINES.enqueue(scope, machine_id);
}

pub(super) fn mark_below(scope: &mut Scope<'_>, site_id: &SiteId) {
    for machine in sites::machines_below(scope, site_id) {
        mark(scope, &machine.id);
    }
}

/// The ids of the rows whose `input_of` value changed in this block.
fn changed<M: Message + Default, T: PartialEq>(
    scope: &Scope<'_>,
    table: &[u8],
    input_of: fn(M) -> T,
) -> Vec<String> {
    let differs = |key: &Vec<u8>| {
        tables::read(scope, key).map(input_of)
            != tables::read(scope.overlay().base(), key).map(input_of)
    };
    let keys = scope.changed(table).into_iter().filter(differs);
    keys.map(|key| String::from_utf8_lossy(&key[table.len()..]).into_owned())
        .collect()
}

fn mark_changed(scope: &mut Scope<'_>) {
    let slots = changed(scope, catalogue::keys::SLOTS, |it: Slot| {
        (on_hand(&it), it.capacity, it.product_id, it.price)
    });
    let mut ids: BTreeSet<String> = slots
        .iter()
        .filter_map(|name| Some(name.split_once('/')?.0.to_owned()))
        .collect();
    ids.extend(changed(
        scope,
        conditions::CONDITIONS,
        |it: dctrl_proto::v1::Condition| it.readings,
    ));
    ids.extend(changed(scope, machine_records::MACHINES, |it: Machine| {
        it.site
    }));
    let products = changed(
        scope,
        catalogue::keys::PRODUCTS,
        |it: dctrl_proto::v1::Product| it.price,
    );
    for id in products {
        let slots = catalogue::SLOTS_BY_PRODUCT.rows::<Slot>(scope, &id);
        ids.extend(slots.into_iter().map(|one| one.machine_id.into()));
    }
    ids.into_iter().for_each(|id| mark(scope, &id.into()));
    for site_id in changed(scope, sites::keys::SITES, |it: Site| it.parent) {
        mark_below(scope, &site_id.into());
    }
}

/// Runs the queued scripts at the end of a block.
pub(super) fn work(scope: &mut Scope<'_>) {
    if exist(scope) {
        mark_changed(scope);
    }
    MACHINES.fire_due(scope);
    work_off_old_rows(scope);
}

/// Posts a machine's prices and runs its alert rules. Returns how many runs that counts for.
fn run(scope: &mut Scope<'_>, machine_id: &MachineId) -> usize {
    let Ok(machine) = machine_records::find(scope, machine_id) else {
        return 0;
    };
    let rule = Rule::for_prices(scope, &machine, scope.time_ms());
    let slots = prices::post_by(scope, &machine, rule.as_ref());
    rule.map_or(1, |_| MODULE_RUNS + slots) + MODULE_RUNS * alerts::run(scope, &machine)
}

/// Works through [`DUE`]. A switch block leaves none of its rows.
fn work_off_old_rows(scope: &mut Scope<'_>) {
    let mut due: Vec<_> = tables::walk(scope, DUE)
        .map(|(key, height)| (height, key))
        .collect();
    due.sort();
    let mut runs = 0;
    for (_, key) in due {
        if runs >= RUNS_MAX && scope.switched_to().is_none() {
            return NEXT_BLOCK.set(scope, "all", Some(scope.time_ms() + 1));
        }
        runs += run(
            scope,
            &String::from_utf8_lossy(&key[DUE.len()..]).as_ref().into(),
        );
        scope.delete(key);
    }
}
