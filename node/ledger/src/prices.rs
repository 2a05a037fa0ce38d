//! What a bitcoin costs, by the nodes' observations.

mod actions {
    pub(super) mod observe;
}
pub(crate) mod costs;
pub(crate) mod facts;
pub(crate) mod keys;
pub(crate) mod query;
pub(crate) mod rates;

use dctrl_proto::v1::PriceObserve;

use crate::core::feature::Feature;
use crate::core::registry::action;

pub(crate) static FEATURE: Feature = Feature {
    name: "prices",
    tables: &[keys::TABLES],
    actions: &[action::<PriceObserve>()],
    facts: &[facts::RATES],
    realign: rates::realign,
    ..Feature::NONE
};
