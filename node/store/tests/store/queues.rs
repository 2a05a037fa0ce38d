//! The store remembers where queues begin. No snapshot ever notices that, however old it is.

use dctrl_ledger::{ChangeSet, MemoryState, StateRead, queue_tables};
use dctrl_store::{Options, Store};

#[test]
fn old_and_new_snapshots_read_a_queue_as_it_was_when_they_were_taken() {
    let folder = tempfile::tempdir().unwrap();
    let options = Options {
        sync: false,
        ..Options::default()
    };
    let store = Store::open(folder.path(), &options).unwrap();
    let (table, mut seed) = (queue_tables().next().unwrap(), 7_u32);
    let mut pick = |count: u32| {
        seed = seed.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        u8::try_from((seed >> 16) % count).unwrap()
    };
    let (mut model, mut snapshots) = (MemoryState::default(), Vec::new());
    for height in 0..500 {
        let mut batch = store.begin();
        for _ in 0..pick(3) {
            let changes =
                ChangeSet::from([([table, &[pick(6)]].concat(), (pick(4) == 0).then(Vec::new))]);
            model.apply(&changes);
            batch.state(&changes);
        }

        store.commit(batch).unwrap();
        snapshots.insert(0, (store.snapshot(), model.clone()));
        snapshots.truncate(8);
        let (snapshot, then) = &snapshots[usize::from(pick(3) * pick(4)).min(snapshots.len() - 1)];
        let (after, limit) = ([table, &[pick(6)]].concat(), pick(4).into());
        for after in [None, Some(after.as_slice())] {
            assert_eq!(
                snapshot.scan(table, after, limit),
                then.scan(table, after, limit),
                "at {height}"
            );
        }
    }
}
