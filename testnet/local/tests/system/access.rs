//! Who may do and see what, asked of a running federation.

mod cast;
pub(crate) mod expected;
mod matrix;
mod proxy;
mod rsa;
mod stolen;
mod streams;
mod traps;
mod vault;

use anyhow::{Context, Result};
use dctrl_testnet::Options;

use crate::stage::Stage;
use cast::Cast;
use matrix::Cells;

async fn start(nodes: u16) -> Result<(Stage, Cast)> {
    let mut stage = Stage::init(Options {
        nodes,
        ..Options::default()
    })
    .await?;
    let listeners = stage.with_frames(0)?;
    stage.start().await?;
    let cast = Cast::gather(&stage, listeners).await?;
    Ok((stage, cast))
}

/// The node that is asked answers these by itself, so it needs no others.
#[tokio::test(flavor = "multi_thread")]
#[ignore = "starts processes; run by cargo xtask test"]
async fn everybody_can_sign_what_they_may_and_nothing_else() -> Result<()> {
    let (stage, cast) = start(1).await?;
    matrix::actions(&cast, Cells::InTurns).await?;
    stage.end().await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "starts processes; run by cargo xtask test"]
async fn everybody_can_see_what_they_may_and_nothing_else() -> Result<()> {
    let (stage, cast) = start(1).await?;
    matrix::queries(&cast, Cells::InTurns).await?;
    stage.end().await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "starts processes; run by cargo xtask test"]
async fn each_proof_of_everybody_gets_its_answer_to_every_action_and_query() -> Result<()> {
    let (stage, cast) = start(1).await?;
    matrix::actions(&cast, Cells::All).await?;
    matrix::queries(&cast, Cells::All).await?;
    stage.end().await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "starts processes; run by cargo xtask test"]
async fn no_trick_proxy_or_stolen_disk_gives_more_rights() -> Result<()> {
    let (mut stage, cast) = start(4).await?;
    traps::all(&stage, &cast).await.context("traps")?;
    rsa::all(&stage, &cast).await.context("RSA")?;
    proxy::to_a_node(&stage)
        .await
        .context("a proxy to a node")?;
    proxy::between_programs(&stage)
        .await
        .context("two proxies")?;
    stolen::disk(&stage, &cast).await.context("a stolen disk")?;
    traps::without_a_quorum(&mut stage, &cast)
        .await
        .context("no quorum")?;
    vault::all(&mut stage).await.context("the vault")?;
    stage.end().await
}
