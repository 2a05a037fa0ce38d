//! Fan-out, the last-value cache, and who may subscribe.

use bytes::Bytes;
use dctrl_net::bus::{Bus, BusConfig};
use dctrl_net::limits::FRAME_BYTES_MAX;
use dctrl_net::zap::{Domain, Zap};
use dctrl_proto::topic;
use dctrl_proto::v1::{DoorReply, Refusal, TipHint};
use prost::Message;
use zmq::{Context, Socket};

use crate::support::{client, eventually, free_endpoint, public, secret, throw_garbage, zap};

const NODE: u8 = 1;
const ALICE: u8 = 2;
const BOB: u8 = 3;

fn start(zap: &Zap) -> Bus {
    start_at(zap, "tcp://127.0.0.1:*", "tcp://127.0.0.1:*")
}

fn start_at(zap: &Zap, listen: &str, rpc_listen: &str) -> Bus {
    let config = BusConfig {
        zap: zap.clone(),
        listen: listen.to_owned(),
        rpc_listen: rpc_listen.to_owned(),
        curve_secret: secret(NODE),
    };
    Bus::start(config, Box::new(|_, _| DoorReply::default())).unwrap()
}

/// Subscribes and waits until the bus has taken it.
fn subscribe(bus: &Bus, me: u8, subscriptions: &[&str]) -> Socket {
    let socket = client(zmq::SUB, me, NODE);
    for subscription in subscriptions {
        socket
            .set_subscribe(&topic::wire_subscription(subscription))
            .unwrap();
    }
    let expected = bus.stats().publish.subscriptions + subscriptions.len() as u64;
    socket.connect(bus.endpoint()).unwrap();
    eventually("subscribed", || {
        bus.stats().publish.subscriptions >= expected
    });
    socket
}

/// libzmq subscribes again after a reconnection when the subscriber next
/// polls its socket.
fn await_return(subscriber: &Socket, mut subscribed: impl FnMut() -> bool) {
    eventually("the subscriber is back", || {
        subscriber.poll(zmq::POLLIN, 1).unwrap();
        subscribed()
    });
}

fn publish(bus: &Bus, topic: &str, frame: &'static str) {
    bus.publish(topic, Bytes::from_static(frame.as_bytes()));
}

fn next(socket: &Socket) -> (String, String) {
    let parts = socket.recv_multipart(0).unwrap();
    let [name, frame] = parts.as_slice() else {
        panic!("{} parts", parts.len());
    };
    let name = name.strip_suffix(b"\0").unwrap();
    let text = |bytes: &[u8]| String::from_utf8(bytes.to_vec()).unwrap();
    (text(name), text(frame))
}

fn pair(topic: &str, frame: &str) -> (String, String) {
    (topic.to_owned(), frame.to_owned())
}

#[test]
fn a_subscriber_gets_whole_topics_only() {
    let zap = zap(&[ALICE, BOB]);
    let bus = start(&zap);
    let exact = subscribe(&bus, ALICE, &["machine.m1.order"]);
    let prefix = subscribe(&bus, BOB, &["machine.m1."]);
    publish(&bus, "machine.m10.order", "not yours");
    publish(&bus, "machine.m1.orders", "not yours either");
    publish(&bus, "machine.m1.order", "dispense");
    assert_eq!(next(&exact), pair("machine.m1.order", "dispense"));
    assert_eq!(next(&prefix), pair("machine.m1.orders", "not yours either"));
    assert_eq!(next(&prefix), pair("machine.m1.order", "dispense"));
}

#[test]
fn whoever_subscribes_gets_the_last_value_of_state_topics() {
    let zap = zap(&[ALICE]);
    let bus = start(&zap);
    publish(&bus, "price.EUR", "old");
    publish(&bus, "price.EUR", "new");
    publish(&bus, "vend.m1", "an event, not a state");
    eventually("published", || bus.stats().publish.published == 3);
    let alice = subscribe(&bus, ALICE, &["price.", "vend.m1"]);
    assert_eq!(next(&alice), pair("price.EUR", "new"));
    publish(&bus, "vend.m1", "live");
    assert_eq!(next(&alice), pair("vend.m1", "live"));
}

#[test]
fn the_tip_hint_names_the_final_height() {
    let zap = zap(&[ALICE]);
    let bus = start(&zap);
    let alice = subscribe(&bus, ALICE, &[topic::TIP_HINT]);
    bus.tip_hint(42, None);
    let parts = alice.recv_multipart(0).unwrap();
    assert_eq!(parts[0], topic::wire(topic::TIP_HINT));
    assert_eq!(TipHint::decode(&*parts[1]).unwrap().final_height, 42);
}

