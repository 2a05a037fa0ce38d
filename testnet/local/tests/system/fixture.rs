//! The folder of a federation as each release left it: every later program opens it, finds the
//! same in it, takes up the newest protocol version, and goes on.
//!
//! `docs/contributors/releases.md` says how a folder is made.

mod club;
mod standby;
mod treasury;

use std::{env, fs, os::unix::fs::PermissionsExt, path::Path, process::Command};

use anyhow::{Context, Result, ensure};
use dctrl_proto::protocol_version::NEWEST;
use dctrl_testnet::{Federation, MACHINE, Options, Programs, SLOT_SATS, STOP_LIMIT, run, until};
use serde_json::Value;

use crate::stage::STEP_LIMIT;

/// Cargo runs the tests of a crate in its folder.
const FOLDERS: &str = "tests/released";
/// The released commits, oldest first.
const RELEASES: [&str; 3] = ["4cebbd43", "b8fb9fc", "8cb2b2f"];
/// What is said of the data when they are made.
const SAID: &str = "said.json";
const BACKUPS: &str = "node-1/backups";
/// Actions that are carried out on top.
const ACTIONS: &str = "40";

#[tokio::test]
#[ignore = "on request: writes into the source tree"]
async fn make_the_folder() -> Result<()> {
    let programs = env::var_os("DCTRL_RELEASED").context("where are the released programs?")?;
    let [.., release] = RELEASES;
    let location = Path::new(FOLDERS).join(release);
    let folder = tempfile::tempdir()?;
    let dir = folder.path().join("federation");
    let alone = Options {
        nodes: 1,
        ..Options::default()
    };
    let mut federation = Federation::init(alone, Programs::new(programs)?, &dir).await?;
    federation.start().await?;
    for _ in 0..2 {
        let vend = federation.quote(SLOT_SATS).await?;
        let chain = federation.chain()?;
        chain.pay(&vend.address, vend.price_sats.0).await?;
        chain.mine(1).await?;
    }
    let client = federation.client()?;
    until(STEP_LIMIT, "the cans", async || {
        let vends = client.vends(MACHINE).await?;
        let out = |vend: &dctrl_proto::v1::Vend| vend.state().as_str_name() == "DISPENSED";
        Ok((vends.iter().filter(|vend| out(vend)).count() == 2).then_some(()))
    })
    .await?;
    let club = club::found(&federation).await?;
    treasury::create(&federation).await?;
    let mut standby = standby::add(&federation).await?;
    standby.ask_to_stop();
    standby.stopped(STOP_LIMIT).await.context("it runs on")?;
    federation.stop().await;
    // Only one backup is kept: that of the final state.
    let backups = dir.join(BACKUPS);
    if backups.exists() {
        fs::remove_dir_all(backups)?;
    }
    succeeds(node(federation.programs(), &dir.join("node-1")).arg("backup"))?;
    copy(&dir, &location)?;
    let mut said = db(&dir.join("node-1/data"))?;
    said["standby"] = db(&dir.join("node-2/data"))?;
    said["club"] = serde_json::to_value(club)?;
    Ok(fs::write(location.join(SAID), format!("{said:#}\n"))?)
}

#[tokio::test]
#[ignore = "starts processes; run by cargo xtask test"]
async fn the_folder_of_each_release_holds_the_same_and_goes_on() -> Result<()> {
    for release in RELEASES {
        goes_on(release).await.context(release)?;
    }
    Ok(())
}

