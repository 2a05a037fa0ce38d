//! The pick list.

use std::collections::BTreeMap;

use dctrl_proto::calendar::Day;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::{
    GetPickListRequest, Machine, MachineId, PickList, PickSlot, PickStop, Refusal, Route, Slot,
};

use super::lots::{Lots, is_past};
use super::{ROUTES, VISITS, today};
use crate::StateRead;
use crate::core::audience::{self, Reader};
use crate::core::cache::Cached;
use crate::core::refuse::not_found;
use crate::core::tables;
use crate::identity::{machine_records, members, sites};
use crate::vending::catalogue::{self, query::AllSlots};

const SLOTS_MAX: usize = 5_000;

fn stop(
    state: &dyn StateRead,
    slots: &AllSlots,
    product_names: &mut BTreeMap<String, String>,
    machine: Machine,
    today: Day,
    is_whole: bool,
) -> PickStop {
    let lots_of = Lots::in_machine(state, &machine.id);
    let pick = |slot: Slot| {
        let lots = lots_of(&slot);
        let name = product_names.entry(slot.product_id.clone());
        let expired = lots.units(|lot| is_past(lot, today));
        PickSlot {
            product_name: name
                .or_insert_with(|| catalogue::product_in(state, &slot).name)
                .clone(),
            expired,
            bring: slot.capacity - slot.stock - slot.held + expired,
            lots: if is_whole { lots.0 } else { Vec::new() },
            slot: Some(slot),
        }
    };
    PickStop {
        slots: slots.get(&machine.id).into_iter().map(pick).collect(),
        visits: VISITS.newest(state, &machine.id, if is_whole { usize::MAX } else { 0 }),
        machine_id: machine.id,
        site: machine.site,
    }
}

/// The goods needed to refill the machines that the reader may restock.
///
/// # Errors
/// UNAUTH for strangers; NOTFOUND for a route or machine that is not the reader's.
pub fn pick_list(
    state: &dyn StateRead,
    reader: &Reader,
    request: &GetPickListRequest,
    now_ms: u64,
) -> Result<PickList, Refusal> {
    audience::require_known(reader)?;
    let member = reader
        .member_id()
        .and_then(|id| members::find(state, id))
        .filter(|one| members::suspension::may_act(state, one));
    let own: Vec<Machine> = match member {
        _ if *reader == Reader::Officer => tables::rows(state, machine_records::MACHINES).collect(),
        Some(member) => {
            let site_ids = sites::query::permitting(state, &member.id, Permission::Stock);
            let ids = sites::query::machine_ids(state, &site_ids);
            ids.iter()
                .map(|id| tables::must(machine_records::find(state, id)))
                .collect()
        }
        None => Vec::new(),
    };
    let mut own: BTreeMap<MachineId, Machine> =
        own.into_iter().map(|one| (one.id.clone(), one)).collect();
    let mut routes: Vec<Route> = tables::rows(state, ROUTES).collect();
    routes.retain_mut(|route| {
        route.machine_ids.retain(|id| own.contains_key(id));
        !route.machine_ids.is_empty()
    });
    let ids = match (request.machine_id.as_str(), request.route_id.as_str()) {
        ("", "") => own.keys().cloned().collect(),
        ("", id) => routes
            .iter()
            .find(|route| route.id == id)
            .ok_or_else(|| not_found(reason!("route/not_yours")))?
            .machine_ids
            .clone(),
        (id, _) if own.contains_key(id) => vec![id.into()],
        _ => return Err(not_found(reason!("machine/not_yours"))),
    };
    let (mut list, mut slots) = (
        PickList {
            height: tables::meta(state).height,
            routes,
            ..PickList::default()
        },
        0,
    );
    let (all_slots, mut product_names) = (AllSlots::of(state), BTreeMap::new());
    let mut days = BTreeMap::new();
    for machine in ids.iter().filter_map(|id| own.remove(id)) {
        let day = days.entry(machine.site.clone());
        let today = *day.or_insert_with(|| today(state, &machine.site, now_ms));
        let stop = stop(
            state,
            &all_slots,
            &mut product_names,
            machine,
            today,
            !request.machine_id.is_empty(),
        );
        slots += stop.slots.len();
        list.more = slots > SLOTS_MAX;
        if list.more {
            break;
        }
        list.stops
            .extend(Some(stop).filter(|stop| !stop.slots.is_empty()));
    }
    Ok(list)
}
