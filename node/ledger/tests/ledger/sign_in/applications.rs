//! Strangers apply through one of the club's data custodians.

use dctrl_ledger::query;
use dctrl_proto::v1::Standing;

use super::*;
use crate::clubs::merged;
use crate::fobs::give;

pub(super) fn application(member_id: &str, key: u8) -> Value {
    json!({"member_id": member_id, "site_id": "hall", "plan_id": "month", "name": "Nina", "details": sealed(&[0, 1]), "key": public(key)})
}

fn applied() -> Federation {
    let mut all = club();
    all.does(
        OPERATOR,
        "person.set",
        json!({"member_id": "olga", "details": sealed(&[0])}),
    );
    all.post();
    all.does(NODES[0], "membership.request", application("nina", PHONE));
    assert_eq!(
        (all.stands("nina"), all.post()),
        (Standing::Applied, vec![MailKind::Application])
    );
    all
}

#[test]
fn an_applicant_gets_a_role_a_plan_and_an_invoice_in_one_step() {
    let mut all = applied();
    assert_eq!(give(&mut all, OPERATOR, "hall", "nina", 1), "fob.member");
    all.enrol("nina", json!({"terms": {"plan_id": "month"}}));
    assert_eq!(
        (all.stands("nina"), all.post()),
        (
            Standing::PendingPayment,
            vec![MailKind::Accepted, MailKind::Invoice]
        )
    );
    assert_eq!(give(&mut all, OPERATOR, "hall", "nina", 1), "");
    all.does(PHONE, "everyday.set", json!({}));
}

#[test]
fn somebody_who_is_declined_is_told_and_gets_no_role() {
    let mut all = applied();
    all.does(OPERATOR, "membership.end", json!({"member_id": "nina"}));
    assert_eq!(all.post(), [MailKind::Declined]);
    assert_eq!(give(&mut all, OPERATOR, "hall", "nina", 1), "fob.member");
}

#[test]
fn a_member_of_a_club_gets_no_fob_without_a_plan() {
    let mut all = club();
    let given = ["member", "guest"].map(|role| {
        grant(&mut all, OPERATOR, "hall", "alice", &[role]);
        give(&mut all, OPERATOR, "hall", "alice", 1)
    });
    assert_eq!(given, ["fob.plan", ""]);
}

#[test]
fn a_node_applies_only_for_new_people_at_its_own_open_clubs() {
    let mut all = applied();
    let other = application("otto-2", TABLET);
    for (signer, change, rule) in [
        (NODES[2], json!({}), "club.custodian"),
        (
            NODES[0],
            json!({"member_id": "alice"}),
            "membership.requested",
        ),
        (NODES[0], json!({"key": public(BOB)}), "key.held"),
        (NODES[0], json!({"plan_id": "none"}), "club.plan"),
    ] {
        assert_eq!(
            all.says(signer, "membership.request", &merged(other.clone(), change)),
            rule
        );
    }
    let closed = json!({"site_id": "hall", "page": {"closed": true}});
    assert_eq!(
        [OTTO, OPERATOR].map(|by| all.says(by, "club.page", &closed)),
        ["site.permission", ""]
    );
    assert_eq!(
        all.says(NODES[0], "membership.request", &other),
        "club.closed"
    );

    all.does(
        OPERATOR,
        "club.page",
        json!({"site_id": "hall", "page": {}}),
    );
    assert_eq!(query::public_clubs(&all.state, None).len(), 1);
    all.does(
        OPERATOR,
        "site.set",
        json!({"site": {"id": "hall", "name": "Hall", "private": true}}),
    );
    assert_eq!(
        all.says(NODES[0], "membership.request", &other),
        "club.closed"
    );
    assert_eq!(query::public_clubs(&all.state, None), []);
}

#[test]
fn a_club_takes_fifty_applications_a_day() {
    let mut all = applied();
    let apply = |all: &mut Federation, seed: u8| {
        all.says(
            NODES[1],
            "membership.request",
            &application(&format!("m-{seed}"), seed),
        )
    };
    let refused: Vec<String> = (100..150)
        .map(|seed| apply(&mut all, seed))
        .filter(|rule| !rule.is_empty())
        .collect();
    assert_eq!(refused, ["club.applications"]);
    all.wait(24 * HOUR);
    assert_eq!(apply(&mut all, 150), "");
}
