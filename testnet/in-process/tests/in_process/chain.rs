//! The pages that show blocks, nodes and the consensus graph.

use dctrl_in_process::{Browser, Federation, redact, snapshot};
use regex_lite::Regex;

/// A page without its numbers, its table of events and its repeated lines, which all depend on
/// timing.
fn outline(page: &Browser) -> String {
    let text = redact(&page.to_string());
    let (status, rest) = text.split_once(' ').unwrap();
    let rest = Regex::new(r"\d+").unwrap().replace_all(rest, "N");
    let is_event = |line: &str| line.starts_with("| ") && !line.starts_with("| Event");
    let mut lines: Vec<_> = rest.lines().filter(|line| !is_event(line)).collect();
    lines.dedup();
    format!("{status} {}", lines.join("\n"))
}

#[test]
fn an_action_can_be_followed_to_its_block_and_the_graph() {
    let federation = Federation::start();
    let operator = federation.operator();
    let result = operator.json("sites set lab --name Fablab");
    // So that the block is not the last one.
    operator.cli("sites set roof --name Roof");
    let mut admin = operator.browser();
    snapshot!("chain", outline(admin.open("/chain")));
    let action = result["action_id"].as_str().unwrap();
    snapshot!("chain_action", admin.submit("Find", &[("A block", action)]));
    snapshot!("chain_block", outline(admin.follow("block")));
    snapshot!("chain_blocks", outline(admin.open("/chain/blocks?count=2")));
    snapshot!("chain_health", outline(admin.open("/chain/health")));
    snapshot!("chain_rosters", admin.open("/chain/rosters"));
    snapshot!("chain_peers", admin.open("/chain/peers"));
    snapshot!("chain_forks", admin.open("/chain/forks"));
    snapshot!("chain_graph", outline(admin.open("/chain/graph")));
    let first_event = operator.rest().get("graph").json()["events"][0]["id"].take();
    let path = format!("/chain/event/{}", first_event.as_str().unwrap());
    snapshot!("chain_event", outline(admin.open(&path)));

    let huge = admin.open("/chain?count=1000000000").to_string();
    let events = huge.matches("\n| ").count() - 1;
    assert!((1..=200).contains(&events), "{huge}");
    for (height, status) in [("1", 200), ("999999999", 404), ("-1", 400), ("tip", 400)] {
        let page = federation.rest().get(&format!("/chain/block/{height}"));
        assert_eq!(page.status, status, "block {height}");
    }
}
