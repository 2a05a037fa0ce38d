//! Secrets by path, each with its last versions.

use std::collections::BTreeMap;

use dctrl_auth::scopes::is_segment;
use dctrl_proto::v1::Refusal;
use dctrl_proto::v1::RefusalCode::{Invalid, Notfound};
use serde::{Deserialize, Serialize};

use crate::{Secret, Unsealed};

/// How the audit log calls who asks on the node's own computer.
pub(crate) const OPERATOR: &str = "operator";
const PATH_BYTES_MAX: usize = 128;
const VALUE_BYTES_MAX: usize = 16 << 10;
/// Versions that are kept of one secret.
const VERSIONS_MAX: usize = 5;

/// Who asks.
#[derive(Clone, Debug)]
pub enum Asker {
    /// The node's operator, on its computer.
    Operator,
    /// The node itself.
    Node,
    /// Whoever shows this lease.
    Lease(Secret),
}

/// One value of a secret.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Version {
    /// 1 for the first.
    pub version: u64,
    /// When it was written.
    pub time: u64,
    /// The secret.
    pub value: Secret,
}

fn check(path: &str) -> Result<(), Refusal> {
    if path.len() <= PATH_BYTES_MAX && path.split('/').all(is_segment) {
        return Ok(());
    }
    let message = "A path is like `mail/password`: up to 128 letters, digits, `-`, `_` and `/`.";
    Err(Refusal::rule(Invalid, "vault.path", message))
}

fn missing() -> Refusal {
    Refusal::rule(
        Notfound,
        "vault.secret",
        "There is no such secret or version.",
    )
}

impl Unsealed {
    /// A secret: this version, or the newest.
    ///
    /// # Errors
    /// If there is none, the asker may not read it, or the audit log cannot be written.
    pub fn get(
        &mut self,
        asker: &Asker,
        path: &str,
        version: Option<u64>,
        now: u64,
    ) -> Result<Version, Refusal> {
        check(path)?;
        let who = self.admit(asker, path, false, now)?;
        self.note(&who, &format!("read {path}"), now)?;
        let mut versions = self.contents().secrets.get(path).into_iter().flatten();
        let found = versions.rfind(|one| version.is_none_or(|wanted| one.version == wanted));
        found.cloned().ok_or_else(missing)
    }

    /// Stores a new version, and returns its number.
    ///
    /// # Errors
    /// If it is too long, the asker may not write it, or the disk fails.
    pub fn put(
        &mut self,
        asker: &Asker,
        path: &str,
        value: Secret,
        now: u64,
    ) -> Result<u64, Refusal> {
        check(path)?;
        let who = self.admit(asker, path, true, now)?;
        if !(1..=VALUE_BYTES_MAX).contains(&value.expose().len()) {
            return Err(Refusal::rule(
                Invalid,
                "vault.value",
                "A secret has 1 byte to 16 KiB.",
            ));
        }
        self.change(&who, &format!("write {path}"), now, |contents| {
            let versions = contents.secrets.entry(path.to_owned()).or_default();
            let version = versions.last().map_or(1, |last| last.version + 1);
            versions.push(Version {
                version,
                time: now,
                value,
            });
            versions.drain(..versions.len().saturating_sub(VERSIONS_MAX));
            version
        })
    }

    /// The operator destroys all versions of a secret.
    ///
    /// # Errors
    /// If there is none, or the disk fails.
    pub fn destroy(&mut self, path: &str, now: u64) -> Result<(), Refusal> {
        self.contents().secrets.get(path).ok_or_else(missing)?;
        self.change(OPERATOR, &format!("destroy {path}"), now, |contents| {
            contents.secrets.remove(path);
        })
    }

    /// The newest secrets below these paths, for the node to compare with what it has shared. That
    /// happens all the time, so it is not audited.
    #[must_use]
    pub fn below(&self, prefixes: &[&str]) -> BTreeMap<String, Secret> {
        let all = self.contents().secrets.iter();
        all.filter(|(path, _)| prefixes.iter().any(|it| path.starts_with(it)))
            .filter_map(|(path, versions)| Some((path.clone(), versions.last()?.value.clone())))
            .collect()
    }

    /// For the operator: all paths, with the number of the newest version.
    ///
    /// # Errors
    /// If the audit log cannot be written.
    pub fn list(&mut self, now: u64) -> Result<Vec<(String, u64)>, Refusal> {
        self.note(OPERATOR, "list", now)?;
        let all = self.contents().secrets.iter();
        Ok(all
            .filter_map(|(path, versions)| Some((path.clone(), versions.last()?.version)))
            .collect())
    }
}
