//! Lets a club's passwords survive a takeover.
//!
//! A server encrypts them, with the settings that they belong to, for its club's other data
//! custodians. Each of those keeps a copy in its vault and does not use it. Only the server that takes
//! over adopts them, wherever it has nothing of its own.

use std::{collections::BTreeMap, time::Duration};

use anyhow::Result;
use dctrl_api::NodeClient;
use dctrl_auth::sealed;
use dctrl_client::worker::{Context, Error, Health, Next, Worker};
use dctrl_ledger::query;
use dctrl_proto::v1::{Node, NodeRoster, Refusal, RosterNode, SecretsShare, SiteId};
use dctrl_settings::Config;
use dctrl_ui::t;
use dctrl_vault::{Asker, Secret, Unsealed, VaultHandle};
use ring::hmac;
use serde::{Deserialize, Serialize};

use crate::{Restart, edit::Draft};

const POLL: Duration = Duration::from_secs(2);
/// The paths in the vault that belong to the club, and their settings. A server that has the first
/// of those settings takes nothing of that group.
const GROUPS: [(&str, &[&str]); 4] = [
    (
        "mail/",
        &[
            "mail.host",
            "mail.port",
            "mail.security",
            "mail.user",
            "mail.from",
            "mail.daily_limit",
        ],
    ),
    (
        "backup/",
        &[
            "backup.url",
            "backup.storage",
            "backup.user",
            "backup.region",
        ],
    ),
    ("biller/", &["biller.url"]),
    ("club/", &[]),
];
/// Where the vault has the copies, by the key of their node.
const COPIES: &str = "shared/";
/// Takes the place of a copy that has been adopted.
const ADOPTED: &str = "adopted";

#[derive(Default, Serialize, Deserialize)]
struct Bundle {
    settings: BTreeMap<String, String>,
    secrets: BTreeMap<String, Secret>,
}

impl Bundle {
    /// Adds the missing groups to the settings, and returns the secrets to store. A group is left
    /// alone if this server has a secret of it, which would otherwise be sent to the other's host.
    fn merge(
        mut self,
        draft: &mut Draft,
        own: &BTreeMap<String, Secret>,
    ) -> BTreeMap<String, Secret> {
        let mut taken = BTreeMap::new();
        for (prefix, keys) in GROUPS {
            let is_own = |(path, value): (&String, &Secret)| {
                path.starts_with(prefix)
                    && self.secrets.get(path).map(Secret::expose) != Some(value.expose())
            };
            if keys
                .first()
                .is_some_and(|key| draft.get(key).is_some() || own.iter().any(is_own))
            {
                continue;
            }
            for key in keys {
                if let Some(value) = self
                    .settings
                    .get(*key)
                    .and_then(|it| it.parse::<toml_edit::Value>().ok())
                {
                    draft.set(key, value);
                }
            }
            taken.extend(self.secrets.extract_if(.., |path, _| {
                path.starts_with(prefix) && !own.contains_key(path)
            }));
        }
        taken
    }
}

/// A path like `club/KIND/SITE/…` is that club's. Another operator's club can name this server as
/// its data custodian, but its secrets are not for our standbys, and must not crowd out ours.
fn is_shared(path: &str, own_clubs: &[SiteId]) -> bool {
    let site_id = path
        .strip_prefix("club/")
        .and_then(|it| it.split('/').nth(1));
    site_id.is_none_or(|id| own_clubs.iter().any(|it| it == id))
}

fn path_of(node: &Node) -> String {
    format!("{COPIES}{}", hex::encode(&node.key[..16]))
}

/// The worker.
pub struct SecretSharing {
    /// The node's settings.
    pub config: Config,
    /// Signs for the node.
    pub client: NodeClient,
    /// The node's vault.
    pub vault: VaultHandle,
    /// Where failures are reported.
    pub incidents: Health,
    /// Puts adopted settings into effect.
    pub restart: Restart,
}