async fn goes_on(release: &str) -> Result<()> {
    let folder = tempfile::tempdir()?;
    let location = folder.path().join("federation");
    copy(&Path::new(FOLDERS).join(release), &location)?;
    let then: Value = serde_json::from_slice(&fs::read(location.join(SAID))?)?;
    let club: Option<club::Club> = serde_json::from_value(then["club"].clone())?;
    let data = location.join("node-1/data");
    is_unchanged(&data, &then)?;
    let programs = Programs::find()?;
    let mut federation = Federation::reopen(programs.clone(), &location)?;
    // A copy is another disk, and there are no other voters that could accept it.
    succeeds(node(&programs, &federation.node_dir(0)).arg("vouch"))?;
    let has_standby = then["standby"].is_object();
    if has_standby {
        is_unchanged(&location.join("node-2/data"), &then["standby"])?;
        succeeds(node(&programs, &federation.node_dir(1)).arg("vouch"))?;
        let restored = folder.path().join("restored/node-1");
        restore(&programs, &location, &restored)?;
        is_unchanged(&restored.join("data"), &then).context("the backup")?;
    } else {
        let mut fill = Command::new(programs.node());
        fill.current_dir(federation.node_dir(0));
        fill.args(["fill", "--actions", ACTIONS, "--key"]);
        succeeds(fill.arg(location.join("keys/operator.key")))?;
    }

    federation.start_chain().await?;
    federation.start_node(0)?;
    let standby = has_standby
        .then(|| standby::start(&federation))
        .transpose()?;
    federation.nodes_ready().await?;
    if let Some(club) = &club {
        club.is_whole(&federation, 0).await?;
    }
    let version = federation.client()?.status().await?.rules;
    if version < NEWEST {
        run(&federation, &["nodes upgrade --key node-1/node.key"]).await?;
    }
    let status = federation.client()?.status().await?;
    ensure!(status.rules == NEWEST, "protocol version {}", status.rules);
    if let Some(club) = &club {
        club.is_whole(&federation, 1).await?;
        club::goes_on(&federation).await?;
    }
    if version >= 2 {
        treasury::is_whole_and_goes_on(&federation).await?;
    }
    run(&federation, &["sites set annex --name Annex"]).await?;
    if standby.is_some() {
        standby::catches_up(&federation).await?;
    }
    federation.stop().await;

    let later = db(&data)?;
    let has_grown = later["final_height"].as_u64() > Some(status.final_height);
    ensure!(later["sound"] == true && has_grown, "{later}");
    Ok(())
}

fn is_unchanged(data: &Path, then: &Value) -> Result<()> {
    let now = db(data)?;
    let fields = ["height", "final_height", "blocks", "rows", "state_digest"];
    for field in fields.into_iter().chain(["sound"]) {
        ensure!(now[field] == then[field], "another {field}: {now}");
    }
    Ok(())
}

/// Restores the stored backup into the new folder `to`.
fn restore(programs: &Programs, location: &Path, to: &Path) -> Result<()> {
    let mut files = fs::read_dir(location.join(BACKUPS))?
        .flatten()
        .map(|it| it.path());
    let backup = files.find(|file| file.extension().is_some_and(|it| it == "backup"));
    fs::create_dir_all(to)?;
    let mut command = node(programs, to);
    command
        .arg("restore")
        .arg(backup.context("there is no backup")?);
    succeeds(command.stdin(fs::File::open(location.join("node-1/backup.key"))?))
}

/// `dctrl-node` in a node's folder, for [`succeeds`].
fn node(programs: &Programs, folder: &Path) -> Command {
    let mut command = Command::new(programs.node());
    command.current_dir(folder);
    command
}

fn succeeds(command: &mut Command) -> Result<()> {
    let done = command.args(["--config", "node.toml"]).output()?;
    let said = String::from_utf8_lossy(&done.stderr);
    ensure!(done.status.success(), "{command:?}: {said}");
    Ok(())
}

fn db(data: &Path) -> Result<Value> {
    let mut check = Command::new(Programs::find()?.cli());
    let checked = check.args(["db", "check", "--json"]).arg(data).output()?;
    Ok(serde_json::from_slice(&checked.stdout)?)
}

/// Whether it is reported by a program, or made again at each start.
fn passes(name: &str) -> bool {
    let said = name.ends_with(".log") && name.starts_with(char::is_alphabetic);
    let again = ["ballast", "spare", "control", "dctrl.lock", "LOCK"].contains(&name);
    said || again || name.starts_with("LOG") || name.starts_with("OPTIONS-")
}

/// Copies what lasts, without the space that files reserve.
fn copy(from: &Path, to: &Path) -> Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let path = entry?.path();
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        let target = to.join(name.as_ref());
        // The node's own log lines name paths of the computer that wrote them.
        if path.is_dir() && name != "lines" && !path.ends_with("node-2/backups") {
            copy(&path, &target)?;
        } else if path.is_file() && !passes(&name) {
            let bytes = match name.ends_with(".seg") {
                true => dctrl_testnet::read_used(&path)?,
                false => fs::read(&path)?,
            };
            fs::write(&target, bytes)?;
            // Keys are for their owner alone, which git does not keep.
            fs::set_permissions(&target, fs::Permissions::from_mode(0o600))?;
        }
    }
    Ok(())
}
