//! TLS links: they take over from CURVE, hide what they carry, and give way when they fail.

use std::sync::Arc;
use std::time::{Duration, Instant};

use bytes::Bytes;
use dctrl_net::gossip::{Gossip, To};
use dctrl_net::limits::FRAME_BYTES_MAX;
use dctrl_net::wake;
use dctrl_net::zap::Domain;

use crate::gossip::{A, B, Node, config, endpoints, open, peer, start, start_with};
use crate::relay::Relay;
use crate::support::{TIMEOUT, eventually, public, secret};

fn has_tls_link(node: &Node) -> bool {
    node.stats().peers[0].tls_link
}

/// Until A has a TLS link to B and all that it sent meanwhile has come.
fn until_tls_link(a: &Node, b: &Node) {
    eventually("there is a lane", || {
        a.send(b"hello");
        let _ = b.inbox.recv_timeout(Duration::from_millis(100));
        has_tls_link(a)
    });
    while b.inbox.recv_timeout(Duration::from_millis(100)).is_ok() {}
}

/// A reaches B by a TLS link through the relay.
fn relayed(unanswered_max: Duration) -> (Node, Node, Relay) {
    let endpoints = endpoints();
    let (mut one, mut other) = (config(A, &endpoints), config(B, &endpoints));
    (one.unanswered_max, other.unanswered_max) = (unanswered_max, unanswered_max);
    let b = start_with(other);
    let relay = Relay::start(&endpoints[1]);
    one.peers = vec![peer(B, &relay.endpoint)];
    let a = start_with(one);
    until_tls_link(&a, &b);
    (a, b, relay)
}

#[test]
fn frames_of_any_length_come_whole_and_in_order_and_nothing_of_them_is_on_the_wire() {
    let (a, b, relay) = relayed(TIMEOUT);
    let words = b"a member's purchase";
    let lengths = [
        1,
        16_379,
        16_380,
        16_381,
        5,
        FRAME_BYTES_MAX,
        FRAME_BYTES_MAX,
        300,
    ];
    let frames = lengths.map(|length| Bytes::from_iter(words.iter().copied().cycle().take(length)));
    frames
        .iter()
        .for_each(|frame| a.gossip.send(To::All, frame));
    frames.iter().for_each(|frame| b.expect(A, frame));
    assert!(has_tls_link(&a));
    let seen = relay.seen();
    assert!(seen.len() > 2 * FRAME_BYTES_MAX);
    assert!(!seen.windows(words.len()).any(|it| it == words));
}

#[test]
fn a_changed_byte_ends_the_tls_link_and_a_new_one_follows() {
    let (a, b, relay) = relayed(TIMEOUT);
    relay.change_a_byte();
    a.send(b"changed");
    eventually("B hangs up", || b.stats().connections.ended() > 0);
    assert!(b.inbox.try_recv().is_err());
    eventually("A dials again", || {
        a.send(b"hello");
        relay.connections() > 2
    });
    until_tls_link(&a, &b);
    a.send(b"whole");
    b.expect(A, b"whole");
}

#[test]
fn a_tls_link_that_swallows_everything_is_given_up() {
    let (a, b, relay) = relayed(Duration::from_millis(900));
    relay.swallow();
    eventually("a message arrives by another connection", || {
        a.send(b"again");
        b.inbox.recv_timeout(Duration::from_millis(50)).is_ok()
    });
    assert!(a.stats().peers[0].lost > 0);
    until_tls_link(&a, &b);
}

#[test]
fn who_is_revoked_or_no_peer_any_more_is_not_heard_on_its_tls_link() {
    let endpoints = endpoints();
    let mut brief = config(B, &endpoints);
    brief.linger = Duration::ZERO;
    let (a, b) = (start(A, &endpoints), start_with(brief));
    until_tls_link(&a, &b);
    b.zap.allowed().revoke(Domain::Gossip, &public(A.0[0]));
    a.send(b"revoked");
    eventually("it is counted", || b.stats().unknown_sender == 1);
    assert!(has_tls_link(&a));
    b.gossip.set_peers(Vec::new()).unwrap();
    eventually("the lane is closed", || !has_tls_link(&a));
    a.send(b"removed");
    eventually("it is counted", || b.stats().unknown_sender == 2);
    assert!(b.inbox.try_recv().is_err());
}

