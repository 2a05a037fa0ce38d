//! Whether a club is open: by a switch, by a door that is open to everyone, or by an announcement.
//!
//! The record does not say who has opened, because anybody may be shown it.

use dctrl_proto::action::Payload;
use dctrl_proto::site::Permission;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{
    Machine, MachineId, Refusal, SiteId, Space, SpaceAnnounce, SpaceSet, SpaceSettings,
};
use dctrl_proto::webhook::check_url;

use crate::StateRead;
use crate::core::audience::{Audience, Circle, Whose};
use crate::core::caller::Caller;
use crate::core::deadlines::Queue;
use crate::core::feature::Feature;
use crate::core::keys::text;
use crate::core::money::HOUR_MS;
use crate::core::records::{DataCopy, RecordEvent, Source};
use crate::core::refuse::{ensure, invalid, precond};
use crate::core::registry::Action;
use crate::core::scope::{Scope, View};
use crate::core::{ids, tables};
use crate::identity::responsibility::shares;
use crate::identity::sites::{self, rights};
use crate::identity::{club_records, machine_records};
use crate::vending::{conditions, machines::lease};

/// By club.
const SPACES: &[u8] = b"space/";
const DEADLINES: &[&[u8]] = &[b"space-due/", b"space-due-at/"];
const HOURS_MAX: u32 = 24;

pub(crate) static FEATURE: Feature = Feature {
    name: "space",
    tables: &[&[SPACES], DEADLINES],
    actions: actions![SpaceAnnounce, SpaceSet],
    records: &[Source {
        number: 61,
        topic: "space",
        audience: Audience::Member(|_, event| match event {
            Event::Space(it) => Whose::Circle(Circle::people(&it.site_id)),
            _ => Whose::Members(Vec::new()),
        }),
        table: SPACES,
        record: |_, key, value| Some(record(tables::decode(key, value))),
        search: None,
        data_copy: DataCopy::IfNamed,
    }],
    deadlines: &[&REVIEWS],
    condition_changed: |scope, before, now| {
        if before.readings != now.readings {
            machine_changed(scope, &now.machine_id);
        }
    },
    ..Feature::NONE
};

/// By club: when it may open or close next.
static REVIEWS: Queue = Queue {
    table: DEADLINES[0],
    times: Some(DEADLINES[1]),
    operator_of: Some(shares::of_site),
    fire: |scope, site_id| {
        if let Some(space) = find(scope, &site_id.into()) {
            save(scope, space);
        }
    },
};

fn record(it: Space) -> RecordEvent {
    RecordEvent::new("space", Event::Space(it))
}

fn find(state: &dyn StateRead, site_id: &SiteId) -> Option<Space> {
    tables::read(state, &text(SPACES, site_id))
}

fn settings(space: &Space) -> SpaceSettings {
    space.settings.clone().unwrap_or_default()
}

/// A machine that has moved to another club says nothing about this one.
fn own_machine(state: &dyn StateRead, site_id: &SiteId, id: &MachineId) -> Option<Machine> {
    let machine = machine_records::find(state, id).ok();
    machine.filter(|it| sites::is_within(state, &it.site, site_id))
}

/// Until when the door or an announcement keeps the club open.
fn open_until_ms(state: &dyn StateRead, space: &Space) -> u64 {
    let machine = own_machine(state, &space.site_id, &settings(space).door_machine_id);
    let door = machine.and_then(|it| machine_records::door(state, &it.id));
    (door.unwrap_or_default().unlocked_until_ms).max(space.announced_until_ms)
}

/// The switch's machine, and whether its last reading says that the club is open.
fn switch(state: &dyn StateRead, space: &Space) -> Option<(Machine, bool)> {
    let settings = settings(space);
    let machine = own_machine(state, &space.site_id, &settings.switch_machine_id)?;
    let mut readings = conditions::of(state, &machine.id).readings.into_iter();
    let reading = readings.find(|it| it.sensor == settings.switch_sensor)?;
    Some((machine, (reading.value != 0) != settings.is_switch_inverted))
}

/// Works out whether the club is open, and publishes the record if anything has changed.
fn save(scope: &mut Scope<'_>, mut space: Space) {
    let until_ms = Some(open_until_ms(scope, &space)).filter(|it| *it > scope.time_ms());
    let is_open = until_ms.is_some() || switch(scope, &space).is_some_and(|it| it.1);
    if settings(&space).is_on && is_open != space.is_open {
        (space.is_open, space.changed_ms) = (is_open, scope.time_ms());
    }
    REVIEWS.set(scope, &space.site_id, until_ms);
    if find(scope, &space.site_id).as_ref() != Some(&space) {
        scope.put(text(SPACES, &space.site_id), &space);
        scope.emit_record(record(space));
    }
}

