//! Reads how each site's earnings are shared now, without the text of the contract that says so.
//!
//! `club::contracts` writes these records and lists the tables.

use dctrl_proto::v1::{ContractSplit, Share, SiteId};

use crate::StateRead;
use crate::core::keys::text;
use crate::core::tables;

pub(crate) const SPLITS: &[u8] = b"contract-split/";

/// `PayoutRules` with the shares that contracts were made of last.
pub(crate) const DECIDED: &[u8] = b"contract-decided";

pub(crate) fn key(site_id: &SiteId) -> Vec<u8> {
    text(SPLITS, site_id)
}

/// A site's own, or else that of all sites.
pub(crate) fn of(state: &dyn StateRead, site_id: &SiteId) -> Option<ContractSplit> {
    tables::read(state, &key(site_id)).or_else(|| tables::read(state, &key(&SiteId::NONE)))
}

/// All shares, those that began last at the end.
pub(crate) fn shares(state: &dyn StateRead) -> Vec<Share> {
    let mut all: Vec<ContractSplit> = tables::rows(state, SPLITS).collect();
    all.sort_by_key(|one| one.since_height);
    all.into_iter().flat_map(|one| one.shares).collect()
}

/// Whether contracts alone say how earnings are shared.
pub(crate) fn are_adopted(state: &dyn StateRead) -> bool {
    state.get(DECIDED).is_some()
}
