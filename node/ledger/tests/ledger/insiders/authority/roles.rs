//! Roles, and the invitations, fobs, webhooks and approvals that rest on them.

use dctrl_proto::v1::{Fob, PayoutState, bus_body::Event};

use super::*;
use crate::common::payouts::{CAROL, DAVE, ERIN, SMALL};
use crate::invitations::{accept, to_the_hall};

pub(super) fn invite(all: &mut Federation, by: u8, site: &str, member_id: &str) {
    let changes = json!({"site_id": site, "member_id": member_id, "expires_at_ms": all.now_ms + 100 * DAY_MS});
    all.does(
        by,
        "invitation.make",
        json!({"invitation": merged(json!(to_the_hall()), changes)}),
    );
}

fn add_loft(all: &mut Federation) {
    all.does(
        MALLORY,
        "site.set",
        json!({"site": {"id": "loft", "name": "Loft", "parent": "south"}}),
    );
}

fn roles_at(all: &Federation, seed: u8, site: &str) -> Vec<String> {
    let rows = query::caller(&all.state, &Key::new(seed).public())
        .unwrap()
        .sites;
    rows.into_iter()
        .find(|row| row.site_id == site)
        .unwrap()
        .roles
}

/// Checks the outcome of `steps`, and that a switch brings it about in the `old` state after them.
fn holds_after(steps: impl Fn(&mut Federation), old: &str, holds: impl Fn(&Federation) -> bool) {
    let mut all = clubs();
    steps(&mut all);
    assert_eq!(
        [all, Federation::old(old), Federation::switched(old)]
            .each_ref()
            .map(holds),
        [true, false, true]
    );
}

#[test]
fn the_role_member_ends_below_the_club_too() {
    for (end, old) in [
        (ban as Step, "banned with a role below"),
        (leave, "left with a role below"),
    ] {
        let steps = |all: &mut Federation| {
            add_loft(all);
            all.does(MALLORY, "site.grant", roles("loft", "pupa", &["member"]));
            end(all);
        };
        holds_after(steps, old, |all| roles_at(all, PUPA, "loft") == ["guest"]);
    }
}

#[test]
fn a_banned_applicant_loses_their_role() {
    let steps = |all: &mut Federation| {
        all.does(
            BOB,
            "membership.apply",
            json!({"site_id": "hall", "plan_id": "full"}),
        );
        all.does(
            OPERATOR,
            "membership.end",
            json!({"member_id": "bob", "ban": true}),
        );
    };
    holds_after(steps, "banned applicant", |all| {
        roles_at(all, BOB, "hall") == ["guest"]
    });
}

#[test]
fn an_old_invitation_brings_no_role_back() {
    let cases: [(&str, Step, &str); 3] = [
        ("open invitation", ban, "membership.banned"),
        ("personal invitation", leave, "invitation.cancelled"),
        (
            "open invitation",
            |all| {
                dismiss(all);
                appoint(all, "staff");
            },
            "invitation.cancelled",
        ),
    ];
    for (name, step, rule) in cases {
        let mut all = Federation::switched(name);
        step(&mut all);
        assert_eq!(accept(&mut all, "pupa", PUPA), rule);
    }
}

fn give_fob(all: &mut Federation, site: &str) {
    assert_eq!(crate::fobs::give(all, MALLORY, site, "pupa", 1), "");
    all.does(
        PUPA,
        "fob.set",
        merged(crate::fobs::sums(1, 0), json!({"everywhere": true})),
    );
}

fn fob(all: &Federation) -> Fob {
    super::releases::fobs(all).remove(0)
}

#[test]
fn a_fob_rests_on_the_site_that_gave_it_out() {
    let leaves = |all: &mut Federation| {
        give_fob(all, "south");
        all.does(PUPA, "site.leave", json!({"site_id": "south"}));
    };
    holds_after(leaves, "fob of a member who left", |all| {
        !fob(all).confirmed
    });
    let loses_site = |all: &mut Federation| {
        add_loft(all);
        give_fob(all, "loft");
        all.does(MALLORY, "site.remove", json!({"site_id": "loft"}));
    };
    holds_after(loses_site, "fob of a removed site", |all| fob(all).revoked);
    let mut all = clubs();
    give_fob(&mut all, "south");
    release(&mut all);
    assert!(fob(&all).revoked);
}

#[test]
fn a_new_site_does_not_inherit_the_fob_key_of_a_removed_one() {
    let mut all = clubs();
    add_loft(&mut all);
    all.does(MALLORY, "fob.rekey", json!({"site_id": "loft"}));
    all.does(MALLORY, "site.remove", json!({"site_id": "loft"}));
    add_loft(&mut all);
    give_fob(&mut all, "loft");
    assert!(!fob(&all).is_local);
}

