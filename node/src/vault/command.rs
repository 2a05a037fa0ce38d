//! `dctrl-node vault`. No secret is an argument: it is typed unseen, or comes on standard input.

use std::{
    io::{self, IsTerminal, Read, Write},
    path::{Path, PathBuf},
    time::Duration,
};

use clap::{Args, Subcommand};
use dctrl_vault::{LeaseTerms, Locking, Secret, Vault};

use super::ask::Ask;
use crate::{config, control};

/// More than the vault takes, so that it is refused there and never cut off here.
const INPUT_BYTES_MAX: u64 = 20 << 10;

/// What to do with the vault of the node that runs.
#[derive(Debug, Subcommand)]
pub enum VaultCommand {
    /// Make it, locked by a passphrase or by shares.
    Init(LockArgs),
    /// Lock it by something else from now on.
    Relock(LockArgs),
    /// Give the passphrase or one share; with `vault.key_file`, use that.
    Unseal {
        /// The file is from a backup, or its audit log is lost. All leases and sessions end.
        #[arg(long)]
        restored: bool,
    },
    /// Wipe all that it holds from memory.
    Seal,
    /// Keep a new version of a secret.
    Put {
        /// Such as mail/password.
        path: String,
    },
    /// Print a secret.
    Get {
        /// Its path.
        path: String,
        /// One of the last five, if not the newest.
        #[arg(long)]
        version: Option<u64>,
    },
    /// Destroy all versions of a secret.
    Destroy {
        /// Its path.
        path: String,
    },
    /// Print all paths.
    List,
    /// Let a program read some secrets, at /vault of the node's pages.
    Lease {
        /// Such as wiki/ for all below it, */token, or !wiki/admin to deny one.
        #[arg(required = true)]
        paths: Vec<String>,
        /// It may write there, too.
        #[arg(long)]
        write: bool,
        /// How long it counts without renewal.
        #[arg(long, default_value = "1h", value_parser = humantime::parse_duration)]
        ttl: Duration,
        /// How long it counts at most.
        #[arg(long, default_value = "30d", value_parser = humantime::parse_duration)]
        max_ttl: Duration,
    },
    /// Print the leases that count.
    Leases,
    /// End a lease, and all that were derived from it.
    Revoke {
        /// Its accessor.
        accessor: String,
    },
}

/// What is to open it; a passphrase, unless these say otherwise.
#[derive(Debug, Args)]
pub struct LockArgs {
    /// Print so many shares.
    #[arg(long, requires = "needed")]
    shares: Option<u8>,
    /// So many of them open it.
    #[arg(long, requires = "shares")]
    needed: Option<u8>,
    /// The key in this file, which is made if it is not there.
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
        let passphrase = typed("New passphrase: ")?;
        if io::stdin().is_terminal() && typed("Once more: ")? != passphrase {
            return Err(io::Error::other("the two differ, and nothing was changed"));
        }
        Ok(Locking::Passphrase(passphrase))
    }
}

/// A secret from the terminal or standard input, without what an editor or `echo` puts around it.
///
/// # Errors
/// If it cannot be read.
pub fn typed(prompt: &str) -> io::Result<Secret> {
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
        let config = config::load(settings).map_err(io::Error::other)?;
        let ask = match self {
            Self::Init(lock) => Ask::Init(lock.locking()?),
            Self::Relock(lock) => Ask::Relock(lock.locking()?),
            Self::Unseal { restored } => {
                let typed = match config.vault.key_file.filter(|file| file.exists()) {
                    Some(file) => Vault::key_in(&file, false).map_err(io::Error::other)?,
                    None => typed("Passphrase or share: ")?,
                };
                Ask::Unseal { typed, restored }
            }
            Self::Seal => Ask::Seal,
            Self::Put { path } => Ask::Put {
                path,
                value: typed("Secret: ")?,
            },
            Self::Get { path, version } => Ask::Get { path, version },
            Self::Destroy { path } => Ask::Destroy(path),
            Self::List => Ask::List,
            Self::Lease {
                paths,
                write,
                ttl,
                max_ttl,
            } => Ask::Lease(LeaseTerms {
                paths: paths.try_into().map_err(io::Error::other)?,
                write,
                ttl_s: ttl.as_secs(),
                max_ttl_s: max_ttl.as_secs(),
            }),
            Self::Leases => Ask::Leases,
            Self::Revoke { accessor } => Ask::Revoke(accessor),
        };
        let lines = control::vault(&config.data, ask)?;
        lines
            .iter()
            .try_for_each(|line| writeln!(io::stdout(), "{}", line.expose()))
    }
}
