//! What sessions and materials cost, and who learns of them.

use dctrl_ledger::StateRead;
use dctrl_proto::account::books;

use super::*;

#[test]
fn a_session_is_billed_once_by_time_and_energy_at_the_prices_of_its_start() {
    let mut shop = Shop::new();
    shop.change(json!({}), json!({"per_kwh": 40}));
    shop.all.wait(1_000);
    let started = shop.signed(ToolEvent::Started, "s1", 1);
    let ended = ToolReport {
        used_seconds: 601,
        watt_hours: 500,
        ..shop.ended("s1", 1, 0)
    };
    shop.report(started.clone());
    assert_eq!(shop.says(BOB, "tool.start", json!({})), "tool.in_use");
    shop.change(json!({}), json!({"per_hour": 60_000}));
    for report in [&ended, &ended, &started] {
        shop.report(report.clone());
    }
    let used =
        json!(shop.seen_by(&Reader::Officer, "tool-session"))[0]["tool_session"]["used"].take();
    assert_eq!(
        [&used["per_session"], &used["per_hour"], &used["per_kwh"]],
        [100, 600, 40]
    );
    shop.all.wait(40 * DAY);
    assert_eq!(shop.count(OPERATOR, "tool-session"), 0);
    shop.report(ended.clone());
    shop.all.wait(125 * DAY);
    assert!(shop.all.state.scan(b"tool-claim/", None, 1).is_empty());
    shop.report(ended);
    assert_eq!(shop.all.booked(books::SALES), -(100 + 110 + 20));
    assert_eq!(
        (shop.all.bobs().balance, shop.tool().session_id.as_str()),
        (770, "")
    );
    let month = json!(shop.seen_by(&Reader::Officer, "tool-month"))[0]["tool_month"].take();
    assert_eq!(
        [&month["sessions"], &month["minutes"], &month["income"]],
        [1, 11, 230]
    );
}

#[test]
fn a_session_that_a_restore_has_lost_is_billed_when_it_is_reported_again() {
    let mut shop = Shop::new();
    let (kept, lost) = (shop.ended("s1", 1, 10), shop.ended("s2", 1, 10));
    shop.report(kept.clone());
    crate::recovery::recover(&mut shop.all, crate::common::nodes::ALPHA);
    for report in [kept, lost] {
        shop.report(report);
    }
    assert_eq!((shop.all.bobs().balance, shop.permit(1)), (600, Ok(())));
}

#[test]
fn nobody_pays_for_a_false_start_a_repair_a_forged_proof_or_a_blocked_fob() {
    let changes: [fn(&mut Shop, &mut ToolReport); 4] = [
        |_, it| it.used_seconds = 9,
        |_, it| it.is_repair = true,
        |_, it| it.session_id.push('x'),
        |shop, _| shop.all.does(BOB, "fob.revoke", crate::fobs::id(1)),
    ];
    for change in changes {
        let mut shop = Shop::new();
        let mut report = shop.ended("s1", 1, 10);
        change(&mut shop, &mut report);
        shop.report(report);
        assert_eq!(
            (
                shop.all.bobs().balance,
                shop.count(OPERATOR, "tool-session")
            ),
            (1_000, 1)
        );
    }
}

#[test]
fn a_plans_free_hours_are_used_up_and_come_back_each_month() {
    let mut shop = Shop::new();
    shop.change(json!({}), json!({"per_session": 0}));
    shop.does(
        OPERATOR,
        "tool.offer",
        json!({"free": {"plan_id": "year", "hours": 1}}),
    );
    shop.all.wait(1_000);
    for (id, days, balance) in [("s1", 0, 1_000), ("s2", 0, 800), ("s3", 31, 800)] {
        shop.all.wait(days * DAY);
        shop.uses(id, 1, 40);
        assert_eq!(shop.all.bobs().balance, balance);
    }
    // Each month's count is forgotten after 62 days.
    for (days, months) in [(30, 2), (2, 1), (31, 0)] {
        shop.all.wait(days * DAY);
        let counts = shop.all.state.scan(b"tool-free-minutes/", None, 9);
        assert_eq!(counts.len(), months);
    }
}

