//! Getting a key without having one. Bob is a member of the hall, whose data custodians are the
//! nodes 0 and 1.

mod applications;
mod freeze;
mod misuse;
pub(crate) mod passkeys;
mod recovery;

use dctrl_proto::action::{ACTIONS, Role};
use dctrl_proto::member_key::invitation_proof_bytes;
use dctrl_proto::v1::{CredentialOrigin, MailKind, Outcome, SignedAction};
use serde_json::{Value, json};

use crate::accounts::{fridge::bars, of_bob};
use crate::clubs::{HOUR, club, club_with, sealed};
use crate::common::{ALICE, Federation, Key, NODES, OPERATOR};
use crate::member_keys::add;
use crate::sites::{BOB, OTTO, grant, reader_of};

const PHONE: u8 = 70;
const TABLET: u8 = 71;

pub(crate) fn public(seed: u8) -> String {
    hex::encode(Key::new(seed).public())
}

impl Federation {
    fn link(&self, member_id: &str, key: u8) -> Value {
        json!({"member_id": member_id, "key": public(key), "requested_ms": self.now_ms})
    }

    /// A link that was asked for just now is opened at a node, or staff help.
    pub(crate) fn issue(&mut self, signer: u8, member_id: &str, key: u8) -> String {
        self.wait(1);
        self.says(signer, "key.issue", &self.link(member_id, key))
    }

    pub(crate) fn can_sign(&mut self, key: u8) -> bool {
        let choose = json!({"member_id": "bob", "only_essential": true});
        self.admits(key, "mail.choose", &choose).is_ok()
    }

    fn pay_dues(&mut self, key: u8, sats: u64) -> String {
        self.says(key, "dues.pay", &json!({"sats": sats}))
    }
}

/// One of each action for signing in, all of which would be carried out now.
pub(crate) fn sign_in_actions(all: &mut Federation) -> Vec<SignedAction> {
    let passkey = passkeys::Passkey::new(1);
    all.does(BOB, "passkey.add", passkey.add());
    let actions = [
        (BOB, "passkey.add", passkeys::Passkey::new(2).add()),
        (NODES[2], "passkey.sign_in", passkey.sign_in(all, PHONE)),
        (NODES[0], "key.issue", all.link("bob", PHONE)),
        (BOB, "everyday.set", json!({"day_sats_max": 1})),
        (BOB, "recovery.request", json!({"key": public(PHONE)})),
        (
            NODES[0],
            "membership.request",
            applications::application("nina", PHONE),
        ),
        (
            OPERATOR,
            "club.page",
            json!({"site_id": "hall", "page": {"text": "Welcome"}}),
        ),
    ];
    actions
        .iter()
        .map(|(seed, name, json)| all.written(*seed, name, json))
        .collect()
}

#[test]
fn only_a_data_custodian_or_the_clubs_staff_gives_out_an_everyday_key() {
    let mut all = club();
    all.post();
    assert_eq!(
        [NODES[2], OTTO, ALICE].map(|signer| all.issue(signer, "bob", PHONE)),
        ["club.custodian", "site.permission", "site.permission"]
    );
    assert_eq!(all.issue(NODES[0], "bob", PHONE), "");
    assert_eq!(all.post(), []);
    grant(&mut all, OPERATOR, "hall", "alice", &["staff"]);
    assert_eq!(all.issue(ALICE, "bob", TABLET), "");
    assert_eq!(all.post(), [MailKind::SignedIn]);
    assert!(all.can_sign(PHONE) && all.can_sign(TABLET));

    all.does(
        OTTO,
        "federation.pause",
        json!({"part": "SignIns", "reason": "a leak"}),
    );
    assert_eq!(all.issue(NODES[0], "bob", 72), "federation.paused");
}

