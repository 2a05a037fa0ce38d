use std::fs::{self, File};
use std::io::ErrorKind;
use std::time::Duration;

use dctrl_host::clock;
use dctrl_hosting::blobs::{BYTES_MAX, Digest, Shelf, digest_of};
use tempfile::TempDir;

pub(crate) fn holding(bytes: &[u8]) -> (TempDir, Shelf, Digest) {
    let folder = tempfile::tempdir().unwrap();
    let (shelf, digest) = (Shelf::open(folder.path()).unwrap(), digest_of(bytes));
    shelf.put(&digest, bytes).unwrap();
    (folder, shelf, digest)
}

pub(crate) fn count(folder: &TempDir) -> usize {
    fs::read_dir(folder).unwrap().count()
}

#[test]
fn a_file_is_read_in_pieces_until_it_is_removed() {
    let (_folder, shelf, digest) = holding(b"0123456789");
    assert_eq!(shelf.size(&digest), Some(10));
    assert_eq!(shelf.piece(&digest, 2, 3).unwrap(), b"234");
    assert_eq!(shelf.piece(&digest, 8, usize::MAX).unwrap(), b"89");
    assert_eq!(shelf.piece(&digest, 10, 1).unwrap(), b"");
    assert_eq!(shelf.piece(&digest, u64::MAX, 1).unwrap(), b"");
    shelf.remove(&digest).unwrap();
    shelf.remove(&digest).unwrap();
    assert_eq!(shelf.size(&digest), None);
    let missing = shelf.piece(&digest, 0, 1).unwrap_err();
    assert_eq!(missing.kind(), ErrorKind::NotFound);
}

#[test]
fn other_bytes_than_the_digests_and_too_many_are_not_kept() {
    let (folder, shelf, digest) = holding(b"true");
    let long = vec![0; BYTES_MAX + 1];
    for refused in [
        shelf.put(&digest, b"lie"),
        shelf.put(&digest_of(&long), &long),
    ] {
        assert_eq!(refused.unwrap_err().kind(), ErrorKind::InvalidData);
    }
    assert_eq!(fs::read(shelf.path(&digest)).unwrap(), b"true");
    assert_eq!(count(&folder), 1);
}

#[test]
fn threads_that_put_the_same_file_all_succeed_and_it_is_always_whole() {
    let bytes = vec![7; 200_000];
    let (folder, shelf, digest) = holding(&bytes);
    std::thread::scope(|scope| {
        for _ in 0..8 {
            scope.spawn(|| {
                for _ in 0..4 {
                    shelf.clone().put(&digest, &bytes).unwrap();
                    assert!(fs::read(shelf.path(&digest)).unwrap() == bytes);
                }
            });
        }
    });
    assert_eq!(count(&folder), 1);
}

#[test]
fn opening_makes_the_folder_and_removes_only_what_is_half_written() {
    let (folder, shelf, digest) = holding(b"whole");
    fs::write(shelf.path(&[1; 32]).with_extension("draft"), "ha").unwrap();
    fs::write(folder.path().join("README"), "an operator's note").unwrap();
    let listed = Shelf::open(folder.path()).unwrap().list().unwrap();
    let listed: Vec<_> = listed
        .iter()
        .map(|kept| (kept.digest, kept.bytes))
        .collect();
    assert_eq!((listed, count(&folder)), (vec![(digest, 5)], 2));
    let deep = Shelf::open(&folder.path().join("a/b")).unwrap();
    assert_eq!(deep.list().unwrap(), []);
}

#[test]
fn a_put_that_fails_leaves_nothing_behind() {
    let (folder, shelf, _) = holding(b"first");
    let digest = digest_of(b"second");
    fs::create_dir(shelf.path(&digest)).unwrap();
    assert!(shelf.put(&digest, b"second").is_err());
    assert_eq!(count(&folder), 2);
}

#[test]
fn a_damaged_file_is_found_and_removed() {
    let mut bytes = vec![7; 200_000];
    let (_folder, shelf, digest) = holding(&bytes);
    assert!(shelf.verify(&digest).unwrap());
    bytes[199_999] = 8;
    fs::write(shelf.path(&digest), bytes).unwrap();
    assert!(!shelf.verify(&digest).unwrap());
    assert_eq!(shelf.size(&digest), None);
    assert!(!shelf.verify(&digest).unwrap());
}

#[test]
fn age_counts_from_the_last_put() {
    const DAY: Duration = Duration::from_secs(86_400);
    let (_folder, shelf, digest) = holding(b"old");
    let age = || shelf.list().unwrap()[0].age;
    let date = |when| File::open(shelf.path(&digest)).unwrap().set_modified(when);
    date(clock::now() - 2 * DAY).unwrap();
    assert!(age() > DAY);
    shelf.put(&digest, b"old").unwrap();
    assert!(age() < DAY);
    date(clock::now() + DAY).unwrap();
    assert_eq!(age(), Duration::ZERO);
}
