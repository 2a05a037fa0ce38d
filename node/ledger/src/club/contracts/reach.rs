//! Where a contract applies: at its site, and at the sites below that have none of their own.

use dctrl_proto::v1::{Contract, ContractTerms, Machine, MemberId, Refusal, SiteId};

use crate::StateRead;
use crate::club::contracts::{self, decided, keys};
use crate::core::refuse::{ensure, invalid};
use crate::core::scope::View;
use crate::identity::{members, responsibility, sites};
use crate::money::payouts::shares;

/// A location and the sites above it, the nearest first.
fn upwards(state: &dyn StateRead, location: &SiteId) -> Vec<SiteId> {
    let above = sites::lineage(state, location).skip(1).map(|site| site.id);
    std::iter::once(location.clone()).chain(above).collect()
}

fn sharing(state: &dyn StateRead, site_id: &SiteId) -> Vec<Contract> {
    contracts::listed(state, &keys::sharing(site_id))
}

fn parties(contract: &Contract) -> Vec<MemberId> {
    let named = contract.agreed().flat_map(|one| one.says().member_ids());
    named.cloned().collect()
}

/// The signed revenue shares of the sites above one.
pub(crate) fn signed_above(view: &View<'_>, site_id: &SiteId) -> Vec<Contract> {
    let above = upwards(view.state, site_id).into_iter().skip(1);
    let all = above.flat_map(|id| sharing(view.state, &id));
    all.filter(decided::is_signed).collect()
}

/// Refuses shares for a site that would cut out a party to a signed contract above it.
pub(super) fn require_parties_above(view: &View<'_>, terms: &ContractTerms) -> Result<(), Refusal> {
    let above = signed_above(view, &terms.site_id);
    let is_named = |id: &MemberId| terms.member_ids().any(|one| one == id);
    let missing = above.iter().flat_map(parties).find(|id| !is_named(id));
    ensure(missing.is_none(), || {
        let id = missing.unwrap_or_default();
        invalid("terms.shares", reason!("contract.above", id))
    })
}

/// The contracts that would no longer cover a machine if it moved to `to`.
pub(crate) fn left_behind(view: &View<'_>, machine: &Machine, to: &SiteId) -> Vec<Contract> {
    let state = view.state;
    let (from, to) = (upwards(state, &machine.site), upwards(state, to));
    let mut entered = to.iter().filter(|id| !from.contains(id));
    let is_overruled = entered.any(|id| !sharing(state, id).is_empty());
    let left = from.iter().filter(|id| is_overruled || !to.contains(id));
    let hosting = contracts::listed(state, &keys::hosting(&machine.id));
    let hosting = hosting.into_iter().filter(|one| !to.contains(&one.site_id));
    let shares = left
        .filter(|id| !id.is_empty())
        .flat_map(|id| sharing(state, id));
    shares.chain(hosting).collect()
}

/// The members who must agree to a machine's move. With a sole operator, unsigned shares need no
/// consent, because that operator could change them anyway.
pub(super) fn move_parties(view: &View<'_>, machine: &Machine, to: &SiteId) -> Vec<MemberId> {
    let mut all = left_behind(view, machine, to);
    all.retain(|one| decided::is_signed(one) || responsibility::is_enforced(view));
    // The federation is a party, too. Its operators are asked if it would keep less.
    let loses = !all.is_empty()
        && shares::given_per_mille(view, to) > shares::given_per_mille(view, &machine.site);
    let operators = loses
        .then(|| members::operators(view.state))
        .into_iter()
        .flatten();
    all.iter()
        .flat_map(parties)
        .chain(operators.map(|one| one.id))
        .collect()
}
