//! An inbox after a long time.

use dctrl_auth::{fresh_request_id, token};
use dctrl_host::clock::{self, now_ms};
use dctrl_proto::{
    status::from_status,
    v1::{InboxItem, InboxRequest, Member, MemberSet, MemberStatus, bus_body::Event},
};

use crate::support::{Shown, TestNode};

const HOUR_MS: u64 = 3_600_000;

async fn olga(node: &TestNode) -> Shown {
    node.client_with(token::issue(&node.operator, &node.cluster, clock::now()))
        .await
}

async fn waiting(client: &mut Shown, after: &str) -> Vec<InboxItem> {
    let asked = InboxRequest {
        after: after.into(),
        until_caught_up: true,
        ..InboxRequest::default()
    };
    let (mut items, mut all) = (client.inbox(asked).await.unwrap().into_inner(), Vec::new());
    while let Some(item) = items.message().await.unwrap() {
        all.push(item);
    }
    all
}

fn names(items: &[InboxItem]) -> Vec<u64> {
    let name = |item: &InboxItem| match item.told.clone()?.event? {
        Event::Member(it) => it.member?.name.parse().ok(),
        _ => None,
    };
    items.iter().filter_map(name).collect()
}

/// Each hour Olga's record changes, with the hour as her name, and every tenth hour another's.
fn a_month(node: &TestNode) {
    let begun_ms = now_ms();
    for hour in 0..744 {
        let time_ms = begun_ms + hour * HOUR_MS;
        let (id, key, role) = match hour % 10 {
            9 => ("otto", vec![7; 32], "member"),
            _ => ("olga", node.operator.public_key().to_vec(), "operator"),
        };
        let member = Member {
            id: id.into(),
            name: hour.to_string(),
            key,
            roles: vec![role.into()],
            status: MemberStatus::Active.into(),
            keys: Vec::new(),
        };
        node.take_signed(node.operator.sign_action(
            &node.cluster,
            fresh_request_id(),
            time_ms + 60_000,
            &MemberSet {
                home_site_id: "".into(),
                member: Some(member),
                keep_name: false,
            },
        ));
        node.certify(node.order_at(time_ms));
    }
}

#[tokio::test]
async fn after_a_month_all_comes_once_and_in_order_and_what_is_forgotten_is_said() {
    let node = TestNode::start_as(true).await;
    let mut client = olga(&node).await;
    let left = waiting(&mut client, "now").await;
    assert_eq!((left.len(), left[0].caught_up), (1, true));
    a_month(&node);
    let own: Vec<u64> = (0..744).filter(|hour| hour % 10 != 9).collect();
    let all = waiting(&mut client, &left[0].cursor).await;
    assert_eq!((names(&all), all.len()), (own.clone(), own.len() + 1));
    assert!(all.last().unwrap().caught_up);
    assert_eq!(
        names(&waiting(&mut client, &all[99].cursor).await),
        own[100..],
        "another device"
    );

    node.gateway().store.prune_blocks(501).unwrap();
    let rest = waiting(&mut client, &left[0].cursor).await;
    assert_eq!(
        (rest[0].lost_until_height, names(&rest)),
        (500, own[450..].to_vec())
    );
    assert_eq!(
        waiting(&mut client, "500.0").await[0].lost_until_height,
        500,
        "half of a block"
    );
    assert_eq!(waiting(&mut client, "500").await[0].lost_until_height, 0);
}

#[tokio::test]
async fn what_is_wrong_with_a_request_is_named_and_devices_are_counted() {
    let node = TestNode::start().await;
    let mut client = olga(&node).await;
    let rule = |status| from_status(&status).unwrap().rule;
    let plain = InboxRequest::default;
    assert_eq!(
        rule(node.client().await.inbox(plain()).await.unwrap_err()),
        "reader.unknown"
    );
    for (asked, expected) in [
        (
            InboxRequest {
                after: "yesterday".into(),
                ..plain()
            },
            "inbox.cursor",
        ),
        (
            InboxRequest {
                topics: vec!["ta*".into()],
                ..plain()
            },
            "topic.pattern",
        ),
        (
            InboxRequest {
                site_id: "a".into(),
                machine_id: "b".into(),
                ..plain()
            },
            "inbox.owner",
        ),
    ] {
        assert_eq!(rule(client.inbox(asked).await.unwrap_err()), expected);
    }
    let mut open = Vec::new();
    for _ in 0..16 {
        open.push(client.inbox(plain()).await.unwrap());
    }
    assert_eq!(
        rule(client.inbox(plain()).await.unwrap_err()),
        "inbox.streams"
    );
    open.pop();
    while client.inbox(plain()).await.is_err() {}
}
