//! A clean Debian in a folder, without network.

use std::{
    fs,
    path::{Path, PathBuf},
    process::{Child, Command, Stdio},
    thread,
    time::Duration,
};

use anyhow::{Context, Result, bail, ensure};

use crate::{
    architecture::Architecture,
    command::{execute, output, say},
    project::Project,
};

/// A release of Debian.
#[derive(Clone, Copy)]
pub(super) struct Debian {
    pub(super) number: u8,
    codename: &'static str,
}

/// The oldest release that the manual promises.
pub(super) const DEBIAN_12: Debian = Debian {
    number: 12,
    codename: "bookworm",
};
pub(super) const DEBIAN_13: Debian = Debian {
    number: 13,
    codename: "trixie",
};

/// Runs its arguments in the folder that comes first as if it were the whole computer:
/// with processes and a loopback interface of its own, and no other network.
const INSIDE: &str =
    "ip link set lo up && mount -t proc proc \"$0/proc\" && exec chroot \"$0\" \"$@\"";

/// The same with the kernel's devices and control groups, as a container engine needs them. It cannot
/// start containers below a mere `chroot`, so the folder is first moved to the root.
const AS_HOST: &str = r#"
mount --bind "$0" "$0"
cd "$0"
mount -t proc proc proc
mount -t tmpfs run run
mount --rbind /sys sys
mount --rbind /dev dev
mount --move . /
exec chroot . "$@"
"#;

/// Runs its arguments in the control group that comes first.
const IN_GROUP: &str = "mkdir -p \"$0\" && echo $$ >\"$0/cgroup.procs\" && exec \"$@\"";

const BOOT_S_MAX: u32 = 120;

/// The network that a command gets.
#[derive(Clone, Copy)]
pub(super) enum Network {
    /// That of this computer.
    Shared,
    /// An empty one.
    Own,
}

/// The folder, as long as it is needed.
pub(super) struct System {
    root: PathBuf,
    /// Once it is booted: `systemd-nspawn`, and the process id of its systemd.
    booted: Option<(Child, String)>,
}

impl Drop for System {
    fn drop(&mut self) {
        if let Some((nspawn, _)) = &mut self.booted {
            // It then shuts the system down.
            let _ = Command::new("kill").arg(nspawn.id().to_string()).status();
            let _ = nspawn.wait();
            if let Ok(group) = self.control_group() {
                let _ = Command::new("find")
                    .args([&group, "-type", "d", "-delete"])
                    .status();
            }
        }
        // The next trial begins with this, too.
        let _ = fs::remove_dir_all(&self.root);
    }
}

impl System {
    /// A copy of what debootstrap makes, which is made once. It has this computer's architecture,
    /// and takes libraries and programs of `architecture` too.
    ///
    /// # Errors
    /// If debootstrap fails.
    pub(super) fn clean(
        project: &Project,
        Debian { number, codename }: Debian,
        architecture: Architecture,
        name: &str,
    ) -> Result<Self> {
        let folder = project.cache.join("debian");
        let (base, root) = (
            folder.join(format!("{codename}-systemd")),
            folder.join(name),
        );
        if !base.exists() {
            say(&format!(
                "Making a Debian {number} to install in, which takes some minutes, but only once"
            ));
            let unfinished = folder.join("unfinished");
            if unfinished.exists() {
                fs::remove_dir_all(&unfinished)?;
            }
            fs::create_dir_all(&folder)?;
            let mut command = Command::new("debootstrap");
            command
                .args(["--variant=minbase", "--include=systemd", codename])
                .arg(&unfinished);
            execute(command.stdout(std::io::stderr()))?;
            fs::rename(unfinished, &base)?;
        }
        if root.exists() {
            fs::remove_dir_all(&root)?;
        }
        execute(Command::new("cp").arg("--archive").args([&base, &root]))?;
        let system = Self { root, booted: None };
        system.run(&["dpkg", "--add-architecture", architecture.name()])?;
        system.online(&["apt-get", "update"])?;
        Ok(system)
    }

    /// Puts a package there, and downloads what it depends on. Returns the command that installs
    /// it without a network.
    ///
    /// # Errors
    /// If Debian does not have what it depends on.
    pub(super) fn offer(&self, package: &Path) -> Result<String> {
        let file = self.take(package, "/")?;
        let install = [
            "apt-get",
            "install",
            "--yes",
            "--reinstall",
            "--no-install-recommends",
            &file,
        ];
        self.online(&[&install[..], &["--download-only"]].concat())?;
        Ok(install.join(" "))
    }

    /// Runs a command there with this computer's network.
    pub(super) fn online(&self, words: &[&str]) -> Result<()> {
        output(Command::new("chroot").arg(&self.root).args(words)).map(drop)
    }

