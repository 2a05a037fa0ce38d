//! One participant causes only bounded work and refusals for others.

use dctrl_ledger::StateRead;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::product::Price;
use dctrl_proto::v1::{LightningNode, Product, Slot, Standing};
use prost::Message;

use super::*;
use crate::sites::machine;

impl Federation {
    /// The error code that an action would get if a row had another value. It tests a large limit
    /// without filling it. The row must exist, which shows that the ledger counts there.
    #[track_caller]
    pub(crate) fn says_with(&self, key: &str, row: &impl Message, action: &SignedAction) -> String {
        assert!(self.state.get(key.as_bytes()).is_some(), "{key}");
        let changes = [(key.into(), Some(row.encode_to_vec()))].into();
        let state = dctrl_ledger::Changed::new(&self.state, &changes);
        let refusal = dctrl_ledger::admit(&state, self.now_ms, action).err();
        refusal.unwrap_or_default().rule
    }

    pub(super) fn counted(&self, things: &str, operator_id: &str) -> u64 {
        let row = self
            .state
            .get(format!("quota-count/{things}/{operator_id}").as_bytes());
        u64::decode(&*row.unwrap_or_default()).unwrap()
    }

    pub(super) fn fit_door(&mut self, by: u8, site: &str) {
        self.does(by, "machine.set", machine(site, by + 100, site));
        self.does(
            by,
            "door.set",
            json!({"machine_id": site, "name": "Door", "offline_hours": 72, "roles": ["member"]}),
        );
    }

    /// Hands a site to Otto, and returns the topic and the size of each door list that this causes.
    fn hand_over(&mut self, site: &str) -> Vec<(String, usize)> {
        self.wait(5_000);
        self.emitted.clear();
        self.overrule(json!({"site": {"site_id": site, "operator_id": "otto"}}));
        self.wait(5_000);
        let lists = self.emitted.iter().filter_map(|body| match &body.event {
            Some(Event::DoorList(list)) => Some((body.topic.clone(), list.fobs.len())),
            _ => None,
        });
        lists.collect()
    }
}

pub(super) fn site(id: &str, parent: &str) -> Value {
    json!({"site": {"id": id, "name": "Site", "parent": parent}})
}

fn fob(site: &str, member: &str) -> Value {
    json!({"site_id": site, "member_id": member, "fob_id": crate::limits::key_of("fob")})
}

#[test]
fn another_operators_machine_makes_way_for_a_new_site() {
    let mut all = federation();
    all.does(MALLORY, "machine.set", machine("old", 100, "cellar"));
    let cellar = site("cellar", "hall");
    all.does(MALLORY, "machine.set", machine("new", 101, "cellar"));
    all.does(OPERATOR, "machine.set", machine("moved", 102, "attic"));
    assert_eq!(
        all.says(OPERATOR, "site.set", &site("attic", "")),
        "site.together"
    );
    all.does(MALLORY, "machine.set", machine("moved", 102, "cellar"));
    all.does(OPERATOR, "site.set", cellar);
    for id in ["old", "new", "moved"] {
        let location = query::machine(&all.state, &id.into()).unwrap().site;
        assert_eq!(location.as_str(), "cellar (no site)");
    }
}

#[test]
fn switched_off_machines_and_storage_boxes_have_a_quota() {
    let mut all = federation();
    let off = |id, seed| {
        let mut json = machine(id, seed, "south");
        json["machine"]["enabled"] = false.into();
        json
    };
    let boxes = ["A1", "A2"].map(|label| json!({"site_id": "south", "label": label}));
    for (name, [first, next], things, max, rule) in [
        (
            "machine.set",
            [off("a", 100), off("b", 101)],
            "registered machines",
            4_000_u64,
            "machine.quota",
        ),
        (
            "storage_box.set",
            boxes,
            "storage boxes",
            5_000,
            "storage_box.count",
        ),
    ] {
        all.does(MALLORY, name, first);
        let next = all.written(MALLORY, name, &next);
        let key = format!("quota-count/{things}/mallory");
        assert_eq!(
            [max - 1, max].map(|count| all.says_with(&key, &count, &next)),
            ["", rule]
        );
    }
    let id = all.makes(
        OTTO,
        "storage_box.set",
        json!({"site_id": "yard", "label": "A1"}),
    );
    assert_eq!(all.counted("storage boxes", "otto"), 1);
    all.does(
        OTTO,
        "storage_box.remove",
        json!({"site_id": "yard", "box_id": id}),
    );
    assert_eq!(all.counted("storage boxes", "otto"), 0);
}

