//! What goes wrong while a node is operated, and the ways out.

use std::{fs, net::TcpListener};

use anyhow::{Context, Result, ensure};
use dctrl_host::clock::now_ms;
use dctrl_testnet::{
    Options, Programs, SLOT_SATS, clock::programs_at, free_ports, prints, server::Server, until,
};

use crate::stage::{STEP_LIMIT, Stage};

async fn alone() -> Result<Stage> {
    Stage::start(Options {
        nodes: 1,
        ..Options::default()
    })
    .await
}

/// `dctrl-node` as it is run in the folder of a node, with `--config node.toml`.
async fn node(stage: &Stage, number: usize, arguments: &[&str]) -> Result<String> {
    let folder = Server::new(stage.programs(), stage.node_dir(number).join("unused"), 0);
    folder
        .run(&[arguments, &["--config", "node.toml"]].concat(), "")
        .await?
        .ok()
}

#[tokio::test]
#[ignore = "starts processes; run by cargo xtask test"]
async fn check_names_what_run_would_refuse() -> Result<()> {
    let (folder, ports) = (tempfile::tempdir()?, free_ports()?);
    let (server, base) = (
        Server::new(&Programs::find()?, folder.path().join("club"), ports.base()),
        ports.base(),
    );
    server.set_up("Club", "Ada", &[]).await?;
    server.run(&["check"], "").await?.ok()?;
    let again = server
        .set_up("Club", "Ada", &[])
        .await
        .err()
        .context("a second set-up")?;
    ensure!(
        again.to_string().contains("nothing is overwritten"),
        "{again}"
    );

    let (file, _taken) = (
        server.home().join("node.toml"),
        TcpListener::bind(("127.0.0.1", base + 9))?,
    );
    let (good, port) = (fs::read_to_string(&file)?, |offset: u16| {
        format!(":{}", base + offset)
    });
    for (settings, expected) in [
        (
            good.clone() + "[price]\nfixed = ['EUR:60,000']\n",
            "can be read in two ways",
        ),
        (
            good.clone() + "[price]\nfixed = ['EUR:60.000']\n",
            "can be read in two ways",
        ),
        (
            good.replace(&port(4), &port(3)),
            "api.listen and web.listen",
        ),
        (
            good.replace("operator.key\"", "operatr.key\""),
            "operator.key: ",
        ),
        (
            good.replace("vault.key\"", "vaul.key\""),
            "would stay sealed",
        ),
        (good.replace(&port(2), &port(1)), "bus.listen and bus.door"),
        (
            good.replace(&port(3), &port(9)),
            "api.listen: cannot listen",
        ),
        (
            good.replace(
                "[api]",
                "[api]\ntls_certificate = 'none.pem'\ntls_key = 'none.pem'",
            ),
            "none.pem",
        ),
    ] {
        fs::write(&file, settings)?;
        let said = server.run(&["check"], "").await?;
        ensure!(
            said.code != 0 && said.err.contains(expected),
            "{expected}: {}",
            said.err
        );
    }
    Ok(())
}

#[tokio::test]
#[ignore = "starts processes; run by cargo xtask test"]
async fn a_lone_node_names_a_clock_that_was_ahead_and_rewinds() -> Result<()> {
    let (folder, ports, programs) = (tempfile::tempdir()?, free_ports()?, Programs::find()?);
    let at = |programs| Server::new(programs, folder.path().join("club"), ports.base());
    let ahead = programs_at(&programs, now_ms() + 50 * 86_400_000, folder.path())?;
    let (mut right, mut wrong) = (at(&programs), at(&ahead));
    right.set_up("Club", "Ada", &[]).await?;
    right.start().await?;
    right
        .cli()
        .line("products set kept --name Kept --price 1EUR")
        .await?;
    right.kill();
    wrong.start().await?;
    wrong
        .cli()
        .line("products set dropped --name Dropped --price 1EUR")
        .await?;
    wrong.kill();

    right.start().await?;
    right.prints("doctor", "minutes in the future").await?;
    right
        .prints("federation check", "minutes in the future")
        .await?;
    right
        .prints("products set later --name Later --price 1EUR", "clock")
        .await?;
    let preview = right.run(&["rewind"], "").await?.ok()?;
    ensure!(preview.contains("Nothing has changed yet"), "{preview}");
    right.run(&["rewind", "--yes"], "").await?.ok()?;
    right.prints("doctor", "went on alone").await?;
    right
        .cli()
        .line("products set later --name Later --price 1EUR")
        .await?;
    let (products, lost) = (
        right.prints("products list", "Kept").await?,
        fs::read_to_string(right.home().join("log/lost-actions.txt"))?,
    );
    ensure!(
        !products.contains("Dropped") && lost.contains("Dropped") && !lost.contains("Kept"),
        "{products}{lost}"
    );
    Ok(())
}

