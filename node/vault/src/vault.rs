//! A vault's life cycle: creating, unsealing and sealing.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;

use dctrl_proto::v1::Refusal;
use dctrl_proto::v1::RefusalCode::{Exhausted, Exists, Precond, Unauth, Unavailable};

use crate::secrets::OPERATOR;
use crate::unsealed::{PRIVATE, disk};
use crate::{Files, Locking, Secret, Unsealed};

/// Wrong tries that cost no wait. Each further one doubles it, up to some 17 minutes.
const FREE_TRIES: u32 = 2;
const DOUBLINGS_MAX: u32 = 10;

/// One node's vault. It begins sealed.
pub struct Vault {
    files: Files,
    unsealed: Option<Unsealed>,
    /// Shares that wait for more.
    shown: Vec<Secret>,
    wrong: u32,
    next_try: u64,
}

impl Vault {
    /// A sealed vault in these files, which need not exist yet.
    #[must_use]
    pub fn new(files: Files) -> Self {
        Self {
            files,
            unsealed: None,
            shown: Vec::new(),
            wrong: 0,
            next_try: 0,
        }
    }

    /// Creates the vault and leaves it unsealed. Returns the shares, if it uses shares.
    ///
    /// # Errors
    /// If a vault exists, the lock is too weak, or the disk fails.
    pub fn init(&mut self, locking: &Locking, now: u64) -> Result<Vec<Secret>, Refusal> {
        if self.files.vault.exists() {
            return Err(Refusal::rule(
                Exists,
                "vault.exists",
                "There is a vault already.",
            ));
        }
        let (unsealed, shares) = Unsealed::create(self.files.clone(), locking, now)?;
        self.unsealed = Some(unsealed);
        Ok(shares)
    }

    /// Unseals it with the key in a file. If there is no vault yet, it is made.
    ///
    /// # Errors
    /// As [`Self::unseal`] and [`Self::key_in`].
    pub fn boot(&mut self, key_file: &Path, now: u64) -> Result<(), Refusal> {
        // A log without a vault is what is left of one that is lost.
        if self.files.vault.exists() || self.files.audit.exists() {
            return self
                .unseal(Self::key_in(key_file, false)?, false, now)
                .map(drop);
        }
        self.init(&Locking::Key(Self::key_in(key_file, true)?), now)
            .map(drop)
    }

    /// The key in a file; with `make`, a new one if there is no such file.
    ///
    /// # Errors
    /// If the file cannot be read, or is world-readable.
    pub fn key_in(file: &Path, make: bool) -> Result<Secret, Refusal> {
        let failed = |error| disk(file, error);
        if make && !file.exists() {
            PRIVATE
                .write(file, Secret::fresh().expose().as_bytes())
                .map_err(failed)?;
        }
        if fs::metadata(file).map_err(failed)?.permissions().mode() & 0o007 != 0 {
            let message = format!(
                "Others may use the vault's key: run `chmod 600 {}`.",
                file.display()
            );
            return Err(Refusal::rule(Precond, "vault.key_file", message));
        }
        let text = Secret::from(fs::read_to_string(file).map_err(failed)?);
        Ok(text.expose().trim_start_matches('\u{feff}').trim().into())
    }

    /// Takes the passphrase, the key or one share, and says how many more are needed.
    /// With `restored` the file counts although its audit log does not belong to it.
    ///
    /// # Errors
    /// If the secret is wrong, there were too many attempts, or the files have been altered.
    pub fn unseal(&mut self, typed: Secret, restored: bool, now: u64) -> Result<usize, Refusal> {
        if self.unsealed.is_some() {
            return Ok(0);
        }
        if !self.files.vault.exists() {
            return Err(self.closed());
        }
        if now < self.next_try {
            let message = format!("That was wrong too often: wait {} s.", self.next_try - now);
            return Err(Refusal::rule(Exhausted, "vault.tries", message));
        }
        let (lock, _) = self.files.read()?;
        let typed = lock.read(typed)?;
        if !self.shown.contains(&typed) {
            self.shown.push(typed);
        }
        if self.shown.len() < lock.needed() {
            return Ok(lock.needed() - self.shown.len());
        }
        let Some(key) = lock.open(&std::mem::take(&mut self.shown)) else {
            self.wrong += 1;
            if self.wrong > FREE_TRIES {
                self.next_try = now + (1 << self.wrong.min(DOUBLINGS_MAX));
            }
            tracing::warn!(tries = self.wrong, "somebody failed to unseal the vault");
            return Err(Refusal::rule(
                Unauth,
                "vault.wrong",
                "That does not open the vault. Begin again.",
            ));
        };
        self.wrong = 0;
        self.unsealed = Some(Unsealed::open(self.files.clone(), key, restored, now)?);
        Ok(0)
    }

    /// Wipes its key and all that it holds from memory.
    pub fn seal(&mut self, now: u64) {
        self.shown.clear();
        if let Some(mut unsealed) = self.unsealed.take() {
            // A broken disk keeps nobody from closing it.
            let _ = unsealed.note(OPERATOR, "seal", now);
        }
    }

    /// The vault's contents.
    ///
    /// # Errors
    /// UNAVAILABLE while it is sealed.
    pub fn unsealed(&mut self) -> Result<&mut Unsealed, Refusal> {
        match self.unsealed {
            Some(ref mut unsealed) => Ok(unsealed),
            None => Err(self.closed()),
        }
    }

    fn closed(&self) -> Refusal {
        let (how, command) = match self.files.vault.exists() {
            true => ("is sealed", "unseal"),
            false => ("is not there", "init"),
        };
        let message = format!(
            "This node's vault {how}, so no password works here until its operator has run \
             `dctrl-node vault {command}`."
        );
        Refusal::rule(Unavailable, "vault.sealed", message)
    }
}
