//! What leaves the building: backups in an S3 bucket, and calls to a monitoring service.

use std::{env, fs, path::Path, process::Command};

use anyhow::{Context, Result, ensure};
use dctrl_testnet::{Process, Programs, free_ports, server::Server, until};
use tokio::{io::AsyncReadExt, net::TcpListener, time::timeout};

use crate::stage::STEP_LIMIT;

const SECRET: &str = "a/secret+key";

/// Serves the folders in `s3` as buckets.
fn serve_s3(folder: &Path, address: &str) -> Result<Process> {
    let mut rclone = Command::new(env::var_os("DCTRL_RCLONE").context("DCTRL_RCLONE")?);
    let key = format!("ada,{SECRET}");
    rclone.args(["serve", "s3", "--addr", address, "--auth-key", &key]);
    Process::start(
        "rclone",
        rclone.arg(folder.join("s3")),
        &folder.join("rclone.log"),
    )
}

#[tokio::test]
#[ignore = "needs rclone; run by cargo xtask test"]
async fn a_club_comes_back_from_the_last_intact_copy_in_a_bucket_of_rclone() -> Result<()> {
    let (folder, ports) = (tempfile::tempdir()?, free_ports()?);
    let (address, bucket) = (
        format!("127.0.0.1:{}", ports.base() + 9),
        folder.path().join("s3/bucket"),
    );
    fs::create_dir_all(&bucket)?;
    let _rclone = serve_s3(folder.path(), &address)?;

    let mut server = Server::new(&Programs::find()?, folder.path().join("club"), ports.base());
    let url = format!("http://{address}/bucket/Süd 1");
    server.set_up("Club", "Ada", &[]).await?;
    server.start().await?;
    server
        .cli()
        .line("products set kept --name Kept --price 1EUR")
        .await?;
    server
        .run(&["vault", "put", "backup/password"], SECRET)
        .await?
        .ok()?;
    server.kill();
    for (name, value) in [("STORAGE", "s3"), ("URL", &url), ("USER", "ada")] {
        server.set(&format!("DCTRL_NODE__BACKUP__{name}"), value);
    }
    server.start().await?;
    let copied_after = async |before: &str| {
        until(STEP_LIMIT, "a verified copy", async || {
            let record = fs::read_to_string(server.home().join("log/last-offsite-backup"))?;
            Ok(record
                .lines()
                .last()
                .filter(|it| *it != before)
                .map(str::to_owned))
        })
        .await
    };
    let first = copied_after("").await?;
    // A backup's name has its time in seconds.
    tokio::time::sleep(std::time::Duration::from_secs(1)).await;
    server.run(&["backup"], "").await?.ok()?;
    let second = copied_after(&first).await?;
    let newest = bucket.join("Süd 1").join(&second);
    let mut bytes = fs::read(&newest)?;
    bytes[1_000] ^= 1;
    fs::write(newest, bytes)?;

    let key = fs::read_to_string(server.home().join("backup.key"))?;
    server.kill();
    fs::remove_dir_all(server.home())?;
    let restore = ["restore", &url, "--storage", "s3", "--user", "ada"];
    let refused = server.run(&restore, &format!("{key}wrong\n")).await?;
    ensure!(
        refused.err.contains("does not accept this login"),
        "{}",
        refused.err
    );
    let said = server
        .run(&restore, &format!("{key}{SECRET}\r\n"))
        .await?
        .ok()?;
    ensure!(
        said.contains(&second),
        "the damaged copy is not named: {said}"
    );
    server.start().await?;
    server.prints("products list", "Kept").await.map(drop)
}

#[tokio::test]
#[ignore = "starts processes; run by cargo xtask test"]
async fn a_server_calls_its_monitoring_service_and_says_if_that_hangs_up() -> Result<()> {
    let (folder, ports, service) = (
        tempfile::tempdir()?,
        free_ports()?,
        TcpListener::bind("127.0.0.1:0").await?,
    );
    let mut server = Server::new(&Programs::find()?, folder.path().join("club"), ports.base());
    server.set_up("Club", "Ada", &[]).await?;
    server.set(
        "DCTRL_NODE__OPERATOR__HEARTBEAT_URL",
        format!("http://{}/ping?up", service.local_addr()?),
    );
    server.start().await?;
    let mut request = [0; 12];
    timeout(STEP_LIMIT, service.accept())
        .await??
        .0
        .read_exact(&mut request)
        .await?;
    ensure!(&request == b"GET /ping?up");
    server
        .prints("doctor", "monitoring service")
        .await
        .map(drop)
}
