//! Copy all that a node needs to begin again elsewhere, while it runs, and put it in place.
//!
//! A backup is a folder: settings, genesis, keys, vault, the whole store, and how far payments
//! were followed. `SHA256SUMS` is written last, so that a folder without it is no backup;
//! `sha256sum --check` reads it, too.
//!
//! A node that begins from a backup notices that this is another disk. It asks the other
//! nodes to accept it, and takes what has happened since from them (`disk`, `renewal`).
//!
//! Deliberately absent: files that settings name in addition to these, such as certificates and
//! pictures, and the event log, which the node makes again.

mod restore;

use std::{
    fs::{self, DirBuilder, File, OpenOptions},
    io::{self, Read, Write},
    os::unix::fs::{DirBuilderExt, OpenOptionsExt},
    path::{Path, PathBuf},
};

use dctrl_engine::disk::Disk;
use dctrl_host::settings::SettingsError;
use dctrl_store::{Options, Store, StoreError};
use ring::digest::{Context, SHA256};
use thiserror::Error;

use crate::{
    config::{self, Config},
    control, log_folder,
};
pub use restore::restore;

const SUMS: &str = "SHA256SUMS";
const SETTINGS: &str = "node.toml";
const GENESIS: &str = "genesis.json";
const KEY: &str = "node.key";
const GUARD: &str = "node.key.instance";
const VAULT: &str = "vault";
const DATA: &str = "data";
/// Bytes that are copied at once.
const PIECE_BYTES: usize = 1 << 20;

/// Why there is no backup, or nothing was restored.
#[derive(Debug, Error)]
pub enum BackupError {
    /// A file or folder.
    #[error("{}: {source}", path.display())]
    File {
        /// Which one.
        path: PathBuf,
        /// What the system said.
        source: io::Error,
    },
    /// The store.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// The settings.
    #[error(transparent)]
    Settings(#[from] SettingsError),
    /// The running node does not hold its store still.
    #[error("the running node says: {0}")]
    Node(io::Error),
    /// Something is where something is to be written.
    #[error("already there, and nothing is overwritten: {}", list(.0))]
    There(Vec<PathBuf>),
    /// It has no list of its files.
    #[error("{} is no backup, or one that was not finished: it has no {SUMS}", .0.display())]
    NoBackup(PathBuf),
    /// What it holds is not what was written.
    #[error("the backup is damaged: {}", .0.join(", "))]
    Damaged(Vec<String>),
}

fn list(paths: &[PathBuf]) -> String {
    let paths = paths.iter().map(|path| path.display().to_string());
    paths.collect::<Vec<_>>().join(", ")
}

fn at(path: &Path) -> impl Fn(io::Error) -> BackupError {
    let path = path.to_owned();
    move |source| BackupError::File {
        path: path.clone(),
        source,
    }
}

/// What was written.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Backup {
    /// The last block in it; none if the data were left out.
    pub height: Option<u64>,
    /// All files together, bytes.
    pub bytes: u64,
}

/// Writes a backup into a new folder. The node may run.
///
/// # Errors
/// If the folder has something in it, or files cannot be read or written.
pub fn backup(settings: &Path, folder: &Path, data: bool) -> Result<Backup, BackupError> {
    let config = config::load(settings)?;
    let taken = fs::read_dir(folder).is_ok_and(|mut entries| entries.next().is_some());
    if taken {
        return Err(BackupError::There(vec![folder.to_owned()]));
    }
    make_folder(folder)?;
    let mut writing = Writing {
        folder,
        sums: String::new(),
        bytes: 0,
    };
    for (name, from) in small(settings, &config) {
        if from.exists() {
            writing.copy(&from, Path::new(name))?;
        }
    }
    let mut height = None;
    if data {
        height = Some(
            match control::hold(&config.data).map_err(BackupError::Node)? {
                Some(held) => {
                    writing.copy_all(&held.folder, Path::new(DATA))?;
                    held.height
                }
                None => {
                    let held = Store::open(&config.data, &Options::default())?.hold()?;
                    writing.copy_all(&held.folder(), Path::new(DATA))?;
                    held.height()
                }
            },
        );
    }
    let sums = folder.join(SUMS);
    write_new(&sums, |file| file.write_all(writing.sums.as_bytes()))?;
    File::open(folder)
        .and_then(|folder| folder.sync_all())
        .map_err(at(folder))?;
    Ok(Backup {
        height,
        bytes: writing.bytes,
    })
}

/// The small files, by their names in the backup.
fn small(settings: &Path, config: &Config) -> Vec<(&'static str, PathBuf)> {
    let cursor = log_folder::CURSOR;
    let disk = Disk::new(&config.data, &config.key);
    let mut files = vec![
        (SETTINGS, settings.to_owned()),
        (GENESIS, config.genesis.clone()),
        (KEY, config.key.clone()),
        (GUARD, disk.guard().to_owned()),
        (cursor, config.log.dir.join(cursor)),
    ];
    // Without its log, so that it is known for an old copy, and without what unseals it.
    files.extend(config.vault.file.clone().map(|file| (VAULT, file)));
    files
}

struct Writing<'f> {
    folder: &'f Path,
    sums: String,
    bytes: u64,
}