#[tokio::test]
#[ignore = "starts processes; run by cargo xtask test"]
async fn a_restored_lone_node_reuses_no_address_and_its_machine_resumes() -> Result<()> {
    let mut stage = alone().await?;
    let home = stage.node_dir(0);
    let said = node(&stage, 0, &["backup", "../copy"]).await?;
    ensure!(
        said.contains("vault.key") || !home.join("vault.key").exists(),
        "{said}"
    );
    stage.vend(SLOT_SATS).await?;
    let given_out = stage.quote(SLOT_SATS).await?;
    stage.kill_node(0);
    fs::remove_dir_all(&home)?;
    fs::create_dir(&home)?;
    node(&stage, 0, &["restore", "../copy"]).await?;
    stage.start_node(0)?;
    stage.nodes_ready().await?;

    let later = until(STEP_LIMIT, "the machine to sell again", async || {
        stage.quote(SLOT_SATS).await.map(Some)
    })
    .await?;
    ensure!(later.address != given_out.address);
    stage.vend(SLOT_SATS).await?;
    ensure!(stage.trace().pulses()?.len() == 2);
    stage.pay(&given_out).await?;
    stage.chain()?.mine(6).await?;
    prints(&stage, "doctor", "wait in the account unclaimed-1").await?;
    stage.end().await
}

#[tokio::test]
#[ignore = "starts processes; run by cargo xtask test"]
async fn without_a_quorum_the_nodes_are_named_and_no_purchase_is_left_waiting() -> Result<()> {
    let mut stage = Stage::start(Options::default()).await?;
    stage.kill_nodes(&[2, 3]);
    // Each node notices by itself, and `dctrl` takes a refused purchase to the next one.
    for left in [0, 1] {
        let doctor = format!("doctor --node {}", stage.api_url(left));
        prints(&stage, &doctor, "2 of 4 nodes are off").await?;
    }
    let doctor = stage.cli().run(&["doctor"]).await?.ok()?;
    ensure!(
        doctor.starts_with("2 of 4 nodes are off") && !doctor.contains("is silent"),
        "{doctor}"
    );
    let refusal = stage
        .quote(SLOT_SATS)
        .await
        .err()
        .context("a quote without a quorum")?;
    ensure!(
        format!("{refusal:#}").contains("cannot take orders right now"),
        "{refusal:#}"
    );
    stage.start_node(2)?;
    prints(&stage, "doctor", "One more failure would stop").await?;
    stage.vend(SLOT_SATS).await?;
    stage.end().await
}

#[tokio::test]
#[ignore = "starts processes; run by cargo xtask test"]
async fn a_node_that_sees_no_bitcoin_gives_out_no_address() -> Result<()> {
    let mut stage = alone().await?;
    stage.kill_chain();
    prints(&stage, "doctor", "bitcoin backend does not work").await?;
    until(STEP_LIMIT, "quotes to be refused", async || {
        let refused = stage
            .cli()
            .run(&[
                "sale",
                "quote",
                "--machine",
                "m1",
                "--slot",
                SLOT_SATS,
                "--claim",
            ])
            .await?;
        tokio::time::sleep(std::time::Duration::from_secs(4)).await;
        ensure!(
            refused.err.contains("bitcoin"),
            "{}{}",
            refused.out,
            refused.err
        );
        Ok(Some(()))
    })
    .await?;
    stage.end().await
}

#[tokio::test]
#[ignore = "starts processes; run by cargo xtask test"]
async fn of_two_voters_the_one_that_is_left_can_go_on() -> Result<()> {
    let mut stage = Stage::start(Options {
        nodes: 2,
        ..Options::default()
    })
    .await?;
    stage.vend(SLOT_SATS).await?;
    stage.kill_node(1);
    let take_over = async || node(&stage, 0, &["take-over", "--yes"]).await.map(Some);
    let said = until(STEP_LIMIT, "the takeover", take_over).await?;
    ensure!(said.contains("genesis-after-takeover.json"), "{said}");
    until(STEP_LIMIT, "the node to go on", async || {
        Ok(stage
            .cli()
            .run(&["doctor"])
            .await?
            .out
            .contains("went on alone")
            .then_some(()))
    })
    .await?;
    // All programs of this federation share one genesis file, to which the node has added its pins.
    stage.kill_agent();
    stage.start_agent(&[])?;
    until(STEP_LIMIT, "the machine to sell again", async || {
        stage.quote(SLOT_SATS).await.map(Some)
    })
    .await?;
    stage.vend(SLOT_SATS).await?;
    stage.end().await
}
