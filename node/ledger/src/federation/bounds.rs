//! Registers what keeps one participant from blocking or overloading the others.
//!
//! These tables, indexes and hooks serve other features, but have a later place in the order.

use dctrl_proto::v1::SiteId;

use crate::club::{contracts, doors, reports};
use crate::community::equipment;
use crate::core::feature::{Feature, SiteBlocker};
use crate::core::index::Derived;
use crate::core::scope::Change;
use crate::federation::decisions::{recount, release};
use crate::federation::{partners, side_chains};
use crate::identity::{machine_places, responsibility, sites};
use crate::vending::catalogue::{kept_prices, owner};
use crate::vending::lightning::takers;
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
        Derived::Index(&owner::BY_SITE),
        Derived::Index(&responsibility::BY_OPERATOR),
    ],
    deadlines: &[&partners::rounds::QUEUE],
    blocks_site_removal: &[
        SiteBlocker::each(17, equipment::owned_by),
        SiteBlocker::any(
            18,
            || reason!("part/site_contracts"),
            |state, id| contracts::AGREED_BY_SITE.has(state, id),
        ),
        SiteBlocker::any(
            19,
            || reason!("part/site_goods_sent"),
            |state, id| shipments::BY_ORIGIN.has(state, id),
        )
        .until(Change::NoHoldOnOthers),
        SiteBlocker::any(20, || reason!("part/site_products"), owner::owns_any)
            .reserving(owner::owns_any),
    ],
    charged_to: partners::limits::charged_to,
    site_created: |scope, id| {
        machines::moves::make_way(scope, id);
        // An earlier site of this id may have been removed before the upgrade.
        takers::forget_site(scope, id);
    },
    site_removed: takers::forget_site,
    ..Feature::NONE
};

/// What protocol version 4 has added.
pub(crate) static SINCE_VERSION_4: Feature = Feature {
    name: "more_bounds",
    tables: &[
        &[
            doors::closing::TABLE,
            kept_prices::TABLE,
            sites::reserved::TOPS,
            partners::catch_up::HISTORY_SIZES,
        ],
        machine_places::TABLES,
        recount::TABLES,
    ],
    migrations: &[
        &recount::PAST_HANDOVERS,
        &partners::catch_up::OLD_HISTORY,
        &reports::log::PLACES,
    ],
    deadlines: &[&recount::QUEUE],
    blocks_site_removal: &[
        SiteBlocker::any(21, || reason!("part/site_releases"), release::names)
            .reserving(release::names),
    ],
    sharing: Some(responsibility::shares::SHARING),
    site_created: |scope, id| machine_places::hand_on(scope, id, &SiteId::NONE),
    ..Feature::NONE
};
