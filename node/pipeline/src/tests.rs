//! Claims about large blocks, over a disk that only takes notes.

use std::{cell::Cell, time::Duration};

use bytes::Bytes;
use dctrl_consensus::{
    Block, BlockHeader, Certificate, ClusterId, Config, Core, Digest, Ed25519Signer, EpochStart,
    FinalBlock, Finish, ForkProof, Install, Limits, Message, Ordering, Outcome, Output, Pace,
    PublicKey, Recipient, RefusalReason, Roster, RosterMember, Scheme, Signer, Timestamp,
    message::Blocks,
};
use dctrl_ledger::{ChangeSet, MemoryState, StateRead};
use dctrl_proto::v1::BlockPayload;
use prost::Message as _;

use super::*;
use crate::settle::BYTES_FILLING_MAX;

#[derive(Debug)]
struct Stopped;

impl From<Diverged> for Stopped {
    fn from(_: Diverged) -> Self {
        Self
    }
}

impl From<Superseded> for Stopped {
    fn from(_: Superseded) -> Self {
        Self
    }
}

/// Emits so many bytes for each block.
struct Emitter(usize);

impl Application for Emitter {
    type Notice = ();
    type Peer = ();
    type Error = Stopped;

    fn execute(&mut self, _: &Block, _: &dyn StateRead) -> Execution<()> {
        Execution {
            changes: ChangeSet::new(),
            outputs: vec![vec![0; self.0]],
            state_digest: Digest::ZERO,
            next_roster: None,
            deferred: Vec::new(),
            notice: (),
        }
    }

    fn durable(&mut self, _: u64, (): ()) {}
    fn taken_over(&mut self, _: u64, _: &dyn StateRead) {}
    fn certified(&mut self, _: u64) -> Result<(), Stopped> {
        Ok(())
    }
}

/// A batch is the heights in it.
impl Batch for Vec<u64> {
    fn executed(&mut self, height: u64, _: &ChangeSet, _: &[Vec<u8>]) {
        self.push(height);
    }

    fn record(&mut self, _: u64, _: Vec<u8>) {}
    fn prune(&mut self, _: u64) {}
    fn block(&mut self, _: u64, _: Vec<u8>, _: &[u8]) {}
    fn block_of_records(&mut self, _: u64, _: impl ExactSizeIterator<Item = Part>, _: &[u8]) {}
    fn certificate(&mut self, _: u64, _: &[u8]) {}
    fn roster_step(&mut self, _: u64, _: &[u8]) {}
}

/// Notes the batches that were written by another thread than the pipeline's.
#[derive(Default)]
struct Notes(Vec<Vec<u64>>);

impl Disk for Notes {
    type Error = Stopped;
    type Batch = Vec<u64>;
    type Snapshot<'a> = MemoryState;

    fn begin(&self) -> Vec<u64> {
        Vec::new()
    }
    fn snapshot(&self) -> MemoryState {
        MemoryState::default()
    }
    fn keep(&mut self, _: Vec<u64>) -> Result<(), Stopped> {
        Ok(())
    }
    fn keep_aside(&mut self, batch: Vec<u64>, _: bool) -> Result<(), Stopped> {
        self.0.push(batch);
        Ok(())
    }
    fn is_kept(&mut self) -> Result<bool, Stopped> {
        Ok(true)
    }
    fn wait(&mut self) -> Result<(), Stopped> {
        Ok(())
    }
    fn take_over(&mut self, _: &Finish) -> Result<(), Stopped> {
        Ok(())
    }
    fn passes(&mut self, _: &'static str) -> Result<(), Stopped> {
        Ok(())
    }
}

impl Clock for Notes {
    fn wall(&self) -> Timestamp {
        Timestamp(0)
    }
    fn steady(&self) -> Duration {
        Duration::ZERO
    }
}

impl Network for Notes {
    type Peer = ();

    fn send(&mut self, _: Recipient, _: Bytes) {}
    fn flush(&mut self) {}
    fn set_peers(&mut self, _: Vec<()>) {}
}

impl Archive for Notes {
    fn serve(&mut self, _: PublicKey, _: Question) {}
    fn install(&mut self, _: Install) {}
    fn refresh(&mut self, _: u64) {}
    fn wants(&mut self, _: &BlockHeader) -> bool {
        false
    }
}

