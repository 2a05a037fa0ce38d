//! Add-ons, files and telemetry with a real engine, hypervisor and database; and that a machine sells
//! while all of them fail.

#[path = "../../../../node/telemetry/tests/fixtures/mod.rs"]
mod database;
#[path = "../../../../node/hosting/tests/hosting/fixtures/mod.rs"]
mod sandboxes;

use std::{fs, process::Stdio, time::Duration};

use anyhow::{Context, Result, ensure};
use dctrl_host::clock;
use dctrl_proto::{
    bearer::Bearer,
    v1::{AddonName, ExecRequest, local_client::LocalClient},
};
use dctrl_testnet::{Options, SLOT_SATS, prints, run, until, web};
use serde_json::json;
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};

use crate::stage::Stage;
use database::Postgres;
use sandboxes::Engine;

const LIMIT: Duration = Duration::from_secs(90);
const ALICE: &str = "--key keys/alice.key";

#[tokio::test]
#[ignore = "starts processes; run by cargo xtask test"]
async fn a_machine_sells_while_docker_qemu_and_postgres_come_and_go() -> Result<()> {
    sandboxes::own_network()?;
    let folder = tempfile::tempdir()?;
    let (mut engine, mut postgres) = (Engine::start(folder.path())?, Postgres::start()?);
    let (qemu, kernel, initrd) = sandboxes::guest(folder.path())?;
    let mut stage = Stage::init(Options::default()).await?;
    let metrics = std::net::TcpListener::bind("127.0.0.1:0")?.local_addr()?;
    stage.add_settings(0, &format!(
        "[addons]\nsites = [\"alpha\", \"roof\"]\nengine = {}\nimages = [\"busybox\"]\nqemu = {}\nkvm = false\ncpu_percent_max = 300\n[database]\nurl = {}\n[telemetry]\nlisten = \"{metrics}\"",
        json!(engine.socket()), json!(qemu), json!(postgres.url())
    ))?;
    stage.add_settings(1, "[addons]\nsites = [\"alpha\"]\nimages = [\"busybox\"]")?;
    stage.start().await?;
    run(
        &stage,
        &[
            "decisions propose-site alpha --operator operator",
            "sites set roof --name Roof",
            "sites grant alpha alice --role member",
        ],
    )
    .await?;

    let page = containers(&stage, &engine.image()).await?;
    for (name, file) in [("kernel", kernel), ("initrd", initrd)] {
        run(
            &stage,
            &[&format!(
                "files put alpha {} --name {name} --node {}",
                file.display(),
                stage.api_url(3)
            )],
        )
        .await?;
    }
    // The others have fetched it by now, or do so for the node that boots it.
    micro_vm(&stage).await?;
    stage.kill_node(3);
    run(
        &stage,
        &[&format!(
            "files get alpha kernel --to kernel --node {}",
            stage.api_url(1)
        )],
    )
    .await?;
    stage.start_node(3)?;

    outage(&stage, &mut engine, &mut postgres, &page).await?;
    let scraped = web::ask("GET", &format!("http://{metrics}/metrics"), &[], "")?.body;
    for line in ["dctrl_final_height ", "machine=\"m1\"", "alpha/camera"] {
        ensure!(
            scraped.as_str().is_some_and(|text| text.contains(line)),
            "{line}: {scraped}"
        );
    }
    run(&stage, &["sites grant alpha alice --role guest"]).await?;
    ensure!(
        web::ask("GET", &page, &[], "")?.status == 404,
        "a link outlives its right"
    );
    ensure!(stage.trace().pulses()?.len() == 2);
    stage.end().await
}

/// Waits until the database has so many vends, each once.
async fn sold(postgres: &Postgres, count: usize) -> Result<()> {
    let sql = "select count(*) from dctrl_events where kind = 'vend' and body like '%DISPENSED%'";
    until(
        LIMIT,
        format!("{count} vends in the database"),
        async || Ok((postgres.ask(sql)?.trim().parse() == Ok(count)).then_some(())),
    )
    .await
}

