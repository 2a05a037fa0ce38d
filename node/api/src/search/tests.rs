//! Tests search on the real ledger. Olga runs the hall, where Alice is a member and Stefan is
//! staff. Otto has no home site.

use dctrl_auth::{Identity, fresh_request_id};
use dctrl_ledger::{BlockInput, MemoryState, records};
use dctrl_proto::{
    action,
    genesis::{cluster_id, simulated_chain_genesis},
    v1::{BusBody, Genesis},
};
use prost::Message;
use serde_json::{Value, json};

use super::*;

fn without_keys(state: &MemoryState) -> Decryptor<'_> {
    Decryptor::new(state, None, Viewer::default())
}

const START_MS: u64 = 1_800_000_000_000;
const PEOPLE: [&str; 4] = ["olga", "alice", "stefan", "otto"];

struct World {
    state: MemoryState,
    cluster: [u8; 32],
    index: Index,
}

fn identity(number: usize) -> Identity {
    Identity::from_seed(&[u8::try_from(number).unwrap() + 1; 32])
}

fn key_of(id: &str) -> Identity {
    identity(PEOPLE.iter().position(|one| *one == id).unwrap())
}

fn genesis() -> Genesis {
    let key = |number| hex::encode(identity(number).public_key());
    let member = |(at, id): (usize, &&str)| json!({"id": id, "name": format!("{id} Müller"), "key": key(at), "status": "Active", "roles": [if at == 0 { "operator" } else { "member" }]});
    let endpoint = |port: u16| format!("tcp://192.0.2.1:{port}");
    serde_json::from_value(json!({
        "name": "test", "network": "regtest", "rules": dctrl_proto::protocol_version::NEWEST, "created_at_ms": START_MS,
        "chain_genesis_hash": hex::encode(simulated_chain_genesis()),
        "descriptor": include_str!("../../tests/api/support/descriptor.txt").trim(),
        "nodes": [{"name": "a", "key": key(9), "curve_key": key(10), "gossip_endpoint": endpoint(1), "bus_endpoint": endpoint(2), "door_endpoint": endpoint(3)}],
        "members": PEOPLE.iter().enumerate().map(member).collect::<Vec<_>>(),
        "products": [{"id": "laser-time", "name": "Laser time", "price": {"price_sats": 900}}],
        "sites": [{"site_id": "hall", "operator_id": "olga"}],
        "policy": {
            "quote_ms": 600_000, "order_ms": 30_000, "heartbeat_ms_max": 60_000, "price_age_ms_max": 60_000,
            "depths": [{"sats_max": 100_000, "confirmations": 1}], "final_depth": 6,
        },
    }))
    .unwrap()
}

impl World {
    fn new() -> Self {
        let (genesis, mut state, index) =
            (genesis(), MemoryState::default(), Index::new().unwrap());
        state.apply(&dctrl_ledger::genesis(&genesis).unwrap().changes);
        index
            .hear(
                &without_keys(&state),
                &records::page(&state, &Reader::Officer, &[], &[], 0)
                    .unwrap()
                    .events,
            )
            .unwrap();
        let mut world = Self {
            state,
            cluster: cluster_id(&genesis),
            index,
        };
        world.grant("alice", &["member"]);
        world.grant("stefan", &["staff"]);
        world
    }

    /// Applies an action without passing its events to the index.
    fn apply_unindexed(&mut self, who: &str, name: &str, payload: Value) -> (String, Vec<BusBody>) {
        let (action, height) = (
            action::find(name).unwrap(),
            dctrl_ledger::query::meta(&self.state).height + 1,
        );
        let (payload, time_ms) = (
            action.payload_from_json(&payload.to_string()).unwrap(),
            START_MS + height * 60_000,
        );
        let signed = key_of(who).sign_encoded(
            &self.cluster,
            fresh_request_id(),
            time_ms + 1,
            action,
            payload,
        );
        let applied = dctrl_ledger::apply(
            &self.state,
            &BlockInput {
                height,
                time_ms,
                transactions: &[&signed.encode_to_vec()],
            },
        );
        self.state.apply(&applied.changes);
        assert_eq!(applied.receipts[0].refusal, None);
        (
            applied.receipts[0].subject.clone(),
            applied
                .outputs
                .iter()
                .map(|bytes| BusBody::decode(&**bytes).unwrap())
                .collect(),
        )
    }

