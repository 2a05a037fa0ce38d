//! Whom an event concerns, and who is seen to be there.

use dctrl_ledger::inbox::{self, Owner};
use dctrl_ledger::{audience, circles, query};
use dctrl_proto::topic::matches_any;
use dctrl_proto::v1::{InboxRequest, ListMessagesRequest};
use serde_json::{Value, json};

use crate::common::{ALICE, Federation, MACHINE, OPERATOR};
use crate::sites::{BOB, OTTO, grant, reader_of, two_sites};

/// The ids of those whom the last block concerns.
fn concerned(all: &Federation) -> String {
    let members = ["alice", "bob", "olga", "otto"].map(|id| (id, Owner::Member(id.into())));
    let sites = ["hall", "yard"].map(|id| (id, Owner::Site(id.into())));
    let machines = ["m1", "m2"].map(|id| (id, Owner::Machine(id.into())));
    let owners = members
        .into_iter()
        .chain(sites)
        .chain(machines)
        .filter(|(_, owner)| {
            all.outputs().iter().any(|emitted| {
                let is_concerned = owner.is_concerned(&all.state, emitted);
                assert!(
                    !is_concerned || matches_any(&owner.topics(), &emitted.topic),
                    "{owner:?} {}",
                    emitted.topic
                );
                is_concerned
            })
        });
    owners.map(|(id, _)| id).collect::<Vec<_>>().join(" ")
}

fn post(all: &mut Federation, by: u8, mut to: Value) -> String {
    (to["site_id"], to["text"]) = (json!("hall"), json!("Hello"));
    all.says(by, "message.post", &to)
}

#[test]
fn a_sale_concerns_buyer_site_and_machine_and_a_sign_of_life_nobody() {
    let mut all = two_sites();
    all.heartbeat(true);
    all.heartbeat(true);
    assert_eq!(concerned(&all), "");
    all.quote();
    assert_eq!(concerned(&all), "alice hall m1");
    all.does(
        OPERATOR,
        "site.set",
        json!({"site": {"id": "attic", "name": "Attic", "parent": "hall"}}),
    );
    all.does(
        OPERATOR,
        "message.post",
        json!({"site_id": "attic", "text": "Hello"}),
    );
    assert!(concerned(&all).ends_with("hall"), "what happens below it");
}

#[test]
fn a_message_to_some_is_for_them_alone_in_inbox_list_and_search() {
    let mut all = two_sites();
    grant(&mut all, OPERATOR, "hall", "alice", &["staff"]);
    for (to, expected) in [
        (json!({}), "alice olga hall"),
        (json!({"group": "operator"}), "olga"),
        (json!({"group": "staff"}), "alice"),
        (json!({"member_ids": ["olga"]}), "olga"),
    ] {
        assert_eq!(post(&mut all, BOB, to), "");
        assert_eq!(concerned(&all), expected);
        let (emitted, staff) = (all.outputs().remove(0), reader_of(&all, ALICE));
        let (event, own) = (
            emitted.event.unwrap(),
            circles::of_reader(&all.state, &staff),
        );
        let is_found = circles::of_record(&all.state, &emitted.topic, &event)
            .iter()
            .any(|circle| own.contains(circle));
        assert_eq!(
            [
                is_found,
                audience::sees(&all.state, &staff, &emitted.topic, &event)
            ],
            [expected.contains("alice"); 2]
        );
    }
    let numbers = |by| -> Vec<u64> {
        let asked = ListMessagesRequest {
            site_id: "hall".into(),
            ..ListMessagesRequest::default()
        };
        query::messages(&all.state, &reader_of(&all, by), &asked)
            .unwrap()
            .messages
            .iter()
            .map(|one| one.number)
            .collect()
    };
    assert_eq!(
        (numbers(ALICE), numbers(BOB)),
        (vec![3, 1], vec![4, 3, 2, 1])
    );
    for (to, rule) in [
        (json!({"group": "choir"}), "message.group"),
        (json!({"member_ids": ["otto"]}), "message.member"),
        (json!({"member_ids": vec!["olga"; 101]}), "message.readers"),
    ] {
        assert_eq!(post(&mut all, BOB, to), rule);
    }
}

#[test]
fn an_inbox_is_opened_by_its_owner_and_a_sites_by_who_reads_there() {
    let mut all = two_sites();
    grant(&mut all, OPERATOR, "hall", "alice", &["staff"]);
    let opens = |by, principal, asked: Value| {
        let asked: InboxRequest = serde_json::from_value(asked).unwrap();
        inbox::owner(&all.state, &reader_of(&all, by), principal, &asked).is_ok()
    };
    for (by, principal, asked, may) in [
        (BOB, "member/bob", json!({}), true),
        (OTTO, "member/otto", json!({"member_id": "bob"}), false),
        (BOB, "member/bob", json!({"site_id": "hall"}), false),
        (ALICE, "member/alice", json!({"site_id": "hall"}), true),
        (ALICE, "member/alice", json!({"site_id": "yard"}), false),
        (ALICE, "member/alice", json!({"machine_id": "m1"}), true),
        (ALICE, "member/alice", json!({"machine_id": "m2"}), false),
        (MACHINE, "machine/m1", json!({}), true),
        (MACHINE, "machine/m1", json!({"machine_id": "m2"}), false),
    ] {
        assert_eq!(
            opens(by, principal, asked.clone()),
            may,
            "{principal} {asked}"
        );
    }
}

#[test]
fn who_hides_is_answered_like_who_is_away() {
    let mut all = two_sites();
    let seen = |all: &Federation, connected: &[&str]| {
        let connected = connected.iter().map(|id| (*id).into()).collect();
        query::present(
            &all.state,
            &reader_of(all, OPERATOR),
            "member/olga",
            &"hall".into(),
            connected,
        )
        .unwrap()
    };
    let away = seen(&all, &[]);
    assert_eq!(seen(&all, &["bob", "otto"]).member_ids, ["bob"]);
    all.does(BOB, "presence.set", json!({"hidden": true}));
    assert_eq!(
        (seen(&all, &["bob"]), all.outputs().len()),
        (away, 1),
        "and nothing is told"
    );
    all.does(BOB, "presence.set", json!({}));
    assert_eq!(seen(&all, &["bob"]).member_ids, ["bob"]);
}

#[test]
fn who_is_suspended_finds_no_message_that_names_them() {
    let mut all = two_sites();
    post(&mut all, OPERATOR, json!({"member_ids": ["bob"]}));
    let emitted = all.outputs().remove(0);
    let sees = |all: &Federation| {
        audience::sees(
            &all.state,
            &reader_of(all, BOB),
            &emitted.topic,
            emitted.event.as_ref().unwrap(),
        )
    };
    assert!(sees(&all));
    all.does(OPERATOR, "member.suspend", json!({"member_id": "bob"}));
    assert!(!sees(&all));
}

#[test]
fn a_topic_that_never_comes_is_refused() {
    let fits = |pattern: &str| {
        Owner::Site("hall".into())
            .check_topics(&[pattern.into()])
            .is_ok()
    };
    assert_eq!(
        ["vend.", "vend.m1", "*.m1.status", "tab", "*"].map(fits),
        [true; 5]
    );
    assert_eq!(
        ["vend", "tab.", "price.", "payout", "Tab"].map(fits),
        [false; 5]
    );
}
