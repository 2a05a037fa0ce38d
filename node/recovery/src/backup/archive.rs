//! The complete backup: one encrypted tar file, which is verified by reading it back.

use std::{
    fs::{self, File},
    io::{self, BufReader, BufWriter},
    os::unix::fs::MetadataExt,
    path::{Path, PathBuf},
};

use dctrl_host::clock;
use dctrl_settings::{Config, home};
use dctrl_vault::Secret;
use nix::sys::statvfs::statvfs;

use super::{
    BackupError, Extent, at,
    cipher::{Decryptor, Encryptor},
    contents,
    key::{fingerprint, recovery_key},
    rotation,
    storage::files_in,
};

/// The space that must remain free after a backup to the data disk.
const SPARE_BYTES: u64 = 512 << 20;

/// An encrypted backup in the backup folder.
pub struct Archive {
    /// The backup's file.
    pub path: PathBuf,
    /// When it was written, or 0 if that time is in the future.
    pub time_ms: u64,
    /// The file's size.
    pub bytes: u64,
}

/// This node's backups, the newest last. Those that a wrong clock has dated ahead count as the oldest.
pub fn archives(config: &Config) -> Vec<Archive> {
    let (folder, now_ms) = (config.backup_folder(), clock::now_ms());
    let describe = |name: rotation::Name| {
        let path = folder.join(&name.text);
        Some(Archive {
            time_ms: if name.is_ahead_of(now_ms) {
                0
            } else {
                name.time_ms
            },
            bytes: fs::metadata(&path).ok()?.len(),
            path,
        })
    };
    rotation::own(config, &files_in(&folder).unwrap_or_default())
        .into_iter()
        .filter_map(describe)
        .collect()
}

/// Whether one failed disk would take both the data and this folder.
pub fn is_on_data_disk(config: &Config, folder: &Path) -> bool {
    let device = |folder: &Path| {
        folder
            .ancestors()
            .find_map(|it| fs::metadata(it).ok())
            .map(|it| it.dev())
    };
    device(folder).is_none_or(|own| device(&config.data) == Some(own))
}

/// Reads a whole backup, and hands each file in it to `take`.
pub(super) fn read(
    file: &Path,
    key: &Secret,
    mut take: impl FnMut(&mut tar::Entry<'_, Decryptor<BufReader<File>>>) -> io::Result<()>,
) -> io::Result<()> {
    let mut archive = tar::Archive::new(Decryptor::new(
        BufReader::new(File::open(file)?),
        key.expose(),
    )?);
    archive.entries()?.try_for_each(|entry| take(&mut entry?))?;
    io::copy(&mut archive.into_inner(), &mut io::sink()).map(drop)
}

/// Writes a backup, verifies it, and rotates the older ones. The node may run. It gives up once
/// `keep_going` is false.
///
/// # Errors
/// If a file cannot be read or written, or there is no room.
pub fn archive(config: &Config, keep_going: &dyn Fn() -> bool) -> Result<PathBuf, BackupError> {
    let folder = config.backup_folder();
    let path = write_into(config, folder.clone(), keep_going)?;
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    for old in rotation::obsolete(config, &files_in(&folder).map_err(at(&folder))?, &name) {
        fs::remove_file(folder.join(old.text)).map_err(at(&folder))?;
    }
    Ok(path)
}

/// Saves everything before a step that cannot be taken back, where rotation does not reach it.
///
/// # Errors
/// As [`archive`].
pub fn for_undoing(config: &Config) -> Result<PathBuf, BackupError> {
    write_into(config, crate::undo_folder(config), &|| true)
}

/// Gives up the oldest daily, weekly and monthly backups before it lets the data's disk fill up.
fn make_room(config: &Config, folder: &Path, bytes: u64) -> io::Result<()> {
    let mut spare = archives(config);
    spare.truncate(spare.len().saturating_sub(config.backup.keep));
    let mut spare = spare.into_iter().filter(|it| {
        it.time_ms > 0 && it.path.starts_with(folder) && super::key::is_on_paper(config)
    });
    let needed = bytes
        + if is_on_data_disk(config, folder) {
            SPARE_BYTES
        } else {
            0
        };
    // Some network folders report no size at all.
    while statvfs(folder)
        .is_ok_and(|it| it.blocks() > 0 && it.blocks_available() * it.fragment_size() < needed)
    {
        fs::remove_file(spare.next().ok_or(io::ErrorKind::StorageFull)?.path)?;
    }
    Ok(())
}

/// Writes a backup into any folder, and verifies it.
pub(crate) fn write_into(
    config: &Config,
    folder: PathBuf,
    keep_going: &dyn Fn() -> bool,
) -> Result<PathBuf, BackupError> {
    let (key, node) = (recovery_key(config)?, rotation::node(config));
    let path = folder.join(rotation::name(&node, clock::now_ms(), &fingerprint(&key)));
    home::make_folder(&folder).map_err(at(&folder))?;
    let contents = contents(config, Extent::Complete)?;
    if contents.height == Some(0) && !archives(config).is_empty() {
        return Err(BackupError::Refused(dctrl_ui::t!(
            "recorded-incident-no-data"
        )));
    }
    let bytes: u64 = contents
        .files
        .iter()
        .filter_map(|(_, from)| fs::metadata(from).ok())
        .map(|it| it.len())
        .sum();
    make_room(config, &folder, bytes).map_err(at(&folder))?;
    let draft = folder.join(format!("dctrl-{node}-unfinished"));
    let go_on = || {
        keep_going()
            .then_some(())
            .ok_or(io::Error::other("the node is stopping"))
    };
    let write = || {
        let mut tar = tar::Builder::new(Encryptor::new(
            BufWriter::new(File::create(&draft)?),
            key.expose(),
        )?);
        for (name, from) in &contents.files {
            go_on()?;
            match File::open(from) {
                // Somebody may have removed an uploaded file meanwhile.
                Err(error)
                    if error.kind() == io::ErrorKind::NotFound
                        && name.starts_with(super::FILES) => {}
                file => tar.append_file(name, &mut file?)?,
            }
        }
        tar.into_inner()?.finish()?.into_inner()?.sync_all()?;
        read(&draft, &key, |_| go_on())?;
        fs::rename(&draft, &path)?;
        home::inherit_owner(&path)
    };
    write()
        .inspect_err(|_| drop(fs::remove_file(&draft)))
        .map_err(at(&path))?;
    Ok(path)
}