    /// Runs a script that may start containers. They end with it.
    ///
    /// # Errors
    /// If it fails.
    pub(super) fn as_host(&self, network: Network, script: &str) -> Result<String> {
        let mut command = Command::new("unshare");
        command.args(["--mount", "--pid", "--fork", "--kill-child"]);
        command.args(matches!(network, Network::Own).then_some("--net"));
        command.args(["sh", "-ec", AS_HOST]).arg(&self.root);
        said_by(command, &["sh", "-ec", script])
    }

    /// Starts its systemd, still without a network. Commands then run in the booted system.
    /// Returns the process id of that systemd.
    ///
    /// # Errors
    /// If it does not come up.
    pub(super) fn boot(&mut self) -> Result<String> {
        let mut nspawn = Command::new("sh")
            .args(["-c", IN_GROUP, &self.control_group()?])
            .args([
                "systemd-nspawn",
                "--quiet",
                "--boot",
                "--private-network",
                "--register=no",
                "--keep-unit",
            ])
            // Without this call, systemd would silently leave out the services' limits on devices.
            .args(["--system-call-filter=bpf", "--console=passive"])
            .arg("--directory")
            .arg(&self.root)
            .env("SYSTEMD_NSPAWN_UNIFIED_HIERARCHY", "1")
            .stdin(Stdio::null())
            .stdout(Stdio::null())
            .spawn()
            .context("cannot start systemd-nspawn")?;
        let children = format!("/proc/{0}/task/{0}/children", nspawn.id());
        for _ in 0..BOOT_S_MAX {
            ensure!(nspawn.try_wait()?.is_none(), "the system does not boot");
            let children = fs::read_to_string(&children)?;
            let inside = |id: &str| Path::new("/proc").join(id).join("root");
            let is_up = |id: &&str| inside(id).join("run/systemd/private").exists();
            if let Some(init) = children.split_whitespace().find(is_up) {
                self.booted = Some((nspawn, init.to_owned()));
                return Ok(init.to_owned());
            }
            thread::sleep(Duration::from_secs(1));
        }
        nspawn.kill()?;
        bail!("systemd has not started within {BOOT_S_MAX} seconds")
    }

    /// Its control group, below ours. Systems that shared one would stop each other's services.
    fn control_group(&self) -> Result<String> {
        let mount = output(Command::new("findmnt").args(["-nf", "-tcgroup2", "-oTARGET"]))?;
        let groups = fs::read_to_string("/proc/self/cgroup")?;
        let ours = groups.lines().find_map(|line| line.strip_prefix("0::"));
        let ours = ours.context("this kernel has no control groups of version 2")?;
        let name = self.root.file_name().unwrap_or_default().display();
        Ok(format!("{}{ours}/dctrl-{name}", mount.trim()))
    }

    /// Copies a file of this computer into a folder there, and returns its path there.
    ///
    /// # Errors
    /// If it is not there.
    pub(super) fn take(&self, file: &Path, folder: &str) -> Result<String> {
        let path = Path::new(folder).join(file.file_name().context("a file has a name")?);
        let copy = self.root.join(path.strip_prefix("/")?);
        fs::copy(file, copy).with_context(|| file.display().to_string())?;
        Ok(path.display().to_string())
    }

    /// The same as [`Self::run`], for a script that ends at its first error.
    pub(super) fn script(&self, script: &str) -> Result<String> {
        self.run(&["sh", "-ec", script])
    }

    /// Where a relative path of that system is on this computer.
    pub(super) fn path(&self, path: &str) -> PathBuf {
        self.root.join(path)
    }

    pub(super) fn has(&self, path: &str) -> bool {
        self.path(path).exists()
    }

    /// What a command says there on standard output; the rest is shown.
    ///
    /// # Errors
    /// If it fails.
    pub(super) fn run(&self, words: &[&str]) -> Result<String> {
        let mut command = Command::new(if self.booted.is_some() {
            "nsenter"
        } else {
            "unshare"
        });
        if let Some((_, init)) = &self.booted {
            command.args(["--all", "--target", init]);
        } else {
            command.args(["--mount", "--net", "--pid", "--fork", "--kill-child"]);
            command.args(["sh", "-c", INSIDE]).arg(&self.root);
        }
        said_by(command, words)
    }
}

/// The standard output of `words`, after `command` has entered a system.
fn said_by(mut command: Command, words: &[&str]) -> Result<String> {
    command.args(words);
    command
        .env_clear()
        .env("PATH", "/usr/sbin:/usr/bin:/sbin:/bin");
    command
        .env("DEBIAN_FRONTEND", "noninteractive")
        .env("LC_ALL", "C.UTF-8");
    command.stdin(Stdio::null()).stderr(Stdio::inherit());
    let output = command.output().context("cannot enter the system")?;
    let said = String::from_utf8_lossy(&output.stdout).into_owned();
    ensure!(
        output.status.success(),
        "`{}` ended with {}: {said}",
        words.join(" "),
        output.status
    );
    Ok(said)
}
