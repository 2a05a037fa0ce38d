//! Finds the newest backup that is intact and that the recovery key opens.

use std::{
    fs::File,
    io,
    path::{Path, PathBuf},
};

use anyhow::{Result, bail, ensure};
use dctrl_auth::key_code;
use dctrl_host::clock;
use dctrl_ui::t;
use dctrl_vault::Secret;

use super::{archive, key, rotation::Name, storage::Storage};

/// Where to look.
#[derive(Debug)]
pub enum Source {
    /// One or more files.
    Files(Vec<PathBuf>),
    /// A folder with backups, here or elsewhere.
    Storage(Storage),
}

/// The backup to restore.
#[derive(Debug)]
pub struct Found {
    /// It is on this computer.
    pub file: PathBuf,
    /// A sentence about each backup that is passed over although it is newer.
    pub notes: Vec<String>,
    /// Whether one of those needs another recovery key.
    pub has_newer_key: bool,
}

impl Source {
    /// A folder of this computer.
    pub fn folder(path: &Path) -> Self {
        Self::Storage(Storage {
            kind: "folder".to_owned(),
            url: path.display().to_string(),
            ..Storage::default()
        })
    }

    /// Finds the newest backup that can be used. A download goes into the folder `scratch`.
    pub fn newest(&self, key: &Secret, scratch: &Path) -> Result<Found> {
        let name_of = |file: &PathBuf| Name::parse(file.file_name()?.to_str()?);
        let mut files = match self {
            Self::Files(files) => files.clone(),
            Self::Storage(storage) => storage
                .list()?
                .into_iter()
                .map(PathBuf::from)
                .filter(|it| name_of(it).is_some())
                .collect(),
        };
        ensure!(!files.is_empty(), t!("restore-none-there"));
        files.sort_by_key(name_of);
        let (fingerprint, mut notes) = (key::fingerprint(key), Vec::new());
        let mut has_newer_key = false;
        for file in files.iter().rev() {
            let name = name_of(file);
            if name
                .as_ref()
                .is_some_and(|it| !it.key.is_empty() && it.key != fingerprint)
            {
                if !std::mem::replace(&mut has_newer_key, true) {
                    notes.push(t!("restore-other-key", file = file.display()));
                }
                continue;
            }
            let local = self.fetch(file, scratch)?;
            if let Err(why) = archive::read(&local, key, |_| Ok(())) {
                notes.push(format!("{}: {why}.", file.display()));
                continue;
            }
            // Either clock may be the wrong one, so the operator has to choose.
            if files.len() > 1 && name.is_some_and(|it| it.is_ahead_of(clock::now_ms())) {
                bail!(t!(
                    "restore-ahead",
                    file = file.display(),
                    time = dctrl_workers::incidents::utc(clock::now_ms())
                ));
            }
            return Ok(Found {
                file: local,
                notes,
                has_newer_key,
            });
        }
        ensure!(
            key_code::typed(key.expose()).len() == 32,
            t!("restore-key-length")
        );
        bail!(notes.join(" "))
    }

    fn fetch(&self, file: &Path, scratch: &Path) -> Result<PathBuf> {
        let Self::Storage(storage) = self else {
            return Ok(file.to_owned());
        };
        if let Some(folder) = storage.folder() {
            return Ok(folder.join(file));
        }
        let local = scratch.join("downloaded.backup");
        io::copy(
            &mut storage.get(&file.to_string_lossy())?,
            &mut File::create(&local)?,
        )?;
        Ok(local)
    }
}
