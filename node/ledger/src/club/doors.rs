//! Doors: who may enter where.

mod actions {
    pub(super) mod access_request;
    pub(super) mod open;
    pub(super) mod set;
}
pub(crate) mod access_log;
pub(super) mod lists;
mod retention;
mod reviews;

use dctrl_proto::site::is_admin_role;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    Door, DoorKnock, DoorOpen, DoorOrder, DoorSet, Machine, MachineId, MemberId, Refusal, Verdict,
};

use crate::StateRead;
use crate::club::fobs;
use crate::core::feature::Feature;
use crate::core::refuse::not_found;
use crate::core::registry::action;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::sites::rights;
use crate::identity::{club_records, machine_records, members};

pub(crate) static FEATURE: Feature = Feature {
    name: "doors",
    tables: &[
        &[machine_records::DOORS, access_log::LOG.table],
        retention::TABLES,
        lists::TABLES,
        reviews::TABLES,
    ],
    actions: &[
        action::<DoorKnock>(),
        action::<DoorOpen>(),
        action::<DoorSet>(),
    ],
    deadlines: &[
        &reviews::MEMBERS,
        &reviews::FOBS,
        &reviews::DOORS,
        &lists::QUEUE,
        &retention::EXPIRIES,
    ],
    migrations: &[&retention::OLD_ENTRIES, &retention::OLD_LAST_USES],
    personal: &[retention::PERSONAL],
    conclude: lists::conclude,
    audit: lists::audit,
    access_reported: access_log::reported,
    watched: &[machine_records::DOORS],
    ..Feature::NONE
};

/// A door with the machine that it is.
pub(crate) struct Entrance {
    pub(crate) door: Door,
    machine: Machine,
}

pub(crate) fn entrance(state: &dyn StateRead, machine_id: &MachineId) -> Result<Entrance, Refusal> {
    let door = machine_records::door(state, machine_id)
        .ok_or_else(|| not_found("door", format!("{machine_id} is no door.")))?;
    Ok(Entrance {
        door,
        machine: machine_records::find(state, machine_id)?,
    })
}

pub(crate) fn all(state: &dyn StateRead) -> Vec<Entrance> {
    tables::rows(state, machine_records::DOORS)
        .map(|door: Door| tables::must(entrance(state, &door.machine_id)))
        .collect()
}

fn order(scope: &mut Scope<'_>, machine_id: &MachineId, nonce: u64, verdict: Verdict) {
    scope.emit(
        &format!("machine.{machine_id}.door"),
        Event::Door(DoorOrder {
            nonce,
            verdict: verdict.into(),
        }),
    );
}

impl Entrance {
    /// Unpaid dues, which may be those of another club, do not lock out this site's officers.
    pub(crate) fn for_member(&self, state: &dyn StateRead, member_id: &MemberId) -> Verdict {
        let roles = rights::roles(state, member_id, &self.machine.site);
        if !self.machine.enabled {
            Verdict::SwitchedOff
        } else if !self.door.is_for(&roles) {
            Verdict::NoRole
        } else if members::find(state, member_id)
            .is_none_or(|one| !members::suspension::is_active_at(state, &one, &self.machine.site))
        {
            Verdict::Suspended
        } else if !roles.iter().any(|role| is_admin_role(role))
            && club_records::require_unlocked(state, member_id, &self.machine.site).is_err()
        {
            Verdict::Locked
        } else {
            Verdict::Open
        }
    }

    fn for_fob(&self, state: &dyn StateRead, fob_id: &[u8]) -> Verdict {
        let Ok(fob) = fobs::find(state, fob_id) else {
            return Verdict::Unknown;
        };
        match self.for_member(state, &fob.member_id) {
            _ if fob.revoked => Verdict::Revoked,
            Verdict::Open
                if (!fob.confirmed || fob.is_local)
                    && !fobs::is_at_home(state, &fob, &self.machine.site) =>
            {
                Verdict::Unconfirmed
            }
            verdict => verdict,
        }
    }
}
