//! Revenue shares: how much of each sale accrues to whom.
//!
//! A site's shares are set in thousandths by its contract, or by the genesis in protocol versions
//! without contracts. Each part of a sale is rounded down to whole sats. The leftover sats go one
//! each to the largest remainders, with ties broken by list order. The parts therefore add up to
//! exactly the shared amount, on every node.
//!
//! A share is booked as an expense, and is owed to its member until a payout settles it.

use std::collections::BTreeMap;

use dctrl_proto::refusal::Reason;
use dctrl_proto::v1::{
    ContractSplit, Genesis, MemberId, Payout, Refusal, Sats, Share, SignedSats, SiteId, SiteShares,
    Vend,
};
use dctrl_wallet::parse_address;

use super::splits;
use crate::core::address;
use crate::core::refuse::invalid;
use crate::core::scope::{Scope, View};
use crate::identity::machine_records;
use crate::money::tabs::prepaid_balance::{self, PrepaidBalance};
use crate::money::{books, vend_records};

/// The whole of a sale, in thousandths.
const WHOLE: u64 = 1_000;
/// Limits on the number of sites with their own shares, and on the shares per site.
const SITES_MAX: usize = 100;
pub(crate) const SHARES_MAX: usize = 20;

pub(crate) fn rows(genesis: &Genesis) -> &[SiteShares] {
    genesis.payouts.as_ref().map_or(&[], |rules| &rules.shares)
}

/// The shares from the genesis, or none once contracts have replaced them.
fn founded<'v>(view: &View<'v>) -> &'v [SiteShares] {
    let rows = rows(view.genesis);
    if rows.is_empty() || splits::are_adopted(view.state) {
        &[]
    } else {
        rows
    }
}

/// How what a site sells is shared, and which site's budget gets a part.
fn of_site(view: &View<'_>, site: &SiteId) -> (ContractSplit, SiteId) {
    splits::of(view, site).unwrap_or_else(|| {
        let rows = founded(view);
        let own = rows.iter().find(|row| row.site == site);
        let row = own.or_else(|| rows.iter().find(|row| row.site.is_empty()));
        let split = ContractSplit {
            shares: row.map(|row| row.shares.clone()).unwrap_or_default(),
            ..ContractSplit::default()
        };
        (split, site.clone())
    })
}

/// The thousandths of a site's earnings that the federation does not keep.
pub(crate) fn given_per_mille(view: &View<'_>, site: &SiteId) -> u32 {
    let split = of_site(view, site).0;
    split.budget_per_mille
        + split
            .shares
            .iter()
            .map(|share| share.per_mille)
            .sum::<u32>()
}

/// What a site's contract gives each member of an amount that the site has earned in its currency.
pub(crate) fn of_amount(view: &View<'_>, site: &SiteId, amount: u64) -> Vec<(MemberId, u64)> {
    let shares = of_site(view, site).0.shares;
    let parts = cut(&shares, amount);
    shares
        .into_iter()
        .map(|share| share.member_id)
        .zip(parts)
        .collect()
}

/// The address of each member who has a share.
fn sharers(view: &View<'_>) -> BTreeMap<MemberId, String> {
    let founded = founded(view).iter().flat_map(|row| row.shares.clone());
    founded
        .chain(splits::shares(view.state))
        .map(|share| (share.member_id, share.address))
        .collect()
}

/// Who gets how much of an amount, in the order of the list.
fn cut(shares: &[Share], amount: u64) -> Vec<u64> {
    let exact = |share: &Share| amount * u64::from(share.per_mille);
    let shared: u64 = shares.iter().map(exact).sum::<u64>() / WHOLE;
    let mut parts: Vec<u64> = shares.iter().map(|share| exact(share) / WHOLE).collect();
    let left = shared - parts.iter().sum::<u64>();
    let mut by_fraction: Vec<usize> = (0..shares.len()).collect();
    by_fraction.sort_by_key(|at| WHOLE - exact(&shares[*at]) % WHOLE);
    for at in by_fraction.into_iter().zip(0..left).map(|(at, _)| at) {
        parts[at] += 1;
    }
    parts
}

/// Books the shares of a sale.
pub(crate) fn accrue(scope: &mut Scope<'_>, vend: &Vend, sats: Sats) {
    let site = vend_records::former_site(&scope.view(), vend).unwrap_or_else(|| {
        machine_records::find(scope, &vend.machine_id).map_or(SiteId::NONE, |one| one.site)
    });
    accrue_at(scope, &site, &vend.id, "shares of a sale", sats);
}

/// Books the shares of an amount that a site has earned.
pub(crate) fn accrue_at(
    scope: &mut Scope<'_>,
    site: &SiteId,
    reference: &str,
    text: &str,
    sats: Sats,
) {
    let (split, site) = of_site(&scope.view(), site);
    let ContractSplit {
        mut shares,
        budget_per_mille,
        ..
    } = split;
    let members: Vec<MemberId> = shares.iter().map(|share| share.member_id.clone()).collect();
    shares.push(Share {
        per_mille: budget_per_mille,
        ..Share::default()
    });
    let parts: Vec<Sats> = cut(&shares, sats.0).into_iter().map(Sats).collect();
    let accounts: Vec<String> = members
        .iter()
        .map(books::share)
        .chain([books::budget(&site)])
        .collect();
    let mut postings = vec![(books::SHARED, parts.iter().sum::<Sats>().signed())];
    postings.extend(
        accounts
            .iter()
            .zip(&parts)
            .map(|(account, sats)| (account.as_str(), -sats.signed())),
    );
    books::post(scope, reference, text, &postings);
    for (member_id, sats) in members.iter().zip(parts) {
        for feature in scope.features() {
            (feature.share_accrued)(scope, reference, member_id, sats);
        }
    }
}

