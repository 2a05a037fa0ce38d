//! The package on a computer that has nothing else: it is installed, offers its set-up
//! link, sells a can, is upgraded and removed, and never takes the operator's files along.

use std::path::Path;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::system::{RELEASE, System};
use crate::{build::Driver, command::say, project::Project, setup};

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

/// Everything above, and what was seen.
///
/// # Errors
/// If a step does not go as the manual says.
pub(super) fn run(project: &Project, package: &Path, programs: &Path) -> Result<Value> {
    ensure!(
        setup::is_root(),
        "--try installs the package in a folder that is like a computer: run it as root"
    );
    let system = System::clean(project)?;
    system.take(package)?;
    let name = package.file_name().context("the package has a name")?;
    let file = format!("/{}", name.to_string_lossy());
    let install = ["dpkg", "--install", &file];
    say("Installing the package in a clean Debian 12");
    let said = system.run(&install)?;
    ensure!(
        said.contains(START),
        "the installation does not say how to start the node: {said}"
    );
    let script = format!("{START} >/dev/null &{ASK_FOR_LINK}");
    let said = system.run(&["sh", "-ec", &script])?;
    ensure!(
        said.contains("https://") && said.contains("/setup/"),
        "a fresh installation has no set-up link: {said}"
    );
    say("Selling a can there");
    let sold = sell(&system, programs)?;
    say("Setting up a node as the manual says, upgrading, removing and purging");
    system.run(&["sh", "-ec", SET_UP])?;
    system.run(&install)?;
    remove(&system)?;
    Ok(json!({"system": RELEASE, "sold": sold, "keys_kept": true}))
}

/// The demonstration, by the installed programs. Only who plays the customer is not installed.
fn sell(system: &System, programs: &Path) -> Result<Value> {
    let driver = Driver::Testnet.name();
    system.take(&programs.join(driver))?;
    let driver = format!("/{driver}");
    let words = [
        &["runuser", "-u", "dctrl", "--", &driver][..],
        &["--programs", "/usr/bin", "demo", "--once", "--json"],
    ];
    let said = system.run(&words.concat())?;
    let result = said.lines().last().unwrap_or_default();
    let result: Value = serde_json::from_str(result).with_context(|| said.clone())?;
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
