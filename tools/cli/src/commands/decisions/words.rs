//! Decisions in words: what is proposed, and what it would change.

use dctrl_proto::v1::{DecisionChanged, FederationRules, Genesis, OpenDecision};
use dctrl_ui::{
    features::decisions::{changes, lines, part, present},
    terminal::{
        safe::printable,
        text::{or_dash, short_text, time, words},
    },
};

use super::Known;

/// Everything that there is to know.
pub(super) fn list(known: &Known, genesis: &Genesis) -> String {
    let rules = &known.rules;
    let mut text = String::new();
    for pause in &rules.paused {
        let line = format!(
            "{} are paused since {} by {}: {}",
            part(pause.part()),
            time(pause.time_ms),
            pause.by,
            pause.reason
        );
        text += &(printable(&line) + "\n");
    }
    for one in &known.open {
        text += &open(one, rules, genesis);
    }
    if known.open.is_empty() {
        text += "nothing waits for approvals\n";
    }
    let founded = (
        genesis.policy.clone().unwrap_or_default(),
        genesis.payouts.clone().unwrap_or_default(),
    );
    let now = present(rules, genesis);
    let policy = changes("policy", &founded.0, &now.0);
    let payouts = changes("payouts", &founded.1, &now.1);
    for (since, lines) in [
        (rules.policy_since_height, policy),
        (rules.payouts_since_height, payouts),
    ] {
        if since > 0 && !lines.is_empty() {
            let lines = indented(&lines);
            text += &format!("since height {since}, in place of the genesis:\n{lines}");
        }
    }
    text
}

/// One proposal, with what it would change.
pub(super) fn open(open: &OpenDecision, rules: &FederationRules, genesis: &Genesis) -> String {
    let decision = open.decision.clone().unwrap_or_default();
    let approved: Vec<&str> = open
        .approvals
        .iter()
        .map(|one| one.member_id.as_str())
        .collect();
    let waits = match open.effective_at_ms {
        0 => format!("until {}", time(decision.expires_at_ms)),
        at_ms => format!(
            "in force from {} on, unless the member objects",
            time(at_ms)
        ),
    };
    format!(
        "proposal {}\n{}    reason {}; approved by {}; {waits}\n",
        printable(&open.id),
        indented(&lines(&decision, rules, genesis))
            + &indented(dctrl_ui::features::decisions::dispute(open).as_slice()),
        printable(or_dash(&decision.reason)),
        printable(&approved.join(", ")),
    )
}

/// A line for each change.
fn indented(lines: &[String]) -> String {
    let line = |line: &String| format!("    {}\n", printable(line));
    lines.iter().map(line).collect()
}

/// How a decision stands, in one line.
pub(crate) fn event(event: &DecisionChanged) -> String {
    let open = event.decision.clone().unwrap_or_default();
    let state = event.state().as_str_name();
    format!(
        "proposal {} {}, {} approvals {}",
        short_text(&open.id),
        words(state.trim_start_matches("PROPOSAL_STATE_")),
        open.approvals.len(),
        event.detail
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use dctrl_proto::v1::{Decision, DecisionApproval, PayoutTier, Sats, decision::Kind};

    fn genesis() -> Genesis {
        Genesis {
            policy: Some(dctrl_proto::genesis::standard_policy()),
            payouts: Some(dctrl_ui::features::wallet::standard_rules(Vec::new())),
            ..Genesis::default()
        }
    }

    #[test]
    fn a_proposal_names_what_it_changes_and_nothing_else() {
        let genesis = genesis();
        let mut payouts = genesis.payouts.clone().unwrap();
        payouts.day_sats_max = Sats(5);
        payouts.tiers[0] = PayoutTier {
            approvals: 2,
            ..payouts.tiers[0]
        };
        let decision = Decision {
            kind: Some(Kind::Payouts(payouts)),
            reason: "a thief\nwas here".into(),
            expires_at_ms: 1_750_000_000_000,
            rules_since_height: 0,
        };
        let proposal = OpenDecision {
            id: "ab".repeat(32),
            decision: Some(decision),
            approvals: vec![DecisionApproval {
                member_id: "olga".into(),
                ..DecisionApproval::default()
            }],
            ..OpenDecision::default()
        };
        let shown = open(&proposal, &FederationRules::default(), &genesis);
        let expected = format!(
            "\
proposal {}
    payouts.day_sats_max: 200000000 → 5
    payouts.tiers[0].approvals: 1 → 2
    reason a thief\u{fffd}was here; approved by olga; until 2025-06-15T15:06:40.000Z
",
            "ab".repeat(32)
        );
        assert_eq!(shown, expected);
    }
}
