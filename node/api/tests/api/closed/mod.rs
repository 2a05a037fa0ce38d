//! A node that shows records only to whom they concern.

use std::time::Duration;

use dctrl_auth::{Identity, token};
use dctrl_host::clock;
use dctrl_proto::{
    member_key::key_proof_bytes,
    status::from_status,
    v1::{
        BusBody, BusFrame, FollowRequest, GetBlockRequest, GetCallerRequest, GetStatusRequest,
        KeyAdd, KeyLimits, ListRequest, Member, MemberKey, MemberSet, MemberStatus, Product,
        ProductSet, RefusalCode, Site, SiteSet, bus_body::Event, product::Price,
    },
};
use prost::Message;

use crate::support::{Shown, TestNode};

const SECOND: Duration = Duration::from_secs(1);

/// A closed node whose second block brings a product and two members, and their keys.
async fn with_members() -> (TestNode, Identity, Identity) {
    let node = TestNode::start_as(true).await;
    let product = Product {
        id: "mate".to_owned(),
        name: "Club-Mate".to_owned(),
        price: Some(Price::PriceSats(1500)),
        ..Product::default()
    };
    node.take(&ProductSet {
        product: Some(product),
        ..ProductSet::default()
    });
    let member = |id: &str| {
        let identity = Identity::generate().unwrap();
        let member = Member {
            id: id.into(),
            name: id.to_owned(),
            key: identity.public_key().to_vec(),
            roles: vec!["member".to_owned()],
            status: MemberStatus::Active.into(),
            keys: Vec::new(),
        };
        node.take(&MemberSet {
            home_site_id: "".into(),
            member: Some(member),
            keep_name: false,
        });
        identity
    };
    let (alice, bob) = (member("alice"), member("bob"));
    let height = node.order();
    node.certify(height);
    (node, alice, bob)
}

async fn shown(node: &TestNode, identity: &Identity) -> Shown {
    let token = token::issue(identity, &node.cluster, clock::now());
    node.client_with(token).await
}

/// What a frame of the block is about.
fn about(frame: &BusFrame) -> String {
    let body = BusBody::decode(frame.body.as_slice()).unwrap();
    match body.event.unwrap() {
        Event::Member(changed) => changed.member.unwrap().id.into(),
        _ => body.topic,
    }
}

#[tokio::test]
async fn a_stream_has_what_concerns_who_follows() {
    let (node, alice, _) = with_members().await;
    let all = FollowRequest::default();
    let mut stranger = node.client().await;
    let mut strangers = stranger.follow(all.clone()).await.unwrap().into_inner();
    let mut alices = shown(&node, &alice).await.follow(all.clone()).await;
    let alices = alices.as_mut().unwrap().get_mut();
    let mut olgas = shown(&node, &node.operator).await.follow(all).await;
    let olgas = olgas.as_mut().unwrap().get_mut();
    for (frames, expected) in [
        (&mut strangers, &["product", "block"][..]),
        (alices, &["product", "alice", "block"]),
        (olgas, &["product", "alice", "bob", "block"]),
    ] {
        for about_what in expected {
            let frame = frames.message().await.unwrap().unwrap();
            assert_eq!(about(&frame), *about_what);
        }
    }
    let members = FollowRequest {
        topics: vec!["member".to_owned()],
        ..FollowRequest::default()
    };
    let refused = stranger.follow(members).await.unwrap_err();
    assert_eq!(from_status(&refused).unwrap().rule, "reader.unknown");
}

#[tokio::test]
async fn a_stream_ends_with_its_token() {
    let (node, alice, _) = with_members().await;
    // Good for 15 minutes, and one more for clocks that differ.
    let long_ago = clock::now() - Duration::from_secs(16 * 60) + 2 * SECOND;
    let token = token::issue(&alice, &node.cluster, long_ago);
    let mut client = node.client_with(token).await;
    let stream = client.follow(FollowRequest::default()).await;
    let mut stream = stream.unwrap().into_inner();
    let end = loop {
        match stream.message().await {
            Ok(frame) => assert!(frame.is_some(), "it ends without a word"),
            Err(status) => break status,
        }
    };
    assert_eq!(from_status(&end).unwrap().rule, "token.expired");
}

