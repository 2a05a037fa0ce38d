//! Chooses the node for a job that should happen only once: email, webhooks, broadcasts, programs,
//! anchors and partner messages.
//!
//! The eligible nodes form a ring. The order of blocks picks the first, and each successor may step
//! in a little later. Nodes report back with signed actions, which [`results`] compares if they
//! have to agree. A node that reported a wrong result goes last for a day.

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

/// How to pick the first node of a ring.
#[derive(Clone, Copy)]
pub(crate) enum First<'n> {
    /// By a number from consensus, modulo the size of the ring.
    Drawn(u64),
    /// This node, or its successor if it failed. If it has left the ring, `or` picks the node.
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

/// How many nodes have their turn before this one. `None` if it is not in the ring.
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

/// Sorts seats by `lot`, with quarantined nodes last, for a job that stores its own order.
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

/// Records a fault against a node.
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

/// Records that `node` claimed a job but never reported, so a successor took over.
pub(crate) fn lapsed(scope: &mut Scope<'_>, node: &str, job: &str) {
    blame(scope, node, job, ExecutorFaultKind::Silent, Vec::new());
}
