//! What a site lends: equipment and storage boxes. Also goods between sites.

use dctrl_ledger::audience::Reader;
use dctrl_ledger::query;
use dctrl_proto::v1::{GetInventoryRequest, GetPickListRequest, Inventory, MailKind, RefusalCode};
use serde_json::{Value, json};

use crate::clubs::{club, merged};
use crate::common::{ALICE, Federation, OPERATOR};
use crate::sites::{BOB, OTTO, grant, machine, reader_of, two_sites};

fn drill(more: Value) -> Value {
    merged(json!({"asset_id": "drill"}), more)
}

fn with_drill() -> Federation {
    let mut all = club();
    all.does(
        OPERATOR,
        "asset.set",
        drill(json!({"site_id": "hall", "name": "Drill"})),
    );
    all
}

fn seen(all: &Federation, reader: &Reader) -> Inventory {
    query::inventory(&all.state, reader, &GetInventoryRequest::default()).unwrap()
}

#[test]
fn one_has_an_asset_at_a_time_and_nobody_on_the_days_of_another() {
    let mut all = with_drill();
    let days = |from: &str, until: &str| drill(json!({"from_on": from, "until_on": until}));
    let lend = |to: &str, until: &str| drill(json!({"member_id": to, "until_on": until}));
    assert_eq!(
        all.says(ALICE, "asset.reserve", &days("2027-01-20", "")),
        "asset",
        "she is no member there"
    );
    assert_eq!(seen(&all, &reader_of(&all, ALICE)).assets, []);
    grant(&mut all, OPERATOR, "hall", "alice", &["member"]);
    all.does(ALICE, "asset.reserve", days("2027-01-20", "2027-01-22"));
    for (by, name, payload, rule) in [
        (
            BOB,
            "asset.reserve",
            days("2027-01-22", "2027-01-23"),
            "asset.reserved",
        ),
        (BOB, "asset.reserve", days("2027-01-14", ""), "asset.days"),
        (
            BOB,
            "asset.reserve",
            drill(json!({"from_on": "2027-01-20", "cancel": true})),
            "site.permission",
        ),
        (BOB, "asset.lend", lend("bob", ""), "action.role"),
        (OTTO, "asset.lend", lend("bob", ""), "asset"),
        (OPERATOR, "asset.lend", lend("bob", ""), "asset.reserved"),
        (
            OPERATOR,
            "asset.lend",
            lend("bob", "2027-01-20"),
            "asset.reserved",
        ),
        (OPERATOR, "asset.lend", lend("bob", "2027-01-17"), ""),
        (
            OPERATOR,
            "asset.lend",
            lend("alice", "2027-01-17"),
            "asset.lent",
        ),
        (ALICE, "asset.reserve", days("2027-01-17", ""), "asset.lent"),
        (
            OPERATOR,
            "asset.set",
            drill(json!({"site_id": "hall", "name": "Mine"})),
            "asset.version",
        ),
        (
            OTTO,
            "asset.set",
            drill(json!({"site_id": "yard", "name": "Mine", "expected_version": 1})),
            "asset.id",
        ),
    ] {
        assert_eq!(all.says(by, name, &payload), rule, "{name} {payload}");
    }
    is_late_and_lent_again(all, &lend("alice", "2027-01-22"));
}

fn is_late_and_lent_again(mut all: Federation, next: &Value) {
    all.sleep_to("2027-01-18", 7);
    assert!(!all.post().contains(&MailKind::Loan));
    all.sleep_to("2027-01-18", 8);
    assert!(all.post().contains(&MailKind::Loan));
    all.does(OPERATOR, "asset.lend", drill(json!({})));
    all.sleep_to("2027-01-20", 8);
    all.does(OPERATOR, "asset.lend", next.clone());
    let asset = seen(&all, &reader_of(&all, BOB)).assets.remove(0);
    assert_eq!(
        (
            asset.holder_id.as_str(),
            asset.reservations.len(),
            asset.history.len()
        ),
        ("alice", 0, 5)
    );
}

#[test]
fn an_asset_is_another_sites_when_that_says_it_has_come() {
    let mut all = with_drill();
    let to = |site: &str, arrived: bool| drill(json!({"site_id": site, "arrived": arrived}));
    let steps = [
        (OTTO, to("yard", false)),
        (OPERATOR, to("moon", false)),
        (OPERATOR, to("yard", false)),
        (OPERATOR, to("yard", true)),
    ];
    assert_eq!(
        steps.map(|(by, it)| all.says(by, "asset.move", &it)),
        ["asset", "asset.site", "", "site.permission"]
    );
    assert_eq!(
        all.says(OPERATOR, "asset.lend", &drill(json!({"member_id": "bob"}))),
        "asset.state"
    );
    all.does(OTTO, "asset.move", to("yard", true));
    assert_eq!(
        (
            seen(&all, &Reader::Officer).assets[0].site_id.as_str(),
            seen(&all, &reader_of(&all, BOB)).assets.len()
        ),
        ("yard", 0)
    );
}