    fn does(&mut self, who: &str, name: &str, payload: Value) -> String {
        let (subject, emitted) = self.apply_unindexed(who, name, payload);
        self.index
            .hear(&without_keys(&self.state), &emitted)
            .unwrap();
        subject
    }

    fn grant(&mut self, id: &str, roles: &[&str]) {
        self.does(
            "olga",
            "site.grant",
            json!({"site_id": "hall", "member_id": id, "roles": roles}),
        );
    }

    /// Adds records of several kinds that mention `laser`. Returns the list Alice shares with Otto.
    fn fill(&mut self) -> String {
        let terms = json!({"kind": "Hosting", "site_id": "hall", "title": "A corner", "text": "For the laser.", "member_id": "alice", "price": {"sats": 5}});
        self.does("alice", "contract.propose", json!({"terms": terms}));
        self.does(
            "alice",
            "message.post",
            json!({"site_id": "hall", "text": "The LASER is aligned."}),
        );
        self.does(
            "olga",
            "asset.set",
            json!({"asset_id": "goggles", "site_id": "hall", "name": "Laser goggles"}),
        );
        let list = self.does(
            "alice",
            "list.set",
            json!({"name": "Flat", "member_ids": ["otto"]}),
        );
        self.does(
            "alice",
            "promise.make",
            json!({"list_id": list, "kind": "Chore", "fields": {"title": "Lasers"}}),
        );
        list
    }

    fn reader(&self, who: &str) -> Reader {
        audience::reader(&self.state, &key_of(who).public_key())
    }

    fn search(&self, who: &str, query: &str) -> SearchReply {
        let asked = SearchRequest {
            query: query.to_owned(),
            ..SearchRequest::default()
        };
        find(
            [&self.index; 2],
            &without_keys(&self.state),
            &self.reader(who),
            &|_| true,
            &asked,
        )
        .unwrap()
    }

    fn kinds(&self, who: &str) -> Vec<String> {
        self.search(who, "laser")
            .facets
            .into_iter()
            .map(|one| one.kind)
            .collect()
    }

    /// Checks that the index's unfiltered results are exactly what each reader may see.
    fn assert_circles_are_audiences(&self) {
        let all = records::page(
            &self.state,
            &Reader::Officer,
            &dctrl_ledger::search::topics(|_| true),
            &[],
            0,
        )
        .unwrap()
        .events;
        for reader in PEOPLE
            .map(|who| self.reader(who))
            .into_iter()
            .chain([Reader::Anybody])
        {
            let circles = circles::of_reader(&self.state, &reader);
            for body in &all {
                let (event, document) = body
                    .event
                    .as_ref()
                    .map(|event| (event, Document::of(event).unwrap()))
                    .unwrap();
                let found = self
                    .index
                    .find(
                        &circles,
                        document.kind,
                        &words::asked(&document.title),
                        9,
                        |_| true,
                    )
                    .unwrap();
                let is_found = found.iter().any(|one| one.event == body.event);
                assert_eq!(
                    is_found,
                    audience::sees(&self.state, &reader, &body.topic, event),
                    "{reader:?} {body:?}"
                );
            }
        }
    }
}

#[test]
fn each_finds_what_they_may_see_and_the_index_gives_nothing_else() {
    let mut world = World::new();
    let list = world.fill();
    assert_eq!(
        world.kinds("alice"),
        ["contract", "product", "message", "promise", "asset"]
    );
    assert_eq!(
        world.kinds("stefan"),
        ["contract", "product", "message", "asset"]
    );
    assert_eq!(world.kinds("otto"), ["product", "promise"]);
    assert_eq!(
        ["olga", "otto"].map(|who| world.search(who, "muller").hits.len()),
        [4, 1]
    );
    world.assert_circles_are_audiences();
    world.does(
        "alice",
        "list.set",
        json!({"list_id": list, "expected_version": 1, "name": "Flat", "member_ids": ["stefan"]}),
    );
    world.does(
        "olga",
        "site.grant",
        json!({"site_id": "hall", "member_id": "otto", "roles": ["member"]}),
    );
    world.grant("alice", &[]);
    world.assert_circles_are_audiences();
    assert_eq!(world.kinds("otto"), ["product", "message", "asset"]);
}

