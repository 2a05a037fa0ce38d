//! A clean Debian in a folder, without network.

use std::{
    fs,
    path::{Path, PathBuf},
    process::{Command, Stdio},
};

use anyhow::{Context, Result, ensure};

use crate::{
    command::{execute, say},
    project::Project,
};

/// The release of Debian that the manual promises.
pub(super) const RELEASE: &str = "bookworm";
/// Runs its arguments in the folder that comes first as if it were the whole computer:
/// with processes and a loopback interface of its own, and no other network.
const INSIDE: &str =
    "ip link set lo up && mount -t proc proc \"$0/proc\" && exec chroot \"$0\" \"$@\"";

/// The folder, as long as it is needed.
pub(super) struct System {
    root: PathBuf,
}

impl Drop for System {
    fn drop(&mut self) {
        // The next trial begins with this, too.
        let _ = fs::remove_dir_all(&self.root);
    }
}

impl System {
    /// A copy of what debootstrap makes, which is made once.
    ///
    /// # Errors
    /// If debootstrap fails.
    pub(super) fn clean(project: &Project) -> Result<Self> {
        let folder = project.cache.join("debian");
        let (base, root) = (folder.join(RELEASE), folder.join("try"));
        if !base.exists() {
            say("Making a Debian 12 to install in, which takes some minutes, but only once");
            let unfinished = folder.join("unfinished");
            if unfinished.exists() {
                fs::remove_dir_all(&unfinished)?;
            }
            fs::create_dir_all(&folder)?;
            let mut command = Command::new("debootstrap");
            command
                .args(["--variant=minbase", RELEASE])
                .arg(&unfinished);
            execute(command.stdout(std::io::stderr()))?;
            fs::rename(unfinished, &base)?;
        }
        if root.exists() {
            fs::remove_dir_all(&root)?;
        }
        execute(Command::new("cp").arg("--archive").args([&base, &root]))?;
        Ok(Self { root })
    }

    /// Puts a file of this computer to the top, by the name that it has.
    ///
    /// # Errors
    /// If it is not there.
    pub(super) fn take(&self, file: &Path) -> Result<()> {
        let name = file.file_name().context("a file has a name")?;
        fs::copy(file, self.root.join(name)).with_context(|| file.display().to_string())?;
        Ok(())
    }

    pub(super) fn has(&self, path: &str) -> bool {
        self.root.join(path).exists()
    }

    /// What a command says there on standard output; the rest is shown.
    ///
    /// # Errors
    /// If it fails.
    pub(super) fn run(&self, words: &[&str]) -> Result<String> {
        let mut command = Command::new("unshare");
        command.args(["--mount", "--net", "--pid", "--fork", "--kill-child"]);
        command
            .args(["sh", "-c", INSIDE])
            .arg(&self.root)
            .args(words);
        command
            .env_clear()
            .env("PATH", "/usr/sbin:/usr/bin:/sbin:/bin");
        command
            .env("DEBIAN_FRONTEND", "noninteractive")
            .env("LC_ALL", "C.UTF-8");
        command.stdin(Stdio::null()).stderr(Stdio::inherit());
        let output = command.output().context("cannot start unshare")?;
        let said = String::from_utf8_lossy(&output.stdout).into_owned();
        ensure!(
            output.status.success(),
            "`{}` ended with {}: {said}",
            words.join(" "),
            output.status
        );
        Ok(said)
    }
}
