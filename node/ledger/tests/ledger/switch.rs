//! A switch block takes any state that a release has stored to a version that is executed.

use dctrl_ledger::{
    BlockInput, ChangeSet, MemoryState, StateRead, apply, audit, query, receipts, recovery, switch,
    void,
};
use dctrl_proto::protocol_version::{NEWEST, OLDEST};
use dctrl_proto::v1::{Receipt, Recovery, RecoveryCause, RosterChange, TimeTick, VendState};
use prost::Message;

use crate::common::{ALICE, Federation, Key, NODES, genesis};
use crate::released::states::{OLD, STARTS};

/// Applies the next block, at the time of the last one.
fn next(state: &mut MemoryState, transactions: &[Vec<u8>]) {
    let meta = query::meta(state);
    let block = BlockInput {
        height: meta.height + 1,
        time_ms: meta.time_ms,
        transactions: &Vec::from_iter(transactions.iter().map(Vec::as_slice)),
    };
    state.apply(&apply(state, &block).changes);
}

/// What the stored results lack, or have otherwise. They were made without a new roster, of which
/// partners are told and after which the tip is stored again, and their deadlines fired one block earlier.
const NOT_COMPARED: [&str; 10] = [
    "#",
    "meta",
    "roster/",
    "rules/",
    "cursor/",
    "partner/",
    "partner-letter/",
    "dispatch/",
    "persons-changed",
    "text-custody-changed",
];

fn compared(mut rows: ChangeSet) -> ChangeSet {
    rows.retain(|key, _| !NOT_COMPARED.iter().any(|it| key.starts_with(it.as_bytes())));
    rows.entry(b"tip".to_vec()).or_insert(Some(Vec::new()));
    rows
}

#[test]
fn a_switch_makes_of_every_old_state_what_an_approved_upgrade_made_of_it() {
    let mut differences = Vec::new();
    for stored in &OLD.all {
        let mut state = OLD.load(stored);
        next(&mut state, &switch::transactions(3, None));
        (0..3).for_each(|_| next(&mut state, &[]));
        let rows = state.scan(b"", None, usize::MAX).into_iter();
        let now = rows.map(|(key, value)| (key, Some(value))).collect();
        let [now, then] = [now, OLD.rows(&stored.upgraded)].map(compared);
        let keys = now
            .keys()
            .chain(then.keys())
            .filter(|key| now.get(*key) != then.get(*key));
        differences.extend(
            keys.take(4)
                .map(|key| format!("{}: {}", stored.name, key.escape_ascii())),
        );
    }
    assert!(differences.is_empty(), "{differences:#?}");
}

/// Each block's protocol version, and the digests that prove its receipts.
fn history(state: &MemoryState, height: u64) -> Vec<(u32, Vec<[u8; 32]>)> {
    let rows = state.scan(b"receipt/", None, usize::MAX);
    let kept = Vec::from_iter(rows.iter().map(|(_, row)| Receipt::decode(&**row).unwrap()));
    let block = |height| {
        let own = kept.iter().filter(|it| it.height == height);
        let ids = own.map(|it| it.action_id[..].try_into().unwrap()).collect();
        (
            query::protocol_version_at(state, height),
            receipts::of_block(state, height, ids),
        )
    };
    (0..=height).map(block).collect()
}

#[test]
fn every_old_state_can_be_read_and_switched_and_then_takes_actions() {
    for stored in &OLD.all {
        println!("{}", stored.name);
        let mut all = Federation::from_state(OLD.load(stored));
        audit::full(&all.state).unwrap();
        let (height, roster) = (all.height, all.roster());
        let past = history(&all.state, height);
        assert_eq!(
            query::cover(&all.state).upgrading,
            query::meta(&all.state).rules < 2
        );
        let voter = (0..=u8::MAX).find(|seed| Key::new(*seed).public() == roster.nodes[0].key());
        let tick = all.action(voter.unwrap(), &TimeTick {});
        assert_eq!(all.admit(&tick).unwrap_err().rule, "node.migrating");

        let next = all.switch_to(NEWEST, None).next_roster.unwrap();

        let change = RosterChange {
            rules: NEWEST,
            ..RosterChange::default()
        };
        assert_eq!(
            (next.number, next.nodes, next.changes),
            (roster.number + 1, roster.nodes, vec![change])
        );
        assert_eq!(history(&all.state, height), past);
        assert_eq!(query::protocol_version_at(&all.state, height + 1), NEWEST);
        assert_migrated(&all);
        all.admit(&tick).unwrap();
        assert_eq!(all.block(&[tick])[0].refusal, None);
    }
}