#[test]
fn a_webhook_pauses_when_its_owner_no_longer_manages_the_site() {
    let is_paused = |all: &Federation| {
        query::webhook(&all.state, &"south".into(), "books")
            .unwrap()
            .paused
    };
    let mut all = clubs();
    appoint(&mut all, "operator");
    let node = all.roster().nodes.remove(0).node.unwrap();
    let sender =
        json!({"node": node.name, "key": hex::encode(node.curve_key), "wrapped": "07".repeat(80)});
    all.does(CASHIER, "webhook.set", json!({"site_id": "south", "id": "books", "url": "https://example.org/", "senders": [sender]}));
    dismiss(&mut all);
    assert!(is_paused(&all));
    all.does(
        MALLORY,
        "webhook.switch",
        json!({"site_id": "south", "id": "books", "step": "Resume"}),
    );
    for mut all in [all, Federation::switched("webhook")] {
        assert!(!is_paused(&all));
        hand_over(&mut all);
        assert!(is_paused(&all));
    }
}

#[test]
fn dismissed_staff_publish_no_releases_until_they_are_named_again() {
    let mut all = clubs();
    let addon =
        json!({"site_id": "south", "id": "camera", "node": "node-0", "publisher_id": "cashier"});
    let publish =
        |all: &mut Federation| crate::addons::publish(all, CASHIER, json!({"stages": []}));
    all.does(MALLORY, "addon.set", addon.clone());
    dismiss(&mut all);
    assert_eq!(publish(&mut all), "release.publisher");
    all.does(MALLORY, "addon.set", addon);
    assert_eq!(publish(&mut all), "");
}

#[test]
fn a_removed_operators_approval_does_not_come_back() {
    let mut all = federation();
    let decision = all.proposes(MALLORY, "member.set", member("pupa", PUPA, "auditor"));
    for role in ["member", "operator"] {
        all.overrule(json!({"member": {"member_id": "mallory", "roles": [role]}}));
    }
    all.does(OTTO, "decision.approve", decision);
    assert_eq!(
        query::member(&all.state, &"pupa".into()).unwrap().roles,
        ["member"]
    );
}

#[test]
fn a_removed_operator_moves_no_machine_out_of_all_sites() {
    let mut all = contracts::shared();
    let mut machine = query::machine(&all.state, &"m1".into()).unwrap();
    machine.site = "street".into();
    let offer = all.offers(MALLORY, "machine.set", json!({"machine": machine}));
    all.overrule(json!({"member": {"member_id": "mallory", "roles": ["member"]}}));
    assert_eq!(all.says(OPERATOR, "offer.accept", &offer), "offer.void");
}

#[test]
fn a_suspended_copayers_approval_does_not_count() {
    let mut all = Federation::rich(&[5 * SMALL]);
    let payout = all.propose_payout(CAROL, &[2 * SMALL]).unwrap();
    all.approve_payout(DAVE, &payout).unwrap();
    let kind = json!({"member": {"member_id": "dave", "status": "Suspended"}});
    let decision = json!({"decision": {"kind": kind, "expires_at_ms": all.now_ms + DAY_MS}});
    all.does(OPERATOR, "decision.propose", decision);
    assert_eq!(
        all.approve_payout(ERIN, &payout).unwrap().state(),
        PayoutState::Proposed
    );
}

#[test]
fn a_suspended_managers_signature_does_not_bind_the_site() {
    let proposed = |all: &Federation| {
        all.outputs()
            .into_iter()
            .find_map(|body| match body.event? {
                Event::Contract(contract) => contract.proposed,
                _ => None,
            })
            .unwrap()
    };
    let mut all = federation();
    let id = all.makes(
        MALLORY,
        "contract.propose",
        contracts::share("south", "olga"),
    );
    let sign =
        json!({"contract_id": id, "version": 1, "digest": hex::encode(proposed(&all).digest)});
    all.does(MALLORY, "contract.sign", sign.clone());
    all.overrule(json!({"member": {"member_id": "mallory", "status": "Suspended"}}));
    all.does(OPERATOR, "contract.sign", sign);
    assert!(proposed(&all).awaits.contains(&"site/south".to_owned()));
}

#[test]
fn a_publisher_undoes_a_finished_release_only_where_they_still_publish() {
    for (site_ids, is_finished, rule, running) in [
        (&["south"][..], false, "release.publisher", [1, 0]),
        (&["south", "hall"], true, "", [1, 0]),
        (&["south", "hall"], false, "", [0, 0]),
    ] {
        let mut all = clubs();
        for (site_id, by) in site_ids.iter().zip([MALLORY, OPERATOR]) {
            all.does(by, "addon.set", json!({"site_id": site_id, "id": "camera", "node": "node-0", "publisher_id": "cashier"}));
        }
        let stages = json!({"stages": [{"site_ids": site_ids}]});
        assert_eq!(crate::addons::publish(&mut all, CASHIER, stages), "");
        for site_id in site_ids.iter().filter(|_| is_finished) {
            let report =
                json!({"site_id": site_id, "id": "camera", "release": 1, "health": "Healthy"});
            all.does(NODES[0], "addon.report", report);
        }
        dismiss(&mut all);
        let undo = json!({"addon_id": "camera", "number": 1});
        assert_eq!(all.says(CASHIER, "release.undo", &undo), rule);
        for (site_id, release) in site_ids.iter().zip(running) {
            let addon = query::addon(&all.state, &Reader::Officer, &(*site_id).into(), "camera");
            assert_eq!(addon.unwrap().release, release);
        }
    }
}
