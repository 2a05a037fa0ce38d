//! Backs up a node, even while it runs, and restores it on any computer.
//!
//! There are two forms. An *archive* is one encrypted file with everything, which the node writes by
//! itself. A *folder* is not encrypted, and so leaves out the keys of the vault and the operator.
//! Its `SHA256SUMS` is written last, so a folder without that is no backup.
//!
//! A restored node notices that it is on another disk. It fetches newer blocks from the other
//! nodes, or continues alone if it is the only voter (see [`crate::Step::Restored`]).
//!
//! Deliberately absent: the event log and the certificate of `https.listen`, which the node makes
//! again, and Lightning channels, of which an old copy is dangerous.

mod archive;
mod cipher;
pub mod find;
pub(crate) mod in_place;
pub mod key;
pub mod offsite;
mod restore;
mod rotation;
mod schedule;
pub mod storage;
#[cfg(test)]
mod tests;

use std::{
    fs::{self, DirBuilder, File, OpenOptions},
    io::{self, Read, Write},
    os::unix::fs::{DirBuilderExt, OpenOptionsExt},
    path::{Path, PathBuf},
};

use dctrl_engine::disk::Disk;
use dctrl_host::settings::SettingsError;
use dctrl_settings::{
    Config,
    home::{self, CLIENT_SETTINGS},
};
use dctrl_store::{Options, SideStores, Store, StoreError};
use ring::digest::{Context, SHA256};
use thiserror::Error;

use crate::{Step, log_folder};
pub(crate) use archive::write_into;
pub use archive::{Archive, archive, archives, for_undoing, is_on_data_disk};
pub use key::recovery_key;
pub use restore::{Mode, restore, scratch_folder};
pub use schedule::Schedule;

const SUMS: &str = "SHA256SUMS";
const SETTINGS: &str = "node.toml";
const GENESIS: &str = "genesis.json";
const KEY: &str = "node.key";
const GUARD: &str = "node.key.instance";
const VAULT: &str = "vault";
const DATA: &str = "data";
const FILES: &str = "files";
/// Only the last backup before a move has this.
const MOVED: &str = "moved";
/// Bytes that are copied at once.
const PIECE_BYTES: usize = 1 << 20;

/// Why a backup or a restore has failed.
#[derive(Debug, Error)]
pub enum BackupError {
    /// A file or folder cannot be read or written.
    #[error("{}: {cause}", path.display())]
    File {
        /// Its path.
        path: PathBuf,
        /// The operating system's error.
        cause: io::Error,
    },
    /// The store cannot be opened or copied.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// The settings cannot be loaded.
    #[error(transparent)]
    Settings(#[from] SettingsError),
    /// The running node did not provide a checkpoint of its store.
    #[error("the running node says: {0}")]
    Node(io::Error),
    /// These files would be overwritten.
    #[error("already there, and nothing is overwritten: {}", list(.0))]
    AlreadyExists(Vec<PathBuf>),
    /// It would destroy data, or is of no use. The text says what to do.
    #[error("{0}")]
    Refused(String),
    /// The folder has no list of checksums.
    #[error("{} is no backup, or one that was not finished: it has no {SUMS}", .0.display())]
    NoBackup(PathBuf),
    /// These files do not match their checksums.
    #[error("the backup is damaged: {}", .0.join(", "))]
    Damaged(Vec<String>),
}

fn list(paths: &[PathBuf]) -> String {
    let paths = paths.iter().map(|path| path.display().to_string());
    paths.collect::<Vec<_>>().join(", ")
}

fn at(path: &Path) -> impl Fn(io::Error) -> BackupError {
    let path = path.to_owned();
    move |cause| BackupError::File {
        path: path.clone(),
        cause,
    }
}

/// The summary of a backup to a folder.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Backup {
    /// The height of its last block, or `None` if the data was left out.
    pub height: Option<u64>,
    /// The total size of its files.
    pub bytes: u64,
}

/// Writes a backup into a new folder. The node may run.
///
/// # Errors
/// If the folder has something in it, or files cannot be read or written.
pub fn backup(settings: &Path, folder: &Path, data: bool) -> Result<Backup, BackupError> {
    let config = dctrl_settings::load(settings)?;
    let taken = fs::read_dir(folder).is_ok_and(|mut entries| entries.next().is_some());
    if taken {
        return Err(BackupError::AlreadyExists(vec![folder.to_owned()]));
    }
    make_folder(folder)?;
    let mut writer = FolderWriter {
        folder,
        sums: String::new(),
        bytes: 0,
    };
    let contents = contents(
        &config,
        if data {
            Extent::Folder
        } else {
            Extent::WithoutData
        },
    )?;
    for (name, from) in &contents.files {
        writer.copy(from, name)?;
    }
    let (height, sums) = (contents.height, folder.join(SUMS));
    write_new(&sums, |file| file.write_all(writer.sums.as_bytes()))?;
    File::open(folder)
        .and_then(|folder| folder.sync_all())
        .map_err(at(folder))?;
    Ok(Backup {
        height,
        bytes: writer.bytes,
    })
}

/// How much a backup holds.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Extent {
    WithoutData,
    Folder,
    Complete,
}