fn hosting() -> Value {
    json!({"terms": {"kind": "Hosting", "site_id": "yard", "title": "Rent", "member_id": "mallory", "price": {"sats": 5_000}}})
}

#[test]
fn what_others_send_to_a_site_neither_blocks_its_removal_nor_goes_to_a_namesake() {
    let goods = json!({"machine_id": "m1", "slot": "A1", "units": 1, "to_site_id": "yard"});
    for (name, json) in [
        ("stock.send", goods),
        ("asset.move", json!({"asset_id": "saw", "site_id": "yard"})),
        ("contract.propose", hosting()),
    ] {
        let (mut all, yard) = (federation(), json!({"site_id": "yard"}));
        all.does(
            MALLORY,
            "asset.set",
            json!({"asset_id": "saw", "site_id": "south", "name": "Saw"}),
        );
        all.does(MALLORY, name, json);
        all.does(OTTO, "site.remove", yard);
        assert_eq!(
            [OPERATOR, OTTO].map(|by| all.says(by, "site.set", &site("yard", ""))),
            ["site.reserved", ""]
        );
        let own = all
            .admits(MALLORY, "site.remove", &json!({"site_id": "south"}))
            .unwrap_err();
        assert!(own.message.contains("asset saw"));
    }
}

#[test]
fn a_contract_is_not_signed_without_its_site_and_then_keeps_it() {
    let (mut all, yard) = (federation(), json!({"site_id": "yard"}));
    let id = all.makes(MALLORY, "contract.propose", hosting());
    let proposed = all.outputs().into_iter().find_map(|body| match body.event {
        Some(Event::Contract(it)) => it.proposed,
        _ => None,
    });
    let sign =
        json!({"contract_id": id, "version": 1, "digest": hex::encode(proposed.unwrap().digest)});
    all.does(OTTO, "site.remove", yard.clone());
    assert_eq!(all.says(MALLORY, "contract.sign", &sign), "contract.terms");
    all.does(OTTO, "site.set", site("yard", ""));
    all.does(MALLORY, "contract.sign", sign.clone());
    all.does(OTTO, "contract.sign", sign);
    assert_eq!(all.says(OTTO, "site.remove", &yard), "site.empty");
}

#[test]
fn notices_that_are_taken_back_leave_few_invoices_and_save_no_dues() {
    let mut all = crate::clubs::club_with(json!({"notice_days": 40}), json!({"plan_id": "month"}));
    for withdraw in [false, true].repeat(10) {
        all.does(
            BOB,
            "membership.end",
            json!({"member_id": "bob", "withdraw": withdraw}),
        );
    }
    assert_eq!(all.file("bob").invoices.len(), 5);
    all.sleep_to("2027-02-01", 9);
    let open = all
        .file("bob")
        .invoices
        .into_iter()
        .filter(|it| it.is_open());
    assert_eq!(
        Vec::from_iter(open.map(|it| it.from_on)),
        ["2027-03-01", "2027-02-01", "2027-01-15"]
    );
}

#[test]
fn a_handover_lists_only_the_doors_at_which_somebodys_access_changes() {
    let mut all = crate::clubs::club();
    all.does(OPERATOR, "site.set", site("empty", ""));
    all.does(OTTO, "site.grant", roles("yard", "bob", &["member"]));
    all.accept_offers();
    all.does(OTTO, "fob.add", fob("yard", "bob"));
    all.fit_door(OTTO, "yard");
    all.lock_bob();
    assert_eq!(all.stands("bob"), Standing::Locked);
    assert_eq!(all.hand_over("empty"), []);
    assert_eq!(all.hand_over("hall"), [("machine.yard.list".to_owned(), 0)]);
}

#[test]
fn quotas_follow_a_site_to_its_new_operator() {
    let mut all = federation();
    all.does(MALLORY, "site.set", site("shed", "south"));
    all.fit_door(MALLORY, "shed");
    all.does(MALLORY, "fob.add", fob("south", "pupa"));
    all.does(
        MALLORY,
        "storage_box.set",
        json!({"site_id": "shed", "label": "A1"}),
    );
    all.does(
        MALLORY,
        "chains.create",
        json!({"name": "shed", "site_id": "shed", "port_offset": 6}),
    );
    let counts = |all: &Federation, id: &str| {
        let rows = all.state.scan(b"quota-count/", None, 99).into_iter();
        rows.filter(|(key, _)| key.ends_with(id.as_bytes())).count()
    };
    assert_eq!(["mallory", "otto"].map(|id| counts(&all, id)), [9, 0]);
    all.hand_over("south");
    assert_eq!(["mallory", "otto"].map(|id| counts(&all, id)), [0, 9]);
}

