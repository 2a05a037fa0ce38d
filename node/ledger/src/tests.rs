//! Checks that concern all features together.

use crate::core::feature::tables;
use crate::core::keys::forgotten;
use crate::identity::nodes;
use crate::money::{books, vend_records};
use crate::vending::catalogue;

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