#[test]
fn goods_go_to_another_site_with_their_lots_and_none_gets_lost_or_sold_twice() {
    let mut all = two_sites();
    all.does(OTTO, "machine.set", machine("m3", 23, "yard"));
    for (slot, product) in [("B1", "mate"), ("B2", "bar")] {
        all.does(
            OTTO,
            "slot.set",
            json!({"machine_id": "m3", "slot": slot, "product_id": product, "capacity": 11}),
        );
    }
    all.does(OPERATOR, "slot.visit", json!({"machine_id": "m1", "slot": "A1", "added": 3, "lot": "L7", "best_before": "2027-06-30"}));
    let send = |units: u32, to: &str| json!({"machine_id": "m1", "slot": "A1", "units": units, "to_site_id": to});
    all.hold_unit();
    assert_eq!(
        [send(13, "yard"), send(0, "yard"), send(1, "moon")].map(|it| all.says(
            OPERATOR,
            "stock.send",
            &it
        )),
        ["slot.stock", "stock.units", "stock.site"]
    );
    let id = all.makes(OPERATOR, "stock.send", send(12, "yard"));
    assert_eq!(
        (all.stock(), all.try_quote("A1").unwrap_err().code()),
        ((0, 1, 0), RefusalCode::Precond),
        "the last one is held"
    );

    let into = |machine: &str, slot: &str, units: u32| json!({"shipment_id": id, "machine_id": machine, "slot": slot, "units": units});
    for (payload, rule) in [
        (into("m3", "B1", 0), "slot.capacity"),
        (into("m3", "B2", 1), "slot.product"),
        (into("m2", "B1", 1), "slot"),
        (into("m3", "B1", 13), "stock.units"),
    ] {
        assert_eq!(all.says(OTTO, "stock.receive", &payload), rule, "{payload}");
    }
    all.does(OTTO, "stock.receive", into("m3", "B1", 11));
    let asked = GetPickListRequest {
        machine_id: "m3".into(),
        ..Default::default()
    };
    let lots = query::pick_list(&all.state, &Reader::Officer, &asked, all.now_ms)
        .unwrap()
        .stops
        .remove(0)
        .slots
        .remove(0)
        .lots;
    assert!(
        lots.iter()
            .map(|lot| (lot.name.as_str(), lot.units))
            .eq([("", 10), ("L7", 1)]),
        "{lots:?}"
    );
    assert_eq!(
        [BOB, ALICE].map(|seed| seen(&all, &reader_of(&all, seed)).shipments.len()),
        [1, 0]
    );
    // What does not fit goes back.
    assert_eq!(
        [0; 2].map(|_| all.says(OPERATOR, "stock.receive", &into("m1", "A1", 0))),
        ["", "shipment"]
    );
    assert_eq!(all.stock(), (1, 1, 0));
}

#[test]
fn the_next_site_of_a_name_comes_into_no_retired_asset() {
    let mut all = two_sites();
    all.does(
        OPERATOR,
        "site.set",
        json!({"site": {"id": "shed", "name": "Shed", "parent": "hall"}}),
    );
    all.does(
        OPERATOR,
        "asset.set",
        drill(json!({"site_id": "shed", "name": "Drill", "retired": true})),
    );
    assert_eq!(
        all.says(OPERATOR, "site.remove", &json!({"site_id": "shed"})),
        "site.empty"
    );
}

mod storage_boxes {
    use dctrl_ledger::records;
    use dctrl_proto::v1::{StorageBox, bus_body::Event};

    use super::*;
    use crate::sites::two_sites_with;

    fn boxes(all: &Federation, seed: u8) -> Vec<StorageBox> {
        let topics = ["storage-box".to_owned()];
        let page = records::page(&all.state, &reader_of(all, seed), &topics, &[], 0).unwrap();
        let found = page.events.into_iter().map(|body| match body.event {
            Some(Event::StorageBox(it)) => it,
            other => panic!("{other:?}"),
        });
        found.collect()
    }

    /// Adds a box to a site, and returns the fields that name it.
    fn add(all: &mut Federation, site: &str, label: &str) -> Value {
        let new = json!({"site_id": site, "label": label});
        json!({"site_id": site, "box_id": all.makes(OPERATOR, "storage_box.set", new)})
    }

    fn with_member(id: &Value, member: &str) -> Value {
        merged(id.clone(), json!({"member_id": member}))
    }

