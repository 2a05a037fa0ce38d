//! A federation that is nothing but its ledger.

use std::fmt;
use std::sync::LazyLock;

use anyhow::{Result, anyhow};
use dctrl_ledger::{Applied, BlockInput, MemoryState, StateRead, admit_all, apply_with, query};
use dctrl_proto::action::{self, Description, encoded_body};
use dctrl_proto::genesis::cluster_id;
use dctrl_proto::v1::{Genesis, Refusal, SignedAction};
use prost::Message;
use prost_reflect::{DescriptorPool, DynamicMessage, MessageDescriptor};

use crate::payouts::founding::{START_MS, Trusted};

const ACTION_LIFE_MS: u64 = 60_000;

pub(super) static DESCRIPTORS: LazyLock<DescriptorPool> = LazyLock::new(|| {
    DescriptorPool::decode(dctrl_proto::DESCRIPTORS).expect("the build has made them")
});

/// The description of a message of the protocol.
pub(super) fn descriptor(name: &str) -> MessageDescriptor {
    let found = DESCRIPTORS.get_message_by_name(&format!("dctrl.v1.{name}"));
    found.expect("the protocol has this message")
}

/// An action, and the key that signs it.
#[derive(Clone)]
pub(super) struct Act {
    pub(super) key: Vec<u8>,
    pub(super) action: &'static Description,
    pub(super) payload: DynamicMessage,
}

impl Act {
    /// One whose payload is written in JSON.
    pub(super) fn new(key: Vec<u8>, name: &str, json: &str) -> Self {
        let action = action::find(name).expect("there is such an action");
        let bytes = action
            .payload_from_json(json)
            .expect("the JSON fits the action");
        let payload = DynamicMessage::decode(descriptor(action.payload), bytes.as_slice());
        Self {
            key,
            action,
            payload: payload.expect("it was just encoded"),
        }
    }
}

impl fmt::Display for Act {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(to, "{} {{{}}}", self.action.name, self.payload)
    }
}

#[derive(Clone)]
pub(super) struct Federation {
    pub(super) state: MemoryState,
    pub(super) now_ms: u64,
    pub(super) cluster: [u8; 32],
    requests: u128,
}

impl Federation {
    pub(super) fn new(genesis: &Genesis) -> Result<Self> {
        let founded = dctrl_ledger::genesis(genesis).map_err(|why| anyhow!("{why:?}"))?;
        let mut state = MemoryState::default();
        state.apply(&founded.changes);
        Ok(Self {
            state,
            now_ms: START_MS,
            cluster: cluster_id(genesis),
            requests: 0,
        })
    }

    fn signed(&self, act: &Act, request: u128) -> SignedAction {
        let (request_id, expiry) = (request.to_be_bytes(), self.now_ms + ACTION_LIFE_MS);
        let payload = act.payload.encode_to_vec();
        SignedAction {
            key: act.key.clone(),
            signature: vec![0; 64],
            body: encoded_body(&self.cluster, request_id, expiry, act.action, payload)
                .encode_to_vec(),
        }
    }

    /// Whether an action would be carried out on a view of the present state.
    pub(super) fn admit(&self, state: &dyn StateRead, act: &Act) -> Result<(), Refusal> {
        let signed = [self.signed(act, self.requests + 1)];
        admit_all(state, self.now_ms, &signed, &Trusted)
            .remove(0)
            .map(drop)
    }

    /// What the next block would make of these actions. The state stays as it is.
    pub(super) fn block(&mut self, acts: &[Act]) -> Applied {
        let encoded = (self.requests + 1..).zip(acts);
        let encoded: Vec<_> = encoded
            .map(|(request, act)| self.signed(act, request).encode_to_vec())
            .collect();
        self.requests += acts.len() as u128;
        self.now_ms += 1;
        let block = BlockInput {
            height: query::meta(&self.state).height + 1,
            time_ms: self.now_ms,
            transactions: &encoded.iter().map(Vec::as_slice).collect::<Vec<_>>(),
        };
        apply_with(&self.state, &block, &Trusted)
    }
}
