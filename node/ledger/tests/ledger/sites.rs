//! At a site only its own roles count.

use dctrl_ledger::audience::{Reader, reader};
use dctrl_ledger::{facts, query};
use dctrl_proto::v1::decision::Kind;
use dctrl_proto::v1::{Member, Outcome, SiteOwner};
use serde_json::{Value, json};

use crate::common::{ALICE, Federation, Key, MACHINE, NODES, OPERATOR, OTHER_MACHINE, STAFF};
use crate::decisions::propose;
use crate::tabs::cash;

/// The other operator, who runs the yard.
pub(crate) const OTTO: u8 = 60;
/// At home in the hall.
const BOB: u8 = 62;

fn owner(site: &str, operator: &str) -> SiteOwner {
    SiteOwner {
        site_id: site.into(),
        operator_id: operator.into(),
        machine_ids: Vec::new(),
    }
}

fn bob(status: &str) -> Value {
    json!({"member": {"id": "bob", "key": hex::encode(Key::new(BOB).public()), "status": status}})
}

fn machine(id: &str, seed: u8, site: &str) -> Value {
    let key = hex::encode(Key::new(seed).public());
    json!({"machine": {"id": id, "site": site, "key": key, "curve_key": key, "enabled": true}})
}

/// Olga runs the hall with m1, Otto the yard, and m2 stands in the street, which is nobody's.
pub(crate) fn two_sites() -> Federation {
    let mut federation = Federation::with(|genesis| {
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

pub(crate) fn grant(
    federation: &mut Federation,
    by: u8,
    site: &str,
    member: &str,
    roles: &[&str],
) -> String {
    federation.says(
        by,
        "site.grant",
        &json!({"site_id": site, "member_id": member, "roles": roles}),
    )
}

/// Both operators want it.
pub(crate) fn decide(federation: &mut Federation, kind: Kind) {
    let id = propose(federation, OPERATOR, kind).unwrap();
    assert_eq!(
        federation.says(OTTO, "decision.approve", &json!({"decision_id": id})),
        ""
    );
}

fn restock() -> Value {
    json!({"machine_id": "m1", "slot": "A1", "added": 1})
}

fn price() -> Value {
    json!({"product": {"id": "mate", "price": {"price_sats": 1}}, "expected_version": 1})
}

fn reader_of(federation: &Federation, seed: u8) -> Reader {
    reader(&federation.state, &Key::new(seed).public())
}

#[test]
fn each_role_does_its_work_at_its_own_site_and_nobody_else_does() {
    let mut federation = two_sites();
    let vend = federation.dispatched();
    federation.finish(&vend, Outcome::Unknown);
    let key = hex::encode(Key::new(80).public());
    let until = federation.now_ms + 99_000;
    let invitation = |role| json!({"invitation": {"key": key, "site_id": "hall", "roles": [role], "uses": 1, "expires_at_ms": until}});
    let resolve = json!({"vend_id": vend.id, "outcome": "Credited", "reason": "seen"});
    let slot = json!({"machine_id": "m1", "slot": "B1", "product_id": "mate", "capacity": 5});
    let work = [
        (
            "site.set",
            json!({"site": {"id": "hall", "name": "Hall"}}),
            "operator",
        ),
        (
            "site.set",
            json!({"site": {"id": "loft", "name": "Loft", "parent": "hall"}}),
            "operator",
        ),
        (
            "site.grant",
            json!({"site_id": "hall", "member_id": "bob"}),
            "operator",
        ),
        ("machine.set", machine("m1", 81, "hall"), "operator"),
        ("machine.set", machine("m3", 81, "hall"), "operator"),
        ("machine.set", machine("m1", MACHINE, "yard"), ""),
        ("machine.reset", json!({"machine_id": "m1"}), "operator"),
        ("tab.limit", json!({"member_id": "bob"}), "operator"),
        ("member.set", bob("Suspended"), ""),
        ("invitation.make", invitation("staff"), "operator"),
        ("invitation.make", invitation("guest"), "operator staff"),
        ("product.set", price(), "operator staff"),
        ("slot.set", slot, "operator staff"),
        ("slot.restock", restock(), "operator staff restocker"),
        ("vend.resolve", resolve, "operator treasurer"),
    ];
    for (role, _) in dctrl_proto::site::ROLES {
        assert_eq!(
            grant(&mut federation, OPERATOR, "hall", "alice", &[role]),
            ""
        );
        for (name, body, roles) in &work {
            let admitted = federation.admits(ALICE, name, body);
            assert_eq!(
                admitted.is_ok(),
                roles.contains(role),
                "{role} {name} {body}: {admitted:?}"
            );
        }
    }
    for (name, body, _) in &work {
        assert_eq!(
            federation.says(OTTO, name, body),
            "site.permission",
            "{name} {body}"
        );
        assert_ne!(federation.says(STAFF, name, body), "", "{name} {body}");
    }
    assert_eq!(
        federation.says(OPERATOR, "member.set", &bob("Suspended")),
        ""
    );
}

#[test]
fn cash_is_taken_anywhere_and_paid_out_at_home_only() {
    let mut federation = two_sites();
    let entry =
        |paid_out| json!({"member_id": "bob", "sats": 50, "paid_out": paid_out, "reason": "cash"});
    for (by, out) in [(OTTO, "site.permission"), (OPERATOR, "")] {
        assert_eq!(federation.says(by, "tab.cash", &entry(false)), "");
        assert_eq!(federation.says(by, "tab.cash", &entry(true)), out);
    }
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
    assert_eq!(federation.quote().price_sats, 1);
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
            facts::page(state, &reader, &[], &[], 0),
            query::machines(state, &reader, 0, "", "", 0)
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
fn staff_reads_the_vends_and_members_of_its_own_site_only() {
    let mut federation = two_sites();
    federation.guest_quote();
    let sees = |federation: &Federation| {
        let (state, alice) = (&federation.state, reader_of(federation, ALICE));
        let tabs = ["bob", "olga"].map(|id| query::require_tab(state, &alice, id).is_ok());
        (
            query::vends(state, &alice, 0, "", "").unwrap().rows.len(),
            tabs,
        )
    };
    grant(&mut federation, OTTO, "yard", "alice", &["staff"]);
    grant(&mut federation, OTTO, "yard", "bob", &["member"]);
    assert_eq!(
        sees(&federation),
        (0, [false, false]),
        "a role does not move a home"
    );
    grant(&mut federation, OPERATOR, "hall", "alice", &["staff"]);
    assert_eq!(sees(&federation), (1, [true, false]));
}

#[test]
fn a_member_leaves_once_the_tab_is_at_zero() {
    let mut federation = two_sites();
    cash(&mut federation, "bob", 10).unwrap();
    assert_eq!(
        federation.says(BOB, "member.leave", &json!({})),
        "member.tab"
    );
    federation.says(
        BOB,
        "tab.transfer",
        &json!({"to_member_id": "alice", "sats": 10}),
    );
    assert_eq!(
        [BOB, BOB, OTTO].map(|by| federation.says(by, "member.leave", &json!({}))),
        ["", "member.status", "member.together"]
    );
}
