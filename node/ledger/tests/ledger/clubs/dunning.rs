//! What time does to invoices.

use dctrl_ledger::query;
use dctrl_proto::v1::DuesState::{Disputed, Due, Grace, Issued, Locked, Overdue, Paid, Paused};
use dctrl_proto::v1::{DuesStep, MailKind, Standing};
use serde_json::json;

use super::{HOUR, club, club_with};
use crate::common::{ALICE, Federation, NODES, OPERATOR};
use crate::sites::{BOB, OTTO};

#[test]
fn each_step_comes_on_its_day_in_berlin_with_one_email() {
    let mut club = club_with(
        json!({"reminder_days": [-3, 2]}),
        json!({"plan_id": "year"}),
    );
    for (day, hour, state, mail) in [
        ("2027-01-21", 22, Issued, Some(MailKind::Invoice)),
        ("2027-01-21", 23, Issued, Some(MailKind::Reminder)),
        ("2027-01-24", 22, Issued, None),
        ("2027-01-24", 23, Due, Some(MailKind::Reminder)),
        ("2027-01-25", 23, Grace, None),
        ("2027-01-30", 22, Grace, Some(MailKind::Reminder)),
        ("2027-01-30", 23, Overdue, Some(MailKind::Warning)),
    ] {
        club.sleep_to(day, hour);
        assert_eq!(
            (club.first().state(), club.post()),
            (state, Vec::from_iter(mail)),
            "{day} {hour}"
        );
    }
    club.live_to("2027-02-02");
    assert_eq!(club.stands("bob"), Standing::Overdue);
    club.live_to("2027-02-03");
    assert_eq!(
        (club.stands("bob"), club.post()),
        (Standing::Locked, vec![MailKind::Locked])
    );
}

#[test]
fn months_without_a_quorum_are_caught_up_once_in_order_and_take_no_days_away() {
    let mut club = club_with(json!({}), json!({"plan_id": "month"}));
    club.live_to("2027-03-25");
    let all: Vec<_> = club
        .file("bob")
        .invoices
        .iter()
        .rev()
        .map(|it| format!("{} {} {}", it.from_on, it.amount, it.pay_by))
        .collect();
    assert_eq!(
        all,
        [
            "2027-01-15 1700 2027-01-25",
            "2027-02-01 3100 2027-04-04",
            "2027-03-01 3100 2027-04-04",
            "2027-04-01 3100 2027-04-04"
        ]
    );
    assert!(
        club.first()
            .history
            .iter()
            .map(DuesStep::state)
            .eq([Issued, Due, Grace, Overdue])
    );
    assert_eq!(
        (club.first().lock_on.as_str(), club.post().len()),
        ("2027-03-28", 4)
    );
}

#[test]
fn a_lock_waits_for_the_price_the_chain_and_the_bank() {
    let mut club = club_with(
        json!({"currency": "EUR", "decimals": 2, "bank_account": "ours"}),
        json!({"plan_id": "year"}),
    );
    club.lock_bob();
    assert!(club.first().history.last().unwrap().cause.contains("price"));
    club.wait(4 * HOUR);
    let next_hour = |club: &mut Federation, has_block: bool| {
        club.wait(club.now_ms.next_multiple_of(HOUR) - club.now_ms - 1_000);
        if has_block {
            club.tip(u32::try_from(club.height).unwrap());
        }
        club.prices();
        club.wait(1_000);
        club.first().history.pop().unwrap()
    };
    for (has_block, why) in [
        (false, "chain"),
        (true, "chain"),
        (true, "statement of 2027-02-02"),
        (false, "chain"),
    ] {
        let step = next_hour(&mut club, has_block);
        assert!(
            step.state() == Paused && step.cause.contains(why),
            "{step:?}"
        );
    }
    club.does(
        OPERATOR,
        "dues.statement",
        json!({"site_id": "hall", "until": "2027-02-02"}),
    );
    assert_eq!(next_hour(&mut club, true).state(), Locked);
}

