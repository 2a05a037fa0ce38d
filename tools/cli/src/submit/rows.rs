//! Submits the actions of a file's rows in their order, without waiting for a block after each.

use std::time::Duration;

use dctrl_auth::Identity;
use dctrl_host::clock::now_ms;
use dctrl_import::matching::{Effect, Outcome, transfers::Step};
use dctrl_proto::action::{Description, Payload, action_id};
use dctrl_proto::v1::{GetActionRequest, RefusalCode, SignedAction, Stage};

use super::{RequestId, SubmitArgs, TRANSIT, Wait, checked, hand_in, sign};
use crate::{context::Context, failure::Failure};

/// Actions that are on their way at once.
const WINDOW: usize = 64;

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

/// An action that a node has taken.
struct Sent {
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
    let (identity, mut waiting) = (context.identity()?, Vec::new());
    for one in actions {
        if outcomes[one.row].effect == Effect::Cannot {
            continue;
        }
        let mut sent = send(&identity, context, one).await;
        // It may need what an earlier one makes, such as the payer of a family.
        if matches!(sent, Err(Failure::Refused(_))) && !waiting.is_empty() {
            finish(context, outcomes, &mut waiting).await?;
            sent = send(&identity, context, one).await;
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

async fn send(identity: &Identity, context: &Context, one: &RowAction) -> Result<Sent, Failure> {
    let request = RequestId::fresh(now_ms());
    let signed = sign(identity, context, request, one.action, one.payload.clone()).await?;
    let args = SubmitArgs {
        wait: Wait::Received,
        ..SubmitArgs::usual()
    };
    hand_in(context, &args, request, signed.clone()).await?;
    Ok(Sent {
        row: one.row,
        request,
        signed,
    })
}

async fn finish(
    context: &Context,
    outcomes: &mut [&mut Outcome],
    waiting: &mut Vec<Sent>,
) -> Result<(), Failure> {
    let ends = futures_util::future::join_all(waiting.iter().map(|sent| end(context, sent))).await;
    for (sent, end) in waiting.drain(..).zip(ends) {
        end.or_else(|failure| note(outcomes[sent.row], failure))?;
    }
    Ok(())
}

async fn end(context: &Context, sent: &Sent) -> Result<(), Failure> {
    let (args, id) = (SubmitArgs::usual(), action_id(&sent.signed));
    let question = GetActionRequest {
        action_id: id.to_vec(),
        wait_for: Stage::Final.into(),
        timeout_ms: args.timeout * 1000,
        prove: true,
        ..GetActionRequest::default()
    };
    let timeout = Duration::from_secs(args.timeout.into()) + TRANSIT;
    let asked = context.nodes.ask(timeout, async |mut client| {
        client.get_action(question.clone()).await
    });
    match asked.await {
        Ok(answered) => checked(context, sent.request, id, answered).await,
        // The node that took it may have gone.
        Err(_) => hand_in(context, &args, sent.request, sent.signed.clone()).await,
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
        failure => {
            eprintln!(
                "stopped at line {}; run it again, and no row counts twice",
                outcome.line
            );
            Err(failure)
        }
    }
}
