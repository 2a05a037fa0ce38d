//! Ends the duties of a node that has lost its seat.
//!
//! Clubs and add-ons refer to nodes by name, and a later node may take that name.

use std::collections::{BTreeMap, BTreeSet};

use dctrl_proto::v1::NodeRoster;

use crate::StateRead;
use crate::core::feature::Feature;
use crate::core::migration::Migration;
use crate::core::scope::{Change, Scope};
use crate::core::{protocol_version, tables};
use crate::identity::nodes::{self, keys};
use crate::identity::persons::custodians;

/// When a node last lost its seat before [`Change::CustodyEnds`].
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
            && !Change::CustodyEnds.is_in(protocol_version::at(scope, next.since_height - 1))
        {
            scope.put(LAST_REMOVAL.to_vec(), &next.since_ms);
            end_duties(scope, &before, &next);
        }
    },
};

fn gone<'r>(before: &'r NodeRoster, next: &NodeRoster) -> impl Iterator<Item = &'r str> {
    let gone = before
        .all()
        .filter(|old| next.all().all(|new| new.seat != old.seat));
    gone.map(|old| old.name())
}

/// Tells all features which nodes have no seat in the next roster.
pub(super) fn end_duties(scope: &mut Scope<'_>, before: &NodeRoster, next: &NodeRoster) {
    for name in gone(before, next) {
        for feature in scope.features() {
            (feature.node_removed)(scope, name);
        }
    }
}

/// The present nodes that may have inherited duties from an earlier node of the same name. There
/// are none after the upgrade to protocol version 3.
pub fn reused_node_names(state: &dyn StateRead) -> BTreeSet<String> {
    if EARLIER_REMOVALS.is_done(state) {
        return BTreeSet::new();
    }
    let mut first_seats = BTreeMap::new();
    for roster in tables::rows::<NodeRoster>(state, keys::ROSTERS) {
        for node in roster.all() {
            first_seats
                .entry(node.name().to_owned())
                .or_insert(node.seat);
        }
    }
    let mut names = nodes::names(state);
    names.retain(|seat, name| first_seats.get(name) != Some(seat));
    names.into_values().collect()
}
