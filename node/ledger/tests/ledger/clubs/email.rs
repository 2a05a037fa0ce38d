//! The outbox.

use dctrl_ledger::query;
use dctrl_proto::email_template::LEASE_MS;
use dctrl_proto::v1::{
    DuesTransfer, GetClubRequest, MailKind, MailNews, MailState, MailTake, MemberMail, Outcome,
    SignedAction,
};
use serde_json::{Value, json};

use super::{HOUR, club, club_with, sealed};
use crate::common::{ALICE, Federation, Key, NODES, OPERATOR};
use crate::sites::{BOB, reader_of};

fn email(club: &Federation, id: u64) -> MemberMail {
    query::email_context(&club.state, id).unwrap().mail
}

/// All nodes try; says who has the first email then.
fn race(club: &mut Federation) -> String {
    let tries = NODES.map(|node| club.action(node, &MailTake { mail_ids: vec![1] }));
    club.block(&tries);
    Some(email(club, 1))
        .filter(|it| it.taken)
        .unwrap_or_default()
        .sender
}

fn news() -> Value {
    json!({"site_id": "hall", "subject": "Hi", "text": "Hello {name}"})
}

#[test]
fn one_data_custodian_has_an_email_and_the_next_one_only_after_its_lease() {
    let mut club = club();
    assert_eq!(race(&mut club), "node-1");
    club.wait(LEASE_MS - 10);
    assert_eq!(race(&mut club), "node-1");
    club.wait(10);
    assert_eq!(race(&mut club), "node-0");
    let sent = json!({"mail_id": 1, "state": "Sent"});
    assert_eq!(
        [2, 0].map(|node| club.says(NODES[node], "mail.report", &sent)),
        ["mail.sender", ""]
    );
    club.wait(HOUR);
    assert_eq!(race(&mut club), "");
}

#[test]
fn a_node_knows_when_it_has_to_check_the_outbox_again() {
    let mut club = club();
    let next_ms = |club: &Federation, node| query::next_email_ms(&club.state, node, club.now_ms);
    let turn_ms = next_ms(&club, "node-0").unwrap();
    let due = |at_ms| {
        Vec::from_iter(
            query::emails_due(&club.state, "node-0", at_ms)
                .iter()
                .map(|it| it.id),
        )
    };
    assert_eq!((due(turn_ms - 1), due(turn_ms)), (vec![], vec![1]));
    assert_eq!(next_ms(&club, "node-3"), None, "it sends no mail");
    race(&mut club);
    assert_eq!(next_ms(&club, "node-0"), Some(email(&club, 1).due_ms));
}

#[test]
fn one_that_is_put_off_waits_ever_longer_is_given_up_and_forgotten() {
    let mut club = club();
    for (node, wait) in [(1, 15_000), (0, 30_000), (1, 60_000)] {
        race(&mut club);
        club.does(
            NODES[node],
            "mail.report",
            json!({"mail_id": 1, "state": "Waiting", "code": 451}),
        );
        assert_eq!(email(&club, 1).due_ms - club.now_ms, wait);
        club.wait(wait);
    }
    (0..12).for_each(|_| club.wait(12 * HOUR));
    let request = GetClubRequest {
        site_id: "hall".into(),
        transfers: vec![],
        ..Default::default()
    };
    let failed = |seed| {
        query::club(&club.state, &reader_of(&club, seed), &request)
            .unwrap()
            .mails_failed
            .len()
    };
    assert_eq!([OPERATOR, ALICE].map(failed), [1, 0]);
    club.wait(32 * 24 * HOUR);
    assert!(query::email_context(&club.state, 1).is_none());
}

#[test]
fn quiet_hours_end_by_the_clubs_clock_also_when_summer_time_begins() {
    let mut club = club_with(
        json!({"quiet_from": 22, "quiet_until": 8}),
        json!({"plan_id": "year"}),
    );
    club.sleep_to("2027-01-15", 21);
    assert_eq!(race(&mut club), "");
    club.sleep_to("2027-01-16", 7);
    assert_eq!(race(&mut club), "node-1");
    club.sleep_to("2027-03-27", 21);
    assert_eq!(club.outbox()[0].due_ms - club.now_ms + 1, 9 * HOUR);
}

#[test]
fn who_opts_out_gets_what_is_essential_and_who_bounces_nothing() {
    let mut club = club();
    let choice = json!({"member_id": "bob", "only_essential": true});
    assert_eq!(
        [ALICE, NODES[3], NODES[0]].map(|who| club.says(who, "mail.choose", &choice)),
        ["site.permission", "person", ""]
    );
    club.does(OPERATOR, "mail.news", news());
    assert_eq!(club.post(), [MailKind::Invoice]);
    club.sleep_to("2027-01-26", 9);
    club.does(OPERATOR, "mail.bounce", json!({"mail_id": 1}));
    club.sleep_to("2027-01-31", 9);
    assert_eq!(club.post(), []);
    club.does(
        BOB,
        "person.set",
        json!({"member_id": "bob", "details": sealed(&[0])}),
    );
    club.live_to("2027-02-03");
    assert_eq!(club.post(), [MailKind::Locked]);
}

#[test]
fn a_template_with_an_unknown_placeholder_or_a_second_header_is_refused() {
    let mut club = club();
    for (subject, text, rule) in [
        ("{club}", "{{ {amount}", ""),
        ("a", "{ammount}", "mail.template"),
        ("a", "{name", "mail.template"),
        ("a\r\nBcc: b", "c", "mail.template"),
    ] {
        let body = json!({"site_id": "hall", "template": {"kind": "Invoice", "subject": subject, "text": text}});
        assert_eq!(club.says(OPERATOR, "mail.template", &body), rule);
    }
}

