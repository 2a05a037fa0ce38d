//! A contract holds below its site, and a machine leaves it only with its parties.

use dctrl_proto::v1::Outcome;
use dctrl_proto::v1::bus_body::Event;

use super::*;
use crate::common::{ALICE, MACHINE};
use crate::sites::machine;

pub(super) fn share(site: &str, member_id: &str) -> Value {
    json!({"terms": {
        "kind": "RevenueShare", "site_id": site, "title": "m1", "term_months": 120, "federation_per_mille": 500,
        "shares": [{"member_id": member_id, "per_mille": 500, "address": stranger(2)}],
    }})
}

/// Olga gets half of what the south sells.
pub(super) fn shared() -> Federation {
    let mut all = federation();
    agree(&mut all, share("south", "olga"));
    all.deposit(ALICE, 50_000);
    all
}

/// Mallory proposes it, and she and Olga sign.
fn agree(all: &mut Federation, terms: Value) {
    let id = all.makes(MALLORY, "contract.propose", terms);
    let digest = all
        .outputs()
        .into_iter()
        .find_map(|body| match body.event? {
            Event::Contract(contract) => Some(hex::encode(contract.proposed?.digest)),
            _ => None,
        });
    for by in [MALLORY, OPERATOR] {
        all.does(
            by,
            "contract.sign",
            json!({"contract_id": id, "version": 1, "digest": digest}),
        );
    }
}

/// What Olga gets for one more sale of m1.
fn share_of_a_sale(all: &mut Federation) -> i64 {
    let before = all.balance("liability:share:olga");
    let vend = crate::tabs::buy(all).unwrap();
    all.finish(&vend, Outcome::Dispensed);
    before - all.balance("liability:share:olga")
}

#[test]
fn shares_hold_at_the_sites_below_and_no_contract_there_cuts_them_out() {
    let mut all = shared();
    all.does(
        MALLORY,
        "site.set",
        json!({"site": {"id": "corner", "name": "Corner", "parent": "south"}}),
    );
    assert_eq!(
        all.makes(MALLORY, "machine.set", machine("m1", MACHINE, "corner")),
        "m1"
    );
    assert_eq!(share_of_a_sale(&mut all), 750);
    assert_eq!(
        all.says(MALLORY, "contract.propose", &share("corner", "pupa")),
        "contract.above"
    );
}

#[test]
fn a_machine_leaves_a_contracts_reach_when_its_parties_have_agreed() {
    let mut all = shared();
    all.does(
        MALLORY,
        "site.set",
        json!({"site": {"id": "annex", "name": "Annex"}}),
    );
    let offer = all.offers(MALLORY, "machine.set", machine("m1", MACHINE, "annex"));
    assert_eq!(share_of_a_sale(&mut all), 750);
    all.does(OPERATOR, "offer.accept", offer);
    assert_eq!(share_of_a_sale(&mut all), 0);
}

#[test]
fn the_other_operators_are_asked_if_a_move_leaves_the_federation_less() {
    let mut all = federation();
    all.does(
        MALLORY,
        "site.set",
        json!({"site": {"id": "annex", "name": "Annex"}}),
    );
    let mut better = share("annex", "mallory");
    (
        better["terms"]["federation_per_mille"],
        better["terms"]["shares"][0]["per_mille"],
    ) = (json!(100), json!(900));
    agree(&mut all, share("south", "mallory"));
    agree(&mut all, better);
    let offer = all.offers(MALLORY, "machine.set", machine("m1", MACHINE, "annex"));
    for (by, site) in [(OPERATOR, "south"), (OTTO, "annex")] {
        all.does(by, "offer.accept", offer.clone());
        assert_eq!(query::machine(&all.state, &"m1".into()).unwrap().site, site);
    }
}

#[test]
fn no_majority_hands_a_machine_out_of_a_signed_contract() {
    let mut all = shared();
    let kind =
        json!({"site": {"site_id": "annex", "operator_id": "mallory", "machine_ids": ["m1"]}});
    let decision = json!({"decision": {"kind": kind, "expires_at_ms": all.now_ms + 60_000}});
    assert_eq!(
        all.says(MALLORY, "decision.propose", &decision),
        "contract.signed"
    );
}
