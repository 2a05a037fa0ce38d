//! Validates a genesis, and reports every problem together with its field.

use std::collections::BTreeMap;

use dctrl_proto::protocol_version::NEWEST;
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

    pub(crate) fn add(&mut self, rule: &str, field: impl Into<String>, message: impl Into<String>) {
        self.0.push(invalid(rule, field, message));
    }

    /// Reports a problem if a list is too long.
    pub(crate) fn size(&mut self, field: &str, rows: usize) {
        if rows > ROWS_MAX {
            self.add("genesis.size", field, format!("More than {ROWS_MAX} rows."));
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
            let message = format!("The same stands at {first}.");
            return Err(invalid(rule, at, message));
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
        let message =
            "Without a descriptor, leave out network, chain_genesis_hash and payouts too.";
        problems.add("genesis.descriptor", "descriptor", message);
    }
    for feature in feature::of(genesis.rules) {
        (feature.check)(genesis, &mut problems);
    }
    keys(genesis, &mut problems);
    if genesis.rules > NEWEST {
        let message =
            format!("This program knows the rules up to number {NEWEST}: install a newer one.");
        problems.add("genesis.rules", "rules", message);
    }
    if let Some(consensus) = &genesis.consensus {
        check_consensus(consensus, &mut problems);
    }
    match &genesis.policy {
        Some(policy) => check_policy(policy, &mut problems),
        None => problems.add("genesis.policy", "policy", "The policy is missing."),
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
        let message = "The profile is layered or classic.";
        problems.add("genesis.profile", "consensus.profile", message);
    }
    if !["", "received", "direct"].contains(&order.as_str()) {
        let message = "The order is received or direct.";
        problems.add("genesis.order", "consensus.order", message);
    }
    // Consensus needs two ordinary steps between coin tosses to reach a decision.
    if *coin_frequency != 0 && !(3..=64).contains(coin_frequency) {
        let message = "The coin is tossed every 3 to 64 steps.";
        problems.add("genesis.coin", "consensus.coin_frequency", message);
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
        let message = format!("At most {UNDERPAID_BPS_MAX} basis points may be missing.");
        problems.add(
            "policy.underpaid",
            "policy.money.underpaid_bps_max",
            message,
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
            let message = "That is more than there will ever be.";
            problems.add("policy.sats", format!("policy.money.{field}"), message);
        }
    }
    if money.held_ms == Some(0) {
        let message = "Must be more than 0.";
        problems.add("policy.positive", "policy.money.held_ms", message);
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
            let message = "Must be more than 0.";
            problems.add("policy.positive", format!("policy.{field}"), message);
        }
    }
    check_money(policy, problems);
    if policy.depths.is_empty() {
        problems.add(
            "policy.depths",
            "policy.depths",
            "At least one row is needed.",
        );
    }
    for (index, rule) in policy.depths.iter().enumerate() {
        let at = format!("policy.depths[{index}]");
        if !(1..=policy.final_depth).contains(&rule.confirmations) {
            let message = "Confirmations are 1 to the final depth.";
            problems.add("policy.depths", format!("{at}.confirmations"), message);
        }
        if index > 0 && policy.depths[index - 1].sats_max >= rule.sats_max {
            let message = "Amounts must ascend.";
            problems.add("policy.depths", format!("{at}.sats_max"), message);
        }
    }
}
