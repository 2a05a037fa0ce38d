//! Routine maintenance: founding, a new key, another computer, a copy that has run. Each takes one command,
//! and side chains go on through all of it.

use std::{fs, path::Path, sync::mpsc, time::Duration};

use anyhow::{Context, Result, ensure};
use dctrl_testnet::{
    Cli, Options, Programs, Wire, free_ports, mail_sink, prints, refit, run, server::Server, until,
};
use tokio::{net::TcpListener, time::sleep};

use crate::{
    copies::copy_files,
    membership::{has_roster, nodes},
    stage::{STEP_LIMIT, Stage},
};

/// A federation whose machine reports to the side chain `hall`.
async fn with_side_chain(nodes: u16) -> Result<(Stage, Wire)> {
    let mut stage = Stage::start(Options {
        nodes,
        ..Options::default()
    })
    .await?;
    run(
        &stage,
        &[
            "decisions propose-site alpha --operator operator",
            "side-chains create hall --site alpha --anchor-every 1s",
        ],
    )
    .await?;
    let sensors = Wire::lay(&stage.agent_dir().join("sensors"))?;
    let fridge = "[[sensor]]\nname = 'fridge'\nunit = 'C'\n";
    refit(
        &mut stage,
        "chain = 'hall'\nsensor_lines = 'sensors'",
        fridge,
    )
    .await?;
    Ok((stage, sensors))
}

async fn stores(stage: &Stage, sensors: &Wire, value: u32) -> Result<()> {
    sensors.say(&format!("fridge {value}"))?;
    let proven = format!("proven: fridge was {value} ");
    prints(stage, "side-chains readings hall m1 --prove", &proven).await
}

/// The agent starts again after each recovery, without what it has buffered.
async fn agent_is_back(stage: &Stage, recoveries: usize) -> Result<()> {
    until(STEP_LIMIT, "the agent to start again", async || {
        let log = fs::read_to_string(stage.dir().join("agent.log"))?;
        let since = log.split("the federation was recovered").nth(recoveries);
        Ok(since.filter(|it| it.contains("the agent runs")).map(drop))
    })
    .await
}

/// The side chain has the values from 1 to `last`.
async fn has_all(stage: &Stage, last: u32) -> Result<()> {
    for value in 1..=last {
        prints(
            stage,
            "side-chains readings hall m1",
            &format!("fridge is {value} C"),
        )
        .await?;
    }
    Ok(())
}

async fn has_incidents(stage: &Stage, node: usize, wanted: &[&str]) -> Result<()> {
    until(
        STEP_LIMIT,
        format!("node {node} to report {wanted:?}"),
        async || {
            let incidents = stage.client_of(node).status().await?.incidents;
            let ids = incidents.iter().map(|it| it.id.as_str());
            let ids = Vec::from_iter(ids.filter(|it| !it.starts_with("backup") && *it != "alarms"));
            ensure!(ids == wanted, "{incidents:?}");
            Ok(Some(()))
        },
    )
    .await
}

/// Gives a node a new key, which these others approve.
async fn gets_new_key(stage: &Stage, node: usize, others: &[usize]) -> Result<()> {
    let file = stage.node_dir(node).join("node.key");
    let old = fs::read(&file)?;
    stage.operate(node, "new-key --yes", "").await?;
    if !others.is_empty() {
        ensure!(
            stage
                .operate(node, "new-key --yes", "")
                .await?
                .contains("proposed already")
        );
    }
    for &other in others {
        let digest = until(STEP_LIMIT, "the proposal", async || {
            let list = stage.cli().line("nodes list").await?;
            Ok(list["proposals"][0]["proposal"]["digest"]
                .as_str()
                .map(str::to_owned))
        });
        nodes(stage, other, &["approve", &digest.await?]).await?;
    }
    until(STEP_LIMIT, "the new key", async || {
        // What the old term still stores could not be proven.
        let terms = fs::read_dir(stage.node_dir(0).join("data/chains"))?.count();
        Ok((fs::read(&file)? != old && terms == 2).then_some(()))
    })
    .await
}

/// Restores a backup into a folder that has nothing but the node's settings.
async fn comes_back_from(
    stage: &mut Stage,
    node: usize,
    command: &str,
    backups: &Path,
) -> Result<()> {
    let (home, old) = (stage.node_dir(node), stage.dir().join("old"));
    stage.kill_node(node);
    drop(fs::remove_dir_all(&old));
    fs::rename(&home, &old)?;
    fs::create_dir(&home)?;
    fs::copy(old.join("node.toml"), home.join("node.toml"))?;
    let key = fs::read_to_string(old.join("backup.key"))?;
    stage
        .operate(node, &format!("{command} {}", backups.display()), &key)
        .await?;
    stage.start_node(node)?;
    stage.nodes_ready().await
}

