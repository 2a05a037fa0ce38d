//! The secret of a webhook, which only its senders can unwrap: `webhook.proto`.

use base64::{Engine, engine::general_purpose::STANDARD};
use dctrl_proto::v1::{DataKeeper, Node, Webhook, WrappedKey};
use ring::{digest, hmac};
use zeroize::Zeroizing;

use crate::{
    Identity, random,
    sealed::{self, Key},
};

/// The secret that signs a webhook's messages.
pub struct Secret(Zeroizing<Vec<u8>>);

impl Secret {
    /// It is bound to the webhook's name: wraps that somebody copies into their own sign nothing
    /// that the first one's receiver takes.
    fn of(key: &Key, site_id: &str, id: &str) -> Self {
        let mut hash = digest::Context::new(&digest::SHA256);
        hash.update(format!("dctrl/webhook/1\0{site_id}/{id}").as_bytes());
        hash.update(&**key);
        Self(Zeroizing::new(hash.finish().as_ref().to_vec()))
    }

    /// Generates a secret, and wraps it for each node as the `senders` of `webhook.set`.
    #[must_use]
    pub fn fresh(site_id: &str, id: &str, nodes: &[Node]) -> (Self, Vec<WrappedKey>) {
        let key = Key::new(random());
        let wrap = |node: &Node| {
            sealed::wrap(
                &key,
                &DataKeeper {
                    node: node.name.clone(),
                    key: node.curve_key.clone(),
                    ..DataKeeper::default()
                },
            )
        };
        (
            Self::of(&key, site_id, id),
            nodes.iter().filter_map(wrap).collect(),
        )
    }

    /// Unwraps the webhook's secret. Returns `None` if the node is not one of its senders.
    #[must_use]
    pub fn unwrapped(hook: &Webhook, node: &Identity) -> Option<Self> {
        Self::unwrap(hook, &hook.senders, node)
    }

    /// The previous secret, for as long as messages are still signed with it too.
    #[must_use]
    pub fn previous(hook: &Webhook, node: &Identity, now_ms: u64) -> Option<Self> {
        Self::unwrap(hook, &hook.previous_senders, node).filter(|_| now_ms < hook.previous_until_ms)
    }

    fn unwrap(hook: &Webhook, senders: &[WrappedKey], node: &Identity) -> Option<Self> {
        let own = senders
            .iter()
            .find(|wrap| wrap.key == node.curve_public())?;
        let key = sealed::unwrap(own, &Key::new(node.curve_secret()))?;
        Some(Self::of(&key, &hook.site_id, &hook.id))
    }

    /// The secret in the format that Standard Webhooks libraries expect.
    #[must_use]
    pub fn text(&self) -> String {
        format!("whsec_{}", STANDARD.encode(&*self.0))
    }

    /// One signature of the header `webhook-signature`, which separates them with spaces.
    #[must_use]
    pub fn sign(&self, id: &str, time_s: u64, body: &str) -> String {
        let key = hmac::Key::new(hmac::HMAC_SHA256, &self.0);
        format!(
            "v1,{}",
            STANDARD.encode(hmac::sign(&key, format!("{id}.{time_s}.{body}").as_bytes()))
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_sender_has_the_secret_and_only_under_the_webhooks_own_name() {
        let (sender, other) = (Identity::generate().unwrap(), Identity::generate().unwrap());
        let node = Node {
            curve_key: sender.curve_public().to_vec(),
            ..Node::default()
        };
        let (secret, senders) = Secret::fresh("hall", "books", &[node]);
        let hook = Webhook {
            site_id: "hall".into(),
            id: "books".into(),
            senders,
            ..Webhook::default()
        };
        assert_eq!(
            Secret::unwrapped(&hook, &sender).unwrap().text(),
            secret.text()
        );
        assert!(Secret::unwrapped(&hook, &other).is_none());
        let replaced = Webhook {
            previous_senders: hook.senders.clone(),
            previous_until_ms: 10,
            senders: Vec::new(),
            ..hook.clone()
        };
        let previous = |now_ms| Secret::previous(&replaced, &sender, now_ms).map(|it| it.text());
        assert_eq!((previous(9), previous(10)), (Some(secret.text()), None));
        let copied = Webhook {
            site_id: "cellar".into(),
            ..hook
        };
        assert_ne!(
            Secret::unwrapped(&copied, &sender).unwrap().text(),
            secret.text()
        );
    }
}
