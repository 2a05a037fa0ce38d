//! Keeps a node from leaving with the only copy of the keys to somebody's personal data.

use std::collections::BTreeSet;

use dctrl_proto::v1::{Club, DataKeeper, Person, Refusal, SiteId, TextKey, WrappedKey};

use super::{PERSONS, custodians};
use crate::StateRead;
use crate::core::index::Index;
use crate::core::refuse::{ensure, precond};
use crate::core::scope::View;
use crate::core::tables;
use crate::identity::{club_records, nodes, texts};

pub(super) static BY_HOLDERS: Index = Index {
    name: "persons-by-holders",
    table: PERSONS,
    groups: |key, value| group(custodians::wraps(&tables::decode(key, value))),
};

/// Groups keys by the exact set of vaults that hold them. There are few such groups.
pub(crate) fn group(wraps: &[WrappedKey]) -> Vec<String> {
    let holders: BTreeSet<String> = wraps
        .iter()
        .map(|wrap| format!("{}:{}", wrap.node, wrap.generation))
        .collect();
    Vec::from_iter((!holders.is_empty()).then(|| Vec::from_iter(holders).join(",")))
}

/// For each such group, the site and the wraps of one of its keys.
fn samples(state: &dyn StateRead) -> Vec<(SiteId, Vec<WrappedKey>)> {
    let details = BY_HOLDERS.samples(state).into_iter().map(|one: Person| {
        (
            club_records::site_of(state, &one.member_id),
            custodians::wraps(&one).to_vec(),
        )
    });
    let texts = texts::BY_HOLDERS
        .samples(state)
        .into_iter()
        .map(|one: TextKey| (texts::site_of_key(state, &one), one.wraps));
    details.chain(texts).collect()
}

/// Refuses to let a node go that is a club's only data custodian, or the only one with some key.
pub(crate) fn require_handed_over(view: &View<'_>, node: &str) -> Result<(), Refusal> {
    let state = view.state;
    let Some(leaving) = custodians::custodian(state, node) else {
        return Ok(());
    };
    let staying = nodes::staying(state)
        .into_iter()
        .map(|one| nodes::row(&one).name.clone());
    let others: Vec<DataKeeper> = staying
        .filter(|name| name != node)
        .filter_map(|name| custodians::custodian(state, &name))
        .collect();
    let is_alone = |club: &Club| {
        club.keepers.iter().any(|name| name == node)
            && !club
                .keepers
                .iter()
                .any(|name| custodians::is_among(&others, name))
    };

    if let Some(Club { site_id, .. }) = tables::rows(state, club_records::CLUBS).find(is_alone) {
        return Err(precond(reason!("node.custodian/only", node, site_id)));
    }
    let is_lost = |(_, wraps): &(SiteId, Vec<WrappedKey>)| {
        (custodians::holds(&leaving, wraps) || custodians::may_have_kept(view, node, wraps))
            && !others.iter().any(|one| custodians::holds(one, wraps))
    };
    let lost = samples(state)
        .into_iter()
        .find(is_lost)
        .map(|(site_id, _)| site_id);
    ensure(lost.is_none(), || {
        precond(match lost.filter(|id| !id.is_empty()) {
            Some(site_id) => reason!("node.custodian/last_keys_at_site", node, site_id),
            None => reason!("node.custodian/last_keys", node),
        })
    })
}
