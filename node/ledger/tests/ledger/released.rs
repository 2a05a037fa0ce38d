//! Blocks that a release has carried out give the same state and the same events for ever.
//!
//! `tests/released/` holds histories of small federations, recorded by the program of each
//! release. `docs/contributors/releases.md` describes the format and how to record the next one.

mod coverage;
mod explore;
pub(crate) mod format;
pub(crate) mod growth;
mod lists;
mod mutate;
mod novelty;
mod player;
mod recorder;
mod replay;
mod side_chain;
mod sources;
mod wire;

use dctrl_ledger::{BlockInput, MemoryState, apply};
use dctrl_proto::v1::Genesis;
use prost::Message;
use ring::digest::{SHA256, digest};

use format::HASH_BYTES;

/// Reads parts that each stand behind their length, four bytes little-endian.
struct Parts(Vec<u8>, usize);

impl Parts {
    fn next(&mut self) -> &[u8] {
        let begin = self.1 + 4;
        let length = u32::from_le_bytes(self.0[self.1..begin].try_into().unwrap());
        self.1 = begin + length as usize;
        &self.0[begin..self.1]
    }

    fn number(&mut self) -> u64 {
        u64::from_le_bytes(self.next().try_into().unwrap())
    }
}

/// Of the first release: every action, and every refusal that its own tests came to.
const RULES_0: &[u8] = include_bytes!("../released/rules-0");

#[test]
fn blocks_of_the_first_release_give_what_they_gave_then() {
    let mut parts = Parts(RULES_0.to_vec(), 0);
    let (mut seen, mut other) = (0, Vec::new());
    while parts.1 < parts.0.len() {
        let name = String::from_utf8(parts.next().to_vec()).unwrap();
        let genesis = Genesis::decode(parts.next()).unwrap();
        let mut state = MemoryState::default();
        state.apply(&dctrl_ledger::genesis(&genesis).unwrap().changes);
        let count = parts.number();
        let mut blocks = Parts(parts.next().to_vec(), 0);
        for height in 1..=count {
            let time_ms = blocks.number();
            let count = blocks.number();
            let transactions: Vec<Vec<u8>> = (0..count).map(|_| blocks.next().to_vec()).collect();
            let transactions: Vec<&[u8]> = transactions.iter().map(Vec::as_slice).collect();
            let block = BlockInput {
                height,
                time_ms,
                transactions: &transactions,
            };
            let applied = apply(&state, &block);
            state.apply(&applied.changes);
            let emitted = [&applied.state_digest[..], &applied.outputs.concat()].concat();
            if digest(&SHA256, &emitted).as_ref()[..HASH_BYTES] != *blocks.next() {
                let receipts = applied.receipts.iter();
                let receipts: Vec<_> = receipts.map(|one| (&one.name, &one.refusal)).collect();
                other.push(format!("{name}, block {height}: {receipts:?}"));
                // What follows would differ, too.
                break;
            }
            seen += 1;
        }
    }
    assert!(
        other.is_empty(),
        "{} histories differ, such as {:#?}",
        other.len(),
        &other[..other.len().min(40)]
    );
    assert!(seen > 100, "only {seen} blocks were compared");
}
