//! At a site only its own roles count.

use dctrl_ledger::audience::{Reader, reader};
use dctrl_ledger::{query, records};
use dctrl_proto::v1::decision::Kind;
use dctrl_proto::v1::{MachineId, Member, Sats, SiteOwner};
use serde_json::{Value, json};

use crate::common::{ALICE, Federation, Key, MACHINE, NODES, OPERATOR, OTHER_MACHINE};
use crate::decisions::propose;
use crate::tabs::cash;

/// The other operator, who runs the yard.
pub(crate) const OTTO: u8 = 60;
/// At home in the hall.
pub(crate) const BOB: u8 = 62;

pub(crate) fn owner(site: &str, operator: &str) -> SiteOwner {
    SiteOwner {
        site_id: site.into(),
        operator_id: operator.into(),
        machine_ids: Vec::new(),
    }
}

pub(crate) fn bob(status: &str) -> Value {
    json!({"member": {"id": "bob", "key": hex::encode(Key::new(BOB).public()), "status": status}})
}

pub(crate) fn machine(id: &str, seed: u8, site: &str) -> Value {
    let key = hex::encode(Key::new(seed).public());
    json!({"machine": {"id": id, "site": site, "key": key, "curve_key": key, "enabled": true}})
}

/// Olga runs the hall with m1, Otto the yard, and m2 stands in the street, which is nobody's.
pub(crate) fn two_sites() -> Federation {
    two_sites_with(|_| {})
}

pub(crate) fn two_sites_with(change: impl FnOnce(&mut dctrl_proto::v1::Genesis)) -> Federation {
    let mut federation = Federation::with(|genesis| {
        change(genesis);
        let olga = genesis.members[0].clone();
        genesis.members.push(Member {
            id: "otto".into(),
            key: Key::new(OTTO).public(),
            ..olga
        });
        genesis.sites = vec![owner("hall", "olga"), owner("yard", "otto")];
        genesis.machines[0].site = "hall".into();
        genesis.machines[1].site = "street".into();
    });
    assert_eq!(federation.says(OPERATOR, "member.set", &bob("Active")), "");
    federation
}

/// Sets roles, with the member's consent if that takes it.
pub(crate) fn grant(
    federation: &mut Federation,
    by: u8,
    site: &str,
    member: &str,
    roles: &[&str],
) -> String {
    let json = json!({"site_id": site, "member_id": member, "roles": roles});
    let rule = federation.says(by, "site.grant", &json);
    federation.accept_offers();
    rule
}

/// Both operators want it.
pub(crate) fn decide(federation: &mut Federation, kind: Kind) {
    let id = propose(federation, OPERATOR, kind).unwrap();
    assert_eq!(
        federation.says(OTTO, "decision.approve", &json!({"decision_id": id})),
        ""
    );
}

pub(crate) fn restock() -> Value {
    json!({"machine_id": "m1", "slot": "A1", "added": 1})
}

pub(crate) fn price() -> Value {
    json!({"product": {"id": "mate", "price": {"price_sats": 1}}, "expected_version": 1})
}

pub(crate) fn reader_of(federation: &Federation, seed: u8) -> Reader {
    reader(&federation.state, &Key::new(seed).public())
}

#[test]
fn roles_hold_below_and_end_with_the_next_call() {
    let mut federation = two_sites();
    let loft = json!({"site": {"id": "loft", "name": "Loft", "parent": "hall"}});
    assert_eq!(federation.says(OPERATOR, "site.set", &loft), "");
    grant(&mut federation, OPERATOR, "loft", "alice", &["restocker"]);
    assert_eq!(
        federation.says(ALICE, "slot.restock", &restock()),
        "site.permission",
        "not above"
    );
    assert_eq!(
        federation.says(OPERATOR, "machine.set", &machine("m1", MACHINE, "loft")),
        ""
    );
    grant(&mut federation, OPERATOR, "hall", "bob", &["restocker"]);
    assert_eq!(
        [ALICE, BOB].map(|by| federation.says(by, "slot.restock", &restock())),
        ["", ""]
    );
    grant(&mut federation, OPERATOR, "loft", "alice", &[]);
    assert_eq!(
        federation.says(ALICE, "slot.restock", &restock()),
        "action.role"
    );
    federation.says(OPERATOR, "member.set", &bob("Suspended"));
    assert_eq!(
        federation.says(BOB, "slot.restock", &restock()),
        "member.status"
    );
}