async fn refusal(stage: &Stage, line: &str) -> Result<String> {
    let error = stage.cli().line(line).await.err();
    Ok(format!(
        "{:#}",
        error.with_context(|| format!("`{line}` is not refused"))?
    ))
}

/// Alice's link to the camera's page.
async fn containers(stage: &Stage, image: &str) -> Result<String> {
    let manifest = |script: &str, more: &str| {
        let text = format!(
            "memory_mib = 32\ncpu_percent = 50\n[container]\nimage = \"{image}\"\ncommand = {}\nport = 8080\nhealth_path = \"/\"\n{more}",
            json!(["sh", "-c", script])
        );
        fs::write(stage.dir().join("camera.toml"), text)
    };
    let serve = "echo it begins; echo smile > /tmp/index.html; exec httpd -f -p 8080 -h /tmp";
    let publish = format!(
        "releases publish camera 1.0 camera.toml --stage alpha --stage roof --healthy 1s {ALICE}"
    );
    run(
        stage,
        &[
            "addons set alpha camera --at alpha --publisher alice --for members",
            "addons set roof camera --at alpha --publisher alice",
        ],
    )
    .await?;
    manifest(serve, "privileged = true")?;
    ensure!(
        refusal(stage, &publish)
            .await?
            .contains("unknown field `privileged`")
    );
    manifest(serve, "")?;
    run(stage, &[&publish]).await?;
    prints(stage, "releases list", "Done.").await?;

    let page = ways_in(stage).await?;

    manifest("exit 3", "")?;
    run(stage, &[&publish]).await?;
    prints(stage, "releases list", "Rolled back. At alpha").await?;
    prints(stage, "addons list", "alpha camera: Release 1 is healthy").await?;
    run(stage, &["addons set roof camera --at bravo"]).await?;
    prints(
        stage,
        "addons list",
        "bravo does not have roof in `addons.sites`",
    )
    .await?;
    run(
        stage,
        &[
            "addons set alpha second --at bravo --publisher alice",
            &format!("releases publish second 1 camera.toml {ALICE}"),
        ],
    )
    .await?;
    prints(
        stage,
        "addons list",
        "alpha second: Release 1 cannot run at node bravo",
    )
    .await?;
    Ok(page)
}

async fn micro_vm(stage: &Stage) -> Result<()> {
    fs::write(
        stage.dir().join("tool.toml"),
        "memory_mib = 128\ncpu_percent = 100\n[micro_vm]\nkernel = \"alpha/kernel\"\ninitrd = \"alpha/initrd\"\n",
    )?;
    run(
        stage,
        &[
            "addons set alpha tool --at alpha --publisher operator",
            "releases publish tool 1 tool.toml --healthy 1s",
        ],
    )
    .await?;
    prints(stage, "addons log alpha tool", "guest is ready").await?;
    let mut console = tokio::process::Command::new(stage.cli().program());
    console
        .arg("--config")
        .arg(stage.cli_config())
        .args(["addons", "console", "alpha", "tool"]);
    let mut console = console
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .kill_on_drop(true)
        .spawn()?;
    console
        .stdin
        .as_mut()
        .context("no input")?
        .write_all(b"echo $((6 * 7))x\n")
        .await?;
    let mut lines = BufReader::new(console.stdout.take().context("no output")?).lines();
    let answered = async {
        while !lines
            .next_line()
            .await?
            .context("the console has ended")?
            .contains("42x")
        {}
        Ok(())
    };
    dctrl_testnet::within(LIMIT, "an answer at the console", answered).await
}

