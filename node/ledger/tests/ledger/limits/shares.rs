//! Nobody can use up a block: what does not fit is deferred, and others still get their turn.

use std::cell::Cell;

use dctrl_ledger::{Allowance, Applied, OneByOne, admit_within, query};
use dctrl_proto::action::action_id;
use dctrl_proto::v1::{Refusal, RefusalCode, SignedAction};
use serde_json::json;

use super::{By, member};
use crate::common::{ALICE, Federation, OPERATOR};

/// Somebody's chore of about 36 kB, and so many edits that each store and emit it anew.
fn edits(all: &mut Federation, by: By<'_>, count: usize) -> Vec<SignedAction> {
    let list = all.signed(by, "list.set", &json!({"name": "Flat"}));
    let list = all.unaudited(&[list]).receipts.remove(0).subject;
    let fields = json!({"title": "Chore", "notes": "n".repeat(2000)});
    let make = json!({"list_id": list, "promise_id": "p", "kind": "Chore", "fields": fields});
    let mut setup = vec![all.signed(by, "promise.make", &make)];
    let mut edit = |before, after| {
        let edit = json!({"list_id": list, "promise_id": "p", "before": before, "after": after});
        all.signed(by, "promise.edit", &edit)
    };
    let notes = ('A'..='P').map(|letter| letter.to_string().repeat(2000));
    setup.extend(notes.map(|notes| edit(json!({"notes": "old"}), json!({"notes": notes}))));
    let tag = |at: usize| {
        edit(
            json!({"tags": [format!("t{at}")]}),
            json!({"tags": [format!("t{}", at + 1)]}),
        )
    };
    let edits = (0..count).map(tag).collect();
    let receipts = all.unaudited(&setup).receipts;
    assert_eq!(
        receipts.iter().filter(|one| one.refusal.is_none()).count(),
        17,
        "{receipts:?}"
    );
    edits
}

fn purchase(all: &mut Federation) -> SignedAction {
    let quote = json!({"machine_id": "m1", "slot": "A1", "member_id": "alice"});
    all.signed(By::Seed(ALICE), "vend.quote", &quote)
}

fn bytes(applied: &Applied) -> usize {
    let rows = applied.changes.values().flatten();
    rows.chain(&applied.outputs).map(Vec::len).sum()
}

fn was_carried_out(applied: &Applied, action: &SignedAction) -> bool {
    let mut receipts = applied.receipts.iter();
    receipts.any(|one| one.action_id == action_id(action) && one.refusal.is_none())
}

#[test]
fn one_members_flood_is_deferred_without_a_trace_and_holds_up_nobody() {
    let mut all = Federation::new();
    all.does(OPERATOR, "member.set", member("bob"));
    let mut block = edits(&mut all, By::Name("bob"), 300);
    let others = [
        purchase(&mut all),
        all.signed(By::Seed(OPERATOR), "member.set", &member("eve")),
    ];
    block.extend(others.clone());
    let applied = all.unaudited(&block);
    assert!(others.iter().all(|one| was_carried_out(&applied, one)));
    assert!(bytes(&applied) < 4 << 20, "{} bytes", bytes(&applied));
    let done = applied.receipts.len() - others.len();
    assert!(done > 10, "only {done} edits fit");
    assert_eq!(applied.deferred, Vec::from_iter(done..300));
    assert_eq!(query::receipt(&all.state, &action_id(&block[done])), None);
    let again = all.block(&block[done..=done]);
    assert_eq!(again[0].refusal, None);
}

#[test]
fn many_accounts_together_get_no_more_than_the_block_and_do_not_hold_up_a_sale() {
    let mut all = Federation::new();
    let ids: Vec<String> = (0..30).map(|number| format!("puppet-{number}")).collect();
    all.does_all(OPERATOR, "member.set", ids.iter().map(|id| member(id)));
    let mut block = Vec::new();
    for id in &ids {
        block.extend(edits(&mut all, By::Name(id), 20));
    }
    let sale = purchase(&mut all);
    block.push(sale.clone());
    let applied = all.unaudited(&block);
    assert!(was_carried_out(&applied, &sale));
    assert!(applied.work < 520_000, "{} units", applied.work);
    assert!(bytes(&applied) < 16 << 20, "{} bytes", bytes(&applied));
    // The first signers have not used up what was meant for those behind them.
    assert!(was_carried_out(&applied, &block[20 * 20]));
}

#[test]
fn what_is_ordered_beyond_a_blocks_length_is_deferred_unread() {
    let mut all = Federation::new();
    let junk = SignedAction {
        body: vec![1; 150],
        ..SignedAction::default()
    };
    let mut block = vec![junk; 32_768];
    block.push(purchase(&mut all));
    let applied = all.unaudited(&block);
    assert_eq!(
        (applied.receipts.len(), applied.deferred),
        (0, vec![32_768])
    );
    // What is too short to be an action is so cheap to order that it must not count.
    block[..32_768].fill(SignedAction {
        body: vec![1],
        ..SignedAction::default()
    });
    assert_eq!(all.unaudited(&block).receipts.len(), 1);
}

#[test]
fn admission_tells_the_node_what_an_action_costs() {
    let mut all = Federation::new();
    let block = edits(&mut all, By::Seed(ALICE), 1);
    let before = all.state.clone();
    let admitted = dctrl_ledger::admit(&all.state, all.now_ms, &block[0]).unwrap();
    assert_eq!(admitted.signer.as_deref(), Some("member/alice"));
    assert!(admitted.work > 2 * 36_000 / 32, "{} units", admitted.work);
    // Each is judged as if it came alone, so trying one out leaves nothing behind.
    let twice = [block[0].clone(), block[0].clone()];
    let twice = dctrl_ledger::admit_all(&before, all.now_ms, &twice, &OneByOne);
    assert_eq!(twice, [Ok(admitted.clone()), Ok(admitted)]);
}

/// Lets nobody start expensive work once any has been charged.
#[derive(Default)]
struct Once(Cell<u64>);

impl Allowance for Once {
    fn check(&self, _: &str) -> Result<(), Refusal> {
        match self.0.get() {
            0 => Ok(()),
            _ => Err(Refusal::rule(RefusalCode::Exhausted, "in.debt", "Wait.")),
        }
    }

    fn charge(&self, _: &str, work: u64) {
        self.0.set(self.0.get() + work);
    }
}

#[test]
fn a_signer_without_allowance_is_refused_expensive_actions_and_can_still_buy() {
    let mut all = Federation::new();
    let mut actions = edits(&mut all, By::Seed(ALICE), 2);
    actions.push(purchase(&mut all));
    let once = Once::default();
    let answers = admit_within(&all.state, all.now_ms, &actions, &OneByOne, Some(&once));
    let codes: Vec<_> = answers
        .iter()
        .map(|one| one.clone().err().unwrap_or_default().rule)
        .collect();
    assert_eq!(codes, ["", "in.debt", ""]);
    assert_eq!(once.0.get(), answers[0].as_ref().unwrap().work - 1_000);
}
