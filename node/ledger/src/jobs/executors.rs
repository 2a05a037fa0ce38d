//! Who does what must be done once in the world: email, webhooks, broadcasts, programs, anchors and
//! partner messages.
//!
//! Those who can do a job stand in a ring. The order of the blocks says who is first, and each
//! successor may act a little later. What they did comes back as signed actions; if these must
//! agree, [`results`] counts them. Who was found wrong stands last for a day.

pub(crate) mod results;

use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{ExecutorFault, ExecutorFaultKind, ExecutorFaults};

use crate::StateRead;
use crate::core::audience::Audience;
use crate::core::feature::Feature;
use crate::core::keys::text;
use crate::core::money::DAY_MS;
use crate::core::records::{RecordEvent, Source};
use crate::core::scope::Scope;
use crate::core::tables;
use crate::identity::nodes;

const FAULTS: &[u8] = b"executor/";
const RECENT_MAX: usize = 16;

pub(crate) static FEATURE: Feature = Feature {
    name: "executors",
    tables: &[&[FAULTS, results::JOBS]],
    records: &[Source {
        number: 36,
        topic: "faults",
        audience: Audience::Officers,
        table: FAULTS,
        record: |_, key, value| Some(record(tables::decode(key, value))),
        ..Source::DEFAULT
    }],
    ..Feature::NONE
};

fn record(faults: ExecutorFaults) -> RecordEvent {
    RecordEvent::new("faults", Event::Faults(faults))
}

/// Who of a ring is first.
#[derive(Clone, Copy)]
pub(crate) enum First<'n> {
    /// A number that the order has given draws.
    Drawn(u64),
    /// This node, or the one behind it if it has failed. If it is gone, the number draws.
    Last {
        node: &'n str,
        has_failed: bool,
        or: u64,
    },
}

fn is_quarantined(state: &dyn StateRead, node: &str) -> bool {
    tables::read(state, &text(FAULTS, node))
        .is_some_and(|it: ExecutorFaults| tables::meta(state).time_ms < it.quarantined_until_ms)
}

/// How many of the ring come before this node; nothing if it is not in it.
pub(crate) fn rank(
    state: &dyn StateRead,
    ring: &[&str],
    first: First<'_>,
    node: &str,
) -> Option<u64> {
    let position_of = |name: &str| ring.iter().position(|one| *one == name).map(|at| at as u64);
    let first = match first {
        First::Drawn(number) => number,
        First::Last {
            node,
            has_failed,
            or,
        } => position_of(node).map_or(or, |at| at + u64::from(has_failed)),
    };
    let mut order = ring.to_vec();
    order.rotate_left(usize::try_from(first.checked_rem(ring.len() as u64)?).ok()?);
    order.sort_by_cached_key(|one| is_quarantined(state, one));
    order
        .iter()
        .position(|one| *one == node)
        .map(|at| at as u64)
}

/// [`rank`] in the ring of all nodes.
pub(crate) fn rank_of_all(state: &dyn StateRead, drawn: u64, node: &str) -> Option<u64> {
    let roster = nodes::present(state);
    let ring: Vec<&str> = roster
        .nodes
        .iter()
        .map(|one| nodes::row(one).name.as_str())
        .collect();
    rank(state, &ring, First::Drawn(drawn), node)
}

/// The seats of all nodes in the order of their lots, for a job that keeps its own list.
pub(crate) fn by_lot(
    state: &dyn StateRead,
    seats: &[u32],
    lot: impl Fn(u32) -> [u8; 32],
) -> Vec<u32> {
    let (names, mut seats) = (nodes::names(state), seats.to_vec());
    seats.sort_by_cached_key(|seat| {
        (
            names
                .get(seat)
                .is_some_and(|name| is_quarantined(state, name)),
            lot(*seat),
            *seat,
        )
    });
    seats
}

/// Holds something against a node.
pub(crate) fn blame(
    scope: &mut Scope<'_>,
    node: &str,
    job: &str,
    kind: ExecutorFaultKind,
    keys: Vec<String>,
) {
    let (key, time_ms) = (text(FAULTS, node), scope.time_ms());
    let mut faults: ExecutorFaults = tables::read(scope, &key).unwrap_or_default();
    node.clone_into(&mut faults.node);
    match kind {
        ExecutorFaultKind::Differed => {
            faults.differed += 1;
            faults.quarantined_until_ms = time_ms + DAY_MS;
        }
        ExecutorFaultKind::Late => faults.late += 1,
        ExecutorFaultKind::Silent | ExecutorFaultKind::Unspecified => faults.silent += 1,
    }
    if faults.recent.len() == RECENT_MAX {
        faults.recent.remove(0);
    }
    faults.recent.push(ExecutorFault {
        errand: job.to_owned(),
        kind: kind.into(),
        keys,
        time_ms,
    });
    scope.put(key, &faults);
    scope.emit_record(record(faults));
}

/// A successor takes a job that `node` had taken.
pub(crate) fn lapsed(scope: &mut Scope<'_>, node: &str, job: &str) {
    blame(scope, node, job, ExecutorFaultKind::Silent, Vec::new());
}
