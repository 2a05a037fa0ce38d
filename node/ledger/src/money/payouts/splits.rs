//! Reads how each site's earnings are shared now, without the text of the contract that says so.
//!
//! `club::contracts` writes these records and lists the tables.

use dctrl_proto::v1::{ContractSplit, Share, SiteId};

use crate::StateRead;
use crate::core::keys::text;
use crate::core::scope::View;
use crate::core::tables;
use crate::identity::sites;

pub(crate) const SPLITS: &[u8] = b"contract-split/";

/// The `PayoutRules` whose shares were most recently converted to contracts.
pub(crate) const DECIDED: &[u8] = b"contract-decided";

pub(crate) fn key(site_id: &SiteId) -> Vec<u8> {
    text(SPLITS, site_id)
}

/// How a site's earnings are shared, and which site's budget gets a part. That is by the site's own
/// contract, by the nearest one above it, or else by that of all sites.
pub(crate) fn of(view: &View<'_>, site_id: &SiteId) -> Option<(ContractSplit, SiteId)> {
    let at = |id: &SiteId| tables::read::<ContractSplit>(view.state, &key(id));
    let above = || {
        let mut all = sites::lineage(view.state, site_id).skip(1);
        all.find_map(|site| Some((at(&site.id)?, site.id)))
    };
    (at(site_id).map(|split| (split, site_id.clone())))
        .or_else(above)
        .or_else(|| Some((at(&SiteId::NONE)?, site_id.clone())))
}

/// All shares, ordered by the height at which they took effect.
pub(crate) fn shares(state: &dyn StateRead) -> Vec<Share> {
    let mut all: Vec<ContractSplit> = tables::rows(state, SPLITS).collect();
    all.sort_by_key(|one| one.since_height);
    all.into_iter().flat_map(|one| one.shares).collect()
}

/// Whether contracts alone say how earnings are shared.
pub(crate) fn are_adopted(state: &dyn StateRead) -> bool {
    state.get(DECIDED).is_some()
}
