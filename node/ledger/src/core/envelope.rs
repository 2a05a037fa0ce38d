//! Checks an action's envelope: its signer, its federation and its signature.
//!
//! An action that fails here has no verified author to answer, so nothing about it may be stored.

use std::rc::Rc;

use dctrl_proto::action::{ACTION_BYTES_MAX, REQUEST_ID_BYTES, action_id, signing_bytes};
use dctrl_proto::v1::{ActionBody, MemberKey, Refusal, SignedAction};
use prost::Message;

use crate::Claim;
use crate::core::refuse::{ensure, invalid, precond, unauth};
use crate::core::scope::Scope;
use crate::core::{key_kinds, wire};

/// How far in the future an action's expiry may be: 24 hours.
pub const EXPIRY_AHEAD_MS_MAX: u64 = 24 * 60 * 60 * 1000;
/// Maximum length of an action's name.
const NAME_BYTES_MAX: usize = 32;

/// An action for this federation, signed by `key`.
pub(crate) struct Envelope {
    pub(crate) id: [u8; 32],
    pub(crate) key: [u8; 32],
    pub(crate) body: ActionBody,
    pub(crate) signed: Rc<SignedAction>,
}

/// An action for this federation whose signature has not been verified yet.
pub(crate) struct Unverified<'a> {
    envelope: Envelope,
    signature: Signature<'a>,
    body: &'a [u8],
}

enum Signature<'a> {
    /// Verified in a batch with the rest of the block.
    Ed25519([u8; 64]),
    /// A signature of another kind, with its public key if the state has it.
    Other(Option<MemberKey>, &'a [u8]),
}

impl Unverified<'_> {
    /// The Ed25519 claim to verify in a batch, if there is one.
    pub(crate) fn claim(&self) -> Option<Claim<'_>> {
        let Signature::Ed25519(signature) = &self.signature else {
            return None;
        };
        Some(Claim {
            key: &self.envelope.key,
            signature,
            body: self.body,
        })
    }

    /// Returns the envelope if its signature is valid. `verdict` gives the result for its claim.
    pub(crate) fn judged(self, verdict: impl FnOnce() -> bool) -> Result<Envelope, Refusal> {
        let holds = match self.signature {
            Signature::Ed25519(_) => verdict(),
            Signature::Other(key, signature) => {
                key.is_some_and(|key| key_kinds::holds(&key, &signing_bytes(self.body), signature))
            }
        };
        ensure(holds, forged)?;
        Ok(self.envelope)
    }
}

fn forged() -> Refusal {
    unauth(reason!("action.signature/wrong"))
}

/// Runs the cheap checks: sizes and cluster id.
pub(crate) fn read<'a>(
    action: &'a Rc<SignedAction>,
    scope: &Scope<'_>,
) -> Result<Unverified<'a>, Refusal> {
    let length = action.encoded_len();
    ensure(length <= ACTION_BYTES_MAX, || {
        invalid("", reason!("action.size", max = ACTION_BYTES_MAX, length))
    })?;
    let key: [u8; 32] = exactly("key", &action.key)?;
    let signature = if action.signature.len() > 64 {
        Signature::Other(key_kinds::find(scope, &key), &action.signature)
    } else {
        let signature = exactly("signature", &action.signature)?;
        ensure(key_kinds::is_canonical(&signature), forged)?;
        Signature::Ed25519(signature)
    };
    let body: ActionBody = wire::decode("ActionBody", &action.body, scope.protocol_version())
        .map_err(|_| invalid("body", reason!("action.body")))?;
    ensure(body.cluster == scope.cluster(), || {
        unauth(reason!("action.cluster"))
    })?;
    let _: [u8; REQUEST_ID_BYTES] = exactly("request_id", &body.request_id)?;
    ensure(body.name.len() <= NAME_BYTES_MAX, || {
        invalid("name", reason!("action.name/too_long"))
    })?;
    let envelope = Envelope {
        id: action_id(action),
        key,
        body,
        signed: Rc::clone(action),
    };
    Ok(Unverified {
        envelope,
        signature,
        body: &action.body,
    })
}

fn exactly<const N: usize>(field: &str, bytes: &[u8]) -> Result<[u8; N], Refusal> {
    bytes.try_into().map_err(|_| {
        invalid(
            field,
            reason!("action.envelope", bytes = N, length = bytes.len()),
        )
    })
}

/// Whether an ordered action is dropped without a receipt. An expired action needs none, as the
/// time shows its fate. An expiry too far ahead for any honest node to admit, whatever its clock,
/// would let the signer occupy a row for as long as they like.
pub(crate) fn leaves_no_row(envelope: &Envelope, now_ms: u64) -> bool {
    let expires_at_ms = envelope.body.expires_at_ms;
    expires_at_ms <= now_ms || expires_at_ms - now_ms > 2 * EXPIRY_AHEAD_MS_MAX
}

/// Checks that the action has not expired at `now_ms`, and does not expire too far ahead.
pub(crate) fn in_time(envelope: &Envelope, now_ms: u64) -> Result<(), Refusal> {
    let expires_at_ms = envelope.body.expires_at_ms;
    ensure(expires_at_ms > now_ms, || {
        let late_ms = now_ms - expires_at_ms;
        precond(reason!("action.expired/late", late_ms))
    })?;
    ensure(expires_at_ms - now_ms <= EXPIRY_AHEAD_MS_MAX, || {
        precond(reason!("action.expiry"))
    })
}