#[test]
fn one_operators_members_cannot_fill_the_list_of_anothers_club() {
    let mut all = federation();
    all.does(OTTO, "club.set", club("yard", 1_000));
    let apply = json!({"site_id": "yard", "plan_id": "full"});
    all.does(PUPA, "membership.apply", apply.clone());
    all.does(CASHIER, "site.leave", json!({"site_id": "south"}));
    for (by, rule) in [(CASHIER, "membership.applicants"), (PUPA, ""), (BOB, "")] {
        let action = all.written(by, "membership.apply", &apply);
        let key = "quota-count/applicants to other clubs/mallory";
        assert_eq!(all.says_with(key, &500_u64, &action), rule);
    }
    all.does(OTTO, "membership.set", enrol("yard", "pupa"));
    assert_eq!(all.counted("applicants to other clubs", "mallory"), 0);
}

#[test]
fn offers_outside_any_site_are_counted_for_whoever_makes_them() {
    let mut all = founded(|genesis| {
        let share = json!({"member_id": "alice", "address": stranger(20), "per_mille": 400});
        let shares = json!([{"site": "street", "shares": [share]}]);
        genesis.payouts.as_mut().unwrap().shares = serde_json::from_value(shares).unwrap();
    });
    for location in ["street", "lane"] {
        let machines = (100..116).map(|seed| machine(&format!("m{seed}"), seed, location));
        all.does_all(MALLORY, "machine.set", machines);
    }
    all.does(MALLORY, "machine.set", machine("last", 116, "street"));
    let moved = machine("last", 116, "lane");
    assert_eq!(
        [MALLORY, OTTO].map(|by| all.says(by, "machine.set", &moved)),
        ["offer.count", ""]
    );
}

#[test]
fn an_applicant_cannot_take_the_reference_of_a_member_who_is_being_imported() {
    let mut all = federation();
    all.does(OTTO, "club.set", club("yard", 1_000));
    let import = |id, number| json!({"membership": enrol("yard", id), "standing": "Active", "reference_number": number});
    all.does(OTTO, "membership.import", import("ann", 70));
    all.does(
        PUPA,
        "membership.apply",
        json!({"site_id": "yard", "plan_id": "full"}),
    );
    all.does(OTTO, "membership.import", import("ben", 71));
    all.does(OTTO, "membership.set", enrol("yard", "pupa"));
    assert_eq!(
        ["ben", "pupa"].map(|id| all.record(id).reference_number),
        [71, 72]
    );
    assert_eq!(
        all.says(OTTO, "membership.import", &import("cem", 72)),
        "membership.import"
    );
}

#[test]
fn a_namesake_of_a_site_gets_no_lightning_terms() {
    let mut all = federation();
    let terms = json!({"node": "node-0", "operator_id": "olga", "sites": ["hall", "yard"], "debt_sats_max": 10_000});
    all.overrule(json!({"lightning": terms}));
    all.does(OTTO, "site.remove", json!({"site_id": "yard"}));
    let mut old = Federation::switched("lightning terms of a removed site");
    old.does(MALLORY, "site.set", site("yard", ""));
    for all in [all, old] {
        let (_, row) = all.state.scan(b"lightning-node/", None, 1).remove(0);
        assert_eq!(
            LightningNode::decode(&*row).unwrap().sites,
            [SiteId::from("hall")]
        );
    }
}

#[test]
fn a_site_that_owns_products_keeps_its_id() {
    let mut all = federation();
    let product = json!({"id": "tea", "name": "Tea", "price": {"price_sats": 1_000}});
    all.does(OTTO, "product.set", json!({"product": product}));
    all.does(OTTO, "site.remove", json!({"site_id": "yard"}));
    assert_eq!(
        [MALLORY, OTTO].map(|by| all.says(by, "site.set", &site("yard", ""))),
        ["site.reserved", ""]
    );
}

