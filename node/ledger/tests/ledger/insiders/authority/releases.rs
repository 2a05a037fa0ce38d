//! An operator can neither get around a member's release, nor make it fail or expensive.

use dctrl_ledger::StateRead;
use dctrl_proto::v1::{Fob, ListFobsRequest};

use super::*;
use crate::fobs::give;

fn add_site(all: &mut Federation, id: &str, parent: &str) {
    let site = json!({"id": id, "name": id, "parent": parent});
    all.does(MALLORY, "site.set", json!({"site": site}));
}

fn sites_of(all: &Federation, seed: u8) -> Vec<String> {
    let caller = query::caller(&all.state, &Key::new(seed).public()).unwrap();
    caller
        .sites
        .iter()
        .map(|row| row.site_id.to_string())
        .collect()
}

pub(super) fn fobs(all: &Federation) -> Vec<Fob> {
    let request = ListFobsRequest {
        member_id: "pupa".into(),
        ..ListFobsRequest::default()
    };
    query::fobs(&all.state, &Reader::Officer, &request)
        .unwrap()
        .fobs
}

#[test]
fn a_released_member_keeps_no_role_or_fob_at_another_site_of_their_former_operator() {
    let tricks: [Step; 4] = [
        |_| {},
        |all| all.does(MALLORY, "site.grant", roles("south", "pupa", &[])),
        |all| {
            all.does(MALLORY, "club.set", club("shed", 0));
            all.does(MALLORY, "membership.set", enrol("shed", "pupa"));
        },
        |all| {
            all.does(MALLORY, "site.grant", roles("shed", "pupa", &["operator"]));
            all.does(MALLORY, "site.grant", roles("shed", "mallory", &["staff"]));
        },
    ];
    let is_freed = tricks.map(|trick| {
        let mut all = federation();
        add_site(&mut all, "shed", "");
        all.does(MALLORY, "site.grant", roles("shed", "pupa", &["guest"]));
        assert_eq!(give(&mut all, MALLORY, "shed", "pupa", 1), "");
        trick(&mut all);
        release(&mut all);
        (sites_of(&all, PUPA) == ["hall"], fobs(&all)[0].revoked)
    });
    assert_eq!(is_freed, [(true, true); 4]);
}

#[test]
fn a_visitor_and_a_member_who_stays_are_released_from_the_one_site_only() {
    let mut all = federation();
    for site in ["barn", "shed"] {
        add_site(&mut all, site, "");
        all.does(MALLORY, "site.grant", roles(site, "pupa", &["member"]));
        let offer = all.offers(MALLORY, "site.grant", roles(site, "bob", &["staff"]));
        all.does(BOB, "offer.accept", offer);
    }
    for id in ["bob", "pupa"] {
        all.overrule(json!({"release": {"member_id": id, "site_id": "shed"}}));
    }
    assert_eq!(sites_of(&all, BOB), ["barn", "hall"]);
    assert_eq!(sites_of(&all, PUPA), ["barn", "south"]);
}

#[test]
fn a_member_cannot_stretch_a_release_to_the_club_where_they_owe_dues() {
    let mut all = clubs();
    add_site(&mut all, "shed", "");
    all.does(MALLORY, "site.grant", roles("shed", "pupa", &["guest"]));
    all.does(PUPA, "site.leave", json!({"site_id": "south"}));
    let membership = |all: &Federation| all.state.get(b"membership/pupa").unwrap().to_vec();
    let before = membership(&all);
    all.overrule(json!({"release": {"member_id": "pupa", "site_id": "shed"}}));
    assert_eq!((membership(&all), sites_of(&all, PUPA)), (before, vec![]));
}

#[test]
fn roles_at_many_sites_do_not_keep_a_member_from_a_new_home() {
    let mut all = federation();
    for number in 0..255 {
        let id = format!("room-{number}");
        add_site(&mut all, &id, "south");
        all.does(MALLORY, "site.grant", roles(&id, "pupa", &["guest"]));
    }
    release(&mut all);
    assert_eq!(sites_of(&all, PUPA), ["hall"]);
}

