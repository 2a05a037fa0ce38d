//! Looks after the key of the person who runs this server, and hands the server to somebody else.
//!
//! For a handover the server makes a new key, which the successor adds to their own in the browser.
//! The server then holds a key of each, and does the rest in steps that can be repeated.

use std::{fs, path::PathBuf, time::Duration};

use anyhow::{Context as _, Result};
use dctrl_api::NodeClient;
use dctrl_auth::{Identity, sealed};
use dctrl_client::worker::{Context, Error, Health, Next, Worker};
use dctrl_host::clock::now_ms;
use dctrl_ledger::query;
use dctrl_proto::{
    member_key,
    proposal::decision_id,
    server,
    v1::{
        Decision, DecisionApprove, DecisionPropose, KeyRevoke, Member, MemberChange, MemberId,
        PersonSet, PersonalDetails, ServerKeySet, decision::Kind,
    },
};
use dctrl_recovery::backup;
use dctrl_settings::{Config, home};
use dctrl_ui::t;
use dctrl_vault::VaultHandle;
use dctrl_web::server::HandOver;

use crate::{Restart, edit::Draft};

const POLL: Duration = Duration::from_secs(1);
const PROPOSAL_MS: u64 = 7 * 24 * 60 * 60 * 1000;
const OPERATOR: &str = "operator";

fn offer_file(config: &Config) -> PathBuf {
    config.log.dir.join("hand-over.json")
}

fn next_key(config: &Config) -> PathBuf {
    config.log.dir.join("next-operator.key")
}

/// Offers the server to a member, in the place of any earlier offer.
pub fn offer(config: &Config, cluster: &[u8], member_id: MemberId, steps_down: bool) -> Result<()> {
    let key = Identity::generate()?;
    home::save_key(&key, &next_key(config))?;
    let proof = hex::encode(key.sign(&member_key::key_proof_bytes(cluster, &member_id)));
    let offer = HandOver {
        member_id,
        steps_down,
        key: hex::encode(key.public_key()),
        proof,
    };
    Ok(home::write(
        &offer_file(config),
        serde_json::to_vec(&offer)?,
    )?)
}

/// The offer that waits to be accepted.
pub fn offered(config: &Config) -> Option<HandOver> {
    serde_json::from_slice(&fs::read(offer_file(config)).ok()?).ok()
}

/// Ends the offer.
pub fn withdraw(config: &Config) -> std::io::Result<()> {
    home::remove(&offer_file(config)).and(home::remove(&next_key(config)))
}

fn is_operator(member: &Member) -> bool {
    member.roles.iter().any(|role| role == OPERATOR)
}

/// The worker.
pub struct OwnerWatch {
    /// The node's settings.
    pub config: Config,
    /// The key in `operator.key`.
    pub key: Identity,
    /// Signs for the node.
    pub client: NodeClient,
    /// Has the successor's email address.
    pub vault: Option<VaultHandle>,
    /// Where a revoked key is reported.
    pub incidents: Health,
    /// Ends a handover.
    pub restart: Restart,
}

impl OwnerWatch {
    fn read<T>(&self, read: impl FnOnce(&dyn dctrl_ledger::StateRead) -> T) -> T {
        read(&self.client.service.gateway().store.snapshot())
    }

    fn holder(&self, key: &Identity) -> Option<Member> {
        self.read(|state| query::full_key_holder(state, &key.public_key()))
    }

    /// Tells the ledger that this is the server's key, unless it knows.
    async fn name(&self, key: &Identity) -> Result<()> {
        let (node, public) = (self.client.identity.public_key(), key.public_key().to_vec());
        let is_due = self.read(|state| {
            query::roster(state)
                .with_key(&node)
                .is_some_and(|own| query::server_key(state, own).as_ref() != Some(&public))
        });
        if is_due {
            let proof = key
                .sign(&server::key_proof_bytes(&self.client.cluster(), &node))
                .to_vec();
            self.client
                .act(&ServerKeySet { key: public, proof })
                .await?;
        }
        Ok(())
    }

    /// A restore in place can bring another person's key, but leaves the settings alone.
    fn correct_settings(&self, owner: &Member) -> Result<()> {
        let (file, id) = (&self.config.file, owner.id.as_str());
        if self
            .config
            .operator
            .member
            .as_deref()
            .is_some_and(|it| it != id)
        {
            let mut draft = Draft::open(file)?;
            if draft.get("operator.member") != Some(format!("{id:?}")) {
                draft.set("operator.member", id);
                draft.save(file)?;
            }
        }
        Ok(())
    }

    /// Puts the address from the set-up on the operator's record, if they have never had one.
    async fn record_email(&self, owner: Member) -> Result<()> {
        let (operator, node) = (
            &self.config.operator,
            self.client.service.gateway().node_name(),
        );
        let custodian = self.read(|state| {
            let is_new = operator.member.is_some() && query::person(state, &owner.id).version == 0;
            query::custodian(state, &node).filter(|it| is_new && !it.key.is_empty())
        });
        if let Some((mail, custodian)) = operator.email.clone().zip(custodian) {
            let name = if dctrl_proto::text::is_encrypted(&owner.name) {
                String::new()
            } else {
                owner.name
            };
            let details = PersonalDetails {
                name,
                mail,
                ..PersonalDetails::default()
            };
            let details = Some(sealed::seal(&owner.id, details, &[custodian])?);
            self.client
                .service
                .act(
                    &self.key,
                    &PersonSet {
                        member_id: owner.id,
                        details,
                        changed: Vec::new(),
                    },
                )
                .await?;
        }
        Ok(())
    }

