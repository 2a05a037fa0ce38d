//! The indexes that outlast a restart: they are used again if they fit the store, and made anew if not.

use std::{fs, path::PathBuf, sync::Arc};

use dctrl_api::{Access, Indexes, Service};
use dctrl_auth::{Identity, fresh_request_id, token};
use dctrl_host::clock::{self, now_ms};
use dctrl_ledger::query;
use dctrl_proto::action;
use dctrl_proto::v1::{GetPersonalDataRequest, SearchRequest, dctrl_server::Dctrl};
use serde_json::{Value, json};
use tokio::sync::watch;
use tonic::Request;

use crate::support::TestNode;

impl TestNode {
    fn does_as(&self, signer: &Identity, name: &str, payload: Value) {
        let action = action::find(name).unwrap();
        let payload = action.payload_from_json(&payload.to_string()).unwrap();
        let (id, expires_ms) = (fresh_request_id(), now_ms() + 60_000);
        let signed = signer.sign_encoded(&self.cluster, id, expires_ms, action, payload);
        let id = action::action_id(&signed);
        self.take_signed(signed);
        self.certify(self.order());
        let receipt = query::receipt(&self.gateway().store.snapshot(), &id);
        assert_eq!(receipt.unwrap().refusal, None, "{name}");
    }

    /// Olga fills her tab, and buys from a new machine.
    fn sells(&self, number: u8) {
        let (agent, id) = (Identity::from_seed(&[number; 32]), format!("m{number}"));
        let does = |name: &str, payload| self.does_as(&self.operator, name, payload);
        let [key, curve_key] = [agent.public_key(), agent.curve_public()].map(hex::encode);
        let product = json!({"id": id, "name": id, "price": {"price_sats": 10}});
        does("product.set", json!({"product": product}));
        does(
            "machine.set",
            json!({"machine": {"id": id, "enabled": true, "key": key, "curve_key": curve_key}}),
        );
        does(
            "slot.set",
            json!({"machine_id": id, "slot": "A1", "product_id": id, "capacity": 5}),
        );
        does(
            "slot.restock",
            json!({"machine_id": id, "slot": "A1", "added": 5}),
        );
        let beat =
            json!({"machine_id": id, "incarnation": 1, "ready": true, "nonce": "00".repeat(8)});
        self.does_as(&agent, "machine.heartbeat", beat);
        does(
            "vend.quote",
            json!({"machine_id": id, "slot": "A1", "member_id": "olga"}),
        );
    }

    fn index_file(&self) -> PathBuf {
        self.gateway().store.index_folder().join("indexes.sqlite")
    }

    /// Opens the indexes as a node does when it starts.
    fn started(&self) -> Service {
        let mut gateway = self.gateway();
        gateway.indexes = Arc::new(Indexes::of(&gateway.store));
        Service::new(gateway, Access::Public, watch::channel(false).1)
    }

    /// The ids of the sales that the search
    /// finds. Olga's data must have as many.
    async fn sales_after_a_start(&self) -> Vec<String> {
        let service = self.started();
        let search = SearchRequest {
            query: "sale".into(),
            ..SearchRequest::default()
        };
        let found = service
            .search(self.as_olga(search))
            .await
            .unwrap()
            .into_inner();
        assert!(!found.incomplete);
        let asked = GetPersonalDataRequest {
            member_id: "olga".into(),
            ..GetPersonalDataRequest::default()
        };
        let data = service.get_personal_data(self.as_olga(asked)).await;
        let records = data.unwrap().into_inner().records;
        let sales = records.iter().filter(|it| it.topic.starts_with("vend."));
        assert_eq!(sales.count(), found.hits.len());
        Vec::from_iter(found.hits.into_iter().map(|hit| hit.id))
    }

    fn as_olga<T>(&self, message: T) -> Request<T> {
        let token = token::issue(&self.operator, &self.cluster, clock::now());
        let mut request = Request::new(message);
        let shown = format!("Bearer {token}").parse().unwrap();
        request.metadata_mut().insert("authorization", shown);
        request
    }

    /// Leaves a mark in the file, and returns whether it had one already.
    fn has_kept_its_file(&self) -> bool {
        let file = rusqlite::Connection::open(self.index_file()).unwrap();
        file.execute_batch("CREATE TABLE mark (x)").is_err()
    }
}

#[tokio::test]
async fn the_file_is_used_again_and_learns_what_has_happened_since() {
    let node = TestNode::start().await;
    node.sells(50);
    assert_eq!(node.sales_after_a_start().await.len(), 1);
    assert!(!node.has_kept_its_file());
    node.sells(51);
    assert_eq!(node.sales_after_a_start().await.len(), 2);
    assert!(node.has_kept_its_file());
}

#[tokio::test]
async fn a_file_that_is_damaged_or_lacks_deleted_blocks_is_made_anew() {
    let node = TestNode::start().await;
    node.sells(50);
    let first = node.sales_after_a_start().await;
    fs::write(node.index_file(), "no database").unwrap();
    assert_eq!(node.sales_after_a_start().await, first);
    node.sells(51);
    node.sells(52);
    let store = node.gateway().store;
    let newest = store.snapshot().height().unwrap();
    store.prune_blocks(newest).unwrap();
    assert_eq!(node.sales_after_a_start().await.len(), 3);
}

#[tokio::test]
async fn without_the_file_members_are_still_found_and_get_their_data() {
    let node = TestNode::start().await;
    node.sells(50);
    fs::write(node.gateway().store.index_folder(), "no folder").unwrap();
    let (service, query) = (node.started(), "olga".into());
    let search = node.as_olga(SearchRequest {
        query,
        ..SearchRequest::default()
    });
    let found = service.search(search).await.unwrap().into_inner();
    assert!(found.incomplete && found.hits[0].kind == "member");
    let asked = GetPersonalDataRequest {
        member_id: "olga".into(),
        ..GetPersonalDataRequest::default()
    };
    let data = service
        .get_personal_data(node.as_olga(asked))
        .await
        .unwrap();
    assert!(
        data.into_inner()
            .records
            .iter()
            .any(|it| it.topic == "vend.m50")
    );
}

/// As after a restore, when the same heights come again with other blocks.
#[tokio::test]
async fn a_file_of_another_history_is_made_anew() {
    let [one, other] = [TestNode::start().await, TestNode::start().await];
    one.sells(50);
    other.sells(51);
    let own = one.sales_after_a_start().await;
    other.sales_after_a_start().await;
    fs::copy(other.index_file(), one.index_file()).unwrap();
    assert_eq!(one.sales_after_a_start().await, own);
}

#[tokio::test]
async fn blocks_without_news_write_nothing_and_no_name_gets_into_the_file() {
    let node = TestNode::start().await;
    node.sells(50);
    let store = node.gateway().store;
    let indexes = Indexes::of(&store);
    let prepared = || {
        while indexes.prepare(&store, None).unwrap() {}
        let files = fs::read_dir(store.index_folder()).unwrap();
        let mut all = Vec::from_iter(files.map(|it| fs::read(it.unwrap().path()).unwrap()));
        all.sort();
        all.concat()
    };
    let before = prepared();
    node.certify(node.order());
    assert_eq!(prepared(), before);
    let text = String::from_utf8_lossy(&before);
    assert!(text.contains("vend.m50") && !text.contains("Olga"));
}
