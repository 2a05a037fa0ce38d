//! The cost of an action or deadline does not grow with the rest of the federation.
//!
//! The recorded histories cover every action and every deadline. Each of their blocks is applied
//! next to a smaller and a larger club that has nothing to do with it, and has to read as many rows
//! both times. Not grown are the operators, and the tables with a small fixed limit, such as doors.

use std::cell::Cell;
use std::collections::{BTreeMap, BTreeSet};

use dctrl_ledger::{BlockInput, ChangeSet, Changed, MemoryState, StateRead, apply, query};
use dctrl_proto::action::ACTIONS;
use dctrl_proto::protocol_version::NEWEST;
use dctrl_proto::v1::{LedgerMeta, SignedAction};
use prost::Message;
use serde_json::{Value, json};

use super::coverage::{DEADLINES, RETIRED};
use super::format::{Record, Step, Transaction};
use super::player::Player;
use crate::clubs::sealed;
use crate::common::{Federation, OPERATOR, STAFF};
use crate::limits::{key_of, member};

/// What the ids of the other club begin with.
const OTHER: &str = "zz-";

/// How often each action, each of its error codes and each deadline is compared.
const SAMPLES: usize = 3;

/// A round of erasures is meant to pass over all personal tables, a limited part in each block.
const SWEEP: &str = "erasure-deadline/";

/// These queues fire in the very block that fills them, and are compared with it.
const AT_ONCE: [&str; 6] = [
    "custody-handover/",
    "door-review-fob/",
    "door-review-member/",
    "machine-prices/",
    "tool-review-member/",
    "tool-review-pass/",
];

type Payload = fn(&str) -> Value;

/// What is done for each member of the other club.
const STEPS: [(&str, Payload); 14] = [
    ("member.set", member),
    (
        "membership.set",
        |id| json!({"member_id": id, "site_id": "zz-club", "terms": {"plan_id": "year"}, "details": sealed(&[0])}),
    ),
    (
        "site.set",
        |id| json!({"site": {"id": id, "name": id, "parent": "zz-club"}}),
    ),
    (
        "site.grant",
        |id| json!({"site_id": id, "member_id": id, "roles": ["operator"]}),
    ),
    (
        "fob.add",
        |id| json!({"site_id": id, "member_id": id, "fob_id": key_of(&format!("fob {id}"))}),
    ),
    ("machine.set", |id| {
        let key = key_of(&format!("machine {id}"));
        json!({"machine": {"id": id, "site": id, "key": key, "curve_key": key}})
    }),
    (
        "product.set",
        |id| json!({"product": {"id": id, "name": id, "price": {"price_sats": 1000}}}),
    ),
    (
        "slot.set",
        |id| json!({"machine_id": id, "slot": "A1", "product_id": id, "capacity": 9}),
    ),
    (
        "slot.restock",
        |id| json!({"machine_id": id, "slot": "A1", "added": 5}),
    ),
    (
        "stock.send",
        |id| json!({"machine_id": id, "slot": "A1", "units": 1, "to_site_id": "zz-club"}),
    ),
    (
        "asset.set",
        |id| json!({"asset_id": id, "site_id": id, "name": id}),
    ),
    ("message.post", |id| json!({"site_id": id, "text": id})),
    (
        "file.put",
        |id| json!({"site_id": id, "name": "a.txt", "bytes": 1, "media_type": "text/plain", "node": "node-0", "digest": key_of(id)}),
    ),
    (
        "contract.propose",
        |id| json!({"terms": {"kind": "Hosting", "site_id": id, "title": id, "member_id": id, "price": {"sats": 5000}}}),
    ),
];

/// Makes a club of `count` members, each with a site, a machine, a fob, a contract and so on.
fn other_club(count: usize) -> Federation {
    let mut all = Federation::new();
    all.announce();
    all.does(
        OPERATOR,
        "site.set",
        json!({"site": {"id": "zz-club", "name": "Club"}}),
    );
    let club = json!({
        "site_id": "zz-club", "zone": "UTC", "zone_rule": "UTC0", "notice_days": 10,
        "grace_days": 5, "keepers": ["node-0"],
        "plans": [{"id": "year", "name": "Year", "amount": 12_000, "months": 12}],
    });
    all.does(OPERATOR, "club.set", json!({"club": club}));
    let ids = || (0..count).map(|number| format!("{OTHER}{number}"));
    for (name, payload) in STEPS {
        all.does_all(OPERATOR, name, ids().map(|id| payload(&id)));
    }
    let cash = |id| json!({"member_id": id, "sats": 100, "reason": "coins"});
    all.does_all(STAFF, "tab.cash", ids().map(cash));
    all
}

