//! What the store deletes when it is pruned.

use dctrl_consensus::{Certificate, Timestamp};
use dctrl_store::{Options, Retention, Store, StoreError};

use crate::support::{certificate, certify, commit_block, genesis, open, reopened, with_blocks};

#[test]
fn pruned_blocks_are_gone_and_their_frames_refused() {
    let (folder, store) = with_blocks(&[&["a"], &["a"], &["a"], &["a"]]);
    store.prune_blocks(3).unwrap();
    store.prune_blocks(2).unwrap();
    let store = {
        drop(store);
        open(folder.path())
    };
    let snapshot = store.snapshot();
    assert_eq!(snapshot.first_block().unwrap(), 3);
    assert_eq!(snapshot.block(2).unwrap(), None);
    assert_eq!(snapshot.certificate(2).unwrap(), None);
    assert!(snapshot.block(3).unwrap().is_some());
    assert!(matches!(
        snapshot.frames((1, 0), &[], 10),
        Err(StoreError::Pruned { first: 3 })
    ));
    assert_eq!(snapshot.frames((2, 9), &[], 10).unwrap().frames.len(), 2);
    drop(snapshot);
    commit_block(&store, 5, &[]);
    certify(&store, 5, &[]);
    // The last final height stays, whatever is asked for.
    store.prune_blocks(u64::MAX).unwrap();
    assert_eq!(store.snapshot().first_block().unwrap(), 5);
    assert_eq!(store.snapshot().final_height().unwrap(), 5);
    commit_block(&store, 6, &[]);
}

#[test]
fn blocks_go_by_age_or_by_count_and_their_bytes_leave_the_disk() {
    let (folder, options) = (
        tempfile::tempdir().unwrap(),
        Options {
            segment_bytes: 4096,
            ..Options::default()
        },
    );
    let store = Store::open(folder.path(), &options).unwrap();
    genesis(&store);
    let text = |height: u64| format!("the block of day {height}.").repeat(100);
    for height in 1..=20 {
        let mut header = Certificate::decode(&certificate(height, &[]))
            .unwrap()
            .header;
        header.time = Timestamp(height * 86_400_000_000_000);
        let mut batch = store.begin();
        batch
            .block(height, text(height), &header.encode())
            .outputs(height, &[])
            .executed(height);
        store.commit(batch).unwrap();
        certify(&store, height, &[]);
    }
    let first = |blocks, days| store.first_to_keep(Retention { blocks, days }, 20).unwrap();
    assert_eq!(
        [
            first(0, 0),
            first(0, 99),
            first(0, 5),
            first(9, 5),
            first(3, 5)
        ],
        [1, 1, 15, 15, 17]
    );
    store.prune_blocks(15).unwrap();
    drop(store);
    let store = reopened(folder.path(), &options);
    let files = std::fs::read_dir(folder.path().join("journal")).unwrap();
    let bytes = files.flat_map(|file| std::fs::read(file.unwrap().path()).unwrap());
    let on_disk = String::from_utf8_lossy(&Vec::from_iter(bytes)).into_owned();
    assert!((1..=12).all(|height| !on_disk.contains(&text(height))));
    for height in 15..=20 {
        assert_eq!(
            store.snapshot().block(height).unwrap().unwrap(),
            text(height).as_bytes()
        );
    }
}