#[test]
fn a_billers_refusal_locks_and_its_silence_does_not() {
    for (paid, end) in [(true, Paid), (false, Locked)] {
        let mut club = club_with(json!({}), json!({"plan_id": "year", "by_biller": true}));
        let answer = json!({"invoice_id": "bob.0001", "paid": paid});
        assert_eq!(club.says(NODES[0], "dues.billed", &answer), "dues.billing");
        club.lock_bob();
        assert_eq!(
            (club.first().state(), club.stands("bob")),
            (Paused, Standing::Active)
        );
        assert_eq!(
            ["node-0", "node-1"].map(|node| query::invoices_to_bill(&club.state, node).len()),
            [1, 0]
        );
        assert_eq!(
            [1, 0, 0].map(|node| club.says(NODES[node], "dues.billed", &answer)),
            ["club.biller", "", "dues.billing"]
        );
        assert_eq!(
            (
                club.first().state(),
                query::invoices_to_bill(&club.state, "node-0")
            ),
            (end, vec![])
        );
    }
}

#[test]
fn an_objection_holds_until_the_club_decides_and_is_made_once() {
    let (mut club, invoice) = (club(), json!({"invoice_id": "bob.0001"}));
    assert_eq!(
        [ALICE, BOB].map(|who| club.says(who, "dues.dispute", &invoice)),
        ["dues.invoice", ""]
    );
    club.lock_bob();
    assert_eq!(club.first().state(), Disputed);
    assert_eq!(
        [OTTO, OPERATOR].map(|who| club.says(who, "dues.decide", &invoice)),
        ["site.permission", ""]
    );
    assert_eq!(
        [
            club.says(BOB, "dues.dispute", &invoice),
            club.first().pay_by
        ],
        ["dues.dispute", "2027-02-13"]
    );
}

#[test]
fn a_family_is_billed_locked_and_ended_together() {
    let mut club = club_with(
        json!({}),
        json!({"plan_id": "month", "reduction_percent": 50}),
    );
    club.enrol(
        "kid",
        json!({"terms": {"payer_id": "bob", "reduction_percent": 10}}),
    );
    let chained = json!({"member_id": "pet", "site_id": "hall", "terms": {"payer_id": "kid"}});
    assert_eq!(
        club.says(OPERATOR, "membership.set", &chained),
        "membership.payer"
    );
    club.lock_bob();
    assert_eq!(
        [club.first().amount, club.file("bob").invoices[0].amount],
        [850, 1_550 + 900]
    );
    assert_eq!(
        (club.stands("kid"), club.record("kid").invoices),
        (Standing::Locked, 0)
    );
    club.transfer(850, false);
    assert_eq!(club.stands("kid"), Standing::Active);
    club.does(BOB, "membership.end", json!({"member_id": "bob"}));
    club.sleep_to("2027-03-01", 0);
    assert_eq!(
        [club.stands("bob"), club.stands("kid")],
        [Standing::Left; 2]
    );
}

#[test]
fn who_moves_into_or_out_of_a_family_pays_each_day_once() {
    let mut club = club_with(json!({}), json!({"plan_id": "month"}));
    club.enrol(
        "kid",
        json!({"terms": {"payer_id": "bob"}, "billed_from": "2027-02-15"}),
    );
    let cash = json!({"member_id": "kid", "amount": 5, "id": "1"});
    assert_eq!(
        club.says(OPERATOR, "dues.transfer", &cash),
        "membership.payer"
    );
    club.sleep_to("2027-01-25", 9);
    assert_eq!(club.file("bob").invoices[0].amount, 3_100 + 500);
    club.enrol("late", json!({"terms": {"payer_id": "bob"}}));
    for id in ["kid", "late"] {
        club.enrol(id, json!({"terms": {"plan_id": "year"}}));
    }
    assert_eq!(club.record("kid").next_on, "2027-03-01");
    assert_eq!(club.file("late").invoices[0].from_on, "2027-01-25");
}
