//! Where a node's settings are if nobody names them, and who owns the files around them.

use std::{
    env, fs, io,
    os::unix::fs::{MetadataExt, lchown},
    path::{Path, PathBuf},
};

use dctrl_host::{files::Replacement, settings::SettingsError};

use crate::config::{self, Config};

/// Settings that somebody has written by hand.
const SYSTEM_SETTINGS: &str = "/etc/dctrl/node.toml";

/// The folder of the package's service.
const SYSTEM_HOME: &str = "/var/lib/dctrl";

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
        self.config.clone().unwrap_or_else(usual)
    }

    /// Whether nobody has named a file, and there is none in the usual place.
    #[must_use]
    pub fn is_missing(&self) -> bool {
        self.config.is_none() && !usual().exists()
    }

    /// Reads the file and the environment.
    ///
    /// # Errors
    /// Every problem at once.
    pub fn load(&self) -> Result<Config, SettingsError> {
        config::load(&self.path())
    }
}

fn usual() -> PathBuf {
    let home = match env::var_os("DCTRL_NODE_HOME") {
        Some(home) => home.into(),
        None if Path::new(SYSTEM_SETTINGS).exists() => return SYSTEM_SETTINGS.into(),
        // Whoever may not look in there is told so, and does not set up a second node by accident.
        None if Path::new(SYSTEM_HOME).exists() => SYSTEM_HOME.into(),
        None => env::home_dir()
            .unwrap_or_default()
            .join(".local/share/dctrl"),
    };
    home.join("node.toml")
}

/// The folder of a file, also if it is named without one.
pub(crate) fn folder_of(file: &Path) -> &Path {
    file.parent()
        .filter(|folder| *folder != Path::new(""))
        .unwrap_or(Path::new("."))
}

/// Replaces a file that only the node may read.
pub(crate) fn write(file: &Path, bytes: impl AsRef<[u8]>) -> io::Result<()> {
    let write = || {
        make_folder(folder_of(file))?;
        PRIVATE.write(file, bytes.as_ref())?;
        hand_over(file)
    };
    write().map_err(|error| {
        io::Error::new(
            error.kind(),
            format!("cannot write {}: {error}", file.display()),
        )
    })
}

/// Makes a folder that only the node may enter, and those above it.
pub(crate) fn make_folder(folder: &Path) -> io::Result<()> {
    if folder.is_dir() {
        return Ok(());
    }
    make_folder(folder_of(folder))?;
    std::os::unix::fs::DirBuilderExt::mode(&mut fs::DirBuilder::new(), 0o700)
        .recursive(true)
        .create(folder)?;
    hand_over(folder)
}

/// Gives a file to the owner of its folder, so that the service can use what root has made for it.
pub(crate) fn hand_over(path: &Path) -> io::Result<()> {
    let folder = fs::metadata(folder_of(path))?;
    match lchown(path, Some(folder.uid()), Some(folder.gid())) {
        // Only the system's administrator can give files away.
        Err(error) if error.kind() == io::ErrorKind::PermissionDenied => Ok(()),
        given => given,
    }
}

/// Removes a file if it is there.
pub(crate) fn remove(file: &Path) -> io::Result<()> {
    match fs::remove_file(file) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => Err(error),
        _ => Ok(()),
    }
}
