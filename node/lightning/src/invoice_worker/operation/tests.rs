use std::sync::mpsc::{Sender, channel};

use InvoiceState::{AwaitsNode, Claiming, Held, Open, Returning};
use dctrl_proto::v1::Sats;

use super::*;
use crate::Liquidity;

const HELD: Hold = Hold::Held {
    deadline_height: 105,
};

/// A node without channels at which each invoice stands alike.
struct FixedBackend(Hold, Sender<(&'static str, Hash)>);

impl Backend for FixedBackend {
    fn invoice(&self, _: &Wanted) -> Result<String, LightningError> {
        panic!("an invoice that nobody can pay")
    }
    fn held(&self, _: &Hash) -> Result<Hold, LightningError> {
        Ok(self.0)
    }
    fn claim(&self, preimage: &Hash) -> Result<(), LightningError> {
        self.1.send(("claim", *preimage)).map_err(refused)
    }
    fn fail(&self, hash: &Hash) -> Result<(), LightningError> {
        self.1.send(("fail", *hash)).map_err(refused)
    }
    fn liquidity(&self) -> Result<Liquidity, LightningError> {
        Ok(Liquidity::default())
    }
}

fn serve(state: InvoiceState, hold: Hold) -> (Option<Report>, Vec<(&'static str, Hash)>) {
    let (operations, done) = channel();
    let issuer = Issuer {
        backend: Box::new(FixedBackend(hold, operations)),
        secret: [1; 32],
        former_secret: None,
        cluster: [2; 32],
        name: "Hall".into(),
    };
    let invoice = LightningInvoice {
        machine_id: "m1".into(),
        sats: Sats(1500),
        state: state.into(),
        payment_hash: vec![3; 32],
        preimage: vec![4; 32],
        ..LightningInvoice::default()
    };
    (
        issuer.serve(&invoice, 0).unwrap(),
        done.try_iter().collect(),
    )
}

#[test]
fn money_moves_only_on_the_ledgers_word() {
    for state in (0..).map_while(|number| InvoiceState::try_from(number).ok()) {
        for hold in [Hold::Unpaid, HELD, Hold::Claimed, Hold::Returned] {
            let expected = match (state, hold) {
                (Claiming, HELD) => vec![("claim", [4; 32])],
                (Returning, _) => vec![("fail", [3; 32])],
                _ => vec![],
            };
            assert_eq!(serve(state, hold).1, expected, "{state:?}, {hold:?}");
        }
    }
}

#[test]
fn a_claim_is_reported_when_the_node_has_the_money_and_not_when_it_was_asked_to_take_it() {
    let end = |claimed| {
        Some(Report::End(LightningEnd {
            claimed,
            ..LightningEnd::default()
        }))
    };
    assert_eq!(serve(Claiming, HELD).0, None);
    assert_eq!(serve(Claiming, Hold::Claimed).0, end(true));
    for state in [Open, Held, Claiming] {
        assert_eq!(serve(state, Hold::Returned).0, end(false));
    }
}

#[test]
fn without_liquidity_there_is_no_invoice() {
    let none = declined("", "No channel takes that much now.");
    assert_eq!(serve(AwaitsNode, Hold::Unpaid).0, Some(Report::Issue(none)));
}

#[test]
fn a_top_up_from_before_a_new_key_is_claimed_with_the_former_one() {
    let issuer = Issuer {
        backend: Box::new(FixedBackend(HELD, channel().0)),
        secret: [1; 32],
        former_secret: Some([9; 32]),
        cluster: [2; 32],
        name: "Hall".into(),
    };
    for secret in [[1; 32], [9; 32]] {
        let expected = preimage(&secret, &[2; 32], "");
        let payment_hash = payment_hash(&expected).to_vec();
        let invoice = LightningInvoice {
            payment_hash,
            ..LightningInvoice::default()
        };
        assert_eq!(issuer.preimage(&invoice).unwrap(), expected);
    }
}
