//! Checks that concern all features together.

use dctrl_proto::v1::{Genesis, KeyLimits, KeyOrigin, LedgerMeta, Member, MemberKey};
use prost::Message;

use crate::core::budget;
use crate::core::feature::tables;
use crate::core::founded::Founded;
use crate::core::keys::forgotten;
use crate::core::meter::{Exceeded, Limits};
use crate::core::scope::Scope;
use crate::identity::{credentials, nodes};
use crate::money::{books, vend_records};
use crate::vending::catalogue;
use crate::{MemoryState, StateRead, Underdeclared};

#[test]
fn no_two_tables_share_a_key() {
    let all: Vec<&[u8]> = tables().collect();
    for (at, one) in all.iter().enumerate() {
        let same = |other: &&[u8]| other.starts_with(one) || one.starts_with(other);
        let other = all[at + 1..].iter().find(|other| same(other));
        assert_eq!(other, None, "{}", one.escape_ascii());
    }
}

#[test]
fn no_two_sources_of_records_have_a_number() {
    let sources = crate::core::feature::all().flat_map(|feature| feature.records);
    let mut numbers: Vec<u8> = sources.map(|source| source.number).collect();
    numbers.sort_unstable();
    assert!(
        numbers.windows(2).all(|pair| pair[0] < pair[1]),
        "{numbers:?}"
    );
}

#[test]
fn rows_sort_by_the_number_in_their_key() {
    assert!(books::keys::journal(9) < books::keys::journal(10));
    assert!(vend_records::newest_key(10) < vend_records::newest_key(9));
    assert!(nodes::keys::roster(255) < nodes::keys::roster(256));
    assert!(forgotten(255, b"b") < forgotten(256, b"a"));
}

#[test]
fn one_machines_slots_are_not_anothers() {
    let slots = catalogue::keys::slots_of(&"m1".into());
    assert!(!catalogue::keys::slot(&"m10".into(), "A1").starts_with(&slots));
}

#[test]
fn features_and_indexes_each_have_a_name_of_their_own() {
    let features: Vec<_> = crate::core::feature::all()
        .map(|feature| feature.name)
        .collect();
    let indexes = crate::core::index::of(u32::MAX)
        .map(|one| one.name())
        .collect();
    for names in [features, indexes] {
        let distinct = std::collections::BTreeSet::from_iter(&names);
        assert_eq!(distinct.len(), names.len(), "{names:?}");
        assert!(
            names
                .iter()
                .all(|name| !name.is_empty() && !name.contains('/'))
        );
    }
}

/// Runs a step that declares a cost of 10 and writes a row of 6 units, after so many needless reads.
/// Returns its result under a limit of 20 units, its work, and what the meter reports.
fn step(protocol_version: u32, reads: usize) -> (Result<(), Exceeded>, u64, Vec<Underdeclared>) {
    let nothing = MemoryState::default();
    let meta = LedgerMeta {
        rules: protocol_version,
        seats: vec![0],
        ..LedgerMeta::default()
    };
    let mut scope = Scope::new(&nothing, Founded::new(Genesis::default()), meta, 1, 0);
    let limits = Limits {
        work_max: 20,
        ..budget::ACTION
    };
    let result = scope.within(limits, |scope| {
        scope.declaring("test.step", 10, |scope| {
            (0..reads).for_each(|_| drop(scope.get(b"elsewhere")));
            scope.put_bytes(b"row".to_vec(), &[0; 64]);
        });
    });
    (result, scope.work(), scope.meter().underdeclared())
}

#[test]
fn an_extra_read_changes_a_result_only_in_version_3() {
    assert_eq!(
        [0, 1, 30].map(|reads| step(4, reads)),
        [(); 3].map(|()| (Ok(()), 16, Vec::new()))
    );
    assert_eq!(
        [0, 1, 30].map(|reads| step(3, reads).0),
        [Ok(()), Ok(()), Err(Exceeded::Work)]
    );
    assert_eq!([0, 1].map(|reads| step(3, reads).1), [6, 7]);
}

#[test]
fn reads_beyond_the_declared_cost_and_the_share_of_the_rows_are_reported() {
    assert_eq!(step(4, 34).2, []);
    let found = Underdeclared {
        name: "test.step".to_owned(),
        declared: 10,
        needed: 11,
    };
    assert_eq!(step(4, 35), (Ok(()), 16, vec![found]));
}

#[test]
fn version_3_counts_two_reads_for_a_key_that_unknown_staff_have_issued() {
    let meta = LedgerMeta {
        rules: 3,
        seats: vec![0],
        ..LedgerMeta::default()
    };
    let mut state = MemoryState::default();
    state.apply(&[(b"meta".to_vec(), Some(meta.encode_to_vec()))].into());
    let scope = Scope::new(&state, Founded::new(Genesis::default()), meta, 1, 0);
    let key = MemberKey {
        key: vec![7; 32],
        origin: KeyOrigin::Staff.into(),
        limits: Some(KeyLimits::default()),
        ..MemberKey::default()
    };
    let member = Member {
        keys: vec![key],
        ..Member::default()
    };
    assert!(credentials::has_key_ended(&scope, &member, &[7; 32]));
    assert_eq!(scope.work(), 2);
}
