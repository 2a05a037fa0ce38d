//! Where micro-VMs run: their folders, and the search for a hypervisor.

use std::{
    fs,
    path::{Path, PathBuf},
    process::Stdio,
    sync::Arc,
};

use tokio::{
    process::Command,
    sync::watch,
    time::{sleep, timeout},
};

use super::hypervisor::{Hypervisor, Kind, SETPRIV};
use crate::runtimes::{
    Health, Settings,
    addon::Addon,
    limits::{HYPERVISOR_TIMEOUT, SEARCH_AGAIN},
};

pub(crate) struct Hall {
    folder: PathBuf,
    /// `None` before the first search.
    found: watch::Sender<Option<Result<Hypervisor, &'static str>>>,
}

impl Hall {
    pub(crate) fn new(folder: PathBuf) -> Self {
        Self {
            folder,
            found: watch::Sender::new(None),
        }
    }

    pub(crate) fn ability(&self) -> Result<String, String> {
        match &*self.found.borrow() {
            Some(Ok(hypervisor)) => Ok(hypervisor.to_string()),
            Some(Err(why)) => Err((*why).to_owned()),
            None => Err("A hypervisor is being looked for: ask again.".to_owned()),
        }
    }

    /// Keeps the ability fresh.
    pub(crate) async fn search(self: Arc<Self>, settings: Settings, kvm: PathBuf) {
        loop {
            self.found.send_replace(Some(find(&settings, &kvm).await));
            sleep(SEARCH_AGAIN).await;
        }
    }

    /// Waits for a hypervisor, and meanwhile sets the add-on's health to say why there is none.
    pub(super) async fn reached(&self, addon: &Addon) -> Hypervisor {
        let mut found = self.found.subscribe();
        loop {
            match &*found.borrow_and_update() {
                Some(Ok(hypervisor)) => return hypervisor.clone(),
                Some(Err(why)) => addon.set_health(Health::Unavailable, why),
                None => {}
            }
            // We hold the sender.
            let _ = found.changed().await;
        }
    }

    pub(super) fn home(&self, addon: &Addon) -> PathBuf {
        self.folder.join(&addon.stem)
    }

    /// Removes the folders of those whose stems are `unwanted`; what sticks, next time.
    pub(crate) fn sweep(&self, unwanted: impl Fn(&str) -> bool) {
        for home in fs::read_dir(&self.folder).into_iter().flatten().flatten() {
            if unwanted(&home.file_name().to_string_lossy()) {
                let _ = fs::remove_dir_all(home.path());
            }
        }
    }
}

async fn find(settings: &Settings, kvm: &Path) -> Result<Hypervisor, &'static str> {
    let has_kvm = settings.kvm && fs::File::options().read(true).write(true).open(kvm).is_ok();
    let firecracker = ask(
        settings.firecracker.as_deref(),
        "firecracker",
        &["--version"],
    )
    .await;
    let (kind, program) = match firecracker {
        Some((program, _)) if has_kvm => (Kind::Firecracker, program),
        _ => match ask(
            settings.qemu.as_deref(),
            "qemu-system-x86_64",
            &["-M", "help"],
        )
        .await
        {
            Some((program, boards)) if boards.contains("microvm") => (Kind::Qemu, program),
            _ if firecracker.is_some() => {
                return Err("Firecracker needs KVM: let the node's user open /dev/kvm, \
                            or install QEMU (qemu-system-x86).");
            }
            _ => {
                return Err(
                    "No hypervisor was found: install QEMU (qemu-system-x86) or \
                            Firecracker, or name one in the setting `qemu` or `firecracker`.",
                );
            }
        },
    };
    if ask(None, SETPRIV, &["--version"]).await.is_none() {
        return Err("Without setpriv a micro-VM could outlive the node: install util-linux.");
    }
    Ok(Hypervisor {
        kind,
        program,
        has_kvm,
    })
}

/// The program that is `set`, or else has this `name`, and what it answers; if it works.
async fn ask(set: Option<&Path>, name: &str, question: &[&str]) -> Option<(PathBuf, String)> {
    let program = match set.unwrap_or(Path::new(name)) {
        // It is started in another folder.
        path if path.components().count() > 1 => std::path::absolute(path).ok()?,
        name => name.to_owned(),
    };
    let mut command = Command::new(&program);
    command.args(question).stdin(Stdio::null());
    let answer = timeout(HYPERVISOR_TIMEOUT, command.kill_on_drop(true).output()).await;
    let answer = answer.ok()?.ok().filter(|it| it.status.success())?;
    Some((program, String::from_utf8_lossy(&answer.stdout).into()))
}