/// The rows of such a club, to add them to any other state.
fn rows_of_other_club(count: usize) -> ChangeSet {
    let has = |bytes: &[u8], part: &str| bytes.windows(part.len()).any(|it| it == part.as_bytes());
    let is_theirs = |(key, value): &(Vec<u8>, Vec<u8>)| {
        let is_of = |table: &str| key.starts_with(table.as_bytes());
        let by_value = ["fob/", "shipment/", "contract/", "invoice/"]
            .into_iter()
            .any(is_of);
        // Their deadlines would be more work, rightly, and Olga has no part in the other club.
        let is_left_out = DEADLINES.iter().any(|(table, _)| is_of(table)) || has(key, "olga");
        // So would the review of its grants, when the node that is its custodian leaves.
        let is_left_out = is_left_out || has(key, "grants-by-subject");
        (has(key, OTHER) || (by_value && has(value, OTHER))) && !is_left_out
    };
    let rows = other_club(count).state.scan(b"", None, usize::MAX);
    let rows = rows.into_iter().filter(is_theirs);
    rows.map(|(key, value)| (key, Some(value))).collect()
}

/// What would differ in a recorded state under another protocol version, with its indexes built.
fn under(version: u32, recorded: &MemoryState) -> ChangeSet {
    let meta = LedgerMeta {
        rules: version,
        ..query::meta(recorded)
    };
    let mut changes = ChangeSet::from([(b"meta".to_vec(), Some(meta.encode_to_vec()))]);
    let empty = BlockInput {
        height: meta.height,
        time_ms: meta.time_ms,
        transactions: &[],
    };
    loop {
        let upgrade = apply(&Changed::new(recorded, &changes), &empty).changes;
        // An unfinished migration would go on through the other club's rows.
        let is_migrating = upgrade.iter().any(|(key, cursor)| {
            key.starts_with(b"migration/") && cursor.as_ref().is_some_and(|it| !it.is_empty())
        });
        // An upgrade makes all door lists anew, which would leave no deadline of theirs to compare.
        changes.extend(
            upgrade
                .into_iter()
                .filter(|(key, _)| !key.starts_with(b"door-d")),
        );
        if !is_migrating {
            return changes;
        }
    }
}

/// Counts the rows that are read from a state.
struct Counted<'s>(Changed<'s>, Cell<usize>);

impl StateRead for Counted<'_> {
    fn get(&self, key: &[u8]) -> Option<Vec<u8>> {
        // The tree of proofs is salted, and its depth is a matter of chance.
        self.1
            .set(self.1.get() + usize::from(!key.starts_with(b"#")));
        self.0.get(key)
    }

    fn scan(&self, prefix: &[u8], after: Option<&[u8]>, limit: usize) -> Vec<(Vec<u8>, Vec<u8>)> {
        let rows = self.0.scan(prefix, after, limit);
        self.1.set(self.1.get() + rows.len());
        rows
    }
}

/// The rows that a block reads, and what it did: its actions, its refusals and its deadlines.
fn measure(step: &Step, own: &dyn StateRead, other: &ChangeSet) -> (usize, BTreeSet<String>) {
    let signed: Vec<Vec<u8>> = step.transactions.iter().map(Transaction::signed).collect();
    let block = BlockInput {
        height: step.height,
        time_ms: step.time_ms,
        transactions: &signed.iter().map(Vec::as_slice).collect::<Vec<_>>(),
    };
    let state = Counted(Changed::new(own, other), Cell::new(0));
    let applied = apply(&state, &block);
    let removed = applied.changes.iter().filter(|(_, value)| value.is_none());
    let removed = removed
        .map(|(key, _)| key)
        .filter(|key| own.get(key).is_some());
    (state.1.get(), subjects(step, &applied.receipts, removed))
}

fn subjects<'k>(
    step: &Step,
    receipts: &[dctrl_proto::v1::Receipt],
    removed: impl Iterator<Item = &'k Vec<u8>>,
) -> BTreeSet<String> {
    let actions = receipts.iter().map(|one| match &one.refusal {
        Some(refusal) => format!("{} refused with {}", one.name, refusal.rule),
        None => one.name.clone(),
    });
    let fired = removed.filter_map(|key| {
        let is_due = |table: &&str| {
            let time = key
                .strip_prefix(table.as_bytes())
                .and_then(<[u8]>::first_chunk);
            time.is_some_and(|time| u64::from_be_bytes(*time) <= step.time_ms)
        };
        DEADLINES.into_iter().map(|(table, _)| table).find(is_due)
    });
    actions.chain(fired.map(str::to_owned)).collect()
}

