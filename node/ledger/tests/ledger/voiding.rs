//! A step that makes a block panic is found and voided, and the block replays without the fault.

use std::collections::BTreeSet;

use dctrl_ledger::void::{Finding, note, search};
use dctrl_ledger::{BlockInput, OneByOne, StateRead, apply, query};
use dctrl_proto::action::{action_id, signing_bytes};
use dctrl_proto::protocol_version::{NEWEST, OLDEST};
use dctrl_proto::v1::{ActionBody, SignedAction, VendState};
use prost::Message;
use serde_json::json;

use crate::common::{ALICE, Federation, Key, OPERATOR, STAFF};
use crate::limits::{By, member};

/// A program with a fault: it panics when it reads certain rows.
struct Faulty<'s>(&'s dyn StateRead, Vec<String>);

impl StateRead for Faulty<'_> {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        assert!(!self.1.iter().any(|one| one.as_bytes() == key), "planted");
        self.0.get(key)
    }

    fn scan(&self, prefix: &[u8], after: Option<&[u8]>, limit: usize) -> Vec<(Vec<u8>, Vec<u8>)> {
        self.0.scan(prefix, after, limit)
    }
}

fn input<'b>(all: &Federation, transactions: &'b [&'b [u8]]) -> BlockInput<'b> {
    BlockInput {
        height: all.height + 1,
        time_ms: all.now_ms + 1,
        transactions,
    }
}

/// The steps that a node would void, one after the other.
fn culprits(all: &Federation, state: &dyn StateRead, block: &[Vec<u8>]) -> BTreeSet<String> {
    let transactions: Vec<&[u8]> = block.iter().map(Vec::as_slice).collect();
    let mut voided = BTreeSet::new();
    loop {
        match search(state, &input(all, &transactions), &OneByOne, &voided) {
            Finding::Applies => return voided,
            Finding::Culprit(step) => assert!(voided.insert(step)),
            Finding::Hopeless => panic!("no way out after {voided:?}"),
        }
    }
}

/// Voids what panics. The sound program then applies the block, and has to come to the same end.
pub(crate) fn survive(
    all: &mut Federation,
    faults: &[String],
    actions: &[SignedAction],
) -> Vec<String> {
    let mut block: Vec<Vec<u8>> = actions.iter().map(Message::encode_to_vec).collect();
    let faulty = Faulty(&all.state, faults.to_vec());
    let voided = culprits(all, &faulty, &block);
    block.extend(note(&voided));
    let transactions: Vec<&[u8]> = block.iter().map(Vec::as_slice).collect();
    let with_fault = apply(&faulty, &input(all, &transactions));
    assert_eq!(all.raw_block(&transactions), with_fault);
    voided.into_iter().collect()
}

#[test]
fn only_the_action_that_panics_is_voided_and_it_stays_refused() {
    for version in OLDEST..=NEWEST {
        let mut all = Federation::with(|genesis| genesis.rules = version);
        let block = ["ann", "boom", "cleo"]
            .map(|id| all.signed(By::Seed(OPERATOR), "member.set", &member(id)));
        let voided = survive(&mut all, &["member/boom".into()], &block);
        assert_eq!(
            voided,
            [format!(
                "action/member.set/{}",
                hex::encode(action_id(&block[1]))
            )]
        );
        let code = |action| {
            query::receipt(&all.state, &action_id(action))
                .unwrap()
                .refusal
                .unwrap_or_default()
                .rule
        };
        assert_eq!(block.each_ref().map(code), ["", "action.voided", ""]);
        assert_eq!(all.block(&block[1..2]), []);
        assert_eq!(all.state.get(b"member/boom"), None);
    }
}

#[test]
fn deadlines_that_panic_are_suspended_and_the_others_fire() {
    for version in OLDEST..=NEWEST {
        let mut all = Federation::with(|genesis| genesis.rules = version);
        let vends = [(); 3].map(|()| all.quote());
        all.now_ms += 700_000;
        let faults = [0, 2].map(|at| format!("vend/{}", vends[at].id));
        let voided = survive(&mut all, &faults, &[]);
        assert!(
            voided.len() == 2 && voided.iter().all(|step| step.starts_with("deadline/")),
            "{voided:?}"
        );
        all.wait(1);
        let states = vends.each_ref().map(|vend| all.state_of(vend));
        assert_eq!(
            states,
            [VendState::Reserved, VendState::Expired, VendState::Reserved]
        );
        assert_eq!(query::next_deadline_ms(&all.state), None);
        // The vend itself can still be ended.
        all.does(ALICE, "vend.cancel", json!({"vend_id": vends[0].id}));
    }
}

#[test]
fn a_features_own_work_is_voided_if_no_action_is_to_blame() {
    let mut all = Federation::new();
    let action = all.signed(By::Seed(OPERATOR), "member.set", &member("ann"));
    assert_eq!(
        survive(&mut all, &["report-day".into()], &[action]),
        ["block/reports"]
    );
    assert!(all.state.get(b"member/ann").is_some());
}

#[test]
fn an_action_is_found_whose_fault_shows_only_in_the_audit_of_the_block() {
    let mut all = Federation::new();
    all.quote();
    // With one unit too many in the slot, whatever touches the slot fails the audit.
    let key = b"slot/m1/A1".to_vec();
    let mut slot = dctrl_proto::v1::Slot::decode(&*all.state.get(&key).unwrap()).unwrap();
    slot.stock += 1;
    all.state.apply(&[(key, Some(slot.encode_to_vec()))].into());
    let block = [
        all.signed(By::Seed(OPERATOR), "member.set", &member("ann")),
        all.signed(
            By::Seed(STAFF),
            "slot.restock",
            &json!({"machine_id": "m1", "slot": "A1", "added": 1}),
        ),
        all.signed(By::Seed(OPERATOR), "member.set", &member("cleo")),
    ];
    let voided = culprits(
        &all,
        &all.state,
        &block.each_ref().map(Message::encode_to_vec),
    );
    let restock = format!("action/slot.restock/{}", hex::encode(action_id(&block[1])));
    assert_eq!(Vec::from_iter(voided), [restock]);
}

#[test]
fn an_ordered_transaction_that_looks_like_a_note_voids_nothing() {
    let mut all = Federation::new();
    let action = all.signed(By::Seed(OPERATOR), "member.set", &member("ann"));
    let step = format!("action/member.set/{}", hex::encode(action_id(&action)));
    let [marker, names] = note(&[step].into());
    assert!(marker.is_empty(), "consensus orders no empty transaction");
    let applied = all.raw_block(&[&action.encode_to_vec(), &[0], &names]);
    assert_eq!(applied.receipts[0].refusal, None);
}

#[test]
fn a_flood_of_actions_that_panic_is_voided_by_its_kind() {
    let mut all = Federation::new();
    let mut block: Vec<_> = (0..50)
        .map(|_| all.signed(By::Seed(OPERATOR), "member.set", &member("boom")))
        .collect();
    block.push(all.signed(By::Seed(ALICE), "tab.top_up", &json!({})));
    let voided = survive(&mut all, &["member/boom".into()], &block);
    assert_eq!((voided.len(), voided[0].as_str()), (9, "action/member.set"));
    let receipts = &all.last.as_ref().unwrap().receipts;
    assert_eq!(
        receipts.iter().filter(|one| one.refusal.is_none()).count(),
        1
    );
}

#[test]
fn a_made_up_name_cannot_make_a_step_hard_to_copy_from_the_log() {
    for name in ["x.", "a b", "$(x)", "a/b", ""] {
        let mut all = Federation::new();
        let mut action = all.signed(By::Seed(ALICE), "tab.top_up", &json!({}));
        let mut body = ActionBody::decode(action.body.as_slice()).unwrap();
        name.clone_into(&mut body.name);
        action.body = body.encode_to_vec();
        action.signature = Key::new(ALICE).sign(&signing_bytes(&action.body));
        let id = hex::encode(action_id(&action));
        let faulty = Faulty(&all.state, vec!["member/alice".into()]);
        let steps = culprits(&all, &faulty, &[action.encode_to_vec()]);
        assert_eq!(steps, [format!("action/unknown/{id}")].into(), "{name:?}");
    }
}