#[test]
fn more_sites_give_an_operator_only_so_much_room_for_files() {
    let mut all = federation();
    let file = |site: &str, number: u32| json!({"site_id": site, "name": number.to_string(), "digest": "07".repeat(32), "bytes": 64 << 20, "node": "node-0"});
    for id in ["s0", "s1", "s2", "s3"] {
        all.does(MALLORY, "site.set", site(id, ""));
        all.does_all(MALLORY, "file.put", (0..16).map(|number| file(id, number)));
    }
    for (by, id, rule) in [
        (MALLORY, "south", "file.quota"),
        (MALLORY, "s0", ""),
        (OTTO, "yard", ""),
    ] {
        assert_eq!(all.says(by, "file.put", &file(id, 0)), rule);
    }
}

#[test]
fn goods_that_were_sent_from_a_place_do_not_keep_the_site_that_is_made_there() {
    let mut all = federation();
    all.does(
        MALLORY,
        "machine.set",
        machine("m1", crate::common::MACHINE, "cellar"),
    );
    let goods = json!({"machine_id": "m1", "slot": "A1", "units": 1, "to_site_id": "south"});
    all.does(MALLORY, "stock.send", goods);
    all.does(
        MALLORY,
        "machine.set",
        machine("m1", crate::common::MACHINE, "street"),
    );
    all.overrule(json!({"site": {"site_id": "cellar", "operator_id": "otto"}}));
    all.does(OTTO, "site.remove", json!({"site_id": "cellar"}));
}

#[test]
fn a_club_changes_the_price_of_a_shared_product_and_the_others_keep_theirs() {
    let mut all = federation();
    let slot =
        |id, name| json!({"machine_id": id, "slot": name, "product_id": "mate", "capacity": 5});
    let mate = |name: &str, sats: u64, version: u64| json!({"product": {"id": "mate", "name": name, "price": {"price_sats": sats}}, "expected_version": version});
    let price = |all: &Federation, id: &str, name: &str| {
        let row = |key: String| all.state.get(key.as_bytes()).unwrap();
        let slot = Slot::decode(&*row(format!("slot/{id}/{name}"))).unwrap();
        match slot
            .offers(&Product::decode(&*row("product/mate".into())).unwrap())
            .price
        {
            Some(Price::PriceSats(sats)) => serde_json::to_value(sats).unwrap().as_u64().unwrap(),
            other => panic!("{other:?}"),
        }
    };
    let prices = |all: &Federation| [price(all, "m1", "A1"), price(all, "m2", "A1")];
    all.does(OPERATOR, "slot.set", slot("m2", "A1"));
    all.does(OPERATOR, "product.set", mate("Mate", 1, 1));
    assert_eq!(prices(&all), [1_500, 1]);
    all.does(MALLORY, "slot.set", slot("m1", "B1"));
    assert_eq!(price(&all, "m1", "B1"), 1_500);
    for (by, name) in [(OTTO, "Mate"), (MALLORY, "Mud")] {
        assert_eq!(
            all.says(by, "product.set", &mate(name, 9, 2)),
            "site.permission"
        );
    }
    all.does(MALLORY, "product.set", mate("Mate", 2_000, 2));
    assert_eq!(prices(&all), [2_000, 1]);
    all.overrule(json!({"product": mate("Mate", 700, 3)}));
    assert_eq!(prices(&all), [700, 700]);
}

#[test]
#[ignore = "simulation"]
fn one_operator_cannot_fill_so_many_slots_with_a_shared_product_that_its_price_is_stuck() {
    let mut all = federation();
    let slot = |id: &str, number: u32| json!({"machine_id": id, "slot": format!("S{number}"), "product_id": "mate", "capacity": 5});
    for key in 100..110 {
        let id = format!("big-{key}");
        all.does(MALLORY, "machine.set", machine(&id, key, "south"));
        all.does_all(MALLORY, "slot.set", (0..199).map(|it| slot(&id, it)));
    }
    let more = Vec::from_iter((0..11).map(|it| all.says(MALLORY, "slot.set", &slot("m1", it))));
    assert_eq!([&more[0], &more[10]], ["", "slot.shared"]);
    all.does(MALLORY, "slot.set", slot("big-100", 1));
    all.does(OPERATOR, "slot.set", slot("m2", 0));
    let mate = json!({"product": {"id": "mate", "name": "Mate", "price": {"price_sats": 1}}, "expected_version": 1});
    all.does(OPERATOR, "product.set", mate);
}
