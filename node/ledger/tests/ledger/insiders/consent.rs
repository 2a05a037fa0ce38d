//! Nobody gets a role, a home, a club, credit or an invoice without agreeing to it, and one
//! operator's lock or suspension holds at her own sites.

use dctrl_ledger::audience::Reader;
use dctrl_proto::v1::{Invitation, MemberStatus, Standing};

use super::*;
use crate::clubs::merged;
use crate::common::ALICE;
use crate::invitations;
use crate::sites::reader_of;

fn status(all: &Federation, id: &str) -> MemberStatus {
    query::member(&all.state, &id.into()).unwrap().status()
}

#[test]
fn a_role_is_only_offered_to_somebody_elses_member() {
    let mut all = federation();
    let offer = all.offers(MALLORY, "site.grant", roles("south", "bob", &["staff"]));
    assert_eq!(reader_of(&all, BOB), Reader::Member("bob".into()));
    assert_eq!(
        [MALLORY, PUPA].map(|by| all.says(by, "offer.accept", &offer)),
        ["offer"; 2]
    );
    assert_eq!(
        [BOB; 2].map(|by| all.says(by, "offer.accept", &offer)),
        ["", "offer"]
    );
    assert_eq!(reader_of(&all, BOB), Reader::Staff("bob".into()));
    assert_eq!(all.home_of(BOB), "hall");
    assert_eq!(
        all.makes(MALLORY, "site.grant", roles("south", "bob", &[])),
        "bob"
    );
}

#[test]
fn an_offer_ends_when_it_is_declined_taken_back_replaced_or_old() {
    let mut all = federation();
    let ends: [fn(&mut Federation, &Value); 4] = [
        |all, offer| all.does(BOB, "offer.decline", offer.clone()),
        |all, offer| {
            let of_bob = json!({"offer_id": offer["offer_id"], "member_id": "bob"});
            assert_eq!(
                [OTTO, MALLORY].map(|by| all.says(by, "offer.decline", &of_bob)),
                ["offer", ""]
            );
        },
        |all, _| all.does(MALLORY, "site.grant", roles("south", "bob", &["operator"])),
        |all, _| all.wait(31 * DAY_MS),
    ];
    for end in ends {
        let offer = all.offers(MALLORY, "site.grant", roles("south", "bob", &["staff"]));
        end(&mut all, &offer);
        assert_eq!(all.says(BOB, "offer.accept", &offer), "offer");
    }
}

#[test]
fn one_operator_has_only_a_few_offers_open_to_one_member() {
    let mut all = federation();
    let rules = (0..17).map(|number| {
        let site = format!("s{number}");
        all.does(
            MALLORY,
            "site.set",
            json!({"site": {"id": site, "name": "Site"}}),
        );
        all.says(MALLORY, "site.grant", &roles(&site, "bob", &["member"]))
    });
    assert_eq!(rules.filter(|rule| rule == "offer.count").count(), 1);
    all.offers(OTTO, "site.grant", roles("yard", "bob", &["member"]));
}

#[test]
fn a_new_member_is_at_home_at_a_site_of_whoever_registers_them() {
    let mut all = federation();
    all.does(
        MALLORY,
        "site.set",
        json!({"site": {"id": "aaa", "name": "Annex"}}),
    );
    let offer = all.offers(MALLORY, "site.grant", roles("aaa", "olga", &["operator"]));
    all.does(OPERATOR, "offer.accept", offer);
    all.does(OPERATOR, "member.set", member("nora", 80, "member"));
    assert_eq!(all.home_of(80), "hall");
    assert_eq!(
        [OPERATOR, MALLORY].map(|by| all.reads_details(by, "nora")),
        [true, false]
    );

    let mut named = member("nils", 81, "member");
    for (home, rule) in [
        ("yard", "site.permission"),
        ("aaa", ""),
        ("hall", "member.home"),
    ] {
        named["home_site_id"] = json!(home);
        assert_eq!(all.says(OPERATOR, "member.set", &named), rule);
    }
    assert_eq!(all.home_of(81), "aaa");
}

#[test]
fn a_club_bills_a_member_from_the_day_on_which_they_accept_its_price() {
    let mut all = federation();
    all.does(MALLORY, "club.set", club("south", 5_000));
    let mut back_dated = enrol("south", "alice");
    (back_dated["joined_on"], back_dated["billed_from"]) =
        (json!("2026-02-01"), json!("2026-02-01"));
    let offer = all.offers(MALLORY, "membership.set", back_dated);
    assert_eq!(
        (all.balance("asset:dues:alice"), all.home_of(ALICE)),
        (0, SiteId::NONE)
    );

    all.does(MALLORY, "club.set", club("south", 100_000_000));
    assert_eq!(all.says(ALICE, "offer.accept", &offer), "offer.void");
    all.does(MALLORY, "club.set", club("south", 5_000));
    all.does(ALICE, "offer.accept", offer);
    assert!((1..=5_000).contains(&all.balance("asset:dues:alice")));
}