#[test]
fn one_operator_cannot_pile_up_fobs_on_a_member() {
    let mut all = federation();
    let fill = |all: &mut Federation, room: u128| {
        let id = format!("room-{room}");
        add_site(all, &id, "south");
        for number in 0..8 {
            assert_eq!(give(all, MALLORY, &id, "pupa", 8 * room + number), "");
        }
    };
    (1..=4).for_each(|room| fill(&mut all, room));
    assert_eq!(give(&mut all, MALLORY, "south", "pupa", 1), "fob.count");
    all.does(MALLORY, "site.remove", json!({"site_id": "room-1"}));
    fill(&mut all, 5);
    assert_eq!(fobs(&all).len(), 32);

    let offer = all.offers(OTTO, "site.grant", roles("yard", "pupa", &["staff"]));
    all.does(PUPA, "offer.accept", offer);
    assert_eq!(give(&mut all, OTTO, "yard", "pupa", 1), "");
}

#[test]
fn a_former_custodian_cannot_switch_off_a_released_members_email() {
    let mut all = clubs();
    all.does(OPERATOR, "club.set", kept_by("hall", &["node-0"]));
    release(&mut all);
    let choice = json!({"member_id": "pupa", "only_essential": true});
    let said = [NODES[0], NODES[3]].map(|node| all.says(node, "mail.choose", &choice));
    assert_eq!(said, ["", "person"]);
}

#[test]
fn a_release_ends_the_offers_from_all_sites_of_that_operator() {
    let mut all = federation();
    add_site(&mut all, "shed", "");
    let offers = [(MALLORY, "shed"), (OTTO, "yard")]
        .map(|(by, site)| all.offers(by, "site.grant", roles(site, "bob", &["staff"])));
    all.overrule(json!({"release": {"member_id": "bob", "site_id": "south"}}));
    assert_eq!(
        offers.map(|it| all.says(BOB, "offer.accept", &it)),
        ["offer", ""]
    );
}

/// Proposes to release Pupa from the room to the hall. Returns the payload that approves it.
fn release_from_room(all: &mut Federation) -> Value {
    let kind = json!({"release": {"member_id": "pupa", "site_id": "room", "home_site_id": "hall"}});
    let decision = json!({"decision": {"kind": kind, "expires_at_ms": all.now_ms + 60_000}});
    json!({"decision_id": all.makes(OPERATOR, "decision.propose", decision)})
}

#[test]
fn a_release_outlasts_the_removal_of_its_site_and_covers_a_club_that_has_no_operator() {
    let cases = [(false, true), (true, false), (true, true)];
    let freed = cases.map(|(is_nobodys, is_removed)| {
        let mut all = federation();
        add_site(&mut all, "room", "south");
        if is_nobodys {
            // Only a federation that was upgraded has such a site.
            all.is_audited = false;
            all.state
                .apply(&[(b"responsible-site/south".to_vec(), Some(Vec::new()))].into());
        }
        let approval = release_from_room(&mut all);
        if is_removed {
            all.does(MALLORY, "site.remove", json!({"site_id": "room"}));
        }
        all.does(OTTO, "decision.approve", approval);
        sites_of(&all, PUPA) == ["hall"]
    });
    assert_eq!(freed, [true; 3]);
}

#[test]
fn an_operator_keeps_room_for_the_roles_that_a_release_can_return() {
    let mut all = federation();
    let top = |number: u32| json!({"site": {"id": format!("s{number}"), "name": "Site"}});
    all.does_all(MALLORY, "site.set", (0..255).map(top));
    all.does(MALLORY, "site.grant", roles("s0", "pupa", &["operator"]));
    all.does(MALLORY, "site.leave", json!({"site_id": "s0"}));
    assert_eq!(all.says(MALLORY, "site.set", &top(255)), "site.count");
    release(&mut all);
    assert_eq!(sites_of(&all, MALLORY).len(), 256);
}
