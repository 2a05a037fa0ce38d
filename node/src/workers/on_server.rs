//! The workers that look after this server itself.

use std::{sync::Arc, time::Duration};

use dctrl_api::Gateway;
use dctrl_auth::Identity;
use dctrl_certificates::{ExpiryWatch, Renewer};
use dctrl_client::follow::discovery::Responder;
use dctrl_client::worker::{Health, Running};
use dctrl_engine::admission::Admission;
use dctrl_http::Certificates;
use dctrl_recovery::{
    backup::{Schedule, for_undoing},
    clock_leap::ClockWatch,
    revocations::RevocationWatch,
};
use dctrl_settings::socket_address;
use dctrl_setup::{
    Restart, address::AddressWatch, join, owner::OwnerWatch, shared_secrets::SecretSharing,
};
use dctrl_ui::text::Language;
use dctrl_vault::VaultHandle;
use dctrl_workers::{
    email::VaultSender,
    incidents::{Board, Heartbeat, IncidentMailer, IncidentWatch, MachineWatch},
    readiness::Readiness,
    upgrade::Upgrader,
};

use super::on_blocks::Starter;
use crate::{run::RunError, vault::StartedVault};

/// The incidents of one node.
pub(crate) struct Incidents {
    watch: IncidentWatch,
    board: Board,
    /// Those that the node's other parts find, by their ids.
    pub(crate) raised: Health,
}

impl Incidents {
    /// Adds the incidents to the gateway's status. Call it after all other alerts are attached.
    pub(crate) fn attach(gateway: &mut Gateway, admission: Admission) -> Self {
        let (board, raised) = (Board::default(), Health::default());
        let watch = IncidentWatch::new(
            gateway.clone(),
            board.clone(),
            raised.clone(),
            move |halt| admission.set_halt(halt),
        );
        let (live, shown) = (Arc::clone(&gateway.live), board.clone());
        gateway.live = Arc::new(move || shown.add_to(live()));
        Self {
            watch,
            board,
            raised,
        }
    }
}

impl Starter<'_> {
    /// The workers that prepare for a bad day, or notice one.
    fn precautions(
        &self,
        vault: Option<&VaultHandle>,
        raised: &Health,
        restart: &Restart,
    ) -> Result<Vec<Running>, RunError> {
        let (config, gateway, incidents) = (
            || self.config.clone(),
            || self.gateway.clone(),
            || raised.clone(),
        );
        let address = AddressWatch {
            config: config(),
            gateway: gateway(),
            incidents: incidents(),
        };
        let mut all = vec![
            self.start(
                "backups",
                Schedule::new(config(), gateway(), vault.cloned(), incidents()),
            )?,
            self.start(
                "clock",
                ClockWatch::new(config(), self.client(), incidents()),
            )?,
            self.start(
                "revocations",
                RevocationWatch::new(config(), gateway(), incidents()),
            )?,
            self.start("address", address)?,
        ];
        let operator = &self.config.operator;
        if let Some(key) = operator.key.as_ref().and_then(|it| Identity::load(it).ok()) {
            let owner = OwnerWatch {
                config: config(),
                key,
                client: self.client(),
                vault: vault.cloned(),
                incidents: incidents(),
                restart: restart.clone(),
            };
            all.push(self.start("owner", owner)?);
        }
        if let Some(vault) = vault.cloned() {
            let sharing = SecretSharing {
                config: config(),
                client: self.client(),
                vault,
                incidents: incidents(),
                restart: restart.clone(),
            };
            all.push(self.start("shared-secrets", sharing)?);
        }
        if let Some(url) = operator.heartbeat_url.clone() {
            all.push(self.start("heartbeat", Heartbeat::new(url, gateway(), incidents()))?);
        }
        let restart = restart.clone();
        if let Some(watch) = ExpiryWatch::new(self.config, incidents(), move || restart()) {
            all.push(self.start("certificate-expiry", watch)?);
        }
        if let Some(listen) = socket_address(&self.config.bus.door) {
            match Responder::open(listen, &self.identity.curve_public()) {
                Ok(responder) => all.push(self.start("discovery", responder)?),
                Err(error) => {
                    tracing::warn!(%error, "machines will not find this node if it moves")
                }
            }
        }
        Ok(all)
    }

    fn upgrader(&self, raised: &Health) -> Result<Running, RunError> {
        let config = self.config.clone();
        let back_up = move || {
            for_undoing(&config)
                .map(drop)
                .map_err(|why| why.to_string())
        };
        let upgrader = Upgrader::new(self.client(), Box::new(back_up), raised.clone());
        self.start("upgrade", upgrader)
    }

    fn incident_mailer(
        &self,
        vault: &VaultHandle,
        server: &dctrl_workers::email::Server,
        board: Board,
    ) -> Result<Running, RunError> {
        let (config, operator) = (self.config, &self.config.operator);
        let sender = config.mail.from.rsplit('<').next().unwrap_or_default();
        let sender = sender.trim_matches([' ', '>']);
        let mailer = IncidentMailer {
            gateway: self.gateway.clone(),
            board,
            vault: vault.clone(),
            server: server.clone(),
            to: operator.email.as_deref().unwrap_or(sender).to_owned(),
            language: Language::find(&operator.language).unwrap_or_default(),
            url: config.pages_url(),
            after: Duration::from_secs(operator.alert_after_s),
            file: config.log.dir.join("incidents-sent"),
        };
        self.start("incident-email", mailer.worker())
    }

    /// Starts these workers. `instance` identifies the node's current disk.
    pub(crate) fn server_jobs(
        &self,
        incidents: Incidents,
        vault: Option<&StartedVault>,
        certificates: Option<Arc<Certificates>>,
        instance: u64,
        restart: &Restart,
    ) -> Result<Vec<Running>, RunError> {
        let (
            config,
            Incidents {
                watch,
                board,
                raised,
            },
        ) = (self.config, incidents);
        let after = Duration::from_secs(config.operator.alert_after_s);
        let has_mail_server = !config.mail.host.is_empty();
        let machines = MachineWatch::new(self.client(), board.clone(), after, has_mail_server);
        let mut all = vec![
            self.start("incidents", watch)?,
            self.start("machines", machines)?,
            self.start("readiness", Readiness::new(self.client(), instance))?,
        ];
        all.extend(self.precautions(vault.map(|it| &it.vault), &raised, restart)?);
        if !config.holds_protocol_version {
            all.push(self.upgrader(&raised)?);
        }
        if let Some(renewer) = certificates.and_then(|it| Renewer::new(config, it, raised.clone()))
        {
            all.push(self.start("certificate", renewer)?);
        }
        if join::Pending::read(config).is_some() {
            all.push(self.start(
                "join",
                join::JoinWorker {
                    config: config.clone(),
                    gateway: self.gateway.clone(),
                    incidents: raised,
                },
            )?);
        }
        if let Some(StartedVault {
            vault,
            mail: Some(mail),
        }) = vault
        {
            all.push(self.incident_mailer(vault, &mail.server, board)?);
            let sender =
                VaultSender::new(vault.clone(), mail.server.clone(), mail.dispatch.clone());
            let mut running = Running::new("account-email", self.health.clone());
            running.start_on_blocks(mail.queued.subscribe(), sender)?;
            all.push(running);
        }
        Ok(all)
    }
}