#[test]
fn hidden_records_change_no_hit_count_or_order() {
    let mut world = World::new();
    world.fill();
    let before = ["laser", "l", "secret", "the laser"].map(|query| world.search("otto", query));
    for _ in 0..=FOUND_MAX {
        world.does(
            "alice",
            "message.post",
            json!({"site_id": "hall", "text": "the secret laser"}),
        );
    }
    assert_eq!(
        ["laser", "l", "secret", "the laser"].map(|query| world.search("otto", query)),
        before
    );
    let hers = world.search("alice", "secret");
    assert_eq!(
        (hers.hits.len(), hers.facets[0].count, hers.facets[0].more),
        (HITS_DEFAULT, 500, true)
    );
    assert_eq!(
        hers.hits[0].time_ms,
        dctrl_ledger::query::meta(&world.state).time_ms,
        "the newest first"
    );
}

#[test]
fn a_right_that_is_withdrawn_bites_before_the_index_has_heard_of_it() {
    let mut world = World::new();
    let list = world.fill();
    world.apply_unindexed(
        "alice",
        "list.set",
        json!({"list_id": list, "expected_version": 1, "name": "Flat"}),
    );
    world.apply_unindexed(
        "olga",
        "site.grant",
        json!({"site_id": "hall", "member_id": "stefan"}),
    );
    assert_eq!(
        [world.kinds("otto"), world.kinds("stefan")],
        [["product"], ["product"]]
    );
}

#[test]
fn what_is_edited_is_found_by_its_new_words_and_no_query_is_an_error() {
    let mut world = World::new();
    let time_ms: u64 = world
        .does(
            "alice",
            "message.post",
            json!({"site_id": "hall", "text": "Kühlschrank 🧊"}),
        )
        .parse()
        .unwrap();
    assert_eq!(
        world.search("alice", "\"KUHL* 🧊").hits[0].snippet,
        ["", "Kühlschrank", " ", "🧊", ""]
    );
    world.does(
        "alice",
        "message.edit",
        json!({"site_id": "hall", "time_ms": time_ms, "expected_version": 1, "text": "Fridge"}),
    );
    assert_eq!(
        ["kuhl", "fridge"].map(|query| world.search("alice", query).hits.len()),
        [0, 1]
    );
    world.does(
        "alice",
        "message.edit",
        json!({"site_id": "hall", "time_ms": time_ms, "expected_version": 2, "remove": true}),
    );
    for query in [
        "fridge",
        "*",
        "\"",
        "' OR 1=1 --",
        "NEAR(x y) AND NOT terms:z^",
        "officers_1o",
        "\0",
        &"🙂x ".repeat(2_000),
        &"x".repeat(10_000),
    ] {
        assert_eq!(world.search("alice", query).hits, [], "{query:.20}");
    }
}

#[test]
fn a_beginning_finds_all_its_words_whether_they_are_few_or_many() {
    let mut world = World::new();
    for number in 1..=12 {
        let name = format!("Zange{number}ö");
        world.does(
            "olga",
            "asset.set",
            json!({"asset_id": format!("a{number}"), "site_id": "hall", "name": name}),
        );
        assert_eq!(world.search("alice", "zang").hits.len(), number);
    }
    let hits = |query| world.search("alice", query).hits.len();
    assert_eq!(["zange1", "zange1o", "zange13"].map(hits), [4, 1, 0]);
}

#[test]
fn records_that_come_together_are_written_as_one_segment_and_the_last_version_counts() {
    let (mut world, mut bodies) = (World::new(), Vec::new());
    for _ in 0..5 {
        let message = json!({"site_id": "hall", "text": "Pizza"});
        bodies.extend(world.apply_unindexed("alice", "message.post", message).1);
    }
    bodies.reverse();
    for (version, name) in [(0, "Hammer"), (1, "Mallet")] {
        let asset = json!({"asset_id": "tool", "site_id": "hall", "name": name, "expected_version": version});
        bodies.extend(world.apply_unindexed("olga", "asset.set", asset).1);
    }
    world.index = Index::new().unwrap();
    world
        .index
        .hear(&without_keys(&world.state), &bodies)
        .unwrap();
    assert_eq!(world.index.segments().unwrap(), 1);
    let hits = ["pizza", "hammer", "mallet"].map(|word| world.search("alice", word).hits.len());
    assert_eq!(hits, [5, 0, 1]);
}