/// The files and folders besides the store, by their names in a backup.
fn locations(config: &Config, extent: Extent) -> Vec<(&'static str, PathBuf)> {
    let mut all = vec![
        (SETTINGS, Some(config.file.clone())),
        (GENESIS, Some(config.genesis.clone())),
        (KEY, Some(config.key.clone())),
        ("node.key.new", Some(crate::keys::proposed(config))),
        ("node.key.former", Some(crate::keys::former(config))),
        ("node.key.first", Some(crate::keys::first_file(&config.key))),
        (
            GUARD,
            Some(Disk::new(&config.data, &config.key).guard().to_owned()),
        ),
        (
            log_folder::CURSOR,
            Some(config.log.dir.join(log_folder::CURSOR)),
        ),
        // The audit log is left out, so the vault recognises the file as an old copy.
        (VAULT, config.vault.file.clone()),
    ];
    if extent == Extent::Complete {
        all.extend([
            ("vault.key", config.vault.key_file.clone()),
            ("operator.key", config.operator.key.clone()),
            ("backup.key", Some(key::file(config))),
            ("backup.key.paper", Some(key::paper_file(config))),
            (
                log_folder::ADDRESS,
                Some(config.log.dir.join(log_folder::ADDRESS)),
            ),
            (
                CLIENT_SETTINGS,
                Some(config.file.with_file_name(CLIENT_SETTINGS))
                    .filter(|it| it.parent() == config.key.parent()),
            ),
            (FILES, Some(config.files_folder())),
            ("pictures", config.web.pictures.clone()),
            ("api.crt", config.api.tls_certificate.clone()),
            ("api.key", config.api.tls_key.clone()),
            ("web.crt", config.web.tls_certificate.clone()),
            ("web.key", config.web.tls_key.clone()),
            ("frames.crt", config.frames.tls_certificate.clone()),
            ("frames.key", config.frames.tls_key.clone()),
            ("mail.crt", config.mail.authority.clone()),
        ]);
    }
    all.into_iter()
        .filter_map(|(name, place)| Some((name, place?)))
        .collect()
}

/// The files of a backup. The store's checkpoint lasts until this is dropped.
struct Contents {
    /// The name of each file in the backup, and where it is.
    files: Vec<(PathBuf, PathBuf)>,
    height: Option<u64>,
    _held: Option<Box<dyn std::any::Any>>,
}

/// Gives the files in a folder to its owner when it is dropped. Opening a store as root makes new ones.
struct KeepOwner(PathBuf);

impl Drop for KeepOwner {
    fn drop(&mut self) {
        for entry in fs::read_dir(&self.0).into_iter().flatten().flatten() {
            drop(dctrl_settings::home::inherit_owner(&entry.path()));
            if entry.file_type().is_ok_and(|it| it.is_dir()) {
                drop(Self(entry.path()));
            }
        }
    }
}

fn contents(config: &Config, extent: Extent) -> Result<Contents, BackupError> {
    let mut contents = Contents {
        files: Vec::new(),
        height: None,
        _held: None,
    };
    let mut locations = locations(config, extent);
    if extent != Extent::WithoutData {
        let (folder, height, held): (_, _, Box<dyn std::any::Any>) =
            match dctrl_control::hold(&config.data).map_err(BackupError::Node)? {
                Some(held) => (held.folder.clone(), held.height, Box::new(held)),
                None => {
                    let owner = KeepOwner(config.data.clone());
                    let store = Store::open(&config.data, &Options::default())?;
                    let side_chains = SideStores::new(&config.data);
                    let held = dctrl_control::hold_intact(&store, &side_chains)
                        .map_err(at(&config.data))?;
                    // Without one of its side chains, the node must not go on as the same disk.
                    let is_whole =
                        SideStores::new(&held.folder()).names().len() == side_chains.names().len();
                    if is_whole && matches!(Step::read(config), Some(Step::Moved { .. })) {
                        locations.push((MOVED, crate::file(config)));
                    }
                    (held.folder(), held.height(), Box::new((held, owner)))
                }
            };
        locations.push((DATA, folder));
        (contents.height, contents._held) = (Some(height), Some(held));
    }
    locations
        .iter()
        .try_for_each(|(name, place)| list_files(Path::new(name), place, &mut contents.files))?;
    Ok(contents)
}

fn list_files(
    name: &Path,
    place: &Path,
    files: &mut Vec<(PathBuf, PathBuf)>,
) -> Result<(), BackupError> {
    if !place.is_dir() {
        files.extend(place.exists().then(|| (name.to_owned(), place.to_owned())));
        return Ok(());
    }
    let mut entries = fs::read_dir(place)
        .and_then(Iterator::collect::<io::Result<Vec<_>>>)
        .map_err(at(place))?;
    entries.sort_by_key(fs::DirEntry::file_name);
    entries
        .iter()
        .try_for_each(|entry| list_files(&name.join(entry.file_name()), &entry.path(), files))
}

struct FolderWriter<'f> {
    folder: &'f Path,
    sums: String,
    bytes: u64,
}

impl FolderWriter<'_> {
    fn copy(&mut self, from: &Path, name: &Path) -> Result<(), BackupError> {
        make_folder(home::folder_of(&self.folder.join(name)))?;
        let mut source = File::open(from).map_err(at(from))?;
        let mut sum = Context::new(&SHA256);
        let mut bytes = 0;
        write_new(&self.folder.join(name), |file| {
            bytes = read_chunks(&mut source, |piece| {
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
}

/// Passes the whole input to `take` in chunks, and returns its length.
fn read_chunks(
    from: &mut impl Read,
    mut take: impl FnMut(&[u8]) -> io::Result<()>,
) -> io::Result<u64> {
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

/// Creates a folder that only its owner can read, because a backup contains keys.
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
