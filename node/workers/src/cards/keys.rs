//! Checks a club's secrets for Stripe, and keeps them in the vault.
//!
//! A key that somebody has typed waits in memory, until they have signed that the club uses its account.

use std::time::{Duration, Instant};

use dctrl_cards::stripe::{self, KeyKind, Stripe};
use dctrl_cards::{Error, Ledger, Provider, ProviderError};
use dctrl_host::clock::now_ms;
use dctrl_ledger::query::{self, CardClub};
use dctrl_proto::protocol_version::Change;
use dctrl_proto::v1::{CardAccount, Club, MemberId, Refusal, RefusalCode, SiteId};
use dctrl_ui::t;
use dctrl_vault::{Asker, Secret};

use super::{Cards, refusal};

const KEY: &str = "key";
const WEBHOOK: &str = "webhook";

/// A key that waits for its `card.set`.
pub(super) struct Offered {
    account_id: String,
    key: Secret,
    /// The `set_height` of the club's account when it was typed.
    after_height: u64,
    at: Instant,
}

/// How long a form may take to be signed.
const OFFER_LIFE: Duration = Duration::from_secs(60 * 60);

/// An account whose key suits the club.
#[derive(Clone, Debug)]
pub struct Connected {
    /// As in `card.set`.
    pub account_id: String,
    /// As in `card.set`.
    pub since_ms: u64,
}

/// Secrets below `club/` are shared for a takeover.
fn folder(site_id: &SiteId) -> String {
    format!("club/stripe/{site_id}/")
}

fn path(site_id: &SiteId, account_id: &str, name: &str) -> String {
    format!("{}{account_id}/{name}", folder(site_id))
}

fn invalid(message: String) -> Refusal {
    Refusal::rule(RefusalCode::Invalid, "form.card", message)
}

/// A secret as it was pasted, without the spaces, quotes and invisible marks around it.
fn cleaned(typed: &Secret) -> Secret {
    let is_extra = |it: char| !it.is_ascii_alphanumeric() && !"_•*….".contains(it);
    typed.expose().trim_matches(is_extra).into()
}

impl Cards {
    /// This is read for every poll, so it is not in the vault's audit log.
    async fn secret(&self, account: &CardAccount, name: &str) -> Result<Option<Secret>, Refusal> {
        let path = path(&account.site_id, &account.account_id, name);
        let found = (self.vault)
            .ask(move |kept, _| Ok(kept.vault.unsealed()?.below(&[&path]).remove(&path)));
        found.await
    }

    async fn store(&self, path: String, value: Secret) -> Result<(), Refusal> {
        let stored = (self.vault)
            .ask(move |kept, now| kept.vault.unsealed()?.put(&Asker::Node, &path, value, now));
        stored.await.map(drop)
    }

    pub(super) async fn stripe(&self, it: &CardClub) -> Result<Stripe, Error> {
        self.take_offered(&it.account).await?;
        let missing = || ProviderError::Key(t!("recorded-cards-key-missing"));
        let key = self.secret(&it.account, KEY).await?.ok_or_else(missing)?;
        Ok(self.with_key(&it.club, &key))
    }

    /// Moves a key into the vault once whoever has typed it has signed for its account.
    pub(super) async fn take_offered(&self, account: &CardAccount) -> Result<(), Refusal> {
        let (site_id, mut offered) = (&account.site_id, self.offered.lock().await);
        offered.retain(|_, it| it.at.elapsed() < OFFER_LIFE);
        // Protocol version 3 does not say who has signed.
        let names_signer = || Change::Credentials.is_in(self.read(query::meta).rules);
        let signed = offered.iter().find(|((at, by_id), it)| {
            (at, &it.account_id) == (site_id, &account.account_id)
                && ((*by_id == account.by_id && it.after_height < account.set_height)
                    || !names_signer())
        });
        if let Some((id, it)) = signed {
            let id = id.clone();
            self.store(path(site_id, &it.account_id, KEY), it.key.clone())
                .await?;
            self.forget(site_id, Some(&account.account_id)).await?;
            offered.remove(&id);
            self.ask_for_poll(site_id);
        }
        Ok(())
    }

    fn with_key(&self, club: &Club, key: &Secret) -> Stripe {
        Stripe::new(
            &self.settings.url,
            key.expose(),
            &club.currency,
            club.decimals,
        )
    }

