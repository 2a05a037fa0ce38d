//! Restocking: routes, counts, and lots with their dates.

mod actions {
    pub(super) mod route;
    pub(super) mod visit;
}
mod lots;
pub(crate) mod query;

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::{RouteSet, SlotVisit};

use crate::core::feature::Feature;
use crate::core::registry::action;
use crate::core::ring::Ring;
use crate::{StateRead, clubs, sites};

const ROUTES: &[u8] = b"route/";
const VISITS: Ring = Ring {
    table: b"visit/",
    rows_max: 200,
};

pub(crate) static FEATURE: Feature = Feature {
    tables: &[&[ROUTES, VISITS.table, lots::LOTS]],
    actions: &[action::<RouteSet>(), action::<SlotVisit>()],
    ..Feature::NONE
};

/// By the clocks of the nearest club, or in UTC.
fn today(state: &dyn StateRead, site_id: &str, time_ms: u64) -> Day {
    let club = sites::lineage(state, site_id).find_map(|site| clubs::find(state, &site.id));
    club.map(|club| club.clocks())
        .unwrap_or_default()
        .day(time_ms)
}
