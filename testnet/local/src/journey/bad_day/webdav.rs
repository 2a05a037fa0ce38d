//! Apache with its WebDAV module, as the storage outside the building.

use std::{fs, os::unix::fs::PermissionsExt, process::Command};

use anyhow::{Context, Result};

use crate::process::Process;

pub(super) const USER: &str = "ada";
pub(super) const PASSWORD: &str = "grüne Tür: 7";
/// That password, as `htpasswd -s` writes it.
const HASHED: &str = "{SHA}XEFOEc04+7L0jSguI3edNNCj2Yw=";
const MODULES: &str = "mpm_event authn_core authn_file authz_core authz_user auth_basic dav dav_fs";

pub(super) struct WebDav {
    /// A folder that does not exist at first.
    pub(super) url: String,
    process: Process,
    folder: tempfile::TempDir,
}

impl WebDav {
    pub(super) fn start(port: u16) -> Result<Self> {
        let folder = tempfile::tempdir()?;
        let (root, settings) = (folder.path(), folder.path().join("apache.conf"));
        // Apache does not stay root.
        fs::set_permissions(root, fs::Permissions::from_mode(0o1777))?;
        fs::write(root.join("users"), format!("{USER}:{HASHED}\n"))?;
        let modules = String::from_iter(MODULES.split(' ').map(|name| {
            format!("LoadModule {name}_module /usr/lib/apache2/modules/mod_{name}.so\n")
        }));
        fs::write(
            &settings,
            format!(
                "{modules}ServerRoot {root:?}
            DocumentRoot {root:?}
            ServerName localhost
            Listen 127.0.0.1:{port}
            User nobody
            Group nogroup
            PidFile pid
            ErrorLog errors
            DavLockDB locks
            <Location />
                Dav On
                AuthType Basic
                AuthName backups
                AuthUserFile users
                Require valid-user
            </Location>"
            ),
        )?;
        let process = Process::start(
            "Apache",
            Command::new("/usr/sbin/apache2")
                .arg("-X")
                .arg("-f")
                .arg(&settings),
            &root.join("log"),
        )
        .context("Debian's package apache2-bin is needed")?;
        Ok(Self {
            url: format!("http://127.0.0.1:{port}/Werkstatt Süd"),
            process,
            folder,
        })
    }

    /// The names of the files in that folder.
    pub(super) fn files(&mut self) -> Result<Vec<String>> {
        self.process.must_live()?;
        let files = fs::read_dir(self.folder.path().join("Werkstatt Süd"))?.flatten();
        Ok(files
            .map(|it| it.file_name().to_string_lossy().into_owned())
            .collect())
    }
}
