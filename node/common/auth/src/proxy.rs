//! AuthProxy as a library: signs outgoing messages and verifies incoming ones.
//!
//! A message carries a token for its receiver, and a signature of the token's key over that token
//! (which names federation and audience), the message's target, an id, the time and the payload. So
//! an eavesdropper can neither replay a message nor reuse any part of it.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use dctrl_proto::v1::{CallerReply, Refusal};
use ring::digest::{SHA256, digest};
use ring::signature::{ED25519, UnparsedPublicKey};

use crate::seen::Seen;
use crate::token::{self, SKEW_MAX, Terms, VALID, refusal};
use crate::{Identity, fresh_request_id};

/// The credentials that accompany a message.
#[derive(Clone)]
pub struct Credentials {
    /// The sender's token.
    pub token: String,
    /// `ID.TIME.SIGNATURE`, with the time in milliseconds and the others in hexadecimal.
    pub signature: String,
}

fn signed_bytes(token: &str, stamp: &str, target: &str, payload: &[u8]) -> Vec<u8> {
    let mut bytes = b"dctrl/message/1\0".to_vec();
    for part in [
        token.as_bytes(),
        stamp.as_bytes(),
        target.as_bytes(),
        payload,
    ] {
        bytes.extend(digest(&SHA256, part).as_ref());
    }
    bytes
}

/// Vouches for one party's messages to one audience.
pub struct Sender {
    identity: Arc<Identity>,
    cluster: [u8; 32],
    terms: Terms,
    /// With when it was made.
    token: Mutex<Option<(SystemTime, String)>>,
}

impl Sender {
    /// Creates a sender whose tokens all use these terms, so that one id revokes them all.
    #[must_use]
    pub fn new(identity: Arc<Identity>, cluster: [u8; 32], terms: Terms) -> Self {
        Self {
            identity,
            cluster,
            terms,
            token: Mutex::default(),
        }
    }

    /// Renewed at two thirds of its life, and if the clock was set back.
    fn token(&self, now: SystemTime) -> String {
        let mut kept = self.token.lock().unwrap_or_else(PoisonError::into_inner);
        kept.take_if(|(made, _)| {
            !now.duration_since(*made)
                .is_ok_and(|age| age < VALID * 2 / 3)
        });
        let fresh = || {
            (
                now,
                token::issue_on(&self.terms, &self.identity, &self.cluster, now),
            )
        };
        kept.get_or_insert_with(fresh).1.clone()
    }

    /// Signs a message to `target`, which is a topic, or a method and a path.
    #[must_use]
    pub fn vouch(&self, target: &str, payload: &[u8], now: SystemTime) -> Credentials {
        let token = self.token(now);
        let time_ms = now
            .duration_since(UNIX_EPOCH)
            .unwrap_or_default()
            .as_millis();
        let stamp = format!("{}.{time_ms}", hex::encode(fresh_request_id()));
        let signature = self
            .identity
            .sign(&signed_bytes(&token, &stamp, target, payload));
        Credentials {
            signature: format!("{stamp}.{}", hex::encode(signature)),
            token,
        }
    }
}

/// Checks the messages to one audience.
#[derive(Debug)]
pub struct Receiver {
    cluster: [u8; 32],
    audience: String,
    /// Of earlier messages it cannot know whether they have come before.
    since: SystemTime,
    seen: Seen,
}

impl Receiver {
    /// Creates a receiver that accepts messages signed from `now` on.
    #[must_use]
    pub fn new(cluster: [u8; 32], audience: String, now: SystemTime) -> Self {
        Self {
            cluster,
            audience,
            since: now,
            seen: Seen::default(),
        }
    }

