//! Which terms a contract can have.

use dctrl_proto::calendar::Day;
use dctrl_proto::contract::WHOLE;
use dctrl_proto::refusal::Reason;
use dctrl_proto::v1::{Contract, ContractKind, ContractTerms, MemberId, MemberStatus, Refusal};
use dctrl_wallet::parse_address;

use crate::club::contracts::{self, keys, membership};
use crate::core::refuse::{ensure, invalid};
use crate::core::scope::View;
use crate::core::{address, ids};
use crate::identity::sites::reserved;
use crate::identity::{machine_records, members};
use crate::money::exchange_rates::costs;
use crate::money::payouts::shares::SHARES_MAX;

const TEXT_BYTES_MAX: usize = 24 << 10;

pub(super) fn rule(holds: bool, field: &str, reason: Reason) -> Result<(), Refusal> {
    ensure(holds, || invalid(format!("terms.{field}"), reason))
}

/// Whether they are right in themselves.
pub(super) fn check(terms: &ContractTerms) -> Result<(), Refusal> {
    ids::name("terms.title", &terms.title)?;
    ids::prose("terms.text", &terms.text, TEXT_BYTES_MAX)?;
    ids::text("terms.site_id", &terms.site_id)?;
    ids::day_or_none("terms.starts_on", &terms.starts_on)?;
    ids::day_or_none("terms.ends_on", &terms.ends_on)?;
    rule(
        terms.term_months <= 120,
        "term_months",
        reason!("contract.terms/least_term"),
    )?;
    rule(
        terms.notice_days <= 366,
        "notice_days",
        reason!("contract.terms/notice"),
    )?;
    let kind = terms.kind();
    rule(
        kind != ContractKind::Unspecified,
        "kind",
        reason!("contract.terms/kind"),
    )?;
    let [joins, hosts, shares] = [
        ContractKind::Membership,
        ContractKind::Hosting,
        ContractKind::RevenueShare,
    ]
    .map(|one| one == kind);
    for (field, is_given, belongs) in [
        ("member_id", !terms.member_id.is_empty(), !shares),
        ("price", terms.price.is_some(), !shares),
        ("plan_id", !terms.plan_id.is_empty(), joins),
        ("machine_id", !terms.machine_id.is_empty(), hosts),
        ("shares", !terms.shares.is_empty(), shares),
        ("budget_per_mille", terms.budget_per_mille > 0, shares),
        (
            "federation_per_mille",
            terms.federation_per_mille > 0,
            shares,
        ),
    ] {
        rule(
            belongs || !is_given,
            field,
            reason!("contract.terms/not_for_kind", kind = kind.words()),
        )?;
    }
    if shares {
        return check_shares(terms);
    }
    ids::id("terms.member_id", &terms.member_id)?;
    ids::id_or_none("terms.machine_id", &terms.machine_id)?;
    ids::id_or_none("terms.plan_id", &terms.plan_id)?;
    let price = costs::check("terms.price", terms.price.as_ref())?;
    rule(
        costs::units(price) <= costs::MONTH_MAX,
        "price",
        reason!("contract.terms/amount"),
    )
}

fn check_shares(terms: &ContractTerms) -> Result<(), Refusal> {
    rule(
        terms.shares.len() <= SHARES_MAX,
        "shares",
        reason!("contract.terms/shares", max = SHARES_MAX),
    )?;
    for (at, share) in terms.shares.iter().enumerate() {
        ids::id(&format!("terms.shares[{at}].member_id"), &share.member_id)?;
        let twice = terms.shares[..at]
            .iter()
            .any(|one| one.member_id == share.member_id);
        rule(
            !twice,
            &format!("shares[{at}].member_id"),
            reason!("contract.terms/duplicate"),
        )?;
        rule(
            share.per_mille > 0,
            &format!("shares[{at}].per_mille"),
            reason!("contract.terms/zero_share"),
        )?;
    }
    let parts = terms.shares.iter().map(|one| one.per_mille);
    let sum: u64 = parts
        .chain([terms.budget_per_mille, terms.federation_per_mille])
        .map(u64::from)
        .sum();
    ensure(sum == u64::from(WHOLE), || {
        let (whole, tenth) = (sum / 10, sum % 10);
        invalid("terms.shares", reason!("contract.shares", whole, tenth))
    })
}

