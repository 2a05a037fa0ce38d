//! Who may sign in to an application, and who has to be logged out of it.

use dctrl_ledger::query;
use dctrl_proto::sso::address_digest;
use dctrl_proto::v1::{SsoApp, SsoConsent, SsoSession};
use serde_json::{Value, json};

use super::{PHONE, digest, erase_bob, public, sign_in_phone};
use crate::clubs::{club, club_with, merged, rules, sealed};
use crate::common::{ALICE, Federation, Key, NODES, OPERATOR};
use crate::sites::{BOB, OTTO, grant};

pub(super) fn app(settings: Value) -> Value {
    let usual = json!({"name": "Wiki", "redirect_urls": ["https://wiki.example/login"]});
    json!({"site_id": "hall", "settings": merged(usual, settings), "secret_digest": digest(9)})
}

pub(super) fn confirmation(all: &Federation) -> Value {
    let address = address_digest(&"hall".into(), &query::person(&all.state, &"bob".into()));
    json!({"member_id": "bob", "address_digest": hex::encode(address.unwrap())})
}

pub(super) struct Wiki {
    pub(super) all: Federation,
    id: String,
}

impl Wiki {
    pub(super) fn at(mut all: Federation) -> Self {
        let id = all.makes(OPERATOR, "sso.app", app(json!({})));
        Self { all, id }
    }

    pub(super) fn ids(&self) -> Value {
        json!({"site_id": "hall", "app_id": self.id})
    }

    fn change(&mut self, settings: Value) {
        self.all
            .does(OPERATOR, "sso.app", merged(app(settings), self.ids()));
    }

    /// Opens Bob's session with this number, on the device with this key.
    pub(super) fn issue(&self, key: u8, number: u8) -> Value {
        let session = json!({"id": format!("s{number}"), "key": public(key), "scopes": ["openid"], "refresh_digest": digest(number)});
        merged(
            self.ids(),
            json!({"member_id": "bob", "issuer": "https://hall.example", "session": session, "consents": true}),
        )
    }

    pub(super) fn open(&mut self, key: u8, number: u8) -> String {
        self.all
            .says(NODES[0], "sso.issue", &self.issue(key, number))
    }

    pub(super) fn end(&self, session_ids: &[&str], ends_consent: bool) -> Value {
        let end = json!({"member_id": "bob", "session_ids": session_ids, "is_logged_out": true, "ends_consent": ends_consent});
        merged(self.ids(), end)
    }

    fn app(&self) -> Option<SsoApp> {
        query::sso_apps(&self.all.state, &"hall".into()).pop()
    }

    fn consent(&self) -> Option<SsoConsent> {
        query::sso_consents(&self.all.state, &self.app()?).pop()
    }

    /// The groups of a member on a device, or else the error code.
    fn access(&self, id: &str, key: u8) -> String {
        let session = SsoSession {
            key: Key::new(key).public(),
            ..SsoSession::default()
        };
        let access = query::sso_access(
            &self.all.state,
            &self.app().unwrap(),
            &id.into(),
            &session,
            self.all.now_ms,
        );
        access.map_or_else(|it| it.rule, |it| it.groups.join(" "))
    }

    /// The sessions that have to be logged out, and `all` if the consent ends too.
    fn due(&self) -> String {
        let due = query::due_logouts(&self.all.state, &self.app().unwrap(), self.all.now_ms);
        let words = due.iter().flat_map(|it| {
            let sessions = it.consent.sessions.iter().map(|it| it.id.as_str());
            sessions.chain(it.ends_consent.then_some("all"))
        });
        Vec::from_iter(words).join(" ")
    }
}

#[test]
fn only_who_manages_a_club_adds_its_applications_and_only_with_safe_addresses() {
    let mut all = club();
    for (by, settings, code) in [
        (OTTO, json!({}), "site.permission"),
        (BOB, json!({}), "action.role"),
        (OPERATOR, json!({"redirect_urls": []}), "sso.url_count"),
        (
            OPERATOR,
            json!({"redirect_urls": ["http://wiki.example/"]}),
            "sso.url",
        ),
        (
            OPERATOR,
            json!({"logout_urls": ["https://*.example/"]}),
            "sso.url",
        ),
        (
            OPERATOR,
            json!({"back_channel_url": "wiki"}),
            "sso.back_channel",
        ),
        (
            OPERATOR,
            json!({"member_ids": vec!["bob"; 101]}),
            "sso.chosen_count",
        ),
    ] {
        assert_eq!(all.says(by, "sso.app", &app(settings)), code);
    }
    let added = (0..21).map(|_| all.says(OPERATOR, "sso.app", &app(json!({}))));
    assert_eq!(Vec::from_iter(added)[19..], ["", "sso.count"]);
}

