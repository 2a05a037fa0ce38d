//! What the members' pages and the data custodians read does not grow with the federation, and the
//! cache that makes it so never changes an answer.

use std::cell::Cell;
use std::fmt::Debug;

use dctrl_ledger::audience::Reader;
use dctrl_ledger::{Cache, MemoryState, StateRead, circles, query, records};
use dctrl_proto::v1::{
    GetPickListRequest, GetPricesRequest, ListFobsRequest, ListPromiseListsRequest, MachineId,
    SiteId,
};
use serde_json::{Value, json};

use crate::clubs::{club, sealed};
use crate::common::{Federation, Key, MACHINE, NODES, OPERATOR};
use crate::sites::{BOB, OTTO, machine};

/// Has roles at the hall only.
const SAM: u8 = 63;

/// A federation with the cache that a node's store keeps.
struct Node {
    all: Federation,
    cache: Cache,
}

/// One of its states, which counts the reads and the rows that they return.
struct Counted<'n> {
    state: &'n MemoryState,
    cache: &'n Cache,
    reads: Cell<usize>,
}

impl StateRead for Counted<'_> {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        self.reads.update(|reads| reads + 1);
        self.state.get(key)
    }

    fn scan(&self, prefix: &[u8], after: Option<&[u8]>, limit: usize) -> Vec<(Vec<u8>, Vec<u8>)> {
        let rows = self.state.scan(prefix, after, limit);
        self.reads.update(|reads| reads + 1 + rows.len());
        rows
    }

    fn cache(&self) -> Option<(&Cache, u64)> {
        Some((self.cache, query::meta(self.state).height))
    }
}

impl Node {
    /// Bob's club in the hall, and next to it Otto's yard with so many of everything.
    fn new(others: u8) -> Self {
        let mut node = Self {
            all: club(),
            cache: Cache::default(),
        };
        let sam =
            json!({"id": "sam", "key": hex::encode(Key::new(SAM).public()), "status": "Active"});
        node.does(OPERATOR, "member.set", json!({"member": sam}));
        node.does(
            OPERATOR,
            "site.grant",
            json!({"site_id": "hall", "member_id": "sam", "roles": ["staff"]}),
        );
        node.site(OPERATOR, "shop", "hall");
        node.door(OPERATOR, "front", 90, "shop");
        let prices = json!([{"product_id": query::slots(&node.all.state, &"m1".into())[0].product_id, "price": {"sats": 900}}]);
        node.does(
            OPERATOR,
            "prices.set",
            json!({"list": {"site_id": "hall", "id": "own", "class": "member", "prices": prices}}),
        );
        node.quote(BOB, "bob");
        node.does(OTTO, "machine.set", machine("m3", 91, "yard"));
        node.does(OTTO, "slot.set", json!({"machine_id": "m3", "slot": "A1", "product_id": prices[0]["product_id"], "capacity": 50}));
        node.does(
            OTTO,
            "slot.restock",
            json!({"machine_id": "m3", "slot": "A1", "added": 50}),
        );
        node.does(
            91,
            "machine.heartbeat",
            json!({"machine_id": "m3", "incarnation": 1, "ready": true, "nonce": "00".repeat(8)}),
        );
        for number in 0..others {
            let (id, seed) = (format!("x{number}"), 100 + number);
            node.site(OTTO, &id, "yard");
            node.door(OTTO, &id, 200 + number, &id);
            let member =
                json!({"id": id, "key": hex::encode(Key::new(seed).public()), "status": "Active"});
            node.does(OTTO, "member.set", json!({"member": member}));
            node.does(
                seed,
                "person.set",
                json!({"member_id": id, "details": sealed(&[0])}),
            );
            node.does(
                seed,
                "vend.quote",
                json!({"machine_id": "m3", "slot": "A1", "member_id": id}),
            );
        }
        node
    }

    #[track_caller]
    fn does(&mut self, seed: u8, name: &str, json: Value) {
        self.all.makes(seed, name, json);
        let changes = &self.all.last.as_ref().unwrap().changes;
        let height = self.all.height;
        self.cache
            .note(height - 1, height, Cache::watched(changes).collect());
    }

    fn site(&mut self, by: u8, id: &str, parent: &str) {
        self.does(
            by,
            "site.set",
            json!({"site": {"id": id, "name": id, "parent": parent}}),
        );
    }

