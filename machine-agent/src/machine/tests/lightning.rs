//! Claims about the preimage: when it leaves the machine.

use dctrl_proto::lightning::payment_hash;
use dctrl_proto::v1::{LightningHash, LightningInvoice, LightningInvoiceChanged};

use super::*;

fn ask(bench: &mut Bench, id: &str) -> Option<Vec<u8>> {
    let invoice = Some(LightningInvoice {
        id: id.into(),
        ..LightningInvoice::default()
    });
    bench.event(
        "invoice",
        Event::Invoice(LightningInvoiceChanged {
            invoice,
            removed: false,
        }),
    );
    let said: LightningHash = bench.last("lightning.hash")?;
    (said.invoice_id == id).then_some(said.payment_hash)
}

fn paid(hash: &[u8]) -> Order {
    Order {
        payment_hash: hash.to_vec(),
        ..order(1)
    }
}

#[test]
fn only_a_dispensed_order_reveals_it_also_after_a_restart() {
    for outcome in [Outcome::Dispensed, Outcome::Failed, Outcome::Unknown] {
        let mut bench = Bench::ready();
        let hash = ask(&mut bench, "v1").unwrap();
        let mut bench = bench.restart();
        bench.boot();
        bench.end = Some(outcome);
        bench.order(paid(&hash));
        let preimage = bench.receipt().preimage;
        match outcome {
            Outcome::Dispensed => assert_eq!(hash, payment_hash(&preimage)),
            _ => assert!(preimage.is_empty(), "{outcome:?}"),
        }
    }
}

#[test]
fn a_vend_that_was_paid_otherwise_reveals_nothing() {
    let mut bench = Bench::ready();
    ask(&mut bench, "v1").unwrap();
    bench.order(order(1));
    assert_eq!((bench.pulses.len(), bench.receipt().preimage), (1, vec![]));
}

#[test]
fn nothing_is_dispensed_for_the_hash_of_another_vend() {
    let mut bench = Bench::ready();
    let other = ask(&mut bench, "v2").unwrap();
    bench.order(paid(&other));
    assert_eq!(
        (bench.pulses.len(), bench.receipt().outcome()),
        (0, Outcome::Failed)
    );
}

#[test]
fn a_machine_that_cannot_vend_gives_no_hash() {
    let mut bench = Bench::ready();
    bench.input(Input::Ready(Err("the door is open".into())));
    assert_eq!(ask(&mut bench, "v1"), None);
}

#[test]
fn what_is_asked_while_the_agent_starts_is_answered_once_it_has_caught_up() {
    let mut bench = Bench::ready().restart();
    assert_eq!(ask(&mut bench, "v1"), None);
    bench.boot();
    assert_eq!(bench.all::<LightningHash>("lightning.hash").len(), 1);
}
