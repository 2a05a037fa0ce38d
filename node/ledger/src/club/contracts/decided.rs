//! Represents the revenue shares from the genesis and from payout decisions as contracts.
//!
//! Nobody signs these contracts or can terminate them. Further decisions can change them, until
//! their parties sign a version of their own.

use std::collections::BTreeSet;

use dctrl_proto::contract::{WHOLE, digest};
use dctrl_proto::v1::{
    Contract, ContractKind, ContractState, ContractTerms, ContractVersion, PayoutRules, Refusal,
    Share, SiteId, SiteShares,
};
use prost::Message;

use crate::StateRead;
use crate::club::contracts::{self, keys, review};
use crate::core::refuse::{ensure, precond};
use crate::core::scope::{Scope, View};
use crate::core::tables;
use crate::core::wording::quoted;
use crate::identity::club_records;
use crate::money::payouts::{shares, splits};

/// Converts existing shares to contracts, in the first block or in a switch block.
pub(super) fn adopt(scope: &mut Scope<'_>) {
    if !shares::rows(scope.view().genesis).is_empty() && !splits::are_adopted(scope) {
        let rows = shares::rows(scope.view().genesis).to_vec();
        take(scope, &rows);
    }
}

/// The sites whose shares changed since the last conversion, with their new shares. Sites that
/// still have shares come first, so a member who only moves between sites keeps what has accrued.
fn changes(state: &dyn StateRead, rows: &[SiteShares]) -> Vec<(SiteId, Option<Vec<Share>>)> {
    let before = tables::read::<PayoutRules>(state, splits::DECIDED)
        .unwrap_or_default()
        .shares;
    let of = |rows: &[SiteShares], site: &str| {
        rows.iter()
            .find(|row| row.site == site)
            .map(|row| row.shares.clone())
    };
    let sites = BTreeSet::from_iter(before.iter().chain(rows).map(|row| row.site.clone()));
    let changed = sites
        .into_iter()
        .filter(|site| of(&before, site) != of(rows, site));
    let mut changed: Vec<_> = changed
        .map(|site| (site.clone(), of(rows, &site)))
        .collect();
    changed.sort_by_key(|(_, shares)| shares.is_none());
    changed
}

/// Whether the parties signed the contract, as opposed to the operators deciding it.
pub(crate) fn is_signed(contract: &Contract) -> bool {
    !contract.agreed().all(ContractVersion::is_decided)
}

/// Refuses rules that would overrule what parties have signed.
pub(crate) fn require_open(view: &View<'_>, rules: &PayoutRules) -> Result<(), Refusal> {
    for (site, _) in changes(view.state, &rules.shares) {
        ensure(
            !contracts::listed(view.state, &keys::sharing(&site))
                .iter()
                .any(is_signed)
                && contracts::reach::signed_above(view, &site).is_empty(),
            || precond(reason!("contract.signed/shares", site_id = quoted(&site))),
        )?;
    }
    Ok(())
}

/// Updates the contracts after the operators have decided on new payout rules.
pub(crate) fn follow(scope: &mut Scope<'_>, rules: &PayoutRules) {
    adopt(scope);
    take(scope, &rules.shares);
}

fn take(scope: &mut Scope<'_>, rows: &[SiteShares]) {
    let changes = changes(scope, rows);
    scope.put(
        splits::DECIDED.to_vec(),
        &PayoutRules {
            shares: rows.to_vec(),
            ..PayoutRules::default()
        },
    );
    for (site, shares) in changes {
        let mut present = contracts::listed(scope, &keys::sharing(&site));
        if present.iter().any(is_signed) {
            continue;
        }
        let today = club_records::zone(scope, &site)
            .day(scope.time_ms())
            .to_string();
        let mut contract = present.pop().unwrap_or_else(|| fresh(scope, site, &today));
        let why = "The operators have decided on other shares.";
        if let Some(shares) = shares {
            contracts::drop_proposed(scope, &mut contract, why);
            contract.version += 1;
            let mut version = version(scope, &contract, shares, today);
            contracts::file(scope, &contract.id, &mut version);
            contract.next = Some(version);
        } else if contract.version > 0 {
            contract.last_on = today;
            review::end(scope, &mut contract, why);
        } else {
            continue;
        }
        review::review(scope, contract);
    }
}

fn fresh(scope: &Scope<'_>, site_id: SiteId, today: &str) -> Contract {
    let id = |number: u32| {
        format!(
            "c{}",
            hex::encode(&digest(scope.cluster(), &site_id, number, &[])[..8])
        )
    };
    let free = (0..u32::MAX)
        .map(id)
        .find(|id| contracts::find(scope, id).is_none());
    Contract {
        id: free.expect("there are fewer contracts than that"),
        kind: ContractKind::RevenueShare.into(),
        state: ContractState::Agreed.into(),
        first_on: today.to_owned(),
        site_id,
        ..Contract::default()
    }
}

fn version(
    scope: &Scope<'_>,
    contract: &Contract,
    shares: Vec<Share>,
    today: String,
) -> ContractVersion {
    let terms = ContractTerms {
        kind: contract.kind,
        site_id: contract.site_id.clone(),
        title: match contract.site_id.as_str() {
            "" => "Shares of all other sites".to_owned(),
            site => format!("Shares of {site}"),
        },
        federation_per_mille: WHOLE - shares.iter().map(|one| one.per_mille).sum::<u32>(),
        shares,
        ..ContractTerms::default()
    };
    let document = terms.encode_to_vec();
    ContractVersion {
        number: contract.version,
        digest: digest(scope.cluster(), &contract.id, contract.version, &document),
        document,
        terms: Some(terms),
        proposed_at_ms: scope.time_ms(),
        agreed_height: scope.height(),
        from_on: today,
        ..ContractVersion::default()
    }
}