    fn door(&mut self, by: u8, id: &str, seed: u8, site: &str) {
        self.does(by, "machine.set", machine(id, seed, site));
        self.does(
            by,
            "door.set",
            json!({"machine_id": id, "name": id, "roles": ["member"]}),
        );
    }

    fn quote(&mut self, seed: u8, member_id: &str) {
        self.does(
            seed,
            "vend.quote",
            json!({"machine_id": "m1", "slot": "A1", "member_id": member_id}),
        );
    }

    fn counted<'n>(&'n self, state: &'n MemoryState) -> Counted<'n> {
        Counted {
            state,
            cache: &self.cache,
            reads: Cell::new(0),
        }
    }

    /// The reads that a question takes in the present state, and its answer.
    fn reads<T>(&self, ask: impl FnOnce(&dyn StateRead) -> T) -> (usize, T) {
        let state = self.counted(&self.all.state);
        let answer = ask(&state);
        (state.reads.get(), answer)
    }
}

const QUESTIONS: [&str; 10] = [
    "caller",
    "vends",
    "doors",
    "prices",
    "lists",
    "search",
    "pick list",
    "machines",
    "sites",
    "guest",
];

/// Asks what the pages of Bob, a member, and of Sam, who is staff, ask.
fn ask(state: &dyn StateRead, question: &str) -> String {
    let answer = |(seed, reader): (u8, Reader), member_id: &str| -> Box<dyn Debug> {
        let (reader, site_id, member_id) = (&reader, "hall".to_owned(), member_id.to_owned());
        match question {
            "caller" => Box::new(query::caller(state, &Key::new(seed).public()).unwrap()),
            "vends" => Box::new(query::vends(state, reader, 6, "", &MachineId::NONE).unwrap()),
            "doors" => {
                let asked = ListFobsRequest {
                    member_id: member_id.into(),
                    ..Default::default()
                };
                Box::new(query::fobs(state, reader, &asked).unwrap())
            }
            "prices" => {
                let asked = GetPricesRequest {
                    site_id: site_id.into(),
                    member_id: member_id.into(),
                };
                Box::new(query::prices(state, reader, &asked, 0).unwrap())
            }
            "lists" => {
                let asked = ListPromiseListsRequest {
                    member_id: member_id.into(),
                };
                Box::new(query::task_lists(state, reader, &asked).unwrap())
            }
            "search" => Box::new(circles::of_reader(state, reader)),
            "pick list" => Box::new(
                query::pick_list(state, reader, &GetPickListRequest::default(), 0).unwrap(),
            ),
            "machines" => Box::new(query::machines_at(
                state,
                reader,
                vec![site_id.into()],
                true,
                0,
            )),
            "sites" => Box::new(records::with_ids(state, reader, "site", &[site_id].into())),
            "guest" => Box::new(query::guest(state, reader, &member_id.into()).unwrap()),
            other => panic!("there is no question {other}"),
        }
    };
    let bob = answer((BOB, Reader::Member("bob".into())), "bob");
    let sam = answer((SAM, Reader::Staff("sam".into())), "sam");
    format!("{bob:?} {sam:?}")
}

#[test]
fn a_members_pages_read_as_much_in_a_large_federation_as_in_a_small_one() {
    let [small, large] = [2, 20].map(|others| {
        let mut node = Node::new(others);
        for question in QUESTIONS {
            node.reads(|state| ask(state, question));
        }
        // The indexes follow these changes without another walk.
        node.site(OPERATOR, "attic", "shop");
        node.door(OPERATOR, "hatch", 92, "attic");
        node.quote(BOB, "bob");
        QUESTIONS.map(|question| (question, node.reads(|state| ask(state, question)).0))
    });
    assert_eq!(small, large);
}

