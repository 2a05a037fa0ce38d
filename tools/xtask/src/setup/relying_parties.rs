//! The applications that single sign-on is tested against.

use std::path::{Path, PathBuf};

use anyhow::Result;

use super::{Need, npm, packages_of};
use crate::project::Project;

/// Installs Apache's programs with `mod_auth_openidc`, without its service.
///
/// # Errors
/// If the package cannot be installed.
pub(crate) fn apache() -> Result<()> {
    if !Path::new("/usr/lib/apache2/modules/mod_auth_openidc.so").exists() {
        packages_of(&[Need {
            package: "libapache2-mod-auth-openidc",
            why: "is a wiki that members sign in to",
        }])?;
    }
    Ok(())
}

/// Fetches `openid-client`, and returns the folder in which scripts can import it.
///
/// # Errors
/// If the machine is offline.
pub(crate) fn openid_client(project: &Project) -> Result<PathBuf> {
    let packages = ["npm:openid-client@6.9.1", "npm:jose@6.2.18"];
    npm::install(
        project,
        "openid-client",
        "a library for applications",
        &packages,
    )
}
