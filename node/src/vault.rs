//! Starts the node's vault, and connects it to the ledger and to the email workers.

pub(crate) mod ask;
pub mod command;

use std::{io, sync::Arc};

use dctrl_api::{Gateway, TextKeys};
use dctrl_auth::Identity;
use dctrl_client::worker::{Health, StartError};
use dctrl_host::clock;
use dctrl_ledger::query;
use dctrl_proto::v1::{FederationPart, Refusal, RefusalCode, SignedAction};
use dctrl_vault::{
    Kept, Secret, Vault, VaultHandle,
    sign_in::{AccountEmail, Outside},
};
use dctrl_workers::biller::BillerError;
use dctrl_workers::email::{self, AccountMailer, MailConfig, MailError, Server};
use thiserror::Error;
use tokio::runtime::Handle;

use crate::config::Config;

/// Why the settings make no vault.
#[derive(Debug, Error)]
pub enum VaultError {
    /// The mail server.
    #[error(transparent)]
    Mail(#[from] MailError),
    /// The outside biller.
    #[error(transparent)]
    Biller(#[from] BillerError),
    /// One setting is of no use without another.
    #[error("{0} needs {1}, too")]
    Needs(&'static str, &'static str),
    /// The system.
    #[error("the vault has no thread: {0}")]
    Thread(#[from] io::Error),
    /// The worker for emails about signing in.
    #[error(transparent)]
    Mailer(#[from] StartError),
}

/// What workers need of a vault that has started.
pub(crate) struct StartedVault {
    pub(crate) vault: VaultHandle,
    pub(crate) mail_server: Option<Server>,
}

/// The address of this node's pages, for links in emails.
pub(crate) fn pages_url(config: &Config) -> String {
    let url = config.web.url.as_deref().unwrap_or_default();
    url.trim().trim_end_matches('/').to_owned()
}

/// Checks the settings, and gives the mail server if there is one.
pub(crate) fn check(config: &Config) -> Result<Option<Server>, VaultError> {
    let (has_mail, has_vault) = (!config.mail.host.is_empty(), config.vault.file.is_some());
    let has_biller = !config.biller.url.is_empty();
    if has_biller {
        config.biller.check()?;
    }
    for (is_set, name, is_there, needed) in [
        (
            config.vault.key_file.is_some(),
            "vault.key_file",
            has_vault,
            "vault.file",
        ),
        (has_mail, "mail.host", has_vault, "vault.file"),
        (has_mail, "mail.host", config.web.url.is_some(), "web.url"),
        (has_biller, "biller.url", has_vault, "vault.file"),
        (
            has_biller,
            "biller.url",
            !config.biller.sites.is_empty(),
            "biller.sites",
        ),
    ] {
        if is_set && !is_there {
            return Err(VaultError::Needs(name, needed));
        }
    }
    let mail = MailConfig {
        own_host: crate::config::edit::host_and_port(&pages_url(config))
            .unwrap_or_default()
            .0,
        sent_file: config.log.dir.join("emails-sent"),
        ..config.mail.clone()
    };
    Ok(has_mail.then(|| Server::new(&mail)).transpose()?)
}

/// The file that says that the vault comes from a backup.
pub(crate) fn restored_mark(config: &Config) -> Option<std::path::PathBuf> {
    config
        .vault
        .file
        .as_ref()
        .filter(|file| file.exists())
        .map(|file| file.with_added_extension("restored"))
}

fn boot(config: &Config, vault: &mut Vault, key_file: &std::path::Path) -> Result<(), Refusal> {
    let Some(mark) = restored_mark(config).filter(|mark| mark.exists()) else {
        return vault.boot(key_file, clock::now_s());
    };
    vault.unseal(Vault::key_in(key_file, false)?, true, clock::now_s())?;
    std::fs::remove_file(mark).map_err(dctrl_api::node_client::unavailable)
}

/// Starts it, and has the node's status report its troubles. A vault that stays sealed keeps no
/// machine from selling.
pub(crate) fn start(
    config: &Config,
    gateway: &mut Gateway,
    identity: &Arc<Identity>,
    health: &Health,
) -> Result<Option<StartedVault>, VaultError> {
    let mail_server = check(config)?;
    let Some(files) = config.vault.files() else {
        return Ok(None);
    };
    // No memory of this process goes into a core dump, whoever collects it.
    if let Err(error) = std::fs::write("/proc/self/coredump_filter", "0") {
        tracing::warn!(%error, "a core dump of this node would hold secrets");
    }
    let mut vault = Vault::new(files);
    if let Some(key_file) = &config.vault.key_file
        && let Err(refusal) = boot(config, &mut vault, key_file)
    {
        tracing::error!(%refusal, "the vault stays sealed");
    }
    let name = gateway.identity.genesis.name.clone();
    let mailer = |server| AccountMailer::start(server, name, pages_url(config), health.clone());
    let around = Around {
        gateway: gateway.clone(),
        mailer: mail_server.clone().map(mailer).transpose()?,
    };
    let vault_handle = VaultHandle::start(Kept::new(vault, around))?;
    gateway.text_keys = Some(TextKeys {
        keyring: vault_handle.keyring(),
        signer: Arc::clone(identity),
    });
    let asked = vault_handle.clone();
    gateway.details = Some(Arc::new(move |who, persons| {
        Handle::current().block_on(
            asked.ask(move |kept, now| kept.vault.unsealed()?.details(&who, &persons, now)),
        )
    }));
    let (live, asked) = (Arc::clone(&gateway.live), vault_handle.clone());
    gateway.live = Arc::new(move || {
        let mut status = live();
        status.alerts.extend(asked.trouble());
        status
    });
    Ok(Some(StartedVault {
        vault: vault_handle,
        mail_server,
    }))
}

struct Around {
    gateway: Gateway,
    mailer: Option<AccountMailer>,
}

impl Outside for Around {
    fn cluster(&self) -> [u8; 32] {
        self.gateway.identity.cluster
    }

    fn has_limits(&self, member_id: &str, key: &[u8; 32]) -> Option<bool> {
        let member = query::caller(&self.gateway.store.snapshot(), key)
            .ok()?
            .member?;
        (member.id == member_id).then(|| {
            member
                .keys
                .iter()
                .any(|one| one.key == key && one.limits.is_some())
        })
    }

    fn is_revoked(&self, key: &[u8; 32], session: &str) -> bool {
        query::is_revoked(&self.gateway.store.snapshot(), key, session)
    }

    fn require_running(&self) -> Result<(), Refusal> {
        query::running(&self.gateway.store.snapshot(), FederationPart::SignIns)
    }

    fn submit(&self, action: SignedAction) {
        if let Err(refusal) = (self.gateway.submit)(action) {
            tracing::warn!(%refusal, "a revocation was not taken: tokens count until their end");
        }
    }

    fn check_address(&self, address: &str) -> Result<(), Refusal> {
        let message = match &self.mailer {
            Some(_) if email::is_address(address) => return Ok(()),
            Some(_) => "This takes a mail address, such as bob@example.org.",
            None => "This node sends no mail.",
        };
        Err(Refusal::field(
            RefusalCode::Invalid,
            "mail.address",
            "address",
            message,
        ))
    }

    fn send_email(&self, email: AccountEmail, password: Option<Secret>) {
        let Some(mailer) = &self.mailer else {
            return tracing::warn!("a member expects a mail, but the settings have no `mail.host`");
        };
        mailer.send(&email, password.as_ref());
    }
}
