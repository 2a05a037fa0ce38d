//! Applies a change to a list of nodes, without reading the state.

use dctrl_proto::roster::VOTERS_MIN;
use dctrl_proto::v1::node_change::Kind;
use dctrl_proto::v1::{NodeChange, NodeReincarnate, Recovery, Refusal, RosterNode};

use super::check::{self, unique};
use super::{FIRST_INCARNATION, NODES_MAX, position, voters};
use crate::core::refuse::{ensure, invalid, precond};
use crate::core::votes::quorum_of;

/// The nodes after `change`, in their existing order. A new node goes last, and a replacement takes
/// its predecessor's position. A node with a new key gets `free_seat`.
///
/// # Errors
/// If the change does not fit these nodes.
pub(crate) fn applied_to(
    nodes: &[RosterNode],
    change: &NodeChange,
    free_seat: u32,
) -> Result<Vec<RosterNode>, Refusal> {
    let mut next = nodes.to_vec();
    match change.kind.as_ref().ok_or_else(check::missing)? {
        Kind::Add(add) => next.push(RosterNode {
            node: add.node.clone(),
            seat: free_seat,
            incarnation: FIRST_INCARNATION,
            instance: 0,
            is_standby: true,
            operator: add.operator.clone(),
        }),
        Kind::Remove(remove) => {
            next.remove(position(nodes, &remove.key)?);
        }
        Kind::Replace(replace) => {
            let place = &mut next[position(nodes, &replace.key)?];
            *place = RosterNode {
                node: replace.node.clone(),
                seat: free_seat,
                incarnation: FIRST_INCARNATION,
                instance: 0,
                is_standby: place.is_standby,
                operator: None,
            };
        }
        Kind::Update(update) => {
            let node = next[position(nodes, &update.key)?]
                .node
                .get_or_insert_default();
            node.curve_key.clone_from(&update.curve_key);
            node.gossip_endpoint.clone_from(&update.gossip_endpoint);
            node.bus_endpoint.clone_from(&update.bus_endpoint);
            node.door_endpoint.clone_from(&update.door_endpoint);
        }
        Kind::SoleVoter(sole) => {
            ensure(nodes.len() < VOTERS_MIN, || {
                precond(reason!("node.sole_voter"))
            })?;
            let voter = position(nodes, &sole.key)?;
            next.iter_mut()
                .enumerate()
                .for_each(|(at, one)| one.is_standby = at != voter);
        }
        Kind::Reincarnate(anew) => {
            start_anew(&mut next[position(nodes, &anew.key)?], anew, free_seat)?;
        }
    }
    ensure(next.as_slice() != nodes, || {
        invalid("change", reason!("node.change/none"))
    })?;
    ensure(next.iter().any(|one| !one.is_standby), || {
        precond(reason!("node.last"))
    })?;
    ensure(next.len() <= NODES_MAX, || {
        precond(reason!("node.count", max = NODES_MAX))
    })?;
    unique(&next)?;
    Ok(next)
}

/// The nodes after a recovery: its node votes alone, and the other voters are gone. `None` if it
/// names no node.
pub(super) fn recovered(nodes: &[RosterNode], recovery: &Recovery) -> Option<Vec<RosterNode>> {
    let own = &nodes[position(nodes, &recovery.key).ok()?];
    let voter = RosterNode {
        is_standby: false,
        incarnation: own
            .incarnation
            .saturating_add(u32::from(own.instance != recovery.instance)),
        instance: recovery.instance,
        ..own.clone()
    };
    let standbys = nodes
        .iter()
        .filter(|one| one.is_standby && one.seat != own.seat);
    Some([voter].into_iter().chain(standbys.cloned()).collect())
}

/// Starts a node's next incarnation, with the same key or a new one.
fn start_anew(one: &mut RosterNode, anew: &NodeReincarnate, free_seat: u32) -> Result<(), Refusal> {
    let expected = one.incarnation.checked_add(1);
    ensure(expected == Some(anew.incarnation), || {
        let present = one.incarnation;
        precond(reason!(
            "node.incarnation",
            incarnation = present,
            given_incarnation = anew.incarnation
        ))
    })?;
    let other_disk = !anew.new_key.is_empty() || one.instance != anew.instance;
    ensure(other_disk, || precond(reason!("node.instance/same_disk")))?;
    one.incarnation = anew.incarnation;
    one.instance = anew.instance;
    let node = one.node.get_or_insert_default();
    if !anew.new_key.is_empty() {
        node.key.clone_from(&anew.new_key);
        one.seat = free_seat;
    }
    if !anew.new_curve_key.is_empty() {
        node.curve_key.clone_from(&anew.new_curve_key);
    }
    Ok(())
}

/// The change, if it gives a node a new key that has signed it. Such a node is known to work.
pub(crate) fn succession(change: &NodeChange) -> Option<&NodeReincarnate> {
    match &change.kind {
        Some(Kind::Reincarnate(anew)) if !anew.proof.is_empty() => Some(anew),
        _ => None,
    }
}

/// Refuses a roster in which the remaining nodes alone are not a quorum. It would depend on
/// untested nodes, and one of those could stop the federation for good.
pub(crate) fn require_enough(before: &[RosterNode], next: &[RosterNode]) -> Result<(), Refusal> {
    let next = voters(next);
    let stays = |one: &&RosterNode| before.iter().any(|old| old.seat == one.seat);
    let stay = next.iter().filter(stays).count();
    ensure(stay >= quorum_of(next.len()), || {
        precond(reason!("node.quorum/never_seen"))
    })
}
