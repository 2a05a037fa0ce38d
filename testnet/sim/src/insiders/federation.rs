//! A federation that is nothing but its ledger.

use std::fmt;
use std::sync::LazyLock;

use anyhow::{Result, anyhow};
use dctrl_ledger::{Applied, BlockInput, MemoryState, StateRead, admit_all, query};
use dctrl_proto::action::{self, Description, Payload, encoded_body};
use dctrl_proto::genesis::cluster_id;
use dctrl_proto::protocol_version::approval;
use dctrl_proto::v1::{Genesis, NodeUpgrade, Refusal, SignedAction};
use prost::Message;
use prost_reflect::{DescriptorPool, DynamicMessage, MessageDescriptor};

use super::payments::Bitcoin;
use crate::costs::apply_with;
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
    pub(super) encoded: Vec<u8>,
}

impl Act {
    /// One whose payload is written in JSON.
    pub(super) fn new(key: Vec<u8>, name: &str, json: &str) -> Self {
        let action = action::find(name).expect("there is such an action");
        let encoded = action
            .payload_from_json(json)
            .expect("the JSON fits the action");
        Self {
            key,
            action,
            encoded,
        }
    }

    pub(super) fn typed<P: Payload + Message>(key: Vec<u8>, payload: &P) -> Self {
        Self {
            key,
            action: P::ACTION,
            encoded: payload.encode_to_vec(),
        }
    }

    pub(super) fn dynamic(
        key: Vec<u8>,
        action: &'static Description,
        payload: &DynamicMessage,
    ) -> Self {
        // `encode_to_vec` would go through all fields twice.
        let mut encoded = Vec::new();
        payload.encode_raw(&mut encoded);
        Self {
            key,
            action,
            encoded,
        }
    }

    pub(super) fn payload(&self) -> DynamicMessage {
        let payload =
            DynamicMessage::decode(descriptor(self.action.payload), self.encoded.as_slice());
        payload.expect("it was encoded here")
    }
}

impl fmt::Display for Act {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(to, "{} {{{}}}", self.action.name, self.payload())
    }
}

#[derive(Clone)]
pub(super) struct Federation {
    pub(super) state: MemoryState,
    pub(super) now_ms: u64,
    pub(super) cluster: [u8; 32],
    pub(super) bitcoin: Bitcoin,
    /// When the ledger next has something to do by itself.
    pub(super) next_deadline_ms: Option<u64>,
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
            bitcoin: Bitcoin::default(),
            next_deadline_ms: None,
            requests: 0,
        })
    }

    fn signed(&self, act: &Act, request: u128) -> SignedAction {
        let (payload, expiry) = (act.encoded.clone(), self.now_ms + ACTION_LIFE_MS);
        let request_id = match act.action.name {
            NodeUpgrade::NAME => approval(NodeUpgrade::decode(&*payload).unwrap_or_default().rules),
            _ => request.to_be_bytes(),
        };
        SignedAction {
            key: act.key.clone(),
            signature: vec![0; 64],
            body: encoded_body(&self.cluster, request_id, expiry, act.action, payload)
                .encode_to_vec(),
            received_at_ms: 0,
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
