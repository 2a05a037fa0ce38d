//! A guest pays for a vend by card.

use dctrl_cards::Purchase;
use dctrl_ledger::query;
use dctrl_proto::v1::{Outcome, Vend, VendState};
use dctrl_stripe_stand_in::GOOD_CARD;
use serde_json::json;

use super::{World, settings};
use crate::common::{NODES, OPERATOR};

const HELD: &str = "liability:held";
const SALES: &str = "income:sales";

/// A quote for the bar, which costs €2.50, and the address at which to pay for it.
fn choose(world: &World) -> (Vend, String) {
    let quote = json!({"machine_id": "m1", "slot": "A2"});
    let id = world.club().makes(NODES[world.node], "vend.quote", quote);
    let vend = world.club().vend(&id);
    let (_, price) = query::card_price(&world.club().state, "node-0", &vend).unwrap();
    (vend, world.checkout("", Purchase::Vend(price, id)).unwrap())
}

fn buy(world: &World) -> Vend {
    let (vend, url) = choose(world);
    world.stripe.pay(&url, GOOD_CARD).unwrap();
    world.run();
    assert_eq!(world.club().state_of(&vend), VendState::Dispatched);
    vend
}

fn sell(world: &World) {
    let vend = buy(world);
    world.club().finish(&vend, Outcome::Dispensed);
}

fn refunded(world: &World) -> Vec<i64> {
    world
        .stripe
        .payments()
        .iter()
        .map(|it| it.refunded)
        .collect()
}

#[test]
fn a_sale_is_earned_when_it_comes_out_and_a_dispute_takes_it_back() {
    let world = World::new();
    let vend = buy(&world);
    assert_eq!([HELD, SALES].map(|it| world.sum(it)), [-250, 0]);
    world.club().finish(&vend, Outcome::Dispensed);
    world.run();
    assert_eq!([HELD, SALES].map(|it| world.sum(it)), [0, -250]);
    assert_eq!(refunded(&world), [0]);
    let dispute = world.stripe.dispute(&world.stripe.payments()[0].id);
    world.run();
    assert_eq!([HELD, SALES].map(|it| world.sum(it)), [0, 0]);
    world.stripe.win_dispute(&dispute);
    world.run();
    assert_eq!([HELD, SALES].map(|it| world.sum(it)), [0, -250]);
    world.assert_books_agree();
}

#[test]
fn a_dispute_takes_back_the_shares_that_the_sale_gave_and_no_others() {
    let world = World::new();
    world.club().set_terms(json!({}));
    sell(&world);
    world.club().share_with_bob("");
    world.pass(2_000);
    sell(&world);
    assert_eq!(world.sum("liability:share:bob"), -25);
    let shares = [0, 1].map(|at| {
        world.stripe.dispute(&world.stripe.payments()[at].id);
        world.run();
        world.sum("liability:share:bob")
    });
    assert_eq!(shares, [-25, 0]);
}

#[test]
fn a_guest_is_refunded_once_if_nothing_comes_out_wherever_the_node_dies() {
    for step in 0.. {
        let world = World::new();
        let vend = buy(&world);
        world.club().finish(&vend, Outcome::Failed);
        world.life.set(step);
        let _ = world.try_run();
        let has_died = world.life.is_over();
        world.life.set(i64::MAX);
        world.run();
        assert_eq!(refunded(&world), [250]);
        assert_eq!([HELD, SALES].map(|it| world.sum(it)), [0, 0]);
        assert_eq!(
            query::payments_to_refund(&world.club().state, &"hall".into()),
            [""; 0]
        );
        world.assert_books_agree();
        if !has_died {
            return assert!(step > 10);
        }
    }
}

#[test]
fn a_payment_that_is_seen_late_or_twice_is_refunded_and_nothing_comes_out_for_it() {
    let world = World::new();
    let (vend, url) = choose(&world);
    world.stripe.pay(&url, GOOD_CARD).unwrap();
    world.pass(6 * 60_000);
    world.run();
    let vend = world.club().vend(&vend.id);
    assert!(vend.state() == VendState::Reserved && vend.has_late_card_payment);
    for url in [(); 2].map(|()| world.checkout("", Purchase::Vend(250, vend.id.clone()))) {
        world.stripe.pay(&url.unwrap(), GOOD_CARD).unwrap();
    }
    world.run();
    assert_eq!(refunded(&world), [250, 0, 250]);
    assert_eq!(world.sum(HELD), -250);
}

