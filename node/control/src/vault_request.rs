//! The operator's requests to a running node's vault.

use dctrl_proto::v1::Refusal;
use dctrl_vault::{Asker, LeaseTerms, Locking, Secret, Vault};
use serde::{Deserialize, Serialize};

/// A [`VaultCommand`](crate::VaultCommand) together with the secrets that were typed for it.
#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum VaultRequest {
    Init(Locking),
    Relock(Locking),
    Unseal { typed: Secret, restored: bool },
    Seal,
    Put { path: String, value: Secret },
    Get { path: String, version: Option<u64> },
    Destroy(String),
    List,
    Lease(LeaseTerms),
    Leases,
    Revoke(String),
}

impl VaultRequest {
    /// Carries out the request, and returns the lines to print.
    pub(crate) fn answer(self, vault: &mut Vault, now: u64) -> Result<Vec<Secret>, Refusal> {
        let who = &Asker::Operator;
        let line: Secret = match self {
            Self::Init(locking) => return vault.init(&locking, now).map(locked),
            Self::Relock(locking) => return vault.unsealed()?.relock(&locking, now).map(locked),
            Self::Unseal { typed, restored } => match vault.unseal(typed, restored, now)? {
                0 => "The vault is unsealed.".into(),
                more => format!("Shares still needed: {more}.").into(),
            },
            Self::Seal => {
                vault.seal(now);
                "The vault is sealed.".into()
            }
            Self::Put { path, value } => {
                let version = vault.unsealed()?.put(who, &path, value, now)?;
                format!("{path} version {version}").into()
            }
            Self::Get { path, version } => vault.unsealed()?.get(who, &path, version, now)?.value,
            Self::Destroy(path) => {
                vault.unsealed()?.destroy(&path, now)?;
                format!("{path} is destroyed.").into()
            }
            Self::List => {
                let all = vault.unsealed()?.list(now)?.into_iter();
                return Ok(all
                    .map(|(path, version)| format!("{path} version {version}").into())
                    .collect());
            }
            Self::Lease(terms) => json(&vault.unsealed()?.lease(who, terms, now)?),
            Self::Leases => return Ok(vault.unsealed()?.leases(now)?.iter().map(json).collect()),
            Self::Revoke(accessor) => {
                vault.unsealed()?.revoke(&accessor, now)?;
                "The lease is revoked, with all that were derived from it.".into()
            }
        };
        Ok(vec![line])
    }
}

fn json(value: &impl Serialize) -> Secret {
    serde_json::to_string(value).unwrap_or_default().into()
}

fn locked(mut shares: Vec<Secret>) -> Vec<Secret> {
    if !shares.is_empty() {
        shares.push("Give each share to another person. They are shown only now.".into());
    }
    shares.push("The vault has its lock, and is unsealed.".into());
    shares
}
