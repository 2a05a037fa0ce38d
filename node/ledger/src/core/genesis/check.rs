//! Validates a genesis, and reports every problem together with its field.

use std::collections::BTreeMap;

use dctrl_proto::protocol_version::NEWEST;
use dctrl_proto::refusal::Reason;
use dctrl_proto::v1::{Consensus, Genesis, Policy, Refusal};

use crate::core::money::{SATS_MAX, UNDERPAID_BPS_MAX};
use crate::core::refuse::invalid;
use crate::core::{address, feature, ids};

/// Most rows of one kind that a genesis may bring.
const ROWS_MAX: usize = 10_000;

/// The problems found so far.
#[derive(Default)]
pub(crate) struct Problems(Vec<Refusal>);

impl Problems {
    pub(crate) fn take(&mut self, result: Result<(), Refusal>) {
        self.0.extend(result.err());
    }

    pub(crate) fn extend(&mut self, found: Vec<Refusal>) {
        self.0.extend(found);
    }

    pub(crate) fn add(&mut self, field: impl Into<String>, reason: Reason) {
        self.0.push(invalid(field, reason));
    }

    /// Reports a problem if a list is too long.
    pub(crate) fn size(&mut self, field: &str, rows: usize) {
        if rows > ROWS_MAX {
            self.add(field, reason!("genesis.size", max = ROWS_MAX));
        }
    }
}

/// Tracks values that must be unique, and where each was first used.
#[derive(Default)]
pub(crate) struct Unique<'g>(BTreeMap<&'g [u8], String>);

impl<'g> Unique<'g> {
    /// Records a value. A duplicate is refused with the location of its first use.
    pub(crate) fn claim(&mut self, rule: &str, value: &'g [u8], at: String) -> Result<(), Refusal> {
        if let Some(first) = self.0.get(value) {
            return Err(invalid(at, reason!("genesis.duplicate", first)).with_rule(rule));
        }
        self.0.insert(value, at);
        Ok(())
    }
}

pub(super) fn check(genesis: &Genesis) -> Result<(), Vec<Refusal>> {
    let mut problems = Problems::default();
    problems.take(ids::text("name", &genesis.name));
    if genesis.has_wallet() {
        problems.take(ids::bytes32(
            "chain_genesis_hash",
            &genesis.chain_genesis_hash,
        ));
        problems.take(address::network(genesis).map(drop));
        problems.extend(address::check(genesis).err().unwrap_or_default());
    } else if genesis.payouts.is_some()
        || !genesis.network.is_empty()
        || !genesis.chain_genesis_hash.is_empty()
    {
        problems.add("descriptor", reason!("genesis.descriptor/left_out"));
    }
    for feature in feature::of(genesis.rules) {
        (feature.check)(genesis, &mut problems);
    }
    keys(genesis, &mut problems);
    if genesis.rules > NEWEST {
        problems.add("rules", reason!("genesis.rules", newest = NEWEST));
    }
    if let Some(consensus) = &genesis.consensus {
        check_consensus(consensus, &mut problems);
    }
    match &genesis.policy {
        Some(policy) => check_policy(policy, &mut problems),
        None => problems.add("policy", reason!("genesis.policy")),
    }
    if problems.0.is_empty() {
        Ok(())
    } else {
        Err(problems.0)
    }
}

fn check_consensus(consensus: &Consensus, problems: &mut Problems) {
    let Consensus {
        profile,
        order,
        coin_frequency,
        ..
    } = consensus;
    if !["", "layered", "classic"].contains(&profile.as_str()) {
        problems.add("consensus.profile", reason!("genesis.profile"));
    }
    if !["", "received", "direct"].contains(&order.as_str()) {
        problems.add("consensus.order", reason!("genesis.order"));
    }
    // Consensus needs two ordinary steps between coin tosses to reach a decision.
    if *coin_frequency != 0 && !(3..=64).contains(coin_frequency) {
        problems.add("consensus.coin_frequency", reason!("genesis.coin"));
    }
}

/// No key may serve two principals.
fn keys(genesis: &Genesis, problems: &mut Problems) {
    let mut keys = Unique::default();
    let mut curve_keys = Unique::default();
    for (index, node) in genesis.nodes.iter().enumerate() {
        let at = format!("nodes[{index}]");
        problems.take(keys.claim("genesis.duplicate", &node.key, format!("{at}.key")));
        let field = format!("{at}.curve_key");
        problems.take(curve_keys.claim("genesis.duplicate", &node.curve_key, field));
    }
    for (index, machine) in genesis.machines.iter().enumerate() {
        let at = format!("machines[{index}]");
        problems.take(keys.claim("genesis.duplicate", &machine.key, format!("{at}.key")));
        let field = format!("{at}.curve_key");
        problems.take(curve_keys.claim("genesis.duplicate", &machine.curve_key, field));
    }
    for (index, member) in genesis.members.iter().enumerate() {
        let field = format!("members[{index}].key");
        problems.take(keys.claim("genesis.duplicate", &member.key, field));
    }
}

/// Checks the policy's money limits. None may exceed the total supply of bitcoin.
fn check_money(policy: &Policy, problems: &mut Problems) {
    let money = policy.money.clone().unwrap_or_default();
    if money.underpaid_bps_max > UNDERPAID_BPS_MAX {
        problems.add(
            "policy.money.underpaid_bps_max",
            reason!("policy.underpaid", max = UNDERPAID_BPS_MAX),
        );
    }
    for (field, sats) in [
        ("credit_sats_max", money.credit_sats_max),
        ("cash_sats_max", money.cash_sats_max),
        ("cash_day_sats_max", money.cash_day_sats_max),
        ("held_day_sats_max", money.held_day_sats_max),
        ("debt_sats_max", money.debt_sats_max),
        ("zero_conf_hour_sats_max", money.zero_conf_hour_sats_max),
    ] {
        if sats.is_some_and(|sats| sats > SATS_MAX) {
            problems.add(format!("policy.money.{field}"), reason!("policy.sats"));
        }
    }
    if money.held_ms == Some(0) {
        problems.add("policy.money.held_ms", reason!("policy.positive"));
    }
}

/// Validates a new policy and returns its problems.
pub(crate) fn policy(policy: &Policy) -> Vec<Refusal> {
    let mut problems = Problems::default();
    check_policy(policy, &mut problems);
    problems.0
}

fn check_policy(policy: &Policy, problems: &mut Problems) {
    for (field, value) in [
        ("quote_ms", policy.quote_ms),
        ("order_ms", policy.order_ms),
        ("heartbeat_ms_max", policy.heartbeat_ms_max),
        ("price_age_ms_max", policy.price_age_ms_max),
        ("final_depth", policy.final_depth),
    ] {
        if value == 0 {
            problems.add(format!("policy.{field}"), reason!("policy.positive"));
        }
    }
    check_money(policy, problems);
    if policy.depths.is_empty() {
        problems.add("policy.depths", reason!("policy.depths/empty"));
    }
    for (index, rule) in policy.depths.iter().enumerate() {
        let at = format!("policy.depths[{index}]");
        if !(1..=policy.final_depth).contains(&rule.confirmations) {
            problems.add(
                format!("{at}.confirmations"),
                reason!("policy.depths/confirmations"),
            );
        }
        if index > 0 && policy.depths[index - 1].sats_max >= rule.sats_max {
            problems.add(format!("{at}.sats_max"), reason!("policy.depths/order"));
        }
    }
}
