//! Events that are longer than one message part.

use dctrl_proto::v1::GetFacts;

use super::*;

const TOPIC: &str = "machine.m1.order";

fn long() -> Event {
    says(&"x".repeat(1_200_000))
}

#[test]
fn a_long_event_and_those_after_it_arrive_although_one_node_stalls() {
    let fake = federation();
    let vice = Vice {
        pretends_too_long: true,
        ..Vice::default()
    };
    fake.corrupt(0, vice);
    fake.commit(1_000, vec![(TOPIC.to_owned(), long())]);
    block(&fake, &[TOPIC]);
    for nodes in [&[1][..], &[0, 1, 2, 3]] {
        let mut follower = follower(&fake, nodes, &[TOPIC], Position::default());
        let frames = take(&mut follower, 2);
        assert_each_once_in_order(&frames);
        assert!(frames[0].body.event == Some(long()));
    }
}

#[test]
fn a_page_with_a_long_record_is_read() {
    let fake = federation();
    let record = BusBody {
        event: Some(long()),
        ..BusBody::default()
    };
    fake.set_records(1, vec![record.clone()]);
    let secret = Identity::generate().unwrap().curve_secret();
    let rpc = RpcClient::connect(zmq::Context::new(), &fake.federation, &[0], secret);
    let page = rpc.facts(&GetFacts::default(), DEADLINE).unwrap();
    assert!(page.events == [record]);
}