    /// Whether the vault is open, and has the secret of an account's webhook.
    pub async fn has_webhook_secret(&self, account: &CardAccount) -> bool {
        matches!(self.secret(account, WEBHOOK).await, Ok(Some(_)))
    }

    /// Tries a key that a member has typed, and holds it for their `card.set` if it suits the club.
    ///
    /// # Errors
    /// What is wrong with the key or its account, in the reader's language.
    pub async fn connect(
        &self,
        club: &Club,
        by_id: &MemberId,
        typed: &Secret,
    ) -> Result<Connected, Refusal> {
        let (key, site_id) = (cleaned(typed), &club.site_id);
        match KeyKind::of(key.expose()) {
            KeyKind::Publishable => return Err(invalid(t!("cards-key-publishable"))),
            KeyKind::Unknown => return Err(invalid(t!("cards-key-unknown"))),
            KeyKind::Test if !self.settings.allow_test_keys => {
                return Err(invalid(t!("cards-key-for-tests")));
            }
            KeyKind::Live | KeyKind::Test => {}
        }
        let is_open = (self.vault).ask(|kept, _| kept.vault.unsealed().map(drop));
        (is_open.await).map_err(|_| invalid(t!("cards-vault-sealed")))?;
        let (stripe, explain) = (self.with_key(club, &key), |why: ProviderError| {
            refusal(&why.into())
        });
        let account = stripe.account().await.map_err(explain)?;
        if account.currency != club.currency {
            return Err(invalid(t!(
                "cards-other-currency",
                theirs = account.currency,
                ours = club.currency
            )));
        }
        if !account.is_ready {
            return Err(invalid(t!("cards-account-not-ready")));
        }
        let since_ms = dctrl_cards::first_checkout_ms(&stripe, &self.cluster(), site_id).await;
        let since_ms = since_ms.map_err(explain)?;
        let in_use = self
            .read(|state| query::card_club(state, site_id))
            .map(|it| it.account);
        if let Some(it) = in_use.as_ref().filter(|it| it.account_id != account.id) {
            if it.is_on && !it.node.is_empty() {
                return Err(invalid(t!("cards-other-account")));
            }
            self.wind_up(site_id).await?;
        }
        let it = Offered {
            account_id: account.id.clone(),
            key,
            after_height: in_use.map_or(0, |it| it.set_height),
            at: Instant::now(),
        };
        self.offered
            .lock()
            .await
            .insert((site_id.clone(), by_id.clone()), it);
        Ok(Connected {
            account_id: account.id,
            since_ms,
        })
    }

    /// Deletes a club's secrets, except those of the account that is `kept`.
    pub(super) async fn forget(&self, site_id: &SiteId, kept: Option<&str>) -> Result<(), Refusal> {
        let kept = kept.map(|id| path(site_id, id, ""));
        let folder = folder(site_id);
        let forgotten = self.vault.ask(move |it, now| {
            let vault = it.vault.unsealed()?;
            let paths = vault.below(&[&folder]).into_keys();
            (paths.filter(|path| !kept.iter().any(|it| path.starts_with(it))))
                .try_for_each(|path| vault.destroy(&path, now))
        });
        forgotten.await
    }

    /// Keeps the secret with which Stripe signs a club's webhooks.
    ///
    /// # Errors
    /// If it is no such secret, or the vault is sealed.
    pub async fn set_webhook_secret(
        &self,
        account: &CardAccount,
        typed: &Secret,
    ) -> Result<(), Refusal> {
        let secret = cleaned(typed);
        if !secret.expose().starts_with("whsec_") || secret.expose().len() > 255 {
            return Err(invalid(t!("cards-webhook-secret-unknown")));
        }
        self.store(path(&account.site_id, &account.account_id, WEBHOOK), secret)
            .await
    }

    /// Makes the next poll come sooner if Stripe has signed this webhook, and returns whether it has.
    pub async fn webhook(&self, site_id: &SiteId, signature: &str, body: &[u8]) -> bool {
        let Ok(club) = self.club(site_id) else {
            return false;
        };
        let secret = self.secret(&club.account, WEBHOOK).await.ok().flatten();
        let is_signed =
            secret.is_some_and(|it| stripe::is_signed(it.expose(), signature, body, now_ms()));
        if is_signed {
            self.hurry(site_id);
        }
        is_signed
    }
}