#[test]
fn the_cache_changes_no_answer_in_newer_and_older_states() {
    let mut node = Node::new(2);
    let mut states = vec![node.all.state.clone()];
    let changes: [&dyn Fn(&mut Node); 7] = [
        &|node| {
            node.does(OPERATOR, "slot.set", json!({"machine_id": "m1", "slot": "A0", "product_id": query::slots(&node.all.state, &"m1".into())[0].product_id, "capacity": 5}))
        },
        &|node| node.site(OPERATOR, "attic", "shop"),
        &|node| node.door(OPERATOR, "hatch", 92, "attic"),
        &|node| node.quote(BOB, "bob"),
        &|node| node.does(OPERATOR, "machine.set", machine("m1", MACHINE, "attic")),
        &|node| node.site(OPERATOR, "tent", "hall"),
        &|node| node.does(OPERATOR, "site.remove", json!({"site_id": "tent"})),
    ];
    for change in changes {
        change(&mut node);
        states.push(node.all.state.clone());
    }
    // The cache misses this block, as when a node takes over a state from its peers.
    let site = json!({"site": {"id": "loft", "name": "Loft", "parent": "hall"}});
    node.all.makes(OPERATOR, "site.set", site);
    states.push(node.all.state.clone());
    node.site(OPERATOR, "roof", "loft");
    states.push(node.all.state.clone());
    for state in states.iter().chain(states.iter().rev()) {
        for question in QUESTIONS {
            assert_eq!(ask(&node.counted(state), question), ask(state, question));
        }
    }
}

#[test]
fn an_older_state_is_read_correctly_after_a_newer_one_has_moved_the_indexes() {
    let mut node = Node::new(2);
    let before = node.all.state.clone();
    node.site(OPERATOR, "attic", "shop");
    node.door(OPERATOR, "hatch", 92, "attic");
    node.quote(BOB, "bob");
    for question in QUESTIONS {
        for state in [&before, &node.all.state, &before] {
            assert_eq!(ask(&node.counted(state), question), ask(state, question));
        }
    }
    let (_, caller) = node.reads(|state| query::caller(state, &Key::new(BOB).public()));
    let sites: Vec<SiteId> = caller
        .unwrap()
        .sites
        .into_iter()
        .map(|row| row.site_id)
        .collect();
    assert_eq!(sites, ["attic", "hall", "shop"]);
}

#[test]
fn a_custodian_reads_only_the_person_who_has_changed() {
    let [small, large] = [2, 20].map(|others| {
        let mut node = Node::new(others);
        let (_, first) = node.reads(|state| query::person_changes(state, None));
        assert!(!first.is_partial && first.persons.len() == usize::from(others) + 1);
        node.does(
            BOB,
            "person.set",
            json!({"member_id": "bob", "details": sealed(&[0])}),
        );
        let (reads, next) = node.reads(|state| query::person_changes(state, Some(first.seen)));
        assert!(next.is_partial);
        assert_eq!(next.persons, query::persons(&node.all.state)[..1]);
        reads
    });
    assert_eq!(small, large);
}

#[test]
fn a_custodian_reads_everybody_when_a_custodian_has_changed_or_changes_were_missed() {
    let mut node = Node::new(2);
    let (_, first) = node.reads(|state| query::person_changes(state, None));
    let announce = json!({"key": hex::encode([9; 32]), "before": hex::encode([1; 32])});
    node.does(NODES[1], "keeper.announce", announce);
    let (_, second) = node.reads(|state| query::person_changes(state, Some(first.seen)));
    assert!(!second.is_partial && second.persons.len() == 3);
    let details = json!({"member_id": "bob", "details": sealed(&[0])});
    node.all.makes(BOB, "person.set", details);
    let (_, third) = node.reads(|state| query::person_changes(state, Some(second.seen)));
    assert!(!third.is_partial && third.persons.len() == 3);
}

#[test]
fn a_list_of_machines_does_not_read_their_slots_again() {
    let mut node = Node::new(2);
    let list = |node: &Node| {
        ["machines", "pick list"].map(|question| {
            node.reads(|state| ask(state, question));
            node.reads(|state| ask(state, question)).0
        })
    };
    let before = list(&node);
    let product_id = &query::slots(&node.all.state, &"m1".into())[0].product_id;
    node.does(
        OPERATOR,
        "slot.set",
        json!({"machine_id": "m1", "slot": "A0", "product_id": product_id, "capacity": 5}),
    );
    assert_eq!(list(&node), before);
    let (_, views) = node
        .reads(|state| query::machines(state, &Reader::Officer, 9, "", &MachineId::NONE, 0).rows);
    for view in views {
        assert_eq!(
            view.slots,
            query::slots(&node.all.state, &view.machine.unwrap().id)
        );
    }
}
