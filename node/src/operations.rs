//! What a running node does for the person who runs it, whether they ask on its pages or on the
//! command line.

mod address;
mod backups;
mod new_key;
mod services;

use std::{
    sync::Arc,
    time::{Duration, Instant},
};

use anyhow::{Context as _, anyhow, ensure};
use dctrl_api::{Gateway, NodeClient};
use dctrl_auth::Identity;
use dctrl_control::{Handler, Operation};
use dctrl_host::clock::now_ms;
use dctrl_ledger::query;
use dctrl_lightning::{
    invoice_worker::Kind as LightningKind,
    manage::{self, Command, Done},
};
use dctrl_proto::{
    action::Payload,
    genesis::cluster_id,
    v1::{
        ClockConfirm, NodeAdd, NodeApprove, NodeChange, NodeOperator, NodePropose, NodeRemove,
        NodeSoleVoter, node_change::Kind,
    },
};
use dctrl_recovery::{
    Step, backup, clock_leap,
    plan::{self, Plan},
};
use dctrl_settings::{Config, home, host_and_port};
use dctrl_setup::{
    edit::Draft,
    forms,
    join::{Invitation, Pending, Requests},
    owner, sign_in,
};
use dctrl_ui::text;
use dctrl_vault::VaultHandle;
use dctrl_web::server::{
    BackupFile, Change, Changed, EmailUsage, HandOver, JoinRequest, LightningSetup, Server,
    ServerView,
};
use tokio::{runtime::Handle, sync::Notify};

/// For how long the other nodes can approve a change.
const PROPOSAL_MS: u64 = 7 * 24 * 60 * 60 * 1000;

const NOT_YET: &str = "Nothing has changed yet. To do this, repeat the command with --yes.";

pub(crate) struct Operations {
    config: Config,
    gateway: Gateway,
    identity: Arc<Identity>,
    vault: Option<VaultHandle>,
    owner: Option<[u8; 32]>,
    requests: Requests,
    /// Identifies the node's current disk.
    instance: u64,
    started: Instant,
    runtime: Handle,
    /// Asks the node to start again.
    pub(crate) restart: Notify,
}

fn without_restart(text: String) -> Changed {
    Changed {
        text,
        restarts: false,
        link: None,
    }
}

impl Operations {
    pub(crate) fn new(
        config: Config,
        gateway: Gateway,
        identity: Arc<Identity>,
        vault: Option<VaultHandle>,
        instance: u64,
    ) -> Self {
        let owner = config.operator.key.as_deref().and_then(|file| {
            Identity::load(file)
                .inspect_err(
                    |error| tracing::warn!(%error, "nobody can open the page of this server"),
                )
                .ok()
        });
        Self {
            owner: owner.map(|it| it.public_key()),
            config,
            gateway,
            identity,
            vault,
            requests: Requests::default(),
            instance,
            started: Instant::now(),
            runtime: Handle::current(),
            restart: Notify::new(),
        }
    }

    fn restarting(&self, text: String) -> Changed {
        self.restart.notify_one();
        Changed {
            text,
            restarts: true,
            link: None,
        }
    }

    pub(crate) fn restarter(self: &Arc<Self>) -> dctrl_setup::Restart {
        let own = Arc::clone(self);
        Arc::new(move || own.restart.notify_one())
    }

    fn confirm_time(&self, is_sure: bool) -> anyhow::Result<String> {
        let lines = clock_leap::plan(&self.gateway).context(t!("clock-nothing-waits"))?;
        if !is_sure {
            return Ok(format!("{}\n\n{NOT_YET}", lines.join("\n")));
        }
        self.act(&ClockConfirm { time_ms: now_ms() })?;
        Ok(t!("clock-confirmed"))
    }

    fn take_over(&self) -> anyhow::Result<Plan> {
        plan::take_over(&self.config, &self.gateway, self.started.elapsed())
    }

