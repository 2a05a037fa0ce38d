//! Who is in a club, and who has a say about their data.

use dctrl_ledger::query;
use dctrl_proto::member_key::invitation_proof_bytes;
use dctrl_proto::v1::{InvitationAccept, Standing};
use serde_json::{Value, json};

use super::{club, merged, rules, sealed};
use crate::common::{ALICE, Federation, Key, NODES, OPERATOR};
use crate::sites::{BOB, OTTO, grant};

fn set(id: &str, site: &str, more: Value) -> Value {
    merged(
        json!({"member_id": id, "site_id": site, "terms": {"plan_id": "year"}}),
        more,
    )
}

#[test]
fn an_application_leads_to_a_first_payment_and_a_ban_is_final() {
    let (mut club, apply) = (club(), json!({"site_id": "hall", "plan_id": "year"}));
    assert_eq!(
        club.says(OPERATOR, "membership.set", &set("otto", "hall", json!({}))),
        "member.together"
    );
    club.does(OTTO, "membership.apply", apply.clone());
    assert_eq!(
        (club.stands("otto"), club.record("otto").invoices),
        (Standing::Applied, 0)
    );
    club.does(OPERATOR, "membership.set", set("otto", "hall", json!({})));
    assert_eq!(club.stands("otto"), Standing::PendingPayment);
    club.does(
        OPERATOR,
        "dues.decide",
        json!({"invoice_id": "otto.0001", "waive": true}),
    );
    assert_eq!(club.stands("otto"), Standing::Active);
    assert_eq!(
        club.says(
            OPERATOR,
            "person.set",
            &json!({"member_id": "otto", "details": sealed(&[0])})
        ),
        "member.together"
    );
    club.does(
        OPERATOR,
        "membership.end",
        json!({"member_id": "otto", "ban": true}),
    );
    assert_eq!(
        club.says(OTTO, "membership.apply", &apply),
        "membership.banned"
    );
}

#[test]
fn what_is_fixed_stays_and_an_id_is_taken_once() {
    let mut club = club();
    let yard = merged(rules(), json!({"site_id": "yard"}));
    club.does(OTTO, "club.set", json!({"club": yard}));
    for (who, name, body, rule) in [
        (
            OPERATOR,
            "membership.set",
            set("bob", "hall", json!({"joined_on": "2021-01-01"})),
            "membership.fixed",
        ),
        (
            OTTO,
            "membership.set",
            set("bob", "yard", json!({})),
            "membership.site",
        ),
        (
            OTTO,
            "membership.set",
            set("eva", "yard", json!({"only_new": true})),
            "",
        ),
        (
            OPERATOR,
            "membership.set",
            set("eva", "hall", json!({"only_new": true})),
            "member.id",
        ),
        (
            OTTO,
            "club.set",
            json!({"club": rules()}),
            "site.permission",
        ),
        (
            OPERATOR,
            "club.set",
            json!({"club": merged(rules(), json!({"plans": []}))}),
            "club.in_use",
        ),
        (
            OPERATOR,
            "club.set",
            json!({"club": merged(rules(), json!({"currency": "EUR"}))}),
            "club.currency",
        ),
        (
            OTTO,
            "person.set",
            json!({"member_id": "bob", "details": sealed(&[0])}),
            "site.permission",
        ),
        (
            BOB,
            "person.set",
            json!({"member_id": "bob", "details": sealed(&[0, 2])}),
            "person.keeper",
        ),
        (
            BOB,
            "person.erase",
            json!({"member_id": "bob"}),
            "person.member",
        ),
    ] {
        assert_eq!(club.says(who, name, &body), rule, "{name} {body}");
    }
}

#[test]
fn personal_data_is_for_the_member_and_their_club() {
    let club = club();
    let opens = |seed| {
        query::require_details(
            &club.state,
            &query::caller(&club.state, &Key::new(seed).public()).unwrap(),
            &"bob".into(),
        )
        .is_ok()
    };
    assert_eq!(
        [BOB, OPERATOR, OTTO, ALICE, NODES[0]].map(opens),
        [true, true, false, false, false]
    );
}

#[test]
fn only_the_clubs_own_invitation_by_name_gives_a_first_key() {
    let mut club = club();
    club.enrol("eva", json!({"terms": {"plan_id": "year"}}));
    assert_eq!(grant(&mut club, OPERATOR, "hall", "bob", &["staff"]), "");
    let tries = [
        (OTTO, "yard", "eva", "member.id"),
        (BOB, "hall", "eva", "member.id"),
        (OPERATOR, "hall", "", "member.id"),
        (OPERATOR, "hall", "eva", ""),
        (OPERATOR, "hall", "eva", "member.id"),
    ];
    for (code, (by, site, named, rule)) in (80..).zip(tries) {
        let (invitation, key) = (Key::new(code).public(), Key::new(code + 10));
        club.does(
            by,
            "invitation.make",
            json!({"invitation": {
                "key": hex::encode(&invitation), "site_id": site, "roles": ["member"], "uses": 1,
                "member_id": named, "expires_at_ms": club.now_ms + 9_000,
            }}),
        );
        let proof = key.sign(&invitation_proof_bytes(
            &club.cluster,
            &invitation,
            &"eva".into(),
        ));
        let accept = InvitationAccept {
            member_id: "eva".into(),
            name: "Eva".into(),
            key: key.public(),
            proof,
        };
        assert_eq!(
            club.says(code, "invitation.accept", &json!(accept)),
            rule,
            "{code}"
        );
    }
}