#[test]
fn neither_an_unknown_key_nor_a_plain_socket_gets_a_frame() {
    let zap = zap(&[ALICE]);
    let bus = start(&zap);
    let stranger = client(zmq::SUB, 99, NODE);
    let plain = Context::new().socket(zmq::SUB).unwrap();
    for socket in [&stranger, &plain] {
        socket.set_subscribe(b"").unwrap();
        socket.connect(bus.endpoint()).unwrap();
    }
    eventually("both are refused", || {
        let seen = bus.stats().publish.connections;
        // Whichever side notices first that the handshake cannot work hangs up.
        let plain_refused = seen.handshake_protocol + seen.handshake_other > 0;
        zap.allowed().refused().unknown_key > 0 && plain_refused
    });
    let alice = subscribe(&bus, ALICE, &["block"]);
    publish(&bus, "block", "for the known");
    assert_eq!(next(&alice), pair("block", "for the known"));
    for socket in [&stranger, &plain] {
        assert_eq!(socket.recv_bytes(zmq::DONTWAIT), Err(zmq::Error::EAGAIN));
    }
    assert_eq!(bus.stats().publish.subscriptions, 1);
}

#[test]
fn a_key_that_is_refused_and_then_allowed_comes_in_by_itself() {
    let zap = zap(&[]);
    let bus = start(&zap);
    let alice = client(zmq::SUB, ALICE, NODE);
    alice
        .set_subscribe(&topic::wire_subscription("block"))
        .unwrap();
    alice.connect(bus.endpoint()).unwrap();
    eventually("alice is refused", || {
        zap.allowed().refused().unknown_key > 0
    });
    zap.allowed().allow(Domain::Bus, public(ALICE)).unwrap();
    await_return(&alice, || bus.stats().publish.subscriptions >= 1);
    publish(&bus, "block", "for the new machine");
    assert_eq!(next(&alice), pair("block", "for the new machine"));
}

#[test]
fn a_revoked_subscriber_is_cut_and_the_others_stay() {
    let zap = zap(&[ALICE, BOB]);
    let bus = start(&zap);
    let alice = subscribe(&bus, ALICE, &["vend."]);
    let bob = subscribe(&bus, BOB, &["vend."]);
    zap.allowed().revoke(Domain::Bus, &public(BOB));
    eventually("bob is refused", || zap.allowed().refused().unknown_key > 0);
    publish(&bus, "vend.m1", "for members");
    assert_eq!(next(&alice), pair("vend.m1", "for members"));
    assert_eq!(bob.recv_bytes(zmq::DONTWAIT), Err(zmq::Error::EAGAIN));
    assert_eq!(bus.stats().publish.subscriptions, 2);
}

#[test]
fn a_subscriber_whose_topics_change_returns_with_the_new_ones_and_the_others_stay() {
    let zap = zap(&[]);
    let allow = |bobs: &str| {
        let keys = [(ALICE, "vend."), (BOB, bobs)];
        let keys = keys.map(|(who, topic)| (public(who), [topic.to_owned()].into()));
        zap.allowed().replace(Domain::Bus, keys.into()).unwrap();
    };
    allow("vend.m1");
    let bus = start(&zap);
    let [alice, bob] = [ALICE, BOB].map(|who| subscribe(&bus, who, &["vend."]));
    allow("vend.m2");
    await_return(&bob, || bus.stats().publish.subscriptions >= 3);
    publish(&bus, "vend.m1", "no longer bob's");
    publish(&bus, "vend.m2", "now bob's");
    assert_eq!(next(&bob), pair("vend.m2", "now bob's"));
    assert_eq!(next(&alice), pair("vend.m1", "no longer bob's"));
    assert_eq!(bus.stats().publish.subscriptions, 3);
}

#[test]
fn a_subscriber_has_exactly_its_topics_and_is_told_what_it_may_not_have() {
    let zap = zap(&[BOB]);
    let grants = ["price.", "vend.m1"].map(str::to_owned);
    let everything = [String::new()];
    let keys = [
        (public(ALICE), grants.into_iter().collect()),
        (public(BOB), everything.into_iter().collect()),
    ];
    zap.allowed().replace(Domain::Bus, keys.into()).unwrap();
    let bus = start(&zap);
    let bob = subscribe(&bus, BOB, &["tab", "price.", "vend."]);
    let alice = subscribe(&bus, ALICE, &["tab", ""]);
    let (own, refusal) = {
        let mut parts = alice.recv_multipart(0).unwrap().into_iter();
        (parts.next().unwrap(), parts.next().unwrap())
    };
    assert_eq!(own, topic::wire(&topic::own(&public(ALICE))));
    let refusal = Refusal::decode(&*refusal).unwrap();
    assert_eq!(refusal.rule, "topic.denied");
    assert!(refusal.message.contains("\"tab\""), "{refusal}");
    assert_eq!(bus.stats().publish.refused, 1);
    for (name, frame) in [
        ("tab", "bob's balance"),
        ("vend.m10", "another machine's"),
        ("price.EUR", "everybody's"),
        ("vend.m1", "alice's"),
    ] {
        publish(&bus, name, frame);
    }
    assert_eq!(next(&alice), pair("price.EUR", "everybody's"));
    assert_eq!(next(&alice), pair("vend.m1", "alice's"));
    assert_eq!(next(&bob), pair("tab", "bob's balance"));
    assert_eq!(next(&bob), pair("vend.m10", "another machine's"));
    // Whoever gives a topic up has it no longer, and the others go on.
    bob.set_unsubscribe(&topic::wire_subscription("price."))
        .unwrap();
    bob.set_subscribe(&topic::wire_subscription("block"))
        .unwrap();
    eventually("given up", || bus.stats().publish.subscriptions == 6);
    publish(&bus, "price.EUR", "new");
    publish(&bus, "block", "1");
    assert_eq!(next(&alice), pair("price.EUR", "new"));
    assert_eq!(next(&bob), pair("vend.m1", "alice's"));
    assert_eq!(next(&bob), pair("block", "1"));
}

