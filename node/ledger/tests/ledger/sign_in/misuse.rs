//! What a node or the staff must not be able to do with an everyday key.

use super::*;
use crate::clubs::merged;

/// The staff have signed Bob in on the tablet, and a link has signed him in on the phone.
fn signed_in() -> Federation {
    let mut all = club();
    all.fill_tab(10_000);
    assert_eq!(all.issue(NODES[0], "bob", PHONE), "");
    assert_eq!(all.issue(OPERATOR, "bob", TABLET), "");
    all
}

#[test]
fn another_operators_club_signs_a_member_in_only_while_she_belongs_to_it() {
    let mut all = club();
    let member = json!({"id": "nina", "key": public(90), "roles": ["member"], "status": "Active"});
    all.does(OTTO, "member.set", json!({"member": member}));
    all.does(
        90,
        "membership.apply",
        json!({"site_id": "hall", "plan_id": "year"}),
    );
    all.does(
        90,
        "person.set",
        json!({"member_id": "nina", "details": sealed(&[0])}),
    );
    let both = |all: &mut Federation, key| {
        [(NODES[0], key), (OPERATOR, key + 1)].map(|(by, key)| all.issue(by, "nina", key))
    };
    assert_eq!(both(&mut all, 70), ["sign_in.club"; 2]);
    all.enrol("nina", json!({"terms": {"plan_id": "year"}}));
    assert_eq!(both(&mut all, 72), [""; 2]);
    all.does(
        OPERATOR,
        "membership.end",
        json!({"member_id": "nina", "ban": true}),
    );
    assert_eq!(both(&mut all, 74), ["sign_in.club"; 2]);
}

#[test]
fn no_money_goes_to_another_tab_or_back_out_of_the_dues() {
    let mut all = signed_in();
    let list = all.makes(
        PHONE,
        "list.set",
        json!({"name": "Flat", "member_ids": ["alice"]}),
    );
    let about = |more| merged(json!({"list_id": list, "promise_id": "pizza"}), more);
    let fields = json!({"title": "Pizza", "sats": 900});
    all.does(
        PHONE,
        "promise.make",
        about(json!({"kind": "Settlement", "to_id": "alice", "fields": fields})),
    );
    let done = about(json!({"step": "Done", "round": 1, "sats": 900}));
    assert_eq!(
        [PHONE, BOB].map(|by| all.says(by, "promise.step", &done)),
        ["key.everyday", ""]
    );
    assert_eq!(
        all.says(PHONE, "dues.pay", &json!({"sats": 1, "back": true})),
        "key.everyday"
    );
    let redeem = dctrl_proto::action::find("claim.redeem").unwrap();
    assert!(!redeem.accepts(CredentialOrigin::Email));
}

#[test]
fn staff_neither_redirect_her_email_nor_end_her_membership() {
    let mut all = signed_in();
    let details = json!({"member_id": "bob", "details": sealed(&[0, 1])});
    let notice = json!({"member_id": "bob"});
    assert_eq!(
        [TABLET, PHONE].map(|by| all.says(by, "person.set", &details)),
        ["key.everyday", ""]
    );
    assert_eq!(all.says(TABLET, "membership.end", &notice), "key.everyday");
    grant(&mut all, OPERATOR, "hall", "bob", &["treasurer"]);
    assert_eq!(
        [PHONE, BOB].map(|by| all.says(by, "membership.end", &notice)),
        ["key.everyday", ""]
    );
}

#[test]
fn nobody_floods_the_outbox_or_signs_themselves_in() {
    let mut all = club();
    all.post();
    assert_eq!(
        [70, 71, 72, 73].map(|key| all.issue(OPERATOR, "bob", key)),
        ["", "", "", "sign_in.count"]
    );
    assert_eq!(all.issue(NODES[0], "bob", 73), "");
    all.post();
    for _ in 0..10 {
        all.does(BOB, "membership.end", json!({"member_id": "bob"}));
    }
    assert_eq!(all.post(), [MailKind::Notice; 4]);

    grant(&mut all, OPERATOR, "hall", "bob", &["staff"]);
    all.wait(24 * HOUR);
    assert_eq!(all.issue(BOB, "bob", 74), "site.permission");
}

#[test]
fn applicants_ask_for_no_recovery_and_the_members_operator_can_decline_one() {
    let mut all = signed_in();
    all.does(
        NODES[0],
        "membership.request",
        applications::application("nina", 90),
    );
    let request = json!({"key": public(91)});
    assert_eq!(
        all.says(90, "recovery.request", &request),
        "recovery.applicant"
    );
    let decision = json!({"decision_id": all.makes(PHONE, "recovery.request", request)});
    assert_eq!(
        [OTTO, OPERATOR].map(|by| all.says(by, "decision.withdraw", &decision)),
        ["recovery.decline", ""]
    );
}

#[test]
fn bottle_deposits_that_come_back_do_not_raise_the_limit() {
    let mut all = club_with(
        json!({"currency": "EUR", "decimals": 2}),
        json!({"plan_id": "year"}),
    );
    all.set_terms(json!({"everyday_limit": 240}));
    all.pay_in(10_000);
    let deposit = json!({"product_id": "bar", "deposit": {"currency": "EUR", "minor_units": 15}});
    all.does(OPERATOR, "product.packaging", deposit);
    all.beat(None);
    all.does(
        BOB,
        "sale.take",
        json!({"machine_id": "m1", "sale_id": "s1", "lines": [bars(4)]}),
    );
    assert_eq!(all.issue(NODES[0], "bob", PHONE), "");
    let empties = dctrl_proto::v1::BasketLine {
        returned: true,
        price: 0,
        ..bars(4)
    };
    let take = json!({"machine_id": "m1", "sale_id": "s2", "lines": [bars(1), empties]});
    assert_eq!(all.says(PHONE, "sale.take", &take), "key.everyday_limit");
}
