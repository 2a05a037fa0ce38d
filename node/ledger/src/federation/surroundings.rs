//! What a node's pages and emails can take for granted.

use dctrl_proto::calendar::Zone;
use dctrl_proto::v1::Club;

use crate::StateRead;
use crate::core::tables;
use crate::identity::{club_records, foreign_members, nodes};

/// Every page asks, so a federation with more clubs is not searched.
const CLUBS_MAX: usize = 16;

/// Whether no other node than this one belongs to the federation, has been proposed, or is its partner.
#[must_use]
pub fn has_one_server(state: &dyn StateRead, node: &str) -> bool {
    let tables = [nodes::keys::NODE_PROPOSALS, foreign_members::PARTNERS];
    nodes::names(state).values().eq([node])
        && tables.iter().all(|it| state.scan(it, None, 1).is_empty())
}

/// The time zone of the clubs whose data this node keeps, if they all have the same.
#[must_use]
pub fn common_zone(state: &dyn StateRead, node: &str) -> Option<Zone> {
    let rows = Some(state.scan(club_records::CLUBS, None, CLUBS_MAX + 1))
        .filter(|it| it.len() <= CLUBS_MAX)?;
    let clubs = rows
        .iter()
        .map(|(key, value)| tables::decode::<Club>(key, value));
    let mut own = clubs.filter(|club| club.keepers.iter().any(|it| it == node));
    let first = own.next()?;
    own.all(|it| it.zone_rule == first.zone_rule)
        .then(|| first.clocks())
}
