//! The file format of a record: a deflated protobuf message with a list of steps.

use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use dctrl_proto::action::signing_bytes;
use dctrl_proto::protocol_version::OLDEST;
use dctrl_proto::v1::{Genesis, SignedAction};
use prost::Message;

use super::states::STARTS;
use crate::common::Key;

/// How many bytes of each hash are kept.
pub(super) const HASH_BYTES: usize = 8;

/// The key of each seed, with its public half.
static KEYS: LazyLock<Vec<(Key, Vec<u8>)>> = LazyLock::new(|| {
    let pair = |seed| (Key::new(seed), Key::new(seed).public());
    (0..=u8::MAX).map(pair).collect()
});

/// Trees of blocks, each with a genesis as its root, in depth-first order.
#[derive(Clone, Message)]
pub(crate) struct Record {
    #[prost(message, repeated, tag = "1")]
    pub(crate) steps: Vec<Step>,
}

/// A genesis, a block, or a question to `admit`.
#[derive(Clone, Message)]
pub(crate) struct Step {
    /// The test that this step and the following ones come from; empty if it is unchanged.
    #[prost(string, tag = "1")]
    pub(crate) test: String,
    /// 0 for a genesis. Any other step follows the latest block of the height before it.
    #[prost(uint64, tag = "2")]
    pub(crate) height: u64,
    #[prost(uint64, tag = "3")]
    pub(crate) time_ms: u64,
    /// The encoded genesis, at height 0.
    #[prost(bytes = "vec", tag = "4")]
    pub(crate) genesis: Vec<u8>,
    #[prost(message, repeated, tag = "5")]
    pub(crate) transactions: Vec<Transaction>,
    /// The transactions are given to `admit` instead of `apply`.
    #[prost(bool, tag = "6")]
    pub(crate) is_admission: bool,
    /// The start of a hash over everything that the step returned.
    #[prost(bytes = "vec", tag = "7")]
    pub(crate) hash: Vec<u8>,
    /// The step's refusals as text. The hash covers them; these explain a difference.
    #[prost(string, repeated, tag = "8")]
    pub(crate) refusals: Vec<String>,
    /// Never stored. The step is not carried out, but results in these rows of [`STARTS`].
    #[prost(uint32, repeated, tag = "9")]
    pub(crate) start: Vec<u32>,
}

/// One transaction. Signatures do not compress, and Ed25519 is deterministic, so an action
/// that a test key has signed is stored as its body and signed again when it is replayed.
#[derive(Clone, Message)]
pub(crate) struct Transaction {
    /// The seed of the key that signs `bytes`. Without one, `bytes` is the whole transaction.
    #[prost(uint32, optional, tag = "1")]
    pub(crate) seed: Option<u32>,
    #[prost(bytes = "vec", tag = "2")]
    pub(crate) bytes: Vec<u8>,
}

/// A file in `tests/released/`.
pub(super) fn path(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released");
    folder.join(name)
}

/// The public key of a seed.
pub(super) fn public_key(seed: u32) -> &'static [u8] {
    &KEYS[seed as usize].1
}

#[allow(clippy::disallowed_methods, reason = "records are files")]
pub(super) fn inflate(file: &Path) -> Vec<u8> {
    miniz_oxide::inflate::decompress_to_vec(&std::fs::read(file).unwrap()).unwrap()
}

#[allow(clippy::disallowed_methods, reason = "records are files")]
impl Record {
    pub(super) fn read(file: &Path) -> Self {
        Self::decode(inflate(file).as_slice()).unwrap()
    }

    /// The record of the oldest version. A history that began under an even older one starts with
    /// the state in which it arrived.
    pub(super) fn oldest() -> Self {
        let recorded = Self::read(&path(&format!("rules-{OLDEST}"))).steps;
        // The least height whose steps can be carried out in the present branch.
        let (mut steps, mut test, mut first) = (Vec::new(), String::new(), 0);
        for (at, mut step) in (0..).zip(recorded) {
            if !step.test.is_empty() {
                test = std::mem::take(&mut step.test);
            }
            if let Some(start) = STARTS.all.iter().find(|it| it.step == at) {
                step.start.clone_from(&start.rows);
                first = step.height + 1;
            } else if step.height == 0 && Genesis::decode(&*step.genesis).unwrap().rules >= OLDEST {
                first = 1;
            } else if step.height < first || step.height == 0 {
                first = u64::MAX;
                continue;
            }
            step.test = std::mem::take(&mut test);
            steps.push(step);
        }
        Self { steps }
    }

    pub(crate) fn write(&self, file: &Path) {
        let deflated = miniz_oxide::deflate::compress_to_vec(&self.encode_to_vec(), 6);
        std::fs::write(file, deflated).unwrap();
    }
}

impl Step {
    pub(crate) fn block(height: u64, time_ms: u64, transactions: &[&[u8]]) -> Self {
        Self {
            height,
            time_ms,
            transactions: transactions.iter().copied().map(Transaction::of).collect(),
            ..Self::default()
        }
    }
}

impl Transaction {
    fn of(bytes: &[u8]) -> Self {
        let action = SignedAction::decode(bytes).unwrap_or_default();
        let short = Self {
            seed: (0..=255).find(|seed| public_key(*seed) == action.key),
            bytes: action.body,
        };
        if short.signed() == bytes {
            return short;
        }
        Self {
            seed: None,
            bytes: bytes.to_vec(),
        }
    }

    /// The bytes that consensus orders.
    pub(super) fn signed(&self) -> Vec<u8> {
        let Some(seed) = self.seed else {
            return self.bytes.clone();
        };
        let (key, public) = &KEYS[seed as usize];
        let action = SignedAction {
            body: self.bytes.clone(),
            key: public.clone(),
            signature: key.sign(&signing_bytes(&self.bytes)),
            received_at_ms: 0,
        };
        action.encode_to_vec()
    }
}
