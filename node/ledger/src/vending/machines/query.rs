//! Reads of machines.

use dctrl_proto::v1::{Machine, MachineId, MachineView, Refusal, SiteId};

use crate::StateRead;
use crate::core::audience::Reader;
use crate::core::cache::Cached;
use crate::core::page::{Page, kept_by_id};
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::sites::{self, rights};
use crate::identity::{machine_records, visibility};
use crate::vending::catalogue::query::{AllSlots, slots};
use crate::vending::conditions;
use crate::vending::machines::{lease, records, sellable};

/// A page of machines by id, each with its slots and any reason why it cannot sell. A non-empty
/// `machine_id` selects one. Only readers who may follow a machine see its current activity.
/// Heartbeat ages are measured at `now_ms`, or at consensus time if that is later.
#[must_use]
pub fn machines(
    state: &dyn StateRead,
    reader: &Reader,
    limit: usize,
    after: &str,
    machine_id: &MachineId,
    now_ms: u64,
) -> Page<MachineView> {
    let is_known = |machine: &Machine| is_known(state, reader, machine);
    let page = match machine_id.as_str() {
        "" => kept_by_id(
            state,
            machine_records::MACHINES,
            limit,
            after,
            is_known,
            |one: &Machine| one.id.to_string(),
        ),
        _ => Page {
            rows: machine_records::find(state, machine_id)
                .into_iter()
                .filter(is_known)
                .collect(),
            next: String::new(),
        },
    };
    Page {
        rows: views(state, reader, page.rows, now_ms),
        next: page.next,
    }
}

/// Like [`machines`], but only those at these very sites. `with_unowned` adds the machines whose
/// location is not a site.
#[must_use]
pub fn machines_at(
    state: &dyn StateRead,
    reader: &Reader,
    site_ids: Vec<SiteId>,
    with_unowned: bool,
    now_ms: u64,
) -> Vec<MachineView> {
    machines_where(state, reader, (site_ids, with_unowned), &|_| true, now_ms)
}

/// Those of [`machines_at`] whose id passes a test. It reads nothing more of the others.
pub(crate) fn machines_where(
    state: &dyn StateRead,
    reader: &Reader,
    (mut site_ids, with_unowned): (Vec<SiteId>, bool),
    is_wanted: &dyn Fn(&MachineId) -> bool,
    now_ms: u64,
) -> Vec<MachineView> {
    if with_unowned {
        site_ids.extend(sites::query::unowned_places(state));
    }
    let ids = sites::query::machine_ids(state, &site_ids);
    let found = ids
        .iter()
        .filter(|id| is_wanted(id))
        .map(|id| tables::must(machine_records::find(state, id)));
    let known = found.filter(|machine| is_known(state, reader, machine));
    views(state, reader, known.collect(), now_ms)
}

fn is_door_or_workshop(state: &dyn StateRead, id: &MachineId) -> bool {
    machine_records::door(state, id).is_some() || machine_records::is_tool_agent(state, id)
}

/// Whether a stranger can find any machine that sells.
#[must_use]
pub fn has_public_machine(state: &dyn StateRead) -> bool {
    tables::rows(state, machine_records::MACHINES).any(|one: Machine| {
        !is_door_or_workshop(state, &one.id) && is_known(state, &Reader::Anybody, &one)
    })
}

/// The machines that may subscribe to the bus. This includes disabled doors and workshops, which must
/// learn that they are disabled or they would keep opening for the fobs on their list.
pub fn listening_machines(state: &dyn StateRead) -> impl Iterator<Item = Machine> {
    let listens = move |one: &Machine| one.enabled || is_door_or_workshop(state, &one.id);
    tables::rows(state, machine_records::MACHINES).filter(listens)
}

fn is_known(state: &dyn StateRead, reader: &Reader, machine: &Machine) -> bool {
    match reader {
        Reader::Officer => true,
        Reader::Machine(own) if *own == machine.id => true,
        Reader::Program(_) => {
            visibility::shows(state, reader, || records::machine(machine.clone()))
        }
        _ => rights::is_shown(state, reader.member_id(), &machine.site),
    }
}

fn views(
    state: &dyn StateRead,
    reader: &Reader,
    machines: Vec<Machine>,
    now_ms: u64,
) -> Vec<MachineView> {
    let scope = Scope::open(state, 0, now_ms);
    let view = scope.view();
    let all_slots = (machines.len() > 1).then(|| AllSlots::of(state));
    let show = |mut machine: Machine| {
        let door = machine_records::door(state, &machine.id);
        let is_tool_agent = machine_records::is_tool_agent(state, &machine.id);
        let slots = match &all_slots {
            Some(all) => all.get(&machine.id),
            None => slots(state, &machine.id),
        };
        let works = match door.is_some() || is_tool_agent {
            true => sellable::require_alive(&view, &machine),
            false => sellable::require(&view, &machine)
                .and_then(|()| sellable::require_working_slot(&machine, &slots)),
        };
        let not_sellable = match works {
            Ok(()) => String::new(),
            Err(refusal) => refusal.message,
        };
        let follows = visibility::shows(state, reader, || records::machine(machine.clone()));
        machine.heartbeat_at_ms = lease::heard_ms(state, &machine);
        if !follows {
            machine.outstanding_vend.clear();
            machine.queue.clear();
        }
        let reads = |topic: &str| match reader {
            Reader::Program(key) => key.reads(&format!("{topic}.{}", machine.id)),
            _ => true,
        };
        MachineView {
            slots: if reads("slot") { slots } else { Vec::new() },
            not_sellable,
            is_tool_agent,
            door: door.map(|door| {
                if follows {
                    door
                } else {
                    machine_records::public_door(door)
                }
            }),
            condition: (follows && reads("condition")).then(|| conditions::of(state, &machine.id)),
            machine: Some(machine),
        }
    };
    machines.into_iter().map(show).collect()
}

/// One machine's record.
///
/// # Errors
/// NOTFOUND.
pub fn machine(state: &dyn StateRead, id: &MachineId) -> Result<Machine, Refusal> {
    machine_records::find(state, id)
}