/// Whether the state allows them for this contract, from this day on.
pub(super) fn require(
    view: &View<'_>,
    contract: &Contract,
    terms: &ContractTerms,
    from: Day,
) -> Result<(), Refusal> {
    let state = view.state;
    rule(
        reserved::holder(view, &terms.site_id).is_none(),
        "site_id",
        reason!("contract.terms/removed_site"),
    )?;
    let is_member = |id: &MemberId| {
        members::find(state, id).is_some_and(|one| one.status() != MemberStatus::Left)
    };
    let party = |id: &MemberId, field: String| {
        ensure(is_member(id), || {
            invalid(field, reason!("contract.party/unknown", id))
        })
    };
    for (at, share) in terms.shares.iter().enumerate() {
        party(&share.member_id, format!("terms.shares[{at}].member_id"))?;
        let payable = if view.genesis.has_wallet() {
            parse_address(&share.address, address::network(view.genesis)?).is_ok()
        } else {
            share.address.is_empty()
        };
        rule(
            payable,
            &format!("shares[{at}].address"),
            reason!("contract.terms/address"),
        )?;
    }
    if let Some(price) = &terms.price {
        party(&terms.member_id, "terms.member_id".to_owned())?;
        costs::require_known(state, "terms.price", price)?;
    }
    let stands_there = || {
        machine_records::find(state, &terms.machine_id).is_ok_and(|one| one.site == terms.site_id)
    };
    rule(
        terms.machine_id.is_empty() || stands_there(),
        "machine_id",
        reason!("contract.terms/machine"),
    )?;
    let has_site = || crate::identity::sites::find(state, &terms.site_id).is_some();
    rule(
        terms.budget_per_mille == 0 || has_site(),
        "budget_per_mille",
        reason!("contract.terms/budget"),
    )?;
    if terms.kind() == ContractKind::Membership {
        membership::require(state, terms)?;
    }
    if terms.kind() == ContractKind::RevenueShare && !contract.binds() {
        contracts::reach::require_parties_above(view, terms)?;
    }
    let from = from.to_string();
    rule(
        terms.ends_on.is_empty() || from <= terms.ends_on,
        "ends_on",
        reason!("contract.terms/end", from),
    )?;
    let follows = contract.reaches(&crate::club::dues::day(&from).plus(-1).to_string());
    rule(
        follows,
        "starts_on",
        reason!("contract.terms/gap", last_on = contract.last_on),
    )?;
    require_alone(view, contract, terms, &from)
}

/// Refuses terms that hold on a day on which those of a rival do.
fn require_alone(
    view: &View<'_>,
    contract: &Contract,
    terms: &ContractTerms,
    from: &str,
) -> Result<(), Refusal> {
    let rivals = keys::rivals(terms).map(|index| contracts::listed(view.state, &index));
    let overlaps = |one: &Contract| {
        one.id != contract.id
            && one.reaches(from)
            && (terms.ends_on.is_empty() || one.first_on <= terms.ends_on)
    };
    let Some(rival) = rivals.unwrap_or_default().into_iter().find(overlaps) else {
        return Ok(());
    };
    // That of another site is not this one's to know.
    let reason = match rival.site_id == terms.site_id {
        true => reason!("contract.overlap/same_site", id = rival.id),
        false => reason!("contract.overlap/other_site"),
    };
    Err(invalid("terms.starts_on", reason))
}

/// The first day of terms that are agreed today.
pub(super) fn first_day(terms: &ContractTerms, today: Day) -> Day {
    Day::parse(&terms.starts_on).map_or(today, |day| day.max(today))
}
