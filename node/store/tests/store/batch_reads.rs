//! Rows that are read together.

use dctrl_ledger::{ChangeSet, StateRead};

use crate::support::fresh;

#[test]
fn rows_read_together_are_those_of_the_snapshot_in_the_order_asked() {
    let (_folder, store) = fresh();
    let write = |step: usize, value: u8| {
        let rows = (0..100)
            .step_by(step)
            .map(|key| (vec![key], Some(vec![key, value])));
        let mut batch = store.begin();
        batch.state(&ChangeSet::from_iter(rows));
        store.commit(batch).unwrap();
    };
    write(2, 1);
    let snapshot = store.snapshot();
    write(1, 2);
    let keys: Vec<[u8; 1]> = (0..100).rev().chain([4, 4]).map(|key| [key]).collect();
    let asked: Vec<&[u8]> = keys.iter().map(|key| &key[..]).collect();
    let before = keys
        .iter()
        .map(|[key]| (key % 2 == 0).then(|| vec![*key, 1]));
    assert_eq!(snapshot.get_all(&asked), Vec::from_iter(before));
    assert!(snapshot.get_all(&[]).is_empty());
}
