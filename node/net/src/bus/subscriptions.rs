//! Which subscriber has which topics.
//!
//! libzmq reports each subscription request, and the granted topics are subscribed for that
//! subscriber only. A refusal is sent immediately on the subscriber's own topic, which otherwise
//! reaches only those who subscribe to everything.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use dctrl_proto::topic;
use dctrl_proto::v1::{Refusal, RefusalCode};
use prost::Message as _;
use zmq::Socket;

use crate::zap::{AllowList, Domain};

/// How often a subscriber is notified of a refusal at most.
const NOTIFY_EVERY: Duration = Duration::from_secs(1);

/// The subscriptions of one XPUB socket.
#[derive(Default)]
pub(super) struct Subscriptions {
    /// When each key was last notified of a refusal.
    notified: BTreeMap<[u8; 32], Instant>,
}

/// What became of a subscription.
pub(super) enum Outcome {
    /// These prefixes were granted.
    Granted(Vec<Vec<u8>>),
    /// None was; this is to be sent, topic and frame, unless that was just done.
    Refused(Option<(Vec<u8>, Vec<u8>)>),
}

impl Subscriptions {
    /// Grants what may be granted of the subscription that was just received.
    pub(super) fn asked(
        &mut self,
        socket: &Socket,
        grants: &[String],
        key: [u8; 32],
        prefix: &[u8],
    ) -> zmq::Result<Outcome> {
        let mut granted = topic::wire_within(prefix, grants);
        let own = topic::wire(&topic::own(&key));
        if own.starts_with(prefix) {
            granted.push(own.clone());
        }
        for prefix in &granted {
            socket.set_subscribe(prefix)?;
        }
        if !granted.is_empty() {
            return Ok(Outcome::Granted(granted));
        }
        socket.set_subscribe(&own)?;
        let now = Instant::now();
        self.notified
            .retain(|_, at| now.duration_since(*at) < NOTIFY_EVERY);
        let refusal = self.notified.insert(key, now).is_none().then(|| {
            let asked = String::from_utf8_lossy(prefix);
            let asked = asked.trim_end_matches('\0');
            tracing::warn!(
                key = hex::encode(key),
                topic = asked,
                "a subscription is refused"
            );
            (own, refusal(asked, grants).encode_to_vec())
        });
        Ok(Outcome::Refused(refusal))
    }

    /// The subscriber whose message was just received gives a subscription up. One
    /// that has gone has given up all already.
    ///
    /// Who may have a part only keeps what it was granted: two subscriptions may have
    /// been narrowed to the same one, and a subscriber passes over what it does not
    /// want.
    pub(super) fn given_up(socket: &Socket, allowed: &AllowList, key: [u8; 32], prefix: &[u8]) {
        let grants = allowed.grants(Domain::Bus, &key).unwrap_or_default();
        if grants.iter().any(String::is_empty) {
            let _ = socket.set_unsubscribe(prefix);
        }
    }
}

/// The refusal for a subscriber or RPC caller that is granted none of the topics it asks for.
#[must_use]
pub fn refusal(asked: &str, grants: &[String]) -> Refusal {
    let message = format!(
        "This key may not follow {asked:?}. It may follow: {}. An API key gets its other topics by replay.",
        grants.join(", ")
    );
    Refusal::rule(RefusalCode::Denied, "topic.denied", message)
}
