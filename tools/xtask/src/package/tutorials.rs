//! Provides the clean servers on which the journey `tutorials` follows the manual.

use std::process::Command;

use anyhow::{Result, ensure};

use super::{
    Contents,
    builder::Builder,
    control::Version,
    pack,
    system::{DEBIAN_12, System},
};
use crate::{
    architecture::Architecture,
    build::Profile,
    command::{execute, say},
    project::Project,
    setup,
};

const SERVERS: [&str; 4] = ["first", "second", "third", "fourth"];

/// What the tutorials take for granted: an account that may use `sudo`, with the package in its folder.
const ACCOUNT: &str = "
useradd --create-home --shell /bin/bash volunteer
echo 'volunteer ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/volunteer
mv /dctrl_*.deb ~volunteer
";

/// Packs the development build, boots the servers, and runs `journey` with them.
///
/// # Errors
/// If a preparation or the journey fails.
pub(crate) fn follow(project: &Project, journey: &mut Command) -> Result<()> {
    ensure!(
        setup::is_root(),
        "the journey `tutorials` boots containers: run it as root"
    );
    setup::package_tools()?;
    let architecture = Architecture::host()?;
    let builder = Builder {
        project,
        architecture,
        profile: Profile::Development,
    };
    builder.build(false)?;
    // Not beside the real packages, where somebody might take it for one.
    let folder = project.target.join("package-tutorials");
    super::empty(&folder)?;
    let package = pack(
        &builder,
        &folder,
        Contents::Everything,
        &Version::find(project, None)?,
    )?;
    say("Booting four clean Debian 12 systems");
    let mut systems = Vec::new();
    for name in SERVERS {
        let mut system = System::clean(project, DEBIAN_12, architecture, name)?;
        // A standard installation of Debian has these.
        system.online(&[
            "apt-get",
            "install",
            "--yes",
            "dbus",
            "sudo",
            "systemd-timesyncd",
        ])?;
        // The tutorials install these when there is no network any more. The package recommends the font.
        let download = ["apt-get", "install", "--yes", "--download-only"];
        let later = ["fonts-noto-core", "mosquitto", "mosquitto-clients"];
        system.online(&[&download[..], &later].concat())?;
        system.offer(&package)?;
        system.script(ACCOUNT)?;
        system.script(&format!(
            "echo {name} >/etc/hostname; echo 127.0.0.1 localhost {name} >/etc/hosts"
        ))?;
        journey.args(["--system", &system.boot()?]);
        systems.push(system);
    }
    execute(journey.arg("--docs").arg(project.root.join("docs")))
}
