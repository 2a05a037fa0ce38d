//! `dctrl-node restore`, and the same for the page of a new, empty or damaged server.

use std::path::{Path, PathBuf};

use anyhow::{Context as _, Result, ensure};
use dctrl_control::read_secret;
use dctrl_recovery::backup::{self, Mode, find::Source, key, storage::Storage};
use dctrl_settings::home::SettingsArg;
use dctrl_ui::t;
use dctrl_vault::Secret;

/// Restores the newest usable backup, and returns what the operator has to know. Without
/// `may_be_older`, it refuses if newer backups need another recovery key.
pub(crate) fn newest(
    source: &Source,
    key: &Secret,
    settings: &Path,
    mode: Mode,
    may_be_older: bool,
) -> Result<Vec<String>> {
    let scratch = backup::scratch_folder(settings)?;
    let found = source.newest(key, scratch.path())?;
    ensure!(
        may_be_older || !found.has_newer_key,
        t!("restore-newer-key")
    );
    let notes = backup::restore(&found.file, settings, mode, || Ok(key.clone()))?;
    if found.has_newer_key {
        key::doubt(&dctrl_settings::load(settings)?)?;
    }
    Ok([found.notes, notes].concat())
}

/// The arguments of the command.
#[derive(Debug, clap::Args)]
pub struct RestoreCommand {
    /// A backup, a folder with backups, or the address of your WebDAV or S3 storage [default: this
    /// server's own backups]. Of several backups, the newest intact one is used. For others than
    /// the default, the recovery key is asked for, or read from standard input.
    #[arg(value_name = "BACKUP")]
    backups: Vec<PathBuf>,
    /// The storage's user name or access key. Its password is asked for after the recovery key.
    #[arg(long)]
    user: Option<String>,
    /// The kind of storage at the address.
    #[arg(long, default_value = "webdav", value_parser = ["webdav", "s3"])]
    storage: String,
    /// The S3 region, if the address does not show it.
    #[arg(long)]
    region: Option<String>,
    /// Go back to the backup although the server's data is intact. That data is saved first.
    #[arg(long)]
    replace: bool,
    /// The backup is from `dctrl-node move`, and has never run anywhere. No numbers are then skipped.
    #[arg(long, conflicts_with = "replace", requires = "backups")]
    moved: bool,
    #[command(flatten)]
    settings: SettingsArg,
}

impl RestoreCommand {
    /// The recovery key and the storage's password. Standard input is read whole, so `typed` may
    /// have both, each on its line.
    fn with_password(&self, typed: Secret) -> Result<(Secret, Secret)> {
        if self.user.is_none() {
            return Ok((typed, Secret::default()));
        }
        Ok(match typed.expose().split_once('\n') {
            Some((key, password)) => (key.trim().into(), password.into()),
            None => (typed, read_secret("Password of the storage: ")?),
        })
    }

    fn restore(&self) -> Result<Vec<String>> {
        let (settings, ask) = (self.settings.path(), || read_secret("Recovery key: "));
        let mode = match (self.moved, self.replace) {
            (true, _) => Mode::Move,
            (_, true) => Mode::Replace,
            _ => Mode::Repair,
        };
        let (key, source) = match &self.backups[..] {
            [] => {
                let config = self.settings.load().ok().context("This server has no backups of its own. Name a backup file, or the address of your storage.")?;
                (
                    key::stored(&config).map_or_else(ask, Ok)?,
                    Source::folder(&config.backup_folder()),
                )
            }
            [url] if self.user.is_some() || url.to_string_lossy().contains("://") => {
                let (key, password) = self.with_password(ask()?)?;
                let storage = Storage {
                    kind: self.storage.clone(),
                    url: url.to_string_lossy().into_owned(),
                    password,
                    user: self.user.clone().unwrap_or_default(),
                    region: self.region.clone().unwrap_or_default(),
                };
                (key, Source::Storage(storage))
            }
            [folder] if folder.is_dir() && !folder.join("node.toml").exists() => {
                (ask()?, Source::folder(folder))
            }
            [one] => return Ok(backup::restore(one, &settings, mode, ask)?),
            files => (ask()?, Source::Files(files.to_vec())),
        };
        newest(&source, &key, &settings, mode, true)
    }

    /// Returns the text to print.
    ///
    /// # Errors
    /// If no backup can be used, or it would replace intact data.
    pub fn run(self) -> Result<String> {
        let notes = String::from_iter(self.restore()?.iter().map(|note| format!("- {note}\n")));
        Ok(format!(
            "Restored. What is left to do:\n- Start the server, unless it is running. Doors and machines resume by themselves.\n{notes}"
        ))
    }
}
