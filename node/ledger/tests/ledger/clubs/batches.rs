//! Many memberships in one action.

use dctrl_ledger::{audience::Reader, query};
use serde_json::{Value, json};

use super::bank::{monthly, treasury};
use super::merged;
use crate::common::{Federation, OPERATOR};
use crate::sites::{BOB, OTTO};

const MANY: &str = "membership.set_many";

fn set(id: &str, more: Value) -> Value {
    let plain = merged(monthly(), json!({"member_id": id, "site_id": "hall"}));
    merged(plain, more)
}

fn batch(memberships: &[Value]) -> Value {
    json!({"site_id": "hall", "memberships": memberships})
}

/// Members who get thirteen invoices each.
fn billed_for_a_year(prefix: &str, count: usize) -> Vec<Value> {
    let one = |at| {
        set(
            &format!("{prefix}{at}"),
            json!({"billed_from": "2026-01-20"}),
        )
    };
    (0..count).map(one).collect()
}

fn is_member(club: &Federation, id: &str) -> bool {
    let reply = query::membership(&club.state, &Reader::Officer, &id.into());
    reply.is_ok_and(|it| it.view.is_some_and(|it| it.membership.is_some()))
}

fn done(subject: &str) -> usize {
    subject.split_once('/').unwrap().0.parse().unwrap()
}

#[test]
fn a_batch_emits_what_its_memberships_would_emit_one_by_one() {
    let sets = [
        set("payer", json!({"import_ms": 7})),
        set("kid", json!({"terms": {"payer_id": "payer"}})),
        set("bob", json!({"terms": {"plan_id": "year"}})),
    ];
    let (mut together, mut singly) = (treasury(), treasury());
    assert_eq!(together.makes(OPERATOR, MANY, batch(&sets)), "3/3");
    let actions = sets.map(|one| singly.written(OPERATOR, "membership.set", &one));
    singly.block(&actions);
    let events = |club: &Federation| {
        let all = club.outputs().into_iter();
        Vec::from_iter(all.filter(|one| one.topic != "block"))
    };
    assert_eq!(events(&together), events(&singly));
    assert_eq!(together.record("payer").family, ["kid"]);
}

#[test]
fn a_batch_stops_before_a_refused_membership_which_then_gets_its_refusal() {
    let mut club = treasury();
    let taken = set("ann", json!({"only_new": true}));
    let sets = [taken.clone(), taken, set("cem", json!({}))];
    assert_eq!(club.makes(OPERATOR, MANY, batch(&sets)), "1/3");
    assert_eq!(club.says(OPERATOR, MANY, &batch(&sets[1..])), "member.id");
    assert_eq!(["ann", "cem"].map(|id| is_member(&club, id)), [true, false]);
}

#[test]
fn a_batch_makes_no_offer() {
    let mut club = treasury();
    club.does(BOB, "membership.end", json!({"member_id": "bob"}));
    club.sleep_to("2027-06-01", 9);
    let sets = [set("ann", json!({})), set("bob", json!({}))];
    assert_eq!(club.makes(OPERATOR, MANY, batch(&sets)), "1/2");
    let refused = club.says(OPERATOR, MANY, &batch(&sets[1..]));
    assert_eq!(refused, "membership.needs_consent");
    let [_, bob] = sets;
    assert!(
        club.makes(OPERATOR, "membership.set", bob)
            .starts_with("offer/")
    );
}

#[test]
fn a_batch_needs_the_right_to_one_club_and_has_at_most_a_hundred_valid_memberships() {
    let mut club = treasury();
    let ann = set("ann", json!({}));
    let alone = batch(std::slice::from_ref(&ann));
    let refused = [OTTO, BOB].map(|seed| club.says(seed, MANY, &alone));
    assert_eq!(refused, ["site.permission", "action.role"]);
    for sets in [&[][..], &billed_for_a_year("m", 101)] {
        assert_eq!(club.says(OPERATOR, MANY, &batch(sets)), "membership.many");
    }
    let elsewhere = batch(&[ann.clone(), set("cem", json!({"site_id": "yard"}))]);
    assert_eq!(
        club.says(OPERATOR, MANY, &elsewhere),
        "membership.same_club"
    );
    let mistyped = set("cem", json!({"joined_on": "yesterday"}));
    assert_ne!(club.says(OPERATOR, MANY, &batch(&[ann, mistyped])), "");
    assert!(!is_member(&club, "ann"));
}

#[test]
fn batches_get_no_more_of_a_block_than_single_actions_would() {
    let (sets, mut club) = (billed_for_a_year("m", 230), treasury());
    let parts = [&sets[..30], &sets[30..130], &sets[130..]];
    let batches = parts.map(|it| club.written(OPERATOR, MANY, &batch(it)));
    let receipts = club.block(&batches);
    let taken: usize = receipts.iter().map(|it| done(&it.subject)).sum();
    assert!((31..230).contains(&taken), "{taken}");
    let next = [taken - 1, taken].map(|at| is_member(&club, &format!("m{at}")));
    assert_eq!(next, [true, false]);
    let work = club.last.as_ref().unwrap().work;
    assert!((100_000..110_000).contains(&work), "{work}");
}

#[test]
fn a_node_admits_a_long_batch_without_running_it() {
    let mut club = treasury();
    let long = |at| {
        set(
            &format!("{at:030}"),
            json!({"details": super::sealed(&[0, 1])}),
        )
    };
    let action = club.written(OPERATOR, MANY, &batch(&Vec::from_iter((0..64).map(long))));
    assert!(action.body.len() > 16 << 10);
    assert!(club.admit(&action).unwrap().work <= 100);
}

inventory::submit!(crate::released::growth::Samples(|| {
    let mut club = treasury();
    let action = club.written(OPERATOR, MANY, &batch(&billed_for_a_year("m", 2)));
    (club, vec![action])
}));
