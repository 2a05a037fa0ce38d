//! Doors: who may enter where.

mod actions {
    pub(super) mod access_request;
    pub(super) mod hours;
    pub(super) mod open;
    pub(super) mod set;
    pub(super) mod unlock;
}
pub(crate) mod access_log;
pub(crate) mod closing;
pub(super) mod lists;
pub(super) mod phone_list;
mod retention;
mod reviews;
pub(crate) mod sealed_log;
pub(crate) mod shown;

use dctrl_proto::door::Times;
use dctrl_proto::site::is_admin_role;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Door, DoorOrder, Machine, MachineId, MemberId, Refusal, Verdict};

use prost::Message;

use crate::StateRead;
use crate::club::fobs;
use crate::core::feature::Feature;
use crate::core::personal::{PersonalTable, TextUse, VisitText};
use crate::core::refuse::not_found;
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::sites::{groups, rights};
use crate::identity::{club_records, machine_records, members};

pub(crate) use actions::set::QUOTA;

pub(crate) static FEATURE: Feature = Feature {
    name: "doors",
    tables: &[
        &[
            machine_records::DOORS,
            access_log::LOG.table,
            phone_list::TABLE,
        ],
        retention::TABLES,
        lists::TABLES,
        reviews::TABLES,
    ],
    actions: actions![DoorHoursSet, DoorKnock, DoorOpen, DoorSet, DoorUnlock],
    deadlines: &[
        &reviews::MEMBERS,
        &reviews::FOBS,
        &reviews::DOORS,
        &lists::QUEUE,
        &retention::EXPIRIES,
    ],
    migrations: &[&retention::OLD_ENTRIES, &retention::OLD_LAST_USES],
    personal: &[
        retention::PERSONAL,
        PersonalTable::of_texts(machine_records::DOORS, texts),
    ],
    conclude: lists::conclude,
    audit: lists::audit,
    access_reported: access_log::reported,
    awaits_heartbeat: |view, machine, _| {
        let door = machine_records::door(view.state, &machine.id);
        door.is_some_and(|door| lists::is_old(&door, view))
    },
    watched: &[machine_records::DOORS],
    ..Feature::NONE
};

fn texts(state: &dyn StateRead, key: &[u8], value: &[u8], visit: &mut VisitText<'_>) -> Vec<u8> {
    let mut door: Door = tables::decode(key, value);
    for hours in door
        .hours
        .iter_mut()
        .filter(|one| !groups::is_role(&one.group))
    {
        let machine = machine_records::find(state, &door.machine_id).unwrap_or_default();
        visit(&TextUse::group(&machine.site), &mut hours.group);
    }
    door.encode_to_vec()
}

/// A door with the machine that it is.
pub(crate) struct Entrance {
    pub(crate) door: Door,
    pub(crate) machine: Machine,
}

pub(crate) fn entrance(state: &dyn StateRead, machine_id: &MachineId) -> Result<Entrance, Refusal> {
    let door = machine_records::door(state, machine_id)
        .ok_or_else(|| not_found(reason!("door", machine_id)))?;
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

fn order(scope: &mut Scope<'_>, machine_id: &MachineId, order: DoorOrder) {
    scope.emit(&format!("machine.{machine_id}.door"), Event::Door(order));
}

/// When somebody may enter, or why never.
pub(crate) type Access = Result<Times, Verdict>;

impl Entrance {
    /// Unpaid dues, which may be those of another club, do not lock out this site's officers.
    pub(crate) fn for_member(&self, state: &dyn StateRead, member_id: &MemberId) -> Access {
        let roles = rights::roles(state, member_id, &self.machine.site);
        if !self.machine.enabled {
            return Err(Verdict::SwitchedOff);
        }
        let times = self
            .times(state, member_id, &roles)
            .ok_or(Verdict::NoRole)?;
        if members::find(state, member_id)
            .is_none_or(|one| !members::suspension::is_active_at(state, &one, &self.machine.site))
        {
            return Err(Verdict::Suspended);
        }
        if roles.iter().any(|role| is_admin_role(role)) {
            return Ok(times);
        }
        let site_id = &self.machine.site;
        match club_records::membership(state, member_id) {
            Ok(one) if club_records::is_locked_at(state, &one, site_id) => Err(Verdict::Locked),
            Ok(one)
                if one.is_on_pause
                    && crate::identity::sites::is_within(state, site_id, &one.site_id) =>
            {
                Err(Verdict::Suspended)
            }
            _ => Ok(times),
        }
    }

    /// When a member would enter without their offices.
    fn as_plain_member(&self, state: &dyn StateRead, member_id: &MemberId) -> Access {
        let mut plain = rights::roles(state, member_id, &self.machine.site);
        for role in plain.iter_mut().filter(|role| is_admin_role(role)) {
            "member".clone_into(role);
        }
        self.times(state, member_id, &plain).ok_or(Verdict::NoRole)
    }

    /// When a member would enter with these roles. Only the groups of the door's own club count.
    fn times(
        &self,
        state: &dyn StateRead,
        member_id: &MemberId,
        roles: &[String],
    ) -> Option<Times> {
        let has_groups = self
            .door
            .hours
            .iter()
            .any(|one| !groups::is_role(&one.group));
        let club = has_groups
            .then(|| club_records::nearest(state, &self.machine.site))
            .flatten();
        let groups = club
            .filter(|_| !roles.is_empty())
            .map(|club| groups::of(state, member_id, &club.site_id));
        self.door.times_for(roles, &groups.unwrap_or_default())
    }

    pub(crate) fn for_fob(&self, state: &dyn StateRead, fob_id: &[u8]) -> Access {
        let fob = fobs::find(state, fob_id).map_err(|_| Verdict::Unknown)?;
        match self.for_member(state, &fob.member_id) {
            _ if fob.revoked => Err(Verdict::Revoked),
            Ok(_)
                if (!fob.confirmed || fob.is_local)
                    && !fobs::is_at_home(state, &fob, &self.machine.site) =>
            {
                Err(Verdict::Unconfirmed)
            }
            access => access,
        }
    }

    /// What the door does for somebody at a moment.
    fn verdict(&self, state: &dyn StateRead, access: Access, time_ms: u64) -> Verdict {
        match access {
            Ok(Times::Always) => Verdict::Open,
            Ok(times) => {
                let zone = club_records::zone(state, &self.machine.site);
                times.verdict(&self.door.hours, &zone, time_ms)
            }
            Err(verdict) => verdict,
        }
    }
}
