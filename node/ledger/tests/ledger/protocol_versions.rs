//! How the protocol version rises.

use dctrl_ledger::query;
use dctrl_proto::action::body;
use dctrl_proto::protocol_version::{NEWEST, OLDEST, approval};
use dctrl_proto::v1::{NodeUpgrade, Refusal, SignedAction};
use prost::Message;

use crate::common::nodes::{ALPHA, BRAVO, CHARLIE, DELTA, rule};
use crate::common::{ALICE, Federation, NODES};

const DAY_MS: u64 = 24 * 60 * 60 * 1000;

fn version_of(federation: &Federation) -> u32 {
    query::meta(&federation.state).rules
}

/// As `dctrl nodes upgrade` signs it.
fn approve(federation: &Federation, node: u8, version: u32) -> SignedAction {
    let expires_at_ms = federation.now_ms + 23 * 60 * 60 * 1000;
    let upgrade = NodeUpgrade { rules: version };
    let body = body(
        &federation.cluster,
        approval(version),
        expires_at_ms,
        &upgrade,
    );
    federation.sign(node, body.encode_to_vec())
}

inventory::submit!(crate::released::growth::Samples(|| {
    let all = Federation::new();
    let approval = approve(&all, NODES[0], NEWEST + 1);
    (all, vec![approval])
}));

fn say(federation: &mut Federation, node: u8, version: u32) -> Option<Refusal> {
    let action = approve(federation, node, version);
    federation.block(&[action]).remove(0).refusal
}

#[test]
fn a_federation_takes_up_the_next_protocol_version_with_a_quorum() {
    let mut federation = Federation::with(|genesis| genesis.rules = OLDEST);
    for node in [ALPHA, BRAVO] {
        assert_eq!(say(&mut federation, node, NEWEST), None);
        assert_eq!(
            (federation.next_roster(), version_of(&federation)),
            (None, OLDEST)
        );
    }
    let standing = query::upgrades(&federation.state);
    assert_eq!(
        (standing[0].rules, &standing[0].approved_by[..]),
        (NEWEST, &[0, 1][..])
    );
    assert_eq!(say(&mut federation, CHARLIE, NEWEST), None);
    assert_eq!(version_of(&federation), NEWEST);
    let roster = federation.next_roster().unwrap();
    assert_eq!((roster.number, roster.nodes.len()), (1, 4));
    assert_eq!(
        (roster.changes[0].rules, &roster.changes[0].approved_by[..]),
        (NEWEST, &[0, 1, 2][..])
    );
    assert!(query::upgrades(&federation.state).is_empty());
    federation.quote();
}

#[test]
fn later_versions_are_approved_for_good_and_can_be_newer_than_this_program() {
    let mut federation = Federation::new();
    let (present, next) = (NEWEST, NEWEST + 2);
    assert_eq!(version_of(&federation), present);
    assert_eq!(
        say(&mut federation, ALPHA, present).unwrap().rule,
        "node.rules"
    );
    let named_otherwise = federation.submit(ALPHA, &NodeUpgrade { rules: next });
    assert_eq!(rule(named_otherwise), "node.rules");
    let role = federation.submit(ALICE, &NodeUpgrade { rules: next });
    assert_eq!(rule(role), "action.role");
    for node in [ALPHA, DELTA] {
        assert_eq!(say(&mut federation, node, next), None);
    }
    federation.now_ms += 30 * DAY_MS;
    assert_eq!(say(&mut federation, BRAVO, next), None);
    assert_eq!(version_of(&federation), next);
}