#[test]
fn an_everyday_key_has_no_office_and_an_operator_gets_none() {
    let mut all = club();
    grant(&mut all, OPERATOR, "hall", "bob", &["treasurer"]);
    assert_eq!(all.issue(OPERATOR, "bob", PHONE), "site.permission");
    assert_eq!(all.issue(NODES[0], "bob", PHONE), "");
    assert_eq!(
        reader_of(&all, PHONE),
        dctrl_ledger::audience::Reader::Member("bob".into())
    );
    all.set_terms(json!({}));
    assert_ne!(
        all.says(PHONE, "account.deposit", &of_bob(json!({"amount": 1}))),
        ""
    );

    all.enrol(
        "olga",
        json!({"terms": {"plan_id": "year"}, "details": sealed(&[0])}),
    );
    assert_eq!(all.issue(NODES[0], "olga", TABLET), "sign_in.officer");
}

#[test]
fn a_link_works_once_for_half_an_hour_and_only_for_somebody_with_an_address() {
    let mut all = club();
    let first = all.link("bob", PHONE);
    all.does(NODES[0], "key.issue", first.clone());
    all.does(PHONE, "key.revoke", json!({"key": public(PHONE)}));
    assert_eq!(all.says(NODES[1], "key.issue", &first), "sign_in.link");
    let second = all.link("bob", PHONE);
    all.wait(HOUR / 2);
    assert_eq!(all.says(NODES[0], "key.issue", &second), "sign_in.link");

    all.enrol("eve", json!({"terms": {"plan_id": "year"}}));
    assert_eq!(all.issue(NODES[0], "eve", PHONE), "sign_in.address");
    assert_eq!(all.issue(OPERATOR, "eve", TABLET), "");
}

#[test]
fn all_everyday_keys_together_spend_one_daily_limit() {
    let mut all = club();
    all.fill_tab(10_000);
    all.does(BOB, "everyday.set", json!({"day_sats_max": 1_000}));
    assert_eq!(all.issue(NODES[0], "bob", PHONE), "");
    assert_eq!(all.pay_dues(PHONE, 600), "");
    all.does(PHONE, "key.revoke", json!({"key": public(PHONE)}));
    assert_eq!(all.issue(OPERATOR, "bob", TABLET), "");
    assert_eq!(
        [401, 400, 1].map(|sats| all.pay_dues(TABLET, sats)),
        ["key.everyday_limit", "", "key.everyday_limit"]
    );
    assert_eq!(all.pay_dues(BOB, 2_000), "");
    all.wait(24 * HOUR);
    assert_eq!(all.pay_dues(TABLET, 1_000), "");
}

#[test]
fn a_site_account_has_one_daily_limit_for_all_keys_without_full_rights() {
    let mut all = club_with(
        json!({"currency": "EUR", "decimals": 2}),
        json!({"plan_id": "year"}),
    );
    all.set_terms(json!({"everyday_limit": 400}));
    all.pay_in(10_000);
    assert_eq!(all.issue(NODES[0], "bob", PHONE), "");
    let limits = dctrl_proto::v1::KeyLimits {
        day_sats_max: dctrl_proto::v1::Sats(1),
        ..Default::default()
    };
    add(&mut all, BOB, "bob", TABLET, Some(limits)).unwrap();
    let quote = json!({"machine_id": "m1", "slot": "A2", "member_id": "bob", "from_account": true});
    let dues = |cents: u64| json!({"member_id": "bob", "amount": cents});

    all.heartbeat(true);
    let vend = all.makes(PHONE, "vend.quote", quote.clone());
    all.finish(&all.vend(&vend), Outcome::Dispensed);
    assert_eq!(all.says(TABLET, "vend.quote", &quote), "key.everyday_limit");
    assert_eq!(
        [151, 150, 1].map(|cents| all.says(TABLET, "account.pay_dues", &dues(cents))),
        ["key.everyday_limit", "", "key.everyday_limit"]
    );
    all.does(BOB, "account.pay_dues", dues(1_000));

    all.wait(24 * HOUR);
    all.does(
        OPERATOR,
        "product.packaging",
        json!({"product_id": "bar", "deposit": {"currency": "EUR", "minor_units": 15}}),
    );
    all.beat(None);
    let take = |id| json!({"machine_id": "m1", "sale_id": id, "lines": [bars(1)]});
    assert_eq!(
        ["s1", "s2"].map(|id| all.says(PHONE, "sale.take", &take(id))),
        ["", "key.everyday_limit"]
    );
}

