//! Submits a signed action and waits for its result.
//!
//! An action must be the same bytes when it is handed in again, or it is
//! refused as another one under the same request id. So the request id
//! carries the time it was made (48 bits of milliseconds, then 80 random
//! bits), and the expiry is counted from there: the same id and the same
//! arguments always make the same action.

pub(crate) mod memberships;
pub(crate) mod rows;

use std::cell::Cell;
use std::error::Error;
use std::iter::successors;
use std::time::Duration;

use clap::{Args, ValueEnum};
use dctrl_auth::Identity;
use dctrl_host::clock::now_ms;
use dctrl_proto::consent::Pending;
use dctrl_proto::{
    action::{Description, Payload, REQUEST_ID_BYTES, action_id},
    genesis::cluster_id,
    status::from_status,
    v1::{ActionBody, Refusal, RefusalCode, SignedAction, Stage, SubmitReply, SubmitRequest},
};
use dctrl_ui::terminal::text;
use serde::Serialize;

use dctrl_ui::{features::actions, terminal::safe::printable};

use crate::{
    context::Context, failure::Failure, output::Answered, prove, texts, verify::Signatures,
};

/// An action is void this long after its request id was made.
const VALID_MS: u64 = 10 * 60 * 1000;
/// The same for one that moves something, so that no frozen node can hold it until its sender has left.
const URGENT_VALID_MS: u64 = 45_000;
/// How long a command waits, unless it is told otherwise or something can move for longer.
const TIMEOUT_MS: u32 = 20_000;
/// Bytes of the time in a request id.
const TIME_BYTES: usize = 6;
/// Added to the wait on the node, for the way there and back.
pub(crate) const TRANSIT: Duration = Duration::from_secs(2);

/// How an action is submitted.
#[derive(Args, Clone, Debug)]
pub struct SubmitArgs {
    /// The stage that the action must reach before the command returns
    #[arg(long, value_enum, default_value = "final")]
    wait: Wait,
    /// Seconds to wait for that stage. The default is 20, or 30 for a purchase
    #[arg(long, value_name = "SECONDS", value_parser = clap::value_parser!(u32).range(1..=120))]
    timeout: Option<u32>,
    /// Retry an earlier request, using the id that it printed. With the same arguments, the action
    /// takes effect only once. To create your own id, write the time in milliseconds since 1970 as
    /// 12 hex digits, followed by 20 random ones
    #[arg(long, value_name = "HEX", value_parser = parse_request_id)]
    request_id: Option<RequestId>,
    /// The request id was made here, and was never sent before.
    #[arg(skip)]
    fresh: bool,
}

impl SubmitArgs {
    /// For a command with many actions: each has a request id of its own.
    pub(crate) fn usual() -> Self {
        Self {
            wait: Wait::Final,
            timeout: None,
            request_id: None,
            fresh: false,
        }
    }

    /// Fixes the request id, and also returns its creation time. Use it for payloads that contain a
    /// time, which must not change when the request is repeated.
    #[must_use]
    pub fn pinned(self) -> (Self, u64) {
        let request = self
            .request_id
            .unwrap_or_else(|| RequestId::fresh(now_ms()));
        let pinned = Self {
            request_id: Some(request),
            fresh: self.request_id.is_none(),
            ..self
        };
        (pinned, request.made_at_ms())
    }

    /// The request id; another one each time, unless it is pinned.
    pub(crate) fn request_bytes(&self) -> [u8; REQUEST_ID_BYTES] {
        self.request_id
            .map_or_else(dctrl_auth::fresh_request_id, |id| id.0)
    }
}

/// A stage of an action.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Wait {
    /// One node has received the action, which guarantees nothing
    Received,
    /// That node has ordered the action and saved it to disk
    Ordered,
    /// A quorum has signed the resulting state
    Final,
}

impl From<Wait> for Stage {
    fn from(wait: Wait) -> Self {
        match wait {
            Wait::Received => Self::Received,
            Wait::Ordered => Self::Ordered,
            Wait::Final => Self::Final,
        }
    }
}

/// Identifies one request: the time in milliseconds, followed by random bits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RequestId([u8; REQUEST_ID_BYTES]);

