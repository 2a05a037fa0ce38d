//! Submits the actions of a file's rows in their order, without waiting for a block after each.

use std::{collections::VecDeque, time::Duration};

use dctrl_auth::Identity;
use dctrl_host::clock::now_ms;
use dctrl_import::matching::{Effect, Outcome, transfers::Step};
use dctrl_proto::action::{Description, Payload, action_id};
use dctrl_proto::v1::{GetActionRequest, RefusalCode, SignedAction, Stage};
use prost::Message;

use super::{RequestId, SubmitArgs, TRANSIT, Wait, checked, hand_in, sign};
use crate::{context::Context, failure::Failure};

/// Actions that are on their way at once. More might exceed a signer's share of a block, and those
/// that are deferred lose their place in the order. A purchase also has to wait for such a block.
pub(super) const WINDOW: usize = 16;
/// The most bytes of actions that follow the first in one request.
const FOLLOWING_BYTES_MAX: usize = 128 << 10;

/// An action for the row at a position.
pub(crate) struct RowAction {
    pub(crate) row: usize,
    action: &'static Description,
    payload: Vec<u8>,
}

impl RowAction {
    pub(crate) fn of_step(row: usize, step: &Step) -> Self {
        let (action, payload) = step.encoded();
        Self {
            row,
            action,
            payload,
        }
    }

    pub(crate) fn new<P: Payload>(row: usize, payload: &P) -> Self {
        Self {
            row,
            action: P::ACTION,
            payload: payload.encode_to_vec(),
        }
    }
}

/// A signed action of a row. It is never signed again, because a node may have taken it without saying so.
#[derive(Clone)]
struct Signed {
    row: usize,
    request: RequestId,
    signed: SignedAction,
}

/// Submits the actions, and notes each refusal in the outcome of its row. A row that has failed
/// gets no further action.
pub(crate) async fn submit_rows(
    context: &Context,
    outcomes: &mut [&mut Outcome],
    actions: &[RowAction],
) -> Result<(), Failure> {
    if actions.is_empty() {
        return Ok(());
    }
    let mut sender = Sender {
        context,
        identity: context.identity()?,
        ahead: VecDeque::new(),
        taken: 0,
    };
    let mut waiting = Vec::new();
    for (at, one) in actions.iter().enumerate() {
        let mut signed = sender.ahead.pop_front();
        let is_sound = |it: &&RowAction| outcomes[it.row].effect != Effect::Cannot;
        if !is_sound(&one) {
            continue;
        }
        let later = actions[at + 1..].iter().take(WINDOW - 1 - waiting.len());
        let later = Vec::from_iter(later.take_while(is_sound));
        let mut sent = sender.send(one, &mut signed, &later).await;
        // It may need what an earlier one makes, such as the payer of a family.
        if matches!(sent, Err(Failure::Refused(_))) && !waiting.is_empty() {
            finish(context, outcomes, &mut waiting).await?;
            sent = sender.send(one, &mut signed, &[]).await;
        }
        match sent {
            Ok(sent) => waiting.push(sent),
            Err(failure) => note(outcomes[one.row], failure)?,
        }
        if waiting.len() == WINDOW {
            finish(context, outcomes, &mut waiting).await?;
        }
    }
    finish(context, outcomes, &mut waiting).await
}

/// Hands in each action together with those after it.
struct Sender<'c> {
    context: &'c Context,
    identity: Identity,
    /// The next actions.
    ahead: VecDeque<Signed>,
    /// How many of them a node has taken.
    taken: usize,
}

impl Sender<'_> {
    async fn sign(&self, one: &RowAction) -> Result<Signed, Failure> {
        let (request, payload) = (RequestId::fresh(now_ms()), one.payload.clone());
        Ok(Signed {
            row: one.row,
            request,
            signed: sign(&self.identity, self.context, request, one.action, payload).await?,
        })
    }

    /// Makes sure that a node has taken an action, and offers it the `later` ones too.
    async fn send(
        &mut self,
        one: &RowAction,
        signed: &mut Option<Signed>,
        later: &[&RowAction],
    ) -> Result<Signed, Failure> {
        let own = match signed {
            Some(signed) => signed.clone(),
            None => signed.insert(self.sign(one).await?).clone(),
        };
        if self.taken > 0 {
            self.taken -= 1;
            return Ok(own);
        }
        for next in later.iter().skip(self.ahead.len()) {
            // The failure is dealt with when its turn has come.
            let Ok(signed) = self.sign(next).await else {
                break;
            };
            self.ahead.push_back(signed);
        }
        let mut bytes = 0;
        let following = self.ahead.iter().take(later.len()).map_while(|next| {
            bytes += next.signed.encoded_len();
            (bytes <= FOLLOWING_BYTES_MAX).then(|| next.signed.clone())
        });
        let following = Vec::from_iter(following);
        let (offered, args) = (
            following.len(),
            SubmitArgs {
                wait: Wait::Received,
                ..SubmitArgs::usual()
            },
        );
        let answer = hand_in(
            self.context,
            &args,
            own.request,
            own.signed.clone(),
            following,
        );
        self.taken = offered.min(answer.await?.reply.reply.following_taken as usize);
        Ok(own)
    }
}

async fn finish(
    context: &Context,
    outcomes: &mut [&mut Outcome],
    waiting: &mut Vec<Signed>,
) -> Result<(), Failure> {
    let ends = futures_util::future::join_all(waiting.iter().map(|sent| end(context, sent))).await;
    for (sent, end) in waiting.drain(..).zip(ends) {
        end.or_else(|failure| note(outcomes[sent.row], failure))?;
    }
    Ok(())
}

async fn end(context: &Context, sent: &Signed) -> Result<(), Failure> {
    let (args, id) = (SubmitArgs::usual(), action_id(&sent.signed));
    let question = GetActionRequest {
        action_id: id.to_vec(),
        wait_for: Stage::Final.into(),
        timeout_ms: super::TIMEOUT_MS,
        prove: true,
        ..GetActionRequest::default()
    };
    let timeout = Duration::from_millis(super::TIMEOUT_MS.into()) + TRANSIT;
    let asked = context.nodes.ask(timeout, async |mut client| {
        client.get_action(question.clone()).await
    });
    match asked.await {
        Ok(answered) => {
            checked(
                context,
                sent.request,
                (id, super::body_of(&sent.signed).expires_at_ms),
                answered,
            )
            .await
        }
        // The node that took it may have gone.
        Err(_) => {
            hand_in(
                context,
                &args,
                sent.request,
                sent.signed.clone(),
                Vec::new(),
            )
            .await
        }
    }
    .map(drop)
}

/// A refusal concerns only its row. Anything else ends the import.
fn note(outcome: &mut Outcome, failure: Failure) -> Result<(), Failure> {
    match failure {
        Failure::Refused(refusal) if refusal.code() != RefusalCode::Unavailable => {
            (outcome.effect, outcome.description) = (Effect::Cannot, refusal.message);
            Ok(())
        }
        failure => Err(stopped(outcome, failure)),
    }
}

/// Says at which row a failure has ended the import.
pub(super) fn stopped(outcome: &Outcome, failure: Failure) -> Failure {
    eprintln!(
        "stopped at line {}; run it again, and no row counts twice",
        outcome.line
    );
    failure
}