/// What was compared, and what read more next to the larger club. It ends early once the latter is
/// enough. `planted` is changed in every state.
fn compare(
    planted: &ChangeSet,
    samples: usize,
    is_enough: impl Fn(&BTreeSet<String>) -> bool,
) -> (BTreeSet<String>, BTreeSet<String>) {
    let others = [2, 5].map(rows_of_other_club);
    let (mut compared, mut grown) = (BTreeSet::new(), BTreeSet::new());
    let (mut player, mut seen) = (Player::default(), BTreeMap::<String, usize>::new());
    for step in Record::oldest().steps.iter().filter(|it| !it.is_admission) {
        let receipts = player.play(step).receipts;
        let replaced = player
            .replaced()
            .iter()
            .filter(|(_, before)| before.is_some());
        let mut is_wanted = false;
        for subject in subjects(step, &receipts, replaced.map(|(key, _)| key)) {
            let most = if subject.contains("refused") {
                1
            } else {
                samples
            };
            let is_missing = !compared.contains(&subject) && !subject.contains("refused");
            let count = seen.entry(subject).or_default();
            *count += 1;
            is_wanted |= *count <= most || is_missing;
        }
        if !is_wanted || step.height == 0 || !step.start.is_empty() {
            continue;
        }
        player.rewind(step.height);
        // The first block reads all machines and slots once, to begin the reports.
        if player.state.get(b"report-day").is_some() {
            let mut upgraded = under(NEWEST, &player.state);
            upgraded.extend(planted.clone());
            let own = Changed::new(&player.state, &upgraded);
            let [small, large] = others.each_ref().map(|other| measure(step, &own, other));
            if small.1.contains(SWEEP) {
                // Whatever else the block does has to be compared in another one.
                compared.insert(SWEEP.to_owned());
            } else {
                if large.0 > small.0 {
                    grown.insert(format!("{:?}: {} rows, then {}", small.1, small.0, large.0));
                }
                compared.extend(small.1);
            }
        }
        if is_enough(&grown) {
            break;
        }
        player.play(step);
    }
    (compared, grown)
}

/// Makes a state, and actions that it would each accept. A feature's tests submit this for the
/// actions that the recorded history lacks.
pub(crate) struct Samples(pub(crate) fn() -> (Federation, Vec<SignedAction>));

inventory::collect!(Samples);

/// Compares the actions of some samples, and returns their names.
fn compare_samples(samples: &Samples) -> Vec<String> {
    let (all, actions) = samples.0();
    let others = [2, 5].map(rows_of_other_club);
    let names = actions.iter().map(|action| {
        let block = BlockInput {
            height: query::meta(&all.state).height + 1,
            time_ms: all.now_ms,
            transactions: &[&action.encode_to_vec()],
        };
        let [(small, receipt), (large, _)] = others.each_ref().map(|other| {
            let state = Counted(Changed::new(&all.state, other), Cell::new(0));
            let receipt = apply(&state, &block).receipts.remove(0);
            (state.1.get(), receipt)
        });
        assert_eq!((receipt.refusal, large), (None, small), "{}", receipt.name);
        receipt.name
    });
    names.collect()
}

#[test]
#[ignore = "simulation"]
fn no_action_and_no_deadline_reads_more_next_to_a_larger_club() {
    let (mut compared, grown) = compare(&ChangeSet::new(), SAMPLES, |_| false);
    compared.extend(inventory::iter::<Samples>().flat_map(compare_samples));
    assert!(grown.is_empty(), "{grown:#?}");
    // The newest version refuses that one.
    let actions = (ACTIONS.iter().map(|action| action.name)).filter(|name| *name != "door.knock");
    let recorded = DEADLINES.iter().map(|(table, _)| *table);
    let recorded = recorded.filter(|table| !RETIRED.contains(table) && !AT_ONCE.contains(table));
    let all = actions.chain(recorded);
    let missing: Vec<&str> = all.filter(|name| !compared.contains(*name)).collect();
    assert_eq!(missing, [""; 0], "submit `Samples` for these");
}

#[test]
#[ignore = "simulation"]
fn the_comparison_notices_a_table_scan() {
    // A block has to walk the sites if their index is missing.
    let planted = ChangeSet::from([(b"index-progress/sites-by-parent".to_vec(), None)]);
    let (_, grown) = compare(&planted, 1, |grown| !grown.is_empty());
    assert!(!grown.is_empty());
}
