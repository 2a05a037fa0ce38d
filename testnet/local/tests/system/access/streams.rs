//! A stream has what its token's scopes say, and ends with the right that it rests on.

use std::io::{Read, read_to_string};

use anyhow::{Context, Result, ensure};
use dctrl_testnet::web;

use super::cast::{Cast, Who};
use crate::stage::Stage;

/// A token and its id.
pub(super) async fn token(stage: &Stage, who: Who, options: &str) -> Result<(String, String)> {
    let made = stage
        .cli()
        .line(&format!("key token --key {} {options}", who.file()))
        .await?;
    let text = |name: &str| made[name].as_str().map(str::to_owned).context("no token");
    Ok((text("token")?, text("id")?))
}

/// All events, from another node than the one that takes the actions.
pub(super) async fn follow(stage: &Stage, token: &str) -> Result<impl Read + use<>> {
    stage
        .is_sound(stage.client()?.status().await?.height)
        .await?;
    let url = format!("{}api/v1/events", stage.pages_url(1));
    let (status, mut stream) = web::stream("GET", &url, &[("authorization", token)], "")?;
    ensure!(status == 200, "no stream: {status}");
    let mut first = [0; 64];
    stream.read_exact(&mut first)?;
    Ok(std::io::Cursor::new(first).chain(stream))
}

pub(super) async fn all(stage: &Stage, cast: &Cast) -> Result<()> {
    let (narrow, id) = token(stage, Who::Operator, "--scope * --scope !member").await?;
    let ask = |path: &str| {
        web::ask(
            "GET",
            &format!("{}{path}", cast.ways.rest),
            &[("authorization", &narrow)],
            "",
        )
    };
    for path in [
        "members",
        "vends",
        "journal",
        "facts?topics=member",
        "events?topics=price.EUR",
    ] {
        ensure!(ask(path)?.text("rule") == "token.scope", "{path}");
    }
    ensure!(ask("tabs")?.status == 200);
    let (facts, stream) = (
        ask("facts")?.body.to_string(),
        follow(stage, &narrow).await?,
    );
    stage
        .cli()
        .line(&format!(
            "key revoke-token {id} --key {}",
            Who::Member.file()
        ))
        .await?;
    ensure!(ask("tabs")?.status == 200, "somebody else has revoked it");
    stage.cli().line(&format!("key revoke-token {id}")).await?;
    let told = read_to_string(stream)?;
    ensure!(told.contains("token.revoked"));
    for all in [facts, told] {
        let has = |topic: &str| all.contains(&format!("\"topic\":\"{topic}"));
        ensure!(has("site") && !has("member") && !has("machine."), "{all}");
    }
    for (who, command, reason) in [
        (
            Who::DeskKey,
            "key revoke keys/deskkey.key",
            "reader.unknown",
        ),
        (
            Who::SiteTreasurer,
            "sites grant alpha sitetreasurer --none",
            "reader.changed",
        ),
    ] {
        let stream = follow(stage, &token(stage, who, "").await?.0).await?;
        stage.cli().line(command).await?;
        ensure!(read_to_string(stream)?.contains(reason), "{who:?}");
    }
    Ok(())
}
