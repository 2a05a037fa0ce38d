//! Lets a machine count as alive without a block for each heartbeat.
//!
//! An agent with a lease sends its heartbeats to every node as *signs of life*, which the nodes only
//! note in memory. A node that has had none for half of `heartbeat_ms_max` says so with
//! `machine.doubt`. Once f + 1 nodes have, the lease ends, and the machine has the other half left.
//! So a silent machine is noticed as soon as one without a lease, and no dishonest node can hasten
//! or prevent that.

use std::collections::BTreeMap;
use std::time::Duration;

use dctrl_proto::v1::{Machine, MachineDoubt, MachineHeartbeat, MachineId};

use super::actions::{doubt, heartbeat};
use crate::StateRead;
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::identity::{machine_records, nodes};

/// A lease lasts this many times `heartbeat_ms_max`: an hour under the standard policy.
const LEASE_TIMES: u32 = 30;

/// By machine: when this node had its last sign of life, by its own clock.
#[derive(Default)]
struct SignsOfLife(BTreeMap<MachineId, u64>);

/// The lease for an agent that pauses this long between heartbeats, or 0 for none. With longer
/// pauses, the nodes would doubt it all the time.
pub(super) fn granted_ms(view: &View<'_>, pause_ms: u32) -> u32 {
    let silent_ms_max = view.policy().heartbeat_ms_max;
    if (1..=silent_ms_max / 3).contains(&pause_ms) {
        silent_ms_max.saturating_mul(LEASE_TIMES)
    } else {
        0
    }
}

/// How long a node waits for a sign of life before it doubts a machine.
pub(super) fn doubt_after_ms(view: &View<'_>) -> u64 {
    u64::from(view.policy().heartbeat_ms_max / 2)
}

/// Whether the machine's last heartbeat is too old.
pub(crate) fn is_silent(view: &View<'_>, machine: &Machine) -> bool {
    let silent_ms_max = view.policy().heartbeat_ms_max.max(machine.lease_ms);
    view.time_ms.saturating_sub(machine.heartbeat_at_ms) > u64::from(silent_ms_max)
}

/// When this node last heard from the machine, in a block or not.
pub(super) fn heard_ms(state: &dyn StateRead, machine: &Machine) -> u64 {
    let cache = state.cache().filter(|_| machine.lease_ms > 0);
    let noted = cache.and_then(|(cache, _)| {
        cache.with(|signs: &mut SignsOfLife| signs.0.get(&machine.id).copied())
    });
    machine.heartbeat_at_ms.max(noted.unwrap_or(0))
}

/// Notes a sign of life from the holder of a CURVE key. Returns false if the heartbeat has to be
/// ordered instead, because it would change something or the key is not the machine's.
pub fn note_sign_of_life(
    state: &dyn StateRead,
    now_ms: u64,
    curve_key: &[u8; 32],
    beat: &MachineHeartbeat,
) -> bool {
    let scope = Scope::open(state, 0, now_ms);
    let is_routine = |machine: Machine| {
        // The agent renews a lease when half of it is over. This is for one that has failed to.
        let renew_at_ms = machine.heartbeat_at_ms + u64::from(machine.lease_ms / 4 * 3);
        machine.curve_key == curve_key
            && machine.lease_ms > 0
            && scope.time_ms() < renew_at_ms
            && heartbeat::changes_nothing(&scope.view(), &machine, beat)
    };
    let is_noted = machine_records::find(state, &beat.machine_id).is_ok_and(is_routine);
    let cache = state.cache().filter(|_| is_noted);
    cache.is_some_and(|(cache, _)| {
        cache.with(|signs: &mut SignsOfLife| signs.0.insert(beat.machine_id.clone(), now_ms));
        true
    })
}

/// The machines that this node should report as silent now, and how long until its next check.
#[must_use]
pub fn doubts(state: &dyn StateRead, node: &str, now_ms: u64) -> (MachineDoubt, Duration) {
    let scope = Scope::present(state);
    let (mut doubt, mut wait_ms) = (MachineDoubt::default(), doubt_after_ms(&scope.view()));
    let roster = nodes::query::roster(state);
    let Some(own) = roster.nodes.iter().find(|one| one.name() == node) else {
        return (doubt, Duration::from_millis(wait_ms));
    };
    let watched = tables::rows(state, machine_records::MACHINES).filter(|machine: &Machine| {
        machine.lease_ms > 0 && !machine.doubted_by.contains(&own.seat)
    });
    for machine in watched {
        let due_ms = heard_ms(state, &machine) + doubt_after_ms(&scope.view());
        if due_ms <= now_ms && doubt.machine_ids.len() < doubt::MACHINES_MAX {
            doubt.machine_ids.push(machine.id);
        } else {
            wait_ms = wait_ms.min(due_ms.saturating_sub(now_ms));
        }
    }
    (doubt, Duration::from_millis(wait_ms))
}