impl RequestId {
    fn fresh(now_ms: u64) -> Self {
        let mut bytes = dctrl_auth::fresh_request_id();
        bytes[..TIME_BYTES].copy_from_slice(&now_ms.to_be_bytes()[8 - TIME_BYTES..]);
        Self(bytes)
    }

    /// When an action with this id becomes void, milliseconds since 1970.
    pub(crate) fn expires_at_ms(self, name: &str) -> u64 {
        let is_urgent = dctrl_proto::action::find(name).is_ok_and(Description::is_urgent);
        self.made_at_ms() + if is_urgent { URGENT_VALID_MS } else { VALID_MS }
    }

    fn made_at_ms(self) -> u64 {
        let mut time = [0; 8];
        time[8 - TIME_BYTES..].copy_from_slice(&self.0[..TIME_BYTES]);
        u64::from_be_bytes(time)
    }
}

/// Reads a request id.
///
/// # Errors
/// If the text is no such id.
pub(crate) fn parse_request_id(text: &str) -> Result<RequestId, String> {
    let mut bytes = [0; REQUEST_ID_BYTES];
    hex::decode_to_slice(text, &mut bytes)
        .map_err(|error| format!("a request id is 32 hexadecimal digits: {error}"))?;
    Ok(RequestId(bytes))
}

/// What became of an action.
#[derive(Debug, Serialize)]
pub struct Outcome {
    /// The reply of the node.
    #[serde(flatten)]
    pub reply: SubmitReply,
    /// The request id in hexadecimal, for `--request-id`.
    pub request_id: String,
    /// The signatures on the final result. `None` before then, or if it is not proven.
    #[serde(rename = "final", skip_serializing_if = "Option::is_none")]
    pub signatures: Option<Signatures>,
    /// What the action has done, in plain words.
    #[serde(skip)]
    pub sentence: String,
    #[serde(skip)]
    is_verbose: bool,
}

/// Signs and submits `payload`, and waits as asked. A node that is not available is passed over:
/// another one gets the same signed bytes. The final result is verified.
///
/// # Errors
/// The refusal, at once or by the ordered state; that the action expired before
/// it was ordered; or that the stage was not reached in time.
pub async fn submit<P: Payload>(
    context: &Context,
    args: &SubmitArgs,
    payload: &P,
) -> Result<Answered<Outcome>, Failure> {
    submit_encoded(context, args, P::ACTION, payload.encode_to_vec()).await
}

/// [`submit`] for a payload that is encoded already.
///
/// # Errors
/// As [`submit`].
pub async fn submit_encoded(
    context: &Context,
    args: &SubmitArgs,
    action: &Description,
    payload: Vec<u8>,
) -> Result<Answered<Outcome>, Failure> {
    submit_as(&context.identity()?, context, args, action, payload).await
}

/// [`submit_encoded`] with another key than one's own.
pub(crate) async fn submit_as(
    identity: &Identity,
    context: &Context,
    args: &SubmitArgs,
    action: &Description,
    payload: Vec<u8>,
) -> Result<Answered<Outcome>, Failure> {
    let request = args
        .request_id
        .unwrap_or_else(|| RequestId::fresh(now_ms()));
    let fields = action.payload_to_json(&payload);
    let signed = sign(identity, context, request, action, payload).await?;
    let mut outcome = hand_in(context, args, request, signed, Vec::new()).await?;
    outcome.reply.sentence = sentence(action, &fields, &outcome.reply.reply);
    Ok(outcome)
}

/// Has an action's personal texts encrypted, and signs it.
async fn sign(
    identity: &Identity,
    context: &Context,
    request: RequestId,
    action: &Description,
    payload: Vec<u8>,
) -> Result<SignedAction, Failure> {
    let cluster = cluster_id(context.genesis()?);
    let expires_at_ms = request.expires_at_ms(action.name);
    let body = ActionBody {
        cluster: cluster.to_vec(),
        name: action.name.to_owned(),
        request_id: request.0.to_vec(),
        expires_at_ms,
        payload,
    };
    let payload = texts::encrypt(context, identity, action, body).await?;
    Ok(identity.sign_encoded(&cluster, request.0, expires_at_ms, action, payload))
}

