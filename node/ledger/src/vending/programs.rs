//! Members' programs: which version runs at a site, and which inputs it gets.
//!
//! A fault never refuses a sale: it leaves the list price, and is noted in the program's record.

mod actions {
    pub(super) mod report;
    pub(super) mod switch;
}
mod alerts;
pub(crate) mod deploy;
pub(crate) mod due;
pub(crate) mod promotion;
pub(crate) mod query;
pub(crate) mod rule;

use std::collections::BTreeSet;

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Program, Refusal, SiteId};

use crate::StateRead;
use crate::core::audience::{Audience, Circle, Whose};
use crate::core::deadlines::Queue;
use crate::core::feature::{Feature, SiteBlocker};
use crate::core::keys::text;
use crate::core::money::HOUR_MS;
use crate::core::records::{RecordEvent, Source};
use crate::core::refuse::not_found;
use crate::core::scope::Scope;
use crate::core::{ids, tables};
use crate::identity::responsibility::shares;
use crate::identity::{club_records, sites};

const PROGRAMS: &[u8] = b"program/";
const MODULES: &[u8] = b"program-module/";
const REGULARS: &[u8] = b"program-regular/";
const TURNS: &[u8] = b"program-turn/";
const TURN_TIMES: &[u8] = b"program-turn-at/";

pub(crate) static FEATURE: Feature = Feature {
    name: "programs",
    tables: &[
        &[PROGRAMS, MODULES, REGULARS, TURNS, TURN_TIMES],
        due::TABLES,
    ],
    actions: actions![ProgramReport, ProgramSwitch],
    records: &[Source {
        number: 32,
        topic: "program",
        audience: Audience::Member(|_, event| match event {
            Event::Program(it) => Whose::Circle(Circle::staff(&it.site_id)),
            _ => Whose::Circle(Circle::default()),
        }),
        table: PROGRAMS,
        record: |_, key, value| Some(record(tables::decode(key, value))),
        ..Source::DEFAULT
    }],
    deadlines: &[&HOURS, &due::NEXT_BLOCK, &due::MACHINES],
    conclude: due::work,
    blocks_site_removal: &[SiteBlocker::any(
        10,
        || reason!("part/site_programs"),
        |state, id| !at(state, id).is_empty(),
    )],
    ..Feature::NONE
};

/// By site: when the inputs of its programs change by time alone.
static HOURS: Queue = Queue {
    table: TURNS,
    times: Some(TURN_TIMES),
    operator_of: Some(shares::of_site),
    fire: |scope, id| run_site(scope, &id.into()),
};

fn record(program: Program) -> RecordEvent {
    RecordEvent::new("program", Event::Program(program))
}

fn key(site_id: &SiteId, id: &str) -> Vec<u8> {
    text(PROGRAMS, &format!("{site_id}/{id}"))
}

fn module_key(program: &Program, version: u32) -> Vec<u8> {
    text(
        MODULES,
        &format!("{}/{}/{version}", program.site_id, program.id),
    )
}

/// The job name for a program's off-chain runs.
fn job_name(program: &Program) -> String {
    format!("program {}/{}", program.site_id, program.id)
}

fn check_ids(site_id: &SiteId, id: &str) -> Result<(), Refusal> {
    ids::id("site_id", site_id)?;
    ids::id("id", id)
}

fn find(state: &dyn StateRead, site_id: &SiteId, id: &str) -> Result<Program, Refusal> {
    tables::read(state, &key(site_id, id)).ok_or_else(|| not_found(reason!("program", site_id, id)))
}

pub(crate) fn at(state: &dyn StateRead, site_id: &SiteId) -> Vec<Program> {
    tables::rows(state, &key(site_id, "")).collect()
}

pub(crate) fn exist(state: &dyn StateRead) -> bool {
    !state.scan(PROGRAMS, None, 1).is_empty()
}

fn save(scope: &mut Scope<'_>, program: &Program) {
    scope.put(key(&program.site_id, &program.id), program);
    scope.emit_record(record(program.clone()));
}

/// Switches a program to another version, discarding the previous version's state.
fn start(scope: &mut Scope<'_>, program: Program, version: u32) {
    let Program {
        site_id,
        id,
        versions,
        turn,
        ..
    } = program;
    // Avoid reusing the turn numbers of an earlier program with this name.
    let turn = (turn + 1).max(scope.height() << 20);
    let program = Program {
        site_id,
        id,
        version,
        versions,
        turn,
        due_ms: scope.time_ms(),
        ..Program::default()
    };
    crate::jobs::executors::results::forget(scope, &job_name(&program));
    save(scope, &program);
    run_site(scope, &program.site_id);
}

/// Queues a run of all scripts for the machines at and below a site.
fn run_site(scope: &mut Scope<'_>, site_id: &SiteId) {
    due::mark_below(scope, site_id);
    plan(scope, site_id);
}

/// Schedules a site's next run for the next full hour, or earlier if memos expire before that.
fn plan(scope: &mut Scope<'_>, site_id: &SiteId) {
    let now_ms = scope.time_ms();
    let zone = club_records::zone(scope, site_id);
    // Some zones are a half or a quarter of an hour off.
    let next_ms =
        now_ms + HOUR_MS - (now_ms - zone.at_ms(zone.day(now_ms), 0).min(now_ms)) % HOUR_MS;
    let running = at(scope, site_id).into_iter().filter(|one| one.version > 0);
    let ends = running.map(|one| {
        Some(one.memos_end_ms())
            .filter(|end_ms| *end_ms > now_ms)
            .map_or(next_ms, |end_ms| end_ms.min(next_ms))
    });
    HOURS.set(scope, site_id, ends.min());
}

/// Reruns the programs at and below a club's site after its time zone has changed.
pub(crate) fn zone_changed(scope: &mut Scope<'_>, site_id: &SiteId) {
    let all = tables::rows(scope, PROGRAMS).map(|one: Program| one.site_id);
    let below = all.filter(|id| sites::lineage(scope, id).any(|site| site.id == site_id));
    for id in below.collect::<BTreeSet<_>>() {
        run_site(scope, &id);
    }
}