    inventory::submit!(crate::released::growth::Samples(|| {
        let mut all = club();
        let [free, taken] = ["A1", "A2"].map(|label| add(&mut all, "hall", label));
        all.does(OPERATOR, "storage_box.give", with_member(&taken, "bob"));
        let actions = [
            ("storage_box.set", json!({"site_id": "hall", "label": "A3"})),
            ("storage_box.give", with_member(&free, "bob")),
            ("storage_box.take_back", with_member(&taken, "bob")),
            ("storage_box.remove", free),
        ];
        let signed = actions.map(|(name, payload)| all.written(OPERATOR, name, &payload));
        (all, signed.into())
    }));

    #[test]
    fn staff_let_a_box_to_one_member_at_a_time() {
        let mut all = club();
        let id = add(&mut all, "hall", "A1");
        let (alice, bob) = (with_member(&id, "alice"), with_member(&id, "bob"));
        grant(&mut all, OPERATOR, "hall", "alice", &["guest"]);
        let relabelled = merged(id.clone(), json!({"label": "a1"}));
        let second = json!({"site_id": "hall", "label": "a 1"});
        for (by, action, payload, code) in [
            (OPERATOR, "give", &alice, "storage_box.member"),
            (BOB, "give", &bob, "action.role"),
            (OTTO, "give", &bob, "site.permission"),
            (OTTO, "set", &relabelled, "site.permission"),
            (OTTO, "remove", &id, "site.permission"),
            (OPERATOR, "take_back", &id, "storage_box.holder"),
            (OPERATOR, "give", &bob, ""),
            (OPERATOR, "set", &relabelled, ""),
            (OPERATOR, "set", &second, "storage_box.label"),
            (OPERATOR, "give", &bob, "storage_box.taken"),
            (OPERATOR, "remove", &id, "storage_box.taken"),
            (OPERATOR, "take_back", &alice, "storage_box.holder"),
            (OTTO, "take_back", &bob, "site.permission"),
            (OPERATOR, "take_back", &bob, ""),
            (OPERATOR, "remove", &id, ""),
            (OPERATOR, "give", &bob, "storage_box"),
            (OPERATOR, "set", &second, ""),
        ] {
            let name = format!("storage_box.{action}");
            assert_eq!(all.says(by, &name, payload), code, "{name} {payload}");
        }
    }

    #[test]
    fn other_members_do_not_see_a_box_and_erasing_a_former_member_leaves_it_taken() {
        let mut all = club();
        let id = add(&mut all, "hall", "A1");
        grant(&mut all, OPERATOR, "hall", "alice", &["member"]);
        all.does(OPERATOR, "storage_box.give", with_member(&id, "alice"));
        assert_eq!(boxes(&all, ALICE)[0].member_id, "alice");
        assert_eq!(boxes(&all, BOB), []);

        for (role, holder) in [("member", "alice"), ("guest", "")] {
            grant(&mut all, OPERATOR, "hall", "alice", &[role]);
            all.does(ALICE, "person.erase", json!({"member_id": "alice"}));
            assert_eq!(
                all.says(OPERATOR, "storage_box.remove", &id),
                "storage_box.taken"
            );
            assert_eq!(boxes(&all, OPERATOR)[0].member_id, holder);
        }
        all.does(OPERATOR, "storage_box.take_back", id);
    }

    #[test]
    fn a_role_gets_no_box_for_an_applicant_or_a_banned_member() {
        let mut all = club();
        let id = add(&mut all, "hall", "A1");
        grant(&mut all, OPERATOR, "hall", "alice", &["member"]);
        all.does(
            ALICE,
            "membership.apply",
            json!({"site_id": "hall", "plan_id": "year"}),
        );
        let code = all.says(OPERATOR, "storage_box.give", &with_member(&id, "alice"));
        assert_eq!(code, "storage_box.member");
        all.does(
            OPERATOR,
            "membership.end",
            json!({"member_id": "bob", "ban": true}),
        );
        grant(&mut all, OPERATOR, "hall", "bob", &["member"]);
        assert_eq!(
            all.says(OPERATOR, "storage_box.give", &with_member(&id, "bob")),
            "storage_box.member"
        );
        let site = json!({"id": "attic", "name": "Attic", "parent": "hall"});
        all.does(OPERATOR, "site.set", json!({"site": site}));
        let below = json!({"site_id": "attic", "label": "B1"});
        assert_eq!(
            all.says(OPERATOR, "storage_box.set", &below),
            "storage_box.site"
        );
    }

    #[test]
    fn boxes_keep_their_site_from_being_removed() {
        let mut all = two_sites_with(|_| {});
        let site = json!({"id": "attic", "name": "Attic", "parent": "hall"});
        all.does(OPERATOR, "site.set", json!({"site": site}));
        let attic = json!({"site_id": "attic"});
        let id = add(&mut all, "attic", "A1");
        assert_eq!(all.says(OPERATOR, "site.remove", &attic), "site.empty");
        all.does(OPERATOR, "storage_box.remove", id);
        all.does(OPERATOR, "site.remove", attic);
    }
}
