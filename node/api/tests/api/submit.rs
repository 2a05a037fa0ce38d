//! Submitting actions: their stages, repetitions and refusals.

use dctrl_proto::{
    status::from_status,
    v1::{
        GetActionRequest, GetBlockRequest, GetVendRequest, ListRequest, RefusalCode, Stage,
        SubmitRequest,
    },
};
use tonic::Code;

use crate::{submit, support::TestNode};

#[tokio::test]
async fn final_is_not_said_before_the_certificate_is_here() {
    let node = TestNode::start().await;
    let mut client = node.client().await;
    let action = node.product("mate");
    let id = dctrl_proto::action::action_id(&action).to_vec();
    let mut other = client.clone();
    let waiting = tokio::spawn(async move { other.submit(submit(action, Stage::Final, 0)).await });
    node.submitted(1).await;
    let height = node.order();

    let poll = |wait_for: Stage, timeout_ms| GetActionRequest {
        action_id: id.clone(),
        wait_for: wait_for.into(),
        timeout_ms,
        ..GetActionRequest::default()
    };
    let now = client
        .get_action(poll(Stage::Ordered, 0))
        .await
        .unwrap()
        .into_inner();
    assert_eq!(now.stage(), Stage::Ordered);
    let late = client.get_action(poll(Stage::Final, 50)).await.unwrap_err();
    assert_eq!(late.code(), Code::DeadlineExceeded);
    assert!(
        late.message().contains("ORDERED at height 1"),
        "{}",
        late.message()
    );
    assert!(!waiting.is_finished());

    node.certify(height);
    let done = waiting.await.unwrap().unwrap().into_inner();
    assert_eq!(done.stage(), Stage::Final);
    assert_eq!(done.receipt.unwrap().height, height);
}

#[tokio::test]
async fn a_resubmitted_action_gives_the_same_receipt_and_no_second_effect() {
    let node = TestNode::start().await;
    let mut client = node.client().await;
    let action = node.product("mate");
    client
        .submit(submit(action.clone(), Stage::Received, 0))
        .await
        .unwrap();
    node.certify(node.order());
    for _ in 0..2 {
        let again = client
            .submit(submit(action.clone(), Stage::Final, 0))
            .await
            .unwrap();
        assert_eq!(again.into_inner().receipt.unwrap().height, 1);
    }
    let products = client
        .list_products(ListRequest::default())
        .await
        .unwrap()
        .into_inner();
    assert_eq!(products.products[0].version, 1);
}

#[tokio::test]
async fn following_actions_are_taken_in_their_order_up_to_the_first_refusal() {
    let node = TestNode::start().await;
    let mut client = node.client().await;
    let [first, second, third, mut forged, last] =
        ["a", "b", "c", "d", "e"].map(|id| node.product(id));
    forged.signature[0] ^= 1;
    let with = |first: &dctrl_proto::v1::SignedAction, following| SubmitRequest {
        following,
        ..submit(first.clone(), Stage::Received, 0)
    };
    let too_many = client.submit(with(&first, vec![last.clone(); 101])).await;
    assert_eq!(
        from_status(&too_many.unwrap_err()).unwrap().rule,
        "submit.following"
    );
    client
        .submit(with(&forged, vec![last.clone()]))
        .await
        .unwrap_err();
    let reply = client.submit(with(
        &first,
        vec![second.clone(), third.clone(), forged, last],
    ));
    assert_eq!(reply.await.unwrap().into_inner().following_taken, 2);
    let height = node.order();
    let block = client.get_block(GetBlockRequest { height }).await.unwrap();
    let ids = [first, second, third].map(|it| dctrl_proto::action::action_id(&it).to_vec());
    assert_eq!(block.into_inner().action_ids, ids);
}

#[tokio::test]
async fn a_refusal_reaches_the_client_with_code_rule_and_field() {
    let node = TestNode::start().await;
    let mut client = node.client().await;
    let mut forged = node.product("mate");
    forged.signature[0] ^= 1;
    let status = client
        .submit(submit(forged, Stage::Final, 0))
        .await
        .unwrap_err();
    let refusal = from_status(&status).unwrap();
    assert_eq!(refusal.code(), RefusalCode::Unauth);
    assert!(!refusal.rule.is_empty());
    assert_eq!(status.message(), refusal.to_string());

    let none = client.submit(SubmitRequest::default()).await.unwrap_err();
    assert_eq!(from_status(&none).unwrap().field, "action");
    let unknown = GetVendRequest {
        id: "nope".to_owned(),
    };
    assert_eq!(
        client.get_vend(unknown).await.unwrap_err().code(),
        Code::NotFound
    );
    let unheard = GetActionRequest {
        action_id: vec![7; 32],
        ..GetActionRequest::default()
    };
    assert_eq!(
        client.get_action(unheard).await.unwrap_err().code(),
        Code::NotFound
    );
    let short = GetActionRequest {
        action_id: vec![7; 31],
        ..GetActionRequest::default()
    };
    assert_eq!(
        client.get_action(short).await.unwrap_err().code(),
        Code::InvalidArgument
    );
    let far = GetBlockRequest { height: u64::MAX };
    assert_eq!(
        client.get_block(far).await.unwrap_err().code(),
        Code::NotFound
    );
    let many = ListRequest {
        limit: 1001,
        ..ListRequest::default()
    };
    assert_eq!(
        client.list_vends(many).await.unwrap_err().code(),
        Code::InvalidArgument
    );
}