/// What an action has done, and the id of anything that it has created.
fn sentence(action: &Description, fields: &serde_json::Value, reply: &SubmitReply) -> String {
    let subject = reply.receipt.as_ref().map_or("", |it| &it.subject);
    let done = printable(&text::plain(&actions::done(
        action,
        fields,
        subject,
        |_, _| None,
    )));
    let is_new = Pending::of(subject).is_none()
        && !subject.is_empty()
        && !subject.contains('/')
        && !actions::values(fields)
            .iter()
            .any(|(_, value)| value == subject);
    match is_new {
        true => format!(
            "{done}\n{}",
            t!("submit-its-id-is", id = printable(subject))
        ),
        false => done,
    }
}

async fn hand_in(
    context: &Context,
    args: &SubmitArgs,
    request: RequestId,
    action: SignedAction,
    following: Vec<SignedAction>,
) -> Result<Answered<Outcome>, Failure> {
    let (id, request_id) = (action_id(&action), hex::encode(request.0));
    let body = body_of(&action);
    let urgent = dctrl_proto::action::find(&body.name)
        .ok()
        .filter(|it| it.is_urgent());
    let wait_ms = urgent.and_then(|it| u32::try_from(it.wait_ms).ok());
    let usual_ms = wait_ms.unwrap_or(0).max(TIMEOUT_MS);
    let timeout_ms = args.timeout.map_or(usual_ms, |seconds| seconds * 1000);
    let message = SubmitRequest {
        action: Some(action),
        wait_for: Stage::from(args.wait).into(),
        timeout_ms,
        prove: true,
        following,
    };
    let timeout = Duration::from_millis(timeout_ms.into()) + TRANSIT;
    // How many nodes may have taken it, and why the others did not.
    let (sent, halt) = (Cell::new(0), Cell::new(None));
    let answered = context
        .nodes
        .ask(timeout, async |mut client| {
            sent.set(sent.get() + 1);
            let answer = client.submit(message.clone()).await;
            if let Err(status) = &answer {
                let halted = from_status(status).filter(|it| it.rule == "node.halted");
                let mut causes = successors(status.source(), |&it| it.source());
                if halted.is_some() || causes.any(<dyn Error>::is::<tonic::ConnectError>) {
                    sent.set(sent.get() - 1);
                    halt.set(halted.or(halt.take()));
                }
            }
            answer
        })
        .await
        .map_err(|failure| match halt.take() {
            Some(refusal) if sent.get() == 0 => Failure::Refused(refusal),
            _ => failure,
        })
        .inspect_err(|failure| {
            let repeated = (args.request_id.is_some() && !args.fresh) || sent.get() > 1;
            match failure {
                // To send it again would be a new request, with nobody there.
                Failure::Deadline(_) if wait_ms.is_some_and(|ms| ms <= timeout_ms) => {
                    eprintln!("look it up later with: dctrl action {}", hex::encode(id));
                }
                Failure::Deadline(_) | Failure::Unreachable(_) => {
                    eprintln!("look it up later with: dctrl action {}", hex::encode(id));
                    eprintln!("the outcome is open; ask again with --request-id {request_id}");
                }
                // One node's word for now, and not what became of the action.
                Failure::Refused(_) if repeated => eprintln!(
                    "this node does not take it now; what was handed in before may still \
                     take effect until {}: dctrl action {}",
                    text::time(body.expires_at_ms),
                    hex::encode(id)
                ),
                _ => {}
            }
        })?;
    checked(context, request, (id, body.expires_at_ms), answered).await
}

fn body_of(action: &SignedAction) -> ActionBody {
    prost::Message::decode(&*action.body).unwrap_or_default()
}

