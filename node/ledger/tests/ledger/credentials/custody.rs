//! A node works for a club only while its operator agrees. Olga runs the nodes 0 and 1, and Otto the others.

use dctrl_proto::consent::Pending;
use dctrl_proto::v1::decision::Kind;

use super::*;
use crate::clubs::rules;
use crate::sites::{decide, owner};

fn two_operators() -> Federation {
    let mut all = club();
    all.give_nodes(OTTO, &["node-2", "node-3"]);
    all
}

fn yard(custodians: &[&str]) -> Value {
    json!({"club": merged(rules(), json!({"site_id": "yard", "keepers": custodians, "biller": ""}))})
}

fn custodians(all: &Federation, site_id: &str) -> Vec<String> {
    let clubs = crate::current_records::all(&all.state, &["club"], 100).into_iter();
    let mut clubs = clubs.filter_map(|body| match body.event {
        Some(Event::Club(it)) if it.site_id == site_id => Some(it.keepers),
        _ => None,
    });
    clubs.next().unwrap()
}

pub(super) fn accept(all: &mut Federation, by: u8, subject: &str) -> String {
    let Some(Pending::Offer(id)) = Pending::of(subject) else {
        panic!("{subject} is no offer");
    };
    all.says(by, "offer.accept", &json!({"offer_id": id}))
}

#[test]
fn another_operators_node_becomes_a_custodian_only_when_she_accepts_and_until_she_ends_that() {
    let mut all = two_operators();
    all.reach_olga();
    let offer = all.makes(OTTO, "club.set", yard(&["node-0"]));
    assert_eq!(custodians(&all, "yard"), [""; 0]);
    assert_eq!(all.announced(), ["olga: custody-offered/yard"]);
    let nina = json!({"member_id": "nina", "site_id": "yard", "terms": {"plan_id": "year"}, "details": sealed(&[0])});
    assert_eq!(all.says(OTTO, "membership.set", &nina), "person.keeper");
    // He can go on setting his club up meanwhile.
    all.does(OTTO, "club.set", yard(&[]));
    assert_eq!(
        [OTTO, OPERATOR].map(|by| accept(&mut all, by, &offer)),
        ["offer", ""]
    );
    all.does(OTTO, "membership.set", nina);
    assert_eq!(all.issue(NODES[0], "nina", PHONE), "");
    assert!(!all.outbox().is_empty());

    let end = json!({"site_id": "yard", "node": "node-0"});
    assert_eq!(
        [OTTO, OPERATOR, OPERATOR].map(|by| all.says(by, "custody.end", &end)),
        ["custody.node", "", "custody.none"]
    );
    assert_eq!(all.outbox(), [], "it still has the keys, but sends nothing");
    assert!(query::caller(&all.state, &crate::common::Key::new(PHONE).public()).is_err());
    assert_eq!(all.issue(NODES[0], "nina", TABLET), "club.custodian");
}

#[test]
fn own_nodes_need_no_offer_and_a_club_is_not_left_without_one_while_it_waits() {
    let mut all = two_operators();
    assert_eq!(all.makes(OTTO, "club.set", yard(&["node-2"])), "yard");
    assert_eq!(
        all.says(OTTO, "club.set", &yard(&["node-0"])),
        "custody.last"
    );
    assert_eq!(all.says(OTTO, "club.set", &yard(&[])), "club.terms");
    all.does(OTTO, "club.set", yard(&["node-0", "node-1", "node-2"]));
    assert_eq!(custodians(&all, "yard"), ["node-2", "node-0", "node-1"]);
}

#[test]
fn nobody_can_accept_for_a_node_whose_operator_is_unknown() {
    let mut all = crate::sites::two_sites();
    assert_eq!(
        all.says(OTTO, "club.set", &yard(&["node-0"])),
        "custody.operator"
    );
}

#[test]
fn custody_from_before_the_upgrade_stays() {
    let mut all = crate::sites::two_sites_with(|it| it.rules = 3);
    all.does(OTTO, "club.set", yard(&["node-0"]));
    all.upgrade_to(4);
    assert_eq!(all.makes(OTTO, "club.set", yard(&["node-0"])), "yard");
}

#[test]
fn a_handover_ends_the_former_operators_custody() {
    let mut all = two_operators();
    // She has one of her nodes name somebody else.
    all.give_nodes(ALICE, &["node-1"]);
    decide(&mut all, Kind::Site(owner("hall", "otto")));
    assert_eq!(custodians(&all, "hall"), ["node-2", "node-3"]);
    assert!(query::person(&all.state, &"bob".into()).handover);
}

#[test]
fn somebody_without_a_club_is_served_by_their_own_operators_nodes() {
    let mut all = two_operators();
    let nina = json!({"id": "nina", "key": crate::sign_in::public(PHONE), "status": "Active"});
    all.does(OTTO, "member.set", json!({"member": nina}));
    all.save_details(PHONE, "nina", sealed(&[0, 1, 2, 3]));
    let sends =
        ["node-0", "node-2"].map(|node| query::sends_email_to(&all.state, node, &"nina".into()));
    assert_eq!(sends, [false, true]);
    let choose = json!({"member_id": "nina", "only_essential": true});
    assert_eq!(
        [0, 2].map(|node| all.says(NODES[node], "mail.choose", &choose)),
        ["mail.choose", ""]
    );
}

#[test]
#[ignore = "simulation"]
fn the_members_of_a_large_club_are_handed_over_in_several_blocks() {
    let mut all = two_operators();
    let ids = Vec::from_iter((0..1200).map(|number| format!("m{number}")));
    let enrol = |id| json!({"member_id": id, "site_id": "hall", "terms": {"plan_id": "year"}, "details": sealed(&[0, 1])});
    all.does_all(OPERATOR, "membership.set", ids.iter().map(enrol));
    all.does(
        OPERATOR,
        "custody.end",
        json!({"site_id": "hall", "node": "node-1"}),
    );
    let begun = |all: &Federation| {
        let persons = ids
            .iter()
            .map(|id| query::person(&all.state, &id.as_str().into()));
        persons.filter(|it| it.handover).count()
    };
    assert!(begun(&all) < ids.len());
    (0..20).for_each(|_| all.wait(10));
    assert_eq!(begun(&all), ids.len());
}
