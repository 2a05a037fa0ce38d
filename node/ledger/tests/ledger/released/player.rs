//! Carries out the steps of a record, and goes back in the tree where a step asks for it.

use dctrl_ledger::{Applied, BlockInput, ChangeSet, MemoryState, StateRead, admit, apply, query};
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{Genesis, Receipt, SignedAction};
use prost::Message;
use ring::digest::{Context, SHA256};

use super::format::{HASH_BYTES, Step, Transaction};
use super::states::STARTS;

/// A state, and the way back to each earlier height.
#[derive(Default)]
pub(super) struct Player {
    pub(super) state: MemoryState,
    /// For each height from 0, the changes that undo it.
    undo: Vec<ChangeSet>,
}

/// What a step returned.
pub(super) struct Played {
    pub(super) hash: Vec<u8>,
    /// For an admission, stand-ins that hold only the refusal.
    pub(super) receipts: Vec<Receipt>,
    /// Nothing for an admission or a start.
    pub(super) applied: Option<Applied>,
}

impl Player {
    /// The height of a block that would follow the present state.
    pub(super) fn next_height(&self) -> u64 {
        self.undo.len() as u64
    }

    /// The rows that the latest block changed, as they were before it.
    pub(super) fn replaced(&self) -> &ChangeSet {
        self.undo.last().unwrap()
    }

    /// Goes back to the state before the block at `height`.
    pub(super) fn rewind(&mut self, height: u64) {
        assert!(height <= self.next_height(), "a block is missing");
        while self.next_height() > height {
            self.state.apply(&self.undo.pop().unwrap());
        }
    }

    fn change(&mut self, changes: &ChangeSet) {
        let before = |key: &Vec<u8>| (key.clone(), self.state.get(key));
        self.undo.push(changes.keys().map(before).collect());
        self.state.apply(changes);
    }

    /// Puts a stored state in the place of a block that can no longer be carried out.
    fn start(&mut self, step: &Step) -> Played {
        self.rewind(0);
        self.undo.extend((0..step.height).map(|_| ChangeSet::new()));
        self.change(&STARTS.rows(&step.start));
        Played {
            hash: step.hash.clone(),
            receipts: Vec::new(),
            applied: None,
        }
    }

    pub(super) fn play(&mut self, step: &Step) -> Played {
        if !step.start.is_empty() {
            return self.start(step);
        }
        self.rewind(step.height);
        let signed: Vec<Vec<u8>> = step.transactions.iter().map(Transaction::signed).collect();
        if step.is_admission {
            return self.admit(step.time_ms, &signed);
        }
        let version = if step.height == 0 {
            0
        } else {
            query::meta(&self.state).rules
        };
        let applied = if step.height == 0 {
            dctrl_ledger::genesis(&Genesis::decode(step.genesis.as_slice()).unwrap()).unwrap()
        } else {
            let block = BlockInput {
                height: step.height,
                time_ms: step.time_ms,
                transactions: &signed.iter().map(Vec::as_slice).collect::<Vec<_>>(),
            };
            apply(&self.state, &block)
        };
        self.change(&applied.changes);
        let receipts = applied.receipts.iter().map(stored);
        let roster = applied.next_roster.iter().map(Message::encode_to_vec);
        // Declared costs are part of the protocol, although few blocks reach a limit.
        let has_costs = Change::DeclaredCosts.is_in(version);
        let work = has_costs.then(|| applied.work.to_le_bytes().to_vec());
        let deadline = applied.next_deadline_ms.map(|ms| ms.to_le_bytes().to_vec());
        Played {
            hash: hash(&[
                &[applied.state_digest.to_vec()],
                &applied.outputs,
                &receipts.collect::<Vec<_>>(),
                &roster.collect::<Vec<_>>(),
                &Vec::from_iter(deadline.into_iter().chain(work)),
            ]),
            receipts: applied.receipts.clone(),
            applied: Some(applied),
        }
    }

    fn admit(&self, now_ms: u64, signed: &[Vec<u8>]) -> Played {
        let answer = |bytes: &Vec<u8>| {
            let action = SignedAction::decode(bytes.as_slice()).unwrap();
            Receipt {
                refusal: admit(&self.state, now_ms, &action).err(),
                ..Receipt::default()
            }
        };
        let receipts: Vec<Receipt> = signed.iter().map(answer).collect();
        let encoded: Vec<Vec<u8>> = receipts.iter().map(stored).collect();
        Played {
            hash: hash(&[&encoded]),
            receipts,
            applied: None,
        }
    }
}

impl Played {
    pub(super) fn refusals(&self) -> Vec<String> {
        let refusals = self.receipts.iter().filter_map(|one| one.refusal.as_ref());
        refusals.map(ToString::to_string).collect()
    }

    /// The step as it is recorded: with this result.
    pub(super) fn seal(&self, step: Step) -> Step {
        Step {
            hash: self.hash.clone(),
            refusals: self.refusals(),
            ..step
        }
    }
}

fn stored(receipt: &Receipt) -> Vec<u8> {
    receipt.clone().without_words().encode_to_vec()
}

/// Each list and each part is hashed behind its length, so that nothing can move between them.
fn hash(lists: &[&[Vec<u8>]]) -> Vec<u8> {
    let mut context = Context::new(&SHA256);
    for list in lists {
        context.update(&(list.len() as u64).to_le_bytes());
        for part in *list {
            context.update(&(part.len() as u64).to_le_bytes());
            context.update(part);
        }
    }
    context.finish().as_ref()[..HASH_BYTES].to_vec()
}