    /// Verifies a message and returns its sender. `whose` looks up a verified token in the
    /// federation.
    ///
    /// # Errors
    /// UNAUTH with the reason, or the error from `whose`.
    pub fn check(
        &self,
        shown: &Credentials,
        target: &str,
        payload: &[u8],
        now: SystemTime,
        whose: impl FnOnce(&str) -> Result<CallerReply, Refusal>,
    ) -> Result<CallerReply, Refusal> {
        let owner = token::owner_for(&self.audience, &shown.token, &self.cluster, now)?;
        let forged = || {
            refusal(
                "message.signature",
                "The token's key has not signed this message.",
            )
        };
        let (stamp, signature) = shown.signature.rsplit_once('.').ok_or_else(forged)?;
        let signature = hex::decode(signature).map_err(|_| forged())?;
        UnparsedPublicKey::new(&ED25519, owner.key)
            .verify(
                &signed_bytes(&shown.token, stamp, target, payload),
                &signature,
            )
            .map_err(|_| forged())?;
        let (id, time_ms) = stamp
            .split_once('.')
            .filter(|(id, _)| id.len() == 32)
            .ok_or_else(forged)?;
        let sent = UNIX_EPOCH + Duration::from_millis(time_ms.parse().map_err(|_| forged())?);
        let skew = now
            .duration_since(sent)
            .unwrap_or_else(|ahead| ahead.duration());
        if skew > SKEW_MAX {
            let message = format!(
                "The message's time is {} s from the clock here.",
                skew.as_secs()
            );
            return Err(refusal("message.time", message));
        }
        if sent < self.since {
            return Err(refusal(
                "message.replay",
                "The message is older than its receiver.",
            ));
        }
        let caller = whose(&shown.token)?;
        if !self
            .seen
            .is_first(&caller.principal, id, sent + SKEW_MAX, now)?
        {
            return Err(refusal("message.replay", "This message has come before."));
        }
        Ok(caller)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(seconds: u64) -> SystemTime {
        UNIX_EPOCH + Duration::from_secs(1_800_000_000 + seconds)
    }

    fn sender(audience: &str) -> Sender {
        let terms = Terms {
            audience: audience.into(),
            ..Terms::fresh()
        };
        Sender::new(Arc::new(Identity::generate().unwrap()), [7; 32], terms)
    }

    fn wiki(since: u64) -> Receiver {
        Receiver::new([7; 32], "wiki".into(), at(since))
    }

    fn known(_: &str) -> Result<CallerReply, Refusal> {
        Ok(CallerReply::default())
    }

    #[test]
    fn a_message_counts_once_and_for_what_it_was_signed() {
        let receiver = wiki(0);
        let shown = sender("wiki").vouch("open", b"a", at(0));
        let rule = |shown: &Credentials, target, payload: &[u8]| {
            receiver
                .check(shown, target, payload, at(0), known)
                .unwrap_err()
                .rule
        };
        assert_eq!(rule(&shown, "close", b"a"), "message.signature");
        assert_eq!(rule(&shown, "open", b"b"), "message.signature");
        assert_eq!(
            rule(&sender("shop").vouch("open", b"a", at(0)), "open", b"a"),
            "token.audience"
        );
        let mut stolen = sender("wiki").vouch("open", b"a", at(0));
        stolen.token.clone_from(&shown.token);
        assert_eq!(rule(&stolen, "open", b"a"), "message.signature");
        receiver.check(&shown, "open", b"a", at(0), known).unwrap();
        assert_eq!(rule(&shown, "open", b"a"), "message.replay");
        let restarted = wiki(5).check(&shown, "open", b"a", at(6), known);
        assert_eq!(restarted.unwrap_err().rule, "message.replay");
        let late = receiver
            .check(&shown, "open", b"a", at(75), known)
            .unwrap_err();
        assert!(
            late.rule == "message.time" && late.message.contains("75 s"),
            "{late}"
        );
    }

    #[test]
    fn renewal_loses_no_message_that_is_on_its_way() {
        let (sender, receiver) = (sender("wiki"), wiki(0));
        let mut tokens = Vec::new();
        for second in (0..3600).step_by(3) {
            let shown = sender.vouch("open", b"", at(second));
            receiver
                .check(&shown, "open", b"", at(second + 50), known)
                .unwrap();
            tokens.push(shown.token);
        }
        tokens.dedup();
        assert_eq!(tokens.len(), 6);
    }
}
