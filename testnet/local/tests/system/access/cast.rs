//! Somebody in every role, made by the command line.

use std::collections::BTreeMap;

use anyhow::{Context, Result};
use dctrl_auth::{Identity, fresh_request_id, invitation};
use dctrl_proto::{
    action,
    genesis::cluster_id,
    v1::{Genesis, SignedAction},
};
use dctrl_testnet::{now_ms, socket::Listeners};
use serde_json::Value;

use super::expected::{KNOWN, Those};
use crate::{stage::Stage, ways::Ways};
use Who::*;

/// The id of a token that everybody has revoked who can.
pub(super) const REVOKED: &str = "gone";
/// The key with full rights of the member who has the everyday key.
const OWN_KEY: &str = "keys/everydaykey.own";

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Who {
    Operator,
    /// The operator's, with limits and for the admin area.
    AdminKey,
    /// The operator's, with limits.
    LimitedKey,
    /// That of a member of another club, who was signed in by its staff.
    EverydayKey,
    Copayer,
    Staff,
    Auditor,
    Member,
    Suspended,
    SiteOperator,
    SiteTreasurer,
    SiteStaff,
    SiteRestocker,
    SiteMember,
    SiteGuest,
    Node,
    Machine,
    Invited,
    Stranger,
}

impl Who {
    pub(super) const ALL: &[Self] = &[
        Operator,
        AdminKey,
        LimitedKey,
        EverydayKey,
        Copayer,
        Staff,
        Auditor,
        Member,
        Suspended,
        SiteOperator,
        SiteTreasurer,
        SiteStaff,
        SiteRestocker,
        SiteMember,
        SiteGuest,
        Node,
        Machine,
        Invited,
        Stranger,
    ];

    pub(super) fn is_of(self, those: Those) -> bool {
        those.iter().any(|group| group.contains(&self))
    }

    fn id(self) -> String {
        format!("{self:?}").to_lowercase()
    }

    /// In the federation's folder.
    pub(super) fn file(self) -> String {
        match self {
            Copayer => "keys/copayer-1.key".to_owned(),
            Member => "keys/alice.key".to_owned(),
            Node => "node-1/node.key".to_owned(),
            Machine => "machine-m1/agent.key".to_owned(),
            _ => format!("keys/{}.key", self.id()),
        }
    }
}

pub(super) struct Cast {
    pub(super) genesis: Genesis,
    pub(super) cluster: [u8; 32],
    pub(super) keys: BTreeMap<Who, Identity>,
    /// A key that each has had. Who cannot add one has a former one of the operator's.
    pub(super) former: BTreeMap<Who, Identity>,
    pub(super) ways: Ways,
}

impl Cast {
    pub(super) async fn gather(stage: &Stage, listeners: Listeners) -> Result<Self> {
        let cli = stage.cli();
        cli.line("decisions propose-site alpha --operator operator")
            .await?;
        let (mut keys, mut former) = (BTreeMap::new(), BTreeMap::new());
        for &who in Who::ALL {
            keys.insert(who, enter(stage, who).await?);
            if who.is_of(KNOWN) {
                let by = if who == EverydayKey {
                    OWN_KEY.to_owned()
                } else {
                    who.file()
                };
                cli.line(&format!("key revoke-token {REVOKED} --key {by}"))
                    .await?;
            }
            let cannot_add = [
                AdminKey,
                LimitedKey,
                EverydayKey,
                Node,
                Machine,
                Invited,
                Stranger,
            ]
            .contains(&who);
            let (by, old) = (
                if cannot_add { Operator } else { who }.file(),
                format!("keys/{}.old", who.id()),
            );
            for step in ["new", "add", "revoke"] {
                cli.line(&format!("key {step} {old} --key {by}")).await?;
            }
            former.insert(who, Identity::load(&stage.dir().join(old))?);
        }
        cli.line("members suspend suspended").await?;
        let genesis: Genesis =
            serde_json::from_slice(&std::fs::read(stage.dir().join("genesis.json"))?)?;
        let ways = Ways::open(stage, listeners, &genesis.nodes[0], &keys[&Node]).await?;
        Ok(Self {
            cluster: cluster_id(&genesis),
            genesis,
            keys,
            former,
            ways,
        })
    }

    pub(super) fn sign(&self, who: Who, name: &str, body: &Value) -> Result<SignedAction> {
        let action = action::find(name)?;
        let payload = action.payload_from_json(&body.to_string())?;
        Ok(self.keys[&who].sign_encoded(
            &self.cluster,
            fresh_request_id(),
            now_ms() + 60_000,
            action,
            payload,
        ))
    }
}

async fn enter(stage: &Stage, who: Who) -> Result<Identity> {
    let (cli, id, file) = (stage.cli(), who.id(), who.file());
    let path = stage.dir().join(&file);
    if !path.exists() {
        Identity::generate()?.save(&path)?;
    }
    let invite = async |role: &str| {
        let made = cli
            .line(&format!("invitations make --site alpha --role {role}"))
            .await?;
        made["url"].as_str().map(str::to_owned).context("no link")
    };
    let command = match (who, id.strip_prefix("site")) {
        (Invited, _) => return Ok(invitation::key(&invite("guest").await?)?),
        (_, Some(role)) => format!(
            "invitations accept {} --member {id} --key {file}",
            invite(role).await?
        ),
        (AdminKey, _) => format!("key add {file} --admin"),
        (LimitedKey, _) => format!("key add {file} --day 100"),
        (EverydayKey, _) => {
            for line in [
                "decisions propose-site beta --operator operator".to_owned(),
                "club set beta --custodians alpha".to_owned(),
                "club plan beta free --price 0".to_owned(),
                format!("key new {OWN_KEY}"),
                format!("members set {id} --public-key {OWN_KEY} --role member --home beta"),
                format!("members enrol beta {id} --plan free"),
            ] {
                cli.line(&line).await?;
            }
            let key = hex::encode(Identity::load(&path)?.public_key());
            format!(r#"submit key.issue {{"member_id":"{id}","key":"{key}"}}"#)
        }
        (Staff | Auditor, _) => format!("members set {id} --public-key {file} --role {id}"),
        (Suspended, _) => format!("members set {id} --public-key {file} --role staff"),
        _ => return Ok(Identity::load(&path)?),
    };
    cli.line(&command).await?;
    Ok(Identity::load(&path)?)
}
