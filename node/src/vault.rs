//! The node's vault, between the ledger and the mail.

pub(crate) mod ask;
pub mod command;

use std::{io, sync::Arc};

use dctrl_api::Gateway;
use dctrl_auth::Identity;
use dctrl_client::worker::Health;
use dctrl_engine::admission::wall_clock_ms;
use dctrl_ledger::query;
use dctrl_proto::v1::{FederationPart, Refusal, RefusalCode, SignedAction};
use dctrl_vault::{
    Keeper, Kept, Secret, Vault,
    sign_in::{Letter, Outside},
};
use dctrl_workers::biller::BillerError;
use dctrl_workers::mail::{self, Mail, MailError, Mailer, Server};
use thiserror::Error;
use tokio::runtime::Handle;

use crate::{config::Config, office::Office};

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
    Ok(has_mail.then(|| Server::new(&config.mail)).transpose()?)
}

/// Starts it, and has the node's status tell of its troubles. A vault that stays sealed keeps no
/// machine from selling.
pub(crate) fn start(
    config: &Config,
    identity: &Arc<Identity>,
    gateway: &mut Gateway,
) -> Result<Option<Office>, VaultError> {
    let server = check(config)?;
    let mailer = server.clone().map(Mailer::start).transpose()?;
    let Some(files) = config.vault.files() else {
        return Ok(None);
    };
    // No memory of this process goes into a core dump, whoever collects it.
    if let Err(error) = std::fs::write("/proc/self/coredump_filter", "0") {
        tracing::warn!(%error, "a core dump of this node would hold secrets");
    }
    let mut vault = Vault::new(files);
    if let Some(key_file) = &config.vault.key_file
        && let Err(refusal) = vault.boot(key_file, wall_clock_ms() / 1000)
    {
        tracing::error!(%refusal, "the vault stays sealed");
    }
    let around = Around {
        gateway: gateway.clone(),
        mailer: mailer.clone(),
        url: config.web.url.clone().unwrap_or_default(),
    };
    let keeper = Keeper::start(Kept::new(vault, around))?;
    let (asked, health) = (keeper.clone(), Health::default());
    gateway.details = Some(Arc::new(move |who, persons| {
        Handle::current().block_on(
            asked.ask(move |kept, now| kept.vault.unsealed()?.details(&who, &persons, now)),
        )
    }));
    let office = Office::new(
        config,
        gateway.clone(),
        Arc::clone(identity),
        keeper.clone(),
        server,
        health.clone(),
    );
    let (live, asked) = (Arc::clone(&gateway.live), keeper.clone());
    gateway.live = Arc::new(move || {
        let mut status = live();
        status.alerts.extend(asked.trouble());
        status.alerts.extend(health.troubles());
        status
            .alerts
            .extend(mailer.as_ref().and_then(Mailer::trouble));
        status
    });
    Ok(Some(office))
}

struct Around {
    gateway: Gateway,
    mailer: Option<Mailer>,
    url: String,
}

impl Outside for Around {
    fn cluster(&self) -> [u8; 32] {
        self.gateway.facts.cluster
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
            Some(_) if mail::is_address(address) => return Ok(()),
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

    fn mail(&self, letter: Letter, password: Option<Secret>) {
        let Some(mailer) = &self.mailer else {
            return tracing::warn!("a member expects a mail, but the settings have no `mail.host`");
        };
        mailer.send(&Mail {
            to: &letter.to,
            subject: &format!("{}: {}", self.gateway.facts.genesis.name, letter.subject),
            text: letter.text.expose(),
            is_urgent: letter.is_urgent,
            password: password.as_ref().map(Secret::expose),
        });
    }

    fn url(&self) -> String {
        self.url.trim().trim_end_matches('/').to_owned()
    }
}
