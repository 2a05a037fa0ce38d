//! Starts the node's vault, and connects it to the ledger and to the email workers.

use std::sync::Arc;

use dctrl_api::{Gateway, TextKeys};
use dctrl_auth::Identity;
use dctrl_host::clock;
use dctrl_ledger::query;
use dctrl_net::bus::Bus;
use dctrl_proto::topic::MAIL_HINT;
use dctrl_proto::v1::{FederationPart, Refusal, RefusalCode, SignedAction};
use dctrl_settings::Config;
use dctrl_vault::{
    Kept, Vault, VaultHandle,
    outbox::PlainEmail,
    sign_in::{AccountEmail, Outside},
};
use dctrl_workers::email::{self, Dispatch, Server};
use tokio::{runtime::Handle, sync::watch};

use crate::run::RunError;

/// What workers need of a vault that has started.
pub(crate) struct StartedVault {
    pub(crate) vault: VaultHandle,
    pub(crate) mail: Option<Mail>,
}

impl StartedVault {
    pub(crate) fn dispatch(&self) -> Option<Dispatch> {
        Some(self.mail.as_ref()?.dispatch.clone())
    }
}

/// What the email workers of a node share.
#[derive(Clone)]
pub(crate) struct Mail {
    pub(crate) server: Server,
    pub(crate) dispatch: Dispatch,
    /// Changes when the vault's outbox gets an email.
    pub(crate) queued: watch::Sender<()>,
}

impl Mail {
    fn new(server: Server, bus: &Arc<Bus>) -> Self {
        // A connection to the control socket may outlive the node, and must not keep its ports.
        let bus = Arc::downgrade(bus);
        let hint = move || {
            if let Some(bus) = bus.upgrade() {
                bus.publish(MAIL_HINT, Default::default());
            }
        };
        Self {
            dispatch: Dispatch::new(&server, hint),
            server,
            queued: watch::Sender::default(),
        }
    }
}

fn boot(config: &Config, vault: &mut Vault, key_file: &std::path::Path) -> Result<(), Refusal> {
    let Some(mark) = config.vault_restored_marker().filter(|mark| mark.exists()) else {
        return vault.boot(key_file, clock::now_s());
    };
    vault.unseal(Vault::key_in(key_file, false)?, true, clock::now_s())?;
    std::fs::remove_file(mark).map_err(dctrl_api::node_client::unavailable)
}

/// Starts the vault, and adds its alerts to the node's status. Machines keep selling even if the
/// vault stays sealed.
pub(crate) fn start(
    config: &Config,
    gateway: &mut Gateway,
    identity: &Arc<Identity>,
    bus: &Arc<Bus>,
) -> Result<Option<StartedVault>, RunError> {
    let mail = config.mail_server()?.map(|server| Mail::new(server, bus));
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
    let host = VaultHost {
        gateway: gateway.clone(),
        url: config.pages_url(),
        queued: mail.as_ref().map(|it| it.queued.clone()),
    };
    let vault_handle = VaultHandle::start(Kept::new(vault, host)).map_err(RunError::VaultThread)?;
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
        mail,
    }))
}

struct VaultHost {
    gateway: Gateway,
    url: String,
    /// `None` if this node sends no email.
    queued: Option<watch::Sender<()>>,
}

impl Outside for VaultHost {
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
        let message = match &self.queued {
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

    fn write_email(&self, email: &AccountEmail) -> Option<PlainEmail> {
        let Some(queued) = &self.queued else {
            tracing::warn!("a member expects a mail, but the settings have no `mail.host`");
            return None;
        };
        queued.send_replace(());
        let federation = &self.gateway.identity.genesis.name;
        Some(email::account::write(email, federation, &self.url))
    }
}