    fn carry_out(&self, plan: &Plan) -> anyhow::Result<Changed> {
        plan.step.write(&self.config)?;
        Ok(self.restarting(t!("operations-server-starts-again-and")))
    }

    /// Answers the command line over the control socket.
    pub(crate) fn handler(self: Arc<Self>) -> Handler {
        Arc::new(move |operation| self.operate(operation))
    }

    fn operate(&self, operation: Operation) -> anyhow::Result<String> {
        let (plan, is_sure) = match operation {
            Operation::Rejoin(link) => return Ok(self.rejoin(&link)?.text + "\n"),
            Operation::Restart => return Ok(self.restarting(String::new()).text),
            Operation::ConfirmTime { is_sure } => return Ok(self.confirm_time(is_sure)? + "\n"),
            Operation::NewKey { is_sure } => return self.new_key(is_sure),
            Operation::Reclaim { is_sure } => (plan::reclaim(&self.gateway)?, is_sure),
            Operation::TakeOver { is_sure } => (self.take_over()?, is_sure),
            Operation::Rewind { is_sure } => (plan::rewind(&self.config, &self.gateway)?, is_sure),
        };
        let end = if is_sure {
            let path = sign_in::operators_path(&self.config)
                .filter(|_| matches!(plan.step, Step::TakeOver { .. }));
            let link = path.map(|path| {
                format!(
                    "\nThis link then signs you in:\n\n{}{path}",
                    self.config.pages_url()
                )
            });
            self.carry_out(&plan)?.text + &link.unwrap_or_default()
        } else {
            NOT_YET.to_owned()
        };
        Ok(format!("{}\n\n{end}\n", plan.lines.join("\n")))
    }

    /// Carries out the steps that wait for other nodes, until the task is aborted.
    pub(crate) async fn finish_steps(self: Arc<Self>) {
        self.finish_restore().await;
        self.finish_new_key().await;
    }

    /// Lets a restored sole voter go on as soon as its standbys have nothing more for it.
    async fn finish_restore(&self) {
        while Step::read(&self.config) == Some(Step::Restored) {
            tokio::time::sleep(Duration::from_secs(1)).await;
            if let Some(plan) = self.take_over().ok().filter(|plan| plan.is_certain)
                && let Err(error) = self.carry_out(&plan)
            {
                tracing::error!("cannot go on after the restore: {error:#}");
            }
        }
    }

    fn act(&self, payload: &impl Payload) -> anyhow::Result<()> {
        let client = NodeClient::new(self.gateway.clone(), self.identity.clone());
        self.runtime
            .block_on(client.act(payload))
            .map_err(|refusal| anyhow!(text::refusal(&refusal)))
    }

    fn propose(&self, kind: Kind) -> anyhow::Result<Changed> {
        self.act(&NodePropose {
            change: Some(NodeChange {
                kind: Some(kind),
                expires_at_ms: now_ms() + PROPOSAL_MS,
                ..NodeChange::default()
            }),
        })?;
        Ok(without_restart(
            match query::quorum(&self.gateway.store.snapshot()) {
                1 => t!("operations-your-server-has-approved"),
                _ => t!("operations-your-server-has-approved-it"),
            },
        ))
    }

    fn may_rejoin(&self) -> bool {
        let is_cut_off =
            |id: &str| ["shut-out", "retired", "quorum", "seat", "joining"].contains(&id);
        (self.gateway.live)()
            .incidents
            .iter()
            .any(|one| is_cut_off(&one.id))
    }

