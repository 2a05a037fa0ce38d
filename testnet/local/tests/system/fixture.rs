//! The folders of federations as each release left them. Today's programs open each, give the same
//! answers, reach the newest protocol version by themselves, and go on.
//!
//! `docs/contributors/releases.md` says how a folder is made.

mod answers;
mod club;
mod extras;
mod make;
mod standby;
mod stored;
mod switch;
mod treasury;

use std::{fs, path::Path, time::Duration};

use anyhow::{Context, Result, ensure};
use dctrl_proto::protocol_version::NEWEST;
use dctrl_testnet::{Federation, Programs, clock::programs_at, run, until};
use serde_json::Value;

use answers::Answers;
use stored::{BACKUPS, Stored, db, node, succeeds};

/// How long the nodes may take to reach the newest protocol version.
const SWITCH_LIMIT: Duration = Duration::from_secs(120);

macro_rules! folders {
    ($($test:ident: $name:literal, $version:literal;)*) => {$(
        #[tokio::test]
        #[ignore = "starts processes; run by cargo xtask test"]
        async fn $test() -> Result<()> {
            opens_and_goes_on($name, $version).await
        }
    )*};
}

// The test, its folder, and the protocol version in it.
folders! {
    one_voter_of_release_0_1_goes_on: "4cebbd43", 0;
    one_voter_of_release_0_2_goes_on: "b8fb9fc", 1;
    one_voter_of_release_0_3_goes_on: "8cb2b2f", 2;
    one_voter_of_release_0_4_goes_on: "700417b", 3;
    four_voters_of_release_0_1_go_on: "4cebbd43-four", 0;
    four_voters_of_release_0_2_go_on: "b8fb9fc-four", 1;
    four_voters_of_release_0_3_go_on: "8cb2b2f-four", 2;
    four_voters_of_release_0_4_go_on: "700417b-four", 3;
}

async fn opens_and_goes_on(name: &str, version: u32) -> Result<()> {
    let (folder, answers) = (tempfile::tempdir()?, Answers::load(name)?);
    // Years later there would be more invoices, and so other answers.
    let programs = programs_at(&Programs::find()?, answers.time_ms + 60_000, folder.path())?;
    let mut stored = Stored::open(name, programs.clone(), folder.path())?;
    for (node, then) in stored.checks().into_iter().enumerate() {
        // Vouching for the copy of a sole voter has already added a block.
        let data = stored::location(name).join(format!("node-{}/data", node + 1));
        is_unchanged(&programs, &data, then).with_context(|| format!("node {node}"))?;
    }
    let has_backup = stored.federation.dir().join(BACKUPS).exists();
    if has_backup {
        let restored = folder.path().join("restored/node-1");
        restore(&stored.federation, &restored)?;
        is_unchanged(&programs, &restored.join("data"), &stored.said).context("the backup")?;
    }

    for node in 0..stored.federation.len() {
        stored.federation.start_node(node)?;
    }
    let switched = agree(&mut stored.federation).await?;
    let federation = &stored.federation;
    let is_sole_voter = stored.said["nodes"].is_null();
    answers.are_given_by(federation, is_sole_voter).await?;
    stored.has_its_final_blocks(0).await?;
    if let Some(club) = serde_json::from_value::<Option<club::Club>>(stored.said["club"].clone())? {
        club.is_whole(federation).await?;
    }
    if version >= 1 {
        club::goes_on(federation).await?;
    }
    if has_backup {
        treasury::is_whole_and_goes_on(federation).await?;
    }
    if has_backup && version >= 3 {
        extras::are_whole(federation).await?;
    }
    run(federation, &["sites set annex --name Annex", "audit"]).await?;

    let federation = &mut stored.federation;
    let end = agree(federation).await?;
    ensure!(end > switched, "no block since {switched}");
    federation.stop().await;
    for node in 0..federation.len() {
        let later = db(&programs, &federation.node_dir(node).join("data"))?;
        let has_grown = later["final_height"].as_u64() >= Some(end);
        ensure!(later["sound"] == true && has_grown, "node {node}: {later}");
    }
    Ok(())
}

/// Waits until all nodes run the newest protocol version and have the first one's last final block.
/// Checks that its digest is the same everywhere, and returns its height.
async fn agree(federation: &mut Federation) -> Result<u64> {
    let (height, digests) = until(SWITCH_LIMIT, "the nodes to switch and agree", async || {
        let (mut height, mut digests) = (None, Vec::new());
        for node in 0..federation.len() {
            federation.node(node).context("it runs")?.must_live()?;
            let status = stored::ask(federation, node, "status").await?;
            let is_final = status["final_height"] == status["height"];
            ensure!(status["rules"] == NEWEST && is_final, "{status}");
            let height = height.get_or_insert(status["final_height"].clone());
            let block = stored::ask(federation, node, &format!("block {height}")).await?;
            digests.push(block["state_digest"].clone());
        }
        Ok(height.and_then(|it| it.as_u64()).zip(Some(digests)))
    })
    .await?;
    let is_same = |digest: &Value| digest.is_string() && *digest == digests[0];
    ensure!(digests.iter().all(is_same), "at {height}: {digests:?}");
    Ok(height)
}

fn is_unchanged(programs: &Programs, data: &Path, then: &Value) -> Result<()> {
    let now = db(programs, data)?;
    let fields = ["height", "final_height", "blocks", "rows", "state_digest"];
    for field in fields.into_iter().chain(["sound"]) {
        ensure!(now[field] == then[field], "another {field}: {now}");
    }
    Ok(())
}

/// Restores the stored backup into the new folder `to`.
fn restore(federation: &Federation, to: &Path) -> Result<()> {
    let mut files = fs::read_dir(federation.dir().join(BACKUPS))?
        .flatten()
        .map(|it| it.path());
    let backup = files.find(|file| file.extension().is_some_and(|it| it == "backup"));
    fs::create_dir_all(to)?;
    let mut command = node(federation.programs(), to);
    command
        .arg("restore")
        .arg(backup.context("there is no backup")?);
    succeeds(command.stdin(fs::File::open(federation.node_dir(0).join("backup.key"))?))
}