#[test]
fn a_club_enrols_its_own_members_its_applicants_and_people_without_a_key_at_once() {
    let mut all = federation();
    all.does(MALLORY, "club.set", club("south", 5_000));
    all.does(
        ALICE,
        "membership.apply",
        json!({"site_id": "south", "plan_id": "full"}),
    );
    for id in ["pupa", "alice", "listed"] {
        assert_eq!(all.makes(MALLORY, "membership.set", enrol("south", id)), id);
    }
}

#[test]
fn an_applicant_is_asked_again_if_the_price_has_changed() {
    let mut all = federation();
    all.does(MALLORY, "club.set", club("south", 10));
    all.does(
        BOB,
        "membership.apply",
        json!({"site_id": "south", "plan_id": "full"}),
    );

    all.does(MALLORY, "club.set", club("south", 100_000_000));
    all.offers(MALLORY, "membership.set", enrol("south", "bob"));
    assert_eq!(all.balance("asset:dues:bob"), 0);
}

#[test]
fn credit_is_only_offered_to_a_member_without_a_home() {
    let mut all = federation();
    let credit = |sats| json!({"member_id": "alice", "credit_limit_sats": sats});
    let offer = all.offers(OPERATOR, "tab.limit", credit(5_000));
    all.offers(MALLORY, "tab.limit", credit(1));
    assert_eq!(all.buys(ALICE, "alice").unwrap_err(), "tab.balance");
    all.does(ALICE, "offer.accept", offer);
    all.offers(MALLORY, "tab.limit", credit(0));
    assert_eq!(
        (all.buys(ALICE, "alice"), all.debt_of("olga").credit_sats),
        (Ok(()), Sats(5_000))
    );
    assert_eq!(all.makes(OPERATOR, "tab.limit", credit(0)), "alice");
}

#[test]
fn staff_and_auditors_of_the_federation_take_a_decision() {
    let mut all = federation();
    for (id, seed, role) in [("nosy", 80, "auditor"), ("helper", 81, "staff")] {
        let proposal = all.proposes(MALLORY, "member.set", member(id, seed, role));
        assert_eq!(reader_of(&all, seed), Reader::Member(id.into()));
        all.does(OTTO, "decision.approve", proposal);
        assert_eq!(reader_of(&all, seed), Reader::Officer);
    }
}

#[test]
fn a_member_without_a_home_is_suspended_by_a_decision_that_no_home_lifts() {
    let mut all = federation();
    let proposal = all.proposes(MALLORY, "member.suspend", json!({"member_id": "alice"}));
    assert_eq!(status(&all, "alice"), MemberStatus::Active);
    all.does(OTTO, "decision.approve", proposal);
    assert_eq!(status(&all, "alice"), MemberStatus::Suspended);

    all.overrule(json!({"member": {"member_id": "pupa", "status": "Suspended"}}));
    all.proposes(
        MALLORY,
        "member.suspend",
        json!({"member_id": "pupa", "lift": true}),
    );
    assert_eq!(status(&all, "pupa"), MemberStatus::Suspended);
}

#[test]
fn a_homes_suspension_holds_at_its_operators_sites_only() {
    let mut all = federation();
    for (seed, id, by, bought) in [
        (BOB, "bob", OPERATOR, Ok(())),
        (PUPA, "pupa", MALLORY, Err("member.status".to_owned())),
    ] {
        all.deposit(seed, 5_000);
        all.does(by, "member.suspend", json!({"member_id": id}));
        assert_eq!(all.buys(seed, id), bought);
    }
}

#[test]
fn a_suspended_member_takes_their_money_out_and_leaves() {
    let mut all = federation();
    all.deposit(BOB, 50_100);
    all.overrule(json!({"member": {"member_id": "bob", "status": "Suspended"}}));
    let rest = json!({"to_member_id": "alice", "sats": 100});
    assert_eq!(all.says(BOB, "tab.transfer", &rest), "member.status");
    all.does(BOB, "refund.request", refund(50_000));
    all.does(BOB, "tab.transfer", rest);
    all.does(BOB, "site.leave", json!({"site_id": "hall"}));
    all.does(BOB, "member.leave", json!({}));
}