/// Checks that no index, migration or part of the proof tree is left for later blocks.
fn assert_migrated(all: &Federation) {
    static FOUNDED: std::sync::LazyLock<MemoryState> =
        std::sync::LazyLock::new(|| Federation::new().state);
    for table in [
        &b"index-progress/"[..],
        b"migration/",
        b"program-due/",
        b"#growing",
    ] {
        assert_eq!(
            all.state.scan(table, None, usize::MAX),
            FOUNDED.scan(table, None, usize::MAX)
        );
    }
    assert!(all.state.get(b"#root").is_some());
}

#[test]
fn a_switch_has_no_budget_and_also_finishes_what_an_approved_upgrade_has_begun() {
    let mut all = Federation::from_state(STARTS.named("5000 sites"));
    all.unaudited(&[]);
    assert!(query::cover(&all.state).upgrading);
    all.switch_to(NEWEST, None);
    assert_migrated(&all);
}

#[test]
fn deadlines_wait_for_the_block_after_a_switch() {
    let mut all = Federation::with(|genesis| genesis.rules = OLDEST);
    let vend = all.quote();
    all.now_ms += 3_600_000;
    all.switch_to(NEWEST, None);
    assert_eq!(all.state_of(&vend), VendState::Reserved);
    all.block(&[]);
    assert_eq!(all.state_of(&vend), VendState::Expired);
}

#[test]
fn one_block_switches_and_recovers_an_old_backup() {
    let mut all = Federation::old("open sales and a payout");
    let before = query::meta(&all.state);
    let asked = Recovery {
        cause: RecoveryCause::Takeover.into(),
        key: Key::new(NODES[1]).public(),
        instance: 9,
        ..Recovery::default()
    };
    let roster = all.switch_to(NEWEST, Some(&asked)).next_roster.unwrap();
    let change = RosterChange {
        rules: NEWEST,
        recovery: Some(Recovery {
            kept_until_ms: before.time_ms,
            ..asked
        }),
        ..RosterChange::default()
    };
    assert_eq!(
        (roster.number, roster.changes),
        (before.roster_number + 1, vec![change])
    );
    assert_eq!(all.names(), ["node-1"]);
    assert_eq!(recovery::count(&all.state), 1);
    assert!(query::meta(&all.state).next_address_index >= before.next_address_index + 500);
    assert_migrated(&all);
    all.submit(NODES[1], &TimeTick {}).unwrap();
}

#[test]
fn an_old_genesis_gives_a_placeholder_that_can_be_switched() {
    for version in 0..OLDEST {
        let mut old = genesis::genesis();
        old.rules = version;
        let mut state = MemoryState::default();
        state.apply(&dctrl_ledger::genesis(&old).unwrap().changes);
        let mut all = Federation::from_state(state);
        assert_eq!(query::meta(&all.state).rules, version);
        let action = all.action(ALICE, &TimeTick {});
        assert_eq!(all.admit(&action).unwrap_err().rule, "node.migrating");
        all.switch_to(NEWEST, None);
        all.heartbeat(true);
        all.quote();
    }
}

#[test]
fn a_switch_never_lowers_or_repeats_a_version() {
    let mut all = Federation::new();
    for version in [OLDEST, NEWEST] {
        assert_eq!(all.switch_to(version, None).next_roster, None);
        assert_eq!(query::meta(&all.state).rules, NEWEST);
    }
}

#[test]
fn no_other_block_is_taken_for_a_switch() {
    let plain = switch::transactions(NEWEST, None);
    let note = void::note(&["block/doors".to_owned()].into());
    assert_eq!(switch::version(&plain), Some(NEWEST));
    assert_eq!(switch::version(&[&plain[..], &note].concat()), Some(NEWEST));
    let recovered = recovery::transactions(&Recovery::default());
    for other in [
        &[][..],
        &note,
        &recovered,
        &plain[1..2],
        &[&plain[1..2], &note].concat(),
        &[&recovered[..], &note].concat(),
    ] {
        assert_eq!(switch::version(other), None);
    }
}