#[test]
fn the_last_operator_stays_and_only_an_empty_site_goes() {
    let mut federation = two_sites();
    let (hall, yard) = (json!({"site_id": "hall"}), json!({"site_id": "yard"}));
    assert_eq!(
        federation.says(OPERATOR, "site.leave", &hall),
        "site.operator"
    );
    assert_eq!(
        grant(&mut federation, OPERATOR, "hall", "olga", &["staff"]),
        "site.operator"
    );
    let left = federation
        .admits(OPERATOR, "site.remove", &hall)
        .unwrap_err();
    assert!(left.message.contains("machine m1, member bob"), "{left}");
    grant(&mut federation, OPERATOR, "hall", "bob", &["operator"]);
    assert_eq!(federation.says(OPERATOR, "site.leave", &hall), "");
    assert_eq!(
        federation.says(BOB, "member.leave", &json!({})),
        "site.operator"
    );
    assert_eq!(
        federation.says(OPERATOR, "site.remove", &yard),
        "site.permission"
    );
    assert_eq!(federation.says(OTTO, "site.remove", &yard), "");
}

#[test]
fn what_is_everybodys_becomes_somebodys_by_a_decision_only() {
    let mut federation = two_sites();
    let reset = json!({"machine_id": "m2"});
    assert_eq!(federation.says(OTTO, "machine.reset", &reset), "");
    let street = json!({"site": {"id": "street", "name": "Mine"}});
    assert_eq!(federation.says(OTTO, "site.set", &street), "site.together");
    assert_eq!(
        federation.says(OTTO, "machine.set", &machine("m2", OTHER_MACHINE, "yard")),
        "site.together"
    );
    decide(
        &mut federation,
        Kind::Site(SiteOwner {
            machine_ids: vec!["m2".into()],
            ..owner("yard", "alice")
        }),
    );
    assert_eq!(
        [OTTO, ALICE].map(|by| federation.says(by, "machine.reset", &reset)),
        ["site.permission", ""]
    );

    let slot = json!({"machine_id": "m2", "slot": "A1", "product_id": "mate", "capacity": 5});
    assert_eq!(federation.says(ALICE, "slot.set", &slot), "");
    assert_eq!(
        federation.says(OPERATOR, "product.set", &price()),
        "site.permission",
        "two sell it"
    );
    decide(
        &mut federation,
        Kind::Product(serde_json::from_value(price()).unwrap()),
    );
    assert_eq!(federation.quote().price_sats, Sats(1));
}

#[test]
fn a_private_site_is_like_none_for_who_has_no_role_there() {
    let mut federation = two_sites();
    federation.says(
        OPERATOR,
        "site.set",
        &json!({"site": {"id": "hall", "name": "H", "private": true}}),
    );
    grant(&mut federation, OTTO, "yard", "alice", &["operator"]);
    let quote = json!({"machine_id": "m1", "slot": "A1"});
    for (by, name, body) in [
        (ALICE, "vend.quote", &quote),
        (NODES[0], "vend.quote", &quote),
        (ALICE, "machine.set", &machine("m5", 81, "hall")),
        (ALICE, "slot.restock", &restock()),
        (ALICE, "site.remove", &json!({"site_id": "hall"})),
    ] {
        let other = |text: String| text.replace("m1", "m9").replace("hall", "moon");
        let none = federation.admits(by, name, &other(body.to_string()).parse().unwrap());
        assert_eq!(
            other(federation.admits(by, name, body).unwrap_err().to_string()),
            none.unwrap_err().to_string()
        );
    }
    for (seed, knows) in [
        (ALICE, false),
        (99, false),
        (OTHER_MACHINE, false),
        (BOB, true),
        (MACHINE, true),
    ] {
        let (state, reader) = (&federation.state, reader_of(&federation, seed));
        let all = format!(
            "{:?} {:?}",
            records::page(state, &reader, &[], &[], 0),
            query::machines(state, &reader, 0, "", &MachineId::NONE, 0)
        );
        assert_eq!(
            [all.contains("hall"), all.contains("m1")],
            [knows; 2],
            "{reader:?}"
        );
    }
    assert_eq!(
        [BOB, MACHINE].map(|by| federation.says(by, "vend.quote", &quote)),
        ["", ""]
    );
    grant(&mut federation, OPERATOR, "hall", "alice", &["guest"]);
    assert_eq!(federation.says(ALICE, "vend.quote", &quote), "");
    assert_eq!(
        crate::tabs::buy(&mut federation).unwrap_err().rule,
        "site.permission"
    );
}

#[test]
fn a_member_leaves_despite_a_gift_and_can_still_take_it_out() {
    let mut federation = two_sites();
    cash(&mut federation, "bob", 10).unwrap();
    assert_eq!(
        [BOB, BOB, OTTO].map(|by| federation.says(by, "member.leave", &json!({}))),
        ["", "member.status", "member.together"]
    );
    let rest = json!({"to_member_id": "alice", "sats": 10});
    federation.does(BOB, "tab.transfer", rest);
}
