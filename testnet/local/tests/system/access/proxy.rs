//! `dctrl authproxy` together with programs that speak plain HTTP.

use std::{collections::BTreeMap, fs, process::Command};

use anyhow::{Result, ensure};
use axum::{Json, Router, http::HeaderMap};
use dctrl_testnet::{Process, until, web};
use serde_json::{Value, json};

use super::{cast::Who, traps::balance};
use crate::stage::{STEP_LIMIT, Stage};

/// One that runs with somebody's key, and its URL.
async fn start(stage: &Stage, who: Who, words: &str) -> Result<(Process, String)> {
    let log = stage.dir().join(format!(
        "proxy-{}.log",
        hex::encode(dctrl_auth::random::<4>())
    ));
    let mut command = Command::new(stage.programs().cli());
    command
        .arg("authproxy")
        .args(words.split(' '))
        .args(["--listen", "127.0.0.1:0", "--json"]);
    command
        .arg("--config")
        .arg(stage.cli_config())
        .arg("--key")
        .arg(stage.dir().join(who.file()));
    let mut process = Process::start("authproxy", &command, &log)?;
    let listens = async || {
        process.must_live()?;
        let said: Value = serde_json::from_slice(&fs::read(&log)?)?;
        Ok(said["listen"]
            .as_str()
            .map(|address| format!("http://{address}")))
    };
    let url = until(STEP_LIMIT, "the proxy to listen", listens).await?;
    Ok((process, url))
}

pub(super) async fn to_a_node(stage: &Stage) -> Result<()> {
    let (_proxy, url) = start(stage, Who::Member, "out --allow tab.transfer").await?;
    for (id, status) in [("alice", 200), ("operator", 403)] {
        ensure!(web::ask("GET", &format!("{url}/api/v1/tabs/{id}"), &[], "")?.status == status);
    }
    let gift = json!({"to_member_id": "auditor", "sats": 5}).to_string();
    for (action, header, rule) in [
        ("tab.transfer", ("idempotency-key", "one"), ""),
        ("tab.transfer", ("idempotency-key", "one"), ""),
        ("tab.transfer", ("origin", "null"), "http.origin"),
        (
            "tab.transfer",
            ("host", "rebound.example.org"),
            "http.origin",
        ),
        ("key.add", ("accept", "*/*"), "proxy.action"),
    ] {
        let answer = web::ask("POST", &format!("{url}/do/{action}"), &[header], &gift)?;
        ensure!(answer.text("rule") == rule, "{header:?}: {answer:?}");
    }
    ensure!(balance(stage, "auditor").await? == 5);
    Ok(())
}

/// A program that says what it was sent.
async fn mirror() -> Result<String> {
    let routes = Router::new().fallback(async |headers: HeaderMap, body: String| {
        let all = headers.iter().map(|(name, value)| {
            (
                name.to_string(),
                String::from_utf8_lossy(value.as_bytes()).into_owned(),
            )
        });
        Json(
            all.chain([("body".to_owned(), body)])
                .collect::<BTreeMap<_, _>>(),
        )
    });
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await?;
    let url = format!("http://{}", listener.local_addr()?);
    tokio::spawn(axum::serve(listener, routes).into_future());
    Ok(url)
}

pub(super) async fn between_programs(stage: &Stage) -> Result<()> {
    let program = mirror().await?;
    let (_in, gate) = start(
        stage,
        Who::Stranger,
        &format!("in --to {program} --audience wiki --allow alpha:staff"),
    )
    .await?;
    let (_out, own) = start(
        stage,
        Who::SiteStaff,
        &format!("out --to {gate} --audience wiki"),
    )
    .await?;
    let lies = [
        ("dctrl-caller", "member/operator"),
        ("dctrl_roles", "operator"),
    ];
    let edit = || web::ask("PUT", &format!("{own}/page?a=1"), &lies, "text");
    let seen = edit()?;
    let said = ["dctrl-caller", "body", "dctrl_roles", "authorization"].map(|name| seen.text(name));
    ensure!(said == ["member/sitestaff", "text", "", ""], "{seen:?}");
    ensure!(web::ask("GET", &gate, &lies, "")?.status == 401);

    // Somebody on the way sees a message.
    let (_tapped, tapped) = start(
        stage,
        Who::SiteStaff,
        &format!("out --to {program} --audience wiki"),
    )
    .await?;
    let caught = web::ask("PUT", &format!("{tapped}/page"), &[], "text")?;
    let shown = ["authorization", "dctrl-signature"].map(|name| (name, caught.text(name)));
    for (path, rule) in [
        ("other", "message.signature"),
        ("page", ""),
        ("page", "message.replay"),
    ] {
        let answer = web::ask("PUT", &format!("{gate}/{path}"), &shown, "text")?;
        ensure!(answer.text("rule") == rule, "{answer:?}");
    }
    stage
        .cli()
        .line("sites grant alpha sitestaff --role Member")
        .await?;
    ensure!(edit()?.text("rule") == "proxy.role");
    Ok(())
}
