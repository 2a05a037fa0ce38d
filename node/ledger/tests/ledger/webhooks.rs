//! Who may send a webhook, and when.

use dctrl_ledger::query;
use dctrl_proto::v1::{Node, Webhook};
use dctrl_proto::webhook::LEASE_MS;
use serde_json::{Value, json};

use crate::common::{Federation, NODES, OPERATOR};
use crate::sites::{OTTO, two_sites};

fn nodes(all: &Federation) -> Vec<Node> {
    all.roster()
        .nodes
        .into_iter()
        .filter_map(|one| one.node)
        .collect()
}

/// The first three nodes send it.
fn setting(all: &Federation, id: &str) -> Value {
    let wrap = |node: &Node| json!({"node": node.name, "key": hex::encode(&node.curve_key), "wrapped": "07".repeat(80)});
    json!({"site_id": "hall", "id": id, "url": "https://example.org/", "senders": nodes(all)[..3].iter().map(wrap).collect::<Vec<_>>()})
}

fn with_a_hook() -> Federation {
    let mut all = two_sites();
    all.does(OPERATOR, "webhook.set", setting(&all, "books"));
    all.wait(1);
    all
}

fn hook(all: &Federation) -> Webhook {
    query::webhook(&all.state, &"hall".into(), "books").unwrap()
}

fn says(all: &mut Federation, by: u8, step: &str, mut body: Value) -> String {
    (body["site_id"], body["id"]) = (json!("hall"), json!("books"));
    all.says(by, &format!("webhook.{step}"), &body)
}

/// Its turn, if the node has it now.
fn take(all: &mut Federation, node: u8) -> Option<u64> {
    let turn = hook(all).turn;
    says(all, node, "take", json!({"turn": turn}));
    Some(hook(all).turn).filter(|now| *now != turn)
}

fn waits(all: &Federation) -> Vec<Option<u64>> {
    nodes(all)
        .iter()
        .map(|node| {
            query::webhooks_of(&all.state, &node.name)
                .pop()
                .map(|(_, wait)| wait)
        })
        .collect()
}

#[test]
fn one_node_has_it_until_its_lease_ends_and_then_only_its_successor_moves_the_cursor() {
    let mut all = with_a_hook();
    let (next, before) = (hook(&all).after_height + 1, hook(&all).turn);
    assert_eq!(take(&mut all, NODES[3]), None, "it is no sender");
    let first = take(&mut all, NODES[0]).unwrap();
    assert_eq!(
        says(&mut all, NODES[1], "take", json!({"turn": before})),
        "webhook.turn"
    );
    assert_eq!(
        says(&mut all, OPERATOR, "switch", json!({"step": "Resume"})),
        ""
    );
    assert_eq!(take(&mut all, NODES[1]), None, "no change ends a lease");
    assert_eq!(waits(&all), [Some(6_000), Some(0), Some(3_000), None]);
    all.wait(LEASE_MS);
    let second = take(&mut all, NODES[1]).unwrap();
    let sent = |turn, height| json!({"turn": turn, "height": height, "code": 200, "more": true});
    assert_eq!(
        says(&mut all, NODES[0], "report", sent(first, next)),
        "webhook.sender"
    );
    assert_eq!(
        says(&mut all, NODES[0], "report", sent(second, next)),
        "webhook.sender"
    );
    assert_eq!(
        says(&mut all, NODES[1], "report", sent(second, 1 << 40)),
        "webhook.height"
    );
    for height in [next, next, 1] {
        assert_eq!(says(&mut all, NODES[1], "report", sent(second, height)), "");
    }
    assert_eq!(
        (hook(&all).delivered, hook(&all).after_height),
        (1, next),
        "once, and never back"
    );
}

#[test]
fn one_that_fails_is_tried_ever_later_by_the_next_node_then_paused_with_its_events_kept() {
    let mut all = with_a_hook();
    let (cursor, mut waited_s, mut at) = (hook(&all).cursor(), Vec::new(), 0);
    while let Some(turn) = take(&mut all, NODES[at]) {
        says(
            &mut all,
            NODES[at],
            "report",
            json!({"turn": turn, "height": cursor.height + 1, "code": 503, "retry_after_s": 4}),
        );
        let wait_ms = hook(&all)
            .due_ms
            .saturating_sub(query::meta(&all.state).time_ms);
        waited_s.push(wait_ms / 1_000);
        at = (at + 1) % 3;
        assert!(
            hook(&all).paused
                || (waits(&all)[at] == Some(0) && take(&mut all, NODES[at]).is_none())
        );
        all.wait(wait_ms);
    }
    assert_eq!(waited_s, [4, 5, 30, 300, 1_800, 7_200, 18_000, 36_000, 0]);
    assert_eq!(
        (hook(&all).paused, hook(&all).cursor(), waits(&all)),
        (true, cursor, vec![None; 4])
    );
    says(&mut all, OPERATOR, "switch", json!({"step": "Resume"}));
    assert!(take(&mut all, NODES[0]).is_some() && hook(&all).cursor() == cursor);
    says(&mut all, OPERATOR, "switch", json!({"step": "Skip"}));
    assert_eq!(hook(&all).after_height, query::meta(&all.state).height);
}

#[test]
fn only_who_manages_a_site_sets_its_few_webhooks_and_only_for_present_nodes() {
    let mut all = with_a_hook();
    let mut other = setting(&all, "other");
    assert_eq!(all.says(OTTO, "webhook.set", &other), "site.permission");
    assert_eq!(
        says(&mut all, OTTO, "switch", json!({"step": "Remove"})),
        "site.permission"
    );
    other["senders"][0]["key"] = json!("00".repeat(32));
    assert_eq!(all.says(OPERATOR, "webhook.set", &other), "webhook.senders");
    let before = hook(&all);
    assert_eq!(
        says(
            &mut all,
            OPERATOR,
            "set",
            json!({"url": "https://example.org/new"})
        ),
        ""
    );
    assert_eq!(
        (hook(&all).cursor(), hook(&all).senders),
        (before.cursor(), before.senders)
    );
    let codes = (1..=10).map(|number| {
        all.says(
            OPERATOR,
            "webhook.set",
            &setting(&all, &format!("h{number}")),
        )
    });
    assert_eq!(codes.collect::<Vec<_>>()[8..], ["", "webhook.count"]);
}

#[test]
fn a_replaced_secret_is_kept_for_a_day_unless_the_url_changes() {
    let mut all = with_a_hook();
    let (before, mut set) = (hook(&all), setting(&all, "books"));
    assert_eq!(before.previous_until_ms, 0);
    set["senders"][0]["wrapped"] = json!("08".repeat(80));
    all.does(OPERATOR, "webhook.set", set.clone());
    assert_eq!(
        (hook(&all).previous_senders, hook(&all).previous_until_ms),
        (before.senders, all.now_ms + 86_400_000)
    );
    set["url"] = json!("https://example.org/other");
    all.does(OPERATOR, "webhook.set", set);
    assert_eq!(hook(&all).previous_senders, []);
}
