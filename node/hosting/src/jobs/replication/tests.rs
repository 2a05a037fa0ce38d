//! Which files a node keeps, deletes, evicts and verifies.

use dctrl_ledger::MemoryState;
use dctrl_proto::v1::{
    Addon, LedgerMeta, Manifest, MicroVm, Node, NodeRoster, Release, RosterNode, manifest::Cage,
};
use prost::Message;
use tempfile::TempDir;

use super::*;

const NODES: [&str; 4] = ["alpha", "bravo", "charlie", "delta"];
const CONTENTS: &[u8] = b"Clean up after yourself.";

fn shelf_with_a_file() -> (TempDir, Shelf, SiteFile) {
    let folder = tempfile::tempdir().unwrap();
    let shelf = Shelf::open(folder.path()).unwrap();
    let digest = crate::blobs::digest_of(CONTENTS);
    shelf.put(&digest, CONTENTS).unwrap();
    let record = SiteFile {
        digest: digest.to_vec(),
        bytes: CONTENTS.len() as u64,
        node: "delta".to_owned(),
        ..SiteFile::default()
    };
    (folder, shelf, record)
}

/// A state of four nodes with at most one file, whose time is so far ahead of the clock.
fn state(file: Option<&SiteFile>, ahead_ms: u64) -> MemoryState {
    let node = |name: &str| RosterNode {
        node: Some(Node {
            name: name.to_owned(),
            ..Node::default()
        }),
        ..RosterNode::default()
    };
    let roster = NodeRoster {
        nodes: NODES.map(node).into(),
        ..NodeRoster::default()
    };
    let meta = LedgerMeta {
        time_ms: now_ms() + ahead_ms,
        ..LedgerMeta::default()
    };
    let rows = [
        (b"meta".to_vec(), Some(meta.encode_to_vec())),
        (
            [&b"roster/"[..], &[0; 8]].concat(),
            Some(roster.encode_to_vec()),
        ),
        (
            b"file/hall/rules.txt".to_vec(),
            file.map(Message::encode_to_vec),
        ),
    ];
    let mut state = MemoryState::default();
    state.apply(&rows.into());
    state
}

fn count(shelf: &Shelf) -> usize {
    shelf.list().unwrap().len()
}

#[test]
fn a_file_without_a_record_is_deleted_an_hour_after_its_upload_by_the_states_time() {
    let (_folder, shelf, record) = shelf_with_a_file();
    sweep(&state(None, GRACE_MS / 2), "delta", &shelf, true);
    assert_eq!(count(&shelf), 1, "it may still be signed");
    sweep(&state(Some(&record), 2 * GRACE_MS), "delta", &shelf, false);
    assert_eq!(count(&shelf), 1, "it has a record");
    sweep(&state(None, 2 * GRACE_MS), "delta", &shelf, false);
    assert_eq!(count(&shelf), 0);
}

#[test]
fn a_node_that_is_short_of_space_evicts_only_what_three_others_keep() {
    let has_evicted = |node: &&str| {
        let (_folder, shelf, record) = shelf_with_a_file();
        let state = state(Some(&record), 2 * GRACE_MS);
        sweep(&state, node, &shelf, false);
        assert_eq!(count(&shelf), 1, "{node} has space");
        let to_keep = sweep(&state, node, &shelf, true);
        assert_eq!(count(&shelf), to_keep.len(), "{node}");
        to_keep.is_empty()
    };
    let evicted: Vec<_> = NODES.into_iter().filter(has_evicted).collect();
    assert_eq!(evicted.len(), 1, "{evicted:?}");
    assert_ne!(evicted, ["delta"], "it took the upload");
}

#[tokio::test]
async fn a_damaged_file_is_removed_by_the_daily_check() {
    let (_folder, shelf, _) = shelf_with_a_file();
    let damaged = crate::blobs::digest_of(b"other");
    std::fs::write(shelf.path(&damaged), b"othre").unwrap();
    let start = Instant::now();
    let mut verified_at = start;
    let mut verify = |hours| {
        verify_if_due(
            &shelf,
            &mut verified_at,
            start + Duration::from_hours(hours),
        )
    };
    assert!(verify(23).is_none());
    verify(24).unwrap().await.unwrap();
    assert_eq!((count(&shelf), shelf.size(&damaged)), (1, None));
    assert!(verify(47).is_none());
}

/// A state with three files that `delta` took. A micro-VM at `node` boots from the oldest.
fn state_with_a_micro_vm_at(node: &str) -> MemoryState {
    let file = |name: &str, time_ms: u64| {
        let record = SiteFile {
            name: name.to_owned(),
            digest: sha256(name.as_bytes()),
            node: "delta".to_owned(),
            time_ms,
            ..SiteFile::default()
        };
        (format!("file/hall/{name}"), record.encode_to_vec())
    };
    let addon = Addon {
        id: "camera".to_owned(),
        node: node.to_owned(),
        publisher_id: "alice".into(),
        release: 1,
        ..Addon::default()
    };
    let release = Release {
        manifest: Some(Manifest {
            cage: Some(Cage::MicroVm(MicroVm {
                kernel: sha256(b"kernel"),
                ..MicroVm::default()
            })),
            ..Manifest::default()
        }),
        ..Release::default()
    };
    let release_key = format!("release/alice/camera/{:020}", 1);
    let rows = [
        file("kernel", 1),
        file("early", 2),
        file("late", 3),
        ("addon/hall/camera".to_owned(), addon.encode_to_vec()),
        (release_key, release.encode_to_vec()),
    ];
    let rows = rows.map(|(key, value)| (key.into_bytes(), Some(value)));
    let mut state = state(None, 0);
    state.apply(&rows.into());
    state
}

fn names_to_fetch(node: &str) -> Vec<String> {
    let (_folder, shelf, _) = shelf_with_a_file();
    let files = sweep(&state_with_a_micro_vm_at(node), node, &shelf, false);
    files.into_iter().map(|file| file.name).collect()
}

#[test]
fn a_node_fetches_first_what_it_boots_and_then_the_newest_files() {
    assert_eq!(names_to_fetch("delta"), ["kernel", "late", "early"]);
}

#[test]
fn a_node_fetches_what_it_boots_even_if_three_others_keep_it() {
    for node in NODES {
        let names = names_to_fetch(node);
        assert!(names.iter().any(|name| name == "kernel"), "{node}");
    }
}

#[test]
fn a_large_file_comes_from_the_fastest_of_several_slow_nodes() {
    let (rates, mut tried) = ([3_000.0, 32_000.0, 100.0], Vec::new());
    let fetched = from_the_best(0..3, 32 << 20, |node, rate_min| {
        tried.push(node);
        (rates[node] >= rate_min)
            .then(Vec::new)
            .ok_or(Some(rates[node]))
    });
    assert!(fetched.is_some());
    assert_eq!(tried, [0, 1, 2, 1]);
}

#[test]
fn a_change_of_a_file_or_an_addon_starts_a_round_and_a_sale_does_not() {
    for (topic, starts_a_round) in [("file", true), ("addon", true), ("vend", false)] {
        let mut state = state(None, 0);
        let before = last_events(&state);
        let cursor = Some(TopicCursor::default().encode_to_vec());
        state.apply(&[(format!("cursor/{topic}").into_bytes(), cursor)].into());
        assert_eq!(last_events(&state) != before, starts_a_round, "{topic}");
    }
}
