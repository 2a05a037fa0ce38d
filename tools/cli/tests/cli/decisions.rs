//! `dctrl decisions` against a pretended node.

use std::fs;

use dctrl_proto::{
    genesis::cluster_id,
    proposal::decision_id,
    v1::{
        BusBody, Decision, DecisionApprove, DecisionChanged, DecisionPropose, MemberChange,
        OpenDecision, Policy, ProposalState, bus_body::Event, decision::Kind,
    },
};

use crate::{
    nodes::{genesis, json, last},
    support::{Script, dctrl, folder, serve},
};

fn promotion(member: &str) -> Decision {
    let change = MemberChange {
        member_id: member.into(),
        roles: vec!["operator".to_owned()],
        ..MemberChange::default()
    };
    Decision {
        kind: Some(Kind::Member(change)),
        reason: "runs the hall".to_owned(),
        expires_at_ms: 1_900_000_000_000,
        rules_since_height: 0,
    }
}

/// A node that says that these words have this id.
fn open(id: &str, decision: Decision) -> Script {
    let open = OpenDecision {
        id: id.to_owned(),
        decision: Some(decision),
        proposed_by: "olga".into(),
        ..OpenDecision::default()
    };
    let event = Event::Decision(DecisionChanged {
        decision: Some(open),
        state: ProposalState::Open.into(),
        detail: String::new(),
    });
    Script {
        records: vec![BusBody {
            event: Some(event),
            ..BusBody::default()
        }],
        ..Script::default()
    }
}

#[test]
fn an_approval_is_for_the_words_that_are_shown_and_no_others() {
    let genesis = genesis();
    let id = decision_id(&cluster_id(&genesis), &promotion("bob"));
    let honest = open(&id, promotion("bob"));
    let workdir = folder(&genesis, &[format!("http://{}", serve(honest.clone()))]);
    let shown = dctrl(workdir.path(), &["decisions", "approve", &id, "--json"]);
    let printed = String::from_utf8(shown.stderr).unwrap();
    assert!(
        printed.contains("bob has exactly these roles from then on: operator"),
        "{printed}"
    );
    assert_eq!(last::<DecisionApprove>(&honest).decision_id, id);

    let liar = open(&id, promotion("mallory"));
    let workdir = folder(&genesis, &[format!("http://{}", serve(liar.clone()))]);
    let shown = dctrl(workdir.path(), &["decisions", "approve", &id, "--json"]);
    assert_eq!(json(&shown.stdout)["error"]["rule"], "decision.id");
    assert!(liar.submitted.lock().unwrap().is_empty());
}

#[test]
fn at_a_terminal_an_approval_needs_a_yes() {
    let genesis = genesis();
    let id = decision_id(&cluster_id(&genesis), &promotion("bob"));
    for (flag, answer, is_sent) in [("", "no", false), ("", "yes", true), ("--yes", "no", true)] {
        let node = open(&id, promotion("bob"));
        let workdir = folder(&genesis, &[format!("http://{}", serve(node.clone()))]);
        let typed = workdir.path().join("typed");
        fs::write(&typed, format!("{answer}\n")).unwrap();
        let line = format!("\"$PROGRAM\" decisions approve {id} {flag}");
        // util-linux's `script` gives the command a terminal.
        let shown = std::process::Command::new("script")
            .args(["--quiet", "--command", line.as_str(), "/dev/null"])
            .env("PROGRAM", env!("CARGO_BIN_EXE_dctrl"))
            .env("DCTRL_CONFIG", workdir.path().join("dctrl.toml"))
            .stdin(fs::File::open(typed).unwrap())
            .output()
            .unwrap();
        let shown = String::from_utf8_lossy(&shown.stdout);
        assert!(shown.contains("bob has exactly these roles"), "{shown}");
        assert_eq!(shown.contains("Write yes"), flag.is_empty(), "{shown}");
        assert_eq!(
            node.submitted.lock().unwrap().is_empty(),
            !is_sent,
            "{shown}"
        );
    }
}

#[test]
fn a_rules_file_changes_what_it_names_and_nothing_else() {
    let genesis = genesis();
    let script = Script::default();
    let workdir = folder(&genesis, &[format!("http://{}", serve(script.clone()))]);
    let propose = |text: &str| {
        let file = workdir.path().join("rules.toml");
        fs::write(&file, text).unwrap();
        let file = file.to_str().unwrap();
        dctrl(
            workdir.path(),
            &["decisions", "propose-policy", file, "--json"],
        )
    };
    propose("\u{feff}[policy]\r\nquote_ms = 1234\r\n");
    let proposed: DecisionPropose = last(&script);
    let expected = Policy {
        quote_ms: 1234,
        ..genesis.policy.clone().unwrap_or_default()
    };
    let kind = proposed.decision.and_then(|decision| decision.kind);
    assert_eq!(kind, Some(Kind::Policy(expected)));
    for (text, says) in [
        ("[policy]\nqoute_ms = 5\n", "quote_ms"),
        ("name = \"mate\"\n", "names more than"),
        ("[policy]\n", "names nothing"),
    ] {
        let refused = propose(text);
        let printed = String::from_utf8(refused.stdout).unwrap();
        assert!(
            refused.status.code() == Some(2) && printed.contains(says),
            "{printed}"
        );
    }
}
