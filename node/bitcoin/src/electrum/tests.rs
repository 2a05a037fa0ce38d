//! Claims about a server that behaves as documented.

use std::time::{Duration, Instant};

use super::{fake::Server, *};
use crate::{Backend, Backends, ChainAdaptor, Hint};

const WAIT: Duration = Duration::from_secs(20);

fn script(number: u32) -> Vec<u8> {
    format!("script {number}").into_bytes()
}

fn backends(server: &Server) -> Backends {
    Backends::from(Backend::Electrum(server.config()))
}

fn adaptor(server: &Server) -> ChainAdaptor {
    ChainAdaptor::new(&backends(server)).unwrap()
}

/// The transactions in the server's newest block, once it was heard of.
fn newest(server: &Server, adaptor: &ChainAdaptor) -> Vec<Hash> {
    let height = server.state().height();
    let deadline = Instant::now() + WAIT;
    let tip = loop {
        let tip = adaptor.tip().unwrap();
        if tip.height == height {
            break tip;
        }
        assert!(Instant::now() < deadline, "{tip:?}, not block {height}");
    };
    let block = adaptor.block(tip.height, tip.hash).unwrap();
    block.transactions.iter().map(|one| one.txid).collect()
}

#[test]
fn thousands_of_addresses_stay_within_what_a_session_may_cost() {
    const SCRIPTS: u32 = 3_000;
    const BLOCKS: u32 = 20;
    let server = Server::start();
    let backends = backends(&server);
    let asking = [(); 3].map(|()| ChainAdaptor::new(&backends).unwrap());
    let scripts: Vec<Vec<u8>> = (0..SCRIPTS).map(script).collect();
    for adaptor in &asking {
        adaptor.tip().unwrap();
        adaptor.follow(&scripts).unwrap();
    }
    let paid = server.pay(&scripts[7]);
    for block in 0..BLOCKS {
        server.mine((block == 9).then_some(paid));
        for adaptor in &asking {
            let found = newest(&server, adaptor);
            assert_eq!(found.contains(&paid), block == 9);
            adaptor.follow(&[]).unwrap();
        }
    }
    let state = server.state();
    assert_eq!(state.sessions(), 1, "all effects of a node share one");
    let subscriptions = state.calls["blockchain.scripthash.subscribe"];
    assert!(subscriptions < 5_000, "{subscriptions}");
    assert!(state.dearest() < 2_000.0, "{}", state.dearest());
}

#[test]
fn a_payment_that_the_server_reports_after_its_block_has_that_asked_for_again() {
    let server = Server::start();
    let adaptor = adaptor(&server);
    let all: Vec<Vec<u8>> = (0..200).map(script).collect();
    adaptor.tip().unwrap();
    assert_eq!(adaptor.follow(&all), Ok(None));
    server.state().is_late = true;
    // It is not among the addresses that are asked about at each block.
    let late = server.pay(&script(100));
    server.mine(Some(late));
    assert!(newest(&server, &adaptor).is_empty());
    assert_eq!(adaptor.follow(&[]), Ok(None));
    server.state().announce(late);
    assert_eq!(adaptor.follow(&[]), Ok(Some(1)));
    assert_eq!(newest(&server, &adaptor), [late]);
    assert_eq!(adaptor.follow(&[]), Ok(None), "once");
}

#[test]
fn a_server_that_indexes_is_warming_up_though_it_knows_its_newest_block() {
    let server = Server::start();
    server.state().indexes = true;
    let adaptor = adaptor(&server);
    let said = adaptor.tip();
    assert!(matches!(said, Err(ChainError::WarmingUp(_))), "{said:?}");
    server.state().indexes = false;
    assert_eq!(adaptor.tip().unwrap().height, 0);
}

#[test]
fn a_server_that_claims_more_blocks_than_there_can_be_is_broken() {
    let server = Server::start();
    server.state().claims = Some(u32::MAX);
    let adaptor = adaptor(&server);
    let said = adaptor.tip();
    assert!(
        matches!(said, Err(ChainError::Malformed { .. })),
        "{said:?}"
    );
    assert!(adaptor.hash_at(0).is_ok());
}

#[test]
fn a_refusal_that_repeats_the_transaction_is_reported_without_it() {
    let server = Server::start();
    let adaptor = adaptor(&server);
    let refused = adaptor.broadcast(&[7; 5_000]).unwrap_err().to_string();
    assert!(
        refused.contains("mempool full [") && refused.len() < 200,
        "{refused}"
    );
}

#[test]
fn a_server_that_has_had_enough_is_left_alone() {
    let server = Server::start();
    let adaptor = adaptor(&server);
    adaptor.tip().unwrap();
    let nobodys = |name: u8| adaptor.raw_transaction(Hash([name; 32]), None);
    let limited = (0..=200).find_map(|name| nobodys(name).err());
    let words = limited.unwrap().to_string();
    assert!(words.contains("limits what one client may ask"), "{words}");
    assert!(matches!(adaptor.tip(), Err(ChainError::Unreachable(_))));
    assert_eq!(server.state().sessions(), 1, "it is not connected to again");
}

#[test]
fn notices_are_hints() {
    let server = Server::start();
    let adaptor = adaptor(&server);
    let mut hints = adaptor.hints(&zmq::Context::new()).unwrap().remove(0);
    // A wait may end early.
    let next = |hints: &mut Hints| (0..100).find_map(|_| hints.next(WAIT));
    assert!(matches!(next(&mut hints), Some(Hint::Gap { .. })));
    adaptor.follow(&[script(1)]).unwrap();
    while hints.next(Duration::ZERO).is_some() {}
    server.mine(None);
    assert_eq!(next(&mut hints), Some(Hint::Block));
    while hints.next(Duration::ZERO).is_some() {}
    server.pay(&script(1));
    assert!(matches!(next(&mut hints), Some(Hint::Gap { .. })));
}
