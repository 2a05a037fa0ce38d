//! Every credential remembers who stands behind it.
//!
//! Olga runs the hall, where Bob is a member. Alice gets and loses roles there.

mod addresses;
mod custody;
mod devices;
mod laundering;
mod origins;
mod payments;

use dctrl_ledger::query;
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Credential, Doubt, MailKind, Verdict};
use serde_json::{Value, json};

use crate::clubs::{HOUR, club, merged, sealed};
use crate::common::{ALICE, Federation, NODES, OPERATOR};
use crate::doors::{expect, hall};
use crate::fobs::{give, id};
use crate::sites::{BOB, OTTO, grant};

const DAY: u64 = 24 * HOUR;
const PHONE: u8 = 70;
const TABLET: u8 = 71;

/// Details whose email address and IBAN have these numbers.
fn details(address: u8, iban: u8) -> Value {
    let digests = json!({"mail_digest": hex::encode([address; 32]), "iban_digest": hex::encode([iban; 32]), "guardian_digest": "00"});
    merged(sealed(&[0, 1]), digests)
}

impl Federation {
    pub(crate) fn waiting(&self) -> Vec<Credential> {
        let all = crate::current_records::all(&self.state, &["credential"], 100).into_iter();
        Vec::from_iter(all.filter_map(|body| match body.event {
            Some(Event::Credential(it)) => Some(it),
            _ => None,
        }))
    }

    /// The kind of each credential that waits, and whether it has stopped.
    fn to_review(&self) -> Vec<(String, bool)> {
        Vec::from_iter(
            self.waiting()
                .into_iter()
                .map(|it| (it.kind, it.is_stopped)),
        )
    }

    /// Confirms or ends all of one kind.
    fn review(&mut self, by: u8, kind: &str, end: bool) -> String {
        let all = self.waiting().into_iter().filter(|it| it.kind == kind);
        let ids = Vec::from_iter(all.map(|it| it.name()));
        self.says(
            by,
            "credential.review",
            &json!({"site_id": "hall", "ids": ids, "end": end}),
        )
    }

    #[track_caller]
    fn appoint_alice(&mut self, role: &str) {
        assert_eq!(grant(self, OPERATOR, "hall", "alice", &[role]), "");
    }

    /// Fobs stop in the block that follows.
    fn dismiss_alice(&mut self) {
        self.appoint_alice("guest");
        self.wait(10);
    }

    #[track_caller]
    fn save_details(&mut self, by: u8, member_id: &str, details: Value) {
        self.does(
            by,
            "person.set",
            json!({"member_id": member_id, "details": details}),
        );
    }

    /// Gives Olga an address, and sends what waits.
    fn reach_olga(&mut self) {
        let all_nodes = merged(details(9, 9), sealed(&[0, 1, 2, 3]));
        self.save_details(OPERATOR, "olga", all_nodes);
        self.post();
    }

    /// Sends all emails, and returns the recipient and the subject of those about security.
    fn announced(&mut self) -> Vec<String> {
        self.wait(60_000);
        let all = self
            .outbox()
            .into_iter()
            .filter(|it| it.kind() == MailKind::Security);
        let all = Vec::from_iter(all.map(|it| format!("{}: {}", it.member_id, it.about)));
        self.post();
        all
    }
}

fn of(kind: &str, is_stopped: bool) -> (String, bool) {
    (kind.to_owned(), is_stopped)
}

inventory::submit!(crate::released::growth::Samples(|| {
    let mut all = club();
    all.appoint_alice("staff");
    assert_eq!(give(&mut all, ALICE, "hall", "bob", 1), "");
    all.dismiss_alice();
    let review = json!({"site_id": "hall", "ids": [all.waiting()[0].name()]});
    let signed = vec![
        all.written(OPERATOR, "credential.review", &review),
        all.written(
            OPERATOR,
            "custody.end",
            &json!({"site_id": "hall", "node": "node-1"}),
        ),
    ];
    (all, signed)
}));

#[test]
fn a_fob_that_staff_have_just_given_out_stops_with_them_until_it_is_confirmed() {
    let mut all = hall();
    all.reach_olga();
    all.appoint_alice("staff");
    assert_eq!(
        [2, 3].map(|number| give(&mut all, ALICE, "hall", "bob", number)),
        ["", ""]
    );
    all.dismiss_alice();
    assert_eq!(all.to_review(), [of("fob", true), of("fob", true)]);
    assert_eq!(all.announced(), ["olga: review/alice"]);
    expect(&mut all, 1, Verdict::Open);
    expect(&mut all, 2, Verdict::Revoked);

    // Her return confirms nothing, and what Bob blocks meanwhile stays blocked.
    all.appoint_alice("staff");
    expect(&mut all, 2, Verdict::Revoked);
    all.does(BOB, "fob.revoke", id(3));
    assert_eq!(
        [ALICE, OTTO, BOB].map(|by| all.review(by, "fob", false)),
        ["action.role", "site.permission", "action.role"]
    );
    assert_eq!(all.review(OPERATOR, "fob", false), "");
    expect(&mut all, 2, Verdict::Open);
    expect(&mut all, 3, Verdict::Revoked);
    all.dismiss_alice();
    assert_eq!(all.to_review(), []);
}