    /// Proposes that a member becomes an operator or stops being one. Returns the decision's id.
    async fn propose(&self, member: &Member, as_operator: bool) -> Result<String> {
        let mut roles = member.roles.clone();
        roles.retain(|role| role != OPERATOR && role != "member");
        roles.push(if as_operator { OPERATOR } else { "member" }.to_owned());
        let change = MemberChange {
            member_id: member.id.clone(),
            roles,
            ..MemberChange::default()
        };
        let decision = Decision {
            kind: Some(Kind::Member(change)),
            expires_at_ms: now_ms() + PROPOSAL_MS,
            ..Decision::default()
        };
        let id = decision_id(&self.client.cluster(), &decision);
        self.client
            .service
            .act(
                &self.key,
                &DecisionPropose {
                    decision: Some(decision),
                },
            )
            .await?;
        Ok(id)
    }

    /// Among several operators, these proposals wait for the others.
    async fn pass_on_role(
        &self,
        next: &Identity,
        successor: &Member,
        steps_down: bool,
    ) -> Result<()> {
        let Some(former) = self
            .holder(&self.key)
            .filter(|it| is_operator(it) && it.id != successor.id)
        else {
            return Ok(());
        };
        if !is_operator(successor) {
            self.propose(successor, true).await?;
        }
        if steps_down {
            let decision_id = self.propose(&former, false).await?;
            if self.holder(next).is_some_and(|it| is_operator(&it)) {
                self.client
                    .service
                    .act(next, &DecisionApprove { decision_id })
                    .await?;
            }
        }
        Ok(())
    }

    async fn email_of(&self, member_id: &MemberId) -> Option<String> {
        let person = self.read(|state| query::person(state, member_id));
        let asked = self
            .vault
            .as_ref()?
            .ask(move |kept, now| kept.vault.unsealed()?.details("node", &[person], now));
        Some(asked.await.ok()?.pop()??.mail)
    }

    async fn hand_over(&self, next: &Identity, successor: &Member, steps_down: bool) -> Result<()> {
        let config = &self.config;
        let mut draft = Draft::open(&config.file)?;
        draft.set("operator.member", successor.id.as_str());
        if let Some(address) = self
            .email_of(&successor.id)
            .await
            .filter(|it| !it.is_empty())
        {
            draft.set("operator.email", address);
        }
        draft.save(&config.file)?;
        self.pass_on_role(next, successor, steps_down).await?;
        self.name(next).await?;
        if self.key.public_key() != next.public_key() && self.holder(&self.key).is_some() {
            let revoke = KeyRevoke {
                key: self.key.public_key().to_vec(),
                force: false,
            };
            let revoked = self.client.service.act(&self.key, &revoke).await;
            // It may be their last key, or that of another server of theirs.
            revoked.or_else(|it| {
                if ["key.last", "key.server"].contains(&it.rule.as_str()) {
                    Ok(())
                } else {
                    Err(it)
                }
            })?;
        }
        backup::key::replace(config)?;
        home::write(
            config
                .operator
                .key
                .as_ref()
                .context("operator.key is not set")?,
            fs::read(next_key(config))?,
        )?;
        Ok(withdraw(config)?)
    }

    async fn poll(&self) -> Result<Next> {
        if let Some(offer) = offered(&self.config)
            && let next = Identity::load(&next_key(&self.config))?
            && let Some(successor) = self.holder(&next).filter(|it| it.id == offer.member_id)
        {
            let done = self.hand_over(&next, &successor, offer.steps_down).await;
            if done.is_ok() {
                (self.restart)();
            }
            self.incidents.set(
                "hand-over",
                done.err()
                    .map(|why| t!("recorded-incident-hand-over", why = why)),
            );
            return Ok(Next::Pause(30 * POLL));
        }
        let owner = self.holder(&self.key);
        // The key of somebody who is still waiting to become an operator has never been used.
        let is_revoked = owner.is_none()
            && self
                .read(|state| query::is_used_key(state, &self.key.public_key(), &MemberId::NONE))
            && crate::join::Pending::read(&self.config).is_none();
        let file = self.config.operator.key.clone().unwrap_or_default();
        self.incidents.set(
            "server-key",
            is_revoked.then(|| t!("recorded-incident-server-key", file = file.display())),
        );
        if let Some(owner) = owner {
            self.name(&self.key).await?;
            self.correct_settings(&owner)?;
            self.record_email(owner).await?;
        }
        Ok(Next::Pause(POLL))
    }
}

impl Worker for OwnerWatch {
    fn step(&mut self, context: &Context) -> Result<Next, Error> {
        context.block_on(async {
            self.poll()
                .await
                .map_err(|why| Error::Temporary(why.to_string()))
        })
    }
}
