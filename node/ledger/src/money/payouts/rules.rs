//! The rules of the genesis: who may pay out how much to whom.

use std::collections::BTreeSet;

use dctrl_proto::action::Role;
use dctrl_proto::refusal::Reason;
use dctrl_proto::v1::{
    AllowedAddress, Copayer, FederationPart, Genesis, MemberStatus, Payout, PayoutMeta,
    PayoutRecipient, PayoutRules, PayoutSpent, PayoutState, PayoutTier, Refusal, Sats,
};
use dctrl_wallet::Wallet;

use super::source::Source;
use super::{OPEN_MAX, RECIPIENTS_MAX, UNAPPROVED_PER_MEMBER_MAX, is_over, keep};
use crate::StateRead;
use crate::core::caller::Caller;
use crate::core::money::SATS_MAX;
use crate::core::refuse::{denied, ensure, exhausted, invalid, precond};
use crate::core::scope::{Scope, View};
use crate::core::{address, decided, tables};
use crate::identity::{members, responsibility};
use crate::money::payouts::{keys, shares};

/// The time over which a day's limit counts.
const DAY_MS: u64 = 24 * 60 * 60 * 1000;
/// Payouts that a day's limit remembers.
const DAY_ROWS_MAX: usize = 1_000;
/// Longest times in the rules: a year.
const TIME_MS_MAX: u64 = 365 * DAY_MS;

/// The rules; if the genesis has none, they allow nothing.
pub(crate) fn rules(genesis: &Genesis) -> PayoutRules {
    genesis.payouts.clone().unwrap_or_default()
}

/// Those who sign a payout: the copayers of the wallet whose coins it spends.
pub(super) fn signing(rules: &PayoutRules, payout: &Payout) -> Vec<Copayer> {
    payout.former_copayers().unwrap_or(&rules.copayers).to_vec()
}

/// What is wrong with a genesis's rules.
pub(crate) fn check_rules(genesis: &Genesis, wallet: &Wallet) -> Vec<Refusal> {
    let Some(rules) = &genesis.payouts else {
        return Vec::new();
    };
    let wrong = |field: &str, reason: Reason| invalid(format!("payouts.{field}"), reason);
    let mut problems = check_copayers(genesis, rules, wallet);
    problems.extend(shares::check(genesis));
    let ascending = rules
        .tiers
        .windows(2)
        .all(|pair| pair[0].sats_max < pair[1].sats_max);
    let reachable = |tier: &PayoutTier| {
        let approvals = usize::try_from(tier.approvals).unwrap_or(usize::MAX);
        (1..=rules.copayers.len()).contains(&approvals) && tier.delay_ms <= TIME_MS_MAX
    };
    let fees = (1..=rules.fee_rate_max).contains(&rules.fee_rate_min);
    let times =
        (1..=TIME_MS_MAX).contains(&rules.proposal_ms) && rules.allow_delay_ms <= TIME_MS_MAX;
    for (holds, field, reason) in [
        (
            wallet.has_change(),
            "copayers",
            reason!("payout.rules/change"),
        ),
        (
            rules.copayers.len() > 1,
            "copayers",
            reason!("payout.rules/copayers"),
        ),
        (
            !rules.tiers.is_empty() && ascending,
            "tiers",
            reason!("payout.rules/tiers"),
        ),
        (
            rules.tiers.iter().all(reachable),
            "tiers",
            reason!("payout.rules/approvals"),
        ),
        (fees, "fee_rate_min", reason!("payout.rules/fee_rates")),
        (
            rules.fee_sats_max <= SATS_MAX,
            "fee_sats_max",
            reason!("payout.rules/amount"),
        ),
        (
            rules.day_sats_max <= SATS_MAX,
            "day_sats_max",
            reason!("payout.rules/amount"),
        ),
        (times, "proposal_ms", reason!("payout.rules/times")),
    ] {
        if !holds {
            problems.push(wrong(field, reason));
        }
    }
    problems
}