impl Writing<'_> {
    fn copy(&mut self, from: &Path, name: &Path) -> Result<(), BackupError> {
        let mut source = File::open(from).map_err(at(from))?;
        let mut sum = Context::new(&SHA256);
        let mut bytes = 0;
        write_new(&self.folder.join(name), |file| {
            bytes = pieces(&mut source, |piece| {
                sum.update(piece);
                file.write_all(piece)
            })?;
            Ok(())
        })?;
        let sum = hex::encode(sum.finish());
        self.sums += &format!("{sum}  {}\n", name.display());
        self.bytes += bytes;
        Ok(())
    }

    fn copy_all(&mut self, from: &Path, name: &Path) -> Result<(), BackupError> {
        make_folder(&self.folder.join(name))?;
        let entries = fs::read_dir(from).and_then(Iterator::collect::<io::Result<Vec<_>>>);
        let mut entries = entries.map_err(at(from))?;
        entries.sort_by_key(fs::DirEntry::file_name);
        for entry in entries {
            let (path, name) = (entry.path(), name.join(entry.file_name()));
            if path.is_dir() {
                self.copy_all(&path, &name)?;
            } else {
                self.copy(&path, &name)?;
            }
        }
        Ok(())
    }
}

/// Reads to the end, and says how many bytes that were.
fn pieces(from: &mut impl Read, mut take: impl FnMut(&[u8]) -> io::Result<()>) -> io::Result<u64> {
    let mut piece = vec![0; PIECE_BYTES];
    let mut bytes = 0;
    loop {
        let read = from.read(&mut piece)?;
        if read == 0 {
            return Ok(bytes);
        }
        take(&piece[..read])?;
        bytes += read as u64;
    }
}

/// Everything in a backup is for its owner alone: there is a key in it.
fn make_folder(folder: &Path) -> Result<(), BackupError> {
    let mut builder = DirBuilder::new();
    builder.recursive(true).mode(0o700);
    builder.create(folder).map_err(at(folder))
}

fn write_new(
    path: &Path,
    write: impl FnOnce(&mut File) -> io::Result<()>,
) -> Result<(), BackupError> {
    let mut options = OpenOptions::new();
    options.write(true).create_new(true).mode(0o600);
    let mut file = options.open(path).map_err(at(path))?;
    write(&mut file)
        .and_then(|()| file.sync_all())
        .map_err(at(path))
}

#[cfg(test)]
mod tests {
    use std::os::unix::fs::MetadataExt;

    use super::*;

    /// A node that has run, with settings that name everything elsewhere.
    fn node(home: &Path) -> PathBuf {
        let settings = home.join("node.toml");
        let text = r#"
            genesis = "papers/genesis.json"
            key = "papers/alpha.key"
            data = "disk"
            gossip.listen = "tcp://127.0.0.1:1"
            bus.listen = "tcp://127.0.0.1:2"
            bus.door = "tcp://127.0.0.1:3"
            api.listen = "127.0.0.1:4"
            log.dir = "log"
            chain.backend = "simulated"
            chain.url = "http://127.0.0.1:5"
        "#;
        fs::create_dir_all(home).unwrap();
        fs::write(&settings, text).unwrap();
        settings
    }

    fn fill(home: &Path) -> PathBuf {
        let settings = node(home);
        let config = config::load(&settings).unwrap();
        fs::create_dir_all(home.join("papers")).unwrap();
        fs::write(&config.genesis, "genesis").unwrap();
        fs::write(&config.key, "secret").unwrap();
        Disk::new(&config.data, &config.key).recognise().unwrap();
        let store = Store::open(&config.data, &Options::default()).unwrap();
        let mut batch = store.begin();
        batch.executed(0).record(1, b"record");
        store.commit(batch).unwrap();
        settings
    }

    #[test]
    fn a_backup_is_put_where_the_settings_say_and_is_another_disk_there() {
        let home = tempfile::tempdir().unwrap();
        let settings = fill(&home.path().join("old"));
        let folder = home.path().join("backup");
        let made = backup(&settings, &folder, true).unwrap();
        assert_eq!(made.height, Some(0));
        let mode = |path: &Path| fs::metadata(path).unwrap().mode() & 0o777;
        assert_eq!((mode(&folder), mode(&folder.join(KEY))), (0o700, 0o600));
        assert!(matches!(
            backup(&settings, &folder, true),
            Err(BackupError::There(_))
        ));

        let new = home.path().join("new/node.toml");
        restore(&folder, &new).unwrap();
        let config = config::load(&new).unwrap();
        assert_eq!(fs::read_to_string(&config.key).unwrap(), "secret");
        assert_ne!(Disk::new(&config.data, &config.key).recognise().unwrap(), 0);
        let store = Store::open(&config.data, &Options::default()).unwrap();
        assert_eq!(store.records().unwrap().count(), 1);
        drop(store);
        // Not over what is there.
        fs::write(&config.key, "another").unwrap();
        let again = restore(&folder, &new).unwrap_err().to_string();
        assert!(
            again.contains("alpha.key") && !again.contains("genesis"),
            "{again}"
        );
    }

    #[test]
    fn a_damaged_or_unfinished_backup_is_named_and_nothing_is_written() {
        let home = tempfile::tempdir().unwrap();
        let settings = fill(&home.path().join("old"));
        let folder = home.path().join("backup");
        let made = backup(&settings, &folder, false).unwrap();
        assert_eq!(made.height, None);
        let new = home.path().join("new/node.toml");
        fs::write(folder.join(GENESIS), "genesiS").unwrap();
        let error = restore(&folder, &new).unwrap_err().to_string();
        assert!(error.contains("genesis.json has changed"), "{error}");
        fs::write(folder.join(SUMS), "00  data/../../elsewhere\n").unwrap();
        let error = restore(&folder, &new).unwrap_err().to_string();
        assert!(error.contains("elsewhere is not in it"), "{error}");
        fs::remove_file(folder.join(SUMS)).unwrap();
        let error = restore(&folder, &new).unwrap_err().to_string();
        assert!(error.contains("not finished"), "{error}");
        assert!(!new.exists());
    }
}