async fn moves(stage: &mut Stage, node: usize) -> Result<()> {
    let drive = tempfile::tempdir()?;
    stage
        .operate(node, &format!("move {}", drive.path().display()), "")
        .await?;
    ensure!(
        stage.client_of(node).status().await.is_err(),
        "it still works on the old computer"
    );
    stage.node(node).context("no process")?.must_live()?;
    comes_back_from(stage, node, "restore --moved", drive.path()).await
}

#[tokio::test]
#[ignore = "starts processes; run by cargo xtask test"]
async fn a_side_chain_goes_on_through_a_new_key_a_move_and_a_copy() -> Result<()> {
    let (mut stage, sensors) = with_side_chain(4).await?;
    stores(&stage, &sensors, 1).await?;
    gets_new_key(&stage, 3, &[0, 1]).await?;
    stores(&stage, &sensors, 2).await?;
    moves(&mut stage, 2).await?;

    let (home, original) = (stage.node_dir(1), stage.dir().join("original"));
    stage.kill_node(1);
    fs::rename(&home, &original)?;
    copy_files(&original, &home)?;
    // Neither of the two can be missed now.
    stores(&stage, &sensors, 3).await?;
    let history = stage.cli().line("nodes history").await?;
    let rosters = history["rosters"].as_array().context("no rosters")?.len() as u64;
    stage.start_node(1)?;
    has_roster(&stage, rosters, 4).await?;
    stage.kill_node(1);
    fs::remove_dir_all(&home)?;
    fs::rename(&original, &home)?;
    stage.start_node(1)?;
    has_incidents(&stage, 1, &["copy"]).await?;
    stage.operate(1, "reclaim --yes", "").await?;
    // A seat changes its disk at most once a minute.
    sleep(Duration::from_secs(45)).await;
    has_roster(&stage, rosters + 1, 4).await?;
    has_incidents(&stage, 1, &[]).await?;

    stage.kill_node(3);
    stores(&stage, &sensors, 4).await?;
    has_all(&stage, 4).await?;
    stage.end().await
}

#[tokio::test]
#[ignore = "starts processes; run by cargo xtask test"]
async fn an_only_server_keeps_its_side_chain_through_a_new_key_a_move_and_a_restore() -> Result<()>
{
    let (mut stage, sensors) = with_side_chain(1).await?;
    stores(&stage, &sensors, 1).await?;
    gets_new_key(&stage, 0, &[]).await?;
    stage.nodes_ready().await?;
    stores(&stage, &sensors, 2).await?;
    moves(&mut stage, 0).await?;
    stores(&stage, &sensors, 3).await?;
    stage.operate(0, "backup", "").await?;
    let backups = stage.dir().join("backups");
    copy_files(&stage.node_dir(0).join("backups"), &backups)?;
    comes_back_from(&mut stage, 0, "restore", &backups).await?;
    agent_is_back(&stage, 1).await?;
    stores(&stage, &sensors, 4).await?;
    has_all(&stage, 4).await?;

    stage
        .operate(0, &format!("move {}", backups.display()), "")
        .await?;
    stage.operate(0, "move --undo", "").await?;
    until(STEP_LIMIT, "the takeover", async || {
        stage.operate(0, "take-over --yes", "").await.map(Some)
    })
    .await?;
    agent_is_back(&stage, 2).await?;
    stores(&stage, &sensors, 5).await?;
    stage.end().await
}

#[tokio::test]
#[ignore = "starts processes; run by cargo xtask test"]
async fn a_founder_ends_with_a_server_that_has_backups_and_sends_alerts() -> Result<()> {
    let (folder, ports, programs) = (tempfile::tempdir()?, free_ports()?, Programs::find()?);
    let (dir, cli) = (folder.path().join("founding"), Cli::new(programs.cli()));
    let (at, port) = (dir.display(), ports.base());
    for line in [
        format!(
            "federation card --name alpha --host 127.0.0.1 --network simulated --port {port} --dir {at}"
        ),
        format!("federation gather {at}/alpha.card.json --out {at}/genesis.json"),
    ] {
        cli.run(&Vec::from_iter(line.split(' '))).await?.ok()?;
    }
    let (smtp, (sent, recipients)) = (TcpListener::bind("127.0.0.1:0").await?, mpsc::channel());
    let setup = format!(
        "setup --founded {at} --email ada@example.org --smtp {} --smtp-security none",
        smtp.local_addr()?
    );
    tokio::spawn(mail_sink::serve(smtp, move |to, _| {
        drop(sent.send(to.to_owned()));
        mail_sink::ACCEPTED
    }));
    let mut server = Server::new(&programs, folder.path().join("server"), port);
    server
        .run(&Vec::from_iter(setup.split(' ')), "")
        .await?
        .ok()?;
    ensure!(recipients.try_recv()? == "ada@example.org");
    ensure!(
        !dir.join("node.key").exists(),
        "a second node could run with this key"
    );
    server.start().await?;
    server
        .prints("products set mate --name Mate --price 2EUR", "")
        .await?;
    server.prints("products list", "Mate").await?;
    server.run(&["backup"], "").await?.ok()?;
    ensure!(fs::read_dir(server.home().join("backups"))?.count() == 1);
    Ok(())
}
