//! What an action, a signer and a block may cost.

mod backlogs;
mod records;
mod shares;

use dctrl_ledger::{Applied, BlockInput, apply, query};
use dctrl_proto::action::{encoded_body, find, signing_bytes};
use dctrl_proto::v1::SignedAction;
use prost::Message;
use ring::digest::{SHA256, digest};
use ring::signature::{Ed25519KeyPair, KeyPair};
use serde_json::{Value, json};

use crate::common::{Federation, Key};

/// Who signs: one of the usual keys, or one that follows from a name.
#[derive(Clone, Copy)]
pub(crate) enum By<'n> {
    Seed(u8),
    Name(&'n str),
}

fn pair(name: &str) -> Ed25519KeyPair {
    Ed25519KeyPair::from_seed_unchecked(digest(&SHA256, name.as_bytes()).as_ref()).unwrap()
}

pub(crate) fn key_of(name: &str) -> String {
    hex::encode(pair(name).public_key())
}

pub(crate) fn member(id: &str) -> Value {
    json!({"member": {"id": id, "key": key_of(id), "roles": ["member"], "status": "Active"}})
}

/// A payload with an unknown field of so many bytes behind it.
fn padded(mut payload: Vec<u8>, bytes: usize) -> Vec<u8> {
    if bytes > 0 {
        prost::encoding::bytes::encode(99, &vec![0_u8; bytes], &mut payload);
    }
    payload
}

impl Federation {
    pub(crate) fn signed(&mut self, by: By<'_>, name: &str, json: &Value) -> SignedAction {
        self.signed_with_padding(by, name, json, 0)
    }

    pub(crate) fn signed_with_padding(
        &mut self,
        by: By<'_>,
        name: &str,
        json: &Value,
        padding: usize,
    ) -> SignedAction {
        let action = find(name).unwrap();
        let payload = padded(
            action.payload_from_json(&json.to_string()).unwrap(),
            padding,
        );
        let (request_id, expiry) = (self.next_request_id(), self.now_ms + 60_000);
        let body = encoded_body(&self.cluster, request_id, expiry, action, payload).encode_to_vec();
        let (key, signature) = match by {
            By::Seed(seed) => (
                Key::new(seed).public(),
                Key::new(seed).sign(&signing_bytes(&body)),
            ),
            By::Name(name) => {
                let pair = pair(name);
                let signature = pair.sign(&signing_bytes(&body));
                (
                    pair.public_key().as_ref().to_vec(),
                    signature.as_ref().to_vec(),
                )
            }
        };
        SignedAction {
            body,
            key,
            signature,
            received_at_ms: 0,
        }
    }

    /// One block, without the audits that are too slow for a large state.
    pub(crate) fn unaudited(&mut self, actions: &[SignedAction]) -> Applied {
        let bytes: Vec<Vec<u8>> = actions.iter().map(Message::encode_to_vec).collect();
        (self.height, self.now_ms) = (self.height + 1, self.now_ms + 1);
        let block = BlockInput {
            height: self.height,
            time_ms: self.now_ms,
            transactions: &bytes.iter().map(Vec::as_slice).collect::<Vec<_>>(),
        };
        self.tape.block(&block);
        let applied = apply(&self.state, &block);
        crate::costs::assert_declared(&applied.underdeclared);
        self.state.apply(&applied.changes);
        applied
    }

    /// Carries out one action for each payload, in as few blocks as have room for them.
    #[track_caller]
    pub(crate) fn does_all(&mut self, seed: u8, name: &str, all: impl Iterator<Item = Value>) {
        let mut left: Vec<_> = all
            .map(|json| self.signed(By::Seed(seed), name, &json))
            .collect();
        while !left.is_empty() {
            let later = left.split_off(left.len().min(500));
            let applied = self.unaudited(&left);
            for receipt in applied.receipts {
                assert_eq!(receipt.refusal, None, "{name}");
            }
            left = applied
                .deferred
                .iter()
                .map(|at| left[*at].clone())
                .chain(later)
                .collect();
        }
    }

    /// Empty blocks until nothing is due any more. Returns the work of each.
    pub(crate) fn catch_up(&mut self) -> Vec<u64> {
        let mut work = Vec::new();
        let is_due =
            |all: &Self| query::next_deadline_ms(&all.state).is_some_and(|at| at <= all.now_ms + 1);
        while is_due(self) {
            work.push(self.unaudited(&[]).work);
            assert!(work.len() < 200, "the backlog does not shrink");
        }
        work
    }
}
