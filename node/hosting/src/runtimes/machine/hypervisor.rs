//! Start QEMU or Firecracker so that the guest has nothing but a console, and ends with the node.

use std::{
    fmt, fs, io,
    path::{self, Path, PathBuf},
    process::Stdio,
    sync::mpsc,
    thread,
};

use tokio::{
    process::{Child, Command},
    runtime::Handle,
    sync::oneshot,
};

use super::{Trouble, firecracker};
use crate::runtimes::{Sandbox, Spec, limits::CORES_MAX};

/// Has the kernel kill a program when its parent dies, which we cannot ask without `unsafe`.
pub(super) const SETPRIV: &str = "setpriv";

const QEMU: &str = "-machine microvm,rtc=on,pit=on,pic=on -cpu max -nodefaults -no-user-config \
    -display none -nic none -no-reboot -chardev stdio,id=console,signal=off -serial chardev:console \
    -sandbox on,obsolete=deny,elevateprivileges=deny,spawn=deny,resourcecontrol=deny";
/// Used if Linux does not report it; a wrong one makes the guest's clock run wrong.
const CLOCK_KHZ_GUESS: u64 = 2_000_000;

/// What a hypervisor is to run.
pub(super) struct Guest {
    pub(super) kernel: PathBuf,
    pub(super) initrd: PathBuf,
    arguments: String,
    pub(super) memory_mib: u32,
    pub(super) cores: u32,
    pub(super) life_s: u32,
}

impl Guest {
    pub(super) fn of(spec: &Spec) -> Option<Self> {
        let Sandbox::Machine {
            kernel,
            initrd,
            arguments,
            life_s,
        } = &spec.sandbox
        else {
            return None;
        };
        let whole = |file: &PathBuf| path::absolute(file).unwrap_or_else(|_| file.clone());
        Some(Self {
            kernel: whole(kernel),
            initrd: whole(initrd),
            arguments: arguments.clone(),
            memory_mib: spec.memory_mib,
            cores: spec.cpu_percent.div_ceil(100).min(CORES_MAX),
            life_s: *life_s,
        })
    }

    /// Its own arguments come last: they win, and may have a part for `init`.
    pub(super) fn command_line(&self, hypervisor: &str) -> String {
        format!("console=ttyS0 panic=-1 {hypervisor} {}", self.arguments)
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Firecracker,
    Qemu,
}

#[derive(Clone)]
pub(super) struct Hypervisor {
    pub(super) kind: Kind,
    pub(super) program: PathBuf,
    pub(super) has_kvm: bool,
}

/// A hypervisor that runs.
pub(super) struct Process {
    pub(super) child: Child,
    /// Keeps the thread that started it.
    _parent: mpsc::Sender<()>,
}

impl Hypervisor {
    pub(super) async fn spawn(&self, guest: &Guest, home: &Path) -> io::Result<Process> {
        let mut command = Command::new(SETPRIV);
        command.args(["--pdeathsig", "KILL", "--no-new-privs", "--"]);
        command.arg(&self.program).current_dir(home);
        // The node's environment may hold secrets, and a terminal's signals are the node's.
        let path = std::env::var_os("PATH").map(|path| ("PATH", path));
        command.env_clear().envs(path).process_group(0);
        command.stdin(Stdio::piped()).stdout(Stdio::piped());
        command.stderr(Stdio::piped()).kill_on_drop(true);
        match self.kind {
            Kind::Firecracker => firecracker::prepare(&mut command, home),
            Kind::Qemu => self.qemu(&mut command, guest),
        }
        // To the kernel the parent is a thread, and those of tokio may end before the node does.
        let (runtime, (tell, told)) = (Handle::current(), oneshot::channel());
        thread::Builder::new().name("vm".into()).spawn(move || {
            let (_inside, (_parent, kept)) = (runtime.enter(), mpsc::channel());
            drop(tell.send(command.spawn().map(|child| Process { child, _parent })));
            let _ = kept.recv();
        })?;
        told.await.map_err(io::Error::other)?
    }

    /// Makes a hypervisor that was spawned run its guest.
    pub(super) async fn boot(&self, guest: &Guest, home: &Path) -> Result<(), Trouble> {
        match self.kind {
            Kind::Firecracker => firecracker::boot(guest, home).await,
            Kind::Qemu => Ok(()),
        }
    }

    fn qemu(&self, command: &mut Command, guest: &Guest) {
        command.args(QEMU.split_whitespace());
        if self.has_kvm {
            command.args(["-accel", "kvm"]);
        }
        // Emulated, Linux often fails to measure its clock on this board, and then hangs.
        let ours = if self.has_kvm && cfg!(target_arch = "x86_64") {
            "reboot=t".to_owned()
        } else {
            format!("reboot=t tsc_early_khz={}", clock_khz())
        };
        // Its cache of translated code would grow to a gigabyte.
        command.args(["-accel", "tcg,tb-size=64"]);
        command.args(["-m", &format!("{}M", guest.memory_mib)]);
        command.args(["-smp", &guest.cores.to_string()]);
        command.arg("-kernel").arg(&guest.kernel);
        command.arg("-initrd").arg(&guest.initrd);
        command.arg("-append").arg(guest.command_line(&ours));
    }
}

/// An emulated guest counts the host's cycles.
fn clock_khz() -> u64 {
    let told = fs::read_to_string("/proc/cpuinfo").unwrap_or_default();
    // On x86 these are twice the megahertz of the counter, whatever the core runs at just now.
    let line = told.lines().find(|line| line.starts_with("bogomips"));
    let mips = line.and_then(|line| line.rsplit(' ').next()?.parse::<f64>().ok());
    mips.map_or(CLOCK_KHZ_GUESS, |mips| (mips * 500.0) as u64)
}

impl fmt::Display for Hypervisor {
    fn fmt(&self, to: &mut fmt::Formatter<'_>) -> fmt::Result {
        to.write_str(match (self.kind, self.has_kvm) {
            (Kind::Firecracker, _) => "Micro-VMs run in Firecracker.",
            (Kind::Qemu, true) => "Micro-VMs run in QEMU with KVM.",
            (Kind::Qemu, false) => {
                "Micro-VMs are emulated by QEMU, which is slow and a weaker sandbox: \
                 let the node's user open /dev/kvm."
            }
        })
    }
}
