//! Describes what an operators' decision would change.

use super::{
    names::{self, Names},
    wallet,
};
use dctrl_proto::v1::{
    Decision, FederationPart, FederationRules, Genesis, MemberChange, MemberStatus, PayoutRules,
    Policy, decision::Kind,
};
use serde::Serialize;
use serde_json::Value;

/// The rules in force: those of the genesis, but for what was decided since.
#[must_use]
pub fn present(rules: &FederationRules, genesis: &Genesis) -> (Policy, PayoutRules) {
    let policy = rules.policy.clone().or_else(|| genesis.policy.clone());
    let payouts = rules.payouts.clone().or_else(|| genesis.payouts.clone());
    (policy.unwrap_or_default(), payouts.unwrap_or_default())
}

/// Who wants it. `name` is that of whoever has proposed it.
#[must_use]
pub fn title(open: &dctrl_proto::v1::OpenDecision, name: &str) -> String {
    match open.decision.as_ref().and_then(|it| it.kind.as_ref()) {
        Some(Kind::Recovery(it)) if it.member_id == open.proposed_by => {
            t!("decisions-asks-for-full-rights", name = name)
        }
        _ => t!("to-do-proposes-decision", name = name),
    }
}

/// Warns the operators that a device of the member has objected to a recovery.
#[must_use]
pub fn dispute(open: &dctrl_proto::v1::OpenDecision) -> Option<String> {
    (open.is_disputed && open.effective_at_ms == 0).then(|| t!("decisions-recovery-disputed"))
}

/// What a decision does, a line for each change.
#[must_use]
pub fn lines(decision: &Decision, rules: &FederationRules, genesis: &Genesis) -> Vec<String> {
    lines_with_names(decision, rules, genesis, &Names::default())
}

/// The same with members' names. They go only where an id stands, because a member could otherwise
/// reword a proposal by having one of its words as their id.
#[must_use]
pub fn lines_with_names(
    decision: &Decision,
    rules: &FederationRules,
    genesis: &Genesis,
    names: &Names,
) -> Vec<String> {
    let (policy, payouts) = present(rules, genesis);
    match &decision.kind {
        None => vec![t!("decisions-nothing-that-this-version")],
        Some(Kind::Policy(new)) => changes("policy", &policy, new),
        Some(Kind::Payouts(new)) => changes("payouts", &payouts, new),
        Some(Kind::Member(change)) => [member(change, names)]
            .into_iter()
            .chain(wallet::shortage(rules, genesis, Some(change)))
            .collect(),
        Some(Kind::Wallet(change)) => wallet::lines(change, rules, genesis),
        Some(Kind::Recovery(it)) => vec![t!(
            "decisions-has-lost-all-keys",
            member = names.of(&it.member_id),
            key = hex::encode(&it.key)
        )],
        Some(Kind::Site(it)) => {
            let (site, operator) = (&it.site_id, names.of(&it.operator_id));
            let moved = it
                .machine_ids
                .iter()
                .map(|id| t!("decisions-machine-stands-at", id = id, site = site));
            [t!(
                "decisions-alone-runs-site-all",
                operator = operator,
                site = site
            )]
            .into_iter()
            .chain(moved)
            .collect()
        }
        Some(Kind::Invitation(it)) => vec![t!(
            "decisions-whoever-gets-proposers-link",
            member = names.of(&it.member_id)
        )],
        Some(Kind::Product(it)) => {
            let product = it.product.clone().unwrap_or_default();
            let price = crate::format::money::price(&product);
            vec![t!(
                "decisions-is-called-and-costs",
                price = price,
                id = product.id,
                name = product.name
            )]
        }
        Some(Kind::Lightning(it)) => {
            let mut named = it.clone();
            named.operator_id = names.of(&it.operator_id).into();
            vec![crate::features::lightning::terms(&named)]
        }
        Some(Kind::Program(it)) => crate::features::program::deploy(it),
        Some(Kind::Partner(it)) => crate::features::partner::agree(it),
        Some(Kind::DebtLimit(it)) => vec![t!(
            "decisions-limit-on-what-may",
            operator = crate::features::cover::debtor(names, &it.operator_id),
            sats_max = crate::format::money::sats(it.sats_max)
        )],
        Some(Kind::Release(it)) => {
            let (who, site, home) = (names.of(&it.member_id), &it.site_id, &it.home_site_id);
            let ends = t!("decisions-is-released-from-their", who = who, site = site);
            let moves =
                (!home.is_empty()).then(|| t!("decisions-becomes-home-of", home = home, who = who));
            [ends, t!("decisions-release-can-reach-further")]
                .into_iter()
                .chain(moves)
                .collect()
        }
        Some(Kind::Resume(it)) => vec![t!("decisions-go-on", part = part_name(it.part()))],
    }
}

