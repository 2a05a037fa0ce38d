//! Reads of machines.

use dctrl_proto::v1::{Machine, MachineView, Refusal};

use crate::catalogue::query::slots;
use crate::core::audience::{self, Reader};
use crate::core::page::{Page, kept_by_id};
use crate::core::scope::Scope;
use crate::machines::{facts, keys, sellable};
use crate::sites::rights;
use crate::{StateRead, conditions, doors};

/// Machines by id, each with its slots and why it cannot be sold from; only `machine_id`
/// unless it is empty. What a machine is busy with is shown to whoever may follow it.
/// `now_ms` tells how old a heartbeat is; consensus time where it is later.
#[must_use]
pub fn machines(
    state: &dyn StateRead,
    reader: &Reader,
    limit: usize,
    after: &str,
    machine_id: &str,
    now_ms: u64,
) -> Page<MachineView> {
    let is_known = |machine: &Machine| match reader {
        Reader::Officer => true,
        Reader::Machine(own) if *own == machine.id => true,
        _ => rights::is_shown(state, reader.member_id(), &machine.site),
    };
    let page = match machine_id {
        "" => kept_by_id(
            state,
            keys::MACHINES,
            limit,
            after,
            is_known,
            |one: &Machine| one.id.clone(),
        ),
        id => Page {
            rows: super::find(state, id)
                .into_iter()
                .filter(is_known)
                .collect(),
            next: String::new(),
        },
    };
    let scope = Scope::open(state, 0, now_ms);
    let view = scope.view();
    let show = |mut machine: Machine| {
        let door = doors::find(state, &machine.id);
        let works = match door {
            Some(_) => sellable::require_alive(&view, &machine),
            None => sellable::require(&view, &machine),
        };
        let not_sellable = match works {
            Ok(()) => String::new(),
            Err(refusal) => refusal.message,
        };
        let follows = audience::shows(state, reader, || facts::machine(machine.clone()));
        if !follows {
            machine.outstanding_vend.clear();
            machine.queue.clear();
        }
        MachineView {
            slots: slots(state, &machine.id),
            not_sellable,
            door: door.map(|door| if follows { door } else { doors::outside(door) }),
            condition: follows.then(|| conditions::of(state, &machine.id)),
            machine: Some(machine),
        }
    };
    Page {
        rows: page.rows.into_iter().map(show).collect(),
        next: page.next,
    }
}

/// One machine's record.
///
/// # Errors
/// NOTFOUND.
pub fn machine(state: &dyn StateRead, id: &str) -> Result<Machine, Refusal> {
    super::find(state, id)
}
