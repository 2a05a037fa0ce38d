//! A store that is held still for a backup.

use dctrl_ledger::StateRead;
use dctrl_store::{Options, Store, StoreError};

use crate::chain::{Chain, dump};
use crate::check::copy;
use crate::support::open;

const SEED: u64 = 1222;
const HELD: u64 = 6;
const HEIGHT: u64 = 30;
const LAST: u64 = 40;

/// Segments so short that each block fills one, and that old ones are used again at once.
fn short() -> Options {
    Options {
        segment_bytes: 4096,
        history_bytes: 0,
        ..Options::default()
    }
}

fn forget_records(store: &Store) {
    let mut batch = store.begin();
    batch.prune(HEIGHT);
    store.commit(batch).unwrap();
}

#[test]
fn what_is_held_is_the_store_of_then_although_that_goes_on() {
    let chain = Chain::new(SEED, LAST);
    let folder = tempfile::tempdir().unwrap();
    let store = Store::open(folder.path(), &short()).unwrap();
    chain.grow(&store, HELD);
    let then = dump(&store);

    let held = store.hold().unwrap();
    assert_eq!(held.height(), HELD);
    assert!(matches!(store.hold(), Err(StoreError::InUse { .. })));
    chain.grow(&store, HEIGHT);
    // Old segments would be used again now.
    forget_records(&store);
    chain.grow(&store, LAST);
    let backup = copy(&held.folder());
    let held_path = held.folder();
    drop(held);
    assert!(!held_path.exists());

    let restored = open(backup.path());
    assert!(dump(&restored) == then, "another state");
    chain.grow(&restored, LAST);
    forget_records(&restored);
    forget_records(&store);
    let state = |store: &Store| store.snapshot().scan(b"", None, usize::MAX);
    assert!(state(&restored) == state(&store));
    assert_eq!(store.hold().unwrap().height(), LAST);
}

#[test]
fn what_a_crash_left_held_is_gone_with_the_next_start() {
    let folder = tempfile::tempdir().unwrap();
    let chain = Chain::new(SEED, HELD);
    let store = open(folder.path());
    chain.grow(&store, HELD);
    let held = store.hold().unwrap();
    let left = copy(folder.path());
    assert!(left.path().join("held").exists());
    drop((held, store));
    assert!(dump(&open(left.path())).len() > 1);
    assert!(!left.path().join("held").exists());
}