    fn rejoin(&self, link: &str) -> anyhow::Result<Changed> {
        ensure!(self.may_rejoin(), t!("operations-this-server-takes-part"));
        let (config, invitation, next) = (
            &self.config,
            Invitation::parse(link)?,
            Identity::generate()?,
        );
        let (host, _) = host_and_port(&config.pages_url())
            .context("set web.url to the address of this server")?;
        let name = Pending::read(config)
            .map_or_else(|| self.gateway.node_name(), |it| it.request.node.name);
        let member_id = config.operator.member.as_deref().unwrap_or(&name).into();
        // A node without an operator's key names one that nobody has.
        let operator = NodeOperator {
            member_id,
            key: self
                .owner
                .unwrap_or(Identity::generate()?.public_key())
                .to_vec(),
        };
        let welcome = invitation.ask(&JoinRequest {
            node: dctrl_setup::node_row(config, name, &next, &host),
            operator,
        })?;
        ensure!(
            cluster_id(&welcome.genesis) == self.gateway.identity.cluster,
            t!("operations-this-invitation-is-to")
        );
        if welcome.genesis != self.gateway.identity.genesis {
            home::write(
                &config.genesis,
                serde_json::to_vec_pretty(&welcome.genesis)?,
            )?;
        }
        self.allow_another_key()?;
        home::save_key(&next, &dctrl_recovery::next_key(config))?;
        Pending::save(config, invitation, &welcome)?;
        Step::Rejoin.write(config)?;
        Ok(self.restarting(t!(
            "operations-tell-code-to-person",
            code = welcome.request.code()
        )))
    }

    /// Lets the node start with a key that the genesis does not name.
    fn allow_another_key(&self) -> anyhow::Result<()> {
        if !self.config.gossip.join {
            let mut draft = Draft::open(&self.config.file)?;
            draft.set("gossip.join", true);
            draft.save(&self.config.file)?;
        }
        Ok(())
    }

    fn perform(&self, change: Change) -> anyhow::Result<Changed> {
        match change {
            Change::Email(email) => self.set_email(email),
            Change::Bitcoin(bitcoin) => self.set_bitcoin(&bitcoin),
            Change::Lightning(provider) => self.set_lightning(&provider),
            Change::Address(address, tells_members) => self.set_address(&address, tells_members),
            Change::Storage(typed) => self.set_storage(forms::read_storage(typed)),
            Change::CheckKey(typed) => self.check_key(&typed),
            Change::NewKey => self.replace_key(),
            Change::Heartbeat(url) => self.set_heartbeat(&url),
            Change::ShareSecrets(is_on) => self.share_secrets(is_on),
            Change::ConfirmTime => self.confirm_time(true).map(without_restart),
            Change::HandOver(to, steps_down) => self.offer_server(to, steps_down),
            Change::BackUp(folder) => self.back_up(folder),
            Change::TakeOver => self.carry_out(&self.take_over()?),
            Change::Rewind => self.carry_out(&plan::rewind(&self.config, &self.gateway)?),
            Change::Rejoin(link) => self.rejoin(&link),
            Change::Accept(code) => {
                let request = self
                    .join_requests()
                    .into_iter()
                    .find(|it| it.code() == code);
                let JoinRequest { node, operator } =
                    request.context(t!("operations-that-server-is-not"))?;
                self.propose(Kind::Add(NodeAdd {
                    node: Some(node),
                    operator: Some(operator),
                }))
            }
            Change::Approve(proposal) => self
                .act(&NodeApprove { proposal })
                .map(|()| without_restart(t!("operations-your-server-has-approved"))),
            Change::Remove(key) => self.propose(Kind::Remove(NodeRemove {
                key,
                evidence: Vec::new(),
            })),
            Change::SoleVoter(key) => self.propose(Kind::SoleVoter(NodeSoleVoter { key })),
        }
    }
}

impl Server for Operations {
    fn owner(&self) -> Option<[u8; 32]> {
        self.owner
    }

    fn waiting(&self) -> Option<String> {
        let is_member = query::caller(&self.gateway.store.snapshot(), &self.owner?)
            .is_ok_and(|it| it.member.is_some());
        let joining = (self.gateway.live)()
            .incidents
            .into_iter()
            .find(|one| one.id == "joining")
            .map(|one| one.text);
        let joining = joining.or_else(|| Pending::read(&self.config).map(|it| it.incident_text()));
        (!is_member).then(|| {
            joining.map_or_else(
                || t!("operations-your-server-is-accepted"),
                |it| text::recorded(&it),
            )
        })
    }