fn check_copayers(genesis: &Genesis, rules: &PayoutRules, wallet: &Wallet) -> Vec<Refusal> {
    let mut problems = Vec::new();
    let mut members = BTreeSet::new();
    let mut prints = BTreeSet::new();
    for (index, copayer) in rules.copayers.iter().enumerate() {
        let at = format!("payouts.copayers[{index}]");
        let is_copayer = genesis.members.iter().any(|member| {
            member.id == copayer.member_id && member.roles.iter().any(|role| role == "copayer")
        });
        if !is_copayer || !members.insert(&copayer.member_id) {
            problems.push(invalid(
                format!("{at}.member_id"),
                reason!("payout.rules/copayer"),
            ));
        }
        let of_wallet =
            |key: &&dctrl_wallet::Key| key.fingerprint.as_bytes()[..] == copayer.fingerprint[..];
        let once = wallet.keys().iter().filter(of_wallet).count() == 1;
        if !once || !prints.insert(&copayer.fingerprint) {
            problems.push(invalid(
                format!("{at}.fingerprint"),
                reason!("payout.rules/fingerprint"),
            ));
        }
    }
    if rules.copayers.len() != wallet.keys().len() {
        problems.push(invalid(
            "payouts.copayers",
            reason!("payout.rules/unassigned_key"),
        ));
    }
    problems
}

/// Refuses whoever is no copayer by the rules, under the key that stands there: by the rules
/// of the first release one operator alone can change a member's key or role, and must not
/// be able to approve alone.
pub(crate) fn require_approver(view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
    let member = caller.member.as_ref();
    let holds = member.is_some_and(|member| {
        let listed = rules(view.genesis)
            .copayers
            .iter()
            .any(|one| one.member_id == member.id);
        let same_key = view
            .genesis
            .members
            .iter()
            .any(|one| one.id == member.id && one.key == member.key);
        listed && same_key && member.status() == MemberStatus::Active
    });
    ensure(holds && caller.has(Role::Copayer), || {
        denied(reason!("payout.copayer"))
    })
}

/// Whether coins may be made one; the lowest tier, since nobody is paid.
pub(crate) fn require_consolidation(
    view: &View<'_>,
    caller: &Caller,
) -> Result<PayoutTier, Refusal> {
    let lowest = rules(view.genesis).tiers.first().copied();
    let tier = lowest.ok_or_else(no_rules)?;
    require_room(view, caller)?;
    Ok(tier)
}

/// Whether this may be proposed; the tier of its amount.
pub(crate) fn require_proposal(
    view: &View<'_>,
    caller: &Caller,
    source: &Source,
) -> Result<PayoutTier, Refusal> {
    let rules = rules(view.genesis);
    ensure(!rules.tiers.is_empty(), no_rules)?;
    let recipients = &source.recipients;
    ensure((1..=RECIPIENTS_MAX).contains(&recipients.len()), || {
        invalid(
            "recipients",
            reason!("payout.recipients", max = RECIPIENTS_MAX),
        )
    })?;
    for (index, one) in recipients.iter().enumerate() {
        let field = format!("recipients[{index}].address");
        let listed = rules.allow_list && source.is_typed();
        require_payable(view, listed, &field, &one.address)?;
    }
    let sats = amount(recipients)?;
    let tier = rules.tiers.iter().find(|tier| sats <= tier.sats_max);
    let tier = tier.ok_or_else(|| {
        let most = most(&rules);
        precond(reason!("payout.tier", sats, most))
    })?;
    let today: Sats = day(view).iter().map(|one| one.sats).sum();
    ensure(today.saturating_add(sats) <= rules.day_sats_max, || {
        let most = rules.day_sats_max;
        precond(reason!("payout.day", today, most))
    })?;
    require_room(view, caller)?;
    Ok(*tier)
}

fn no_rules() -> Refusal {
    precond(reason!("payout.rules/none"))
}

/// What recipients get together.
fn amount(recipients: &[PayoutRecipient]) -> Result<Sats, Refusal> {
    let amounts = recipients.iter().map(|one| one.amount_sats);
    amounts
        .clone()
        .try_fold(Sats::ZERO, Sats::checked_add)
        .filter(|sats| *sats <= SATS_MAX && amounts.min().unwrap_or(Sats::ZERO) > Sats::ZERO)
        .ok_or_else(|| invalid("recipients", reason!("payout.amount")))
}

fn require_payable(
    view: &View<'_>,
    listed: bool,
    field: &str,
    address: &str,
) -> Result<(), Refusal> {
    let network = address::network(view.genesis)?;
    address::script(address, network, "payout.address", field)?;
    if !listed {
        return Ok(());
    }
    let row: Option<AllowedAddress> = tables::read(view.state, &keys::payout_allowed(address));
    let row = row.ok_or_else(|| precond(reason!("payout.allow_list/recipient", address)))?;
    ensure(row.usable_from_ms <= view.time_ms, || {
        let wait_ms = row.usable_from_ms - view.time_ms;
        precond(reason!("payout.allow_delay", address, wait_ms))
    })
}

