//! Ends the duties of a node that has lost its seat.
//!
//! Clubs and add-ons refer to nodes by name, and a later node may take that name.

use std::collections::BTreeSet;

use dctrl_proto::v1::node_change::Kind;
use dctrl_proto::v1::{NodeRoster, RosterNode};

use crate::StateRead;
use crate::core::feature::Feature;
use crate::core::migration::Migration;
use crate::core::scope::Scope;
use crate::core::{protocol_version, tables};
use crate::identity::nodes::{self, keys};
use crate::identity::persons::custodians;

/// When a node last lost its seat before [`protocol_version::CUSTODY_ENDS`].
pub(crate) const LAST_REMOVAL: &[u8] = b"node-last-removal";

pub(crate) static FEATURE: Feature = Feature {
    name: "former_nodes",
    tables: &[&[LAST_REMOVAL, custodians::FIRST_GENERATIONS]],
    migrations: &[&EARLIER_REMOVALS],
    node_removed: custodians::retire,
    ..Feature::NONE
};

/// The state does not say whether a club meant a removed node or its namesake, so it has to choose again.
static EARLIER_REMOVALS: Migration = Migration {
    name: "former-nodes",
    table: keys::ROSTERS,
    visit: |scope, key, value| {
        let before: NodeRoster = tables::decode(key, value);
        if let Some(next) = tables::read::<NodeRoster>(scope, &keys::roster(before.number + 1))
            && gone(&before, &next).next().is_some()
            && !protocol_version::CUSTODY_ENDS.was_at(scope, next.since_height - 1)
        {
            scope.put(LAST_REMOVAL.to_vec(), &next.since_ms);
            for name in dismissed(&before, &next) {
                if !is_alone(scope, name) {
                    retire(scope, name);
                }
            }
        }
    },
};

fn gone<'r>(before: &'r NodeRoster, next: &NodeRoster) -> impl Iterator<Item = &'r RosterNode> {
    before
        .all()
        .filter(|old| next.all().all(|new| new.seat != old.seat))
}

/// Whether a node has approved its own new key. It could have handed everything over anyway.
fn has_changed_key(old: &RosterNode, next: &NodeRoster) -> bool {
    let mut approved = next
        .changes
        .iter()
        .filter(|made| made.approved_by.contains(&old.seat))
        .filter_map(|made| made.change.as_ref()?.kind.as_ref());
    approved.any(|kind| match kind {
        Kind::Reincarnate(anew) => {
            anew.key == nodes::row(old).key && next.with_key(&anew.new_key).is_some()
        }
        _ => false,
    })
}

/// The new seat of the voter that had this one, if it has just given itself a new key.
pub(crate) fn heir(state: &dyn StateRead, seat: u32) -> Option<u32> {
    let next = nodes::present(state);
    let before: NodeRoster = tables::read(state, &keys::roster(next.number.checked_sub(1)?))?;
    let old = before
        .all()
        .find(|it| it.seat == seat && has_changed_key(it, &next))?;
    Some(next.nodes.iter().find(|it| it.name() == old.name())?.seat)
}

/// The names of the nodes whose duties end with the next roster.
fn dismissed<'r>(before: &'r NodeRoster, next: &NodeRoster) -> impl Iterator<Item = &'r str> {
    gone(before, next)
        .filter(|old| !has_changed_key(old, next))
        .map(RosterNode::name)
}

/// Whether this is the federation's only node, so that no club could choose another.
fn is_alone(state: &dyn StateRead, name: &str) -> bool {
    nodes::names(state).values().all(|one| one == name)
}

fn retire(scope: &mut Scope<'_>, name: &str) {
    for feature in scope.features() {
        (feature.node_removed)(scope, name);
    }
}

/// Tells all features which nodes have no seat in the next roster.
pub(super) fn end_duties(scope: &mut Scope<'_>, before: &NodeRoster, next: &NodeRoster) {
    for name in dismissed(before, next) {
        retire(scope, name);
    }
}

/// The present nodes that may have inherited duties from an earlier node of the same name. There
/// are none once the state has been migrated.
pub fn reused_node_names(state: &dyn StateRead) -> BTreeSet<String> {
    if EARLIER_REMOVALS.is_done(state) {
        return BTreeSet::new();
    }
    let rosters: Vec<NodeRoster> = tables::rows(state, keys::ROSTERS).collect();
    let former: BTreeSet<&str> = rosters
        .windows(2)
        .flat_map(|pair| dismissed(&pair[0], &pair[1]))
        .collect();
    nodes::names(state)
        .into_values()
        .filter(|name| former.contains(name.as_str()) && !is_alone(state, name))
        .collect()
}
