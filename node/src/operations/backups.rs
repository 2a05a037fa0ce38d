//! What the operator arranges for the day on which the server, or they themselves, are gone.

use std::path::PathBuf;

use anyhow::{anyhow, ensure};
use dctrl_ledger::query;
use dctrl_proto::v1::MemberId;
use dctrl_recovery::backup::{self, key, offsite, storage::Storage};
use dctrl_setup::{edit::Draft, owner};
use dctrl_vault::Secret;
use dctrl_web::server::Changed;
use dctrl_workers::incidents::Heartbeat;

use super::{Operations, without_restart};

impl Operations {
    /// The page that restores a backup, if the data is gone and no other node can bring it back.
    pub(crate) fn rescue_pages(&self) -> Option<axum::Router> {
        let state = self.gateway.store.snapshot();
        let is_empty = query::meta(&state).height == 0
            && matches!(&query::roster(&state).nodes[..], [only] if only.key() == self.gateway.identity.key && only.instance != self.instance)
            && dctrl_recovery::known_nodes(&self.config).is_none();
        dctrl_setup::rescue_pages(&self.config, is_empty)
    }

    pub(super) fn back_up(&self, folder: Option<PathBuf>) -> anyhow::Result<Changed> {
        let Some(folder) = folder.filter(|it| *it != self.config.backup_folder()) else {
            backup::archive(&self.config, &|| true)?;
            return Ok(without_restart(t!("operations-backup-is-written-and")));
        };
        let mut draft = Draft::open(&self.config.file)?;
        draft.set("backup.dir", folder.to_string_lossy().as_ref());
        backup::archive(&draft.read(&self.config.file)?, &|| true)?;
        draft.save(&self.config.file)?;
        Ok(self.restarting(t!("operations-backup-is-written-and")))
    }

    fn save(&self, text: String, edit: impl FnOnce(&mut Draft)) -> anyhow::Result<Changed> {
        let mut draft = Draft::open(&self.config.file)?;
        edit(&mut draft);
        draft.save(&self.config.file)?;
        Ok(self.restarting(text))
    }

    pub(super) fn set_storage(&self, storage: Storage) -> anyhow::Result<Changed> {
        if storage.url.is_empty() {
            return self.save(t!("storage-removed"), |draft| {
                draft.set_or_remove("backup.url", "")
            });
        }
        self.test_password(offsite::PASSWORD, storage.password.clone(), |password| {
            offsite::test(&Storage {
                password: password.unwrap_or_default(),
                ..storage.clone()
            })
        })?;
        self.save(t!("storage-works"), |draft| {
            draft.set("backup.storage", &storage.kind);
            draft.set("backup.url", &storage.url);
            draft.set_or_remove("backup.user", &storage.user);
            draft.set_or_remove("backup.region", &storage.region);
        })
    }

    pub(super) fn check_key(&self, typed: &Secret) -> anyhow::Result<Changed> {
        ensure!(key::confirm(&self.config, typed)?, t!("recovery-key-wrong"));
        Ok(without_restart(t!("recovery-key-right")))
    }

    pub(super) fn replace_key(&self) -> anyhow::Result<Changed> {
        key::replace(&self.config)?;
        Ok(without_restart(t!("recovery-key-changed")))
    }

    pub(super) fn set_heartbeat(&self, typed: &str) -> anyhow::Result<Changed> {
        let url = if typed.is_empty() || typed.contains("://") {
            typed.to_owned()
        } else {
            format!("https://{typed}")
        };
        if !url.is_empty() {
            Heartbeat::call(&url).map_err(|why| anyhow!(why))?;
        }
        self.save(t!("server-saved"), |draft| {
            draft.set_or_remove("operator.heartbeat_url", &url)
        })
    }

    pub(super) fn share_secrets(&self, is_on: bool) -> anyhow::Result<Changed> {
        self.save(t!("server-saved"), |draft| {
            draft.set("operator.share_secrets", is_on)
        })
    }

    /// Without a member, this withdraws the offer.
    pub(super) fn offer_server(&self, to: MemberId, steps_down: bool) -> anyhow::Result<Changed> {
        owner::withdraw(&self.config)?;
        if !to.is_empty() {
            owner::offer(&self.config, &self.gateway.identity.cluster, to, steps_down)?;
        }
        Ok(without_restart(t!("server-saved")))
    }
}
