//! Mallory's people move provisional money at random, and all of it vanishes in the end.

use dctrl_ledger::StateRead;

use super::*;

const PEOPLE: [(u8, &str); 3] = [(MALLORY, "mallory"), (PUPA, "pupa"), (CASHIER, "cashier")];

fn finish_sale(all: &mut Federation, outcome: Outcome) -> bool {
    let id = query::machine(&all.state, &"m1".into())
        .unwrap()
        .outstanding_vend;
    if !id.is_empty() {
        all.finish(&all.vend(&id), outcome);
    }
    !id.is_empty()
}

fn step(all: &mut Federation, payments: &mut Vec<PaymentObserve>, dice: &[u8; 32]) {
    let [(seed, id), (_, other)] = [1, 2].map(|at| PEOPLE[usize::from(dice[at]) % 3]);
    let (sats, heads) = (500 + 100 * u64::from(dice[3] % 25), dice[4] < 128);
    let earlier = payments[usize::from(dice[5]) % payments.len()].clone();
    let has_stock = all.stock().0 > 0;
    match dice[0] % 12 {
        0 => payments.push(top_up(all, seed, 2 * sats)),
        1 if has_stock => {
            let vend = quote(all, MALLORY, if heads { "bob" } else { id }, false);
            payments.push(pay(all, vend.address_index, sats));
        }
        2 => payments.push(pay(all, earlier.address_index, sats)),
        3 => see(all, &absent(&earlier)),
        4 if heads => see(all, &earlier),
        4 => mine(all, &earlier),
        5 => {
            finish_sale(
                all,
                if heads {
                    Outcome::Dispensed
                } else {
                    Outcome::Failed
                },
            );
        }
        6 => drop(all.says(seed, "refund.request", &refund(sats))),
        7 => drop(all.says(
            seed,
            "budget.move",
            &json!({"site_id": "south", "sats": sats, "out": seed == MALLORY}),
        )),
        8 => drop(all.says(
            seed,
            "vend.quote",
            &json!({"machine_id": "m1", "slot": "A1", "member_id": id, "from_tab": true}),
        )),
        _ => drop(all.says(seed, "tab.transfer", &gift(other, sats))),
    }
}

#[test]
fn nothing_can_be_paid_out_meanwhile_and_nothing_is_left_in_the_end() {
    for seed in [0, 19] {
        let mut all = shop();
        let mut payments = vec![top_up(&mut all, PUPA, 5_000)];
        for number in 0..50 {
            step(
                &mut all,
                &mut payments,
                blake3::hash(&[seed, number]).as_bytes(),
            );
            for what in ["refunds", "split"] {
                assert!(
                    all.admits(CAROL, "payout.propose", &json!({what: true}))
                        .is_err(),
                    "seed {seed}"
                );
            }
        }
        for paid in &payments {
            see(&mut all, &absent(paid));
        }
        while finish_sale(&mut all, Outcome::Dispensed) {}
        (0..3).for_each(|_| all.wait(1));
        let owed = query::balances(&all.state, "liability:");
        assert_eq!(
            (owed.len(), tab(&all, "bob")),
            (1, (200_000, 0)),
            "seed {seed}: {owed:?}"
        );
        assert_eq!(
            all.state.scan(b"provisional-payment/", None, 1),
            [],
            "seed {seed}"
        );
    }
}

#[test]
fn credit_does_not_turn_vanished_payments_into_backed_sats() {
    for seed in [23, 33] {
        let mut all = shop();
        for (buyer, id) in &PEOPLE[1..] {
            overdrafts::set_limit(&mut all, id, 3_000);
            quote(&mut all, *buyer, id, true);
            finish_sale(&mut all, Outcome::Dispensed);
        }
        let mut payments = vec![top_up(&mut all, PUPA, 5_000)];
        for number in 0..30 {
            step(
                &mut all,
                &mut payments,
                blake3::hash(&[seed, number]).as_bytes(),
            );
        }
        for paid in &payments {
            see(&mut all, &absent(paid));
        }
        while finish_sale(&mut all, Outcome::Dispensed) {}
        (0..3).for_each(|_| all.wait(1));
        let owed = query::cover(&all.state).owed_sats.positive_part();
        let backed = owed - all.debt_of("mallory").unbacked_sats;
        assert_eq!(backed, Sats(200_000), "seed {seed}");
    }
}