#[test]
fn a_lock_for_dues_holds_at_the_sites_of_the_clubs_operator_only() {
    let mut all = federation();
    for (by, site, seed, id) in [
        (OPERATOR, "hall", BOB, "bob"),
        (MALLORY, "south", PUPA, "pupa"),
    ] {
        all.does(by, "club.set", club(site, 100_000));
        all.does(
            by,
            "membership.set",
            merged(enrol(site, id), json!({"joined_on": "2020-01-01"})),
        );
        all.deposit(seed, 2_000);
    }
    all.sleep_to("2027-01-20", 9);
    all.live_to("2027-01-23");
    assert_eq!(
        ["bob", "pupa"].map(|id| all.stands(id)),
        [Standing::Locked; 2]
    );
    assert_eq!(
        [all.buys(BOB, "bob"), all.buys(PUPA, "pupa")],
        [Ok(()), Err("member.locked".to_owned())]
    );
}

#[test]
fn a_decision_undoes_what_a_site_has_done_to_a_member() {
    let mut all = federation();
    all.does(MALLORY, "club.set", club("south", 100_000_000));
    all.does(MALLORY, "membership.set", enrol("south", "pupa"));
    all.does(MALLORY, "member.suspend", json!({"member_id": "pupa"}));
    all.overrule(
        json!({"release": {"member_id": "pupa", "site_id": "south", "home_site_id": "hall"}}),
    );
    assert_eq!(
        (all.balance("asset:dues:pupa"), all.home_of(PUPA)),
        (0, "hall".into())
    );
    assert_eq!(status(&all, "pupa"), MemberStatus::Active);
    assert_eq!(
        [OPERATOR, MALLORY].map(|by| all.reads_details(by, "pupa")),
        [true, false]
    );
    let ban = json!({"member_id": "pupa", "ban": true});
    assert_ne!(all.says(MALLORY, "membership.end", &ban), "");
    all.does(OPERATOR, "club.set", club("hall", 1_000));
    all.does(
        PUPA,
        "membership.apply",
        json!({"site_id": "hall", "plan_id": "full"}),
    );
    all.does(OPERATOR, "membership.set", enrol("hall", "pupa"));
}

#[test]
fn a_decision_undoes_a_takeover_from_before_the_upgrade() {
    let mut all = Federation::switched("member taken over");
    all.overrule(json!({"release": {"member_id": "alice", "site_id": "south"}}));
    assert_eq!(
        (all.balance("asset:dues:alice"), status(&all, "alice")),
        (0, MemberStatus::Active)
    );
    assert!(!all.reads_details(MALLORY, "alice"));
}

#[test]
fn an_operator_whose_pause_was_overruled_waits_a_day_to_repeat_it() {
    let mut all = federation();
    let pause = json!({"part": "Sales", "reason": "spite"});
    all.does(MALLORY, "federation.pause", pause.clone());
    all.overrule(json!({"resume": {"part": "Sales"}}));
    assert_eq!(
        all.says(MALLORY, "federation.pause", &pause),
        "federation.overruled"
    );
    assert_eq!(all.admits(OTTO, "federation.pause", &pause), Ok(()));
    all.wait(DAY_MS);
    all.does(MALLORY, "federation.pause", pause);
}

#[test]
fn an_operator_does_not_take_back_anothers_invitation_or_allowed_address() {
    let mut all = federation();
    let key = hex::encode(Key::new(80).public());
    let invitation =
        json!({"invitation": {"uses": 1, "key": key, "expires_at_ms": all.now_ms + 60_000}});
    let cancel = json!({"invitation_id": all.makes(OPERATOR, "invitation.make", invitation)});
    assert_eq!(
        [MALLORY, OPERATOR].map(|by| all.says(by, "invitation.cancel", &cancel)),
        ["invitation.own", ""]
    );
    all.does(
        OPERATOR,
        "payout.allow",
        json!({"address": stranger(1), "name": "landlord"}),
    );
    let remove = json!({"address": stranger(1), "remove": true});
    assert_eq!(
        [MALLORY, OPERATOR].map(|by| all.says(by, "payout.allow", &remove)),
        ["payout.allow_own", ""]
    );
}

#[test]
fn a_site_does_not_become_the_home_of_a_member_who_accepts_to_be_its_guest() {
    for (role, home) in [("guest", ""), ("member", "south")] {
        let mut all = federation();
        let invitation = Invitation {
            site_id: "south".into(),
            roles: vec![role.into()],
            ..invitations::to_the_hall()
        };
        all.does(
            MALLORY,
            "invitation.make",
            json!({"invitation": invitation}),
        );
        assert_eq!(invitations::accept(&mut all, "alice", ALICE), "");
        assert_eq!(all.home_of(ALICE), home);
    }
}
