//! What a contract does to a membership: it begins it, prices it, and ends it. Invoices, reminders
//! and locks are the club's, as for anybody.

use dctrl_proto::calendar::Day;
use dctrl_proto::currency::decimals_of;
use dctrl_proto::v1::{
    Club, Contract, ContractKind, ContractState, ContractTerms, ContractVersion, Cost, MemberId,
    Membership, Refusal, Sats, SiteId,
};

use crate::StateRead;
use crate::club::clubs;
use crate::club::contracts::terms::rule;
use crate::club::contracts::{self, keys, review};
use crate::club::dues::invoices;
use crate::core::refuse::precond;
use crate::core::scope::Scope;
use crate::identity::club_records;
use crate::money::exchange_rates::costs;

/// In the smallest unit of the club's currency, if it is a whole number of those.
fn amount(club: &Club, price: &Cost) -> Option<u64> {
    let Some(fiat) = &price.fiat else {
        return club.currency.is_empty().then_some(price.sats.0);
    };
    let (scaled, unit) = (
        u128::from(fiat.minor_units) * 10_u128.pow(club.decimals),
        10_u128.pow(decimals_of(fiat)),
    );
    let amount = u64::try_from(scaled / unit)
        .ok()
        .filter(|amount| *amount <= costs::MONTH_MAX);
    amount.filter(|_| fiat.currency == club.currency && scaled % unit == 0)
}

/// Refuses terms that the site's club cannot bill.
pub(super) fn require(state: &dyn StateRead, terms: &ContractTerms) -> Result<(), Refusal> {
    let club = club_records::find(state, &terms.site_id).unwrap_or_default();
    rule(
        !club.site_id.is_empty(),
        "site_id",
        reason!("contract.terms/club"),
    )?;
    let plans: Vec<&str> = club.plans.iter().map(|plan| plan.id.as_str()).collect();
    rule(
        club.plan(&terms.plan_id).is_some(),
        "plan_id",
        reason!("contract.terms/plan", plans = plans.join(", ")),
    )?;
    let currency = if club.currency.is_empty() {
        "sats"
    } else {
        &club.currency
    };
    let fits = terms
        .price
        .iter()
        .any(|price| amount(&club, price).is_some());
    rule(fits, "price", reason!("contract.terms/currency", currency))?;
    if let (Some(last), Some(paid)) = (Day::parse(&terms.ends_on), paid_until(state, terms)) {
        rule(
            paid <= last,
            "ends_on",
            reason!("contract.terms/paid", paid),
        )?;
    }
    let last = Day::parse(&terms.ends_on)
        .map(|day| period_end(state, terms, day).to_string())
        .unwrap_or_default();
    rule(
        last == terms.ends_on,
        "ends_on",
        reason!("contract.terms/period", last),
    )
}

/// The last day for which a membership's dues are paid, also in part.
pub(super) fn paid_until(state: &dyn StateRead, terms: &ContractTerms) -> Option<Day> {
    let membership = club_records::membership(state, &terms.member_id).ok()?;
    let is_meant = terms.kind() == ContractKind::Membership && membership.standing().runs();
    invoices::newest(state, &membership)
        .take_while(|one| is_meant && one.site_id == terms.site_id)
        .filter(|one| !one.is_fee())
        .find(|one| one.paid_sats > Sats::ZERO || one.transferred_amount > 0)
        .and_then(|one| Day::parse(&one.to_on))
}

/// The last day of the period that a day lies in: a plan's, or else a month.
pub(super) fn period_end(state: &dyn StateRead, terms: &ContractTerms, day: Day) -> Day {
    let club = club_records::find(state, &terms.site_id).unwrap_or_default();
    club.plan(&terms.plan_id)
        .map_or(day.first(1), |plan| plan.period(day).end)
        .plus(-1)
}

/// Brings the membership in line with a contract that holds.
pub(super) fn hold(scope: &mut Scope<'_>, contract: &mut Contract) {
    let Some(terms) = contract.current.as_ref().map(|one| one.says().clone()) else {
        return;
    };
    // The first invoice asks for the price.
    contracts::save(scope, contract.clone());
    if let Err(refusal) = clubs::contracted::hold(scope, &terms, Day::parse(&contract.last_on)) {
        contract.trouble = refusal.recorded(scope.protocol_version());
    }
}

fn at(
    state: &dyn StateRead,
    member_id: &MemberId,
    site_id: &SiteId,
) -> impl Iterator<Item = Contract> {
    contracts::listed(state, &keys::joining(member_id))
        .into_iter()
        .filter(move |one| one.site_id == site_id)
}

/// What a month costs a member by contract, in a period that begins on this day.
pub(crate) fn month_amount(
    state: &dyn StateRead,
    club: &Club,
    member_id: &MemberId,
    day: &str,
) -> Option<u64> {
    at(state, member_id, &club.site_id)
        .find_map(|one| amount(club, one.terms_on(day)?.price.as_ref()?))
}

/// Refuses to end a membership past its contract.
pub(crate) fn require_none(
    state: &dyn StateRead,
    member_id: &MemberId,
    site_id: &SiteId,
) -> Result<(), Refusal> {
    match at(state, member_id, site_id).find(|one| one.state() == ContractState::Active) {
        Some(one) => Err(precond(reason!("contract.notice", id = one.id))),
        None => Ok(()),
    }
}

fn holds(contract: &Contract) -> Refusal {
    precond(reason!("contract.holds", contract_id = contract.id))
}

/// Refuses another plan or payer than a member's contract names.
pub(crate) fn require_terms(state: &dyn StateRead, membership: &Membership) -> Result<(), Refusal> {
    let differs = |one: &ContractVersion| {
        one.says().plan_id != membership.plan_id() || !membership.payer_id().is_empty()
    };
    let mut all = at(state, &membership.member_id, &membership.site_id);
    all.find(|one| one.current.iter().any(differs))
        .map_or(Ok(()), |one| Err(holds(&one)))
}

/// Refuses a change of the club by which a contract would have other periods, or no price.
pub(crate) fn require_club(
    state: &dyn StateRead,
    before: &Club,
    club: &Club,
) -> Result<(), Refusal> {
    let differs = |one: &ContractVersion| {
        let terms = one.says();
        let months = |club: &Club| club.plan(&terms.plan_id).map(|plan| plan.months);
        months(before) != months(club)
            || terms
                .price
                .iter()
                .any(|price| amount(club, price).is_none())
    };
    let mut all = contracts::of_site(state, &club.site_id).into_iter();
    all.find(|one| {
        one.kind() == ContractKind::Membership && one.binds() && one.agreed().any(differs)
    })
    .map_or(Ok(()), |one| Err(holds(&one)))
}

/// A ban ends the member's contracts with the club at once, and what the club has offered.
pub(crate) fn ban(scope: &mut Scope<'_>, member_id: &MemberId, site_id: &SiteId, today: Day) {
    let why = "The club has ended the membership.";
    let mut all = contracts::of_member(scope, member_id);
    if contracts::LIVE.is_complete(scope) {
        all.extend(contracts::offers(scope, site_id, member_id));
    }
    let all = all.into_iter();
    for mut contract in
        all.filter(|one| one.kind() == ContractKind::Membership && one.site_id == site_id)
    {
        contracts::drop_proposed(scope, &mut contract, why);
        if contract.binds() {
            contract.last_on = today.to_string();
            review::end(scope, &mut contract, why);
        }
        review::review(scope, contract);
    }
}
