//! Payments by Lightning. Node 0 takes them, and Olga owes them.

mod addresses;
mod any_order;
mod bad_invoices;
mod debt;
mod offers;
mod sales;

use bitcoin::bech32::{Bech32, ByteIterExt, Fe32, Fe32IterExt, Hrp};
use dctrl_ledger::query;
use dctrl_proto::lightning::payment_hash;
use dctrl_proto::order::receipt_hash;
use dctrl_proto::v1::InvoiceState::{Claimed, Claiming, Closed, Held, Open, Returned, Returning};
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::decision::Kind;
use dctrl_proto::v1::{
    LightningInvoice, LightningNode, LightningTerms, MachineReceipt, Outcome, Sats, Vend, VendState,
};
use prost::Message;
use serde_json::json;

use crate::common::{ALICE, Federation, MACHINE, NODES, OPERATOR, PRICE};
use crate::decisions::propose;

const SITE: u8 = NODES[0];
const OWED: &str = "asset:lightning:olga";
/// The tip is at 100.
const DEADLINE: u32 = 105;

fn preimage(id: &str) -> [u8; 32] {
    payment_hash(id.as_bytes())
}

fn hash(id: &str) -> [u8; 32] {
    payment_hash(&preimage(id))
}

/// With a timestamp and a signature of zeros.
pub(crate) fn bolt11(prefix: &str, hashes: &[[u8; 32]]) -> String {
    let mut data = vec![Fe32::Q; 7];
    for hash in hashes {
        data.extend([Fe32::P, Fe32::P, Fe32::_5]);
        data.extend(hash.iter().copied().bytes_to_fes());
    }
    data.extend([Fe32::Q; 104]);
    data.into_iter()
        .with_checksum::<Bech32>(&Hrp::parse(prefix).unwrap())
        .chars()
        .collect()
}

fn terms(debt_sats_max: u64) -> LightningTerms {
    LightningTerms {
        node: "node-0".into(),
        operator_id: "olga".into(),
        sites: vec!["the hall".into()],
        debt_sats_max: Sats(debt_sats_max),
    }
}

fn taking(debt_sats_max: u64) -> Federation {
    let mut federation = Federation::new();
    federation.switch_on(debt_sats_max);
    federation
}

/// Each gives the rule that refuses it, or nothing.
impl Federation {
    fn switch_on(&mut self, debt_sats_max: u64) {
        self.tip(100);
        propose(self, OPERATOR, Kind::Lightning(terms(debt_sats_max))).unwrap();
        assert_eq!(self.takes(1_000_000), "");
    }

    fn takes(&mut self, sats: u64) -> String {
        self.says(SITE, "lightning.liquidity", &json!({"inbound_sats": sats}))
    }

    fn gives_hash(&mut self, id: &str) -> String {
        self.says(
            MACHINE,
            "lightning.hash",
            &json!({"invoice_id": id, "payment_hash": hex::encode(hash(id))}),
        )
    }

    fn issues(&mut self, id: &str) -> String {
        self.says(
            SITE,
            "lightning.issue",
            &json!({"invoice_id": id, "bolt11": bolt11("lnbcrt15u", &[hash(id)])}),
        )
    }

    fn holds(&mut self, id: &str, height: u32) -> String {
        self.says(
            SITE,
            "lightning.hold",
            &json!({"invoice_id": id, "deadline_height": height}),
        )
    }

    fn ends(&mut self, id: &str, claimed: bool) -> String {
        self.says(
            SITE,
            "lightning.end",
            &json!({"invoice_id": id, "claimed": claimed}),
        )
    }

    fn proves(&mut self, seed: u8, id: &str) -> String {
        self.says(
            seed,
            "lightning.prove",
            &json!({"preimage": hex::encode(preimage(id))}),
        )
    }

    /// The machine's receipt, with the preimage of the vend `of`.
    fn reports(&mut self, vend: &Vend, outcome: Outcome, of: &str) -> String {
        let receipt = MachineReceipt {
            preimage: preimage(of).to_vec(),
            ..self.receipt(vend, outcome)
        };
        let answer = self.submit(MACHINE, &receipt);
        if answer.is_ok() {
            self.receipt_hash = receipt_hash(&receipt.encode_to_vec());
        }
        answer.err().unwrap_or_default().rule
    }
}

impl Federation {
    fn invoiced(&mut self) -> Vend {
        let vend = self.quote();
        assert_eq!(self.gives_hash(&vend.id) + &self.issues(&vend.id), "");
        self.vend(&vend.id)
    }

    fn held_vend(&mut self) -> Vend {
        let vend = self.invoiced();
        assert_eq!(self.holds(&vend.id, DEADLINE), "");
        self.vend(&vend.id)
    }

    fn sold(&mut self) -> Vend {
        let vend = self.held_vend();
        assert_eq!(self.reports(&vend, Outcome::Dispensed, &vend.id), "");
        vend
    }

    fn invoice(&self, vend: &Vend) -> LightningInvoice {
        self.vend(&vend.id).lightning.unwrap()
    }

    fn listed(&self) -> usize {
        crate::current_records::all(&self.state, &["lightning.invoice"], 0).len()
    }

    fn taker(&self) -> LightningNode {
        match crate::current_records::all(&self.state, &["lightning.node"], 0)
            .remove(0)
            .event
        {
            Some(Event::LightningNode(it)) => it.node.unwrap(),
            other => panic!("{other:?}"),
        }
    }

    /// The payment is to go back, and nobody has or owes anything.
    #[track_caller]
    fn assert_returning(&self, vend: &Vend, state: VendState) {
        let invoice = self.invoice(vend);
        assert_eq!((self.state_of(vend), invoice.state()), (state, Returning));
        assert!(invoice.preimage.is_empty() && invoice.bolt11.is_empty());
        assert_eq!(query::balances(&self.state, ""), []);
    }
}

#[test]
fn a_node_with_a_new_key_keeps_its_terms_and_ends_its_invoices() {
    use crate::common::{Key, NODES};
    const NEW: u8 = 99;
    let mut federation = taking(100_000);
    let vend = federation.sold();
    let anew = dctrl_proto::v1::NodeReincarnate {
        key: Key::new(SITE).public(),
        incarnation: 2,
        new_key: Key::new(NEW).public(),
        ..Default::default()
    };
    federation.decide(
        dctrl_proto::v1::node_change::Kind::Reincarnate(anew),
        &NODES[..3],
    );
    let end = json!({"invoice_id": vend.id, "claimed": true});
    assert_eq!(federation.says(NEW, "lightning.end", &end), "");
    assert_eq!(federation.taker().inbound_sats, Sats(1_000_000));
}
