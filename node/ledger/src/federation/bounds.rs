//! Registers what keeps one participant from blocking or overloading the others.
//!
//! These tables, indexes and hooks belong to older features, but exist from protocol version 3 on.

use crate::club::contracts;
use crate::community::equipment;
use crate::core::feature::{Feature, SiteBlocker};
use crate::core::index::Derived;
use crate::federation::{partners, side_chains};
use crate::identity::sites;
use crate::vending::machines;
use crate::vending::restocking::shipments;

pub(crate) static FEATURE: Feature = Feature {
    name: "bounds",
    tables: &[
        &[sites::reserved::TABLE, side_chains::anchors::COUNTS],
        partners::limits::TABLES,
        partners::rounds::TABLES,
    ],
    derived: &[
        Derived::Index(&contracts::AGREED_BY_SITE),
        Derived::Index(&equipment::BY_OWNER),
        Derived::Index(&shipments::BY_ORIGIN),
    ],
    deadlines: &[&partners::rounds::QUEUE],
    blocks_site_removal: &[
        SiteBlocker::each(17, equipment::owned_by),
        SiteBlocker::any(18, "contracts", |state, id| {
            contracts::AGREED_BY_SITE.has(state, id)
        }),
        SiteBlocker::any(19, "goods that it has sent", |state, id| {
            shipments::BY_ORIGIN.has(state, id)
        }),
    ],
    charged_to: partners::limits::charged_to,
    site_created: machines::moves::make_way,
    ..Feature::NONE
};
