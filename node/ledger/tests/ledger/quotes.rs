//! A quote that nobody has paid keeps nobody from buying.

use dctrl_proto::v1::VendState::{Expired, PaidLate, PaymentSeen, Reserved};
use dctrl_proto::v1::{Outcome, Vend};

use crate::common::{Federation, NODES, PRICE, absent, payment};
use crate::tabs::{buy, cash};

fn with_stock(units: u32) -> Federation {
    let mut all = Federation::with(|genesis| genesis.slots[0].stock = units);
    cash(&mut all, "alice", 10 * PRICE).unwrap();
    all
}

#[test]
fn quotes_give_way_to_a_buyer_and_whoever_pays_for_what_is_gone_is_credited() {
    let mut all = with_stock(1);
    let browsing = Vec::from_iter((0..20).map(|_| all.guest_quote()));
    assert_eq!(all.stock(), (1, 0, 0));
    let bought = buy(&mut all).unwrap();
    all.finish(&bought, Outcome::Dispensed);
    all.wait(1);
    for vend in browsing.iter().map(|it| all.vend(&it.id)) {
        assert_eq!((vend.state(), vend.has_given_way), (Expired, true));
    }
    all.pay(&browsing[0], 1, PRICE);
    let late = all.vend(&browsing[0].id);
    assert_eq!((late.state(), late.credited_sats.0), (PaidLate, PRICE));
    assert_eq!(all.stock(), (0, 0, 1));
}

#[test]
fn a_payment_on_its_way_holds_a_unit_until_it_vanishes() {
    let mut all = with_stock(1);
    let vend = all.quote();
    let paid = payment(&vend, 1, PRICE);
    all.see(&NODES, &paid);
    assert_eq!((all.state_of(&vend), all.stock()), (PaymentSeen, (0, 1, 0)));
    assert_eq!(buy(&mut all).unwrap_err().rule, "slot.stock");
    all.see(&NODES, &absent(&paid));
    assert_eq!((all.state_of(&vend), all.stock()), (Reserved, (1, 0, 0)));
    buy(&mut all).unwrap();
}

#[test]
fn the_oldest_unpaid_quote_makes_room_for_a_new_one() {
    let mut all = with_stock(5);
    let paying = all.guest_quote();
    all.see(&NODES, &payment(&paying, 1, PRICE));
    let others = Vec::from_iter((0..33).map(|_| all.guest_quote()));
    let is_open = |it: &Vend| all.state_of(it) == Reserved;
    assert_eq!(others.iter().position(is_open), Some(2));
    assert_eq!(others.iter().filter(|it| is_open(it)).count(), 31);
    assert_eq!(all.state_of(&paying), PaymentSeen);
}
