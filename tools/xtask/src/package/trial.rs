//! The packages on a computer that has nothing else. They are installed, sell a can, run as
//! services, are upgraded and removed, and never take the operator's files along.

use std::path::Path;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::builder::Builder;
use super::system::{DEBIAN_12, DEBIAN_13, Debian, System};
use crate::{
    build::{self, Driver, Profile},
    command::say,
    setup,
};

/// What the installation tells people to run where there is no systemd.
const START: &str = "runuser -u dctrl -- dctrl-node run";

/// Waits for a node without settings, and asks for its link. The node ends with the shell.
const ASK_FOR_LINK: &str = "
for _ in $(seq 150); do test -e /var/lib/dctrl/setup-link || sleep 0.2; done
dctrl-node sign-in
";

/// The manual's steps by hand, with the genesis and the key of a node that was just made.
const SET_UP: &str = "
dctrl testnet init --dir /tmp/made >/dev/null
install -o dctrl -m 644 /tmp/made/genesis.json /var/lib/dctrl/
install -o dctrl -m 600 /tmp/made/node-1/node.key /var/lib/dctrl/
cp /usr/share/doc/dctrl/examples/node.toml /etc/dctrl/
runuser -u dctrl -- dctrl-node check --config /etc/dctrl/node.toml
";
const SETTINGS: &str = "etc/dctrl/node.toml";
const KEY: &str = "var/lib/dctrl/node.key";

/// The first steps of the agent's manual.
const CHECK_AGENT: &str = "
test -s /usr/share/doc/dctrl-agent/manual/installers/pair.md
dctrl-mdb --help
runuser -u dctrl -- dctrl-agent --check --config /usr/share/doc/dctrl-agent/examples/agent.toml
";

/// Tries the package of the agent, and that of everything if there is one, on each release of Debian.
/// Returns what was seen.
///
/// # Errors
/// If a step does not go as the manual says.
pub(super) fn run(builder: &Builder<'_>, agent: &Path, everything: Option<&Path>) -> Result<Value> {
    let architecture = builder.architecture;
    if architecture.is_foreign() {
        setup::cross::emulation(architecture)?;
    }
    let mut tried = json!({"emulated": architecture.is_foreign()});
    for debian in [DEBIAN_12, DEBIAN_13] {
        tried[format!("debian_{}", debian.number)] = run_on(debian, builder, agent, everything)?;
    }
    if builder.replays_histories() {
        tried["histories_replayed"] = builder.replay_histories()?.into();
    }
    Ok(tried)
}

fn run_on(
    debian: Debian,
    builder: &Builder<'_>,
    agent: &Path,
    everything: Option<&Path>,
) -> Result<Value> {
    let architecture = builder.architecture;
    let mut system = System::clean(builder.project, debian, architecture, "try")?;
    say(&format!(
        "Installing the agent's package in a clean Debian {}",
        debian.number
    ));
    system.script(&system.offer(agent)?)?;
    system.script(CHECK_AGENT)?;
    let Some(everything) = everything else {
        return Ok(json!({"sold": sell_with_own_nodes(builder, &system)?}));
    };
    say("Installing the package of everything in its place");
    let install = system.offer(everything)?;
    let said = system.script(&install)?;
    ensure!(
        said.contains(START),
        "the installation does not say how to start the node: {said}"
    );
    require_link(&system.script(&format!("{START} >/dev/null &{ASK_FOR_LINK}"))?)?;
    let sold = sell(&system, &builder.programs())?;
    say("Setting up a node as the manual says, upgrading, removing and purging");
    system.script(SET_UP)?;
    system.script(&install)?;
    remove(&system)?;
    let services = services(&mut system, &install, architecture.is_foreign())?;
    Ok(json!({"sold": sold, "keys_kept": true, "services": services}))
}

fn require_link(said: &str) -> Result<()> {
    ensure!(
        said.contains("https://") && said.contains("/setup/"),
        "a fresh installation has no set-up link: {said}"
    );
    Ok(())
}

/// Installs the package anew in the booted system, and runs a node and an agent as services.
fn services(system: &mut System, install: &str, is_emulated: bool) -> Result<Value> {
    say("Booting that system, and trying the services");
    system.script("rm -rf /var/lib/dctrl /tmp/*")?;
    if is_emulated {
        system.script(ALLOW_EMULATOR)?;
    }
    system.boot()?;
    require_link(&system.script(install)?)?;
    last_line(&system.script(include_str!("services.sh"))?)
}

/// QEMU writes the code that it runs, which the units forbid.
const ALLOW_EMULATOR: &str = "
mkdir -p /etc/systemd/system/dctrl-.service.d
printf '[Service]\\nMemoryDenyWriteExecute=no\\n' >/etc/systemd/system/dctrl-.service.d/qemu.conf
";

/// The installed agent sells for nodes that were built for this computer.
fn sell_with_own_nodes(builder: &Builder<'_>, system: &System) -> Result<Value> {
    setup::prepare(builder.project)?;
    build::federation(builder.project, Profile::Development, Driver::Testnet)?;
    let programs = build::programs(builder.project, Profile::Development);
    for name in ["dctrl", "dctrl-node"] {
        system.take(&programs.join(name), "/usr/bin")?;
    }
    sell(system, &programs)
}

/// The demonstration, by the installed programs. Only who plays the customer is not installed.
fn sell(system: &System, programs: &Path) -> Result<Value> {
    say("Selling a can there");
    let driver = system.take(&programs.join(Driver::Testnet.name()), "/")?;
    let demo = format!("runuser -u dctrl -- {driver} --programs /usr/bin demo --once --json");
    last_line(&system.script(&demo)?)
}

/// The result that a program has printed last, if it is good.
pub(super) fn last_line(said: &str) -> Result<Value> {
    let result = said.lines().last().unwrap_or_default();
    let result: Value = serde_json::from_str(result).with_context(|| said.to_owned())?;
    ensure!(result["ok"] == true, "no can was sold: {result}");
    Ok(result)
}

fn remove(system: &System) -> Result<()> {
    system.run(&["dpkg", "--remove", "dctrl"])?;
    ensure!(
        system.has(SETTINGS) && system.has(KEY),
        "removing the package takes settings or keys along"
    );
    let said = system.run(&["dpkg", "--purge", "dctrl"])?;
    ensure!(!system.has(SETTINGS), "purging leaves the settings");
    ensure!(system.has(KEY), "purging takes keys along");
    ensure!(
        said.contains("/var/lib/dctrl stays"),
        "purging does not say what stays: {said}"
    );
    Ok(())
}
