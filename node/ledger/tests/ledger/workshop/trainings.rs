//! Recording, withdrawing and lapsing.

use super::*;

fn set(more: Value) -> Value {
    merged(json!({"site_id": "hall", "name": "Laser"}), more)
}

#[test]
fn a_trainer_records_and_withdraws_without_the_board_but_not_for_herself_or_a_stranger() {
    let mut shop = Shop::new();
    shop.appoint_alice("is_trainer");
    let who = |id: &str| json!({"member_id": id});
    for (by, name, payload, code) in [
        (BOB, "training.withdraw", who("alice"), "training.trainer"),
        (OTTO, "training.record", who("bob"), "training.trainer"),
        (ALICE, "training.record", who("otto"), "training.member"),
        (ALICE, "training.record", who("alice"), "training.own"),
        (ALICE, "training.withdraw", who("alice"), "site.permission"),
        (
            ALICE,
            "training.appoint",
            json!({"member_id": "bob", "is_trainer": true}),
            "action.role",
        ),
        (
            ALICE,
            "training.record",
            json!({"member_id": "bob", "trained_on": "2030-01-01"}),
            "training.day",
        ),
        (ALICE, "training.withdraw", who("bob"), ""),
    ] {
        assert_eq!(shop.says(by, name, payload), code, "{name}");
    }
    assert_eq!(
        (shop.permit(1), shop.emails()),
        (Err(Refused::NotAllowed), 1)
    );
    shop.does(ALICE, "training.record", who("bob"));
    assert_eq!(shop.permit(1), Ok(()));
    assert_eq!(
        [ALICE, BOB].map(|by| shop.count(by, "qualification")),
        [2, 1]
    );
    let lists = |shop: &Shop, by| {
        query::trainees(
            &shop.all.state,
            &reader_of(&shop.all, by),
            &shop.training_id,
        )
        .is_ok()
    };
    assert_eq!([ALICE, BOB].map(|by| lists(&shop, by)), [true, false]);
    grant(&mut shop.all, OPERATOR, "hall", "alice", &["guest"]);
    assert_eq!(
        shop.says(ALICE, "training.withdraw", who("bob")),
        "training.trainer"
    );
}

#[test]
fn two_fobs_at_the_reader_record_a_training_only_if_one_is_a_trainers() {
    for (is_trainer, expected) in [(false, Err(Refused::NotAllowed)), (true, Ok(()))] {
        let mut shop = Shop::new();
        shop.add_alice();
        shop.does(
            OPERATOR,
            "training.appoint",
            json!({"member_id": "bob", "is_trainer": is_trainer}),
        );
        let learner = shop.signed(ToolEvent::Trained, "s1", 2);
        shop.report(ToolReport {
            learner_fob_id: learner.fob_id,
            learner_proof: learner.proof,
            ..shop.signed(ToolEvent::Trained, "s1", 1)
        });
        assert_eq!(shop.permit(2), expected);
    }
}

#[test]
fn a_training_lapses_by_age_after_one_reminder_and_an_older_day_does_not_shorten_it() {
    let mut shop = Shop::open(crate::clubs::club_with(
        json!({"lock_days": 0}),
        json!({"plan_id": "year"}),
    ));
    shop.does(OPERATOR, "training.set", set(json!({"months": 1})));
    shop.does(
        OPERATOR,
        "training.record",
        json!({"member_id": "bob", "trained_on": "2020-01-01"}),
    );
    for (days, emails, expected) in [
        (10, 0, Ok(())),
        (10, 1, Ok(())),
        (10, 0, Ok(())),
        (3, 0, Err(Refused::NotAllowed)),
    ] {
        shop.all.wait(days * DAY);
        assert_eq!((shop.emails(), shop.permit(1)), (emails, expected));
    }
    shop.does(OPERATOR, "training.set", set(json!({})));
    assert_eq!(shop.permit(1), Ok(()));
    shop.does(OPERATOR, "training.set", set(json!({"remove": true})));
    assert_eq!(
        (shop.permit(1), shop.count(OPERATOR, "qualification")),
        (Err(Refused::NotAllowed), 0)
    );
}

#[test]
fn using_the_tool_keeps_a_training_from_lapsing_by_disuse() {
    let mut shop = Shop::open(crate::clubs::club_with(
        json!({"lock_days": 0}),
        json!({"plan_id": "year"}),
    ));
    shop.does(OPERATOR, "training.set", set(json!({"unused_days": 30})));
    shop.all.wait(25 * DAY);
    shop.uses("s1", 1, 1);
    shop.all.wait(25 * DAY);
    assert_eq!(shop.permit(1), Ok(()));
    shop.all.wait(7 * DAY);
    assert_eq!(shop.permit(1), Err(Refused::NotAllowed));
}

#[test]
fn a_leap_of_the_clock_ends_no_training_booking_or_session() {
    let mut shop = Shop::open(crate::servers::alone());
    shop.does(OPERATOR, "training.set", set(json!({"months": 1})));
    shop.does(BOB, "booking.make", shop.slot(60, 120));
    shop.uses("s1", 1, 1);
    shop.all.wait(365 * DAY);
    assert_eq!(shop.permit(1), Ok(()));
    assert_eq!(
        ["booking", "tool-session"].map(|topic| shop.count(BOB, topic)),
        [1, 1]
    );
}

#[test]
fn a_merged_duplicate_hands_its_training_and_its_running_session_over() {
    let mut shop = Shop::new();
    shop.all
        .enrol("bobby", json!({"terms": {"plan_id": "year"}}));
    shop.does(OPERATOR, "training.withdraw", json!({"member_id": "bob"}));
    shop.does(OPERATOR, "training.record", json!({"member_id": "bobby"}));
    assert_eq!(give(&mut shop.all, OPERATOR, "hall", "bobby", 3), "");
    shop.report(shop.signed(ToolEvent::Started, "s1", 3));
    shop.all.does(
        OPERATOR,
        "membership.merge",
        json!({"member_id": "bobby", "into_member_id": "bob"}),
    );
    shop.uses("s1", 3, 10);
    assert_eq!(shop.all.bobs().balance, 800);
    assert_eq!(
        (shop.permit(1), shop.count(OPERATOR, "qualification")),
        (Ok(()), 1)
    );
}
