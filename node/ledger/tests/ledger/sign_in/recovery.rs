//! A member asks for full rights with an everyday key.

use super::*;

/// Somebody has signed in as Bob by email, and asks for full rights on the tablet.
fn requested() -> (Federation, Value) {
    let mut all = club();
    all.does(
        OTTO,
        "person.set",
        json!({"member_id": "otto", "details": sealed(&[0])}),
    );
    all.post();
    assert_eq!(all.issue(NODES[0], "bob", PHONE), "");
    let id = all.makes(PHONE, "recovery.request", json!({"key": public(TABLET)}));
    (all, json!({"decision_id": id}))
}

#[test]
fn full_rights_take_two_operators_and_a_day_and_the_member_is_told_twice() {
    let (mut all, decision) = requested();
    assert_eq!(all.post(), [MailKind::Recovery, MailKind::Approval]);
    all.does(OPERATOR, "decision.approve", decision.clone());
    all.wait(25 * HOUR);
    assert!(!all.can_sign(TABLET));
    all.does(OTTO, "decision.approve", decision);
    assert_eq!(all.post(), [MailKind::Recovery]);
    all.wait(24 * HOUR);
    assert_eq!(
        [BOB, PHONE, TABLET].map(|key| all.can_sign(key)),
        [false, false, true]
    );
    all.does(TABLET, "everyday.set", json!({"day_sats_max": 1}));
}

#[test]
fn a_member_without_any_device_can_object_after_signing_in_by_email() {
    let (mut all, decision) = requested();
    for operator in [OPERATOR, OTTO] {
        all.does(operator, "decision.approve", decision.clone());
    }
    assert_eq!(all.issue(NODES[1], "bob", 72), "");
    all.does(72, "decision.withdraw", decision);
    all.wait(25 * HOUR);
    assert_eq!([BOB, TABLET].map(|key| all.can_sign(key)), [true, false]);
}

#[test]
fn requests_are_limited_and_leave_room_for_the_operators_proposals() {
    let (mut all, decision) = requested();
    let ask = |all: &mut Federation, by: u8, key: u8| {
        all.says(by, "recovery.request", &json!({"key": public(key)}))
    };
    assert_eq!(ask(&mut all, PHONE, 72), "recovery.open");
    all.does(PHONE, "decision.withdraw", decision);
    for _ in 0..2 {
        let id = all.makes(PHONE, "recovery.request", json!({"key": public(72)}));
        all.does(PHONE, "decision.withdraw", json!({"decision_id": id}));
    }
    assert_eq!(
        [PHONE, OTTO].map(|by| ask(&mut all, by, 72)),
        ["recovery.count", "decision.recovery"]
    );

    let answers = (100..117).map(|seed| {
        all.does(
            NODES[0],
            "membership.request",
            applications::application(&format!("m-{seed}"), seed),
        );
        all.enrol(&format!("m-{seed}"), json!({"terms": {"plan_id": "month"}}));
        ask(&mut all, seed, seed + 50)
    });
    assert_eq!(answers.filter(String::is_empty).count(), 16);
    let recovery = dctrl_proto::v1::KeyRecovery {
        member_id: "bob".into(),
        key: Key::new(72).public(),
    };
    crate::decisions::propose(
        &mut all,
        OPERATOR,
        dctrl_proto::v1::decision::Kind::Recovery(recovery),
    )
    .unwrap();
}

#[test]
fn nobody_can_stop_a_recovery_by_registering_its_key() {
    let (mut all, _) = requested();
    let member =
        json!({"id": "zoe", "key": public(TABLET), "roles": ["member"], "status": "Active"});
    assert_eq!(
        all.says(OTTO, "member.set", &json!({"member": member})),
        "key.former"
    );
}

#[test]
fn an_approved_recovery_survives_an_outage_in_which_the_membership_ends() {
    let (mut all, decision) = requested();
    for operator in [OPERATOR, OTTO] {
        all.does(operator, "decision.approve", decision.clone());
    }
    all.does(PHONE, "membership.end", json!({"member_id": "bob"}));
    all.now_ms += 800 * 24 * HOUR;
    all.block(&[]);
    assert!(all.can_sign(TABLET));
}
