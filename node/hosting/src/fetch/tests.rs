//! How often a node asks the others for bytes.

use std::sync::{
    Mutex,
    atomic::{AtomicUsize, Ordering::SeqCst},
};

use super::*;
use crate::{Fetch, blobs::digest_of, fixture::hosting_with};

const CONTENTS: &[u8] = b"Clean up after yourself.";
const BYTES: u64 = CONTENTS.len() as u64;

fn record(bytes: u64) -> SiteFile {
    SiteFile {
        digest: digest_of(CONTENTS).to_vec(),
        bytes,
        ..SiteFile::default()
    }
}

/// Other nodes, which have the file in its true size, and how often they were asked.
fn others() -> (Fetch, Arc<AtomicUsize>) {
    let asked = Arc::new(AtomicUsize::new(0));
    let counter = Arc::clone(&asked);
    let fetch: Fetch = Arc::new(move |_, bytes, _| {
        counter.fetch_add(1, SeqCst);
        (bytes == BYTES).then(|| CONTENTS.to_vec())
    });
    (fetch, asked)
}

#[tokio::test]
async fn a_failed_fetch_is_not_repeated_at_once_and_spares_a_record_of_another_size() {
    let (fetch, asked) = others();
    let (_folder, hosting) = hosting_with(fetch);
    for _ in 0..3 {
        let refusal = hosting.have(&record(1)).await.unwrap_err();
        assert_eq!(refusal.rule, "file.away");
    }
    assert_eq!(asked.load(SeqCst), 1);
    hosting.have(&record(BYTES)).await.unwrap();
}

#[tokio::test]
async fn the_pause_doubles_when_a_fetch_fails_again() {
    let (_folder, hosting) = hosting_with(others().0);
    let name = (digest_of(CONTENTS), 1);
    let over = (Instant::now() - PAUSE_MIN, PAUSE_MIN);
    hosting.fetching.lock().await.insert(name, over);
    hosting.have(&record(1)).await.unwrap_err();
    let pause = hosting.fetching.lock().await[&name].1;
    assert_eq!(pause, 2 * PAUSE_MIN);
}

#[tokio::test]
async fn a_fetch_keeps_its_turn_when_the_client_hangs_up() {
    let (begin, mut begun) = tokio::sync::mpsc::unbounded_channel();
    let (hold, held) = std::sync::mpsc::channel::<()>();
    let held = Mutex::new(held);
    let (_folder, hosting) = hosting_with(Arc::new(move |_, _, _| {
        let _ = begin.send(());
        let _ = held.lock().unwrap().recv();
        Some(CONTENTS.to_vec())
    }));
    let file = record(BYTES);
    tokio::select! {
        early = hosting.have(&file) => panic!("{early:?}"),
        _ = begun.recv() => {}
    }
    assert!(hosting.fetching.try_lock().is_err(), "the turn is free");
    drop(hold);
    hosting.have(&file).await.unwrap();
    assert!(begun.try_recv().is_err(), "it was fetched twice");
}
