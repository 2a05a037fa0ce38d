//! What a bitcoin costs in each currency: the median of what the nodes report.

mod actions {
    pub(super) mod observe;
}
pub(crate) mod costs;
pub(crate) mod keys;
pub(crate) mod query;
pub(crate) mod rates;
pub(crate) mod records;

use dctrl_proto::v1::PriceVotes;

use crate::StateRead;
use crate::core::audit::Findings;
use crate::core::feature::Feature;
use crate::core::tables;
use crate::identity::nodes;

pub(crate) static FEATURE: Feature = Feature {
    name: "prices",
    tables: &[keys::TABLES],
    actions: actions![PriceObserve],
    records: &[records::RATES],
    realign: rates::realign,
    audit,
    ..Feature::NONE
};

fn audit(state: &dyn StateRead, found: &mut Findings) {
    let votes = tables::rows(state, keys::PRICE_VOTES).flat_map(|row: PriceVotes| row.votes);
    nodes::audit::votes(state, &votes.map(|vote| vote.node).collect(), found);
}
