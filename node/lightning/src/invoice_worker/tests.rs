//! The order in which the worker serves invoices.

use std::{
    net::TcpListener,
    sync::{
        Arc,
        mpsc::{Sender, channel},
    },
};

use dctrl_client::subscriber::testing;

use super::*;
use crate::{Hash, Hold, Wanted};

/// A Lightning node that reports the first byte of each hash that it is asked about.
struct Recorder(Sender<u8>);

impl Backend for Recorder {
    fn held(&self, hash: &Hash) -> Result<Hold, LightningError> {
        self.0.send(hash[0]).unwrap();
        Ok(Hold::Unpaid)
    }
    fn invoice(&self, _: &Wanted) -> Result<String, LightningError> {
        unreachable!("all invoices are issued")
    }
    fn claim(&self, _: &Hash) -> Result<(), LightningError> {
        unreachable!("nothing is paid")
    }
    fn fail(&self, _: &Hash) -> Result<(), LightningError> {
        unreachable!("nothing is paid")
    }
    fn liquidity(&self) -> Result<Liquidity, LightningError> {
        unreachable!("all invoices are issued")
    }
}

#[test]
fn with_a_slow_node_claims_come_first_and_open_invoices_take_turns() {
    use InvoiceState::{Claiming, Open};
    let silent_node = TcpListener::bind("127.0.0.1:0").unwrap();
    let mut common = testing::common(Arc::new(|| 0));
    common.federation.nodes[0].rpc = format!("tcp://{}", silent_node.local_addr().unwrap());
    let invoice = |(number, state): (u8, InvoiceState)| {
        let invoice = LightningInvoice {
            id: number.to_string(),
            state: state.into(),
            payment_hash: vec![number; 32],
            ..LightningInvoice::default()
        };
        (invoice.id.clone(), invoice)
    };
    let (recorder, asked) = channel();
    let mut worker = InvoiceWorker {
        issuer: Issuer {
            backend: Box::new(Recorder(recorder)),
            secret: [1; 32],
            cluster: [2; 32],
            name: "Hall".into(),
        },
        rpc: common.rpc(),
        common,
        health: Health::default(),
        low_sats: Sats::ZERO,
        poll: POLL,
        terms: None,
        invoices: (1..)
            .zip([Open, Open, Open, Claiming])
            .map(invoice)
            .collect(),
        last_polled: String::new(),
        liquidity: None,
        measure_at: Instant::now(),
        outbox: Outbox::default(),
    };
    let mut round = |elapsed| {
        let pause = worker.serve(|| true, || elapsed);
        (Vec::from_iter(asked.try_iter()), pause)
    };
    for open in [1, 2, 3, 1] {
        assert_eq!(round(2 * POLL), (vec![4, open], Duration::ZERO));
    }
    assert_eq!(round(Duration::ZERO), (vec![4, 2, 3, 1], POLL));
}
