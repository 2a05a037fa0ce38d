//! `dctrl audit` and `dctrl prove` against nodes that are behind, or lie.

use serde_json::Value;

use crate::support::{Federation, Script, dctrl, folder, history::History, serve};
use crate::{json, url};

const AUDIT: &[&str] = &["audit", "--json"];
const PROVE: &[&str] = &["prove", "member", "olga", "--json"];

fn node(history: History) -> Script {
    Script {
        history,
        ..Script::default()
    }
}

/// Runs a command that knows only the genesis and these nodes.
fn run(federation: &Federation, nodes: &[&Script], command: &[&str]) -> Value {
    let urls: Vec<_> = nodes.iter().map(|&node| url(serve(node.clone()))).collect();
    json(&dctrl(folder(&federation.genesis, &urls).path(), command).stdout)
}

#[test]
fn a_node_cannot_hide_the_newest_blocks_that_another_one_has() {
    let federation = Federation::with_ledger();
    let [behind, ahead] = [1, 3].map(|height| node(federation.history(height)));
    for nodes in [[&behind, &ahead], [&ahead, &behind]] {
        assert_eq!(run(&federation, &nodes, AUDIT)["log"]["height"], 3);
        assert_eq!(run(&federation, &nodes, PROVE)["height"], 3);
    }
}

#[test]
fn an_audit_does_not_pass_on_heights_that_leave_nothing_to_check() {
    let federation = Federation::with_ledger();
    let keeping_from = |first_height| {
        let mut history = federation.history(3);
        history.first_height = first_height;
        node(history)
    };
    let pruned = run(&federation, &[&keeping_from(2)], AUDIT);
    assert_eq!(pruned["ok"], true, "{pruned}");
    for liar in [node(federation.history(0)), keeping_from(9)] {
        let result = run(&federation, &[&liar], AUDIT);
        assert_eq!(result["error"]["rule"], "audit.log", "{result}");
    }
}

#[test]
fn retired_keys_cannot_sign_later_blocks_once_any_node_shows_their_retirement() {
    let federation = Federation::with_ledger();
    let liar = node(federation.history(3));
    let honest = Script {
        steps: vec![federation.changed(2, 3).1],
        ..node(federation.history(1))
    };
    assert_eq!(run(&federation, &[&liar], AUDIT)["ok"], true);
    let audit = run(&federation, &[&liar, &honest], AUDIT);
    assert!(audit["error"].is_object(), "{audit}");
    assert_eq!(run(&federation, &[&liar], PROVE)["height"], 3);
    assert_eq!(run(&federation, &[&liar, &honest], PROVE)["height"], 1);
}
