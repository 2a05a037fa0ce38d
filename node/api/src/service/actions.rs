//! Handing an action in, and waiting for what becomes of it.

use std::sync::Arc;

use dctrl_auth::{Identity, fresh_request_id};
use dctrl_host::clock::now_ms;
use dctrl_proto::{action::Payload, status::from_status, v1::Refusal};
use dctrl_proto::{
    action::{ACTION_BYTES_MAX, REQUEST_ID_BYTES, action_id, body},
    v1::{
        ActionBody, EncryptTextsRequest, GetActionRequest, SignedAction, Stage, SubmitReply,
        SubmitRequest,
    },
};
use prost::Message;
use tonic::{Response, Status};

use super::{Answer, Service};
use crate::node_client::unavailable;
use crate::{acknowledge::Question, refusal, stage};

/// The rule that refuses an action behind its expiry.
const EXPIRED: &str = "action.expired";

/// How long an action of the node itself may wait for its order.
const EXPIRY_MS: u64 = 60_000;

/// The most actions that can follow the first in one request.
const FOLLOWING_MAX: usize = 100;

fn check_sizes(first: &SignedAction, following: &[SignedAction]) -> Result<(), Status> {
    if following.len() > FOLLOWING_MAX {
        let message = format!("At most {FOLLOWING_MAX} actions can follow the first.");
        return Err(refusal::invalid("submit.following", "following", message));
    }
    let mut all = following.iter().chain([first]);
    if all.any(|action| action.encoded_len() > ACTION_BYTES_MAX) {
        let message = format!("An action has at most {ACTION_BYTES_MAX} bytes.");
        return Err(refusal::invalid("action.size", "action", message));
    }
    Ok(())
}

impl Service {
    /// Signs an action, submits it and waits until it is ordered.
    ///
    /// # Errors
    /// If it is refused, or not ordered in time.
    pub async fn act(&self, signer: &Identity, payload: &impl Payload) -> Result<(), Refusal> {
        self.act_with_id(signer, fresh_request_id(), payload).await
    }

    /// Like [`Self::act`], with a given request id.
    ///
    /// # Errors
    /// Also if another action of the signer has that id.
    pub async fn act_with_id(
        &self,
        signer: &Identity,
        request_id: [u8; REQUEST_ID_BYTES],
        payload: &impl Payload,
    ) -> Result<(), Refusal> {
        let action = signer.sign_action(self.cluster(), request_id, now_ms() + EXPIRY_MS, payload);
        let request = SubmitRequest {
            action: Some(action),
            wait_for: Stage::Ordered.into(),
            ..SubmitRequest::default()
        };
        let reply = self.hand_in(request).await.map_err(|status| {
            from_status(&status).unwrap_or_else(|| unavailable(status.message()))
        })?;
        let receipt = reply
            .into_inner()
            .receipt
            .ok_or_else(|| unavailable("It was not ordered in time."))?;
        receipt.refusal.map_or(Ok(()), Err)
    }

    /// Like [`Self::act`], but encrypts the action's personal texts first.
    ///
    /// # Errors
    /// Also if this node is no data custodian for them.
    pub async fn act_encrypted<P: Payload>(
        &self,
        signer: &Identity,
        payload: &P,
    ) -> Result<(), Refusal> {
        if !P::ACTION.has_personal_texts {
            return self.act(signer, payload).await;
        }
        let expires_at_ms = now_ms() + EXPIRY_MS;
        let body = body(self.cluster(), fresh_request_id(), expires_at_ms, payload).encode_to_vec();
        let request = EncryptTextsRequest { body, probe: false };
        let reply = self.encrypt_for(signer.public_key(), request).await?;
        let body = ActionBody::decode(&*reply.body).map_err(unavailable)?;
        let encrypted = P::decode(&*body.payload).map_err(unavailable)?;
        self.act(signer, &encrypted).await
    }

    pub(super) async fn hand_in(&self, request: SubmitRequest) -> Answer<SubmitReply> {
        let wanted = stage::wanted(request.wait_for)?;
        let timeout = stage::timeout(request.timeout_ms)?;
        let action = request.action.ok_or_else(|| {
            refusal::invalid(
                "submit.action",
                "action",
                "There is no action in the request.",
            )
        })?;
        check_sizes(&action, &request.following)?;
        let question = question(&action, request.prove);
        let _waiter = self.waiter()?;
        let submit = Arc::clone(&self.gateway.submit);
        let submit_all = move || {
            submit(action)?;
            let taken = request
                .following
                .into_iter()
                .map_while(|next| submit(next).ok());
            Ok::<u32, Refusal>(taken.map(|_| 1).sum())
        };
        let submitted = tokio::task::spawn_blocking(submit_all)
            .await
            .map_err(|_| Status::internal("the submission was cut off"))?;
        // What came too late has an end too, which the ledger's time determines.
        let (wanted, refused, following_taken) = match submitted {
            Ok(taken) => (wanted, None, taken),
            Err(refused) if refused.rule == EXPIRED => (Stage::Final, Some(refused), 0),
            Err(refused) => return Err(refusal::status(&refused)),
        };
        let reached = stage::wait(&self.gateway, &self.stopped, &question, wanted, timeout);
        let reply = |reached| {
            Response::new(SubmitReply {
                following_taken,
                ..reached
            })
        };
        match (reached.await?, refused) {
            (Some(reached), _) if reached.stage() >= wanted => Ok(reply(reached)),
            (_, Some(refused)) => Err(refusal::status(&refused)),
            (reached, None) => {
                // It was taken a moment ago, whatever has become of it since.
                let reached = reached.unwrap_or_else(|| received(&question));
                if reached.stage() >= wanted {
                    Ok(reply(reached))
                } else {
                    let within_ms = self.moves_within_ms(&question.name).await;
                    let is_over = within_ms.is_some_and(|ms| timeout.as_millis() >= ms.into());
                    Err(stage::too_late(wanted, &reached, timeout, is_over))
                }
            }
        }
    }

    pub(super) async fn how_far(&self, request: GetActionRequest) -> Answer<SubmitReply> {
        let question = Question::try_from(&request).map_err(|refused| refusal::status(&refused))?;
        let wanted = stage::wanted(request.wait_for)?;
        let timeout = stage::timeout(request.timeout_ms)?;
        let _waiter = self.waiter()?;
        // An action that is not ordered here may still be on its way from another node.
        let reached = stage::wait(&self.gateway, &self.stopped, &question, wanted, timeout);
        match reached.await? {
            None => {
                let message = "This node does not know such an action.";
                Err(refusal::status(&refusal::not_found(
                    "action.id",
                    "action_id",
                    message,
                )))
            }
            Some(reached) if reached.stage() < wanted => {
                Err(stage::too_late(wanted, &reached, timeout, false))
            }
            Some(reached) => Ok(Response::new(reached)),
        }
    }
}

/// What the action says of itself.
fn question(action: &SignedAction, prove: bool) -> Question {
    let body = ActionBody::decode(action.body.as_slice()).unwrap_or_default();
    Question {
        id: action_id(action),
        expires_at_ms: body.expires_at_ms,
        name: body.name,
        prove,
    }
}

fn received(question: &Question) -> SubmitReply {
    SubmitReply {
        action_id: question.id.to_vec(),
        stage: Stage::Received.into(),
        ..SubmitReply::default()
    }
}