/// The account, address and amount owed for each member who has a share, ordered by member.
pub(crate) fn accrued(view: &View<'_>) -> Vec<(String, String, Sats)> {
    let owed = |(member, address): (MemberId, String)| {
        let account = books::share(&member);
        let sats = (-books::balance_sats(view.state, &account)).positive_part();
        (account, address, sats)
    };
    sharers(view).into_iter().map(owed).collect()
}

/// If any of these members no longer has a share, moves what they have accrued to their tab,
/// because later share payouts would miss it.
pub(crate) fn release(scope: &mut Scope<'_>, member_ids: impl Iterator<Item = MemberId>) {
    let staying = sharers(&scope.view());
    for member_id in member_ids.filter(|id| !staying.contains_key(id)) {
        onto_tab(scope, &member_id);
    }
}

/// After a payout takes or returns shares, settles former shareholders' balances with their tabs.
pub(super) fn square(scope: &mut Scope<'_>, payout: &Payout) {
    let members = payout
        .accounts
        .iter()
        .filter_map(|account| account.strip_prefix(books::SHARES));
    release(scope, members.map(MemberId::from));
}

/// Moves a member's whole share balance to their tab, whether it is owed to them or overpaid.
fn onto_tab(scope: &mut Scope<'_>, member_id: &MemberId) {
    let (account, tab) = (books::share(member_id), PrepaidBalance::tab(member_id));
    let text = "shares of who has none any more";
    let balance = books::account(scope, &account).balance_sats;
    let sats = balance.unsigned_abs();
    match balance {
        SignedSats::ZERO => {}
        SignedSats(..0) => prepaid_balance::give(scope, member_id, text, &account, &tab, sats),
        _ => prepaid_balance::take_back(scope, member_id, text, &account, &tab, sats),
    }
}

/// Validates the shares in a genesis.
pub(crate) fn check(genesis: &Genesis) -> Vec<Refusal> {
    let mut problems = Vec::new();
    let mut wrong = |field: String, reason: Reason| {
        problems.push(invalid(field, reason));
    };
    let rows = rows(genesis);
    if rows.len() > SITES_MAX {
        wrong("payouts.shares".to_owned(), reason!("payout.shares/sites"));
    }
    let network = address::network(genesis);
    let mut addresses: BTreeMap<&str, &str> = BTreeMap::new();
    for (number, row) in rows.iter().enumerate() {
        let at = format!("payouts.shares[{number}]");
        if rows[..number].iter().any(|before| before.site == row.site) {
            wrong(format!("{at}.site"), reason!("payout.shares/duplicate"));
        }
        let sum: u64 = row.shares.iter().map(|one| u64::from(one.per_mille)).sum();
        let some = row.shares.iter().all(|share| share.per_mille > 0);
        if row.shares.len() > SHARES_MAX || !some || sum > WHOLE {
            wrong(format!("{at}.shares"), reason!("payout.shares/sum"));
        }
        for (place, share) in row.shares.iter().enumerate() {
            let at = format!("{at}.shares[{place}]");
            let member = &share.member_id;
            let known = genesis.members.iter().any(|one| one.id == *member);
            let twice = row.shares[..place]
                .iter()
                .any(|one| one.member_id == *member);
            if !known || twice {
                wrong(format!("{at}.member_id"), reason!("payout.shares/member"));
            }
            let payable = network
                .as_ref()
                .is_ok_and(|network| parse_address(&share.address, *network).is_ok());
            let before = addresses.insert(member.as_str(), share.address.as_str());
            if !payable || before.is_some_and(|other| other != share.address.as_str()) {
                wrong(format!("{at}.address"), reason!("payout.shares/address"));
            }
        }
    }
    problems
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shares(per_mille: &[u32]) -> Vec<Share> {
        let share = |per_mille: &u32| Share {
            per_mille: *per_mille,
            ..Share::default()
        };
        per_mille.iter().map(share).collect()
    }

    #[test]
    fn parts_add_up_to_the_shared_part_and_the_largest_fractions_are_rounded_up() {
        assert_eq!(cut(&shares(&[333, 333, 334]), 100), [33, 33, 34]);
        assert_eq!(cut(&shares(&[500, 500]), 3), [2, 1]);
        assert_eq!(cut(&shares(&[100, 250, 50]), 1_501), [150, 375, 75]);
        assert_eq!(cut(&shares(&[]), 5), [0; 0]);
        for sats in 0..2_000 {
            let shares = shares(&[17, 333, 250, 1]);
            let sum: u64 = cut(&shares, sats).iter().sum();
            assert_eq!(sum, sats * 601 / WHOLE);
        }
    }
}
