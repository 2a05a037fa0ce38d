//! No record grows without a limit, and what passes a limit changes nothing.

use dctrl_ledger::audience::Reader;
use dctrl_ledger::{StateRead, admit, query};
use dctrl_proto::protocol_version::{NEWEST, OLDEST};
use dctrl_proto::v1::bus_body::Event;
use dctrl_proto::v1::{Contract, GetContractRequest, VendState};
use prost::Message;
use serde_json::{Value, json};

use super::{By, key_of, member};
use crate::common::{ALICE, Federation, NODES, OPERATOR, STAFF};
use crate::released::states::STARTS;
use crate::sites::owner;
use crate::tabs::{DAY_MS, buy, cash};

/// Olga runs the hall, where the machines stand.
pub(super) fn hall(version: u32) -> Federation {
    Federation::with(|genesis| {
        genesis.rules = version;
        genesis.sites = vec![owner("hall", "olga")];
        genesis.machines[0].site = "hall".into();
        genesis.policy.as_mut().unwrap().order_ms = 600_000;
    })
}

fn contract(all: &Federation, id: &str) -> Contract {
    let request = GetContractRequest {
        id: id.into(),
        ..GetContractRequest::default()
    };
    let reply = query::contract(&all.state, &Reader::Officer, &request).unwrap();
    reply.contract.unwrap()
}

/// A contract that waits for Alice, and 40 managers of its site. Returns what signs it.
fn unsigned(all: &mut Federation) -> (String, Value) {
    let ids = || (0..40).map(|number| format!("manager-{number}"));
    all.does_all(OPERATOR, "member.set", ids().map(|id| member(&id)));
    let grant = |id| json!({"site_id": "hall", "member_id": id, "roles": ["operator"]});
    all.does_all(OPERATOR, "site.grant", ids().map(grant));
    let terms = json!({
        "kind": "Hosting", "site_id": "hall", "title": "A corner", "member_id": "alice",
        "price": {"sats": 5000},
    });
    let id = all.makes(OPERATOR, "contract.propose", json!({"terms": terms}));
    let digest = hex::encode(contract(all, &id).proposed.unwrap().digest);
    (
        id.clone(),
        json!({"contract_id": id, "version": 1, "digest": digest}),
    )
}

/// The error code with which a manager's signature ends.
fn sign(all: &mut Federation, manager: usize, json: &Value, padding: usize) -> String {
    let id = format!("manager-{manager}");
    let action = all.signed_with_padding(By::Name(&id), "contract.sign", json, padding);
    let receipt = all.unaudited(&[action]).receipts.remove(0);
    receipt.refusal.unwrap_or_default().rule
}

#[test]
fn a_contract_takes_neither_padded_nor_endless_signatures_but_all_that_it_needs() {
    for version in [OLDEST, NEWEST] {
        sign_until_the_contract_is_full(version);
    }
}

fn sign_until_the_contract_is_full(version: u32) {
    let mut all = hall(version);
    let (id, json) = unsigned(&mut all);
    assert_eq!(sign(&mut all, 0, &json, 63_000), "contract.signature_size");
    for manager in 0..32 {
        assert_eq!(sign(&mut all, manager, &json, 0), "");
    }
    assert_eq!(sign(&mut all, 32, &json, 0), "contract.signatures");
    all.does(ALICE, "contract.sign", json);
    assert!(contract(&all, &id).binds());
}

#[test]
fn a_record_that_version_1_left_oversized_is_never_emitted_again() {
    for version in [OLDEST, NEWEST] {
        upgrade_with_an_oversized_record(version);
    }
}

fn upgrade_with_an_oversized_record(version: u32) {
    let mut all = Federation::from_state(STARTS.named("oversized contract"));
    if version > OLDEST {
        all.upgrade_to(version);
    }
    let (key, _) = all.state.scan(b"contract/", None, 1).remove(0);
    let id = String::from_utf8(key[b"contract/".len()..].to_vec()).unwrap();
    let before = contract(&all, &id);
    let json = json!({"contract_id": id, "version": 1, "digest": hex::encode(&before.proposed.as_ref().unwrap().digest)});
    assert_eq!(all.says(ALICE, "contract.sign", &json), "limit.record");
    assert_eq!(all.outputs().len(), 1, "only the block's own event");
    // The proposal's deadline would rewrite it, so that is suspended, and fires no more.
    all.wait(61 * DAY_MS);
    let is_report =
        |event: &Event| matches!(event, Event::Evidence(it) if it.detail.contains("suspended"));
    assert!(
        all.outputs()
            .iter()
            .any(|body| body.event.iter().any(is_report))
    );
    assert!(query::next_deadline_ms(&all.state).is_none_or(|at_ms| at_ms > all.now_ms));
    all.wait(1);
    assert_eq!(all.outputs().len(), 1);
    assert_eq!(contract(&all, &id), before);
}

/// A state in which one more row of the hall's roles can always be read.
struct Endless<'s>(&'s dyn StateRead);

impl StateRead for Endless<'_> {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        self.0.get(key)
    }

    fn scan(&self, prefix: &[u8], after: Option<&[u8]>, limit: usize) -> Vec<(Vec<u8>, Vec<u8>)> {
        let Some(row) = self
            .0
            .scan(prefix, None, 1)
            .pop()
            .filter(|_| prefix == b"site-role/hall/")
        else {
            return self.0.scan(prefix, after, limit);
        };
        vec![row; limit]
    }
}

