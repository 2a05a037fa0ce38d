//! The calendar's rules.

use super::*;

#[test]
fn of_two_bookings_for_one_time_in_one_block_the_first_wins() {
    let mut shop = Shop::new();
    shop.appoint_alice("is_trainer");
    let both = [(ALICE, 90, 150), (BOB, 60, 120)].map(|(by, from, until)| {
        let payload = shop.payload("booking.make", shop.slot(from, until));
        shop.all.written(by, "booking.make", &payload)
    });
    let codes = shop
        .all
        .block(&both)
        .into_iter()
        .map(|it| it.refusal.unwrap_or_default().rule);
    assert_eq!(Vec::from_iter(codes), ["", "booking.taken"]);
    assert_eq!([ALICE, BOB].map(|by| shop.count(by, "booking")), [1, 0]);
    assert_eq!(shop.tool().booked.len(), 1);
}

#[test]
fn the_rules_bind_members_but_not_maintainers() {
    let mut shop = Shop::new();
    shop.add_alice();
    for (by, from, until, code) in [
        (ALICE, 60, 120, "tool.training"),
        (OTTO, 60, 120, "tool"),
        (BOB, 60, 70, "booking.time"),
        (BOB, 60, 301, "booking.length"),
        (BOB, 9 * 1_440, 9 * 1_440 + 60, "booking.ahead"),
        (BOB, 60, 120, ""),
        (BOB, 120, 180, ""),
        (BOB, 180, 240, "booking.count"),
        (OPERATOR, 179, 3_000, "booking.taken"),
        (OPERATOR, 180, 3_000, ""),
    ] {
        assert_eq!(
            shop.says(by, "booking.make", shop.slot(from, until)),
            code,
            "{from} to {until}"
        );
    }
    let first = json!({"from_ms": shop.tool().booked[0].from_ms});
    assert_eq!(
        shop.says(ALICE, "booking.cancel", first.clone()),
        "tool.maintainer"
    );
    shop.does(OPERATOR, "booking.cancel", first);
    assert_eq!((shop.tool().booked.len(), shop.emails()), (2, 1));
}

#[test]
fn during_a_booking_only_its_owner_starts_the_tool() {
    let mut shop = Shop::new();
    shop.appoint_alice("is_trainer");
    shop.does(BOB, "booking.make", shop.slot(10, 25));
    assert_eq!(shop.permit(2), Ok(()));
    shop.all.wait(11 * MINUTE);
    assert_eq!(
        [shop.permit(1), shop.permit(2)],
        [Ok(()), Err(Refused::Booked)]
    );
    assert_eq!(shop.says(ALICE, "tool.start", json!({})), "tool.booked");
    shop.all.wait(15 * MINUTE);
    assert_eq!((shop.permit(2), shop.tool().booked.len()), (Ok(()), 0));
}

#[test]
fn a_no_show_is_released_only_if_the_tool_was_free_and_its_agent_would_have_told() {
    let cases: [(Change, usize); 4] = [
        (Shop::beat, 0),
        (|it| it.beat_as(false), 1),
        (|it| (it.uses("s1", 1, 5), it.beat()).1, 1),
        (
            |it| (it.report(it.signed(ToolEvent::Started, "s1", 9)), it.beat()).1,
            1,
        ),
    ];
    for (meanwhile, kept) in cases {
        let mut shop = Shop::new();
        shop.does(BOB, "booking.make", shop.slot(0, 120));
        shop.all.wait(20 * MINUTE - 20_000);
        meanwhile(&mut shop);
        shop.all.wait(30_000);
        assert_eq!((shop.tool().booked.len(), shop.emails()), (kept, 1 - kept));
    }
}

#[test]
fn whoever_leaves_loses_all_their_bookings_and_nobody_else_does() {
    let leavings: [(Change, Change); 4] = [
        (
            |it| it.appoint_alice("is_trainer"),
            |it| drop(grant(&mut it.all, OPERATOR, "hall", "alice", &["guest"])),
        ),
        (
            |it| drop(it.add_visitor()),
            |it| drop(grant(&mut it.all, OTTO, "yard", "alice", &["guest"])),
        ),
        (
            |it| it.appoint_alice("is_trainer"),
            |it| drop(grant(&mut it.all, OPERATOR, "hall", "alice", &[])),
        ),
        (
            |it| drop(it.add_visitor()),
            |it| it.does(ALICE, "workshop.visit", json!({"ends": true})),
        ),
    ];
    for (comes, leaves) in leavings {
        let mut shop = Shop::new();
        shop.change(json!({"bookings_max": 20}), json!({}));
        comes(&mut shop);
        for hour in 1..=18 {
            let by = if hour == 1 { BOB } else { ALICE };
            shop.does(by, "booking.make", shop.slot(hour * 60, hour * 60 + 30));
        }
        leaves(&mut shop);
        shop.all.wait(1);
        assert_eq!(
            (shop.tool().booked.len(), shop.count(BOB, "booking")),
            (1, 1)
        );
    }
}

#[test]
fn a_banned_member_loses_the_tools_and_his_bookings_but_a_debtor_keeps_the_bookings() {
    let ban = |it: &mut Shop| {
        let ban = json!({"member_id": "bob", "ban": true});
        it.all.does(OPERATOR, "membership.end", ban)
    };
    let cases: [(Change, usize); 2] = [(ban, 0), (|it| it.uses("s1", 1, 91), 1)];
    for (change, kept) in cases {
        let mut shop = Shop::new();
        shop.does(BOB, "booking.make", shop.slot(60, 120));
        change(&mut shop);
        assert_eq!(shop.permit(1), Err(Refused::NotAllowed));
        assert_eq!(shop.tool().booked.len(), kept);
        assert_ne!(shop.says(BOB, "tool.start", json!({})), "");
    }
}

#[test]
fn whoever_has_booked_it_for_the_next_two_days_hears_that_a_tool_is_locked() {
    for (hours, is_told) in [(47, true), (49, false)] {
        let mut shop = Shop::new();
        shop.appoint_alice("is_maintainer");
        shop.does(BOB, "booking.make", shop.slot(hours * 60, hours * 60 + 30));
        shop.does(ALICE, "tool.lock", json!({"reason": "It smokes."}));
        shop.all.wait(MINUTE);
        let outbox = shop.all.outbox();
        let is_for_bob = |it: &dctrl_proto::v1::MemberMail| {
            it.member_id == "bob" && it.kind() == MailKind::Workshop
        };
        assert_eq!(outbox.iter().any(is_for_bob), is_told);
    }
}