#[test]
fn only_the_clubs_data_custodians_sign_a_member_in_or_out_and_only_with_the_members_key() {
    let mut it = Wiki::at(club());
    assert_eq!(
        it.all.says(NODES[2], "sso.issue", &it.issue(BOB, 1)),
        "club.custodian"
    );
    assert_eq!(it.open(ALICE, 1), "sso.device");
    let unasked = merged(it.issue(BOB, 1), json!({"consents": false}));
    assert_eq!(it.all.says(NODES[0], "sso.issue", &unasked), "sso.consent");
    assert_eq!(it.open(BOB, 1), "");
    assert_eq!(
        it.all.says(NODES[2], "sso.end", &it.end(&["s1"], true)),
        "club.custodian"
    );
    assert_eq!(it.all.says(ALICE, "sso.withdraw", &it.ids()), "sso.consent");
    assert_eq!(
        it.all.says(NODES[2], "sso.confirm", &confirmation(&it.all)),
        "club.custodian"
    );
}

#[test]
fn a_refresh_token_works_once_and_a_refresh_changes_nothing_else_about_its_session() {
    let mut it = Wiki::at(club());
    it.open(BOB, 1);
    let mut refresh = merged(it.issue(BOB, 1), json!({"used_digest": digest(1)}));
    refresh["session"]["refresh_digest"] = json!(digest(2));
    refresh["session"]["scopes"] = json!(["openid", "email"]);
    let answers = [0, 1].map(|node| it.all.says(NODES[node], "sso.issue", &refresh));
    assert_eq!(answers, ["", "sso.refresh_token"]);
    assert_eq!(it.consent().unwrap().scopes, ["openid"]);
    for number in 2..=11 {
        it.open(BOB, number);
    }
    let sessions = it.consent().unwrap().sessions;
    assert_eq!((sessions.len(), sessions[0].id.as_str()), (10, "s2"));
}

#[test]
fn whoever_is_banned_suspended_erased_or_withdraws_is_logged_out_and_gets_no_token() {
    for (by, action, payload) in [
        (
            OPERATOR,
            "membership.end",
            json!({"member_id": "bob", "ban": true}),
        ),
        (
            OPERATOR,
            "member.suspend",
            json!({"member_id": "bob", "lift": false}),
        ),
        (BOB, "sso.withdraw", Value::Null),
    ] {
        let mut it = Wiki::at(club());
        it.open(BOB, 1);
        assert_eq!(it.due(), "");
        let payload = Some(payload).filter(Value::is_object).unwrap_or(it.ids());
        it.all.does(by, action, payload);
        assert_eq!(it.due(), "s1 all", "{action}");
        let refresh = merged(it.issue(BOB, 1), json!({"used_digest": digest(1)}));
        assert_ne!(it.all.says(NODES[0], "sso.issue", &refresh), "", "{action}");
        if action == "membership.end" {
            grant(&mut it.all, OPERATOR, "hall", "bob", &["member"]);
            assert_eq!(it.access("bob", BOB), "sso.member");
            erase_bob(&mut it.all);
            assert!(it.consent().unwrap().is_withdrawn());
        }
        it.all.does(NODES[1], "sso.end", it.end(&["s1"], true));
        assert_eq!(it.consent(), None);
    }
}

#[test]
fn a_member_who_has_given_notice_stays_in_until_the_last_day() {
    let mut it = Wiki::at(club_with(
        json!({"lock_days": 0}),
        json!({"plan_id": "month"}),
    ));
    it.open(BOB, 1);
    it.all
        .does(BOB, "membership.end", json!({"member_id": "bob"}));
    assert_eq!(it.due(), "");
    it.all.live_to("2027-02-03");
    assert_eq!(
        (it.due(), it.open(BOB, 2)),
        ("s1 all".into(), "sso.member".into())
    );
}

#[test]
fn arrears_keep_a_member_out_only_if_the_club_has_chosen_so_and_only_until_they_are_paid() {
    let mut it = Wiki::at(club());
    it.open(BOB, 1);
    it.all.lock_bob();
    assert_eq!(
        (it.access("bob", BOB), it.due()),
        ("member".into(), String::new())
    );
    it.change(json!({"excludes_arrears": true}));
    assert_eq!(
        (it.access("bob", BOB), it.due()),
        ("sso.arrears".into(), "s1 all".into())
    );
    assert_eq!(it.open(BOB, 2), "sso.arrears");
    it.all.transfer(12_000, false);
    assert_eq!(it.access("bob", BOB), "member");
}

#[test]
fn a_role_at_the_club_does_not_let_in_the_member_of_another_club() {
    let mut it = Wiki::at(club());
    let yard = merged(rules(), json!({"site_id": "yard"}));
    it.all.does(OTTO, "club.set", json!({"club": yard}));
    it.all.does(
        ALICE,
        "membership.apply",
        json!({"site_id": "yard", "plan_id": "year"}),
    );
    it.all.does(
        OTTO,
        "membership.set",
        json!({"member_id": "alice", "site_id": "yard", "terms": {"plan_id": "year"}}),
    );
    grant(&mut it.all, OPERATOR, "hall", "alice", &["staff"]);
    it.change(json!({"member_ids": ["alice"], "groups": ["staff"]}));
    assert_eq!(it.access("alice", ALICE), "sso.member");
}

