//! Blocks and records of sizes that protocol version 1 does not limit.

use dctrl_consensus::{Certificate, Digest, merkle};
use dctrl_ledger::{ChangeSet, StateDigest};
use dctrl_proto::v1::{BusBody, BusFrame};
use dctrl_store::limits::{
    FRAMES_BYTES_MAX, OUTPUTS_PIECE_BYTES, OUTPUTS_ROW_BYTES_MAX, STATE_CHUNK_BYTES,
};
use dctrl_store::{Options, Store};
use prost::Message;

use crate::support::{body, certify, commit_block, fresh, genesis, reopened};

const ORDER: &str = "machine.m1.order";

/// Events of the first block, padded to these lengths.
fn events(lengths: impl IntoIterator<Item = usize>) -> Vec<Vec<u8>> {
    let event = |(sub_index, length)| BusBody {
        topic: "contract".to_owned(),
        cluster: vec![7; length],
        height: 1,
        sub_index,
        ..BusBody::default()
    };
    let all = (0..).zip(lengths).map(event);
    all.map(|event| event.encode_to_vec()).collect()
}

fn commit_first(store: &Store, outputs: &[Vec<u8>]) {
    genesis(store);
    commit_block(store, 1, outputs);
    certify(store, 1, outputs);
}

/// The position of a frame, whose proof must hold.
fn proven(frame: &BusFrame) -> (u64, u32) {
    let body = BusBody::decode(&*frame.body).unwrap();
    let header = Certificate::decode(&frame.certificate).unwrap().header;
    let proof = frame.proof.as_ref().unwrap();
    let digest = |bytes: &Vec<u8>| Digest(bytes.as_slice().try_into().unwrap());
    let path: Vec<_> = proof.path.iter().map(digest).collect();
    let (index, count) = (body.sub_index as usize, proof.leaf_count as usize);
    let holds = merkle::verify(&header.outputs_root, &frame.body, index, count, &path);
    assert!(holds, "the proof of event {index}");
    (body.height, body.sub_index)
}

/// Replays like a subscriber; returns the events and the bytes that were read for them.
fn replay(store: &Store, topics: &[String]) -> (Vec<Vec<u8>>, usize) {
    let (mut after, mut bodies, mut read_bytes) = ((0, 0), Vec::new(), 0);
    loop {
        let answer = store.snapshot().frames(after, topics, 256).unwrap();
        read_bytes += answer.read_bytes;
        let bytes: usize = answer.frames.iter().map(|frame| frame.body.len()).sum();
        assert!(bytes <= FRAMES_BYTES_MAX || answer.frames.len() == 1);
        for frame in answer.frames {
            after = proven(&frame);
            bodies.push(frame.body);
        }
        if !answer.more {
            return (bodies, read_bytes);
        }
    }
}

fn bytes(outputs: &[Vec<u8>]) -> usize {
    outputs.iter().map(Vec::len).sum()
}

#[test]
fn a_block_of_more_than_256_mib_is_stored_and_read_after_a_restart() {
    let (folder, store) = fresh();
    let mut outputs = events([1 << 20; 257]);
    outputs.push(body(ORDER, 1, 257));
    commit_first(&store, &outputs);
    drop(store);
    let store = reopened(folder.path(), &Options::default());
    assert!(store.snapshot().outputs(1).unwrap().unwrap() == outputs);
    // A machine finds its order without reading the rest.
    let (orders, read_bytes) = replay(&store, &[ORDER.to_owned()]);
    assert_eq!(orders, outputs[257..]);
    assert!(read_bytes < OUTPUTS_PIECE_BYTES, "{read_bytes}");
}

#[test]
fn replaying_a_large_block_does_not_read_it_again_for_each_answer() {
    let (_folder, store) = fresh();
    let lengths = (0..1_001).map(|index| match index % 400 {
        200 => 1_200_000,
        _ => 1_000 + 9 * index,
    });
    let outputs = events(lengths);
    commit_first(&store, &outputs);
    let (replayed, read_bytes) = replay(&store, &[]);
    assert!(replayed == outputs);
    // Only a piece at which an answer ends is read twice.
    assert!(read_bytes < bytes(&outputs) * 3 / 2, "{read_bytes}");
    let behind = store.snapshot().frames((1, u32::MAX), &[], 1).unwrap();
    assert_eq!((behind.read_bytes, behind.covered_height), (0, 1));
}

/// Earlier releases stored even the largest blocks like this.
#[test]
fn a_block_in_one_row_is_read_once_for_all_answers() {
    let (_folder, store) = fresh();
    let outputs = events([300; 3_000]);
    assert!(bytes(&outputs) <= OUTPUTS_ROW_BYTES_MAX);
    commit_first(&store, &outputs);
    let (replayed, read_bytes) = replay(&store, &[]);
    assert!(replayed == outputs);
    assert_eq!(read_bytes, 4 + 4 * outputs.len() + bytes(&outputs));
}

/// Bytes that this thread has read from files.
fn read_by_this_thread() -> usize {
    let counters = std::fs::read_to_string("/proc/thread-self/io").unwrap();
    let line = counters.lines().find_map(|it| it.strip_prefix("rchar: "));
    line.unwrap().parse().unwrap()
}

#[test]
fn a_state_with_a_very_long_record_is_served_in_one_pass_and_taken_over() {
    let long = vec![7; 33 << 20];
    let mut digest = StateDigest::default();
    digest.entry(b"long", &long);
    let (key, value) = digest.kept_entry();
    let state = ChangeSet::from([(b"long".to_vec(), Some(long)), (key, Some(value))]);
    let ((_folder, store), (_other, other)) = (fresh(), fresh());
    let mut batch = store.begin();
    batch.state(&state).executed(0);
    store.commit(batch).unwrap();
    let export = store.export(store.checkpoint().unwrap()).unwrap();
    let mut install = other.install(export.manifest().clone()).unwrap();
    let before = read_by_this_thread();
    let missing: Vec<u32> = install.missing().collect();
    let chunk = |index: &u32| export.chunk(*index).unwrap().unwrap();
    let chunks: Vec<_> = missing.iter().map(chunk).collect();
    let read = read_by_this_thread() - before;
    assert!(read < 4 * chunks.len() * STATE_CHUNK_BYTES, "{read}");
    for (index, chunk) in missing.into_iter().zip(chunks) {
        install.put(index, &chunk).unwrap();
    }
    assert!(install.check().is_ok());
}