#[test]
fn who_sends_what_is_no_subscription_is_cut_off_and_gets_nothing_of_others() {
    let zap = zap(&[BOB]);
    let grants = [String::from("price.")];
    let keys = [
        (public(ALICE), grants.into_iter().collect()),
        (public(BOB), [String::new()].into_iter().collect()),
    ];
    zap.allowed().replace(Domain::Bus, keys.into()).unwrap();
    let bus = start(&zap);
    let earlier = subscribe(&bus, BOB, &["tab"]);
    // An XSUB may send anything.
    let alice = client(zmq::XSUB, ALICE, NODE);
    alice.connect(bus.endpoint()).unwrap();
    for message in [&b"\x02nonsense"[..], b"\x01price."] {
        eventually("sent", || alice.send(message, zmq::DONTWAIT).is_ok());
    }
    eventually("alice is shut out", || {
        zap.allowed().refused().unknown_key > 0
    });
    let bob = subscribe(&bus, BOB, &["tab"]);
    publish(&bus, "tab", "bob's balance");
    assert_eq!(next(&bob), pair("tab", "bob's balance"));
    assert_eq!(next(&earlier), pair("tab", "bob's balance"));
    assert_eq!(alice.recv_bytes(zmq::DONTWAIT), Err(zmq::Error::EAGAIN));
    assert_eq!(bus.stats().publish.malformed, 1);
}

#[test]
fn a_subscriber_of_its_own_topic_is_notified_of_refusals_there() {
    let zap = zap(&[]);
    let keys = [(
        public(ALICE),
        [String::from("price.")].into_iter().collect(),
    )];
    zap.allowed().replace(Domain::Bus, keys.into()).unwrap();
    let bus = start(&zap);
    let own = topic::own(&public(ALICE));
    let alice = subscribe(&bus, ALICE, &[&own, "tab"]);
    let notice = alice.recv_multipart(0).unwrap();
    let refusal = Refusal::decode(&*notice[1]).unwrap();
    assert!(refusal.message.contains("\"tab\""), "{refusal}");
    assert_eq!(bus.stats().publish.refused, 1);
}

#[test]
fn frames_that_no_subscriber_would_accept_are_refused() {
    let zap = zap(&[]);
    let bus = start(&zap);
    bus.publish("block", Bytes::from(vec![0; FRAME_BYTES_MAX + 1]));
    publish(&bus, "", "no topic");
    publish(&bus, "a\0b", "two topics in one");
    publish(&bus, &"x".repeat(topic::TOPIC_BYTES_MAX + 1), "long topic");
    assert_eq!(bus.stats().publish.unsendable, 4);
}

#[test]
fn garbage_on_either_port_leaves_the_bus_alive() {
    let zap = zap(&[ALICE]);
    let bus = start(&zap);
    throw_garbage(bus.endpoint());
    throw_garbage(bus.rpc_endpoint());
    let alice = subscribe(&bus, ALICE, &["block"]);
    publish(&bus, "block", "alive");
    assert_eq!(next(&alice), pair("block", "alive"));
}

#[test]
fn a_stopped_bus_starts_again_on_the_same_ports() {
    let zap = zap(&[ALICE]);
    // Nobody else takes these while nobody listens there.
    let (listen, rpc_listen) = (free_endpoint(), free_endpoint());
    let first = start_at(&zap, &listen, &rpc_listen);
    let alice = subscribe(&first, ALICE, &["block"]);
    first.stop();
    let second = start_at(&zap, &listen, &rpc_listen);
    assert_eq!(second.endpoint(), listen);
    await_return(&alice, || second.stats().publish.subscriptions == 1);
    publish(&second, "block", "again");
    assert_eq!(next(&alice), pair("block", "again"));
}