/// A door was unlocked or locked, or a sensor has reported.
pub(crate) fn machine_changed(scope: &mut Scope<'_>, id: &MachineId) {
    let site_id = machine_records::find(scope, id).unwrap_or_default().site;
    let spaces = sites::lineage(scope, &site_id).filter_map(|site| find(scope, &site.id));
    for space in Vec::from_iter(spaces) {
        let it = settings(&space);
        if it.is_on && [it.door_machine_id, it.switch_machine_id].contains(id) {
            REVIEWS.enqueue(scope, &space.site_id);
        }
    }
}

/// What a club has chosen to publish, and whether it is open now. That is unknown if it depends on
/// a switch that has not reported, or whose machine is silent.
#[must_use]
pub fn public_space(
    state: &dyn StateRead,
    site_id: &SiteId,
    now_ms: u64,
) -> Option<(Space, Option<bool>)> {
    let space = find(state, site_id).filter(|it| settings(it).is_on)?;
    let is_open = if open_until_ms(state, &space) > now_ms {
        Some(true)
    } else if settings(&space).switch_machine_id.is_empty() {
        Some(false)
    } else {
        let scope = Scope::open(state, 0, now_ms);
        let heard = switch(state, &space).filter(|it| !lease::is_silent(&scope.view(), &it.0));
        heard.map(|it| it.1)
    };
    Some((space, is_open))
}

fn check_degrees(field: &str, value: &str, degrees_max: u32) -> Result<(), Refusal> {
    let unsigned = value.strip_prefix('-').unwrap_or(value);
    let (whole, fraction) = unsigned.split_once('.').unwrap_or((unsigned, "0"));
    let are_digits =
        |it: &str| (1..=20).contains(&it.len()) && it.bytes().all(|byte| byte.is_ascii_digit());
    let is_whole = fraction.bytes().all(|byte| byte == b'0');
    let fits = |it: u32| it < degrees_max || (it == degrees_max && is_whole);
    ensure(
        are_digits(whole) && are_digits(fraction) && whole.parse().is_ok_and(fits),
        || invalid(field, reason!("space.degrees")),
    )
}

impl Action for SpaceSet {
    type Plan = Space;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        let it = self.settings.clone().unwrap_or_default();
        check_degrees("settings.latitude", &it.latitude, 90)?;
        check_degrees("settings.longitude", &it.longitude, 180)?;
        ids::text("settings.address", &it.address)?;
        ids::text("settings.email", &it.email)?;
        for (field, url) in [
            ("settings.website_url", &it.website_url),
            ("settings.logo_url", &it.logo_url),
        ] {
            ensure(url.is_empty() || check_url(url).is_ok(), || {
                invalid(field, reason!("space.url"))
            })?;
        }
        ids::id_or_none("settings.door_machine_id", &it.door_machine_id)?;
        ids::id_or_none("settings.switch_machine_id", &it.switch_machine_id)?;
        ids::text("settings.switch_sensor", &it.switch_sensor)
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Space, Refusal> {
        let (state, site_id) = (view.state, &self.site_id);
        rights::site(state, caller, Self::ACTION, site_id)?;
        club_records::require(state, site_id)?;
        let it = self.settings.clone().unwrap_or_default();
        let is_own = |id: &MachineId| id.is_empty() || own_machine(state, site_id, id).is_some();
        ensure(
            !it.is_on || (is_own(&it.door_machine_id) && is_own(&it.switch_machine_id)),
            || precond(reason!("space.machine")),
        )?;
        Ok(Space {
            site_id: site_id.clone(),
            settings: Some(it),
            ..find(state, site_id).unwrap_or_default()
        })
    }

    fn execute(self, space: Space, scope: &mut Scope<'_>, _: &Caller) -> String {
        save(scope, space);
        self.site_id.into()
    }
}

impl Action for SpaceAnnounce {
    type Plan = Space;

    fn check(&self) -> Result<(), Refusal> {
        ids::id("site_id", &self.site_id)?;
        ensure(self.hours <= HOURS_MAX, || {
            invalid("hours", reason!("space.hours"))
        })
    }

    fn guard(&self, view: &View<'_>, caller: &Caller) -> Result<Space, Refusal> {
        let (state, site_id, id) = (view.state, &self.site_id, caller.member_id()?);
        let space = find(state, site_id).filter(|it| settings(it).is_on);
        let is_for_members = space.iter().any(|it| settings(it).members_announce);
        if is_for_members && rights::belongs(state, id, site_id) {
            club_records::require_unlocked(state, id, site_id)?;
        } else {
            rights::require_admin_key(state, caller, site_id, Permission::Invite)?;
        }
        space.ok_or_else(|| precond(reason!("space.off")))
    }

    fn execute(self, mut space: Space, scope: &mut Scope<'_>, _: &Caller) -> String {
        space.announced_until_ms = match u64::from(self.hours) {
            0 => 0,
            hours => scope.time_ms() + hours * HOUR_MS,
        };
        save(scope, space);
        self.site_id.into()
    }
}