#[test]
fn one_match_among_members_groups_and_trainings_is_enough() {
    let mut it = Wiki::at(club());
    it.all.does(
        OPERATOR,
        "workshop.set",
        json!({"site_id": "hall", "is_on": true}),
    );
    let laser = it.all.makes(
        OPERATOR,
        "training.set",
        json!({"site_id": "hall", "name": "Laser"}),
    );
    it.open(BOB, 1);
    it.change(json!({"groups": ["staff"], "training_ids": [laser], "member_ids": ["alice"]}));
    assert_eq!(
        (it.access("bob", BOB), it.due()),
        ("sso.not_chosen".into(), "s1 all".into())
    );
    let training = json!({"training_id": laser, "member_id": "bob"});
    it.all.does(OPERATOR, "training.record", training.clone());
    assert_eq!(it.access("bob", BOB), "member");
    it.all.does(OPERATOR, "training.withdraw", training);
    assert_eq!(it.access("bob", BOB), "sso.not_chosen");
    it.change(json!({"member_ids": ["bob"]}));
    assert_eq!(it.access("bob", BOB), "member");
}

#[test]
fn an_email_link_brings_no_admin_role_and_a_device_from_staff_gets_nowhere() {
    let mut it = Wiki::at(club());
    sign_in_phone(&mut it.all, OPERATOR);
    assert_eq!(it.open(PHONE, 1), "sso.staff_device");

    let mut it = Wiki::at(club());
    grant(&mut it.all, OPERATOR, "hall", "bob", &["treasurer"]);
    let terms = json!({"plan_id": "year", "groups": ["wood"]});
    it.all.does(
        OPERATOR,
        "membership.set",
        json!({"member_id": "bob", "site_id": "hall", "terms": terms}),
    );
    sign_in_phone(&mut it.all, NODES[0]);
    assert_eq!(
        [BOB, PHONE].map(|key| it.access("bob", key)),
        ["member treasurer wood", "member wood"]
    );
    it.change(json!({"groups": ["treasurer"]}));
    assert_eq!([it.open(BOB, 1), it.open(PHONE, 2)], ["", "sso.admin_role"]);
}

#[test]
fn a_session_ends_with_the_sign_in_of_its_own_device() {
    for (by, action, payload) in [
        (BOB, "key.revoke", json!({"key": public(PHONE)})),
        (BOB, "member.freeze", json!({})),
        (BOB, "wait", Value::Null),
        (BOB, "token.revoke", json!({"id": "password"})),
    ] {
        let mut it = Wiki::at(club());
        sign_in_phone(&mut it.all, NODES[0]);
        let mut on_phone = it.issue(PHONE, 2);
        on_phone["session"]["password_session_id"] = json!("password");
        on_phone["session"]["signed_in_ms"] = json!(it.all.now_ms);
        it.open(BOB, 1);
        it.all.does(NODES[0], "sso.issue", on_phone);
        match action {
            "wait" => it.all.wait(31 * 24 * crate::clubs::HOUR),
            _ => it.all.does(by, action, payload),
        }
        assert_eq!(it.due(), "s2", "{action}");
    }
}

#[test]
fn a_logout_that_was_under_way_does_not_lose_a_newer_session() {
    let mut it = Wiki::at(club());
    it.open(BOB, 1);
    it.all.does(BOB, "sso.withdraw", it.ids());
    it.open(BOB, 2);
    assert_eq!(it.due(), "s1");
    it.all.does(NODES[0], "sso.end", it.end(&["s1"], true));
    assert_eq!(it.consent().unwrap().sessions[0].id, "s2");
}

#[test]
fn a_removed_application_is_kept_until_its_last_member_is_logged_out() {
    let mut it = Wiki::at(club());
    it.open(BOB, 1);
    it.all.does(
        OPERATOR,
        "sso.app",
        merged(it.ids(), json!({"remove": true})),
    );
    assert_eq!(
        (it.open(BOB, 2), it.due()),
        ("sso.app".into(), "s1 all".into())
    );
    assert_eq!(it.all.says(OPERATOR, "sso.app", &it.ids()), "sso.app");
    it.all.does(NODES[0], "sso.end", it.end(&["s1"], true));
    assert_eq!(it.app(), None);
}

#[test]
fn a_confirmation_holds_for_one_address() {
    let mut all = club();
    let save = |all: &mut Federation, address: u8, text: &str| {
        let details = merged(
            sealed(&[0, 1]),
            json!({"mail_digest": digest(address), "sealed": text}),
        );
        all.does(
            BOB,
            "person.set",
            json!({"member_id": "bob", "details": details}),
        );
        query::is_address_confirmed(&all.state, &"bob".into())
    };
    assert!(!save(&mut all, 1, "01"));
    let first = confirmation(&all);
    all.does(NODES[0], "sso.confirm", first.clone());
    assert!(save(&mut all, 1, "02"), "only his phone number has changed");
    assert!(!save(&mut all, 2, "03"));
    assert_eq!(all.says(NODES[0], "sso.confirm", &first), "sso.address");
}