impl Watch for Notes {
    fn settled(&mut self, _: &Core) {}
    fn epoch(&mut self, _: EpochStart) {}
    fn executed(&mut self, _: &BlockHeader) {}
    fn certified(&mut self, _: &Certificate) {}
    fn refused(&mut self, _: PublicKey, _: RefusalReason) {}
    fn forked(&mut self, _: ForkProof) {}
    fn set_back(&mut self, _: u64) {}
}

const CLUSTER: ClusterId = ClusterId(Digest::ZERO);

fn signer() -> Ed25519Signer {
    Ed25519Signer::from_seed(&[1; 32])
}

fn roster() -> Roster {
    let member = RosterMember::new("alpha".to_owned(), signer().public_key());
    Roster::new(0, vec![member]).unwrap()
}

fn block(index: u64) -> Block {
    Block {
        epoch: 0,
        index,
        round: index,
        time: Timestamp(index),
        transactions: Vec::new(),
        pieces: Vec::new(),
        payload_root: Digest::ZERO,
        seals: false,
    }
}

#[test]
fn blocks_that_emit_much_do_not_pile_up_in_one_batch() {
    let config = Config {
        cluster: CLUSTER,
        roster: roster(),
        instance: 0,
        coin_seed: [0; 32],
        limits: Limits::default(),
        pace: Pace::default(),
        ordering: Ordering::STANDARD,
        scheme: Scheme::Ed25519,
        pinned: Vec::new(),
    };
    let restored = Restored {
        core: Core::new(config, Box::new(signer())),
        previous: Digest::ZERO,
        outputs: Vec::new(),
    };
    let rules = Rules {
        cluster: CLUSTER,
        frame_bytes_max: 1 << 20,
    };
    let (mut disk, application) = (Notes::default(), Emitter(BYTES_FILLING_MAX / 2 + 1));
    let mut pipeline = Pipeline::new(restored, application, rules, &disk);
    let blocks = (1..=5).map(|index| Output::Execute(block(index)));
    pipeline.settle(&mut disk, blocks.collect()).unwrap();
    assert_eq!(disk.0, [vec![1, 2], vec![3, 4], vec![5]]);
}

/// One final block, and how often it was read.
struct OneBlock(FinalBlock, Cell<usize>);

impl History for OneBlock {
    type Error = Stopped;

    fn height(&self) -> Result<u64, Stopped> {
        Ok(1)
    }
    fn first_block(&self) -> Result<u64, Stopped> {
        Ok(1)
    }
    fn final_height(&self) -> Result<u64, Stopped> {
        Ok(1)
    }
    fn header(&self, _: u64) -> Result<Option<Vec<u8>>, Stopped> {
        Ok(None)
    }
    fn certificate(&self, _: u64) -> Result<Option<Vec<u8>>, Stopped> {
        Ok(Some(self.0.certificate.encode()))
    }
    fn block(&self, _: u64) -> Result<Option<Vec<u8>>, Stopped> {
        self.1.set(self.1.get() + 1);
        let transactions = self.0.transactions.iter().map(|it| it.to_vec()).collect();
        Ok(Some(BlockPayload { transactions }.encode_to_vec()))
    }
}

#[test]
fn a_long_block_is_read_once_for_a_peer_that_fetches_it_in_parts() {
    let outcome = Outcome {
        state_digest: Digest::ZERO,
        outputs_root: Digest::ZERO,
        next_roster: None,
    };
    let certificate = Certificate {
        standby: None,
        header: block(1).header(&CLUSTER, &roster(), Digest::ZERO, &outcome),
        signatures: Vec::new(),
    };
    let long = FinalBlock {
        certificate,
        transactions: (0..50).map(|byte| vec![byte; 100_000].into()).collect(),
    };
    let (mut stream, limits) = (Bytes::from(long.encode()), Limits::default());
    let (history, mut server) = (OneBlock(long, Cell::new(0)), BlockServer::default());
    let mut offset = 0;
    while !stream.is_empty() {
        let answer = server
            .answer(&history, 1, offset, limits.message_room())
            .unwrap();
        assert!(answer.len() <= limits.message_bytes_max);
        let bytes = stream.split_to(stream.len().min(limits.message_room()));
        let length = bytes.len() as u64;
        let expected = Blocks {
            index: 1,
            offset,
            bytes,
        };
        assert!(answer == Message::Blocks(expected).encode());
        offset += length;
    }
    assert_eq!(history.1.get(), 1);
}
