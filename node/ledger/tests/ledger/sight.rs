//! No buyer is asked for bitcoin while too few voters would notice the payment.

use dctrl_proto::v1::{ChainSight, VendState};

use crate::common::Federation;
use crate::common::nodes::{ALPHA, BRAVO, CHARLIE, DELTA, ECHO, replace, rule};
use crate::standbys::with_standbys;
use crate::tabs::{buy, cash};

const BLIND: ChainSight = ChainSight { is_blind: true };

#[test]
fn no_address_is_quoted_while_fewer_than_a_quorum_see_bitcoin_and_the_tab_goes_on() {
    let mut all = Federation::new();
    cash(&mut all, "alice", 2_000).unwrap();
    all.submit(ALPHA, &BLIND).unwrap();
    assert_ne!(all.quote().address, "", "one of four stops nothing");
    all.submit(BRAVO, &BLIND).unwrap();
    assert_eq!(rule(all.try_quote("A1")), "wallet.unwatched");
    let vend = buy(&mut all).unwrap();
    assert_eq!((&*vend.address, vend.state()), ("", VendState::Dispatched));
    all.submit(ALPHA, &ChainSight { is_blind: false }).unwrap();
    assert_ne!(all.quote().address, "");
}

#[test]
fn only_the_sight_of_the_present_voters_counts() {
    let mut all = with_standbys(1, &[ECHO]);
    assert_eq!(rule(all.submit(ECHO, &BLIND)), "node.standby");
    all.submit(ALPHA, &BLIND).unwrap();
    all.report_ready(ECHO).unwrap();
    assert_eq!(rule(all.try_quote("A1")), "wallet.unwatched");

    let mut all = Federation::new();
    for seed in [CHARLIE, DELTA] {
        all.submit(seed, &BLIND).unwrap();
    }
    all.decide(replace(DELTA, ECHO), &[ALPHA, BRAVO, CHARLIE]);
    assert_ne!(all.quote().address, "");
}