/// What a node says of an action, once its proof is checked.
async fn checked(
    context: &Context,
    request: RequestId,
    (id, expires_at_ms): ([u8; 32], u64),
    answered: Answered<SubmitReply>,
) -> Result<Answered<Outcome>, Failure> {
    let mut reply = answered.reply;
    if reply.action_id != id {
        return Err(Failure::Unverified {
            rule: "submit.action_id",
            message: format!("{} answered for another action", answered.answered_by),
        });
    }
    let signatures = prove::check(context, &mut reply, expires_at_ms).await?;
    if reply.stage() == Stage::Expired {
        return Err(Failure::Refused(expired()));
    }
    if let Some(mut refusal) = reply.receipt.as_ref().and_then(|one| one.refusal.clone()) {
        texts::decrypt(&context.nodes, &mut refusal).await;
        return Err(Failure::Refused(refusal));
    }
    Ok(Answered {
        reply: Outcome {
            reply,
            request_id: hex::encode(request.0),
            signatures,
            sentence: String::new(),
            is_verbose: context.out.is_verbose(),
        },
        answered_by: answered.answered_by,
    })
}

/// Submits and prints the outcome: for actions whose outcome is all there is to say.
///
/// # Errors
/// As [`submit`].
pub async fn submit_and_show<P: Payload>(
    context: &mut Context,
    args: &SubmitArgs,
    payload: &P,
) -> Result<(), Failure> {
    let outcome = submit(context, args, payload).await?;
    context
        .out
        .answer(&outcome, |outcome| describe(P::NAME, outcome))
}

fn expired() -> Refusal {
    Refusal::rule(
        RefusalCode::Precond,
        "action.expired",
        "the action expired before it was ordered; it will never take effect",
    )
}

/// The outcome in plain words. With `--verbose`, its proof follows.
#[must_use]
pub fn describe(name: &str, outcome: &Outcome) -> String {
    let Outcome {
        reply,
        signatures,
        request_id,
        ..
    } = outcome;
    let mut lines = Vec::new();
    if let Some(receipt) = &reply.receipt {
        lines.push(outcome.sentence.clone());
        lines.extend(Pending::of(&receipt.subject).map(|pending| match pending {
            Pending::Offer(id) => format!("    dctrl offers accept {id}"),
            Pending::Decision(id) => format!("    dctrl decisions approve {id}"),
        }));
    }
    // Anything less than a proven end has to be said.
    if outcome.is_verbose || signatures.is_none() {
        lines.push(format!("{name} {}", describe_end(reply, *signatures)));
        let subject = reply
            .receipt
            .iter()
            .map(|it| &it.subject)
            .filter(|it| !it.is_empty());
        lines.extend(subject.map(|subject| format!("subject {subject}")));
        lines.push(format!(
            "action {}  request {request_id}",
            hex::encode(&reply.action_id)
        ));
    }
    lines.join("\n") + "\n"
}

/// How far an action has come, in words.
#[must_use]
pub(crate) fn describe_end(reply: &SubmitReply, signatures: Option<Signatures>) -> String {
    let proven = match (reply.stage(), signatures) {
        (Stage::Final | Stage::Refused | Stage::Expired, Some(signatures)) => {
            signatures.to_string()
        }
        (Stage::Final | Stage::Refused | Stage::Expired, None) => "final, unproven".to_owned(),
        _ => "ordered, not yet final".to_owned(),
    };
    match (&reply.receipt, reply.stage()) {
        (Some(receipt), _) => {
            let at = format!(
                "at height {} on {}",
                receipt.height,
                text::time(receipt.time_ms)
            );
            match &receipt.refusal {
                None => format!("applied {at}, {proven}"),
                Some(refusal) => format!("refused {at}, {proven}: {refusal}"),
            }
        }
        (None, Stage::Expired) => {
            format!("expired before it was ordered and can never take effect, {proven}")
        }
        (None, _) => "received; nothing is promised yet".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_same_request_id_gives_the_same_expiry() {
        let fresh = RequestId::fresh(1_750_000_000_123);
        let again = parse_request_id(&hex::encode(fresh.0)).unwrap();
        assert_eq!(again, fresh);
        assert_eq!(
            again.expires_at_ms("vend.cancel"),
            1_750_000_000_123 + VALID_MS
        );
        assert_eq!(again.expires_at_ms("door.open"), 1_750_000_045_123);
    }

    #[test]
    fn two_request_ids_of_one_instant_differ() {
        assert_ne!(RequestId::fresh(7), RequestId::fresh(7));
    }

    #[test]
    fn a_request_id_of_another_length_is_refused() {
        assert!(parse_request_id("00ff").is_err());
        assert!(parse_request_id(&"g".repeat(32)).is_err());
    }
}
