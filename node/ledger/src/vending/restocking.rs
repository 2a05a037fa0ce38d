//! Restocking: routes, counts, lots with their dates, and goods on their way.

mod actions {
    pub(super) mod route;
    pub(super) mod send;
    pub(super) mod visit;
}
mod lots;
pub(crate) mod query;
pub(crate) mod shipments;

pub(crate) use actions::route::recount;

use dctrl_proto::calendar::Day;
use dctrl_proto::v1::SiteId;

use crate::StateRead;
use crate::core::feature::{Feature, SiteBlocker};
use crate::core::index::Derived;
use crate::core::ring::Ring;
use crate::identity::club_records;

pub(crate) const ROUTES: &[u8] = b"route/";
const VISITS: Ring = Ring {
    table: b"visit/",
    rows_max: 200,
};

pub(crate) static FEATURE: Feature = Feature {
    name: "restocking",
    tables: &[&[ROUTES, VISITS.table, lots::LOTS, shipments::TABLE]],
    actions: actions![RouteSet, SlotVisit, StockReceive, StockSend],
    records: &[shipments::SHIPMENTS],
    derived: &[Derived::Index(&shipments::BY_SITE)],
    blocks_site_removal: &[SiteBlocker::any(
        5,
        || reason!("part/site_goods_expected"),
        shipments::exist_at,
    )
    .reserving(shipments::exist_at)],
    ..Feature::NONE
};

fn today(state: &dyn StateRead, site_id: &SiteId, time_ms: u64) -> Day {
    club_records::zone(state, site_id).day(time_ms)
}
