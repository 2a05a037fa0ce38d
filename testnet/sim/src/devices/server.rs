//! A federation with one shared list, as nothing but its ledger.

use anyhow::{Context, Result, anyhow};
use dctrl_ledger::audience::Reader;
use dctrl_ledger::{BlockInput, MemoryState, query};
use dctrl_proto::action::{Description, Payload, action_id, encoded_body};
use dctrl_proto::genesis::cluster_id;
use dctrl_proto::v1::{
    GetPromisesRequest, ListSet, PromiseChanges, PromiseFields, PromiseKind, PromiseMake, Receipt,
    SignedAction,
};
use prost::Message;

use crate::costs::apply_with;
use crate::payouts::founding::{Party, START_MS, Trusted, bare, key, member};

const MEMBERS: [(&str, Party); 2] = [("ann", Party::Operator), ("ben", Party::Copayer(0))];
/// For how long what is signed can be ordered.
const VALID_MS: u64 = 120_000;

#[derive(Clone)]
pub(super) struct Server {
    state: MemoryState,
    cluster: [u8; 32],
    requests: u128,
    pub(super) now_ms: u64,
    pub(super) list_id: String,
}

impl Server {
    pub(super) fn new() -> Result<Self> {
        let genesis = bare(
            MEMBERS
                .map(|(id, party)| member(id.into(), party, "operator"))
                .into(),
        );
        let mut state = MemoryState::default();
        state.apply(
            &dctrl_ledger::genesis(&genesis)
                .map_err(|why| anyhow!("{why:?}"))?
                .changes,
        );
        let mut server = Self {
            state,
            cluster: cluster_id(&genesis),
            requests: 0,
            now_ms: START_MS,
            list_id: String::new(),
        };
        server.list_id = server.does(&ListSet {
            name: "Flat".into(),
            member_ids: vec!["ben".into()],
            ..ListSet::default()
        })?;
        for id in ["bins", "dishes", "stairs"] {
            server.does(&server.chore(id))?;
        }
        Ok(server)
    }

    pub(super) fn chore(&self, id: &str) -> PromiseMake {
        PromiseMake {
            list_id: self.list_id.clone(),
            promise_id: id.into(),
            kind: PromiseKind::Chore.into(),
            fields: Some(PromiseFields {
                title: id.into(),
                ..PromiseFields::default()
            }),
            ..PromiseMake::default()
        }
    }

    fn does<P: Payload>(&mut self, payload: &P) -> Result<String> {
        let action = self.sign(0, P::ACTION, payload.encode_to_vec());
        let receipt = self
            .block(Some(&action))
            .filter(|receipt| receipt.refusal.is_none());
        Ok(receipt.context("the list cannot be made")?.subject)
    }

    pub(super) fn sign(
        &mut self,
        who: usize,
        action: &Description,
        payload: Vec<u8>,
    ) -> SignedAction {
        self.requests += 1;
        let body = encoded_body(
            &self.cluster,
            self.requests.to_be_bytes(),
            self.now_ms + VALID_MS,
            action,
            payload,
        );
        SignedAction {
            key: key(MEMBERS[who].1),
            signature: vec![0; 64],
            body: body.encode_to_vec(),
            received_at_ms: 0,
        }
    }

    /// How the action has ended, now or before; nothing for one that has expired.
    pub(super) fn block(&mut self, action: Option<&SignedAction>) -> Option<Receipt> {
        let bytes = action.map(Message::encode_to_vec);
        let height = query::meta(&self.state).height + 1;
        let transactions = &Vec::from_iter(bytes.as_deref());
        self.state.apply(
            &apply_with(
                &self.state,
                &BlockInput {
                    height,
                    time_ms: self.now_ms,
                    transactions,
                },
                &Trusted,
            )
            .changes,
        );
        query::receipt(&self.state, &action_id(action?))
    }

    pub(super) fn changes(&self, who: usize, asked: &GetPromisesRequest) -> Result<PromiseChanges> {
        Ok(query::task_changes(
            &self.state,
            &Reader::Member(MEMBERS[who].0.into()),
            asked,
        )?)
    }
}