/// Refuses more open payouts than there may be.
pub(crate) fn require_room(view: &View<'_>, caller: &Caller) -> Result<(), Refusal> {
    let open = view.state.scan(keys::PAYOUTS_OPEN, None, OPEN_MAX);
    let own = caller.member.as_ref().map(|member| member.id.as_str());
    let unapproved = open.iter().filter(|(key, _)| {
        let id = String::from_utf8_lossy(&key[keys::PAYOUTS_OPEN.len()..]);
        let payout = tables::must(keep::find(view.state, &id));
        payout.state() == PayoutState::Proposed && Some(payout.creator.as_str()) == own
    });
    let unapproved = unapproved.count();
    ensure(
        open.len() < OPEN_MAX && unapproved < UNAPPROVED_PER_MEMBER_MAX,
        || exhausted(reason!("payout.open", count = open.len(), unapproved)),
    )
}

/// What may still be proposed now, in one payout.
pub(crate) fn left(view: &View<'_>) -> Sats {
    let rules = rules(view.genesis);
    let today: Sats = day(view).iter().map(|one| one.sats).sum();
    rules.day_sats_max.saturating_sub(today).min(most(&rules))
}

/// The largest payout that the tiers allow.
pub(crate) fn most(rules: &PayoutRules) -> Sats {
    rules.tiers.last().map_or(Sats::ZERO, |tier| tier.sats_max)
}

/// Refuses whoever has neither proposed a payout nor is an operator: another
/// transaction voids the signatures on the one before, which is not sent again
/// either, and a single copayer must not hold up what enough others want.
pub(crate) fn require_own(
    view: &View<'_>,
    payout: &Payout,
    caller: &Caller,
) -> Result<(), Refusal> {
    let member = caller.member.as_ref();
    let own = member.is_some_and(|one| one.id == payout.creator);
    ensure(own || caller.has(Role::Operator), || {
        denied(reason!("payout.creator"))
    })?;
    // Otherwise one operator could stop every refund, for ever.
    let is_of_peer = !own
        && responsibility::is_enforced(view)
        && members::find(view.state, &payout.creator).is_some_and(|it| members::is_operator(&it));
    let is_paused = decided::require_running(view, FederationPart::Payouts).is_err();
    ensure(!is_of_peer || is_paused, || {
        denied(reason!("payout.peer", creator = payout.creator))
    })
}

/// What was proposed within 24 hours.
fn day(view: &View<'_>) -> Vec<PayoutSpent> {
    let meta = counters(view.state);
    let since_ms = view.time_ms.saturating_sub(DAY_MS);
    let recent = |one: &PayoutSpent| one.at_ms > since_ms;
    meta.day.into_iter().filter(recent).collect()
}

/// Takes the next index for change; none is ever taken twice.
pub(super) fn take_change_index(scope: &mut Scope<'_>) {
    let mut meta = counters(scope);
    meta.next_change_index += 1;
    scope.put(keys::PAYOUT_META.to_vec(), &meta);
}

/// Counts a new payout, and takes its index for change.
pub(crate) fn take_day(scope: &mut Scope<'_>, payout: &Payout) {
    let mut meta = counters(scope);
    meta.day = day(&scope.view());
    // What pays nobody must not push out what counts.
    if payout.amount_sats > Sats::ZERO {
        meta.day.push(PayoutSpent {
            payout_id: payout.id.clone(),
            at_ms: payout.proposed_at_ms,
            sats: payout.amount_sats,
        });
    }
    let surplus = meta.day.len().saturating_sub(DAY_ROWS_MAX);
    meta.day.drain(..surplus);
    scope.put(keys::PAYOUT_META.to_vec(), &meta);
    take_change_index(scope);
}

/// A payout that came to nothing does not count.
pub(super) fn give_back_day(scope: &mut Scope<'_>, payout: &Payout) {
    development_assert!(!is_over(payout));
    let mut meta = counters(scope);
    meta.day.retain(|one| one.payout_id != payout.id);
    scope.put(keys::PAYOUT_META.to_vec(), &meta);
}

/// Passes the change addresses that lost blocks may have used.
pub(super) fn skip_change_addresses(scope: &mut Scope<'_>) {
    const SKIPPED: usize = 20;
    if scope.view().genesis.has_wallet() {
        (0..SKIPPED).for_each(|_| take_change_index(scope));
    }
}

/// The counters of payouts, which are all zero before the first one.
pub(crate) fn counters(state: &dyn StateRead) -> PayoutMeta {
    tables::read(state, keys::PAYOUT_META).unwrap_or_default()
}