#[test]
fn the_checkout_of_a_vend_that_is_over_is_closed() {
    let world = World::new();
    let (vend, url) = choose(&world);
    world
        .club()
        .does(NODES[0], "vend.cancel", json!({"vend_id": vend.id}));
    world.run();
    assert!(world.stripe.pay(&url, GOOD_CARD).is_err());
}

#[test]
fn after_a_restore_a_person_decides_about_a_sale_that_may_have_come_out() {
    let mut world = World::new();
    let (vend, url) = choose(&world);
    let backup = world.backup();
    world.stripe.pay(&url, GOOD_CARD).unwrap();
    world.run();
    world.club().finish(&vend, Outcome::Dispensed);
    world.recover(backup, 0);
    world.run();
    assert!(!world.club().vend(&vend.id).is_paid_by_card());
    assert_eq!(
        (refunded(&world), world.lines("Questions").len()),
        (vec![0], 1)
    );
}

#[test]
fn only_the_clubs_node_sells_to_guests_and_only_if_the_club_wants_it() {
    let world = World::new();
    let (mut club, quote) = (world.club(), json!({"machine_id": "m1", "slot": "A2"}));
    assert_ne!(club.says(NODES[1], "vend.quote", &quote), "");
    club.does(
        OPERATOR,
        "card.set",
        settings(json!({"takes_guests": false})),
    );
    assert_ne!(club.says(NODES[0], "vend.quote", &quote), "");
}

#[test]
fn a_club_cannot_make_another_sites_machine_deliver() {
    let mut club = crate::sites::two_sites();
    club.announce();
    club.prices();
    let yard = json!({"site_id": "yard", "currency": "EUR", "decimals": 2});
    let yard = json!({"club": crate::clubs::merged(crate::clubs::rules(), yard)});
    club.does(crate::sites::OTTO, "club.set", yard);
    let cards = settings(json!({"site_id": "yard", "takes_guests": true}));
    club.does(crate::sites::OTTO, "card.set", cards);
    let id = club.makes(
        NODES[0],
        "vend.quote",
        json!({"machine_id": "m1", "slot": "A2"}),
    );
    let sale = json!({"site_id": "yard", "account_id": super::ACCOUNT, "purpose": "Sale", "vend_id": id,
        "payment_id": "pi_1", "time_ms": club.now_ms, "line": {"amount": 250, "references": ["txn_1"]}});
    club.does(NODES[0], "card.book", sale);
    let vend = club.vend(&id);
    assert!(vend.state() == VendState::Reserved && !vend.has_late_card_payment);
}

#[test]
fn a_guest_is_refunded_if_the_club_names_another_node_meanwhile() {
    let mut world = World::new();
    let (_, url) = choose(&world);
    world.club().does(
        OPERATOR,
        "card.set",
        settings(json!({"node": "node-1", "takes_guests": true})),
    );
    world.node = 1;
    world.stripe.pay(&url, GOOD_CARD).unwrap();
    world.run();
    assert_eq!(
        (refunded(&world), world.lines("Questions").len()),
        (vec![250], 0)
    );
}

#[test]
fn a_refund_is_not_asked_of_another_account() {
    let world = World::new();
    let vend = buy(&world);
    let mut club = world.club();
    club.finish(&vend, Outcome::Failed);
    let waiting = ["acct_2", super::ACCOUNT].map(|id| {
        club.does(OPERATOR, "card.set", settings(json!({"account_id": id})));
        query::payments_to_refund(&club.state, &"hall".into()).len()
    });
    assert_eq!(waiting, [0, 1]);
}

#[test]
fn the_line_of_a_sale_is_not_assigned_to_anything_else() {
    let world = World::new();
    sell(&world);
    world.run();
    let mut lines = world.lines("Lines").into_iter();
    let line = lines.find(dctrl_proto::v1::BookLine::is_sale).unwrap();
    let assignment = json!({"site_id": "hall", "booked_on": line.booked_on, "line_id": line.id, "version": line.version});
    assert_eq!(
        world.club().says(OPERATOR, "books.assign", &assignment),
        "books.sale"
    );
    assert_eq!(world.sum(SALES), -250);
}