#[test]
fn a_phone_starts_and_stops_a_session_and_others_cannot_stop_an_unmeasured_tool() {
    let mut shop = Shop::new();
    shop.appoint_alice("is_trainer");
    shop.does(OPERATOR, "tool.connect", wiring(json!({"busy_watts": 0})));
    shop.does(OPERATOR, "tool.test", json!({}));
    shop.tested("tasmota:laser");
    let id = shop
        .all
        .makes(BOB, "tool.start", shop.payload("tool.start", json!({})));
    shop.report(shop.signed(ToolEvent::Started, &id, 9));
    for (by, code) in [
        (ALICE, "tool.maintainer"),
        (OPERATOR, "tool.unmeasured"),
        (BOB, ""),
    ] {
        assert_eq!(shop.says(by, "tool.stop", json!({"session_id": id})), code);
    }
    shop.uses(&id, 9, 10);
    assert_eq!(shop.all.bobs().balance, 800);
    assert_eq!(
        shop.says(BOB, "tool.stop", json!({"session_id": id})),
        "tool.session"
    );
    shop.beat_as(false);
    assert_eq!(shop.says(BOB, "tool.start", json!({})), "tool.offline");
    shop.change(json!({"by_phone": false}), json!({}));
    assert_eq!(shop.says(BOB, "tool.start", json!({})), "tool.by_phone");
}

#[test]
fn material_costs_what_the_member_saw() {
    let mut shop = Shop::new();
    let ply = |price: u64| json!({"material": {"name": "Ply", "price": price}});
    shop.does(OPERATOR, "tool.offer", ply(350));
    let two = |price| merged(ply(price), json!({"count": 2}));
    assert_eq!(shop.says(BOB, "tool.take", two(1)), "tool.material");
    shop.does(BOB, "tool.take", two(350));
    assert_eq!(shop.all.bobs().balance, 300);
}

#[test]
fn hours_of_use_make_a_service_due_and_the_maintainers_hear_once() {
    let mut shop = Shop::new();
    shop.does(
        OPERATOR,
        "training.appoint",
        json!({"member_id": "bob", "is_maintainer": true}),
    );
    shop.change(json!({"service_hours": 1}), json!({}));
    for (id, is_due, emails) in [("s1", false, 0), ("s2", true, 1), ("s3", true, 0)] {
        shop.uses(id, 1, 35);
        assert_eq!(
            (shop.tool().is_service_due(), shop.emails()),
            (is_due, emails)
        );
    }
    shop.does(BOB, "tool.maintain", json!({"is_serviced": true}));
    assert!(!shop.tool().is_service_due());
}

#[test]
fn a_session_is_hidden_from_other_members_and_erasure_removes_a_former_members_traces() {
    let mut shop = Shop::new();
    shop.change(json!({}), json!({"per_session": 0, "per_hour": 0}));
    shop.appoint_alice("is_maintainer");
    shop.uses("s1", 2, 5);
    shop.does(ALICE, "booking.make", shop.slot(60, 120));
    shop.does(ALICE, "tool.lock", json!({"reason": "It smokes."}));
    assert_eq!(
        [ALICE, BOB].map(|by| shop.count(by, "tool-session")),
        [1, 0]
    );
    grant(&mut shop.all, OPERATOR, "hall", "alice", &["guest"]);
    shop.all
        .does(ALICE, "person.erase", json!({"member_id": "alice"}));
    shop.all.wait(1_000);
    for topic in ["tool-session", "booking", "qualification", "tool-fault"] {
        let left = json!(shop.seen_by(&Reader::Officer, topic)).to_string();
        assert!(
            !left.contains("alice") && !left.contains("smokes"),
            "{left}"
        );
    }
    assert!(shop.tool().is_locked);
}

#[test]
fn a_mistyped_price_that_is_corrected_during_a_session_is_not_charged() {
    let mut shop = Shop::new();
    let ended = shop.ended("s1", 1, 10);
    shop.all.wait(1_000);
    shop.change(json!({}), json!({"per_hour": 60_000}));
    shop.change(json!({}), json!({"per_hour": 660}));
    shop.report(ended);
    assert_eq!(shop.all.bobs().balance, 790);
}

#[test]
fn energy_is_charged_even_if_an_outage_has_hidden_the_time() {
    let mut shop = Shop::new();
    shop.change(json!({}), json!({"per_kwh": 40}));
    shop.all.wait(1_000);
    shop.report(ToolReport {
        watt_hours: 3_000,
        ..shop.ended("s1", 1, 0)
    });
    assert_eq!(shop.all.bobs().balance, 780);
}