#[test]
fn a_club_goes_on_for_a_month_after_its_founder_has_left_and_one_review_keeps_it_going() {
    let mut all = hall();
    all.reach_olga();
    all.appoint_alice("operator");
    let nina = json!({"member_id": "nina", "site_id": "hall", "terms": {"plan_id": "year"}, "details": details(1, 1)});
    all.does(ALICE, "membership.set", nina);
    assert_eq!(give(&mut all, ALICE, "hall", "bob", 2), "");
    all.dismiss_alice();
    assert_eq!(all.to_review(), [of("address", false), of("fob", false)]);
    expect(&mut all, 2, Verdict::Open);
    assert_eq!(all.issue(NODES[0], "nina", PHONE), "");
    assert_eq!(all.announced(), ["olga: review/alice"]);

    // One long step would count as a leap of the clock.
    let pass = |all: &mut Federation, days| (0..days).for_each(|_| all.wait(DAY));
    pass(&mut all, 24);
    assert_eq!(all.announced(), ["olga: reminder/alice"]);
    pass(&mut all, 7);
    assert_eq!(all.announced(), ["olga: stopped/alice"]);
    assert_eq!(all.to_review(), [of("address", true), of("fob", true)]);
    assert_eq!(all.issue(NODES[0], "nina", TABLET), "sign_in.unconfirmed");
    assert_eq!(
        ["address", "fob"].map(|kind| all.review(OPERATOR, kind, false)),
        ["", ""]
    );
    assert_eq!(all.issue(NODES[0], "nina", TABLET), "");
    assert_eq!(all.to_review(), []);
}

#[test]
fn a_release_blocks_a_stopped_fob_for_good() {
    let mut all = club();
    all.appoint_alice("staff");
    assert_eq!(give(&mut all, ALICE, "hall", "bob", 2), "");
    all.dismiss_alice();
    let release = dctrl_proto::v1::MemberRelease {
        member_id: "bob".into(),
        site_id: "hall".into(),
        ..Default::default()
    };
    crate::sites::decide(&mut all, dctrl_proto::v1::decision::Kind::Release(release));
    assert_eq!(all.to_review(), []);
}

#[test]
fn roles_and_first_keys_are_listed_and_go_on_until_the_club_ends_them() {
    let mut all = club();
    all.appoint_alice("operator");
    let (link, key) = (crate::common::Key::new(80), crate::common::Key::new(81));
    let nina = json!({"member_id": "nina", "site_id": "hall", "terms": {"plan_id": "year"}});
    all.does(ALICE, "membership.set", nina);
    let invitation = json!({"key": hex::encode(link.public()), "site_id": "hall", "member_id": "nina",
        "roles": ["member", "treasurer"], "uses": 1, "expires_at_ms": all.now_ms + DAY});
    all.does(ALICE, "invitation.make", json!({"invitation": invitation}));
    let proof = dctrl_proto::member_key::invitation_proof_bytes(
        &all.cluster,
        &link.public(),
        &"nina".into(),
    );
    let accept = json!({"member_id": "nina", "name": "Nina", "key": hex::encode(key.public()), "proof": hex::encode(key.sign(&proof))});
    all.does(80, "invitation.accept", accept);
    all.dismiss_alice();
    assert_eq!(all.to_review(), [of("first-key", false), of("role", false)]);

    assert_eq!(
        all.review(OPERATOR, "first-key", true),
        "credential.first_key"
    );
    // Ending all of them ends those that can be ended.
    let ids = Vec::from_iter(all.waiting().iter().map(Credential::name));
    all.does(
        OPERATOR,
        "credential.review",
        json!({"site_id": "hall", "ids": ids, "end": true}),
    );
    assert_eq!(
        query::caller(&all.state, &key.public()).unwrap().sites[0].roles,
        ["member"]
    );
    let cash = json!({"member_id": "nina", "sats": 5, "reason": "cash"});
    all.does(OPERATOR, "tab.cash", cash);
    assert_eq!(
        all.review(OPERATOR, "first-key", true),
        "credential.first_key"
    );
    all.does(
        81,
        "tab.transfer",
        json!({"to_member_id": "bob", "sats": 5}),
    );
    assert_eq!(all.review(OPERATOR, "first-key", true), "");
    assert!(query::caller(&all.state, &key.public()).is_err());
    assert_eq!(all.to_review(), []);
}

#[test]
fn another_club_can_review_nothing_of_this_one() {
    let mut all = club();
    all.appoint_alice("staff");
    assert_eq!(give(&mut all, ALICE, "hall", "bob", 2), "");
    all.dismiss_alice();
    let ids = [
        all.waiting()[0].name(),
        "no-such/kind".to_owned(),
        String::new(),
    ];
    all.does(
        OTTO,
        "credential.review",
        json!({"site_id": "yard", "ids": ids}),
    );
    assert_eq!(all.waiting()[0].doubt(), Doubt::Role);
    let many = json!({"site_id": "hall", "ids": vec!["fob/00"; 201]});
    assert_eq!(
        all.says(OPERATOR, "credential.review", &many),
        "credential.count"
    );
}