/// What can be paused, as commands and payloads name it.
#[must_use]
pub fn part(part: FederationPart) -> &'static str {
    match part {
        FederationPart::Sales => "sales",
        FederationPart::Payouts => "payouts",
        FederationPart::SignIns => "sign-ins",
        FederationPart::Unspecified => "all things",
    }
}

/// The translated name of a part of the federation, for use in a sentence.
#[must_use]
pub fn part_name(part: FederationPart) -> String {
    match part {
        FederationPart::Sales => t!("decisions-sales"),
        FederationPart::Payouts => t!("decisions-payouts"),
        FederationPart::SignIns => t!("decisions-sign-ins"),
        FederationPart::Unspecified => t!("decisions-all-things"),
    }
}

fn member(change: &MemberChange, known: &Names) -> String {
    let mut parts = Vec::new();
    if !change.name.is_empty() {
        parts.push(t!("decisions-is-called", name = change.name));
    }
    if !change.roles.is_empty() {
        parts.push(t!(
            "decisions-has-exactly-these-roles",
            roles = names::roles(&change.roles).join(", ")
        ));
    }
    if change.status() != MemberStatus::Unspecified {
        let status = crate::text::name_of("status-member", change.status().as_str_name());
        parts.push(t!("decisions-is", status = status));
    }
    if !change.key.is_empty() {
        parts.push(t!(
            "decisions-signs-with-only",
            key = hex::encode(&change.key)
        ));
    }
    format!("{} {}", known.of(&change.member_id), parts.join(", "))
}

/// Each field that differs, as `policy.quote_ms: 900000 → 600000`.
#[must_use]
pub fn changes<T: Serialize>(at: &str, old: &T, new: &T) -> Vec<String> {
    let value = |it| serde_json::to_value(it).unwrap_or_default();
    let mut lines = Vec::new();
    differences(at, &value(old), &value(new), &mut lines);
    lines
}

fn differences(at: &str, old: &Value, new: &Value, lines: &mut Vec<String>) {
    match (old, new) {
        _ if old == new => {}
        (Value::Object(before), Value::Object(after)) => {
            for (name, value) in after {
                let old = before.get(name).unwrap_or(&Value::Null);
                differences(&format!("{at}.{name}"), old, value, lines);
            }
        }
        (Value::Array(before), Value::Array(after)) if before.len() == after.len() => {
            for (number, (old, new)) in before.iter().zip(after).enumerate() {
                differences(&format!("{at}[{number}]"), old, new, lines);
            }
        }
        _ => lines.push(format!("{at}: {old} → {new}")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use dctrl_proto::v1::{PayoutTier, Sats};

    #[test]
    fn a_decision_names_what_it_changes_and_nothing_else() {
        let tier = |approvals| PayoutTier {
            sats_max: Sats(100),
            approvals,
            delay_ms: 0,
        };
        let old = PayoutRules {
            tiers: vec![tier(1)],
            day_sats_max: Sats(7),
            ..PayoutRules::default()
        };
        let new = PayoutRules {
            tiers: vec![tier(2)],
            day_sats_max: Sats(5),
            ..PayoutRules::default()
        };
        let genesis = Genesis {
            payouts: Some(old),
            ..Genesis::default()
        };
        let decision = Decision {
            kind: Some(Kind::Payouts(new)),
            ..Decision::default()
        };
        let lines = lines(&decision, &FederationRules::default(), &genesis);
        assert_eq!(
            lines,
            [
                "payouts.day_sats_max: 7 → 5",
                "payouts.tiers[0].approvals: 1 → 2"
            ]
        );
    }
}
