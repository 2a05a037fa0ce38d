//! What was derived from a payment goes when the payment goes.
//!
//! Mallory gets half of what m1 sells, and Bob has 200,000 final sats on his tab.

mod any_order;
mod balances;
mod crowding;
mod freezes;
mod overdrafts;
mod payouts;
mod sales;

use dctrl_proto::v1::{Outcome, PaymentObserve, Share, SiteShares};

use super::*;
use crate::common::payouts::CAROL;
use crate::common::{absent, in_block};

const SHARE: &str = "liability:share:mallory";

fn shop() -> Federation {
    let mut all = founded(|genesis| {
        let share = Share {
            member_id: "mallory".into(),
            address: stranger(2),
            per_mille: 500,
        };
        genesis.payouts.as_mut().unwrap().shares = vec![SiteShares {
            site: "south".into(),
            shares: vec![share],
        }];
    });
    all.deposit(BOB, 200_000);
    all
}

/// Somebody pays to this address, and the payment has one confirmation.
fn pay(all: &mut Federation, address_index: u32, sats: u64) -> PaymentObserve {
    let mut paid = payment(
        &Vend {
            address_index,
            ..Vend::default()
        },
        0,
        sats,
    );
    paid.outpoint.as_mut().unwrap().vout = all.height.try_into().unwrap();
    mine(all, &paid);
    paid
}

/// The last payment of a stored state, as [`pay`] has returned it.
fn last_paid(all: &Federation) -> PaymentObserve {
    let rows = dctrl_ledger::StateRead::scan(&all.state, b"payment/", None, usize::MAX);
    let payments = rows
        .iter()
        .map(|(_, row)| <dctrl_proto::v1::Payment as prost::Message>::decode(&**row).unwrap());
    let last = payments.max_by_key(|it| it.address_index).unwrap();
    let vend = Vend {
        address_index: last.address_index,
        ..Vend::default()
    };
    PaymentObserve {
        outpoint: last.outpoint,
        ..payment(&vend, 0, last.amount_sats.0)
    }
}

fn mine(all: &mut Federation, paid: &PaymentObserve) {
    see(all, &in_block(paid, query::chain_tip(&all.state).height));
}

fn see(all: &mut Federation, paid: &PaymentObserve) {
    let votes = NODES.map(|node| all.action(node, paid));
    all.block(&votes);
}

fn top_up(all: &mut Federation, seed: u8, sats: u64) -> PaymentObserve {
    let id = all.makes(seed, "tab.top_up", json!({}));
    let tab = query::tab(&all.state, &id.into()).unwrap().tab.unwrap();
    pay(all, tab.address_index, sats)
}

fn vanish(all: &mut Federation, paid: &PaymentObserve) {
    see(all, &absent(paid));
    all.wait(1);
}

/// Every payment that is in a block becomes final.
fn bury(all: &mut Federation) {
    all.tip(query::chain_tip(&all.state).height + 6);
}

/// A member's balance, and what they owe for vanished payments.
fn tab(all: &Federation, id: &str) -> (i64, u64) {
    let tab = query::tab(&all.state, &id.into()).unwrap();
    (tab.balance_sats.0, tab.debt_sats.0)
}

fn gift(to: &str, sats: u64) -> Value {
    json!({"to_member_id": to, "sats": sats})
}

fn quote(all: &mut Federation, seed: u8, buyer: &str, from_tab: bool) -> Vend {
    let id = all.makes(
        seed,
        "vend.quote",
        json!({"machine_id": "m1", "slot": "A1", "member_id": buyer, "from_tab": from_tab}),
    );
    all.vend(&id)
}

/// A guest buys at m1, with a payment that has one confirmation.
fn sell_to_a_guest(all: &mut Federation) -> PaymentObserve {
    let vend = all.guest_quote();
    let paid = pay(all, vend.address_index, crate::common::PRICE);
    all.finish(&vend, Outcome::Dispensed);
    paid
}

/// The error code for a proposal to pay `refunds` or the `split`.
fn pay_out(all: &mut Federation, what: &str) -> String {
    all.says(CAROL, "payout.propose", &json!({what: true}))
}