impl SecretSharing {
    async fn ask<T: Send + 'static>(
        &self,
        work: impl FnOnce(&mut Unsealed, u64) -> Result<T, Refusal> + Send + 'static,
    ) -> Result<T> {
        Ok(self
            .vault
            .ask(|kept, now| work(kept.vault.unsealed()?, now))
            .await?)
    }

    async fn own_secrets(&self) -> Result<BTreeMap<String, Secret>> {
        self.ask(|vault, _| Ok(vault.below(&GROUPS.map(|(prefix, _)| prefix))))
            .await
    }

    fn shared_by(&self, key: &[u8]) -> SecretsShare {
        query::shared_secrets(&self.client.service.gateway().store.snapshot(), key)
    }

    async fn share(&self, own: &RosterNode) -> Result<()> {
        let recipients = self.config.operator.share_secrets.then(|| {
            query::secret_recipients(&self.client.service.gateway().store.snapshot(), own)
        });
        let (before, recipients) = (self.shared_by(own.key()), recipients.unwrap_or_default());
        if recipients.is_empty() {
            if !before.wraps.is_empty() {
                self.client.act(&SecretsShare::default()).await?;
            }
            return Ok(());
        }
        let (draft, keys) = (
            Draft::open(&self.config.file)?,
            GROUPS.iter().flat_map(|(_, keys)| *keys),
        );
        let settings = keys
            .filter_map(|key| Some(((*key).to_owned(), draft.get(key)?)))
            .collect();
        let clubs = query::operators_clubs(&self.client.service.gateway().store.snapshot(), own);
        let mut secrets = self.own_secrets().await?;
        secrets.retain(|path, _| is_shared(path, &clubs));
        let plain = Secret::from(serde_json::to_string(&Bundle { settings, secrets })?);
        let key = hmac::Key::new(
            hmac::HMAC_SHA256,
            &[
                &b"dctrl/secrets-digest/1\0"[..],
                &self.client.identity.seed(),
            ]
            .concat(),
        );
        let digest = hmac::sign(&key, plain.expose().as_bytes())
            .as_ref()
            .to_vec();
        if before.digest != digest
            || before
                .wraps
                .iter()
                .map(|it| &it.key)
                .ne(recipients.iter().map(|it| &it.key))
        {
            let share = sealed::seal_secrets(own.name(), plain.expose().as_bytes(), &recipients);
            self.client.act(&SecretsShare { digest, ..share }).await?;
        }
        Ok(())
    }

    /// Keeps exactly the copies that this node is given, and returns them. The ledger's would not
    /// do, because a vault replaces its key now and then.
    async fn keep_copies(
        &self,
        roster: &NodeRoster,
        own: &RosterNode,
    ) -> Result<BTreeMap<String, Secret>> {
        let nodes = roster
            .all()
            .filter_map(|it| it.node.as_ref())
            .chain(&roster.shut_out);
        let shares = nodes.map(|node| (node.clone(), self.shared_by(&node.key)));
        let given = Vec::from_iter(
            shares.filter(|(_, share)| share.wraps.iter().any(|it| it.node == own.name())),
        );
        self.ask(move |vault, now| {
            let (mut copies, keyring) = (vault.below(&[COPIES]), vault.keyring());
            for (node, share) in given {
                let kept = copies.remove(&path_of(&node)).unwrap_or_default();
                if let Some(plain) = keyring
                    .own
                    .iter()
                    .find_map(|key| sealed::open_secrets(&node.name, &share, key))
                    && let Ok(text) = str::from_utf8(&plain)
                    && ![text, ADOPTED].contains(&kept.expose())
                {
                    vault.put(&Asker::Operator, &path_of(&node), text.into(), now)?;
                }
            }
            copies
                .keys()
                .try_for_each(|path| vault.destroy(path, now))?;
            Ok(vault.below(&[COPIES]))
        })
        .await
    }

    async fn adopt(&self, path: String, copy: &Secret) -> Result<()> {
        let mut draft = Draft::open(&self.config.file)?;
        let bundle: Bundle = serde_json::from_str(copy.expose()).unwrap_or_default();
        let secrets = bundle.merge(&mut draft, &self.own_secrets().await?);
        self.ask(|vault, now| {
            secrets.into_iter().try_for_each(|(path, value)| {
                vault.put(&Asker::Operator, &path, value, now).map(drop)
            })
        })
        .await?;
        draft.save(&self.config.file)?;
        self.ask(move |vault, now| vault.put(&Asker::Operator, &path, ADOPTED.into(), now))
            .await?;
        (self.restart)();
        Ok(())
    }

    async fn poll(&self) -> Result<()> {
        let gateway = self.client.service.gateway();
        let roster = query::roster(&gateway.store.snapshot());
        let Some(own) = roster
            .with_key(&gateway.identity.key)
            .filter(|_| self.vault.trouble().is_none())
        else {
            return Ok(());
        };
        let mut copies = self.keep_copies(&roster, own).await?;
        // Only a sole voter is trusted with where this server sends its email and backups.
        if let ([lost], [voter]) = (&roster.shut_out[..], &roster.nodes[..])
            && voter == own
            && let Some((path, copy)) = copies.remove_entry(&path_of(lost))
            && copy.expose() != ADOPTED
        {
            return self.adopt(path, &copy).await;
        }
        self.share(own).await
    }
}

impl Worker for SecretSharing {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        context.block_on(async {
            let is_passing = |why: &anyhow::Error| {
                why.downcast_ref::<Refusal>()
                    .is_some_and(|it| it.rule != "secrets.size")
            };
            let failure = self.poll().await.err().filter(|why| !is_passing(why));
            self.incidents.set(
                "shared-secrets",
                failure.map(|why| t!("recorded-incident-shared-secrets", why = why)),
            );
            Ok(Next::Pause(POLL))
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_secrets_of_another_operators_club_are_not_shared() {
        let paths = [
            "mail/password",
            "club/chat/hall/a1",
            "club/sso/yard/b2",
            "club/stripe/yard/c/key",
        ];
        assert_eq!(
            paths.map(|it| is_shared(it, &["hall".into()])),
            [true, true, false, false]
        );
    }

    #[test]
    fn a_server_adopts_only_the_clubs_groups_of_which_it_has_nothing() {
        let bundle = serde_json::json!({
            "settings": {"mail.host": "'theirs'", "backup.url": "'theirs'", "biller.url": "'theirs'", "operator.key": "'theirs'"},
            "secrets": {"mail/password": "a", "backup/password": "b", "biller/token": "c", "club/stripe": "d", "other/key": "e"},
        });
        let mut draft = Draft::new();
        draft.set("backup.url", "ours");
        let own = [("biller/token".to_owned(), "ours".into())].into();
        let taken = serde_json::from_value::<Bundle>(bundle)
            .unwrap()
            .merge(&mut draft, &own);
        assert_eq!(
            Vec::from_iter(taken.keys()),
            ["club/stripe", "mail/password"]
        );
        let settings = ["mail.host", "backup.url", "biller.url", "operator.key"]
            .map(|key| draft.get(key).unwrap_or_default());
        assert_eq!(settings, ["'theirs'", "\"ours\"", "", ""]);
    }
}