#[test]
fn an_uncertain_vend_and_a_receipt_overtake_5000_newsletters() {
    let mut club = club();
    club.does(
        OPERATOR,
        "person.set",
        json!({"member_id": "olga", "details": sealed(&[0, 1])}),
    );
    let vend = club.dispatched();
    let set = |at| json!({"member_id": format!("m{at}"), "site_id": "hall", "terms": {"plan_id": "year", "reduction_percent": 100}, "details": sealed(&[0, 1])});
    club.does_all(OPERATOR, "membership.set", (0..5_000).map(set));
    let actions = [
        club.action(
            OPERATOR,
            &serde_json::from_value::<MailNews>(news()).unwrap(),
        ),
        club.action(
            OPERATOR,
            &DuesTransfer {
                member_id: "bob".into(),
                amount: 12_000,
                id: "1".into(),
                returned: false,
                ..Default::default()
            },
        ),
        club.action(
            crate::common::MACHINE,
            &club.receipt(&vend, Outcome::Unknown),
        ),
    ];
    // Without the audit, which would take most of the time.
    let receipts = actions
        .chunks(1)
        .flat_map(|one| club.unaudited(one).receipts);
    assert_eq!(receipts.collect::<Vec<_>>()[0].subject, "5001");
    assert!(club.outbox()[..3].iter().map(MemberMail::kind).eq([
        MailKind::Uncertain,
        MailKind::Receipt,
        MailKind::News
    ]));
}

#[test]
fn a_payout_writes_to_whom_it_awaits_once_for_each_task() {
    use crate::common::payouts::{CAROL, COPAYERS, DAVE};
    let mut all = Federation::rich(&[90_000]);
    all.announce();
    for seed in COPAYERS {
        let id = query::caller(&all.state, &Key::new(seed).public())
            .unwrap()
            .member
            .unwrap()
            .id;
        all.does(
            seed,
            "person.set",
            json!({"member_id": id, "details": sealed(&[0])}),
        );
    }
    let payout = all.propose_payout(CAROL, &[20_000]).unwrap();
    assert!(
        all.outbox()
            .iter()
            .map(|it| format!("member/{}", it.member_id))
            .eq(payout.awaited.clone())
    );
    assert!(!all.post().is_empty());
    all.approve_payout(DAVE, &payout).unwrap();
    assert_eq!(all.post(), [MailKind::Payout; 3]);
    all.signed_by(&payout, &[0, 1]);
    assert_eq!(all.post(), []);
}

#[test]
fn a_slow_senders_word_counts_after_its_lease() {
    let mut club = club();
    race(&mut club);
    club.wait(LEASE_MS);
    assert_eq!(race(&mut club), "node-0");
    club.does(
        NODES[1],
        "mail.report",
        json!({"mail_id": 1, "state": "Sent"}),
    );
    assert_eq!(club.post(), []);
}

#[test]
fn what_one_server_refuses_the_next_data_custodian_tries() {
    let mut club = club();
    for (node, then) in [(1, MailState::Waiting), (0, MailState::Failed)] {
        race(&mut club);
        club.does(
            NODES[node],
            "mail.report",
            json!({"mail_id": 1, "state": "Failed", "code": 554}),
        );
        assert_eq!(email(&club, 1).state(), then);
        club.wait(15_000);
    }
}

/// Both data custodians' servers refuse the first email for good.
fn fail(club: &mut Federation) {
    for node in [1, 0] {
        race(club);
        club.does(
            NODES[node],
            "mail.report",
            json!({"mail_id": 1, "state": "Failed", "code": 552, "cause": "Message"}),
        );
        club.wait(60_000);
    }
    assert_eq!(email(club, 1).state(), MailState::Failed);
}

/// Lets the first email fail, and returns the action that sends it again.
pub(crate) fn resend_action(club: &mut Federation) -> SignedAction {
    fail(club);
    club.written(OPERATOR, "mail.resend", &json!({"site_id": "hall"}))
}

#[test]
fn only_the_clubs_own_staff_send_a_failed_email_again_and_never_a_sent_one() {
    let mut club = club();
    let again = |site_id| json!({"site_id": site_id, "mail_id": 1});
    assert_eq!(
        club.says(OPERATOR, "mail.resend", &again("hall")),
        "mail.resend"
    );
    fail(&mut club);
    assert_eq!(email(&club, 1).cause(), dctrl_proto::v1::MailCause::Message);
    assert_ne!(
        club.says(crate::sites::OTTO, "mail.resend", &again("hall")),
        ""
    );
    assert_eq!(
        club.says(crate::sites::OTTO, "mail.resend", &again("yard")),
        "mail.resend"
    );
    assert_eq!(
        club.makes(OPERATOR, "mail.resend", json!({"site_id": "hall"})),
        "1"
    );
    assert_eq!(race(&mut club), "node-1");
    club.does(
        NODES[1],
        "mail.report",
        json!({"mail_id": 1, "state": "Sent"}),
    );
    assert_eq!(
        club.says(OPERATOR, "mail.resend", &again("hall")),
        "mail.resend"
    );
}

#[test]
fn a_failed_email_about_an_invoice_is_not_sent_again_once_that_is_disputed() {
    let mut club = club();
    fail(&mut club);
    club.does(
        BOB,
        "dues.dispute",
        json!({"invoice_id": email(&club, 1).about}),
    );
    assert_eq!(
        club.says(OPERATOR, "mail.resend", &json!({"site_id": "hall"})),
        "mail.resend"
    );
}

#[test]
fn news_waits_longer_than_other_email() {
    let mut club = club();
    club.does(OPERATOR, "mail.news", news());
    (0..14).for_each(|_| club.wait(12 * HOUR));
    assert_eq!(
        [1, 2].map(|id| email(&club, id).state()),
        [MailState::Failed, MailState::Waiting]
    );
}
