//! Finds a node's settings file, and writes private files that belong to the node's user.

use std::{
    env, fs, io,
    os::unix::fs::{MetadataExt, lchown},
    path::{Path, PathBuf},
};

use dctrl_auth::Identity;
use dctrl_host::{files::Replacement, settings::SettingsError};

use crate::Config;

/// Settings that somebody has written by hand.
const SYSTEM_SETTINGS: &str = "/etc/dctrl/node.toml";

/// The folder of the package's service.
const SYSTEM_HOME: &str = "/var/lib/dctrl";

/// The settings of `dctrl` that the set-up writes beside the node's.
pub const CLIENT_SETTINGS: &str = "dctrl.toml";

const PRIVATE: Replacement = Replacement {
    mode: 0o600,
    ..Replacement::new([
        "node.file.half_written",
        "node.file.written",
        "node.file.synced",
        "node.file.named",
    ])
};

/// The `--config` of every command.
#[derive(Clone, Debug, clap::Args)]
pub struct SettingsArg {
    /// The settings file [default: node.toml in $DCTRL_NODE_HOME, /etc/dctrl, /var/lib/dctrl or
    /// ~/.local/share/dctrl]
    #[arg(long, env = "DCTRL_NODE_CONFIG", global = true)]
    config: Option<PathBuf>,
}

impl SettingsArg {
    /// The file, which need not exist.
    #[must_use]
    pub fn path(&self) -> PathBuf {
        self.config.clone().unwrap_or_else(default_file)
    }

    /// Whether no file was specified and the default one does not exist.
    #[must_use]
    pub fn is_missing(&self) -> bool {
        self.config.is_none() && !default_file().exists()
    }

    /// Reads the file and the environment.
    ///
    /// # Errors
    /// Lists every missing or malformed setting.
    pub fn load(&self) -> Result<Config, SettingsError> {
        crate::load(&self.path())
    }
}

fn default_file() -> PathBuf {
    let home = match env::var_os("DCTRL_NODE_HOME") {
        Some(home) => home.into(),
        None if Path::new(SYSTEM_SETTINGS).exists() => return SYSTEM_SETTINGS.into(),
        // A user without access gets an error, rather than setting up a second node by accident.
        None if Path::new(SYSTEM_HOME).exists() => SYSTEM_HOME.into(),
        None => env::home_dir()
            .unwrap_or_default()
            .join(".local/share/dctrl"),
    };
    home.join("node.toml")
}

/// The folder of a file, or `.` for a bare file name.
pub fn folder_of(file: &Path) -> &Path {
    file.parent()
        .filter(|folder| *folder != Path::new(""))
        .unwrap_or(Path::new("."))
}

/// Replaces a file that only the node may read.
pub fn write(file: &Path, bytes: impl AsRef<[u8]>) -> io::Result<()> {
    let write = || {
        make_folder(folder_of(file))?;
        PRIVATE.write(file, bytes.as_ref())?;
        inherit_owner(file)
    };
    write().map_err(|error| {
        io::Error::new(
            error.kind(),
            format!("cannot write {}: {error}", file.display()),
        )
    })
}

/// Creates a folder and its missing parents, accessible only to the node's user.
pub fn make_folder(folder: &Path) -> io::Result<()> {
    if folder.is_dir() {
        return Ok(());
    }
    make_folder(folder_of(folder))?;
    std::os::unix::fs::DirBuilderExt::mode(&mut fs::DirBuilder::new(), 0o700)
        .recursive(true)
        .create(folder)?;
    inherit_owner(folder)
}

/// Gives a file to the owner of its folder, so that the service can use what root has made for it.
pub fn inherit_owner(path: &Path) -> io::Result<()> {
    let folder = fs::metadata(folder_of(path))?;
    match lchown(path, Some(folder.uid()), Some(folder.gid())) {
        // Only the system's administrator can give files away.
        Err(error) if error.kind() == io::ErrorKind::PermissionDenied => Ok(()),
        given => given,
    }
}

/// Removes a file if it is there.
pub fn remove(file: &Path) -> io::Result<()> {
    match fs::remove_file(file) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => Err(error),
        _ => Ok(()),
    }
}

/// Replaces a key file.
pub fn save_key(identity: &Identity, file: &Path) -> anyhow::Result<()> {
    remove(file)?;
    identity.save(file)?;
    Ok(inherit_owner(file)?)
}
