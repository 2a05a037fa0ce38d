//! When a quote has an invoice, and which.

use super::*;
use crate::common::OTHER_MACHINE;

#[test]
fn only_an_invoice_for_the_machines_hash_and_the_price_is_shown() {
    let mut federation = taking(10_000);
    let vend = federation.quote();
    let (id, right, own) = (&vend.id, hash(&vend.id), hash("the node's own"));
    assert_eq!(
        federation.issues(id),
        "lightning.state",
        "before the machine's hash"
    );
    federation.gives_hash(id);
    let good = bolt11("lnbcrt15u", &[right]);
    let said = |text: &str| json!({"invoice_id": id, "bolt11": text});
    for bad in [
        bolt11("lnbcrt15u", &[own]),
        bolt11("lnbcrt15u", &[right, own]),
        bolt11("lnbcrt15u", &[own, right]),
        bolt11("lnbcrt15u", &[]),
        bolt11("lnbcrt15m", &[right]),
        bolt11("lnbcrt15000001p", &[right]),
        bolt11("lnbcrt+15u", &[right]),
        bolt11("lnbcrt99999999999999999999999", &[right]),
        bolt11("lnbcrt", &[right]),
        bolt11("lnbc15u", &[right]),
        good.replace("qqq", "qpq"),
        good.clone() + "&amount=1",
    ] {
        assert_eq!(
            federation.says(SITE, "lightning.issue", &said(&bad)),
            "lightning.bolt11",
            "{bad}"
        );
    }
    for prefix in ["lnbcrt15000n", "lnbcrt15000000p"] {
        federation
            .admits(SITE, "lightning.issue", &said(&bolt11(prefix, &[right])))
            .unwrap();
    }
    assert_eq!(
        federation.says(NODES[1], "lightning.issue", &said(&good)),
        "lightning.node"
    );
    assert_eq!(federation.vend(id).bolt11(), None);
    assert_eq!(federation.issues(id), "");
    assert_eq!(federation.vend(id).bolt11(), Some(&*good));
}

#[test]
fn a_hash_is_the_own_machines_and_is_used_once() {
    let mut federation = taking(10_000);
    let (first, second) = (federation.invoiced(), federation.quote());
    let said =
        |of: &Vend| json!({"invoice_id": second.id, "payment_hash": hex::encode(hash(&of.id))});
    assert_eq!(
        federation.says(MACHINE, "lightning.hash", &said(&first)),
        "lightning.hash"
    );
    assert_eq!(
        federation.says(OTHER_MACHINE, "lightning.hash", &said(&second)),
        "machine.own"
    );
}

#[test]
fn without_liquidity_or_an_answer_the_address_stays_and_the_operator_is_told() {
    let mut federation = taking(10_000);
    federation.takes(PRICE - 1);
    assert_eq!(federation.quote().lightning, None);
    assert!(federation.taker().declined.contains("No channel"));
    federation.takes(PRICE);
    for silent in ["Machine m1", "The node"] {
        let vend = federation.quote();
        if silent == "The node" {
            federation.gives_hash(&vend.id);
        }
        federation.wait(4_000);
        assert_eq!(
            (
                federation.state_of(&vend),
                federation.invoice(&vend).state()
            ),
            (VendState::Reserved, Closed)
        );
        assert!(federation.taker().declined.starts_with(silent));
    }
    assert_eq!(
        federation.quote().lightning,
        None,
        "the next one does not wait"
    );
    federation.takes(PRICE);
    federation.invoiced();
    assert_eq!(federation.taker().declined, "");
}

#[test]
fn a_node_takes_payments_only_if_that_was_decided() {
    let mut federation = Federation::new();
    assert_eq!(federation.takes(PRICE), "lightning.terms");
    for (wrong, rule) in [
        (
            LightningTerms {
                node: "node-9".into(),
                ..terms(1)
            },
            "node",
        ),
        (
            LightningTerms {
                operator_id: "alice".into(),
                ..terms(1)
            },
            "lightning.operator",
        ),
        (
            LightningTerms {
                sites: vec!["the hal".into()],
                ..terms(1)
            },
            "site",
        ),
        (terms(u64::MAX), "lightning.terms"),
    ] {
        assert_eq!(
            propose(&mut federation, OPERATOR, Kind::Lightning(wrong))
                .unwrap_err()
                .rule,
            rule
        );
    }
    federation.switch_on(10_000);
    for off in [
        LightningTerms {
            sites: vec![],
            ..terms(10_000)
        },
        terms(0),
    ] {
        propose(&mut federation, OPERATOR, Kind::Lightning(off)).unwrap();
        assert_eq!(federation.quote().lightning, None);
    }
}

#[test]
fn an_invoice_closes_with_its_quote_and_when_money_comes_on_the_chain() {
    let ways: [fn(&mut Federation, &Vend); 4] = [
        |it, _| it.wait(600_000),
        |it, vend| drop(it.says(ALICE, "vend.cancel", &json!({"vend_id": vend.id}))),
        |it, vend| drop(it.pay(vend, 1, PRICE)),
        |it, vend| drop(it.pay(vend, 1, 600)),
    ];
    for way in ways {
        let mut federation = taking(10_000);
        let vend = federation.invoiced();
        way(&mut federation, &vend);
        assert_eq!(federation.invoice(&vend).state(), Returning);
        assert_eq!(federation.holds(&vend.id, DEADLINE), "lightning.state");
        assert_eq!(federation.ends(&vend.id, false), "");
        assert_eq!(
            (federation.invoice(&vend).state(), federation.listed()),
            (Closed, 0)
        );
    }
}

#[test]
fn the_invoices_of_a_node_that_is_switched_off_or_gone_are_shown_no_more() {
    for leaves in [false, true] {
        let mut federation = taking(10_000);
        let vend = federation.invoiced();
        if leaves {
            assert_eq!(
                federation.says(
                    SITE,
                    "node.leave",
                    &json!({"name": "node-0", "force": true})
                ),
                ""
            );
        } else {
            propose(&mut federation, OPERATOR, Kind::Lightning(terms(0))).unwrap();
        }
        assert_eq!(federation.quote().lightning, None);
        assert_eq!(federation.vend(&vend.id).bolt11(), None);
    }
}