#[test]
fn data_custodians_lose_a_key_only_when_a_new_one_has_opened_the_details() {
    let mut club = club();
    let holders = |club: &Federation| {
        query::person(&club.state, &"bob".into())
            .details
            .unwrap()
            .wraps
            .into_iter()
            .map(|it| it.node)
            .collect::<Vec<_>>()
    };
    let share = |node| json!({"shares": [{"member_id": "bob", "version": 1, "wrap": sealed(&[node])["wraps"][0]}]});
    club.set_club(json!({"keepers": ["node-2"]}));
    club.does(NODES[3], "person.share", share(2));
    club.does(NODES[0], "person.share", share(3));
    assert_eq!(holders(&club), ["node-0", "node-1"]);
    club.does(NODES[0], "person.share", share(2));
    let opened = json!({"shares": [{"member_id": "bob", "version": 1}]});
    club.does(NODES[0], "person.share", opened.clone());
    assert_eq!(holders(&club).len(), 3);
    club.does(NODES[2], "person.share", opened);
    assert_eq!(holders(&club), ["node-2"]);
    assert_eq!(
        ["node-1", "node-2"].map(|node| query::custodian(&club.state, node).unwrap().owes_renewal),
        [true, false]
    );
}

#[test]
fn a_club_that_is_not_the_home_erases_the_details_and_nothing_else() {
    let (mut club, alice) = (club(), json!({"member_id": "alice"}));
    club.does(
        ALICE,
        "person.set",
        json!({"member_id": "alice", "details": sealed(&[0, 3])}),
    );
    assert_eq!(
        club.says(OPERATOR, "membership.set", &set("alice", "hall", json!({}))),
        "membership.site"
    );
    club.does(
        ALICE,
        "membership.apply",
        json!({"site_id": "hall", "plan_id": "year"}),
    );
    for (who, name) in [(OPERATOR, "ALICE"), (ALICE, "")] {
        club.does(who, "person.erase", alice.clone());
        let person = query::person(&club.state, &"alice".into());
        assert_eq!(
            (person.details, person.erased_height > 0),
            (None, name.is_empty())
        );
        assert_eq!(
            query::caller(&club.state, &Key::new(ALICE).public())
                .unwrap()
                .member
                .unwrap()
                .name,
            name
        );
        assert!(
            query::custodian(&club.state, "node-0")
                .unwrap()
                .owes_renewal
        );
    }
}

#[test]
fn a_notice_runs_to_the_periods_end_and_is_the_givers_to_take_back() {
    let mut club = club();
    club.does(
        OPERATOR,
        "membership.set",
        set("alice", "hall", json!({"billed_from": "2028-01-01"})),
    );
    club.accept_offers();
    for (giver, other) in [(ALICE, OPERATOR), (OPERATOR, ALICE)] {
        club.does(giver, "membership.end", json!({"member_id": "alice"}));
        assert_eq!(club.record("alice").last_on, "2027-12-31");
        let back = json!({"member_id": "alice", "withdraw": true});
        assert_eq!(
            [other, giver].map(|who| club.says(who, "membership.end", &back)),
            ["membership.notice", ""]
        );
    }
}

#[test]
fn a_detour_through_another_club_lifts_no_ban() {
    let mut club = club();
    club.does(
        OTTO,
        "club.set",
        json!({"club": merged(rules(), json!({"site_id": "yard"}))}),
    );
    club.transfer(12_001, false);
    club.does(
        OPERATOR,
        "membership.end",
        json!({"member_id": "bob", "ban": true}),
    );
    club.does(
        BOB,
        "membership.apply",
        json!({"site_id": "yard", "plan_id": "year"}),
    );
    club.does(BOB, "membership.end", json!({"member_id": "bob"}));
    assert_eq!(
        club.says(
            BOB,
            "membership.apply",
            &json!({"site_id": "hall", "plan_id": "year"})
        ),
        "membership.banned"
    );
}

#[test]
fn no_erasure_takes_the_way_to_a_full_tab() {
    let (mut club, key) = (club(), Key::new(90));
    let proof = key.sign(&dctrl_proto::member_key::key_proof_bytes(
        &club.cluster,
        &"bob".into(),
    ));
    club.does(BOB, "key.add", json!({"key": {"key": hex::encode(key.public()), "label": "password"}, "proof": hex::encode(proof)}));
    club.transfer(12_000, false);
    club.fill_tab(500);
    club.does(
        OPERATOR,
        "membership.end",
        json!({"member_id": "bob", "ban": true}),
    );
    assert_eq!(
        club.says(OPERATOR, "person.erase", &json!({"member_id": "bob"})),
        "person.password"
    );
}
