use dctrl_proto::v1::PaymentDoubts;

use super::*;
use crate::{Output, Tip};

const SCRIPT: [u8; 3] = [1, 2, 3];

/// Spends the coins with these names, and pays us or somebody else.
fn spends(id: u8, coins: &[u8], script: &[u8]) -> Transaction {
    Transaction {
        txid: Hash([id; 32]),
        coinbase: false,
        inputs: coins.iter().map(|coin| (Hash([*coin; 32]), 0)).collect(),
        outputs: vec![Output {
            vout: 0,
            script: script.to_vec(),
            amount_sats: 1_500,
        }],
    }
}

/// Payment 1 spends the coins 7 and 8, and waits.
fn waiting() -> Watch {
    let mut watch = Watch::default();
    watch.begin_above(Tip {
        height: 0,
        hash: Hash([0; 32]),
    });
    watch.watch(SCRIPT.to_vec(), 7);
    watch.see(&spends(1, &[7, 8], &SCRIPT));
    watch.checked(Hash([1; 32]), Some(PaymentDoubts::default()));
    assert!(watch.take_newcomers());
    watch
}

#[test]
fn what_spends_one_of_its_coins_has_a_payment_looked_for_at_once() {
    let mut watch = waiting();
    watch.see(&spends(2, &[9], &[9]));
    assert!(watch.unchecked().is_empty(), "it spends something else");
    watch.see(&spends(3, &[9, 8], &[9]));
    assert_eq!(watch.unchecked(), BTreeSet::from([Hash([1; 32])]));
}

#[test]
fn a_payment_that_still_waits_alongside_its_rival_is_in_doubt_until_it_is_mined() {
    let mut watch = waiting();
    watch.see(&spends(3, &[8], &[9]));
    watch.checked(Hash([1; 32]), Some(PaymentDoubts::default()));
    let doubts = watch.unsaid()[0].1.doubts.unwrap();
    assert!(doubts.long_chain);
    watch.recheck();
    watch.checked(Hash([1; 32]), Some(PaymentDoubts::default()));
    assert!(watch.unsaid()[0].1.doubts.unwrap().long_chain);
    watch.connect(&crate::Block {
        height: 1,
        hash: Hash([1; 32]),
        previous: Hash([0; 32]),
        transactions: vec![spends(1, &[7, 8], &SCRIPT)],
    });
    assert_eq!(watch.unsaid()[0].1.doubts, None);
    // bitcoind publishes it once more with its block, perhaps after we have read that.
    watch.see(&spends(1, &[7, 8], &SCRIPT));
    assert!(!watch.knows_coins(Hash([1; 32])) && !watch.take_newcomers());
    watch.see(&spends(4, &[7], &[9]));
    assert!(watch.unchecked().is_empty(), "it does not wait any more");
}

#[test]
fn a_payment_that_replaces_another_one_of_ours_is_not_in_doubt_itself() {
    let mut watch = waiting();
    watch.see(&spends(2, &[7, 8], &SCRIPT));
    watch.checked(Hash([1; 32]), None);
    watch.checked(Hash([2; 32]), Some(PaymentDoubts::default()));
    let unsaid = watch.unsaid();
    assert_eq!(unsaid.len(), 1, "nobody was told of the first one");
    assert_eq!(unsaid[0].0, (Hash([2; 32]), 0));
    assert_eq!(unsaid[0].1.doubts, None);
}

#[test]
fn the_newest_payments_are_looked_for_again_without_a_hint() {
    let mut watch = waiting();
    assert!(!watch.take_newcomers(), "once");
    for id in 10..42 {
        watch.see(&spends(id, &[id], &SCRIPT));
        watch.checked(Hash([id; 32]), Some(PaymentDoubts::default()));
    }
    let (now, every) = (Instant::now(), Duration::from_secs(1));
    assert!(!watch.recheck_newcomers(now, every), "they have just come");
    assert!(watch.recheck_newcomers(now + every, every));
    let asked = watch.unchecked();
    assert_eq!(asked.len(), NEWCOMERS_MAX);
    assert!(!asked.contains(&Hash([1; 32])), "the oldest one waits long");
    for txid in asked {
        watch.checked(txid, Some(PaymentDoubts::default()));
    }
    assert!(!watch.recheck_newcomers(now + every * 3 / 2, every));
    assert!(watch.unchecked().is_empty(), "a hint holds up nobody");
}
