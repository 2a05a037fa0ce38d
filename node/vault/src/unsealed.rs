//! A vault that is open, and how it is kept on disk.

use std::collections::BTreeMap;
use std::fmt::Display;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use dctrl_auth::text_cipher::Keyring;
use dctrl_host::files::Replacement;
use dctrl_proto::v1::RefusalCode::{Exhausted, Precond, Unavailable};
use dctrl_proto::v1::{MemberId, Refusal};
use serde::{Deserialize, Serialize};
use zeroize::Zeroizing;

use crate::Secret;
use crate::audit::Audit;
use crate::cipher::{self, Key};
use crate::data_keys::{Contact, DataKeys};
use crate::leases::Lease;
use crate::lock::{Lock, Locking};
use crate::outbox::Outbox;
use crate::secrets::{OPERATOR, Version};
use crate::sign_in::{Account, Begun};

const KIND: &str = "dctrl-vault/1";
/// All that a vault holds: some 10,000 accounts. Each change writes it anew.
const CONTENTS_BYTES_MAX: usize = 32 << 20;
/// More than one change adds: a buffer that grows leaves copies behind.
const GROWTH_BYTES: usize = 128 << 10;

pub(crate) const PRIVATE: Replacement = Replacement {
    mode: 0o600,
    ..Replacement::new([
        "vault.half_written",
        "vault.written",
        "vault.synced",
        "vault.named",
    ])
};

/// Where a vault is.
#[derive(Clone, Debug)]
pub struct Files {
    /// The file with the vault's contents.
    pub vault: PathBuf,
    /// Its audit log.
    pub audit: PathBuf,
}

/// The first line of the file. The sealed contents follow.
#[derive(Serialize, Deserialize)]
struct Head {
    kind: String,
    lock: Lock,
}

#[derive(Clone, Default, Serialize, Deserialize)]
pub(crate) struct Contents {
    /// One more with each change.
    generation: u64,
    /// The last line of the audit log before that.
    audited: u64,
    pub(crate) secrets: BTreeMap<String, Vec<Version>>,
    /// By accessor.
    pub(crate) leases: BTreeMap<String, Lease>,
    /// By member.
    pub(crate) accounts: BTreeMap<String, Account>,
    #[serde(default)]
    pub(crate) data_keys: DataKeys,
    #[serde(default)]
    pub(crate) begun: Begun,
}

/// Strangers may see this error, so only the node's log says where the file is.
pub(crate) fn disk(path: &Path, error: impl Display) -> Refusal {
    tracing::error!(path = %path.display(), %error, "the vault cannot use a file");
    Refusal::rule(
        Unavailable,
        "vault.disk",
        format!("The vault cannot use its files: {error}."),
    )
}

fn damaged() -> Refusal {
    Refusal::rule(
        Precond,
        "vault.damaged",
        "The vault's file is damaged: restore it from a backup.",
    )
}

impl Files {
    /// The lock, and what is behind it.
    pub(crate) fn read(&self) -> Result<(Lock, Vec<u8>), Refusal> {
        let mut bytes = std::fs::read(&self.vault).map_err(|error| disk(&self.vault, error))?;
        let end = bytes
            .iter()
            .position(|byte| *byte == b'\n')
            .ok_or_else(damaged)?;
        let head = serde_json::from_slice(&bytes[..end])
            .ok()
            .filter(|head: &Head| head.kind == KIND);
        Ok((head.ok_or_else(damaged)?.lock, bytes.split_off(end + 1)))
    }
}

/// A vault that is open.
pub struct Unsealed {
    /// The emails that wait.
    pub outbox: Outbox,
    files: Files,
    key: Key,
    lock: Lock,
    audit: Audit,
    bytes: usize,
    contents: Contents,
    /// Whether it has seen everybody's data keys since it was opened.
    pub(crate) has_seen_all: bool,
    /// Of everybody whose details it can open.
    pub(crate) contacts: BTreeMap<MemberId, Contact>,
    /// The height of the state that those are from.
    pub(crate) contacts_height: u64,
    /// Made from the data keys when it is first needed after a change.
    pub(crate) keyring: Option<Arc<Keyring>>,
}

impl Unsealed {
    /// A new one, and its shares.
    pub(crate) fn create(
        files: Files,
        locking: &Locking,
        now: u64,
    ) -> Result<(Self, Vec<Secret>), Refusal> {
        let key = Key::new(dctrl_auth::random());
        let (lock, shares) = Lock::new(locking, &key)?;
        let audit = Audit::begin(&files.audit, &key, 0, 0, now)
            .map_err(|error| disk(&files.audit, error))?;
        let mut made = Self {
            outbox: Outbox::open(&files, key.clone()),
            files,
            key,
            lock,
            audit,
            bytes: 0,
            contents: Contents::default(),
            has_seen_all: false,
            contacts: BTreeMap::new(),
            contacts_height: 0,
            keyring: None,
        };
        made.change(OPERATOR, "init", now, |_| ())?;
        Ok((made, shares))
    }

