//! The vault as its operator and a program meet it. It needs no other node.

use std::fs;

use anyhow::{Context, Result, ensure};
use dctrl_testnet::{until, web};
use serde_json::{Value, json};

use crate::stage::{STEP_LIMIT, Stage};

const SECRET: &str = "the wiki's own words";

pub(super) async fn all(stage: &mut Stage) -> Result<()> {
    stage
        .vault("put wiki/key", &format!("\u{feff}{SECRET}\r\n"))
        .await?;
    let granted: Value = serde_json::from_str(&stage.vault("lease wiki/ --write", "").await?)?;
    let text = |name: &str| granted[name].as_str().context("no lease");
    let (lease, url) = (text("lease")?, stage.pages_url(0) + "vault");
    let ask = |method, path: &str, lease: &str, body: Value| {
        web::ask(
            method,
            &format!("{url}/{path}"),
            &[("authorization", &format!("Bearer {lease}"))],
            &body.to_string(),
        )
    };
    ensure!(ask("PUT", "secrets/wiki/key", lease, json!({"value": "newer"}))?.body["version"] == 2);
    ensure!(ask("POST", "renew", lease, json!({}))?.status == 200);
    ensure!(ask("GET", "secrets/mail/password", lease, json!({}))?.status == 403);
    let derived = ask(
        "POST",
        "leases",
        lease,
        json!({"paths": ["wiki/key"], "ttl_s": 600, "max_ttl_s": 600}),
    )?;
    let read = || {
        ask(
            "GET",
            "secrets/wiki/key?version=1",
            derived.text("lease"),
            json!({}),
        )
    };

    let shares = stage.vault("relock --shares 3 --needed 2", "").await?;
    let shares: Vec<&str> = shares.lines().take(3).collect();
    fs::remove_file(stage.node_dir(0).join("vault.key"))?;
    stage.kill_node(0);
    stage.start_node(0)?;
    until(STEP_LIMIT, "the first share", async || {
        stage.vault("unseal", shares[2]).await.map(Some)
    })
    .await?;
    ensure!(read()?.text("rule") == "vault.sealed");
    stage.vault("unseal", shares[0]).await?;
    ensure!(read()?.text("value") == SECRET);
    stage
        .vault(&format!("revoke {}", text("accessor")?), "")
        .await?;
    ensure!(read()?.status == 401);

    let node = stage.node(0).context("no node")?.id();
    let dumped = fs::read_to_string(format!("/proc/{node}/coredump_filter"));
    ensure!(dumped.is_err() || dumped?.trim() == "00000000");
    for file in [
        stage.node_log(0),
        stage.node_dir(0).join("vault"),
        stage.node_dir(0).join("vault.audit"),
    ] {
        let kept = String::from_utf8_lossy(&fs::read(&file)?).into_owned();
        ensure!(
            ![SECRET, lease, shares[0]]
                .iter()
                .any(|secret| kept.contains(secret)),
            "{}",
            file.display()
        );
    }
    Ok(())
}
