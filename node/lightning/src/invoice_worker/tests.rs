//! The order in which the worker serves invoices, and the age that it gives a payment.

use std::{
    cell::RefCell,
    net::TcpListener,
    sync::{
        Arc,
        atomic::{AtomicU64, Ordering::Relaxed},
        mpsc::{Sender, channel},
    },
};

use InvoiceState::{Claiming, Open};
use dctrl_client::follow::RpcError;
use dctrl_client::subscriber::{outbox::Submitter, testing};
use dctrl_proto::v1::{Receipt, SignedAction};

use super::*;
use crate::{Hash, Hold, Wanted};

/// A Lightning node that reports the first byte of each hash that it is asked about.
struct Recorder(Sender<u8>, &'static AtomicU64);

/// From this time on, every invoice is paid.
const PAID_MS: u64 = 1_000_000;

impl Backend for Recorder {
    fn held(&self, hash: &Hash) -> Result<Hold, LightningError> {
        self.0.send(hash[0]).unwrap();
        Ok(match self.1.load(Relaxed) {
            ..PAID_MS => Hold::Unpaid,
            _ => Hold::Held { deadline_height: 9 },
        })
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

/// A worker whose invoices are numbered from 1, and whose own node is this silent socket.
fn worker(
    backend: impl Backend + 'static,
    states: &[InvoiceState],
    node: &TcpListener,
    now_ms: &'static AtomicU64,
) -> InvoiceWorker {
    let mut common = testing::common(Arc::new(|| now_ms.load(Relaxed)));
    common.federation.nodes[0].rpc = format!("tcp://{}", node.local_addr().unwrap());
    let invoice = |(number, state): (u8, InvoiceState)| {
        let invoice = LightningInvoice {
            id: number.to_string(),
            state: state.into(),
            payment_hash: vec![number; 32],
            ..LightningInvoice::default()
        };
        (invoice.id.clone(), invoice)
    };
    InvoiceWorker {
        issuer: Issuer {
            backend: Box::new(backend),
            secret: [1; 32],
            former_secret: None,
            cluster: [2; 32],
            name: "Hall".into(),
        },
        rpc: common.rpc(),
        common,
        health: Health::default(),
        low_sats: Sats::ZERO,
        poll: POLL,
        terms: None,
        invoices: (1..).zip(states.iter().copied()).map(invoice).collect(),
        unpaid_at_ms: BTreeMap::new(),
        last_polled: String::new(),
        liquidity: None,
        measure_at: Instant::now(),
        outbox: Outbox::default(),
    }
}

#[test]
fn with_a_slow_node_claims_come_first_and_open_invoices_take_turns() {
    static NOW_MS: AtomicU64 = AtomicU64::new(0);
    let (node, (recorder, asked)) = (TcpListener::bind("127.0.0.1:0").unwrap(), channel());
    let backend = Recorder(recorder, &NOW_MS);
    let mut worker = worker(backend, &[Open, Open, Open, Claiming], &node, &NOW_MS);
    let mut round = |elapsed| {
        let pause = worker.serve(|| true, || elapsed);
        (Vec::from_iter(asked.try_iter()), pause)
    };
    for open in [1, 2, 3, 1] {
        assert_eq!(round(2 * POLL), (vec![4, open], Duration::ZERO));
    }
    assert_eq!(round(Duration::ZERO), (vec![4, 2, 3, 1], POLL));
}

/// Notes since when the payer of each submitted action has been waiting.
#[derive(Default)]
struct Dates(RefCell<Vec<u64>>);

impl Submitter for Dates {
    fn submit(&self, action: &SignedAction) -> Result<Option<Receipt>, RpcError> {
        self.0.borrow_mut().push(action.received_at_ms);
        Ok(None)
    }
    fn receipt(&self, _: &[u8; 32]) -> Result<Option<Receipt>, RpcError> {
        Ok(None)
    }
}

#[test]
fn a_payment_is_as_old_as_the_last_time_that_its_invoice_was_unpaid() {
    static NOW_MS: AtomicU64 = AtomicU64::new(0);
    let (node, (recorder, _asked)) = (TcpListener::bind("127.0.0.1:0").unwrap(), channel());
    let start = || worker(Recorder(recorder.clone(), &NOW_MS), &[Open], &node, &NOW_MS);
    let (mut running, mut restarted, dates) = (start(), start(), Dates::default());
    let step_at = |worker: &mut InvoiceWorker, now_ms| {
        NOW_MS.store(now_ms, Relaxed);
        worker.serve(|| true, || Duration::ZERO);
        worker.outbox.work(now_ms, &dates);
    };
    step_at(&mut running, PAID_MS - 200);
    step_at(&mut running, PAID_MS + 90_000);
    step_at(&mut restarted, PAID_MS + 90_000);
    assert_eq!(*dates.0.borrow(), [PAID_MS - 200, 1]);
}
