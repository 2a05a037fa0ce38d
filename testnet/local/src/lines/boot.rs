//! What the guest boots from, and the QEMU that runs it.

use std::{
    fs::{self, File},
    path::{Path, PathBuf},
    process::Command,
};

use anyhow::{Context, Result, ensure};

use crate::programs::Programs;

/// Where the guest finds those ports of the host's loopback that it may reach.
pub(super) const HOST: &str = "10.0.2.100";

/// With random addresses, the emulator would translate the agent's code again for every process, and
/// that time would be measured as the agent's.
const KERNEL_LINE: &str =
    "console=ttyS0 quiet norandmaps panic=-1 ip=10.0.2.15:::255.255.255.0::eth0:off -- lines-guest";

/// A PC without devices, which ends when its kernel does.
const PLAIN: [&str; 5] = [
    "-nodefaults",
    "-no-user-config",
    "-no-reboot",
    "-display",
    "none",
];

/// A kernel, and files in memory: the agent, this program as the first process, `nice`,
/// and their libraries.
#[derive(Clone)]
pub(super) struct Image {
    home: PathBuf,
    archive: PathBuf,
    pub(super) accelerator: &'static str,
    /// Where the battery clock begins: `utc` for now, or a time.
    pub(super) battery: String,
}

impl Image {
    /// Packs the files in `folder`; `home` has `kernel` and `qemu`.
    pub(super) fn pack(home: &Path, programs: &Programs, folder: &Path, tcg: bool) -> Result<Self> {
        let files = folder.join("files");
        fs::create_dir(&files)?;
        for (program, name) in [
            (std::env::current_exe()?, "init"),
            (programs.agent(), "dctrl-agent"),
            ("/usr/bin/nice".into(), "nice"),
        ] {
            output(
                Command::new("strip")
                    .arg(&program)
                    .arg("-o")
                    .arg(files.join(name)),
            )?;
            let linked = output(Command::new("ldd").arg(&program))?;
            let libraries = linked
                .split_whitespace()
                .filter(|word| word.starts_with('/'));
            output(
                Command::new("cp")
                    .args(["--parents", "--dereference"])
                    .args(libraries)
                    .arg(&files),
            )?;
        }
        let (list, archive) = (folder.join("files.list"), folder.join("files.cpio"));
        fs::write(&list, output(Command::new("find").current_dir(&files))?)?;
        let mut cpio = Command::new("cpio");
        cpio.args(["--create", "--format=newc"]).current_dir(&files);
        output(
            cpio.stdin(File::open(list)?)
                .stdout(File::create(&archive)?),
        )?;
        fs::remove_dir_all(files)?;
        let is_kvm = !tcg && boots_with_kvm(home);
        Ok(Self {
            home: home.to_owned(),
            archive,
            battery: "utc".to_owned(),
            accelerator: if is_kvm { "kvm" } else { "tcg" },
        })
    }

    /// A guest that takes requests from `socket`, and reaches `ports` and nothing else.
    pub(super) fn command(&self, socket: &Path, ports: &[u16]) -> Command {
        let way = |port| format!(",guestfwd=tcp:{HOST}:{port}-cmd:socat - TCP:127.0.0.1:{port}");
        let ways: String = ports.iter().map(way).collect();
        let mut qemu = Command::new(self.home.join("qemu"));
        qemu.args(PLAIN)
            .args(["-serial", "stdio", "-m", "512"])
            .args(["-accel", self.accelerator, "-append", KERNEL_LINE])
            .args([
                "-netdev",
                &format!("user,id=net,restrict=on,ipv6=off{ways}"),
            ])
            .args(["-device", "virtio-net-pci,netdev=net,romfile="])
            .args(["-device", "virtio-rng-pci", "-device", "virtio-serial-pci"])
            .args([
                "-chardev",
                &format!("socket,id=host,path={}", socket.display()),
            ])
            .args(["-device", "virtserialport,chardev=host"]);
        qemu.arg("-rtc").arg(format!("base={}", self.battery));
        qemu.arg("-kernel").arg(self.home.join("kernel"));
        qemu.arg("-initrd").arg(&self.archive);
        qemu
    }
}

/// Within a virtual machine there may be a KVM that is far slower than emulation. So the
/// kernel gets five seconds to find that it has no files, and end.
fn boots_with_kvm(home: &Path) -> bool {
    let mut trial = Command::new("timeout");
    trial.arg("5").arg(home.join("qemu")).args(PLAIN);
    trial.args(["-accel", "kvm", "-append", "panic=-1", "-kernel"]);
    output(trial.arg(home.join("kernel"))).is_ok()
}

fn output(command: &mut Command) -> Result<String> {
    let output = command
        .output()
        .with_context(|| format!("cannot start {command:?}"))?;
    ensure!(
        output.status.success(),
        "{command:?}: {}",
        String::from_utf8_lossy(&output.stderr)
    );
    Ok(String::from_utf8(output.stdout)?)
}