#[test]
fn keys_are_renewed_before_the_next_frame_however_often_that_is_asked() {
    let endpoints = endpoints();
    let b = start(B, &endpoints);
    let relay = Relay::start(&endpoints[1]);
    let mut dialling = config(A, &endpoints);
    dialling.peers = vec![peer(B, &relay.endpoint)];
    let (waker, wake_end) = wake::pair().unwrap();
    let mut a = Gossip::open(dialling, Arc::new(waker), wake_end).unwrap();
    // What one message puts on the wire.
    let pass = |a: &mut Gossip| {
        let before = relay.seen().len();
        a.send(To::All, &Bytes::from_static(b"hello"));
        eventually("it arrives", || {
            a.turn(Duration::ZERO, &mut |_, _| {}).unwrap();
            b.inbox.try_recv().is_ok()
        });
        relay.seen().len() - before
    };
    eventually("there is a lane", || {
        pass(&mut a) > 0 && a.stats().peers[0].tls_link
    });
    let usual = pass(&mut a);
    for _ in 0..3 {
        (0..100).for_each(|_| a.renew_keys());
        // One record of TLS with a KeyUpdate.
        assert_eq!(pass(&mut a), usual + 27);
        assert_eq!(pass(&mut a), usual);
    }
}

#[test]
fn what_has_piled_up_is_taken_some_frames_a_turn_and_none_is_forgotten() {
    let endpoints = endpoints();
    let (waker, wake_end) = wake::pair().unwrap();
    let mut b = Gossip::open(config(B, &endpoints), Arc::new(waker), wake_end).unwrap();
    let a = start(A, &endpoints);
    a.send(b"hello");
    eventually("there is a lane", || {
        b.turn(Duration::ZERO, &mut |_, _| {}).unwrap();
        has_tls_link(&a)
    });
    (0..900).for_each(|_| a.send(b"x"));
    eventually("all is sent", || a.stats().peers[0].sent == 901);
    let mut came = 0;
    while came < 900 {
        let (before, begun) = (came, Instant::now());
        b.turn(TIMEOUT, &mut |_, _| came += 1).unwrap();
        assert!(came - before <= 16 && begun.elapsed() < TIMEOUT);
    }
}

#[test]
fn a_peer_whose_program_knows_no_tls_links_gets_everything_by_curve() {
    let endpoints = endpoints();
    let old = zmq::Context::new().socket(zmq::ROUTER).unwrap();
    old.set_curve_server(true).unwrap();
    old.set_curve_secretkey(&secret(B.0[0])).unwrap();
    old.set_rcvtimeo(TIMEOUT.as_millis() as i32).unwrap();
    old.set_linger(0).unwrap();
    old.bind(&endpoints[1]).unwrap();
    let a = start(A, &endpoints);
    for _ in 0..20 {
        a.send(b"hello");
        let came = old.recv_multipart(0).unwrap();
        assert_eq!(came[1], b"hello");
        old.send_multipart([&came[0][..], b""], 0).unwrap();
    }
    assert!(!has_tls_link(&a));
}

#[test]
fn an_answer_that_waited_while_the_node_was_busy_does_not_count_as_silence() {
    let (endpoints, silence) = (endpoints(), Duration::from_millis(600));
    let (mut dialling, mut listening) = (config(A, &endpoints), config(B, &endpoints));
    (dialling.unanswered_max, listening.unanswered_max) = (silence, silence / 10);
    let b = start_with(listening);
    let mut a = open(dialling).unwrap();
    let deliver = |a: &mut Gossip, message: &'static [u8]| {
        a.send(To::All, &Bytes::from_static(message));
        a.flush();
        while b.inbox.recv_timeout(TIMEOUT).unwrap().1 != message {}
    };
    let stay_busy = |duration| {
        let begun = Instant::now();
        eventually("time passes", || begun.elapsed() > duration);
    };
    eventually("there is a TLS link", || {
        a.send(To::All, &Bytes::from_static(b"hello"));
        a.turn(Duration::ZERO, &mut |_, _| {}).unwrap();
        a.stats().peers[0].tls_link
    });
    let lost = a.stats().peers[0].lost;

    stay_busy(silence / 2);
    deliver(&mut a, b"needs an answer");
    deliver(&mut a, b"is read after that answer was sent");
    stay_busy(silence);
    a.turn(Duration::ZERO, &mut |_, _| {}).unwrap();
    let peer = a.stats().peers[0];
    assert_eq!((peer.tls_link, peer.lost), (true, lost));
}