    /// Opens the file, if it belongs to its log or the operator says that it was `restored`.
    pub(crate) fn open(files: Files, key: Key, restored: bool, now: u64) -> Result<Self, Refusal> {
        let (lock, sealed) = files.read()?;
        let plain = cipher::open(&key, &sealed).ok_or_else(damaged)?;
        let contents: Contents = serde_json::from_slice(&plain).map_err(|_| damaged())?;
        let audit = if restored {
            Audit::begin(
                &files.audit,
                &key,
                contents.audited,
                contents.generation,
                now,
            )
            .map_err(|error| disk(&files.audit, error))?
        } else {
            own_log(&files, &key, &contents)?
        };
        let mut open = Self {
            outbox: Outbox::open(&files, key.clone()),
            files,
            key,
            lock,
            audit,
            bytes: plain.len(),
            contents,
            has_seen_all: false,
            contacts: BTreeMap::new(),
            contacts_height: 0,
            keyring: None,
        };
        open.note(OPERATOR, "unseal", now)?;
        if restored {
            // Nobody knows which of them were revoked since.
            open.change(
                OPERATOR,
                "restored: leases and sessions end",
                now,
                |contents| {
                    contents.leases.clear();
                    contents.begun = Begun::default();
                    contents
                        .accounts
                        .values_mut()
                        .for_each(|account| account.sessions.clear());
                },
            )?;
        }
        Ok(open)
    }

    /// Changes how the vault is unlocked. Returns the new shares, if it uses shares.
    ///
    /// # Errors
    /// If the lock is too weak, or the disk fails.
    pub fn relock(&mut self, locking: &Locking, now: u64) -> Result<Vec<Secret>, Refusal> {
        let (lock, shares) = Lock::new(locking, &self.key)?;
        let before = std::mem::replace(&mut self.lock, lock);
        self.change(OPERATOR, "relock", now, |_| shares)
            .inspect_err(|_| self.lock = before)
    }

    pub(crate) fn contents(&self) -> &Contents {
        &self.contents
    }

    /// Writes to the audit log.
    pub(crate) fn note(&mut self, who: &str, what: &str, now: u64) -> Result<(), Refusal> {
        let noted = self.audit.note(who, what, self.contents.generation, now);
        noted.map_err(|error| disk(&self.files.audit, error))
    }

    /// Notes a change, then makes it on disk, and then in memory.
    pub(crate) fn change<T>(
        &mut self,
        who: &str,
        what: &str,
        now: u64,
        change: impl FnOnce(&mut Contents) -> T,
    ) -> Result<T, Refusal> {
        self.note(who, what, now)?;
        let mut next = self.contents.clone();
        let result = change(&mut next);
        next.generation += 1;
        next.audited = self.audit.last.number;
        let mut plain = Zeroizing::new(Vec::with_capacity(self.bytes + GROWTH_BYTES));
        serde_json::to_writer(&mut *plain, &next)
            .map_err(|error| disk(&self.files.vault, error))?;
        if plain.len() > CONTENTS_BYTES_MAX {
            return Err(Refusal::rule(
                Exhausted,
                "vault.full",
                "The vault holds 32 MiB at most.",
            ));
        }
        let head = serde_json::json!(Head {
            kind: KIND.to_owned(),
            lock: self.lock.clone()
        });
        let file = [
            format!("{head}\n").into_bytes(),
            cipher::seal(&self.key, &plain),
        ]
        .concat();
        PRIVATE
            .write(&self.files.vault, &file)
            .map_err(|error| disk(&self.files.vault, error))?;
        (self.contents, self.bytes) = (next, plain.len());
        // It is done and was noted, so it is answered. If this line fails, the next one names
        // the new generation.
        let _ = self.note("node", "kept", now);
        Ok(result)
    }
}

fn own_log(files: &Files, key: &Key, contents: &Contents) -> Result<Audit, Refusal> {
    let refuse = |rule, what: &str| {
        let message = format!("{what}. If you know why, unseal with --restored.");
        Refusal::rule(Precond, rule, message)
    };
    let audit = Audit::open(&files.audit, key)
        .map_err(|error| refuse("vault.audit", &format!("The audit log: {error}")))?;
    if audit.last.generation > contents.generation {
        return Err(refuse("vault.old", "The vault's file is an old copy"));
    }
    if audit.last.number < contents.audited {
        return Err(refuse("vault.audit", "The end of the audit log is missing"));
    }
    Ok(audit)
}
