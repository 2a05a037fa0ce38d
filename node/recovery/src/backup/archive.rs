//! The complete backup: one encrypted tar file, which is verified by reading it back.

use std::{
    fs::{self, File},
    io::{self, BufReader, BufWriter},
    os::unix::fs::MetadataExt,
    path::{Path, PathBuf},
    time::UNIX_EPOCH,
};

use dctrl_auth::Identity;
use dctrl_host::clock;
use dctrl_settings::{Config, home};
use dctrl_vault::Secret;
use nix::sys::statvfs::statvfs;

use super::{
    BackupError, Extent, at,
    cipher::{Decryptor, Encryptor},
    contents,
};

const SUFFIX: &str = ".backup";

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

pub(super) fn key_file(config: &Config) -> PathBuf {
    config.key.with_file_name("backup.key")
}

/// The key that opens this node's backups. It is made if there is none.
pub fn recovery_key(config: &Config) -> Result<Secret, BackupError> {
    let file = key_file(config);
    if !file.exists() {
        let groups = dctrl_auth::random::<16>()
            .chunks(2)
            .map(hex::encode_upper)
            .collect::<Vec<_>>();
        home::write(&file, groups.join("-") + "\n").map_err(at(&file))?;
    }
    Ok(fs::read_to_string(&file).map_err(at(&file))?.trim().into())
}

/// What the names of this node's backups begin with. Several nodes may share a folder.
fn prefix(config: &Config) -> String {
    format!(
        "dctrl-{}-",
        Identity::load(&config.key)
            .map(|it| hex::encode(&it.public_key()[..4]))
            .unwrap_or_default()
    )
}

/// This node's backups, the newest last. Those that a wrong clock has dated ahead count as the oldest.
pub fn archives(config: &Config) -> Vec<Archive> {
    let (prefix, now_ms) = (prefix(config), clock::now_ms());
    let describe = |entry: fs::DirEntry| {
        entry
            .file_name()
            .to_str()
            .filter(|name| name.starts_with(&prefix) && name.ends_with(SUFFIX))?;
        let file = entry.metadata().ok()?;
        let time_ms = u64::try_from(
            file.modified()
                .ok()?
                .duration_since(UNIX_EPOCH)
                .ok()?
                .as_millis(),
        )
        .ok()?;
        Some(Archive {
            path: entry.path(),
            time_ms: if time_ms > now_ms + 60_000 {
                0
            } else {
                time_ms
            },
            bytes: file.len(),
        })
    };
    let mut all: Vec<Archive> = fs::read_dir(config.backup_folder())
        .into_iter()
        .flatten()
        .flatten()
        .filter_map(describe)
        .collect();
    all.sort_by_key(|one| one.time_ms);
    all
}

/// Whether one failed disk would take both the data and the backups.
pub fn is_on_data_disk(config: &Config) -> bool {
    let device = |folder: &Path| {
        folder
            .ancestors()
            .find_map(|it| fs::metadata(it).ok())
            .map(|it| it.dev())
    };
    device(&config.backup_folder()).is_none_or(|own| device(&config.data) == Some(own))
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

/// Writes a backup, verifies it, and removes the oldest ones. The node may run. It gives up once
/// `keep_going` is false.
///
/// # Errors
/// If a file cannot be read or written, or there is no room.
pub fn archive(config: &Config, keep_going: &dyn Fn() -> bool) -> Result<PathBuf, BackupError> {
    let (folder, key) = (config.backup_folder(), recovery_key(config)?);
    home::make_folder(&folder).map_err(at(&folder))?;
    let contents = contents(config, Extent::Complete)?;
    let bytes: u64 = contents
        .files
        .iter()
        .filter_map(|(_, from)| fs::metadata(from).ok())
        .map(|it| it.len())
        .sum();
    let free = statvfs(&folder)
        .map(|it| it.blocks_available() * it.fragment_size())
        .unwrap_or(u64::MAX);
    if is_on_data_disk(config) && free < bytes + SPARE_BYTES {
        return Err(at(&folder)(io::ErrorKind::StorageFull.into()));
    }
    let time = humantime::format_rfc3339_seconds(clock::now())
        .to_string()
        .replace(':', "");
    let (path, draft) = (
        folder.join(format!("{}{time}{SUFFIX}", prefix(config))),
        folder.join(prefix(config) + "unfinished"),
    );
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
    let others = archives(config).into_iter().filter(|one| one.path != path);
    for old in others.rev().skip(config.backup.keep - 1) {
        fs::remove_file(&old.path).map_err(at(&old.path))?;
    }
    Ok(path)
}
