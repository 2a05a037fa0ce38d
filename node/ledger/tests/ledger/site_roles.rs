//! What the roles of a site reach, and what they do not.

use dctrl_ledger::query;
use dctrl_proto::v1::{MachineId, Outcome, SiteOwner, decision::Kind};
use serde_json::json;

use crate::common::{ALICE, Federation, Key, MACHINE, OPERATOR, STAFF};
use crate::sites::{
    BOB, OTTO, bob, decide, grant, machine, owner, price, reader_of, restock, two_sites,
};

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
        ("member.suspend", json!({"member_id": "bob"}), "operator"),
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
fn nobody_pays_out_of_a_tab_unasked_but_to_mend_their_own_entry() {
    let mut federation = two_sites();
    let entry = |paid_out| json!({"member_id": "alice", "sats": 50, "paid_out": paid_out, "reason": "cash"});
    for (by, paid_out, rule) in [
        (OTTO, false, ""),
        (OPERATOR, true, "tab.unasked"),
        (OTTO, true, ""),
        (OTTO, false, ""),
        (OTTO, false, ""),
    ] {
        assert_eq!(federation.says(by, "tab.cash", &entry(paid_out)), rule);
    }
    federation.wait(24 * 60 * 60 * 1000);
    assert_eq!(
        federation.says(OTTO, "tab.cash", &entry(true)),
        "tab.unasked"
    );
    federation.says(
        ALICE,
        "tab.request_cash",
        &json!({"from_member_id": "otto", "sats": 50}),
    );
    assert_eq!(
        [OTTO; 2].map(|by| federation.says(by, "tab.cash", &entry(true))),
        ["", "tab.unasked"]
    );
}

#[test]
fn more_treasurers_record_no_more_cash_in_a_day() {
    let mut federation = two_sites();
    for id in ["alice", "bob"] {
        grant(&mut federation, OPERATOR, "hall", id, &["treasurer"]);
    }
    let entry = json!({"member_id": "stefan", "sats": 500_000, "reason": "cash"});
    let taken = (0..100).take_while(|_| federation.says(ALICE, "tab.cash", &entry).is_empty());
    assert_eq!(taken.count(), 10);
    assert_eq!(federation.says(BOB, "tab.cash", &entry), "tab.cash_day");
}

#[test]
fn who_makes_a_site_before_it_is_given_to_another_keeps_nothing_there() {
    let mut federation = two_sites();
    for (id, parent) in [("shed", "yard"), ("shelf", "shed")] {
        federation.says(
            OTTO,
            "site.set",
            &json!({"site": {"id": id, "name": id, "parent": parent}}),
        );
        assert_eq!(grant(&mut federation, OTTO, id, "bob", &["staff"]), "");
    }
    decide(
        &mut federation,
        Kind::Site(SiteOwner {
            machine_ids: vec!["m1".into()],
            ..owner("shed", "olga")
        }),
    );
    assert_eq!(
        [OTTO, BOB, OPERATOR].map(|by| federation.says(by, "slot.restock", &restock())),
        ["site.permission", "action.role", ""]
    );
}

#[test]
fn a_sites_own_product_is_priced_and_sold_by_no_other() {
    let mut federation = two_sites();
    let tea = |version| json!({"product": {"id": "tea", "price": {"price_sats": 9}}, "expected_version": version});
    let slot = json!({"machine_id": "m1", "slot": "B1", "product_id": "tea", "capacity": 5});
    assert_eq!(
        [0, 1].map(|version| federation.says(OTTO, "product.set", &tea(version))),
        ["", ""]
    );
    assert_eq!(
        federation.says(OPERATOR, "product.set", &tea(2)),
        "product.site"
    );
    assert_eq!(federation.says(OPERATOR, "slot.set", &slot), "product.site");
    decide(
        &mut federation,
        Kind::Product(serde_json::from_value(tea(2)).unwrap()),
    );
    assert_eq!(federation.says(OPERATOR, "slot.set", &slot), "");
}

#[test]
fn staff_reads_the_vends_and_members_of_its_own_site_only() {
    let mut federation = two_sites();
    federation.guest_quote();
    let sees = |federation: &Federation| {
        let (state, alice) = (&federation.state, reader_of(federation, ALICE));
        let tabs = ["bob", "olga"].map(|id| query::require_tab(state, &alice, &id.into()).is_ok());
        (
            query::vends(state, &alice, 0, "", &MachineId::NONE)
                .unwrap()
                .rows
                .len(),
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