#[test]
fn an_action_that_would_read_without_end_is_stopped_and_refused() {
    let mut all = hall(NEWEST);
    let action = all.signed(
        By::Seed(OPERATOR),
        "site.remove",
        &json!({"site_id": "hall"}),
    );
    let block = dctrl_ledger::BlockInput {
        height: all.height + 1,
        time_ms: all.now_ms,
        transactions: &[&action.encode_to_vec()],
    };
    let mut applied = dctrl_ledger::apply(&Endless(&all.state), &block);
    assert_eq!(
        applied.receipts.remove(0).refusal.unwrap().rule,
        "limit.work"
    );
    assert!(applied.work < 1_001_000);
}

#[test]
fn a_machines_queue_is_short_and_who_pays_beyond_it_is_credited() {
    for version in [OLDEST, NEWEST] {
        overfill_a_machines_queue(version);
    }
}

fn overfill_a_machines_queue(version: u32) {
    let mut all = hall(version);
    let slot = json!({"machine_id": "m1", "slot": "A1", "product_id": "mate", "capacity": 300});
    all.does(OPERATOR, "slot.set", slot);
    all.does(
        OPERATOR,
        "slot.restock",
        json!({"machine_id": "m1", "slot": "A1", "added": 250}),
    );
    let price = json!({"product": {"id": "mate", "name": "Mate", "price": {"price_sats": 1000}}, "expected_version": 1});
    all.does(OPERATOR, "product.set", price);
    // Thirteen buyers have eight open quotes each.
    let ids: Vec<String> = (0..13).map(|number| format!("buyer-{number}")).collect();
    all.does_all(OPERATOR, "member.set", ids.iter().map(|id| member(id)));
    let quote = json!({"machine_id": "m1", "slot": "A1"});
    let quotes = ids.iter().flat_map(|id| [id; 8]);
    let quotes: Vec<_> = quotes
        .map(|id| all.signed(By::Name(id), "vend.quote", &quote))
        .collect();
    let open = all.unaudited(&quotes).receipts;

    cash(&mut all, "alice", 100_000).unwrap();
    all.does(
        STAFF,
        "tab.cash",
        json!({"member_id": "alice", "sats": 5000, "reason": "coins"}),
    );
    let from_tab =
        json!({"machine_id": "m1", "slot": "A1", "member_id": "alice", "from_tab": true});
    all.does_all(ALICE, "vend.quote", std::iter::repeat_n(from_tab, 101));
    assert_eq!(buy(&mut all).unwrap_err().rule, "machine.queue");

    let pay = |(number, receipt): (u8, &dctrl_proto::v1::Receipt)| {
        let payment = crate::common::payment(&all.vend(&receipt.subject), number, 1000);
        serde_json::to_value(crate::common::in_block(&payment, 100)).unwrap()
    };
    let payments: Vec<Value> = (1..).zip(&open).map(pay).collect();
    for node in NODES {
        all.does_all(node, "payment.observe", payments.iter().cloned());
    }
    all.tip(100);
    all.catch_up();
    assert_eq!(
        query::machine(&all.state, &"m1".into())
            .unwrap()
            .queue
            .len(),
        200
    );
    let states = open
        .iter()
        .map(|receipt| all.vend(&receipt.subject).state());
    assert_eq!(
        states.filter(|state| *state == VendState::Credited).count(),
        4
    );
}

#[test]
fn the_largest_club_fits_into_the_limits() {
    let mut all = crate::clubs::club();
    let enrol = |number: usize| {
        let details = crate::clubs::sealed(&[0, 1]);
        let id = format!("member-{number}");
        json!({"member_id": id, "site_id": "hall", "terms": {"plan_id": "year"}, "details": details})
    };
    // Each step is linear, so a fiftieth of the 10,000 may take a fiftieth of an action's limit.
    all.does_all(OPERATOR, "membership.set", (0..200).map(enrol));
    let fob = |number| {
        let id = format!("member-{number}");
        json!({"site_id": "hall", "member_id": id, "fob_id": key_of(&id)})
    };
    all.does_all(OPERATOR, "fob.add", (0..200).map(fob));
    let mut club: dctrl_proto::v1::Club =
        Message::decode(&*all.state.get(b"club/hall").unwrap()).unwrap();
    club.keepers.pop();
    let news = json!({"site_id": "hall", "subject": "Assembly", "text": "Come!"});
    for (name, json) in [("mail.news", news), ("club.set", json!({"club": club}))] {
        let action = all.signed(By::Seed(OPERATOR), name, &json);
        let work = admit(&all.state, all.now_ms, &action).unwrap().work;
        assert!((2_000..1_000_000 / 50).contains(&work), "{name}: {work}");
    }
}

#[test]
fn proposals_that_nobody_has_signed_cannot_block_a_ban() {
    let mut all = crate::clubs::club();
    let terms = json!({"terms": {
        "kind": "Membership", "site_id": "hall", "title": "Cheaper", "member_id": "bob",
        "plan_id": "year", "price": {"sats": 1},
    }});
    all.does_all(
        crate::sites::BOB,
        "contract.propose",
        std::iter::repeat_n(terms.clone(), 16),
    );
    assert_eq!(
        all.says(crate::sites::BOB, "contract.propose", &terms),
        "contract.offers"
    );
}