    fn hand_over(&self) -> Option<HandOver> {
        owner::offered(&self.config)
    }

    fn has_https(&self) -> bool {
        self.config.https.listen.is_some()
    }

    fn is_self_signed(&self) -> bool {
        // At another port, a reverse proxy answers with a certificate of its own.
        let (https, url) = (&self.config.https, self.config.pages_url());
        let port = url
            .rsplit(':')
            .next()
            .and_then(|it| it.parse().ok())
            .unwrap_or(443);
        https.domain.is_none()
            && url.starts_with("https:")
            && https.listen.is_some_and(|it| it.port() == port)
    }

    fn view(&self) -> ServerView {
        let config = &self.config;
        ServerView {
            email: forms::email(config),
            bitcoin: forms::bitcoin(config),
            address: self.address(),
            backup_folder: config.backup_folder(),
            is_same_disk: backup::offsite::is_missing(config),
            storage: forms::storage(config),
            last_copy_ms: backup::offsite::last_ms(config),
            is_key_on_paper: backup::key::is_on_paper(config),
            heartbeat_url: config.operator.heartbeat_url.clone().unwrap_or_default(),
            shares_secrets: config.operator.share_secrets,
            signed_in: self.signed_in().len(),
            confirm_time: clock_leap::plan(&self.gateway),
            recovery_key: backup::recovery_key(config)
                .unwrap_or_else(|error| error.to_string().into()),
            take_over: self.take_over().ok().map(|plan| plan.lines),
            rewind: plan::rewind(config, &self.gateway)
                .ok()
                .map(|plan| plan.lines),
            may_rejoin: self.may_rejoin(),
        }
    }

    fn email_usage(&self) -> Option<EmailUsage> {
        let allowance = self.config.mail_server().ok()??.allowance;
        Some(EmailUsage {
            limit: allowance.limit()?,
            news_limit: allowance.share(dctrl_proto::email_template::Lane::Bulk),
            used: allowance.used(now_ms() / 1000),
        })
    }

    fn lightning(&self) -> LightningSetup {
        match self.lightning_kind(&self.config) {
            Ok(Some(LightningKind::Ldk(settings))) => LightningSetup::BuiltIn(settings.provider),
            Ok(Some(LightningKind::Lnd(_))) => LightningSetup::Lnd,
            _ => LightningSetup::Off,
        }
    }

    fn manage_lightning(&self, command: Command) -> Result<Done, String> {
        let kind = self
            .lightning_kind(&self.config)
            .ok()
            .flatten()
            .ok_or_else(|| t!("lightning-is-off"))?;
        // The client for LND brings a runtime of its own, which cannot start on a thread of the node's.
        let done = std::thread::spawn(move || manage::run(&kind, command)).join();
        done.unwrap_or_else(|panic| std::panic::resume_unwind(panic))
            .map_err(|error| error.to_string())
    }

    fn last_backup(&self) -> Option<BackupFile> {
        let last = backup::archives(&self.config).pop()?;
        Some(BackupFile {
            path: last.path,
            time_ms: last.time_ms,
            bytes: last.bytes,
        })
    }

    fn invitation(&self, origin: &str) -> String {
        Invitation::link(&self.identity, origin)
    }

    fn join_requests(&self) -> Vec<JoinRequest> {
        self.requests.waiting(&self.gateway.store.snapshot())
    }

    fn answer_join(&self, request: &[u8]) -> Result<Vec<u8>, String> {
        self.requests
            .answer(&self.gateway, &self.identity, request)
            .map_err(|error| error.to_string())
    }

    fn change(&self, change: Change) -> Result<Changed, String> {
        self.perform(change).map_err(|error| format!("{error:#}"))
    }
}