#[tokio::test]
async fn alerts_members_and_the_ids_of_actions_are_hidden_from_others() {
    let (node, alice, bob) = with_members().await;
    let stranger = node.client().await;
    let refused = stranger.clone().list_members(ListRequest::default()).await;
    let refused = refused.unwrap_err();
    assert_eq!(from_status(&refused).unwrap().rule, "reader.unknown");
    let status = stranger.clone().get_status(GetStatusRequest {}).await;
    assert!(status.unwrap().into_inner().alerts.is_empty());
    let block = GetBlockRequest { height: 1 };
    let found = stranger.clone().get_block(block).await.unwrap();
    assert!(found.into_inner().action_ids.is_empty());

    for (identity, sees) in [
        (&alice, &["alice"][..]),
        (&bob, &["bob"]),
        (&node.operator, &["alice", "bob", "olga"]),
    ] {
        let mut client = shown(&node, identity).await;
        let list = client.list_members(ListRequest::default()).await.unwrap();
        let ids = list.into_inner().members.into_iter().map(|one| one.id);
        assert_eq!(ids.collect::<Vec<_>>(), sees);
        let is_officer = sees.len() > 1;
        let status = client.get_status(GetStatusRequest {}).await.unwrap();
        assert_eq!(!status.into_inner().alerts.is_empty(), is_officer);
        let found = client.get_block(block).await.unwrap().into_inner();
        assert_eq!(found.action_ids.len(), if is_officer { 3 } else { 0 });
    }
}

#[tokio::test]
async fn the_callers_sites_follow_each_block_through_the_stores_cache() {
    let node = TestNode::start_as(true).await;
    let mut operator = shown(&node, &node.operator).await;
    let mut expected = Vec::new();
    for (id, parent) in [("hall", ""), ("shop", "hall"), ("tent", "shop")] {
        let site = Site {
            id: id.into(),
            name: id.to_owned(),
            parent: parent.into(),
            ..Site::default()
        };
        node.take(&SiteSet { site: Some(site) });
        node.order();
        expected.push(id);
        let caller = operator.get_caller(GetCallerRequest::default()).await;
        let sites = caller.unwrap().into_inner().sites;
        let ids: Vec<&str> = sites.iter().map(|row| row.site_id.as_str()).collect();
        assert_eq!(ids, expected);
    }
}

#[tokio::test]
async fn a_token_for_one_node_counts_nowhere_else() {
    let (node, alice, _) = with_members().await;
    let own = node.gateway().identity;
    let (key, name) = (hex::encode(&own.key), own.name.as_str());
    for (name, host, is_accepted) in [
        (name, "api.example.org", true),
        (name, "192.0.2.1", true),
        (&key, "", true),
        ("node-3", "", false),
        ("", "", false),
        // Another node has given this one's name as its own.
        (name, "192.0.2.3", false),
    ] {
        let token = token::for_each_node(&alice, node.cluster, clock::now)(name, host);
        let answer = node
            .client_with(token)
            .await
            .get_caller(GetCallerRequest::default())
            .await;
        let rule = answer.err().map(|it| from_status(&it).unwrap().rule);
        assert_eq!(
            rule.as_deref(),
            (!is_accepted).then_some("token.node"),
            "{name} at {host}"
        );
    }
}

#[tokio::test]
async fn a_key_expires_even_if_no_block_has_come_since() {
    let node = TestNode::start_as(true).await;
    let (phone, then_ms) = (Identity::generate().unwrap(), clock::now_ms());
    let add = KeyAdd {
        key: Some(MemberKey {
            key: phone.public_key().to_vec(),
            limits: Some(KeyLimits {
                expires_at_ms: then_ms + 1,
                ..KeyLimits::default()
            }),
            ..MemberKey::default()
        }),
        proof: phone
            .sign(&key_proof_bytes(&node.cluster, &"olga".into()))
            .to_vec(),
    };
    node.take(&add);
    node.certify(node.order_at(then_ms));
    dctrl_ledger::query::caller(&node.gateway().store.snapshot(), &phone.public_key()).unwrap();
    while clock::now_ms() <= then_ms {
        tokio::task::yield_now().await;
    }
    let answer = shown(&node, &phone)
        .await
        .get_caller(GetCallerRequest::default())
        .await;
    assert_eq!(
        from_status(&answer.unwrap_err()).unwrap().code(),
        RefusalCode::Unauth
    );
}