/// Both die and come back.
async fn outage(
    stage: &Stage,
    engine: &mut Engine,
    postgres: &mut Postgres,
    page: &str,
) -> Result<()> {
    stage.vend(SLOT_SATS).await?;
    sold(postgres, 1).await?;
    postgres.kill()?;
    engine.kill();
    prints(
        stage,
        "doctor",
        "add-on camera of alpha is not running. Release 1 cannot run",
    )
    .await?;
    stage.vend(SLOT_SATS).await?;
    prints(stage, "status", "The database takes no events").await?;
    let down = web::ask("GET", page, &[], "")?;
    ensure!(
        down.status == 502 && down.body.to_string().contains("in the log, under"),
        "{down:?}"
    );
    stage
        .cli()
        .json(&[
            "logs",
            "--add",
            "'); drop table dctrl_logs; password=hunter2",
        ])
        .await?;

    postgres.restart()?;
    engine.revive()?;
    sold(postgres, 2).await?;
    until(LIMIT, "the line in the database", async || {
        Ok(postgres
            .ask("select message from dctrl_logs")?
            .contains("'); drop table")
            .then_some(()))
    })
    .await?;
    ensure!(
        !postgres
            .ask("select message from dctrl_logs")?
            .contains("hunter2")
    );
    prints(stage, "addons list", "alpha camera: Release 1 is healthy").await?;
    Ok(())
}

/// Page, log and shell of the camera; Alice's link.
async fn ways_in(stage: &Stage) -> Result<String> {
    let path = stage
        .cli()
        .line(&format!("addons open alpha camera {ALICE}"))
        .await?;
    let page = format!(
        "{}{}",
        stage.pages_url(0).trim_end_matches('/'),
        path["text"].as_str().context("no path")?
    );
    let asked = [
        page.clone(),
        page.replace("/alpha/", "/roof/"),
        format!("{}addons/alpha/camera/public/", stage.pages_url(0)),
    ];
    let statuses = asked.map(|url| web::ask("GET", &url, &[], "").map(|it| it.status).ok());
    ensure!(statuses == [200, 403, 404].map(Some), "{statuses:?}");
    prints(stage, "addons log alpha camera", "it begins").await?;
    // The settings are named once more behind it, where only the shell sees them.
    let exec = format!(
        "addons exec alpha camera --config {} -- sh -c id",
        stage.cli_config().display()
    );
    prints(stage, &exec, "uid=65534").await?;
    ensure!(
        refusal(stage, &format!("{ALICE} {exec}"))
            .await?
            .contains("site.permission")
    );

    let key = dctrl_auth::Identity::load(&stage.dir().join("keys/operator.key"))?;
    let cluster = stage
        .client()?
        .status()
        .await?
        .cluster
        .as_slice()
        .try_into()?;
    let reads = Bearer::new(move || dctrl_auth::token::issue(&key, &cluster, clock::now()));
    let channel = tonic::transport::Endpoint::from_shared(stage.api_url(0))?
        .connect()
        .await?;
    let addon = Some(AddonName {
        site_id: "alpha".into(),
        id: "camera".into(),
    });
    let said = LocalClient::with_interceptor(channel, reads)
        .exec(ExecRequest {
            addon,
            command: vec!["id".into()],
        })
        .await;
    ensure!(
        said.is_err_and(|it| it.message().contains("token.audience")),
        "a token that reads opens a shell"
    );
    Ok(page)
}

#[tokio::test]
#[ignore = "starts processes; run by cargo xtask test"]
async fn a_file_of_many_pieces_outlasts_the_node_that_took_it() -> Result<()> {
    let mut stage = Stage::start(Options::default()).await?;
    run(
        &stage,
        &["decisions propose-site alpha --operator operator"],
    )
    .await?;
    let text = String::from_iter((0..400_000).map(|line| format!("{line}\n")));
    fs::write(stage.dir().join("long.txt"), &text)?;
    stage
        .cli()
        .line(&format!(
            "files put alpha long.txt --node {}",
            stage.api_url(3)
        ))
        .await?;
    stage
        .cli()
        .line(&format!(
            "files get alpha long.txt --to near.txt --node {}",
            stage.api_url(1)
        ))
        .await?;
    stage.kill_node(3);
    stage
        .cli()
        .line(&format!(
            "files get alpha long.txt --to far.txt --node {}",
            stage.api_url(0)
        ))
        .await?;
    ensure!(fs::read_to_string(stage.dir().join("far.txt"))? == text);
    stage.end().await
}
