//! Tries and saves the settings for email, bitcoin and Lightning.

use anyhow::{Context as _, ensure};
use dctrl_ledger::query;
use dctrl_lightning::{invoice_worker::Kind as LightningKind, ldk::Provider};
use dctrl_settings::Config;
use dctrl_setup::edit::{self, Draft};
use dctrl_vault::{Asker, Secret};
use dctrl_web::server::{BitcoinSettings, Changed, EmailSettings};

use super::Operations;

impl Operations {
    /// Tries a password, or the stored one if none is typed, and stores it if it works.
    pub(super) fn test_password(
        &self,
        path: &'static str,
        typed: Secret,
        test: impl FnOnce(Option<Secret>) -> anyhow::Result<()>,
    ) -> anyhow::Result<()> {
        if typed.expose().is_empty() {
            let stored = |vault| {
                self.runtime
                    .block_on(dctrl_workers::secrets::optional(vault, path))
                    .ok()?
            };
            return test(self.vault.as_ref().and_then(stored));
        }
        let vault = self.vault.as_ref().context("a password needs vault.file")?;
        test(Some(typed.clone()))?;
        self.runtime.block_on(vault.ask(move |kept, now| {
            kept.vault
                .unsealed()?
                .put(&Asker::Operator, path, typed, now)
        }))?;
        Ok(())
    }

    pub(super) fn set_email(&self, email: EmailSettings) -> anyhow::Result<Changed> {
        const PATH: &str = "mail/password";
        let mut draft = Draft::open(&self.config.file)?;
        draft.set_email(&email)?;
        ensure!(self.vault.is_some(), "mail.host needs vault.file, too");
        self.test_password(PATH, email.password.clone(), |password| {
            edit::test_email(
                &draft.read(&self.config.file)?,
                &self.gateway.identity.genesis.name,
                password.as_ref().map(Secret::expose),
            )
        })?;
        draft.save(&self.config.file)?;
        Ok(self.restarting(if email.host.is_empty() {
            t!("operations-this-server-sends-no")
        } else {
            t!("operations-test-message-is-on", address = email.operator)
        }))
    }

    pub(super) fn set_bitcoin(&self, bitcoin: &BitcoinSettings) -> anyhow::Result<Changed> {
        let mut draft = Draft::open(&self.config.file)?;
        draft.set_bitcoin(bitcoin)?;
        let config = draft.read(&self.config.file)?;
        edit::test_bitcoin(&config)?;
        // A backend of another network would keep the node from starting.
        crate::check::check(&config)?;
        draft.save(&self.config.file)?;
        Ok(self.restarting(t!("operations-bitcoin-backend-answers")))
    }

    pub(super) fn lightning_kind(&self, config: &Config) -> anyhow::Result<Option<LightningKind>> {
        let network = query::decided_genesis(&self.gateway.store.snapshot()).network;
        Ok(crate::lightning::kind(config, &network)?)
    }

    pub(super) fn set_lightning(&self, provider: &Provider) -> anyhow::Result<Changed> {
        ensure!(
            self.config.chain.simulated().is_none(),
            t!("lightning-needs-real-backend")
        );
        ensure!(
            provider.address.is_empty() || provider.check().is_ok(),
            t!("lightning-provider-unreadable")
        );
        let mut draft = Draft::open(&self.config.file)?;
        draft.set_lightning(provider);
        self.lightning_kind(&draft.read(&self.config.file)?)?;
        draft.save(&self.config.file)?;
        Ok(self.restarting(t!("lightning-settings-saved")))
    }
}