#[test]
fn an_everyday_key_signs_nothing_but_everyday_use() {
    let mut all = club();
    assert_eq!(all.issue(NODES[0], "bob", PHONE), "");
    for action in ACTIONS
        .iter()
        .filter(|one| one.signers.contains(&Role::Member))
    {
        let rule = all
            .admits(
                PHONE,
                action.name,
                &serde_json::from_str(action.example).unwrap(),
            )
            .err()
            .unwrap_or_default()
            .rule;
        // The example of a quote is paid on the chain.
        let is_allowed = action.accepts(CredentialOrigin::Email) && action.name != "vend.quote";
        assert_eq!(
            rule != "key.everyday",
            is_allowed,
            "{}: {rule}",
            action.name
        );
    }
    all.post();
    all.does(PHONE, "membership.end", json!({"member_id": "bob"}));
    assert_eq!(all.post(), [MailKind::Notice]);
    assert_eq!(
        all.says(
            PHONE,
            "membership.end",
            &json!({"member_id": "bob", "withdraw": true})
        ),
        "key.everyday"
    );
    assert_eq!(
        all.says(PHONE, "key.revoke", &json!({"key": public(BOB)})),
        "key.limited"
    );
}

#[test]
fn everyday_keys_displace_only_each_other_and_the_member_can_switch_them_off() {
    let mut all = club();
    for seed in 100..114 {
        add(&mut all, BOB, "bob", seed, None).unwrap();
    }
    for seed in 70..76 {
        assert_eq!(all.issue(NODES[0], "bob", seed), "");
    }
    add(&mut all, BOB, "bob", 114, None).unwrap();
    all.does(75, "key.revoke", json!({"key": public(74)}));
    assert_eq!(
        [70, 71, 72, 74, 75, 100].map(|seed| all.can_sign(seed)),
        [false, false, true, false, true, true]
    );

    all.does(BOB, "everyday.set", json!({"disabled": true}));
    assert!(!all.can_sign(75));
    assert_eq!(
        [NODES[0], OPERATOR].map(|signer| all.issue(signer, "bob", 76)),
        ["sign_in.disabled"; 2]
    );
}

#[test]
fn staff_cannot_invite_themselves_into_an_account_that_is_used_by_email() {
    const INVITATION: u8 = 80;
    let accepted = |has_used_email: bool| {
        let mut all = club();
        all.enrol(
            "eve",
            json!({"terms": {"plan_id": "year"}, "details": sealed(&[0])}),
        );
        if has_used_email {
            assert_eq!(all.issue(NODES[0], "eve", PHONE), "");
            all.does(PHONE, "key.revoke", json!({"key": public(PHONE)}));
        }
        let invitation = json!({"key": public(INVITATION), "site_id": "hall", "roles": ["member"], "uses": 1, "member_id": "eve", "expires_at_ms": all.now_ms + HOUR});
        all.does(
            OPERATOR,
            "invitation.make",
            json!({"invitation": invitation}),
        );
        let proof = Key::new(TABLET).sign(&invitation_proof_bytes(
            &all.cluster,
            &Key::new(INVITATION).public(),
            &"eve".into(),
        ));
        all.says(INVITATION, "invitation.accept", &json!({"member_id": "eve", "name": "Eve", "key": public(TABLET), "proof": hex::encode(proof)}))
    };
    assert_eq!([false, true].map(accepted), ["", "member.id"]);
}
