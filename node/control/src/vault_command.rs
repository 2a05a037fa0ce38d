//! `dctrl-node vault`. Secrets come from a hidden prompt or standard input, never from arguments.

use std::{
    io::{self, IsTerminal, Read, Write},
    path::{Path, PathBuf},
    time::Duration,
};

use clap::{Args, Subcommand};
use dctrl_vault::{LeaseTerms, Locking, Secret, Vault};

use super::vault_request::VaultRequest;

/// Above the vault's own limit, so that a secret that is too long is refused and not truncated.
const INPUT_BYTES_MAX: u64 = 20 << 10;

/// The subcommands of `dctrl-node vault`.
#[derive(Debug, Subcommand)]
pub enum VaultCommand {
    /// Create the vault, protected by a passphrase, shares or a key file.
    Init(LockArgs),
    /// Switch to another passphrase, set of shares or key file.
    Relock(LockArgs),
    /// Unlock the vault with the passphrase, one share at a time, or `vault.key_file` if it is set.
    Unseal {
        /// Accept a vault that was restored or has lost its audit log. All leases and sessions end.
        #[arg(long)]
        restored: bool,
    },
    /// Lock the vault and wipe its contents from memory.
    Seal,
    /// Store a new version of a secret.
    Put {
        /// The secret's path, such as mail/password.
        path: String,
    },
    /// Print a secret.
    Get {
        /// The secret's path.
        path: String,
        /// Which of the last five versions to print. Defaults to the newest.
        #[arg(long)]
        version: Option<u64>,
    },
    /// Destroy all versions of a secret.
    Destroy {
        /// The secret's path.
        path: String,
    },
    /// List the paths of all secrets.
    List,
    /// Create a lease, which lets a program read selected secrets at /vault on the node's web
    /// address.
    Lease {
        /// The paths to allow, such as wiki/ (everything below it) or */token. Exclude a path with
        /// !wiki/admin.
        #[arg(required = true)]
        paths: Vec<String>,
        /// Also allow writing to these paths.
        #[arg(long)]
        write: bool,
        /// How long the lease lasts unless it is renewed.
        #[arg(long, default_value = "1h", value_parser = humantime::parse_duration)]
        ttl: Duration,
        /// The lease's maximum lifetime, including renewals.
        #[arg(long, default_value = "30d", value_parser = humantime::parse_duration)]
        max_ttl: Duration,
    },
    /// List the active leases.
    Leases,
    /// Revoke a lease and all leases derived from it.
    Revoke {
        /// The lease's accessor, which was printed when it was created.
        accessor: String,
    },
}

/// How the vault is locked. The default is a passphrase.
#[derive(Debug, Args)]
pub struct LockArgs {
    /// Split the key into this many shares, and print them.
    #[arg(long, requires = "needed")]
    shares: Option<u8>,
    /// How many shares are needed to unseal the vault.
    #[arg(long, requires = "shares")]
    needed: Option<u8>,
    /// Use this key file, which is created if it is missing.
    #[arg(long, conflicts_with = "shares")]
    key_file: Option<PathBuf>,
}

impl LockArgs {
    fn locking(self) -> io::Result<Locking> {
        if let Some((needed, of)) = self.needed.zip(self.shares) {
            return Ok(Locking::Shares { needed, of });
        }
        if let Some(file) = self.key_file {
            return Vault::key_in(&file, true)
                .map(Locking::Key)
                .map_err(io::Error::other);
        }
        let passphrase = read_secret("New passphrase: ")?;
        if io::stdin().is_terminal() && read_secret("Once more: ")? != passphrase {
            return Err(io::Error::other("the two differ, and nothing was changed"));
        }
        Ok(Locking::Passphrase(passphrase))
    }
}

/// Reads a secret from the terminal or standard input, without a byte order mark or final newline.
///
/// # Errors
/// If it cannot be read.
pub fn read_secret(prompt: &str) -> io::Result<Secret> {
    if io::stdin().is_terminal() {
        return rpassword::prompt_password(prompt).map(Secret::from);
    }
    let text = Secret::from(io::read_to_string(io::stdin().take(INPUT_BYTES_MAX))?);
    Ok(text
        .expose()
        .trim_start_matches('\u{feff}')
        .trim_end_matches(['\r', '\n'])
        .into())
}

impl VaultCommand {
    /// Asks the node with these settings, and prints what it says.
    ///
    /// # Errors
    /// If no node runs, or it refuses.
    pub fn run(self, settings: &Path) -> io::Result<()> {
        let config = dctrl_settings::load(settings).map_err(io::Error::other)?;
        let ask = match self {
            Self::Init(lock) => VaultRequest::Init(lock.locking()?),
            Self::Relock(lock) => VaultRequest::Relock(lock.locking()?),
            Self::Unseal { restored } => {
                let typed = match config.vault.key_file.filter(|file| file.exists()) {
                    Some(file) => Vault::key_in(&file, false).map_err(io::Error::other)?,
                    None => read_secret("Passphrase or share: ")?,
                };
                VaultRequest::Unseal { typed, restored }
            }
            Self::Seal => VaultRequest::Seal,
            Self::Put { path } => VaultRequest::Put {
                path,
                value: read_secret("Secret: ")?,
            },
            Self::Get { path, version } => VaultRequest::Get { path, version },
            Self::Destroy { path } => VaultRequest::Destroy(path),
            Self::List => VaultRequest::List,
            Self::Lease {
                paths,
                write,
                ttl,
                max_ttl,
            } => VaultRequest::Lease(LeaseTerms {
                paths: paths.try_into().map_err(io::Error::other)?,
                write,
                ttl_s: ttl.as_secs(),
                max_ttl_s: max_ttl.as_secs(),
            }),
            Self::Leases => VaultRequest::Leases,
            Self::Revoke { accessor } => VaultRequest::Revoke(accessor),
        };
        let lines = crate::vault(&config.data, ask)?;
        lines
            .iter()
            .try_for_each(|line| writeln!(io::stdout(), "{}", line.expose()))
    }
}
