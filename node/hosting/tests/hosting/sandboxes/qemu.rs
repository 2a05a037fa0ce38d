//! Micro-VMs in a real QEMU, with Debian's kernel.

use std::{
    env, fs,
    path::{Path, PathBuf},
    process::{Command, Stdio},
};

use dctrl_hosting::runtimes::{Console, Health, Runtimes, Sandbox, Settings, Spec};
use tempfile::TempDir;

use crate::sandboxes::{TIMEOUT, becomes, eventually, fixtures, until};

/// Makes the test's program a node that is to be killed; its folder.
const VICTIM: &str = "DCTRL_TEST_VICTIM";

/// Halves the time of an emulated boot.
const HURRY: &str = "quiet nokaslr mitigations=off init_on_alloc=0 cryptomgr.notests=1 \
    initcall_blacklist=tracer_init_tracefs,init_kprobe_trace,ftrace_check_for_weak_functions";

fn folder() -> Option<TempDir> {
    if !fixtures::has_guest() {
        eprintln!("SKIPPED: DCTRL_MICROVM is not set");
    }
    fixtures::has_guest().then(|| tempfile::tempdir().unwrap())
}

/// A node that is to run `a/vm`.
fn node(folder: &Path, revision: u64, arguments: &str, life_s: u32) -> Runtimes {
    let (qemu, kernel, initrd) = fixtures::guest(folder).unwrap();
    let settings = Settings {
        qemu: Some(qemu),
        // A computer that is a virtual machine itself may have one that boots no usual kernel.
        kvm: false,
        firecracker: Some(folder.join("none")),
        ..Settings::default()
    };
    let node = Runtimes::start(settings, folder.into(), "one".to_owned());
    node.want(vec![Spec {
        name: "a/vm".to_owned(),
        revision,
        memory_mib: 128,
        cpu_percent: 100,
        sandbox: Sandbox::Machine {
            kernel,
            initrd,
            arguments: format!("{HURRY} {arguments}"),
            life_s,
        },
    }]);
    node
}

/// The processes that work in the folder of a micro-VM, each as its folder in `/proc`.
fn hypervisors(folder: &Path) -> Vec<PathBuf> {
    let all = fs::read_dir("/proc").unwrap().flatten().map(|it| it.path());
    let inside = |cwd: PathBuf| cwd.starts_with(folder.join("machines"));
    (all.filter(|it| fs::read_link(it.join("cwd")).is_ok_and(inside))).collect()
}

async fn read_until(console: &mut Console, sought: &str) -> String {
    let mut seen = String::new();
    while !seen.contains(sought) {
        let piece = tokio::time::timeout(TIMEOUT, console.output.recv()).await;
        let piece = piece
            .ok()
            .flatten()
            .unwrap_or_else(|| panic!("only {seen}"));
        seen += &String::from_utf8_lossy(&piece);
    }
    seen
}

#[tokio::test]
#[ignore = "needs QEMU"]
async fn a_guest_has_only_a_console_and_what_powered_off_stays_off() {
    let Some(folder) = folder() else { return };
    let first = node(folder.path(), 1, "", 0);
    let mut console = first.console("a/vm").unwrap();
    read_until(&mut console, "guest is ready").await;
    becomes(&first, "a/vm", Health::Healthy).await;
    let status = fs::read_to_string(hypervisors(folder.path())[0].join("status")).unwrap();
    assert!(status.contains("Seccomp:\t2") && status.contains("NoNewPrivs:\t1"));

    // ACPI lists each virtio device of this board as LNRO0005.
    let look = "echo has $(ls /sys/class/net) $(ls /sys/bus/acpi/devices | grep -c LNRO)\n";
    console.input.send(look.into()).await.unwrap();
    // The guest echoes what is typed, even in the middle of a line that it is writing.
    read_until(&mut console, "has lo 0\r\n").await;
    read_until(&mut first.console("a/vm").unwrap(), "guest is ready").await;
    console.input.send("exit\n".into()).await.unwrap();
    read_until(&mut console, "powered off by itself").await;
    assert_eq!(console.output.recv().await, None);
    becomes(&first, "a/vm", Health::Ended).await;
    first.stop().await;

    let second = node(folder.path(), 1, "", 0);
    let ended = until(&second, "a/vm", |it| it.health != Health::Starting).await;
    assert_eq!(ended.health, Health::Ended);
    let log = second.log("a/vm", 100).await.unwrap();
    assert!(log.contains("has lo 0\n"), "{log}");
    second.want(Vec::new());
    let left = || fs::read_dir(folder.path().join("machines")).unwrap().next();
    eventually(async || left().map_or(Ok(()), |it| Err(format!("{it:?}")))).await;
}

#[tokio::test]
#[ignore = "needs QEMU"]
async fn a_guest_ends_at_its_time_limit_and_when_the_node_stops() {
    let Some(folder) = folder() else { return };
    let first = node(folder.path(), 1, "", 1);
    let ended = becomes(&first, "a/vm", Health::Ended).await;
    assert!(ended.words.contains("time limit of 1 s"), "{ended:?}");
    assert!(first.log("a/vm", 1).await.unwrap().contains("time limit"));
    assert!(hypervisors(folder.path()).is_empty());
    first.stop().await;

    let second = node(folder.path(), 2, "", 0);
    becomes(&second, "a/vm", Health::Healthy).await;
    assert!(!hypervisors(folder.path()).is_empty());
    second.stop().await;
    assert!(hypervisors(folder.path()).is_empty());
}

#[tokio::test]
#[ignore = "needs QEMU"]
async fn a_guest_whose_kernel_panics_is_started_again() {
    let Some(folder) = folder() else { return };
    let node = node(folder.path(), 1, "rdinit=/bin/false", 0);
    let failing = becomes(&node, "a/vm", Health::Failing).await;
    assert!(failing.words.contains("panicked"), "{failing:?}");
    until(&node, "a/vm", |it| it.restarts > 0).await;
    assert!(node.log("a/vm", 100).await.unwrap().contains("kill init"));
    node.stop().await;
}

#[tokio::test]
#[ignore = "needs QEMU"]
async fn a_guest_does_not_outlive_a_killed_node() {
    if let Some(folder) = env::var_os(VICTIM).map(PathBuf::from) {
        let node = node(&folder, 1, "", 0);
        becomes(&node, "a/vm", Health::Healthy).await;
        fs::write(folder.join("runs"), "").unwrap();
        becomes(&node, "a/vm", Health::Ended).await;
        return;
    }
    let Some(folder) = folder() else { return };
    let mut victim = Command::new(env::current_exe().unwrap());
    victim.args(["--ignored", "a_guest_does_not_outlive_a_killed_node"]);
    let mut victim = (victim
        .env(VICTIM, folder.path())
        .stdout(Stdio::null())
        .spawn())
    .unwrap();
    eventually(async || fs::read(folder.path().join("runs")).map_err(|it| it.to_string())).await;
    assert!(!hypervisors(folder.path()).is_empty());
    victim.kill().unwrap();
    victim.wait().unwrap();
    let left = || hypervisors(folder.path()).pop();
    eventually(async || left().map_or(Ok(()), |it| Err(format!("{it:?}")))).await;
}
