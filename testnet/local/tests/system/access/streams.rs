//! Streams of events, opened with a token.

use std::io::Read;

use anyhow::{Context, Result, ensure};
use dctrl_testnet::web;

use super::cast::Who;
use crate::stage::Stage;

pub(super) async fn token(stage: &Stage, who: Who) -> Result<String> {
    let line = format!("key token --key {}", who.file());
    let made = stage.cli().line(&line).await?;
    made["token"]
        .as_str()
        .map(str::to_owned)
        .context("no token")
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
